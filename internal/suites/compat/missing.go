package compat

import "strings"

// joinLines and splitLines write and read a file with one item per line.
func joinLines(items []string) []byte {
	var b strings.Builder
	for _, item := range items {
		b.WriteString(item + "\n")
	}
	return []byte(b.String())
}

func splitLines(text []byte) []string {
	lines := strings.Split(string(text), "\n")
	return lines[:len(lines)-1]
}

// missing returns the recorded items that are not in current.
func missing(recorded, current []string) []string {
	has := make(map[string]bool, len(current))
	for _, item := range current {
		has[item] = true
		// A method of T can be called on a *T too.
		has[strings.Replace(item, ": method (", ": method (*", 1)] = true
	}
	var list []string
	for _, item := range recorded {
		if !has[item] {
			list = append(list, item)
		}
	}
	return list
}

// sameName returns the item in current that declares the same name, or "".
func sameName(item string, current []string) string {
	name := nameOf(item)
	for _, other := range current {
		if nameOf(other) == name {
			return other
		}
	}
	return ""
}

// nameOf returns the part of an item up to its name, such as
// "kwire: method (Tags) Get".
func nameOf(item string) string {
	pkg, rest, _ := strings.Cut(item, ": ")
	words := strings.Fields(rest)
	if len(words) < 2 {
		return item
	}
	name := words[1]
	if words[0] == "method" && len(words) > 2 {
		name = strings.Trim(words[1], "(*)") + "." + words[2]
	}
	name, _, _ = strings.Cut(name, "(")
	name, _, _ = strings.Cut(name, "[")
	return pkg + " " + name
}
