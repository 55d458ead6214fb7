package kreflect_test

import (
	"slices"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kreflect"
	"github.com/kgen-go/kgen/kwire"
)

func TestKeptPlacesStayDistinct(t *testing.T) {
	req := kafka.NewMetadataRequest()
	for _, name := range []string{"a", "b", "c"} {
		kwire.Add(&req.Topics).Name = kwire.StringOf(name)
	}

	var got []string
	for i, p := range slices.Collect(kreflect.Visit(req, 12, kreflect.TopicName)) {
		p.SetText("x." + p.Text())
		got = append(got, p.Path()+"="+req.Topics[i].Name.Value)
	}

	want := []string{"Topics[0].Name=x.a", "Topics[1].Name=x.b", "Topics[2].Name=x.c"}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("-want +got:\n%s", diff)
	}
}
