package limits

import "syscall"

// capMemory makes the process fail beyond a size, as ulimit -d does.
func capMemory(bytes uint64) error {
	return syscall.Setrlimit(syscall.RLIMIT_DATA, &syscall.Rlimit{Cur: bytes, Max: bytes})
}
