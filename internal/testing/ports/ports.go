// Package ports reserves loopback ports for the processes that tests start.
package ports

import "net"

// Reserve returns a loopback address for another process to listen on. A broker takes
// seconds to start, and a port that is merely free may go to another test in that time.
// Until release is called, an accepted connection occupies the port: the system does not
// assign it to anyone, but a listener can still ask for it by number.
func Reserve() (addr string, release func(), err error) { return ReserveAt("127.0.0.1:0") }

// ReserveAt is like [Reserve] for a given address, such as that of a process that restarts.
func ReserveAt(want string) (addr string, release func(), err error) {
	l, err := net.Listen("tcp", want)
	if err != nil {
		return "", nil, err
	}
	defer l.Close()
	addr = l.Addr().String()

	client, err := net.Dial("tcp", addr)
	if err != nil {
		return "", nil, err
	}
	server, err := l.Accept()
	if err != nil {
		client.Close()
		return "", nil, err
	}

	return addr, func() {
		client.Close()
		server.Close()
	}, nil
}
