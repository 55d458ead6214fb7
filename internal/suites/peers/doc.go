// Package peers tests that package compare misses no change to the wire format or its meaning. It contains only
// tests. They are apart from that package because they decode with internal/inspect, whose
// compression libraries go mod tidy would then download for every user of kgen.
package peers
