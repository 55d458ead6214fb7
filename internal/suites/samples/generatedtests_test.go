package samples_test

import (
	"errors"
	"os"
	"path/filepath"
	"slices"
	"testing"

	"github.com/kgen-go/kgen/internal/codegen"
	"github.com/kgen-go/kgen/internal/codegen/gogen"
	"github.com/kgen-go/kgen/internal/codegen/testgen"
	"github.com/kgen-go/kgen/internal/model"
	"github.com/kgen-go/kgen/internal/model/prune"
	"github.com/kgen-go/kgen/internal/schema"
	"github.com/kgen-go/kgen/internal/testing/program"
)

// The tests that -tests generates must pass with correct code, whatever the schemas and the flags.
func TestGeneratedTestsGiveNoFalseAlarm(t *testing.T) {
	if testing.Short() {
		t.Skip("starts the go command")
	}
	seed := seedOf(t)
	random := func(first, count int) *model.Set { return withoutNaN(load(t, writeSchemas(t, seed, first, count))) }
	few, kafka := random(randomSchemas, schemasPerFlags), load(t, "embedded:kafka")
	pruned := prune.Selection{Versions: randomVersions(seed, few)}

	for _, test := range []struct {
		name string
		set  *model.Set
		cfg  codegen.Config
	}{
		{"kafka", kafka, codegen.Config{}},
		{"client", kafka, codegen.Config{Side: "client"}},
		{"server", kafka, codegen.Config{Side: "server", OmitAbsent: true}},
		{"random", random(0, randomSchemas), codegen.Config{}},
		{"omitabsent", few, codegen.Config{OmitAbsent: true}},
		{"versions", few, codegen.Config{Selection: pruned, File: "wire.go"}},
		{"rare", withoutNaN(load(t, "testdata/rare")), codegen.Config{}},
	} {
		t.Run(test.name, func(t *testing.T) {
			test.cfg.Package, test.cfg.Tests = "wire", true
			files, diagnostics, err := codegen.Generate(test.set, test.cfg)
			if err != nil || schema.HasErrors(diagnostics) {
				t.Fatalf("Generate() = %v, %v", diagnostics, err)
			}

			module, err := program.New(t.TempDir())
			if err != nil {
				t.Fatal(err)
			}
			for _, f := range files {
				if err := os.WriteFile(filepath.Join(module.Dir, f.Name), f.Content, 0o644); err != nil {
					t.Fatal(err)
				}
			}

			if err := module.Go("test", "-vet=off", "-gcflags=-N -l", "."); err != nil { // without optimization, it compiles faster
				t.Errorf("%.6000s", err)
			}
		})
	}
}

// withoutNaN removes the messages for which -tests reports [testgen.ErrNaNDefault].
func withoutNaN(set *model.Set) *model.Set {
	set.Messages = slices.DeleteFunc(set.Messages, func(m *model.Message) bool {
		_, err := testgen.Generate(&model.Set{Messages: []*model.Message{m}}, gogen.Options{Package: "wire"}, nil)
		return errors.Is(err, testgen.ErrNaNDefault)
	})
	return set
}
