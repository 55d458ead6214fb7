package gravest

import (
	"errors"
	"strings"
	"testing"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kerror"
)

func TestGravestCodeWins(t *testing.T) {
	ascending := []kerror.Code{
		kerror.OperationNotAttempted,
		kerror.TopicAlreadyExists,
		kerror.UnknownTopicOrPartition,
		kerror.InvalidPartitions,
		kerror.PolicyViolation,
	}
	for i, a := range ascending {
		for j, b := range ascending {
			resp := &kafka.CreateTopicsResponse{Topics: []kafka.CreateTopicsResponseCreatableTopicResult{{ErrorCode: a}, {}, {ErrorCode: b}}}
			want, other := ascending[max(i, j)], ascending[min(i, j)]

			for _, err := range []error{In(resp), Join([]error{a.Err(), nil, b.Err()})} {
				matchesOnlyWant := errors.Is(err, want.Err()) && (i == j || !errors.Is(err, other.Err()))
				if !matchesOnlyWant || !strings.Contains(err.Error(), other.String()) {
					t.Errorf("%v and %v: got %v, want it to name both and to match only %v", a, b, err, want)
				}
			}
		}
	}
}
