// Package legacy converts between the current fields of a message and those that only old versions
// have, as between Groups and GroupId in OffsetFetch. It touches only messages.
package legacy
