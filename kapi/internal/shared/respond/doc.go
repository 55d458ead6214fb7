// Package respond has a server's rules for responses: what a handler starts with, which batches are
// acknowledged, and where a failure goes. It touches only messages, and knows no connections.
package respond
