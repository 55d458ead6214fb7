package randomschema

import (
	"math/rand/v2"
	"os"
	"os/exec"
	"strconv"
	"strings"
	"testing"
)

func TestSeed(t *testing.T) {
	for text, want := range map[string]uint64{"": DefaultSeed, "7": 7, "18446744073709551615": 1<<64 - 1} {
		t.Setenv("KGEN_SEED", text)
		if got, err := Seed(); got != want || err != nil {
			t.Errorf("KGEN_SEED=%q: %d, %v, want %d", text, got, err, want)
		}
	}

	t.Setenv("KGEN_SEED", "-1")
	if got, err := Seed(); err == nil {
		t.Errorf("KGEN_SEED=-1: %d", got)
	}
}

// TestReadSeed is run by TestAnotherSeedRuns.
func TestReadSeed(t *testing.T) {
	if _, err := Seed(); err != nil {
		t.Fatal(err)
	}
}

// The command "go test" must run a test again for another seed, instead of
// printing the cached result.
func TestAnotherSeedRuns(t *testing.T) {
	if testing.Short() {
		t.Skip("starts the go command")
	}

	run := func(seed string) (cached bool) {
		cmd := exec.Command("go", "test", "-run", "^TestReadSeed$", ".")
		cmd.Env = append(os.Environ(), "KGEN_SEED="+seed, "GOFLAGS=") // flags may turn caching off
		out, err := cmd.CombinedOutput()
		if err != nil {
			t.Fatalf("%v\n%s", err, out)
		}
		return strings.Contains(string(out), "(cached)")
	}

	run("1")
	if !run("1") {
		t.Error("the result for the same seed is not cached")
	}

	// Use a seed that no earlier run has used, because results stay in the cache.
	if seed := strconv.FormatUint(rand.Uint64(), 10); run(seed) {
		t.Errorf("seed %s prints the cached result of another seed", seed)
	}
}
