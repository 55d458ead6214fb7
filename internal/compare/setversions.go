package compare

import "github.com/kgen-go/kgen/internal/model"

// setVersions knows which versions of a message are stable or in use, which
// depends on other messages in its set.
type setVersions struct {
	unstable map[int16]int16           // the unstable version of each API that has one, by key
	headers  map[string]model.Versions // the versions of each header that messages use, by its name
}

func versionsOf(set *model.Set) setVersions {
	s := setVersions{map[int16]int16{}, map[string]model.Versions{}}
	for _, m := range set.Messages {
		header := ""
		switch m.Type {
		case model.Request:
			if m.Unstable { // responses do not have this property
				s.unstable[m.APIKey] = m.Valid.High
			}
			header = "RequestHeader"
		case model.Response:
			header = "ResponseHeader"
		default:
			continue
		}

		for v := int(m.Valid.Low); v <= int(m.Valid.High); v++ {
			used := m.HeaderVersion(int16(v))
			versions := model.Versions{Low: used, High: used}
			if known, found := s.headers[header]; found {
				versions = versions.Hull(known)
			}
			s.headers[header] = versions
		}
	}
	return s
}

// stable returns the stable versions of m.
func (s setVersions) stable(m *model.Message) model.Versions {
	if m.Type != model.Request && m.Type != model.Response {
		return m.Valid // the keys of other messages are not those of APIs
	}
	if unstable, found := s.unstable[m.APIKey]; found && m.Valid.Contains(unstable) {
		return m.Valid.Intersect(model.Versions{Low: 0, High: m.Valid.High - 1})
	}
	return m.Valid
}

// used returns the versions of m that programs can need. These are all versions,
// except for headers.
func (s setVersions) used(m *model.Message) model.Versions {
	if versions, isHeader := s.headers[m.Name]; isHeader && m.Type == model.Header {
		return m.Valid.Intersect(versions)
	}
	return m.Valid
}
