package datapath

// A Client prepares the operations of one library for a workload. It may lack some of
// them. An operation may keep its buffers between calls.
type Client struct {
	Name string
	// Consume decodes a Fetch response frame, collects its records in new memory, and visits
	// them. It returns the total size of their keys, values and headers.
	Consume func(Workload) func() (int, error)
	// Produce encodes records as a Produce request frame, in one or more buffers.
	Produce func(Workload) func() ([][]byte, error)
}
