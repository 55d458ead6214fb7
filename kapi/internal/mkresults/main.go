// Mkresults writes results.txt, the table from which package kapi prepares responses.
package main

import (
	"bytes"
	"fmt"
	"log"
	"os"
	"slices"
	"strings"
	"text/tabwriter"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kreflect"
)

const tableHeader = `# The results in Kafka's responses, and the items of the requests that they are about. The last column lists the fields
# that a result copies from its item: "User=Name" copies Name to User, "GroupId=*" copies an item that is a plain value.
# If the request has failed, lists and fields with "?" are empty. "?12" means after version 12.
# Generated from the schemas by internal/mkresults. conformance/clients compares failed responses with Kafka's.
`

// unusualItems lists the results whose items do not follow from the schemas. The
// results of DescribeLogDirs are about directories, for example.
var unusualItems = map[string]string{
	"AlterReplicaLogDirs Results":          "Dirs.Topics",
	"AlterUserScramCredentials Results":    "Deletions+Upsertions",
	"DescribeLogDirs Results":              "",
	"DescribeUserScramCredentials Results": "",
	"OffsetFetch Topics":                   "", // the legacy form
}

// unusualLists lists which failed responses have a list of results, if this does not
// follow from the schemas.
var unusualLists = map[string]string{
	"AlterPartitionReassignments Responses": "",
	"ElectLeaders ReplicaElectionResults":   "",
	"Metadata Topics":                       "",
	"Fetch Responses":                       "?12",
	"OffsetFetch Topics":                    "?1",
}

// extraCopies lists the copied fields that copiesOf does not find.
var extraCopies = map[string][]string{
	"AlterPartition Topics":           {"TopicName"}, // only in packages generated with -history
	"FetchSnapshot Topics.Partitions": {"Position?"},
}

// sameNames maps the names of fields to another name for the same value.
var sameNames = map[string]string{
	"Index": "Partition", "PartitionIndex": "Partition", "PartitionId": "Partition",
	"Topic": "Name", "TopicName": "Name", "User": "Name",
}

func commonName(f *kreflect.Field) string {
	if name, found := sameNames[f.GoName]; found {
		return name
	}
	return f.GoName
}

func main() {
	text, err := generate()
	if err != nil {
		log.Fatal(err)
	}
	if err := os.WriteFile("results.txt", text, 0o644); err != nil {
		log.Fatal(err)
	}
}

func generate() ([]byte, error) {
	text := bytes.NewBufferString(tableHeader)
	table := tabwriter.NewWriter(text, 0, 0, 1, ' ', 0)
	for _, key := range kafka.Keys() {
		if _, found := kafka.RequestInfo(key); !found {
			continue // the API has no versions left
		}
		req, err := kreflect.Of(kafka.NewMessage(key.String() + "Request"))
		if err != nil {
			return nil, err
		}
		resp, err := kreflect.Of(kafka.NewMessage(key.String() + "Response"))
		if err != nil {
			return nil, err
		}
		writeResults(table, key, "", resp.Body, req.Body)
	}
	err := table.Flush()
	return text.Bytes(), err
}

// writeResults writes a line for each list of results in a struct of the response.
// Its path is empty for the response itself.
func writeResults(table *tabwriter.Writer, key kafka.Key, path string, result, item *kreflect.Struct) {
	for _, f := range result.Fields {
		if !f.Array || f.Struct == nil {
			continue
		}
		items, unusual := unusualItems[key.String()+" "+path+f.GoName]
		if !unusual {
			items = itemsOf(f, item, path == "")
		}
		if items == "" {
			continue
		}
		name, list := path+f.GoName, fieldAt(item, items)
		optional, unusual := unusualLists[key.String()+" "+f.GoName]
		if !unusual {
			optional = optionalList(f, result)
		}
		line := fmt.Sprint(key, "\t", name+optional, "\t", items)
		copies := append(copiesOf(f.Struct, list), extraCopies[key.String()+" "+name]...)
		if len(copies) > 0 {
			line += "\t" + strings.Join(copies, " ")
		}
		fmt.Fprintln(table, line)
		if list.Struct != nil {
			writeResults(table, key, name+".", f.Struct, list.Struct)
		}
	}
}

// itemsOf returns the name of the list that the results in f are about. A list with
// error codes is about the first list of the request in the same versions. Other
// lists in a result are part of its identity if the item has them, too.
func itemsOf(f *kreflect.Field, item *kreflect.Struct, isBody bool) string {
	for _, list := range item.Fields {
		if !list.Array || !inSameVersion(f, list) {
			continue
		}
		if hasErrorCodes(f.Struct) || (!isBody && list.GoName == f.GoName && list.Struct != nil) {
			return list.GoName
		}
	}
	return ""
}

func inSameVersion(a, b *kreflect.Field) bool {
	return a.Versions.Low <= b.Versions.High && b.Versions.Low <= a.Versions.High
}

// optionalList returns "?" if f is empty in failed responses. That is the case if the
// struct around it has its own error code.
func optionalList(f *kreflect.Field, result *kreflect.Struct) string {
	code := result.Field("ErrorCode")
	if !f.Nullable.Empty() || (hasErrorCodes(f.Struct) && code != nil && inSameVersion(f, code)) {
		return "?"
	}
	return ""
}

func hasErrorCodes(s *kreflect.Struct) bool {
	return slices.ContainsFunc(s.Fields, func(f *kreflect.Field) bool {
		return f.IsErrorCode() || (f.Struct != nil && hasErrorCodes(f.Struct))
	})
}

// fieldAt returns the list at a path like "Dirs.Topics", or the first one in
// "Deletions+Upsertions".
func fieldAt(s *kreflect.Struct, path string) (f *kreflect.Field) {
	first, _, _ := strings.Cut(path, "+")
	for name := range strings.SplitSeq(first, ".") {
		f = s.Field(name)
		s = f.Struct
	}
	return f
}

// copiesOf returns the last column of the table.
func copiesOf(result *kreflect.Struct, items *kreflect.Field) (words []string) {
	for _, f := range result.Fields {
		if f.Array || f.Struct != nil || f.IsErrorCode() || f.GoName == "ErrorMessage" {
			continue
		}
		if items.Struct == nil {
			if f.Kind == items.Kind {
				return []string{f.GoName + "=*"}
			}
			continue
		}
		for _, from := range items.Struct.Fields {
			if f.Kind != from.Kind || from.Array || commonName(f) != commonName(from) || (f.Kind == kreflect.Int64 && !identifies(f)) {
				continue
			}
			word := f.GoName
			if from.GoName != f.GoName {
				word += "=" + from.GoName
			}
			if !identifies(f) {
				word += "?"
			}
			words = append(words, word)
		}
	}
	return words
}

// identifies reports whether a field identifies an item. Other fields of a request
// hold requested values, such as the number of partitions of a new topic. They are copied to
// successful results, apart from large numbers, which are offsets and times.
func identifies(f *kreflect.Field) bool {
	switch {
	case f.Kind == kreflect.String || f.Kind == kreflect.UUID || commonName(f) == "Partition":
		return true
	case f.Entity == kreflect.BrokerID:
		return false
	}
	return strings.HasSuffix(f.GoName, "Id") || strings.HasSuffix(f.GoName, "Type")
}
