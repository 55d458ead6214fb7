package codec

import (
	"fmt"

	"github.com/kgen-go/kgen/kwire"
)

// Generation3 is referenced by generated code, so that an older runtime fails to
// compile.
const Generation3 = true

// Generation4 is like Generation3, for code that needs [MakeOuter] and [AppendValue].
const Generation4 = true

// UnknownKeyName returns the text for an unknown API key.
func UnknownKeyName(key int16) string { return fmt.Sprintf("unknown(%d)", key) }

// UnknownKey returns the error for a key that no message of the given kind has.
func UnknownKey(kind string, key int16) error {
	return fmt.Errorf("%w %d for a %s", kwire.ErrUnknownKey, key, kind)
}

// NoVersionLeft returns the error for a message whose versions have all been
// removed.
func NoVersionLeft(name string, key int16) error {
	return fmt.Errorf("%w: %s (key %d) has no versions any more", kwire.ErrUnsupportedVersion, name, key)
}
