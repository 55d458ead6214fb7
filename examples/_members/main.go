// Command members prints what the members of Connect groups and consumer groups hold. It reads
// the body of a DescribeGroups response in version 5, as hex, from standard input.
//
// It imports the package that README.md generates from the directory schemas, so it compiles
// only in a module that has followed those steps.
package main

import (
	"encoding/hex"
	"fmt"
	"io"
	"log"
	"os"
	"strings"

	"github.com/kgen-go/kgen/gen/kafka"
)

func main() {
	text, err := io.ReadAll(os.Stdin)
	if err != nil {
		log.Fatal(err)
	}
	body, err := hex.DecodeString(strings.Join(strings.Fields(string(text)), ""))
	if err != nil {
		log.Fatal(err)
	}
	var resp kafka.DescribeGroupsResponse
	if err := resp.Decode(body, 5); err != nil {
		log.Fatal(err)
	}

	for _, group := range resp.Groups {
		for _, member := range group.Members {
			held, err := describe(group.ProtocolType, group.ProtocolData, member.MemberMetadata, member.MemberAssignment)
			if err != nil {
				log.Fatalf("group %s, member %s: %v", group.GroupId, member.MemberId, err)
			}
			fmt.Printf("%s: %s %s\n", group.GroupId, member.MemberId, held)
		}
	}
}
