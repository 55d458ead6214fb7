package kreflect_test

import (
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kerror"
	"github.com/kgen-go/kgen/kreflect"
	"github.com/kgen-go/kgen/kwire"
)

// A hand-written message can have further fields, and its SetDefaults can do
// anything. The results in this file do such things, so they are right only if
// each one gets its own call of SetDefaults. A copy of another result would not do.

// responseOf is a response whose results have type R. The schema of R consists of GroupId,
// ErrorCode and whatever its method moreFacts adds.
type responseOf[R interface{ moreFacts() string }] struct {
	kafka.DeleteGroupsResponse
	Results []R
}

func (*responseOf[R]) SchemaFacts() string {
	var result R
	return "CustomResponse: Results []Result 0+" +
		"\nResult: GroupId string 0+; ErrorCode int16 0+" + result.moreFacts()
}

// inEachMode runs test with each function that fills in a response.
// Each call of fill gives the response two results.
func inEachMode(t *testing.T, test func(t *testing.T, fill func(resp kwire.Message))) {
	req := &kafka.DeleteGroupsRequest{GroupsNames: []string{"a", "b"}}
	for name, fill := range map[string]func(kwire.Message){
		"Outline":       func(resp kwire.Message) { kreflect.Outline(resp, req, 2) },
		"OutlineAll":    func(resp kwire.Message) { kreflect.OutlineAll(resp, req) },
		"Fail":          func(resp kwire.Message) { kreflect.Fail(resp, req, 2, kerror.NotCoordinator) },
		"ErrorResponse": func(resp kwire.Message) { kreflect.ErrorResponse(resp, req, 2, kerror.NotCoordinator) },
	} {
		t.Run(name, func(t *testing.T) { test(t, fill) })
	}
}

// A memoryHolder is a result whose SetDefaults allocates a byte, which memory returns.
type memoryHolder interface {
	moreFacts() string
	memory() *byte
}

// pointerResult has a nullable struct whose default is not null, inside another struct.
type pointerResult struct {
	GroupId   string
	ErrorCode int16
	Lease     struct{ Owner *owner }
}

type owner struct{ Token []byte }

func (pointerResult) moreFacts() string {
	return "; Lease Lease 0+\nLease: Owner Owner 0+ null=0+\nOwner: Token bytes 0+"
}
func (r *pointerResult) SetDefaults() { r.Lease.Owner = &owner{Token: []byte{1}} }
func (r pointerResult) memory() *byte { return &r.Lease.Owner.Token[0] }

// capacityResult has a field whose default is empty, but has room to append.
type capacityResult struct {
	GroupId   string
	ErrorCode int16
	Token     []byte
}

func (capacityResult) moreFacts() string { return "; Token bytes 0+" }
func (r *capacityResult) SetDefaults()   { r.Token = make([]byte, 0, 1) }
func (r capacityResult) memory() *byte   { return &r.Token[:1][0] }

// addedResult has an unexported field that its schema lacks.
type addedResult struct {
	GroupId   string
	ErrorCode int16
	note      *byte
}

func (addedResult) moreFacts() string { return "" }
func (r *addedResult) SetDefaults()   { r.note = new(byte) }
func (r addedResult) memory() *byte   { return r.note }

// nestedResult has a struct from its schema, which embeds one that the schema lacks.
type nestedResult struct {
	GroupId   string
	ErrorCode int16
	Lease     struct {
		Epoch int32
		annotation
	}
}

type annotation struct{ Note *byte }

func (nestedResult) moreFacts() string { return "; Lease Lease 0+\nLease: Epoch int32 0+" }
func (r *nestedResult) SetDefaults()   { r.Lease.Note = new(byte) }
func (r nestedResult) memory() *byte   { return r.Lease.Note }

func TestResultsShareNoMemory(t *testing.T) {
	t.Run("NullableStruct", testResultsShareNoMemory[pointerResult])
	t.Run("Capacity", testResultsShareNoMemory[capacityResult])
	t.Run("AddedField", testResultsShareNoMemory[addedResult])
	t.Run("AddedToNestedStruct", testResultsShareNoMemory[nestedResult])
}

func testResultsShareNoMemory[R memoryHolder](t *testing.T) {
	inEachMode(t, func(t *testing.T, fill func(kwire.Message)) {
		var first, second responseOf[R]

		fill(&first)
		fill(&second)

		if first.Results[0].memory() == first.Results[1].memory() {
			t.Error("two results of one response share memory")
		}
		if first.Results[0].memory() == second.Results[0].memory() {
			t.Error("two responses share memory")
		}
	})
}

// numberedResult has only the fields of its schema, but no two have the same default.
type numberedResult struct {
	GroupId   string
	ErrorCode int16
	Serial    int64
}

var lastSerial int64

func (numberedResult) moreFacts() string { return "; Serial int64 0+" }

func (r *numberedResult) SetDefaults() {
	lastSerial++
	r.Serial = lastSerial
}

func TestEachResultGetsCurrentDefaults(t *testing.T) {
	inEachMode(t, func(t *testing.T, fill func(kwire.Message)) {
		var resp responseOf[numberedResult]
		fill(&resp) // the first use of a type also calls SetDefaults to learn its defaults
		lastSerial = 100

		fill(&resp)

		got := []int64{resp.Results[0].Serial, resp.Results[1].Serial}
		if diff := cmp.Diff([]int64{101, 102}, got); diff != "" {
			t.Errorf("serial numbers (-want +got):\n%s", diff)
		}
	})
}
