package kapi

import (
	"flag"
	"fmt"
	"math/rand/v2"
	"os"
	"slices"
	"strings"
	"testing"
	"text/tabwriter"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/internal/testing/messages"
	"github.com/kgen-go/kgen/internal/testing/random"
	"github.com/kgen-go/kgen/kapi/internal/pruned/someapis"
	"github.com/kgen-go/kgen/kerror"
	"github.com/kgen-go/kgen/kreflect"
	"github.com/kgen-go/kgen/kwire"
)

var update = flag.Bool("update", false, "write results.txt")

const tableHeader = `# The results in Kafka's responses, and the items of the requests that they are about. The last column lists the fields
# that a result copies from its item: "User=Name" copies Name to User, "GroupId=*" copies an item that is a plain value.
# If the request has failed, lists and fields with "?" are empty. "?12" means after version 12.
# Generated from the schemas by results_test.go. conformance/clients compares failed responses with Kafka's.
`

// unusualItems lists the results whose items do not follow from the schemas. The
// results of DescribeLogDirs are about directories, for example.
var unusualItems = map[string]string{
	"AlterReplicaLogDirs Results":          "Dirs.Topics",
	"AlterUserScramCredentials Results":    "Deletions+Upsertions",
	"DescribeLogDirs Results":              "",
	"DescribeUserScramCredentials Results": "",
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

// sameNames maps the names of fields to another name for the same value.
var sameNames = map[string]string{
	"Index": "Partition", "PartitionIndex": "Partition", "PartitionId": "Partition", "Topic": "Name", "TopicName": "Name", "User": "Name",
}

func commonName(f *kreflect.Field) string {
	if name, found := sameNames[f.GoName]; found {
		return name
	}
	return f.GoName
}

func TestResultsTable(t *testing.T) {
	var text strings.Builder
	text.WriteString(tableHeader)
	table := tabwriter.NewWriter(&text, 0, 0, 1, ' ', 0)
	for _, key := range kafka.Keys() {
		if req, resp := messagesOf(t, key); req != nil {
			writeResults(table, key, "", structOf(t, resp), structOf(t, req))
		}
	}
	table.Flush()
	if *update {
		if err := os.WriteFile("results.txt", []byte(text.String()), 0o644); err != nil {
			t.Fatal(err)
		}
	} else if text.String() != resultsText {
		t.Error("results.txt does not match the schemas: run go generate ./kapi")
	}
}

// messagesOf returns a new request and response, or nil for an API without
// versions.
func messagesOf(t *testing.T, key kafka.Key) (req, resp kwire.Message) {
	t.Helper()
	req, err := kafka.NewRequest(key)
	if err != nil {
		return nil, nil
	}
	if resp, err = kafka.NewResponse(key); err != nil {
		t.Fatal(err)
	}
	return req, resp
}

func structOf(t *testing.T, m kwire.Message) *kreflect.Struct {
	t.Helper()
	facts, err := kreflect.Of(m)
	if err != nil {
		t.Fatal(err)
	}
	return facts.Body
}

// writeResults writes a line for each list of results in a struct of the response.
// Its path is empty for the response itself.
func writeResults(table *tabwriter.Writer, key kafka.Key, path string, result, item *kreflect.Struct) {
	for _, f := range result.Fields {
		if !f.Array || f.Struct == nil || f.Versions.High < newFormFrom[key] {
			continue
		}
		items, unusual := unusualItems[key.String()+" "+f.GoName]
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
		if copies := copiesOf(f.Struct, list); len(copies) > 0 {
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
		if hasErrorCodes(f.Struct) || !isBody && list.GoName == f.GoName && list.Struct != nil {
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
	if !f.Nullable.Empty() || hasErrorCodes(f.Struct) && code != nil && inSameVersion(f, code) {
		return "?"
	}
	return ""
}

func hasErrorCodes(s *kreflect.Struct) bool {
	return slices.ContainsFunc(s.Fields, func(f *kreflect.Field) bool {
		return f.IsErrorCode() || f.Struct != nil && hasErrorCodes(f.Struct)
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
			if f.Kind != from.Kind || from.Array || commonName(f) != commonName(from) || f.Kind == kreflect.Int64 && !identifies(f) {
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
// contain wishes, such as the number of partitions of a new topic. They are copied to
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

// conformance/clients compares failed responses of all APIs with Kafka's. These have
// something special.
func TestFail(t *testing.T) {
	fetch := &kafka.FetchRequest{Topics: []kafka.FetchRequestTopic{{Topic: "t", Partitions: []kafka.FetchRequestPartition{{Partition: 3}}}}}
	features := &kafka.UpdateFeaturesRequest{FeatureUpdates: make([]kafka.UpdateFeaturesRequestFeatureUpdateKey, 1)}
	for _, c := range []struct {
		req, resp kwire.Message
		version   int16
		want      string
	}{
		{fetch, kafka.NewFetchResponse(), 12, `{ErrorCode: NOT_CONTROLLER, Responses: [{Topic: "t", Partitions: [` +
			`{PartitionIndex: 3, ErrorCode: NOT_CONTROLLER, HighWatermark: -1, Records: (0 bytes)}]}]}`},
		{fetch, kafka.NewFetchResponse(), 13, "{ErrorCode: NOT_CONTROLLER}"},
		{features, kafka.NewUpdateFeaturesResponse(), 0, "{ErrorCode: NOT_CONTROLLER}"},
		{kafka.NewDescribeClientQuotasRequest(), kafka.NewDescribeClientQuotasResponse(), 1, "{ErrorCode: NOT_CONTROLLER, Entries: null}"},
	} {
		fail(c.resp, c.req, c.version, kerror.NotController)
		if got := Log(c.resp).String(); got != c.resp.Info().Name+c.want {
			t.Errorf("v%d: got  %s\nwant %s", c.version, got, c.want)
		}
	}
}

// Clients must find the results of a request in the lists of the table.
func TestItemListsMatchTable(t *testing.T) {
	for key, list := range lists {
		line := tableOf(key)[0]
		if results, _, _ := strings.Cut(line[0], "?"); results != list.results || line[1] != list.items {
			t.Errorf("%s: lists has %s for %s, results.txt %s for %s", key, list.results, list.items, line[0], line[1])
		}
		copies := strings.ReplaceAll(strings.Join(line[2:], " "), "=*", "")
		if names := strings.NewReplacer("|", " ", "+", " ").Replace(list.resultName); !strings.HasPrefix(copies, names) {
			t.Errorf("%s: lists has the fields %s, results.txt %s", key, names, copies)
		}
	}
}

// Servers must answer the same with a package that has fewer APIs and versions.
func TestResultsOfOtherPackages(t *testing.T) {
	r := rand.New(rand.NewPCG(9, 10))
	for _, key := range someapis.Keys() {
		req, resp := messagesOf(t, kafka.Key(key))
		for version := max(newFormFrom[kafka.Key(key)], req.Info().Lowest); version <= req.Info().Highest; version++ {
			for _, code := range []kerror.Code{kerror.None, kerror.NotController} {
				random.Fill(r, req, messages.Schema(req.Info().Name), version)
				body, err := req.Encode(nil, version)
				if err != nil {
					t.Fatal(err)
				}
				fail(resp, req, version, code)
				otherReq, err := someapis.NewRequest(key)
				if err != nil {
					t.Fatal(err)
				}
				if err := otherReq.Decode(body, version); err != nil {
					t.Fatal(err)
				}
				otherResp, err := someapis.NewResponse(key)
				if err != nil {
					t.Fatal(err)
				}
				fail(otherResp, otherReq, version, code)
				if got, want := Log(otherResp).String(), Log(resp).String(); got != want {
					t.Errorf("%s v%d, %s: got  %s\nwant %s", key, version, code, got, want)
				}
			}
		}
	}
}

// The guesses of kreflect.Fail and kreflect.Outline, which servers use for messages that
// are not Kafka's, must agree with the table.
func TestResultsLikeKreflect(t *testing.T) {
	r := rand.New(rand.NewPCG(7, 8))
	for _, key := range kafka.Keys() {
		req, got := messagesOf(t, key)
		if req == nil {
			continue
		}
		want := newLike(got)
		for version := max(newFormFrom[key], req.Info().Lowest); version <= req.Info().Highest; version++ {
			for i := range 20 {
				random.Fill(r, req, messages.Schema(req.Info().Name), version)
				code := []kerror.Code{kerror.None, kerror.NotController}[i%2]
				fillResults(got, req, version, code)
				kreflect.Fail(want, req, version, code)
				kreflect.Trim(got, version)
				for _, d := range kreflect.Diff(want, got, version) {
					if d.B != nil || code == kerror.None { // kreflect.Fail adds all items to failed responses
						t.Fatalf("%s v%d, %s: kreflect and the table differ: %v", key, version, code, d)
					}
				}
			}
		}
	}
}
