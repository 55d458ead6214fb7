package gogen

import (
	"slices"

	"github.com/kgen-go/kgen/internal/model"
)

// hotAPIs are the APIs that producers and consumers call continuously. Their
// messages are often tiny, so the fixed cost per message matters.
var hotAPIs = []string{
	"Produce", "Fetch", "OffsetCommit", "Heartbeat", "ConsumerGroupHeartbeat", "ShareFetch", "ShareAcknowledge",
}

// isHot reports whether to trade code size for speed outside the arrays of m, too.
// Doing so for all messages would make the package much slower to compile.
func isHot(m *model.Message) bool {
	return m.Type == model.Header || slices.Contains(hotAPIs, m.APIName())
}
