package main

import (
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"strings"
)

const (
	franzModule  = "github.com/twmb/franz-go"
	kmsgModule   = "github.com/twmb/franz-go/pkg/kmsg"
	saramaModule = "github.com/IBM/sarama"
	benchPackage = "github.com/kgen-go/kgen/interop/bench"

	// oldKmsg is the last version in which kmsg's generated code is inline.
	// Since 1.15, the code is smaller, but slower for messages with many
	// numbers.
	oldKmsg = "v1.14.0"
)

// overlay is the content of the file for go build -overlay. Replace maps paths
// to the files that the go command reads instead. The paths need not exist.
type overlay struct {
	Replace map[string]string
}

// prepare adds codecs to the benchmarks that interop/go.mod cannot provide.
// It copies them to temp and returns the path of an overlay, which adds the
// copies to the bench package in the module at dir. The codecs are:
//
//   - A second version of kmsg. A module cannot require two versions, so the
//     second one becomes a package of this module with another path.
//   - sarama and franz-go's producer. They do not export their functions to encode
//     and decode messages, so each copy gets an additional file that exports them.
//
// If before is a commit, its generated code becomes another codec.
func prepare(dir, temp, before string) (file string, err error) {
	o := overlay{map[string]string{}}
	bench := filepath.Join(dir, "bench")
	extra := filepath.Join(bench, "testdata", "extra")

	kmsg, err := download(dir, kmsgModule+"@"+oldKmsg)
	if err != nil {
		return "", err
	}
	kmsgCopy := copied{
		from:    kmsg,
		to:      filepath.Join(bench, "thirdparty", "kmsg114"),
		temp:    temp,
		imports: strings.NewReplacer(kmsgModule, benchPackage+"/thirdparty/kmsg114"),
	}
	if err := kmsgCopy.addTo(o); err != nil {
		return "", err
	}

	// Package kmsgpeer works with both versions of kmsg.
	peer := kmsgCopy
	peer.from, peer.to = filepath.Join(bench, "kmsgpeer"), filepath.Join(bench, "kmsg114peer")
	// The import needs a name, because the last element of the new path is not
	// kmsg.
	peer.imports = strings.NewReplacer(`"`+kmsgModule+`"`, `kmsg "`+benchPackage+`/thirdparty/kmsg114"`)
	if err := peer.addTo(o); err != nil {
		return "", err
	}

	if err := addExporting(o, dir, temp, saramaModule, ""); err != nil {
		return "", err
	}
	if err := addExporting(o, dir, temp, franzModule, "pkg/kgo"); err != nil {
		return "", err
	}

	o.Replace[filepath.Join(bench, "saramapeer", "sarama.go")] = filepath.Join(extra, "sarama.go")
	o.Replace[filepath.Join(bench, "kgopeer", "kgo.go")] = filepath.Join(extra, "kgo.go")
	o.Replace[filepath.Join(bench, "peers_extra.go")] = filepath.Join(extra, "peers.go")

	if before != "" {
		if err := addBefore(o, dir, temp, before); err != nil {
			return "", err
		}
	}

	content, err := json.Marshal(o)
	if err != nil {
		return "", err
	}
	file = filepath.Join(temp, "overlay.json")
	return file, os.WriteFile(file, content, 0o666)
}

// addExporting adds a copy of the package in a subdirectory of a required module, with
// the file testdata/extra/NAME_export.go.
func addExporting(o overlay, dir, temp, module, subdir string) error {
	version, err := moduleVersion(dir, module)
	if err != nil {
		return err
	}
	root, err := download(dir, module+"@"+version)
	if err != nil {
		return err
	}

	pkg := path.Join(module, subdir)
	name, bench := path.Base(pkg), filepath.Join(dir, "bench")
	c := copied{
		from:    filepath.Join(root, subdir),
		to:      filepath.Join(bench, "thirdparty", name),
		temp:    temp,
		imports: strings.NewReplacer(pkg, benchPackage+"/thirdparty/"+name),
	}
	o.Replace[filepath.Join(c.to, "bench_export.go")] = filepath.Join(bench, "testdata", "extra", name+"_export.go")
	if subdir == "" {
		return c.addTo(o)
	}

	// The package can also import the internal ones beside it.
	c.imports = strings.NewReplacer(path.Dir(pkg)+"/internal", benchPackage+"/thirdparty/internal", pkg, benchPackage+"/thirdparty/"+name)
	parent := c
	parent.from, parent.to = filepath.Dir(c.from), filepath.Dir(c.to)
	return errors.Join(c.addTo(o), parent.addTo(o))
}

// download downloads a module, given as module@version, and returns its directory
// in the module cache.
func download(dir, module string) (string, error) {
	out, err := goCommand(dir, "mod", "download", "-json", module)
	if err != nil {
		return "", err
	}
	var info struct{ Dir string }
	if err := json.Unmarshal([]byte(out), &info); err != nil {
		return "", fmt.Errorf("go mod download %s: %w", module, err)
	}
	return info.Dir, nil
}

// moduleVersion returns the version of a module that interop/go.mod requires.
func moduleVersion(dir, module string) (string, error) {
	return goCommand(dir, "list", "-m", "-f", "{{.Version}}", module)
}

// copied describes a copy of a package in an overlay, with changed imports.
type copied struct {
	from, to string // directories; to exists only in the overlay
	temp     string // directory for the changed files
	imports  *strings.Replacer
}

// addTo adds the Go files of the package and its internal directories to the
// overlay, except for tests. It skips other directories, which contain programs or
// other modules.
func (c copied) addTo(o overlay) error {
	return filepath.WalkDir(c.from, func(path string, d fs.DirEntry, err error) error {
		if err != nil {
			return err
		}
		rel, err := filepath.Rel(c.from, path)
		if err != nil {
			return err
		}

		if d.IsDir() {
			if rel != "." && !strings.HasPrefix(rel, "internal") {
				return fs.SkipDir
			}
			return nil
		}
		if !strings.HasSuffix(rel, ".go") || strings.HasSuffix(rel, "_test.go") {
			return nil
		}

		content, err := os.ReadFile(path)
		if err != nil {
			return err
		}
		changed := filepath.Join(c.temp, filepath.Base(c.to), rel)
		if err := os.MkdirAll(filepath.Dir(changed), 0o777); err != nil {
			return err
		}
		o.Replace[filepath.Join(c.to, rel)] = changed
		return os.WriteFile(changed, []byte(c.imports.Replace(string(content))), 0o666)
	})
}
