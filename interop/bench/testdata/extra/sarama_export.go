package sarama

// BenchMessage is a message that sarama can decode.
type BenchMessage interface {
	versionedDecoder
	setVersion(int16)
}

// BenchDecode decodes a message like sarama's connections, but without metrics.
func BenchDecode(src []byte, m BenchMessage, version int16) error {
	m.setVersion(version)
	return versionedDecode(src, m, version, nil)
}

// BenchProduceFrame encodes a request with its size and header.
func BenchProduceFrame(clientID string, body *ProduceRequest) ([]byte, error) {
	return encode(&request{correlationID: 1, clientID: clientID, body: body}, nil)
}
