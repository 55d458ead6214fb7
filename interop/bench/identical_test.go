package bench

import (
	"bytes"
	"reflect"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kgen-go/kgen/internal/testing/workload"
	"github.com/kgen-go/kgen/interop/bench/peer"
)

// Every codec must read the bytes from the generated code and write the same
// bytes again, with each of its operations. Otherwise, their times could not be
// compared.
func TestIdenticalBytes(t *testing.T) {
	forEach(t, func(t *testing.T, p peer.Peer, c workload.Case, codec peer.Codec) {
		check := func(operation string, frame []byte) {
			t.Helper()
			body := frame[min(codec.Header, len(frame)):]
			switch {
			case bytes.Equal(body, c.Wire):
			case p.Name == "sarama" && c.Message.Info().Name == "DescribeConfigsResponse" && len(body) == len(c.Wire):
				// sarama writes null strings as empty ones, which have the same
				// size.
			case p.Name == "kafka-go" && c.Name == "offsetcommit-request" && bytes.Equal(body, withFinalNull(c.Wire)):
				// kafka-go writes the empty metadata string as null.
			case p.Name == "sarama" && sameBytesInAnyOrder(body, c.Wire):
				// sarama stores topics in maps, so their order is random.
			default:
				t.Errorf("%s returns %d bytes that differ from the %d bytes of kgen", operation, len(body), len(c.Wire))
			}
		}

		if codec.Encode != nil {
			check("Encode", codec.Encode(nil))
			check("Encode with a prefix", codec.Encode([]byte("prefix"))[len("prefix"):])
			dst := codec.Encode(nil)
			check("Encode again", codec.Encode(dst[:0]))
		}
		if codec.EncodeNew != nil {
			check("EncodeNew", codec.EncodeNew())
		}
		if codec.EncodeVectored != nil {
			check("EncodeVectored", bytes.Join(codec.EncodeVectored(), nil))
			check("EncodeVectored again", bytes.Join(codec.EncodeVectored(), nil))
		}
	})
}

// withFinalNull replaces the empty classic string at the end of b with null.
func withFinalNull(b []byte) []byte { return append(bytes.Clone(b[:len(b)-2]), 0xff, 0xff) }

func sameBytesInAnyOrder(a, b []byte) bool {
	var surplus [256]int // how often a has each byte value more than b
	for _, value := range a {
		surplus[value]++
	}
	for _, value := range b {
		surplus[value]--
	}
	return surplus == [256]int{}
}

// kmsg must find the same numbers and strings as the encoded message has, in the
// same order. Identical bytes do not prove this: if a codec exchanged two fields
// both when reading and when writing, the bytes would still be the same.
func TestIdenticalValues(t *testing.T) {
	compared := 0
	for _, p := range peers {
		if p.Name != "kmsg" && p.Name != "kmsg-1.14" {
			continue // other codecs have different structs
		}

		for c := range eachCase(t) {
			c = withDistinctValues(t, c)
			codec, ok := load(t, p, c)
			if !ok {
				continue
			}

			compared++
			t.Run(p.Name+"/"+c.String(), func(t *testing.T) {
				want, got := leaves(c.Message), leaves(codec.Message)
				if diff := cmp.Diff(want, got, cmp.Comparer(bytes.Equal)); diff != "" {
					t.Errorf("values (-kgen +%s):\n%.2000s", p.Name, diff)
				}
			})
		}
	}

	if compared == 0 {
		t.Error("no case was compared with kmsg")
	}
}

// All decode operations of a codec must succeed. Those of kgen must return the
// same value.
func TestDecodeOperations(t *testing.T) {
	forEach(t, func(t *testing.T, p peer.Peer, c workload.Case, codec peer.Codec) {
		for _, op := range []struct {
			name   string
			decode func([]byte) error
		}{
			{"Decode", codec.Decode},
			{"DecodeAlias", codec.DecodeAlias},
			{"DecodeAgain into a new message", codec.DecodeAgain},
			{"DecodeAgain into a used message", codec.DecodeAgain},
		} {
			if op.decode == nil {
				continue
			}

			peer.Sink = nil
			if err := op.decode(codec.Input); err != nil {
				t.Errorf("%s: %v", op.name, err)
				continue
			}
			if p.Name == "kgen" && !reflect.DeepEqual(codec.Message, peer.Sink) {
				t.Errorf("%s returns a different value than the first Decode", op.name)
			}
		}
	})
}

func forEach(t *testing.T, test func(*testing.T, peer.Peer, workload.Case, peer.Codec)) {
	t.Helper()
	for _, p := range peers {
		supported := 0
		for c := range eachCase(t) {
			codec, ok := load(t, p, c)
			if !ok {
				continue
			}
			supported++
			t.Run(p.Name+"/"+c.String(), func(t *testing.T) { test(t, p, c, codec) })
		}

		if supported == 0 {
			t.Errorf("%s supports none of the cases", p.Name)
		}
	}
}
