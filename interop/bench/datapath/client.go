package datapath

// A Client prepares the operations of one library for a workload. It may lack some of
// them. An operation may keep its buffers between calls.
type Client struct {
	Name string
	// Consume decodes a Fetch response frame and visits every record. It returns the
	// total size of their keys, values and headers.
	Consume func(Workload) func() (int, error)
	// ConsumesIntoNewMemory is set if each call of Consume allocates its records.
	ConsumesIntoNewMemory bool
	// Produce encodes records as a Produce request frame, in one or more buffers.
	Produce func(Workload) func() ([][]byte, error)
	// Check decodes a Produce request frame and verifies its batches.
	Check func(Workload) func() error
}
