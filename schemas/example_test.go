package schemas_test

import (
	"fmt"
	"io/fs"
	"log"

	"github.com/kgen-go/kgen/schemas"
)

func ExampleFS() {
	paths, err := fs.Glob(schemas.FS(), "kafka/Heartbeat*.json")
	if err != nil {
		log.Fatal(err)
	}
	fmt.Println(paths)
	// Output: [kafka/HeartbeatRequest.json kafka/HeartbeatResponse.json]
}
