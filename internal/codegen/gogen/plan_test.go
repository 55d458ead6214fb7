package gogen

import (
	"strings"
	"testing"
	"text/template"

	"github.com/kgen-go/kgen/internal/model"
)

// The cases are those in the comment of resetGuard.
func TestResetGuard(t *testing.T) {
	from := func(low int16) model.Versions { return model.Versions{Low: low, High: 9} }
	upTo := func(high int16) guard { return guard{High: high, HasHigh: true} }
	p := &planner{
		g:       &messageGen{m: &model.Message{Flexible: from(4)}},
		variant: variant{layout: varies, versions: from(0)},
	}

	for _, test := range []struct {
		versions, tagged, bySection model.Versions
		want                        guard
	}{
		{from(6), model.None, model.None, upTo(5)},
		{from(6), from(6), from(4), upTo(3)},
		{from(6), from(8), from(8), upTo(5)},
		{from(0), from(4), from(4), never},
	} {
		f := &model.Field{Versions: test.versions, Tagged: test.tagged}
		if got := p.resetBySection(f); got != test.bySection {
			t.Errorf("versions %v, tagged %v: resetBySection = %v, want %v", f.Versions, f.Tagged, got, test.bySection)
		}
		if got := p.resetGuard(f); got != test.want {
			t.Errorf("versions %v, tagged %v: resetGuard = %+v, want %+v", f.Versions, f.Tagged, got, test.want)
		}
	}
}

// No built-in template reads these values, but overrides can.
func TestReleasedNames(t *testing.T) {
	inLoop := scope{kind: elemLoop}
	for _, test := range []struct {
		text string
		data any
		want string
	}{
		{"{{.Hot}}", openCodedScope, "true"},
		{"{{.Hot}}", tagScope, "false"},
		{"{{.Hot}}", inLoop, "false"},
		{"{{.X}}", &absentStep{scope: inLoop}, "elem"},
		{"{{.Differs.X}}", &absentStep{IsSet: setCondition{Differs: difference{X: "m.A"}}}, "m.A"},
		{"{{.RefuseNilIf.Always}}", &structArrayStep{refuseNil: never}, "true"},
	} {
		var got strings.Builder
		err := template.Must(template.New("").Parse(test.text)).Execute(&got, test.data)
		if err != nil || got.String() != test.want {
			t.Errorf("%s of %+v = %q, %v; want %q", test.text, test.data, got.String(), err, test.want)
		}
	}
}
