package base

import (
	"errors"
	"flag"
	"fmt"
	"os"
	"slices"
	"strconv"
	"strings"

	"github.com/kgen-go/kgen/internal/text/phrase"
)

// A Choice is a flag that takes one of a few values.
type Choice struct {
	value    *string
	Values   []string
	optional bool                    // an empty value is valid too
	set      func(word string) error // if not nil, is called instead of changing value
}

// ChoiceFlag adds a flag that takes one of values. It also takes an empty value if
// that is its default.
func ChoiceFlag(flags *flag.FlagSet, value *string, name, defaultValue, usage string, values ...string) {
	*value = defaultValue
	flags.Var(&Choice{value: value, Values: values, optional: defaultValue == ""}, name, usage)
}

func (c *Choice) String() string {
	if c.value == nil {
		return ""
	}
	return *c.value
}

func (c *Choice) Set(text string) error {
	if !slices.Contains(c.Values, text) && !(c.optional && text == "") {
		return fmt.Errorf("want %s", phrase.Or(c.Values))
	}
	if c.set != nil {
		return c.set(text)
	}
	*c.value = text
	return nil
}

// A List is a flag that takes values separated by commas and may be repeated. A
// backslash before a comma makes it part of a value.
type List []string

// A ListValue is a [List], or a value that embeds one.
type ListValue interface{ Elements() List }

func (l *List) Elements() List { return *l }

func (l *List) String() string {
	values := make([]string, len(*l))
	for i, value := range *l {
		values[i] = strings.ReplaceAll(value, ",", `\,`)
	}
	return strings.Join(values, ",")
}

func (l *List) Set(text string) error {
	text = strings.ReplaceAll(text, `\,`, comma)
	if os.PathSeparator == '\\' {
		text = splitAfterDirs(text, func(path string) bool {
			_, err := os.Stat(path)
			return err == nil
		})
	}

	for value := range strings.SplitSeq(text, ",") {
		value = strings.TrimSpace(strings.ReplaceAll(value, comma, ","))
		if value == "" {
			return errors.New("empty name in list")
		}
		*l = append(*l, value)
	}
	return nil
}

// comma replaces a comma that is part of a value. No value can contain a zero byte.
const comma = "\x00"

// splitAfterDirs replaces the commas after the name of a directory by separators. On
// Windows, the backslash before such a comma belongs to the directory, as in
// "schemas\,more", unless there is a directory with a comma in its name.
func splitAfterDirs(text string, exists func(path string) bool) string {
	first, rest, found := strings.Cut(text, comma)
	for found {
		var next string
		next, rest, found = strings.Cut(rest, comma)

		dir := first[strings.LastIndex(first, ",")+1:]
		following, _, _ := strings.Cut(next, ",")

		between := comma
		whole := dir + comma + following
		if exists(strings.ReplaceAll(dir, comma, ",")) && !exists(strings.ReplaceAll(whole, comma, ",")) {
			between = ","
		}
		first += between + next
	}
	return first
}

// A VersionFlag is an optional message version.
type VersionFlag struct {
	Given   bool
	Version int16
}

func (v *VersionFlag) String() string {
	if !v.Given {
		return ""
	}
	return strconv.Itoa(int(v.Version))
}

func (v *VersionFlag) Set(text string) error {
	n, err := strconv.ParseUint(text, 10, 15)
	if err != nil || strconv.FormatUint(n, 10) != text {
		return errors.New("want a number from 0 to 32767")
	}
	v.Given, v.Version = true, int16(n)
	return nil
}
