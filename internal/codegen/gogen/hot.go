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

// A splitBody has a plan for each layout of a hot message, so that its functions test
// the layout once instead of at each field.
type splitBody struct {
	Classic, Flexible *body
	DeclareN          bool // whether decoding must declare n
}

func (g *messageGen) splitBody(at scope) *splitBody {
	at.TopLevel = false
	layouts := layoutVariants(g.m)
	b := &splitBody{Classic: g.plan(g.m.Body, layouts[classic], at), Flexible: g.plan(g.m.Body, layouts[flexible], at)}
	b.DeclareN = anyStep(slices.Concat(b.Classic.Decode, b.Flexible.Decode), func(st *step) bool { return st.Array != nil })
	return b
}
