// Package cluster starts Kafka brokers for tests, each in its own process, and
// runs Kafka's command-line tools.
package cluster

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"time"

	"github.com/kgen-go/kgen/conformance/internal/java"
	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/internal/testing/ports"
	"github.com/kgen-go/kgen/kapi"
	"github.com/kgen-go/kgen/kwire"
)

// config is the configuration of a node that is both broker and controller. Logs
// are neither compacted nor deleted by age, so that tests can read every record
// that was written, even those with old timestamps.
const config = `
process.roles=broker,controller
node.id=%[1]d
listeners=PLAINTEXT://%[2]s,BROKER://%[3]s,CONTROLLER://%[4]s
advertised.listeners=PLAINTEXT://%[5]s,BROKER://%[3]s
inter.broker.listener.name=BROKER
controller.listener.names=CONTROLLER
listener.security.protocol.map=CONTROLLER:PLAINTEXT,PLAINTEXT:PLAINTEXT,BROKER:PLAINTEXT
controller.quorum.voters=%[6]s
log.dirs=%[7]s
num.network.threads=2
num.io.threads=2
background.threads=2
num.recovery.threads.per.data.dir=1
offsets.topic.num.partitions=1
offsets.topic.replication.factor=1
transaction.state.log.num.partitions=1
transaction.state.log.replication.factor=1
transaction.state.log.min.isr=1
share.coordinator.state.topic.num.partitions=1
share.coordinator.state.topic.replication.factor=1
share.coordinator.state.topic.min.isr=1
group.initial.rebalance.delay.ms=0
auto.create.topics.enable=false
log.cleaner.enable=false
log.retention.ms=-1
`

const clusterID = "a2dlbi1jb25mb3JtYW5jZQ"

// Patience is the longest time that tests wait for a broker. It is long enough for
// a machine that is busy with other tests.
const Patience = 3 * time.Minute

// A Cluster is a set of running brokers.
type Cluster struct{ Brokers []*Broker }

// A Broker is one node of a cluster.
type Broker struct {
	Addr string // the address for clients
	// Internal is the address for other brokers. It needs no password, even if the
	// settings of a test secure the listener for clients, which is named PLAINTEXT.
	Internal string
	Data     string // the directory with its logs (log.dirs)

	exit, kill, stop func()
	properties, log  string // paths

	addrs []string       // of all its listeners
	held  []net.Listener // on addrs, after the process has ended
}

// Log returns what the broker has printed since it last started, such as the stack trace
// behind an UNKNOWN_SERVER_ERROR. [Cluster.Stop] removes it.
func (b *Broker) Log() string {
	text, err := os.ReadFile(b.log)
	if err != nil {
		return err.Error()
	}
	return string(text)
}

// Exit stops the broker and keeps its files.
func (b *Broker) Exit() {
	b.exit()
	b.holdPorts()
}

// Kill ends the process of the broker at once and keeps its files.
func (b *Broker) Kill() {
	b.kill()
	b.holdPorts()
}

// Restart stops a broker if it is running, starts it again with its files and addresses, and waits
// until it knows all nodes of c.
func (c *Cluster) Restart(b *Broker) error {
	b.exit()
	b.releasePorts()
	for _, addr := range b.addrs {
		_, release, err := ports.ReserveAt(addr)
		if err != nil {
			return err
		}
		defer release()
	}

	if err := b.run(); err != nil {
		return err
	}
	return b.ready(len(c.Brokers))
}

// holdPorts takes over the ports of an ended broker and hangs up on every client. The
// other brokers keep dialing them, and must not reach a listener of another test.
func (b *Broker) holdPorts() {
	for _, addr := range b.addrs {
		l, err := net.Listen("tcp", addr)
		if err != nil {
			continue // already held
		}
		b.held = append(b.held, l)
		go func() {
			for conn, err := l.Accept(); err == nil; conn, err = l.Accept() {
				conn.Close()
			}
		}()
	}
}

func (b *Broker) releasePorts() {
	for _, l := range b.held {
		l.Close()
	}
	b.held = nil
}

// Start starts a cluster of n nodes on free loopback ports, with their files in
// temporary directories. If advertised is not nil, the brokers direct clients to
// advertised(addr) instead of their own address, for example to a proxy. It is
// called for each broker in the order of their node IDs, before any broker starts.
func Start(n int, advertised func(addr string) string) (*Cluster, error) {
	return StartWith(n, advertised, "")
}

// StartWith is like [Start], with more lines for the configuration of each
// broker. They override earlier ones.
func StartWith(n int, advertised func(addr string) string, settings string) (*Cluster, error) {
	const listeners = 3
	var addrs []string
	for range n * listeners {
		addr, release, err := ports.Reserve()
		if err != nil {
			return nil, err
		}
		defer release()
		addrs = append(addrs, addr)
	}

	if advertised == nil {
		advertised = func(addr string) string { return addr }
	}
	var voters, outside []string
	for i := range n {
		voters = append(voters, fmt.Sprintf("%d@%s", i+1, addrs[i*listeners+2]))
		outside = append(outside, advertised(addrs[i*listeners]))
	}

	brokers, failures := make([]*Broker, n), make([]error, n)
	var all sync.WaitGroup
	for i := range n {
		all.Go(func() {
			a := addrs[i*listeners:]
			brokers[i], failures[i] = start(func(data string) string {
				return fmt.Sprintf(config, i+1, a[0], a[1], a[2], outside[i], strings.Join(voters, ","), data) + settings
			}, a[:listeners], n)
		})
	}
	all.Wait()

	c := &Cluster{}
	for _, b := range brokers {
		if b != nil {
			c.Brokers = append(c.Brokers, b)
		}
	}
	if err := errors.Join(failures...); err != nil {
		c.Stop()
		return nil, err
	}
	return c, nil
}

// Stop stops all brokers and removes their files.
func (c *Cluster) Stop() {
	var all sync.WaitGroup
	for _, b := range c.Brokers {
		all.Go(b.stop)
	}
	all.Wait()
	for _, b := range c.Brokers {
		b.releasePorts()
	}
}

// start starts a node and waits until it knows all n nodes of the cluster.
func start(config func(data string) string, addrs []string, n int) (*Broker, error) {
	dir, err := os.MkdirTemp("", "kgen-broker-")
	if err != nil {
		return nil, err
	}

	b := &Broker{Addr: addrs[0], Internal: addrs[1], Data: filepath.Join(dir, "data"), addrs: addrs}
	b.stop = func() { os.RemoveAll(dir) }
	b.properties, b.log = filepath.Join(dir, "server.properties"), filepath.Join(dir, "log")

	err = os.WriteFile(b.properties, []byte(config(b.Data)), 0o644)
	if err == nil {
		err = b.run()
	}
	if err == nil {
		err = b.ready(n)
	}
	if err != nil {
		text := b.Log()
		b.stop()
		return nil, fmt.Errorf("starting broker %s: %w\n%s", b.Addr, err, text)
	}
	return b, nil
}

// run starts the process of a node.
func (b *Broker) run() error {
	f, err := os.Create(b.log)
	if err != nil {
		return err
	}
	cmd, err := java.Command(context.Background(), "512m", "BrokerTool", b.properties, clusterID)
	if err != nil {
		f.Close()
		return err
	}

	cmd.Stdout, cmd.Stderr = f, f
	in, err := cmd.StdinPipe()
	if err == nil {
		err = cmd.Start()
	}
	if err != nil {
		f.Close()
		return err
	}

	b.exit = func() {
		in.Close()
		kill := time.AfterFunc(Patience, func() { cmd.Process.Kill() })
		cmd.Wait()
		kill.Stop()
	}
	b.kill = func() {
		cmd.Process.Kill()
		cmd.Wait()
	}
	removeFiles := b.stop
	b.stop = func() {
		b.exit()
		f.Close()
		removeFiles()
	}
	return nil
}

// ready waits until the broker's metadata lists n brokers.
func (b *Broker) ready(n int) error {
	return Within(func() error {
		c, err := kapi.Dial(context.Background(), b.Internal, "kgen")
		if err != nil {
			return err
		}
		defer c.Close()

		resp, err := kapi.Do(c, kafka.NewMetadataRequest())
		if err != nil {
			return err
		}
		if len(resp.Brokers) != n {
			return fmt.Errorf("the broker knows %d of %d brokers", len(resp.Brokers), n)
		}
		return nil
	})
}

// Within calls try until it succeeds or [Patience] is over, and returns its last
// error. Use it for effects that a broker confirms before they are visible, such
// as a new topic.
func Within(try func() error) error {
	for end := time.Now().Add(Patience); ; time.Sleep(20 * time.Millisecond) {
		err := try()
		if err == nil || time.Now().After(end) {
			return err
		}
	}
}

// AwaitTopics waits until all brokers know the topics.
func AwaitTopics(ctx context.Context, c *kapi.Cluster, topics ...string) error {
	req := kafka.NewMetadataRequest()
	for _, name := range topics {
		req.Topics = append(req.Topics, kafka.MetadataRequestTopic{Name: kwire.StringOf(name)})
	}
	return Within(func() error {
		_, err := kapi.AskAll(ctx, c, req)
		return err
	})
}

const consoleProducer = "org.apache.kafka.tools.ConsoleProducer"

// Tool runs the main class of one of Kafka's tools and returns its output.
//
// Before you run the console producer, wait until the leaders serve its topic. Otherwise it
// drops the records within a second, and still succeeds.
func Tool(ctx context.Context, in io.Reader, class string, args ...string) (string, error) {
	if class == consoleProducer {
		// By default, it hangs up on a broker that needs more than 1.5 seconds.
		args = append([]string{"--request-timeout-ms", fmt.Sprint(Patience.Milliseconds())}, args...)
	}

	cmd, err := java.Command(ctx, "256m", class, args...)
	if err != nil {
		return "", err
	}

	var out, warnings strings.Builder
	cmd.Stdin, cmd.Stdout, cmd.Stderr = in, &out, &warnings
	if err := cmd.Run(); err != nil {
		return "", fmt.Errorf("%s: %w\n%s", class, err, &warnings)
	}
	return out.String(), nil
}
