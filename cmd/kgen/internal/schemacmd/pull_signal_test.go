//go:build unix

package schemacmd

import (
	"bufio"
	"fmt"
	"io"
	"os"
	"os/exec"
	"syscall"
	"testing"
	"time"
)

// These tests send SIGTERM, because a process that a shell starts in the background ignores SIGINT.

// clockVariable makes the test binary run cleanUpSlowly, with a clock that is "stopped" or "instant".
const clockVariable = "KGEN_TEST_CLOCK"

func TestMain(m *testing.M) {
	if clock := os.Getenv(clockVariable); clock != "" {
		cleanUpSlowly(clock)
		return
	}
	m.Run()
}

// "go tool" forwards the signal that kgen has already received.
func TestCleanupSurvivesForwardedSignal(t *testing.T) {
	cmd, finishCleanup := startCleanup(t, "stopped")

	cmd.Process.Signal(syscall.SIGTERM)
	finishCleanup()

	if err := cmd.Wait(); err != nil {
		t.Errorf("the cleanup did not finish: %v", err)
	}
}

func TestLaterSignalEndsCleanup(t *testing.T) {
	cmd, _ := startCleanup(t, "instant")

	// The process cannot say when it has stopped catching signals, so repeat until it is gone.
	go func() {
		for cmd.Process.Signal(syscall.SIGTERM) == nil {
			time.Sleep(10 * time.Millisecond)
		}
	}()
	cmd.Wait()

	if status := cmd.ProcessState.Sys().(syscall.WaitStatus); status.Signal() != syscall.SIGTERM {
		t.Errorf("the process ended with %v, want SIGTERM", cmd.ProcessState)
	}
}

// startCleanup starts cleanUpSlowly as a process, and returns once that has reacted to a first signal.
func startCleanup(t *testing.T, clock string) (cmd *exec.Cmd, finish func() error) {
	t.Helper()
	cmd = exec.CommandContext(t.Context(), os.Args[0])
	cmd.Env = append(os.Environ(), clockVariable+"="+clock)
	stdin, err := cmd.StdinPipe()
	if err != nil {
		t.Fatal(err)
	}
	stdout, err := cmd.StdoutPipe()
	if err != nil {
		t.Fatal(err)
	}
	if err := cmd.Start(); err != nil {
		t.Fatal(err)
	}

	lines := bufio.NewScanner(stdout)
	await := func(want string) {
		t.Helper()
		if !lines.Scan() || lines.Text() != want {
			t.Fatalf("the process printed %q, want %q", lines.Text(), want)
		}
	}
	await("ready")
	cmd.Process.Signal(syscall.SIGTERM)
	await("sleeping")
	return cmd, stdin.Close
}

// cleanUpSlowly stands in for a pull whose cleanup lasts until its standard input is closed.
func cleanUpSlowly(clock string) {
	time.AfterFunc(time.Minute, func() { os.Exit(1) }) // so that a failing test does not hang

	// Do not call stop, or a signal that is still pending could end the process after its cleanup.
	ctx, _ := interruptContext(func(time.Duration) {
		fmt.Println("sleeping")
		if clock == "stopped" {
			select {}
		}
	})
	fmt.Println("ready")

	<-ctx.Done()
	io.Copy(io.Discard, os.Stdin)
}
