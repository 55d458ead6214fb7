package layouts

import (
	"errors"
	"fmt"
	"html"
	"regexp"
	"strconv"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kgen-go/kgen/internal/suites/layouts"
)

// exampleGuide has the form of the guide, and exampleLayouts is what this file reads from it.
const (
	exampleGuide = `<pre>Request Header v2 => { id }
  id => NULLABLE_STRING
</pre>
<h5><a name="Paint">Paint API (Key: 7):</a></h5>
<pre>Paint Request (Version: 0) => { [walls] }
  walls => INT32
</pre><p><b>Request header version:</b> 1</p>
<pre>Paint Request (Version: 1) => { ?(walls) brush&lt;tag: 3&gt; }
  walls => INT32
  brush&lt;tag: 3&gt; => ?{ color }
    color => COMPACT_STRING
</pre><p><b>Request header version:</b> 2</p>
<pre>Paint Response (Version: 1) => { done }
  done => BOOLEAN
</pre><p><b>Response header version:</b> 0</p>`

	exampleLayouts = `
RequestHeader versions=2 flexible
	id string null classic

PaintRequest key=7 versions=0-1 flexible=1+ header1=0 header2=1+
	walls []int32 null=1+
	brush struct versions=1+ null tag=3
		color string

PaintResponse key=7 versions=1 flexible header0
	done bool
`
)

var (
	apiHeading   = regexp.MustCompile(`>(\w+) API \(Key: (\d{1,4})\)`)
	headerBlock  = regexp.MustCompile(`<pre>(Request|Response) Header v(\d) => ([^<]*)</pre>`)
	messageBlock = regexp.MustCompile(`<pre>(\w+) (Request|Response) \(Version: (\d{1,4})\) => ([^<]*)</pre>` +
		`(?:<p>[^<]*</p>)?` + // a remark on an unstable version
		`<p><b>\w+ header version:</b> ([0-2])<`)

	// A struct lists its fields, such as "?(walls)". Parentheses mark a compact array, and brackets a classic one.
	structRule = regexp.MustCompile(`^(\??)\{(.*)\}$`)
	fieldUse   = regexp.MustCompile(`^(\??)([\[(]?)(\w+)[\])]?(?:<tag:(\d{1,4})>)?[\])]?$`)
	scalarRule = regexp.MustCompile(`^(COMPACT_)?(NULLABLE_)?([A-Z0-9]+)$`)
)

// firstFlexibleHeader has the first version of each header with tagged fields (KIP-482).
// The grammar does not show where tagged fields can follow.
var firstFlexibleHeader = map[string]int{"Request": 2, "Response": 1}

// readGuide returns a message for each grammar in the guide. Each has one version.
func readGuide(page string) ([]*layouts.Message, error) {
	var documented []*layouts.Message
	add := func(m *layouts.Message, version int, flexible bool, grammar string) error {
		m.Versions = layouts.Only(version)
		m.Flexible = rangeIf(flexible, m.Versions)
		if err := readGrammar(m, grammar); err != nil {
			return fmt.Errorf("%s v%d: %w", m.Name, version, err)
		}
		documented = append(documented, m)
		return nil
	}

	for _, match := range headerBlock.FindAllStringSubmatch(page, -1) {
		side, version, grammar := match[1], number(match[2]), match[3]
		m := &layouts.Message{Name: side + "Header", Key: layouts.None}
		if err := add(m, version, version >= firstFlexibleHeader[side], grammar); err != nil {
			return nil, err
		}
	}

	keys := map[string]int{}
	for _, match := range apiHeading.FindAllStringSubmatch(page, -1) {
		keys[match[1]] = number(match[2])
	}

	// The request's header decides for both sides, because a flexible ApiVersionsResponse has a classic header.
	flexible := map[string]bool{}
	for _, match := range messageBlock.FindAllStringSubmatch(page, -1) {
		api, side, version, grammar, header := match[1], match[2], number(match[3]), match[4], number(match[5])
		key, found := keys[api]
		if !found {
			return nil, fmt.Errorf("API %s has no key", api)
		}
		apiVersion := fmt.Sprint(api, " ", version)
		if side == "Request" {
			flexible[apiVersion] = header >= firstFlexibleHeader[side]
		}

		m := &layouts.Message{Name: api + side, Key: key}
		m.Headers[header] = layouts.Only(version)
		if err := add(m, version, flexible[apiVersion], grammar); err != nil {
			return nil, err
		}
	}

	if blocks := strings.Count(page, "<pre>"); blocks != len(documented) || blocks == 0 {
		return nil, fmt.Errorf("recognized %d of the %d grammars in the guide", len(documented), blocks)
	}
	return documented, nil
}

// readGrammar sets the fields of m.
func readGrammar(m *layouts.Message, text string) error {
	text = strings.ReplaceAll(html.UnescapeString(text), "<tag: ", "<tag:")
	lines := strings.Split(strings.TrimSpace(text), "\n")
	g := grammar{message: m, unread: lines[1:]}

	var root layouts.Field
	if err := g.readType(&root, strings.TrimSpace(lines[0])); err != nil {
		return err
	}
	if len(g.unread) > 0 {
		return fmt.Errorf("unused rule %q", g.unread[0])
	}
	m.Fields = root.Fields
	return nil
}

// A grammar has a rule for each field, in depth-first order.
type grammar struct {
	message *layouts.Message
	unread  []string
}

// readField reads the field that a struct lists as use, and consumes its rules.
func (g *grammar) readField(use string) (*layouts.Field, error) {
	match := fieldUse.FindStringSubmatch(use)
	if match == nil || len(g.unread) == 0 {
		return nil, fmt.Errorf("malformed or undefined field %q", use)
	}
	nullable, bracket, name, tag := match[1] != "", match[2], match[3], match[4]

	defined, rule, _ := strings.Cut(strings.TrimSpace(g.unread[0]), " => ")
	g.unread = g.unread[1:]
	if defined, _, _ = strings.Cut(defined, "<"); defined != name {
		return nil, fmt.Errorf("found the rule for %q, want that for %s", defined, name)
	}

	f := &layouts.Field{Name: name, Tag: layouts.None, Versions: g.message.Versions}
	if tag != "" {
		f.Tag = number(tag)
	}
	if err := g.readType(f, rule); err != nil {
		return nil, fmt.Errorf("%s: %w", name, err)
	}
	if bracket == "" && !nullable {
		return f, nil
	}

	if bracket == "" || !f.Null.Empty() || !f.Classic.Empty() {
		return nil, fmt.Errorf("the notation cannot express %s => %s", use, rule)
	}
	f.Array = true
	f.Null = rangeIf(nullable, f.Versions)
	return f, g.setLength(f, bracket == "(")
}

// readType sets the type of f from the right side of its rule.
func (g *grammar) readType(f *layouts.Field, rule string) error {
	if match := scalarRule.FindStringSubmatch(rule); match != nil {
		f.Type = strings.Replace(strings.ToLower(match[3]), "boolean", "bool", 1)
		f.Null = rangeIf(match[2] != "", f.Versions)
		if !f.HasLength() {
			return nil
		}
		return g.setLength(f, match[1] != "")
	}

	match := structRule.FindStringSubmatch(rule)
	if match == nil {
		return fmt.Errorf("malformed type %q", rule)
	}
	f.Type = "struct"
	f.Null = rangeIf(match[1] != "", f.Versions)
	for use := range strings.FieldsSeq(match[2]) {
		field, err := g.readField(use)
		if err != nil {
			return err
		}
		f.Fields = append(f.Fields, field)
	}
	return nil
}

// setLength records whether the length of f is compact.
func (g *grammar) setLength(f *layouts.Field, compact bool) error {
	if compact && g.message.Flexible.Empty() {
		return errors.New("compact length in a version that is not flexible")
	}
	f.Classic = rangeIf(!compact, g.message.Flexible)
	return nil
}

func rangeIf(condition bool, r layouts.Range) layouts.Range {
	if !condition {
		return layouts.Range{}
	}
	return r
}

// number converts the at most four digits that a pattern has matched.
func number(digits string) int {
	n, _ := strconv.Atoi(digits)
	return n
}

func TestReadGuide(t *testing.T) {
	documented, err := readGuide(exampleGuide)
	if err != nil {
		t.Fatal(err)
	}
	if diff := cmp.Diff(exampleLayouts, layouts.Format(merge(documented))); diff != "" {
		t.Errorf("layouts (-want +got):\n%s", diff)
	}
}

// A guide in another form must be an error, so that no layout is dropped silently.
func TestReadGuideErrors(t *testing.T) {
	for _, test := range []struct{ name, old, new, want string }{
		{"unknown heading", "(Version: 0)", "v0", "recognized 3 of the 4 grammars"},
		{"missing key", "Key: 7", "7", "API Paint has no key"},
		{"missing rule", "  done => BOOLEAN\n", "", `undefined field "done"`},
		{"unused rule", "{ done }", "{ }", "unused rule"},
		{"rule for another field", "done =>", "ready =>", `found the rule for "ready"`},
		{"unknown type", "BOOLEAN", "ARRAY(INT8)", "malformed type"},
		{"compact array in a classic version", "[walls]", "(walls)", "not flexible"},
		{"nullable elements", "walls => INT32", "walls => NULLABLE_STRING", "cannot express"},
	} {
		t.Run(test.name, func(t *testing.T) {
			_, err := readGuide(strings.Replace(exampleGuide, test.old, test.new, 1))
			if err == nil || !strings.Contains(err.Error(), test.want) {
				t.Errorf("readGuide() = %v, want an error with %q", err, test.want)
			}
		})
	}
}

func FuzzReadGuide(f *testing.F) {
	f.Add(exampleGuide)
	f.Fuzz(func(t *testing.T, page string) {
		documented, err := readGuide(page)
		if err == nil && len(documented) != strings.Count(page, "<pre>") {
			t.Errorf("read %d layouts without an error from %q", len(documented), page)
		}
	})
}
