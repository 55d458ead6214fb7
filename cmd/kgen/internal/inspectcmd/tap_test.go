package inspectcmd

import (
	"context"
	"errors"
	"io"
	"net"
	"os"
	"runtime"
	"syscall"
	"testing"

	"github.com/kgen-go/kgen/cmd/kgen/internal/base"
	"github.com/kgen-go/kgen/internal/inspect/layout"
)

func TestTapReportsWriteError(t *testing.T) {
	if _, err := os.Stat("/dev/full"); err != nil || runtime.GOOS != "linux" {
		t.Skip("needs /dev/full")
	}
	broker, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	defer broker.Close()
	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	opts := &tapOptions{listen: "127.0.0.1:0", to: broker.Addr().String(), write: "/dev/full"}
	err = opts.forward(ctx, &layout.Catalog{}, &tapPrinter{}, base.Stdio{Err: io.Discard})
	if !errors.Is(err, syscall.ENOSPC) {
		t.Errorf("forward returned %v, want ENOSPC", err)
	}
}
