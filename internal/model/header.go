package model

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
