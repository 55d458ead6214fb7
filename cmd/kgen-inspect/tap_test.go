package main

import (
	"bufio"
	"encoding/hex"
	"io"
	"net"
	"os"
	"os/exec"
	"runtime"
	"strings"
	"testing"
)

// Tap must forward every call and print those that -only selects, by an API's name or
// key, until it is interrupted. It must hide the password in what it prints.
func TestTap(t *testing.T) {
	if runtime.GOOS == "windows" {
		t.Skip("a test cannot interrupt another process")
	}

	broker, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	defer broker.Close()

	// Heartbeat v0, FindCoordinator v0 and SaslAuthenticate v0, with their responses.
	calls := [][2]string{
		{"00000016000c0000000000010002" + "6d65" + "000167" + "00000007" + "00016d", "00000006" + "00000001" + "0000"},
		{"0000000f000a0000000000020002" + "6d65" + "000167", "00000010" + "00000002" + "0000" + "00000001" + "0000" + "00002384"},
		{sized(request(36, 0, sized(inHex(password)))), sized("00000007" + "0000" + "ffff" + sized(""))},
	}
	go func() {
		conn, err := broker.Accept()
		if err != nil {
			return
		}
		defer conn.Close()
		for _, call := range calls {
			if _, err := io.ReadFull(conn, make([]byte, len(call[0])/2)); err != nil {
				return
			}
			response, _ := hex.DecodeString(call[1])
			conn.Write(response)
		}
	}()

	cmd := exec.Command("kgen-inspect", "tap", "-listen", "127.0.0.1:0", "-to", broker.Addr().String(), "-only", "12,SaslAuthenticate", "-v")
	var stdout strings.Builder
	cmd.Stdout = &stdout
	stderr, err := cmd.StderrPipe()
	if err != nil {
		t.Fatal(err)
	}
	if err := cmd.Start(); err != nil {
		t.Fatal(err)
	}
	defer cmd.Process.Kill()

	line, err := bufio.NewReader(stderr).ReadString('\n')
	address, _, found := strings.Cut(line, " leads to broker ")
	if err != nil || !found {
		t.Fatalf("tap begins with %q, %v", line, err)
	}

	client, err := net.Dial("tcp", address)
	if err != nil {
		t.Fatal(err)
	}
	for _, call := range calls {
		request, _ := hex.DecodeString(call[0])
		if _, err := client.Write(request); err != nil {
			t.Fatal(err)
		}
		response := make([]byte, len(call[1])/2)
		if _, err := io.ReadFull(client, response); err != nil || hex.EncodeToString(response) != call[1] {
			t.Fatalf("response %x, %v, want %s", response, err, call[1])
		}
	}

	client.Close()
	cmd.Process.Signal(os.Interrupt)
	if err := cmd.Wait(); err != nil {
		t.Error(err)
	}

	got := stdout.String()
	if strings.Contains(got, "FindCoordinator") || !strings.Contains(got, "#1 Heartbeat v0, 26 bytes, answered after ") {
		t.Errorf("tap prints %q, want Heartbeat but not FindCoordinator", got)
	}
	if hasPassword(got) || !strings.Contains(got, "AuthBytes bytes = (redacted)") {
		t.Errorf("tap prints %q, want the password hidden", got)
	}
}
