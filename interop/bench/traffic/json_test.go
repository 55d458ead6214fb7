package traffic

import (
	"encoding/json/v2"
	"reflect"
	"strings"
	"testing"

	"github.com/kgen-go/kgen/kwire"
)

// throughJSON returns an error unless the frame has its recorded bytes after a round trip through json/v2.
func throughJSON(t *testing.T, f Frame, options ...json.Options) error {
	m := mustDecode(t, f)
	text, err := json.Marshal(m, options...)
	if err != nil {
		return err
	}

	read := reflect.New(reflect.TypeOf(m).Elem()).Interface().(kwire.Message)
	if err := json.Unmarshal(text, read); err != nil {
		return err
	}
	return encodesTo(read, f.Body, f.Version)
}

func TestEveryFrameSurvivesJSONv2WithTheOption(t *testing.T) {
	for i, f := range mustLoad(t) {
		if err := throughJSON(t, f, json.FormatNilSliceAsNull(true)); err != nil {
			t.Fatalf("frame %d: %v", i, err)
		}
	}
}

func TestJSONv2ChangesNoFrameWithoutTheOption(t *testing.T) {
	frames, refused := mustLoad(t), 0
	for i, f := range frames {
		switch err := throughJSON(t, f); {
		case err == nil:
		case strings.Contains(err.Error(), "FormatNilSliceAsNull"):
			refused++
		default:
			t.Fatalf("frame %d: %v", i, err)
		}
	}

	t.Logf("%d of %d frames are refused", refused, len(frames))
	if refused == 0 || refused == len(frames) {
		t.Error("want frames with a null, and frames without one")
	}
}
