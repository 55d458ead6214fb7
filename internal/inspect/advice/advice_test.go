package advice_test

import (
	"flag"
	"fmt"
	"hash/crc32"
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/kgen-go/kgen/internal/inspect"
	"github.com/kgen-go/kgen/internal/inspect/layout"
	"github.com/kgen-go/kgen/internal/model"
	"github.com/kgen-go/kgen/schemas"
)

var (
	seed = flag.Uint64("seed", 1, "the seed of the samples")
	show = flag.String("show", "", "log the users whose row and outcome contain this `text`, such as \"cut frame, name: stuck\"")
)

var partsNames = []string{layout.BodyOnly: "body", layout.WithHeader: "header", layout.WholeFrame: "frame"}

// TestUserWhoFollowsTheAdvice judges all advice at once. With -v, it logs a table with which to compare two designs.
func TestUserWhoFollowsTheAdvice(t *testing.T) {
	catalog, err := layout.LoadWithHistory(schemas.FS())
	if err != nil {
		t.Fatal(err)
	}
	scores := scoreboard{}

	for _, m := range catalog.Sets[0].Messages {
		if m.Type != model.Request && m.Type != model.Response || m.Valid.Empty() {
			continue
		}

		// Each message has its own source, so a new schema does not change the other samples.
		rnd := rand.New(rand.NewPCG(*seed, uint64(crc32.ChecksumIEEE([]byte(m.Name)))))
		versions := []int16{m.Valid.Low + rnd.N(m.Valid.High-m.Valid.Low+1), m.Valid.Low, m.Valid.High}
		if testing.Short() {
			versions = versions[:1]
		}

		for i, version := range versions {
			starts := map[string]inspect.Hints{
				"name":    {Message: m},
				"version": {Message: m, Version: version, HasVersion: true},
			}
			if i == 0 && !testing.Short() { // without a name, the advice tries every schema, which is slow
				starts["nothing"] = inspect.Hints{}
			}

			for parts, partsName := range partsNames {
				for _, kind := range []string{"whole", "cut", "damaged"} {
					s := newSample(t, rnd, catalog, m, version, layout.Parts(parts), kind)
					if len(s.pasted) > 0 {
						judge(t, &user{sample: s, catalog: catalog, screens: map[state]screen{}}, kind+" "+partsName, starts, scores)
					}
				}
			}
		}
	}

	t.Log(scores)
	scores.checkRows(t)
	if !testing.Short() {
		scores.checkMean(t)
	}
}

// judge lets u start in each way, with the default parts of the command and of the page.
func judge(t *testing.T, u *user, input string, starts map[string]inspect.Hints, scores scoreboard) {
	t.Helper()
	for start, hints := range starts {
		row := input + ", " + start
		var outcomes []outcome
		for _, parts := range []layout.Parts{layout.BodyOnly, layout.WholeFrame} {
			hints.Parts = parts
			o := u.follow(hints)
			outcomes = append(outcomes, o)

			label := row + ": " + o.String()
			story := fmt.Sprintf("%s: %s v%d %x\n%s", label, u.message.Name, u.version, u.pasted, strings.Join(o.path, "\n"))
			if *show != "" && strings.Contains(label, *show) {
				t.Log(story)
			}

			// The limits for a row would let this pass, because it affects few messages.
			hasExactSize := layout.ClaimedSize(u.pasted) == int64(len(u.pasted))
			if strings.HasPrefix(input, "whole") && hints.HasVersion && o.end.Version != u.version && !hasExactSize {
				t.Errorf("the advice leads away from the true version: %s", story)
			}
		}
		scores.add(row, outcomes)
	}
}
