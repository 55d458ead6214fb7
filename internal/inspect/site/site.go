// Package site writes web pages about messages: a site with a page for each API
// and message, or a single page that needs no other file. The pages load
// nothing from other servers. They can be read without JavaScript, which only
// adds highlighting and a search.
package site

import (
	"bytes"
	"cmp"
	"compress/gzip"
	"embed"
	"encoding/base64"
	"fmt"
	"html/template"
	"runtime/debug"
	"slices"
	"strings"

	"github.com/kgen-go/kgen/internal/inspect/layout"
	"github.com/kgen-go/kgen/internal/kafkadata/releases"
	"github.com/kgen-go/kgen/internal/model"
	"github.com/kgen-go/kgen/internal/schema"
	"github.com/kgen-go/kgen/internal/text/printable"
)

//go:embed *.tmpl style.css script.js decoder.js
var assets embed.FS

var templates = template.Must(template.New("").Funcs(template.FuncMap{"figure": figure}).Option("missingkey=error").ParseFS(assets, "*.tmpl"))

// Generator is part of every page, which identifies the files that this package
// has written.
const Generator = `<meta name="generator" content="kgen">`

// File is a file of a site.
type File struct {
	Name    string
	Content []byte
}

// Program is the decoder, compiled to WebAssembly, and the script from the same
// release of Go that runs it.
type Program struct{ WASM, Runner []byte }

// Files returns the files of a site that describes all messages of the catalog.
// If program is not nil, the site has a page that decodes bytes.
func Files(catalog *layout.Catalog, program *Program) ([]File, error) {
	list := []File{{Name: "style.css", Content: asset("style.css")}, {Name: "script.js", Content: asset("script.js")}}
	if program != nil {
		decoder, err := program.files()
		if err != nil {
			return nil, err
		}
		list = append(list, decoder...)
	}
	var groups []group
	seen := map[string]string{"index.html": "the index"} // owners of files, by name in lower case
	for _, file := range list {
		seen[file.Name] = "another file of the site"
	}
	for _, set := range catalog.Sets {
		g := group{Name: set.Name}
		for _, s := range subjects(&set) {
			file := s.name + ".html"
			other, clash := seen[strings.ToLower(file)]
			if clash && set.Borrowed {
				continue // another set has its own header
			}
			if clash {
				return nil, fmt.Errorf("%s of set %s and %s need the same file name", s.name, set.Name, other)
			}
			seen[strings.ToLower(file)] = "the one of set " + set.Name
			e := s.entry()
			if !s.versions().Empty() {
				content, err := s.page(catalog, set.Name)
				if err != nil {
					return nil, fmt.Errorf("%s: %w", s.name, err)
				}
				list = append(list, File{file, content})
				e.File = file
			}
			g.Entries = append(g.Entries, e)
		}
		groups = append(groups, g)
	}
	index, err := execute("index.html.tmpl", indexPage{Title: title(catalog), Kgen: kgenVersion(), Groups: groups, Decoder: program != nil})
	if err != nil {
		return nil, err
	}
	return append(list, File{"index.html", index}), nil
}

// files returns the files of the page that decodes bytes.
func (p *Program) files() ([]File, error) {
	page, err := execute("decoder.html.tmpl", nil)
	if err != nil {
		return nil, err
	}
	// The program is in a script, because pages opened from a disk can load only
	// scripts.
	var packed bytes.Buffer
	w, err := gzip.NewWriterLevel(&packed, gzip.BestCompression)
	if err != nil {
		return nil, err
	}
	if _, err := w.Write(p.WASM); err != nil {
		return nil, err
	}
	if err := w.Close(); err != nil {
		return nil, err
	}
	program := fmt.Appendf(nil, "const kgenProgram = %q;\n", base64.StdEncoding.EncodeToString(packed.Bytes()))
	return []File{
		{"decoder.html", page}, {"decoder.js", asset("decoder.js")}, {"wasm_exec.js", p.Runner}, {"program.js", program},
	}, nil
}

func asset(name string) []byte {
	content, err := assets.ReadFile(name)
	if err != nil {
		panic(fmt.Sprintf("%s is not embedded: %v", name, err))
	}
	return content
}

func execute(name string, data any) ([]byte, error) {
	var b bytes.Buffer
	err := templates.ExecuteTemplate(&b, name, data)
	return b.Bytes(), err
}

// title returns the heading of the index. It names the release of Kafka if the
// site describes the embedded schemas.
func title(catalog *layout.Catalog) string {
	for _, set := range catalog.Sets {
		if set.Borrowed || len(set.Files) == 0 || !strings.HasPrefix(set.Files[0].Path, schema.EmbeddedPrefix) {
			return "All messages"
		}
	}
	names := releases.Names()
	return "Messages of Kafka " + names[len(names)-1]
}

// kgenVersion returns the version of the running kgen. It is empty if kgen was
// built without version information.
func kgenVersion() string {
	info, ok := debug.ReadBuildInfo()
	if !ok || !strings.HasPrefix(info.Main.Version, "v") {
		return ""
	}
	return info.Main.Version
}

// subject is the topic of a page: an API, or a message that does not belong to
// one.
type subject struct {
	name     string
	messages []*model.Message // the request before the response
}

// subjects groups the messages of a set. APIs come first, sorted by key, then
// the other messages, sorted by name.
func subjects(set *layout.Set) []*subject {
	var list []*subject
	byName := map[string]*subject{}
	for _, m := range set.Messages {
		name := m.APIName()
		s := byName[name]
		if s == nil {
			s = &subject{name: name}
			byName[name] = s
			list = append(list, s)
		}
		s.messages = append(s.messages, m) // sorted by name, so the request comes first
	}
	slices.SortStableFunc(list, func(a, b *subject) int {
		return cmp.Or(cmp.Compare(a.order(), b.order()), strings.Compare(a.name, b.name))
	})
	return list
}

// order returns the API key of a request, or a larger number for other
// messages.
func (s *subject) order() int {
	if m := s.messages[0]; m.Type == model.Request || m.Type == model.Response {
		return int(m.APIKey)
	}
	return 1 << 16
}

// versions returns the versions of the messages.
func (s *subject) versions() model.Versions { return s.messages[0].Valid }

// indexPage is the input of the template for the index.
type indexPage struct {
	Title   string
	Kgen    string // version of kgen, or empty if unknown
	Groups  []group
	Decoder bool // the site has a decoder
}

// group has the messages of a set.
type group struct {
	Name    string
	Entries []entry
}

// entry is a line of the index.
type entry struct {
	Key, Name, File, Kind, Versions, Flexible, About string
	Words                                            string // more words for the search, in lower case
}

// entry describes s for the index, without the file. APIs that no longer have
// any version do not have a page.
func (s *subject) entry() entry {
	m := s.messages[0]
	e := entry{Name: s.name, Kind: string(m.Type), Versions: m.Valid.String(), Flexible: m.Flexible.String()}
	if m.HasAPIKey {
		e.Key = fmt.Sprint(m.APIKey)
	}
	if len(s.messages) > 1 {
		e.Kind = "API"
	}
	e.About = firstSentence(m.Comments)
	words := map[string]bool{}
	for _, m := range s.messages {
		for _, name := range append(fieldNames(m), m.Name) {
			words[strings.ToLower(name)] = true
		}
	}
	delete(words, strings.ToLower(s.name))
	sorted := make([]string, 0, len(words))
	for word := range words {
		sorted = append(sorted, word)
	}
	slices.Sort(sorted)
	e.Words = strings.Join(sorted, " ")
	return e
}

func fieldNames(m *model.Message) []string {
	var names []string
	for _, s := range append([]*model.Struct{m.Body}, m.Structs...) {
		for _, f := range s.Fields {
			names = append(names, f.Name)
		}
	}
	return names
}

// firstSentence returns the first sentence of a message's comments.
func firstSentence(comments []string) string {
	end := slices.Index(comments, "")
	if end < 0 {
		end = len(comments)
	}
	paragraph := printable.Line(strings.Join(comments[:end], " "))
	if sentence, _, found := strings.Cut(paragraph, ". "); found {
		return sentence + "."
	}
	return paragraph
}
