package kframe_test

import (
	"math/rand/v2"
	"testing"

	"github.com/kgen-go/kgen/internal/testing/messages"
	"github.com/kgen-go/kgen/internal/testing/randomvalue"
	"github.com/kgen-go/kgen/kframe"
	"github.com/kgen-go/kgen/kreflect"
)

// FuzzFrame reads and changes any bytes as any message. This must not panic, and must end soon.
func FuzzFrame(f *testing.F) {
	schemas, err := messages.Schemas()
	if err != nil {
		f.Fatal(err)
	}

	r := rand.New(rand.NewPCG(7, 8))
	for i, s := range schemas {
		m := messages.New(s.Name)
		randomvalue.Fill(r, m, s, s.Valid.High)
		body, err := m.Encode(nil, s.Valid.High)
		if err != nil {
			f.Fatal(err)
		}
		f.Add(uint16(i), uint8(s.Valid.High-s.Valid.Low), append(make([]byte, 4), body...))
	}

	topics := kframe.Must(kframe.Entity[string](kreflect.TopicName))
	brokers := kframe.Must(kframe.Entity[int32](kreflect.BrokerID))
	f.Fuzz(func(t *testing.T, message uint16, version uint8, content []byte) {
		s := schemas[int(message)%len(schemas)]
		m := messages.New(s.Name)
		frame := kframe.Frame{Message: m, Version: min(s.Valid.Low+int16(version), s.Valid.High), Content: content}
		read(t, topics, frame, func(s *string) { *s += "x" })
		read(t, brokers, frame, func(id *int32) { *id++ })
	})
}

func read[T any](t *testing.T, s *kframe.Selection[T], f kframe.Frame, change func(*T)) {
	n := 0
	for range s.All(f) {
		n++
	}
	if n > 2*len(f.Content)+1 {
		t.Errorf("%T v%d: %d values in %d bytes", f.Message, f.Version, n, len(f.Content))
	}

	_, _, _ = s.First(f)
	front, rest, err := s.Replace(nil, f, change)
	if err != nil {
		return
	}

	changed := 0
	f.Content = append(front, rest...)
	for range s.All(f) {
		changed++
	}
	if changed != n {
		t.Errorf("%T v%d: %d values, and %d after changing them", f.Message, f.Version, n, changed)
	}

	i := 0
	if _, _, err := s.Filter(nil, f, func(*T) bool { i++; return i%2 == 0 }); err != nil && i == 0 {
		t.Errorf("%T v%d: %v", f.Message, f.Version, err)
	}
}
