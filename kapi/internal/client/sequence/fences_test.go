package sequence

import (
	"testing"

	"github.com/kgen-go/kgen/kapi/internal/client/routes"
)

func TestFencesAreForgottenOnlyBeyondMaxRoutes(t *testing.T) {
	var fences Fences
	for partition := range int32(routes.MaxRoutes + 1) {
		fences.add(routes.LeaderKey("t", partition), fence{})
	}
	full := len(fences.partitions)

	fences.add(routes.LeaderKey("u", 0), fence{})

	if got := len(fences.partitions); full != routes.MaxRoutes+1 || got != 1 {
		t.Errorf("%d and then %d partitions have fences, want %d and then 1", full, got, routes.MaxRoutes+1)
	}
}
