package kerror_test

import (
	"errors"
	"fmt"

	"github.com/kgen-go/kgen/kerror"
)

func ExampleCode_Err() {
	code := kerror.NotCoordinator // the ErrorCode field of a response
	err := fmt.Errorf("commit offsets: %w", code.Err())
	fmt.Println(err)
	fmt.Println(errors.Is(err, kerror.NotCoordinator.Err()))
	fmt.Println(kerror.None.Err())
	// Output:
	// commit offsets: Kafka error 16, NOT_COORDINATOR
	// true
	// <nil>
}

func ExampleCode_Retriable() {
	err := fmt.Errorf("produce: %w", kerror.NotLeaderOrFollower.Err())
	var kafkaErr *kerror.Error
	if errors.As(err, &kafkaErr) && kafkaErr.Code.Retriable() {
		fmt.Println("retrying after", kafkaErr.Code)
	}
	// Output: retrying after NOT_LEADER_OR_FOLLOWER
}

func ExampleLookup() {
	code, found := kerror.Lookup("UNKNOWN_TOPIC_ID")
	fmt.Println(int16(code), found)
	// Output: 100 true
}
