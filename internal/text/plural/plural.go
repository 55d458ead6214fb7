// Package plural counts things in messages for people.
package plural

import "strconv"

// Of returns the number and the noun, such as "1 byte" or "2 bytes".
func Of[N int | int64](n N, noun string) string {
	if n != 1 {
		noun += "s"
	}
	return strconv.FormatInt(int64(n), 10) + " " + noun
}
