package messages_test

import (
	"bytes"
	"errors"
	"fmt"
	"math/rand/v2"
	"reflect"
	"slices"
	"strings"
	"testing"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/internal/model"
	"github.com/kgen-go/kgen/internal/model/schemacheck"
	"github.com/kgen-go/kgen/internal/schema/schemaio"
	"github.com/kgen-go/kgen/internal/testing/generated"
	"github.com/kgen-go/kgen/internal/testing/randomvalue"
	"github.com/kgen-go/kgen/kapi"
	"github.com/kgen-go/kgen/kapi/internal/fixtures/history"
	"github.com/kgen-go/kgen/kerror"
	"github.com/kgen-go/kgen/kreflect"
	"github.com/kgen-go/kgen/kwire"
)

// A formCase is a message that has a legacy form.
type formCase struct {
	m      kwire.Message
	before int16    // the first version with the current fields
	single string   // the list of which the legacy form holds one element, if any
	lossy  []string // the fields that need not come back, besides those that kreflect.Loss reports
}

var formCases = []formCase{
	{m: new(kafka.FindCoordinatorRequest), before: 4, single: "CoordinatorKeys"},
	{m: new(kafka.FindCoordinatorResponse), before: 4, single: "Coordinators", lossy: []string{"Key"}},
	{m: new(kafka.OffsetFetchRequest), before: 8, single: "Groups"},
	{m: new(kafka.OffsetFetchResponse), before: 8, single: "Groups", lossy: []string{"GroupId"}},
	{m: new(kafka.LeaveGroupRequest), before: 3, single: "Members"},
	{m: new(kafka.LeaveGroupResponse), before: 3, single: "Members", lossy: []string{"Members"}},
	{m: new(kafka.DeleteTopicsRequest), before: 6, lossy: []string{"TopicId"}},
	{m: new(kafka.ListConfigResourcesRequest), before: 1},
	{m: new(kafka.MetadataRequest), before: 1},
	{m: new(history.ListOffsetsRequest), before: 1},
	{m: new(history.ListOffsetsResponse), before: 1, lossy: []string{"Timestamp", "OldStyleOffsets"}},
	{m: new(history.DescribeConfigsResponse), before: 1, lossy: []string{"IsDefault"}},
}

// A message that passes through a legacy version must be refused, or come back with its values.
// A failure need only stay a failure, with its top-level code if it has one. Converting either
// again must give the same bytes.
func TestNewFormInvertsOldForm(t *testing.T) {
	_, set, err := generated.Load(schemaio.EmbeddedPrefix+"kafka", schemacheck.Options{})
	if err != nil {
		t.Fatal(err)
	}

	for _, c := range formCases {
		info := c.m.Info()
		i := slices.IndexFunc(set.Messages, func(m *model.Message) bool { return m.Name == info.Name })
		for version := info.Lowest; version < c.before; version++ {
			t.Run(fmt.Sprintf("%s/v%d", info.Name, version), func(t *testing.T) { c.test(t, set.Messages[i], version) })
		}
	}
}

func (c formCase) test(t *testing.T, described *model.Message, version int16) {
	const messages, minAccepted = 500, 50
	r := rand.New(rand.NewPCG(1, uint64(version)))

	accepted := 0
	for range messages {
		m := c.random(r, described, version)
		wire, lost, err := encodeOldForm(m, version)
		if err != nil {
			continue
		}

		accepted++
		if err := c.checkReturn(m, version, wire, lost); err != nil {
			t.Fatalf("%v\nmessage: %+v\nbytes: %x", err, m, wire)
		}
	}

	if accepted < minAccepted {
		t.Errorf("the version accepts %d of %d messages, want at least %d", accepted, messages, minAccepted)
	}
}

// random returns a message that uses the current fields, and perhaps a top-level error code.
func (c formCase) random(r *rand.Rand, described *model.Message, version int16) kwire.Message {
	for {
		m := kreflect.Clone(c.m)
		randomvalue.Fill(r, m, described, c.before)
		body := reflect.ValueOf(m).Elem()
		if c.single != "" {
			list := body.FieldByName(c.single)
			if list.Len() == 0 {
				continue
			}
			list.SetLen(1)
		}

		if isOrdinary := r.IntN(3) > 0; isOrdinary {
			codes := makeOrdinary(body)
			if len(codes) > 0 && r.IntN(2) == 0 { // one code, so that no other hides its loss
				codes[r.IntN(len(codes))].SetInt(int64(kerror.NotCoordinator))
			}
		}
		if !c.setsLegacyData(m) && !hasNoOldForm(m, version) {
			return m
		}
	}
}

// setsLegacyData reports whether m sets a legacy field other than the top-level error code.
func (c formCase) setsLegacyData(m kwire.Message) bool {
	for _, loss := range kreflect.Loss(m, c.before) {
		if loss.Path != "ErrorCode" {
			return true
		}
	}
	return false
}

// makeOrdinary sets the values that are common in practice but rare in a random message.
// It returns the error codes, which it has cleared.
func makeOrdinary(v reflect.Value) (codes []reflect.Value) {
	switch v.Kind() {
	case reflect.Slice:
		for i := range v.Len() {
			codes = append(codes, makeOrdinary(v.Index(i))...)
		}
	case reflect.Struct:
		for i := range v.NumField() {
			switch f := v.Field(i); v.Type().Field(i).Name {
			case "ErrorCode":
				f.SetZero()
				codes = append(codes, f)
			case "KeyType", "RequireStable":
				f.SetZero()
			case "Offset":
				f.SetInt(max(f.Int(), -1))
			case "ResourceTypes":
				f.Set(reflect.ValueOf([]int8{16}))
			default:
				codes = append(codes, makeOrdinary(f)...)
			}
		}
	}
	return codes
}

// hasNoOldForm reports whether the version cannot express m, although Encode accepts it.
func hasNoOldForm(m kwire.Message, version int16) bool {
	switch m := m.(type) {
	case *kafka.MetadataRequest:
		return m.Topics != nil && len(m.Topics) == 0 // becomes a request for all topics
	case *kafka.ListConfigResourcesRequest:
		return len(m.ResourceTypes) == 0 // becomes a request for client metrics; Pick avoids that
	case *kafka.OffsetFetchResponse:
		hasPartitions := func(t kafka.OffsetFetchResponseTopics) bool { return len(t.Partitions) > 0 }
		hasGroupError := m.ErrorCode != kerror.None || m.Groups[0].ErrorCode != kerror.None
		return version < 2 && hasGroupError && !slices.ContainsFunc(m.Groups[0].Topics, hasPartitions)
	}
	return false
}

// checkReturn converts wire, the old form of m, back, and returns the first fault. The fields
// in lost need not come back.
func (c formCase) checkReturn(m kwire.Message, version int16, wire []byte, lost []string) error {
	back := kreflect.Clone(c.m)
	if err := back.Decode(wire, version); err != nil {
		return err
	}
	kapi.NewForm(back, version)

	if _, err := back.Encode(nil, c.before); err != nil {
		return fmt.Errorf("the first current version refuses the new form: %w", err)
	}
	if again, _, err := encodeOldForm(back, version); err != nil || !bytes.Equal(again, wire) {
		return fmt.Errorf("a second conversion gives %x, %v", again, err)
	}
	if kapi.Err(m) != nil {
		return checkFailure(m, back)
	}

	mayChange := slices.Concat(lost, c.lossy, []string{"UnknownTags"})
	for _, d := range kreflect.Diff(m, back, c.before) {
		if !slices.Contains(mayChange, lastField(d.Path)) {
			return fmt.Errorf("%s changes", d.Path)
		}
	}
	return nil
}

// checkFailure returns an error unless back fails too, with the top-level code of m if it is set.
func checkFailure(m, back kwire.Message) error {
	if kapi.Err(back) == nil {
		return errors.New("a failure becomes a success")
	}

	top := reflect.ValueOf(m).Elem().FieldByName("ErrorCode")
	if !top.IsValid() || top.IsZero() {
		return nil
	}
	for e := range kreflect.Errors(back) {
		if e.Code == kerror.Code(top.Int()) {
			return nil
		}
	}
	return errors.New("the top-level code is lost")
}

// encodeOldForm encodes a request as a client does, and a response as a server does. It also
// returns the names of the fields whose values the version cannot carry.
func encodeOldForm(m kwire.Message, version int16) (wire []byte, lost []string, err error) {
	old := kreflect.Clone(kapi.OldForm(m, version))
	for _, l := range kreflect.Loss(old, version) {
		lost = append(lost, lastField(l.Path))
	}
	if m.Info().Kind == kwire.KindResponse {
		kreflect.Trim(old, version)
	}
	wire, err = old.Encode(nil, version)
	return wire, lost, err
}

// lastField returns "Name" for the path "Topics[0].Name", and "Topics" for "Topics[0]".
func lastField(path string) string {
	name, _, _ := strings.Cut(path[strings.LastIndexByte(path, '.')+1:], "[")
	return name
}
