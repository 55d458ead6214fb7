package kapi

import (
	"cmp"
	"errors"
	"fmt"
	"net"
	"regexp"
	"slices"
	"sync"
	"time"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kerror"
	"github.com/kgen-go/kgen/kreflect"
	"github.com/kgen-go/kgen/kwire"
)

// A Server answers requests with the handlers that [Handle] registers. Register
// them before you start it. The zero value only answers ApiVersions requests.
type Server struct {
	// Lock is locked while a handler runs. Set it if the handlers share data,
	// because each connection has its own goroutine.
	Lock sync.Locker
	// Log is called when a request cannot be answered or a connection cannot be
	// accepted. It may be nil. It may be called from several goroutines at
	// once.
	Log func(error)
	// MaxFrame limits the size of a request in bytes. Zero means 64 MiB.
	MaxFrame int
	// Lenient accepts invalid requests that Kafka accepts, such as those with
	// additional bytes at the end; see [kwire.Lenient]. Otherwise, the server
	// closes the connection, so that tests find mistakes in clients.
	Lenient bool

	handlers map[kafka.Key]handler
	listener net.Listener // created by Start
	addr     net.Addr     // of the listener
	mu       sync.Mutex   // protects addr, conns and closed
	conns    map[net.Conn]bool
	closed   bool
}

// acceptPause is the pause before Serve accepts connections again after a
// temporary error.
const acceptPause = 100 * time.Millisecond

// A handler answers the requests of one API.
type handler struct {
	req, resp kwire.Message // only their types matter
	versions  Range
	f         func(h *kafka.RequestHeader, req, resp kwire.Message) error
}

// Handle registers f as the handler for the requests of type Req. It replaces
// an earlier handler for the same API. Req can be a type of package kafka or of
// your own generated package. The server then supports the versions in that
// package. Handle panics if Req is not a generated type, or if its package was
// generated only for clients.
//
// f gets a prepared response: it has an element for each item in the request, such
// as a topic, and f only needs to set the results. The header contains the version
// of the request. Both req and resp use the fields of new versions, even if the
// client is old; see [NewForm]. Values that an old client cannot receive are left
// out of the response. f may keep req.
//
// If f returns a [*kerror.Error], the client gets the response that Kafka sends if
// everything has failed with this code. Any other error closes the connection.
//
// For messages of your own package, [kreflect.Outline] and [kreflect.Fail] create
// these responses.
//
// Handlers for different connections run at the same time, unless you set
// [Server.Lock].
func Handle[Req Request[Resp], Resp kwire.Message](s *Server, f func(h *kafka.RequestHeader, req Req, resp Resp) error) {
	var req Req
	var resp Resp
	s.handle(req, resp, func(h *kafka.RequestHeader, req, resp kwire.Message) error { return f(h, req.(Req), resp.(Resp)) })
}

// handle is like Handle for requests and responses with the types of req and resp.
func (s *Server) handle(req, resp kwire.Message, f func(h *kafka.RequestHeader, req, resp kwire.Message) error) {
	if _, err := kreflect.Of(req); err != nil {
		panic(fmt.Sprintf("kapi: cannot handle %T: %v", req, err))
	}
	info, answer := req.Info(), resp.Info()
	if err := newLike(req).Decode(nil, info.Lowest); errors.Is(err, kwire.ErrOtherSide) {
		panic(fmt.Sprintf("kapi: cannot handle %T: its package was generated with -side client", req))
	}
	if s.handlers == nil {
		s.handlers = map[kafka.Key]handler{}
	}
	versions := Range{max(info.Lowest, answer.Lowest), min(info.HighestStable(), answer.HighestStable())}
	s.handlers[kafka.Key(info.APIKey)] = handler{req, resp, versions, f}
}

// call calls a handler and returns the response.
func (s *Server) call(handler handler, h *kafka.RequestHeader, req kwire.Message) (kwire.Message, error) {
	resp := newLike(handler.resp)
	fillResults(resp, req, h.RequestApiVersion, kerror.None)
	if s.Lock != nil {
		s.Lock.Lock()
		defer s.Lock.Unlock()
	}
	err := handler.f(h, req, resp)
	var failed *kerror.Error
	if errors.As(err, &failed) {
		fail(resp, req, h.RequestApiVersion, failed.Code)
		return resp, nil
	}
	return resp, err
}

// Coordinate makes s the coordinator of all groups and transactions: it answers
// FindCoordinator with its own address and the given node id.
func (s *Server) Coordinate(node int32) {
	Handle(s, func(_ *kafka.RequestHeader, _ *kafka.FindCoordinatorRequest, resp *kafka.FindCoordinatorResponse) error {
		for i := range resp.Coordinators {
			c := &resp.Coordinators[i]
			c.NodeId, c.Host, c.Port = node, s.Addr().IP.String(), int32(s.Addr().Port)
		}
		return nil
	})
}

// Start listens on an address and serves in the background until
// [Server.Close]. Use "127.0.0.1:0" for a free port of the local machine. The
// error is that of [net.Listen].
func (s *Server) Start(addr string) error {
	l, err := net.Listen("tcp", addr)
	if err != nil {
		return err
	}
	s.mu.Lock()
	s.listener, s.addr, s.closed = l, l.Addr(), false
	s.mu.Unlock()
	go s.Serve(l)
	return nil
}

// Addr returns the address on which the server listens. It panics if the server
// was not started with [Server.Start] or [Server.Serve].
func (s *Server) Addr() *net.TCPAddr {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.addr.(*net.TCPAddr)
}

// Close stops a server that [Server.Start] has started, and closes all
// connections. It does not wait for running handlers.
func (s *Server) Close() error {
	s.mu.Lock()
	defer s.mu.Unlock()
	var err error
	if s.listener != nil {
		err = s.listener.Close()
	}
	s.closed = true
	for conn := range s.conns {
		conn.Close()
	}
	return err
}

// Serve accepts connections and answers their requests until l is closed. Then
// it returns nil. After a temporary error, such as too many open files, it
// continues after a short pause. It returns any other error of l. For TLS, use a
// listener of [crypto/tls.Listen].
func (s *Server) Serve(l net.Listener) error {
	s.mu.Lock()
	if s.listener == nil {
		s.addr = l.Addr()
	}
	s.mu.Unlock()
	for {
		conn, err := l.Accept()
		if errors.Is(err, net.ErrClosed) {
			return nil
		}
		var temporary interface{ Temporary() bool }
		if errors.As(err, &temporary) && temporary.Temporary() {
			s.logError(err)
			time.Sleep(acceptPause)
			continue
		}
		if err != nil {
			return err
		}
		go func() {
			defer conn.Close()
			if s.track(conn) {
				defer s.untrack(conn)
				s.ServeConn(conn)
			}
		}()
	}
}

// track registers a connection, so that Close can close it. It returns false if
// the server is already closed.
func (s *Server) track(conn net.Conn) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.closed {
		return false
	}
	if s.conns == nil {
		s.conns = map[net.Conn]bool{}
	}
	s.conns[conn] = true
	return true
}

func (s *Server) untrack(conn net.Conn) {
	s.mu.Lock()
	defer s.mu.Unlock()
	delete(s.conns, conn)
}

// ServeConn answers the requests of one connection in order. It returns when
// the client disconnects or a request cannot be answered. It does not close
// conn.
func (s *Server) ServeConn(conn net.Conn) {
	maxFrame := cmp.Or(s.MaxFrame, defaultMaxFrame)
	for {
		frame, err := kwire.ReadFrame(conn, nil, maxFrame)
		if err != nil && !errors.Is(err, kwire.ErrBadLength) {
			return // the client has disconnected
		}
		var out []byte
		if err == nil {
			out, err = s.Answer(frame)
		}
		if err == nil && len(out) > 0 {
			_, err = conn.Write(out)
		}
		if err != nil {
			s.logError(err)
			return
		}
	}
}

func (s *Server) logError(err error) {
	if s.Log != nil {
		s.Log(err)
	}
}

// Answer returns the response to a single request. The argument is the content
// of the request's frame, without the size in the first four bytes. The result
// is a complete frame, with the size.
//
// A request without a handler gets a response with the code
// UNSUPPORTED_VERSION. For a Produce request with Acks 0 the result is empty.
//
// Answer returns an error if the request cannot be decoded, if the handler
// returns an error without a Kafka code, or if a Produce request with Acks 0
// fails.
func (s *Server) Answer(frame []byte) ([]byte, error) {
	h, req, err := s.decode(frame)
	if h == nil {
		return nil, err
	}
	key, version := kafka.Key(h.RequestApiKey), h.RequestApiVersion
	if key == kafka.KeyApiVersions && errors.Is(err, kwire.ErrUnsupportedVersion) {
		// KIP-511: a newer client can read a response in version 0.
		resp := s.apiVersions()
		resp.ErrorCode = kerror.UnsupportedVersion
		return kafka.AppendResponse(nil, h.CorrelationId, resp, 0)
	}
	if err != nil {
		return nil, err
	}
	NewForm(req, version)
	resp, err := s.respond(h, req)
	if err != nil {
		return nil, fmt.Errorf("%s v%d: %w", key, version, err)
	}
	if code, _ := kreflect.ErrorCode(resp); key == kafka.KeyApiVersions && code == kerror.UnsupportedVersion {
		version = 0 // see above
	}
	if acks := field(req, "Acks"); key == kafka.KeyProduce && acks.IsValid() && acks.IsZero() {
		return nil, Err(resp) // an error closes the connection, which is the only way to inform the client
	}
	resp = OldForm(resp, version)
	out, err := kafka.AppendResponse(nil, h.CorrelationId, resp, version)
	if (errors.Is(err, kwire.ErrFieldNotInVersion) || errors.Is(err, kwire.ErrNullNotAllowed)) && !isOldForm(resp, version) {
		kreflect.Trim(resp, version) // handlers set the fields of new versions for all clients
		out, err = kafka.AppendResponse(nil, h.CorrelationId, resp, version)
	}
	return out, err
}

// decode decodes a request into the type that its handler expects. If only the
// body is invalid, it returns the header together with the error.
func (s *Server) decode(frame []byte) (*kafka.RequestHeader, kwire.Message, error) {
	key, version, err := kwire.PeekRequest(frame)
	if err != nil {
		return nil, nil, err
	}
	var flags kwire.DecodeFlags
	if s.Lenient {
		flags = kwire.Lenient
	}
	handler, found := s.handlers[kafka.Key(key)]
	if !found {
		return kafka.DecodeRequestWith(frame, flags)
	}
	req := newLike(handler.req)
	h := new(kafka.RequestHeader)
	n, err := h.DecodePrefix(frame, req.Info().HeaderVersion(version), flags)
	if err != nil {
		return nil, nil, err
	}
	return h, req, req.DecodeWith(frame[n:], version, flags)
}

// respond calls the handler for a request. Without a handler, it returns a
// response with the code UNSUPPORTED_VERSION.
func (s *Server) respond(h *kafka.RequestHeader, req kwire.Message) (kwire.Message, error) {
	key := kafka.Key(h.RequestApiKey)
	if handler, found := s.handlers[key]; found {
		return s.call(handler, h, req)
	}
	if key == kafka.KeyApiVersions {
		resp := s.apiVersions()
		if h.RequestApiVersion >= 3 && !namesClient(req.(*kafka.ApiVersionsRequest)) {
			resp = kafka.NewApiVersionsResponse()
			resp.ErrorCode = kerror.InvalidRequest
		}
		return resp, nil
	}
	resp, err := kafka.NewResponse(key)
	if err == nil {
		fail(resp, req, h.RequestApiVersion, kerror.UnsupportedVersion)
	}
	return resp, err
}

// namesClient reports whether a request contains a valid name and version of the
// client. Brokers reject other requests since version 3 (KIP-511). Since version
// 5, they also reject a cluster id without a node id, and the other way round.
func namesClient(req *kafka.ApiVersionsRequest) bool {
	validName := softwareName.get(compileSoftwareName)
	return validName.MatchString(req.ClientSoftwareName) && validName.MatchString(req.ClientSoftwareVersion) &&
		req.ClusterId.Valid == (req.NodeId != -1)
}

var softwareName lazy[*regexp.Regexp]

func compileSoftwareName() *regexp.Regexp {
	return regexp.MustCompile(`^[a-zA-Z0-9]([a-zA-Z0-9\-.]*[a-zA-Z0-9])?$`)
}

// apiVersions returns the versions of all APIs that have a handler.
func (s *Server) apiVersions() *kafka.ApiVersionsResponse {
	resp := kafka.NewApiVersionsResponse()
	offer := func(key kafka.Key, r Range) {
		if key == kafka.KeyProduce {
			// Like Kafka, offer versions that are then rejected: librdkafka before
			// 2.11.1 does not compress records otherwise.
			r.Lowest = 0
		}
		if r.Lowest <= r.Highest {
			resp.ApiKeys = append(resp.ApiKeys, kafka.ApiVersionsResponseApiVersion{ApiKey: int16(key), MinVersion: r.Lowest, MaxVersion: r.Highest})
		}
	}
	if _, found := s.handlers[kafka.KeyApiVersions]; !found {
		info := (*kafka.ApiVersionsRequest)(nil).Info()
		offer(kafka.KeyApiVersions, Range{info.Lowest, info.HighestStable()})
	}
	for key, handler := range s.handlers {
		offer(key, handler.versions)
	}
	slices.SortFunc(resp.ApiKeys, func(a, b kafka.ApiVersionsResponseApiVersion) int { return cmp.Compare(a.ApiKey, b.ApiKey) })
	return resp
}
