package model

// A FrameField is a field of a header that the functions for frames use.
type FrameField struct {
	Name string
	Kind Kind
	// IsLeading is set if they read the field by its position, before they know the header's version.
	IsLeading bool
}

// FrameFields returns the fields that the functions for frames use in the named header, in Kafka's order.
func FrameFields(header string) []FrameField {
	switch header {
	case "RequestHeader":
		return []FrameField{
			{Name: "RequestApiKey", Kind: Int16, IsLeading: true},
			{Name: "RequestApiVersion", Kind: Int16, IsLeading: true},
			{Name: "CorrelationId", Kind: Int32},
			{Name: "ClientId", Kind: String},
		}
	case "ResponseHeader":
		return []FrameField{{Name: "CorrelationId", Kind: Int32, IsLeading: true}}
	}
	return nil
}

// HeaderVersion returns the version of the request or response header for the
// given version of m. For messages other than requests and responses it returns
// -1. Versions that are too new get the header of the highest valid version,
// because a broker must be able to respond to requests that are too new for it.
func (m *Message) HeaderVersion(version int16) int16 {
	if len(m.HeaderVersions) == 0 {
		return -1
	}
	return m.HeaderVersions[min(max(int(version), 0), len(m.HeaderVersions)-1)]
}
