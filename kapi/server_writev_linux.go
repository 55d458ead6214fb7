package kapi

import (
	"net"
	"os"
	"sync"
	"syscall"
	"unsafe"
)

const maxIovecs = 1024 // the kernel's limit

var iovecArrays = sync.Pool{New: func() any { return new([maxIovecs]syscall.Iovec) }}

// tryWritev writes as much as the socket takes in one call, without waiting. Unlike
// net.Buffers, it leaves no memory with the connection, so it can exceed maxParts.
func tryWritev(conn *net.TCPConn, parts [][]byte) (written int, err error) {
	raw, err := conn.SyscallConn()
	if err != nil {
		return 0, err
	}

	array := iovecArrays.Get().(*[maxIovecs]syscall.Iovec)
	defer iovecArrays.Put(array)
	iovecs := array[:min(len(parts), maxIovecs)]
	defer clear(iovecs) // or the pool would keep the handler's data alive
	for i := range iovecs {
		iovecs[i].Base = unsafe.SliceData(parts[i])
		iovecs[i].SetLen(len(parts[i]))
	}

	var n uintptr
	var errno syscall.Errno
	err = raw.Write(func(fd uintptr) (done bool) {
		n, _, errno = syscall.Syscall(syscall.SYS_WRITEV, fd, uintptr(unsafe.Pointer(array)), uintptr(len(iovecs)))
		return true
	})

	switch errno {
	case 0:
		return int(n), err
	case syscall.EAGAIN, syscall.EINTR:
		return 0, nil
	default:
		return 0, &net.OpError{
			Op:     "write",
			Net:    "tcp",
			Source: conn.LocalAddr(),
			Addr:   conn.RemoteAddr(),
			Err:    os.NewSyscallError("write", errno),
		}
	}
}
