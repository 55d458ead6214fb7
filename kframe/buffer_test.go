package kframe_test

import (
	"bufio"
	"bytes"
	"encoding/binary"
	"errors"
	"io"
	"slices"
	"strings"
	"testing"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kframe"
	"github.com/kgen-go/kgen/kreflect"
	"github.com/kgen-go/kgen/kwire"
)

// sized returns a reader for content with its size prefix.
func sized(content []byte) io.Reader {
	return bytes.NewReader(append(binary.BigEndian.AppendUint32(nil, uint32(len(content))), content...))
}

// streamed passes f to a Stream in pieces of the given size.
func streamed[T any](t *testing.T, s *kframe.Selection[T], f kframe.Frame, size int) (values []T, _ error) {
	t.Helper()
	stream, err := s.Stream(f.Message, f.Version)
	if err != nil {
		t.Fatal(err)
	}
	defer func() {
		if !stream.Done() {
			t.Errorf("pieces of %d bytes: the stream is not done", size)
		}
	}()

	for piece := range slices.Chunk(f.Content, size) {
		for v, err := range stream.Next(piece) {
			if err != nil {
				return values, err
			}
			values = append(values, v)
		}
	}
	return values, nil
}

// embeddedTopics returns a request of group g with a subscription of 114 bytes to the
// topics a and b, and a selection of these three names.
func embeddedTopics(t *testing.T) (kframe.Frame, *kframe.Selection[string]) {
	subscription := &kafka.ConsumerProtocolSubscription{Topics: []string{"a", "b"}, UserData: make([]byte, 100)}
	data, err := subscription.Encode(nil, 0)
	if err != nil {
		t.Fatal(err)
	}
	m := &kafka.JoinGroupRequest{
		GroupId:   "g",
		MemberId:  strings.Repeat("skipped", 50),
		Protocols: []kafka.JoinGroupRequestProtocol{{Metadata: data}},
	}

	topics := kframe.Inside(
		kframe.Must(kframe.Entity[string](kreflect.TopicName)),
		kframe.Must(kframe.Fields[[]byte](m, "Protocols.Metadata")),
		func(b *[]byte) (*[]byte, kframe.Frame) { return b, kframe.Frame{Message: subscription, Content: *b} })
	group := kframe.Must(kframe.Fields[string](m, "GroupId"))
	return kframe.Frame{Message: m, Version: 5, Content: encode(t, m, 5)}, kframe.Join(group, topics)
}

func TestStreamLimit(t *testing.T) {
	f, names := embeddedTopics(t)
	tight := names.WithMaxBuffer(113)

	for name, test := range map[string]struct {
		selection *kframe.Selection[string]
		want      error
	}{
		"default":        {names, nil},
		"at the limit":   {names.WithMaxBuffer(114), nil},
		"over the limit": {tight, kwire.ErrBadLength},
		"reset":          {tight.WithMaxBuffer(0), nil},
		"Where":          {tight.Where(func(*string) bool { return true }), kwire.ErrBadLength},
		"Join":           {kframe.Join(names, tight, names.WithMaxBuffer(1000)), kwire.ErrBadLength},
	} {
		for _, size := range []int{1, 50, len(f.Content)} {
			if _, err := streamed(t, test.selection, f, size); !errors.Is(err, test.want) {
				t.Errorf("%s, pieces of %d bytes: got error %v, want %v", name, size, err, test.want)
			}
		}
	}

	f.Content = binary.BigEndian.AppendUint32(f.Content[:len(f.Content)-4-114], 128<<20+1)
	if _, err := streamed(t, names, f, 50); !errors.Is(err, kwire.ErrBadLength) {
		t.Errorf("only a length over the default limit: got error %v, want ErrBadLength", err)
	}
}

func TestCopyLimit(t *testing.T) {
	f, names := embeddedTopics(t)
	for _, test := range []struct {
		limit int
		in    io.Reader
		want  error
	}{
		{len(f.Content), sized(f.Content), nil},
		{len(f.Content) - 1, sized(f.Content), kwire.ErrBadLength},
		{0, strings.NewReader("\x08\x00\x00\x00"), io.ErrUnexpectedEOF}, // 128 MiB
		{0, strings.NewReader("\x08\x00\x00\x01"), kwire.ErrBadLength},
	} {
		err := names.WithMaxBuffer(test.limit).Copy(io.Discard, bufio.NewReader(test.in),
			f.Message, f.Version, func(*string) {})
		if !errors.Is(err, test.want) {
			t.Errorf("limit %d: got error %v, want %v", test.limit, err, test.want)
		}
	}
}

func TestStreamResumesAfterBreak(t *testing.T) {
	f, names := embeddedTopics(t)
	stream, err := names.Stream(f.Message, f.Version)
	if err != nil {
		t.Fatal(err)
	}

	got := ""
	for _, piece := range [][]byte{f.Content, nil, nil} {
		for name := range stream.Next(piece) {
			got += name
			break
		}
		clear(piece)
	}

	if got != "gab" || !stream.Done() {
		t.Errorf("got %q, done %v, want \"gab\", true", got, stream.Done())
	}
}
