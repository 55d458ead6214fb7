package kwire

import (
	"bytes"
	"encoding/json"
	"fmt"
)

// For compatibility with stored data, these methods also read the JSON that
// package encoding/json writes for the underlying types.

// UnmarshalJSON implements [encoding/json.Unmarshaler]. It reads a JSON string
// or null.
func (s *NullString) UnmarshalJSON(data []byte) error {
	if bytes.HasPrefix(data, []byte("{")) {
		type fields NullString // without methods
		var old fields
		d := json.NewDecoder(bytes.NewReader(data))
		d.DisallowUnknownFields() // or any object would mean null
		err := d.Decode(&old)
		if err == nil {
			*s = NullString(old)
		}
		return err
	}

	var text *string
	err := json.Unmarshal(data, &text)
	switch {
	case err != nil:
		return err
	case text == nil:
		*s = NullString{}
	default:
		*s = StringOf(*text)
	}
	return nil
}

// UnmarshalJSON implements [encoding/json.Unmarshaler]. It reads a JSON string
// in the formats of [ParseUUID].
func (u *UUID) UnmarshalJSON(data []byte) error {
	if !bytes.HasPrefix(data, []byte("[")) {
		return unmarshalString(data, u.UnmarshalText)
	}

	var old []byte
	if err := json.Unmarshal(data, &old); err != nil {
		return err
	}
	if len(old) != len(u) {
		return fmt.Errorf("invalid UUID with %d bytes", len(old))
	}
	*u = UUID(old)
	return nil
}

// UnmarshalJSON implements [encoding/json.Unmarshaler]. It reads a JSON string
// in the format of [Tags.String].
func (t *Tags) UnmarshalJSON(data []byte) error {
	if string(data) == "{}" { // the old JSON did not contain the fields
		*t = Tags{}
		return nil
	}
	return unmarshalString(data, t.UnmarshalText)
}

// unmarshalString passes a JSON string to unmarshal. As is usual in package
// encoding/json, null has no effect.
func unmarshalString(data []byte, unmarshal func(text []byte) error) error {
	var text *string
	if err := json.Unmarshal(data, &text); err != nil || text == nil {
		return err
	}
	return unmarshal([]byte(*text))
}
