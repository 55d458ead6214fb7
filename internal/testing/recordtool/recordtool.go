// Package recordtool declares the JSON output of RecordTool.java, which reports
// how Kafka's own classes read record batches.
package recordtool

// A Batch is a record batch, or one entry of a legacy message set.
type Batch struct {
	Magic         int8     `json:"magic"`
	BaseOffset    int64    `json:"baseOffset"`
	LastOffset    int64    `json:"lastOffset"`
	LeaderEpoch   int32    `json:"leaderEpoch"`
	CRC           uint32   `json:"crc"`
	Codec         string   `json:"codec"`
	AppendTime    bool     `json:"appendTime"`
	Transactional bool     `json:"transactional"`
	Control       bool     `json:"control"`
	DeleteHorizon *int64   `json:"deleteHorizon"`
	MaxTimestamp  int64    `json:"maxTimestamp"`
	ProducerID    int64    `json:"producerId"`
	ProducerEpoch int16    `json:"producerEpoch"`
	BaseSequence  int32    `json:"baseSequence"`
	Count         *int32   `json:"count"`
	Size          int      `json:"size"`
	Records       []Record `json:"records"`
}

// A Record is a record of a [Batch].
type Record struct {
	Offset           int64    `json:"offset"`
	Timestamp        int64    `json:"timestamp"`
	Key              []byte   `json:"key"`
	Value            []byte   `json:"value"`
	Headers          []Header `json:"headers"`
	ControlType      *int16   `json:"controlType,omitempty"`
	CoordinatorEpoch *int32   `json:"coordinatorEpoch,omitempty"`
}

// A Header is a header of a [Record].
type Header struct {
	Key   []byte `json:"key"`
	Value []byte `json:"value"`
}
