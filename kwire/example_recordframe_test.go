package kwire_test

import (
	"errors"
	"fmt"
	"log"

	"github.com/kgen-go/kgen/gen/groupcoordinator"
	"github.com/kgen-go/kgen/kwire"
)

// This example prints the commits in __consumer_offsets. It calls only functions that a package of
// your own has too, so it also works with one that you generate:
//
//	kgen init offsets -schemas embedded:groupcoordinator \
//		-only OffsetCommitKey,OffsetCommitValue,LegacyOffsetCommitKey,LegacyOffsetCommitValue
//
// The state of a group holds further messages, such as each member's ConsumerProtocolAssignment.
// To generate those, add embedded:kafka to -schemas, and their names to -only.
//
// To read __cluster_metadata, generate a package from embedded:metadata, and pass its NewMetadataRecord
// to DecodeMetadataRecord. For __remote_log_metadata, do the same with embedded:storage.
func ExampleDecodeRecordKey() {
	const (
		partition = "\x00\x07billing" + "\x00\x06orders" + "\x00\x00\x00\x02"
		// Offset 42, no metadata, and a timestamp.
		commit = "\x00\x00\x00\x00\x00\x00\x00\x2a" + "\x00\x00" + "\x00\x00\x01\x8b\xcf\xe5\x68\x00"
		never  = "\xff\xff\xff\xff\xff\xff\xff\xff" // when the commit expires
	)
	// A key starts with its type, and a value with its version. In a real program, they come from a record batch.
	records := []struct{ key, value []byte }{
		{[]byte("\x00\x01" + partition), []byte("\x00\x01" + commit + never)},
		{[]byte("\x00\x00" + partition), []byte("\x00\x00" + commit)},
		{[]byte("\x7f\xff"), nil},
		{[]byte("\x00\x01" + partition), nil},
	}

	for _, record := range records {
		key, err := kwire.DecodeRecordKey(groupcoordinator.NewCoordinatorKey, record.key, 0)
		if errors.Is(err, kwire.ErrUnknownKey) {
			continue // a type that is newer than the schemas, or that -only omits
		}
		if err != nil {
			log.Fatal(err)
		}

		var name string
		switch key := key.(type) {
		case *groupcoordinator.OffsetCommitKey:
			name = fmt.Sprint(key.Group, " ", key.Topic, "-", key.Partition)
		case *groupcoordinator.LegacyOffsetCommitKey: // type 0, from old brokers
			name = fmt.Sprint(key.Group, " ", key.Topic, "-", key.Partition)
		default:
			continue
		}

		value, _, err := kwire.DecodeRecordValue(groupcoordinator.NewCoordinatorValue, key.Info().APIKey, record.value, 0)
		if err != nil {
			log.Fatal(err)
		}
		switch value := value.(type) {
		case *groupcoordinator.OffsetCommitValue:
			fmt.Println(name, value.Offset)
		case *groupcoordinator.LegacyOffsetCommitValue:
			fmt.Println(name, value.Offset)
		case nil: // a tombstone
			fmt.Println(name, "deleted")
		}
	}
	// Output:
	// billing orders-2 42
	// billing orders-2 42
	// billing orders-2 deleted
}
