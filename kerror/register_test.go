package kerror

import (
	"encoding/json"
	"slices"
	"strconv"
	"sync"
	"testing"
)

func forgetRegistrations() { registry.names, registry.codes = nil, nil }

func TestRegisterChangesOnlyTheName(t *testing.T) {
	t.Cleanup(forgetRegistrations)

	code := Register(10000, "TIER_WARMING")

	if got, want := code.Err().Error(), "Kafka error 10000, TIER_WARMING"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
	if stored, err := json.Marshal(code); string(stored) != "10000" {
		t.Errorf("got the JSON %s (%v), want 10000", stored, err)
	}
	if code.Retriable() || code.Meaning() != "" || slices.Contains(Codes(), code) {
		t.Error("the code counts as one of Kafka's")
	}
	if n := testing.AllocsPerRun(10, func() { Lookup(code.String()) }); n > 0 {
		t.Errorf("String and Lookup allocate %v times", n)
	}
}

// Once the table has codes above 136, these cases also show that Register overrides it.
func TestRegisterResolvesConflicts(t *testing.T) {
	for _, test := range []struct {
		conflict   string
		code       Code
		name       string
		wantString string
		wantLookup Code
	}{
		{"none", -2, "MINE", "MINE", -2},
		{"first number of Kafka", -1, "MINE", "UNKNOWN_SERVER_ERROR", None},
		{"last number of Kafka", 136, "MINE", "CONTROLLER_ID_NOT_REGISTERED", None},
		{"later number of Kafka", 137, "MINE", "MINE", 137},
		{"name of Kafka", 1016, "NOT_COORDINATOR", "NOT_COORDINATOR", NotCoordinator},
		{"later name of Kafka", 1137, Code(137).String(), Code(137).String(), 1137},
		{"registered number", 10000, "MINE", "MINE", 10000},
		{"registered name", 10001, "EARLIER", "EARLIER", 10001},
	} {
		t.Run(test.conflict, func(t *testing.T) {
			t.Cleanup(forgetRegistrations)
			Register(10000, "EARLIER")

			code := Register(test.code, test.name)

			if code != test.code || code.String() != test.wantString {
				t.Errorf("got %d, %s; want %d, %s", code, code, test.code, test.wantString)
			}
			if got, found := Lookup(test.name); got != test.wantLookup || found != (got != None) {
				t.Errorf("Lookup(%q) = %d, %t; want %d", test.name, got, found, test.wantLookup)
			}
		})
	}
}

// If a code takes the lock, this test hangs.
func TestCodesOfKafka44TakeNoLock(t *testing.T) {
	registry.Lock()
	defer registry.Unlock()

	for code := UnknownServerError; code.inKafka44(); code++ {
		if got, _ := Lookup(code.String()); got != code {
			t.Errorf("Lookup(%q) = %d, want %d", code, got, code)
		}
	}
}

func TestRegisterConcurrently(t *testing.T) {
	t.Cleanup(forgetRegistrations)

	var wg sync.WaitGroup
	for number := 10000; number < 10100; number++ {
		wg.Add(1)
		go func() {
			defer wg.Done()
			name := strconv.Itoa(number)
			if got := Register(Code(number), name).String(); got != name {
				t.Errorf("got %q, want %q", got, name)
			}
		}()
	}
	wg.Wait()
}
