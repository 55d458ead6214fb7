// Command saramaecho decodes messages with sarama and encodes them again. Each
// line of standard input has a message, and each line of the output the new
// bytes or an error. The program needs a copy of sarama with the file
// export.go.txt.
package main

import (
	"bufio"
	"encoding/hex"
	"fmt"
	"os"
	"strings"

	"github.com/IBM/sarama"
)

func main() {
	in := bufio.NewScanner(os.Stdin)
	in.Buffer(nil, 1<<20)
	out := bufio.NewWriter(os.Stdout)
	defer out.Flush()

	for in.Scan() {
		var request bool
		var key, version int16
		head, body, _ := strings.Cut(in.Text(), " x") // bodies can be empty
		if _, err := fmt.Sscan(head, &request, &key, &version); err != nil {
			fmt.Fprintln(os.Stderr, err)
			os.Exit(1)
		}
		fmt.Fprintln(out, echo(request, key, version, body))
	}
}

func echo(request bool, key, version int16, text string) (output string) {
	defer func() {
		if r := recover(); r != nil {
			output = fmt.Sprintf("error panic: %v", r)
		}
	}()

	body, err := hex.DecodeString(text)
	if err != nil {
		return "error " + err.Error()
	}
	again, err := sarama.Echo(request, key, version, body)
	if err != nil {
		return "error " + err.Error()
	}
	return "body " + hex.EncodeToString(again)
}
