package main

import (
	"encoding/hex"
	"net"
	"os"
	"strconv"
	"strings"
	"time"

	"github.com/rogpeppe/go-internal/testscript"

	"github.com/kgen-go/kgen/internal/inspect/tap"
)

// writeCapture writes a capture of one connection. Each line of the text file is a packet of
// the client (>) or the server (<) in hexadecimal digits, or a number of bytes that are
// missing in the capture (lost> and lost<):
//
//	pcap session.pcapng session.txt
func writeCapture(ts *testscript.TestScript, neg bool, args []string) {
	if neg || len(args) != 2 {
		ts.Fatalf("usage: pcap capture text")
	}

	f, err := os.Create(ts.MkAbs(args[0]))
	ts.Check(err)
	defer f.Close()

	w := tap.NewPacketWriter(f)
	at := time.Date(2026, 1, 2, 3, 4, 5, 0, time.UTC)
	w.Connect(
		1,
		&net.TCPAddr{IP: net.IPv4(10, 0, 0, 1), Port: 4000},
		&net.TCPAddr{IP: net.IPv4(10, 0, 0, 2), Port: 9092},
	)

	for line := range strings.Lines(ts.ReadFile(args[1])) {
		mark, digits, _ := strings.Cut(strings.TrimSpace(line), " ")
		digits = strings.ReplaceAll(digits, " ", "")
		byClient := strings.HasSuffix(mark, ">")
		at = at.Add(time.Millisecond)

		switch mark {
		case "":
		case ">", "<":
			data, err := hex.DecodeString(digits)
			ts.Check(err)
			w.Sent(1, byClient, data, at)
		case "lost>", "lost<":
			n, err := strconv.Atoi(digits)
			ts.Check(err)
			w.Lost(1, byClient, n, at)
		default:
			ts.Fatalf("unknown mark %q", mark)
		}
	}

	w.Close(1)
	ts.Check(w.Flush())
	ts.Check(f.Close())
}
