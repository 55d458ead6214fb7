package diskfault

import (
	"runtime"
	"syscall"
	"testing"
	"unsafe"
)

// Faults holds the error that each system call returns. A call whose error is 0 works as usual.
type Faults struct {
	Chmod, Sync syscall.Errno
	Close       syscall.Errno // leaks the descriptor
}

// Run returns the result of f, whose system calls fail as given. Other goroutines are not affected.
// It skips the test if the kernel cannot filter system calls.
func (faults Faults) Run(t *testing.T, f func() error) error {
	t.Helper()
	var installErr error
	result := make(chan error)
	go func() {
		runtime.LockOSThread() // never unlocked, so that no other goroutine gets the thread and its filter
		if installErr = install(faults.filter()); installErr != nil {
			result <- nil
			return
		}
		result <- f()
	}()

	err := <-result
	if installErr != nil {
		t.Skip("needs seccomp:", installErr)
	}
	return err
}

// filter returns a program for seccomp(2).
func (faults Faults) filter() []syscall.SockFilter {
	const (
		loadNumber  = syscall.BPF_LD | syscall.BPF_W | syscall.BPF_ABS
		jumpIfEqual = syscall.BPF_JMP | syscall.BPF_JEQ | syscall.BPF_K
		fail, allow = 0x50000, 0x7fff0000
	)
	errnos := map[uint32]syscall.Errno{
		syscall.SYS_FCHMOD:   faults.Chmod,
		syscall.SYS_FCHMODAT: faults.Chmod,
		syscall.SYS_FSYNC:    faults.Sync,
		syscall.SYS_CLOSE:    faults.Close,
	}

	program := []syscall.SockFilter{{Code: loadNumber}}
	for number, errno := range errnos {
		if errno != 0 {
			program = append(program,
				syscall.SockFilter{Code: jumpIfEqual, K: number, Jf: 1},
				syscall.SockFilter{Code: syscall.BPF_RET, K: fail | uint32(errno)})
		}
	}
	return append(program, syscall.SockFilter{Code: syscall.BPF_RET, K: allow})
}

// install applies a filter to the current thread, for good.
func install(filter []syscall.SockFilter) error {
	const setNoNewPrivs, modeFilter = 38, 2
	if _, _, errno := syscall.RawSyscall6(syscall.SYS_PRCTL, setNoNewPrivs, 1, 0, 0, 0, 0); errno != 0 {
		return errno
	}

	program := syscall.SockFprog{Len: uint16(len(filter)), Filter: &filter[0]}
	if _, _, errno := syscall.RawSyscall(syscall.SYS_PRCTL, syscall.PR_SET_SECCOMP, modeFilter, uintptr(unsafe.Pointer(&program))); errno != 0 {
		return errno
	}
	return nil
}
