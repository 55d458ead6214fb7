package logins_test

import (
	"context"
	"errors"
	"os/exec"
	"strings"
	"testing"

	"github.com/IBM/sarama"
	"github.com/twmb/franz-go/pkg/kerr"
	"github.com/twmb/franz-go/pkg/kgo"
	"github.com/twmb/franz-go/pkg/sasl"
	"github.com/twmb/franz-go/pkg/sasl/oauth"
	"github.com/twmb/franz-go/pkg/sasl/plain"
	"github.com/twmb/franz-go/pkg/sasl/scram"

	"github.com/kgen-go/kgen/conformance/internal/java"
	"github.com/kgen-go/kgen/conformance/internal/python"
)

// A tryFunc produces a record with each login, and returns the outcomes by client ID.
type tryFunc func(ctx context.Context, t *testing.T, addr string, logins []login) map[string]string

func tryJava(ctx context.Context, t *testing.T, addr string, logins []login) map[string]string {
	cmd, err := java.Command(ctx, "128m", "LoginTool")
	check(t, err)
	return tryProgram(t, cmd, addr, logins)
}

func tryLibrdkafka(ctx context.Context, t *testing.T, addr string, logins []login) map[string]string {
	packages := python.Install(t, "../librdkafka/testdata/requirements.txt")
	return tryProgram(t, packages.Command(ctx, "testdata/login.py"), addr, logins)
}

// tryOldClient uses a Python client that sends SaslHandshake 0.
func tryOldClient(name string) tryFunc {
	return func(ctx context.Context, t *testing.T, addr string, logins []login) map[string]string {
		packages := python.Install(t, "../examplebrokers/testdata/requirements-old.txt")
		return tryProgram(t, packages.Command(ctx, "testdata/old_clients.py", name), addr, logins)
	}
}

// tryProgram runs a command with the arguments and the output that LoginTool.java describes.
func tryProgram(t *testing.T, cmd *exec.Cmd, addr string, logins []login) map[string]string {
	cmd.Args = append(cmd.Args, addr, topic)
	for _, l := range logins {
		cmd.Args = append(cmd.Args, strings.Join([]string{l.clientID, l.mechanism, l.user, l.password}, ","))
	}
	cmd.Stderr = t.Output()
	out, err := cmd.Output()
	check(t, err)

	outcomes := map[string]string{}
	for line := range strings.Lines(string(out)) {
		clientID, outcome, _ := strings.Cut(strings.TrimSpace(line), " ")
		outcomes[clientID] = outcome
	}
	return outcomes
}

func oneByOne(try func(context.Context, string, login) error) tryFunc {
	return func(ctx context.Context, _ *testing.T, addr string, logins []login) map[string]string {
		outcomes := map[string]string{}
		for _, l := range logins {
			switch err := try(ctx, addr, l); {
			case err == nil:
				outcomes[l.clientID] = accepted
			case errors.Is(err, kerr.SaslAuthenticationFailed) || errors.Is(err, sarama.ErrSASLAuthenticationFailed):
				outcomes[l.clientID] = rejected
			default:
				outcomes[l.clientID] = err.Error()
			}
		}
		return outcomes
	}
}

func tryFranzGo(ctx context.Context, addr string, l login) error {
	client, err := kgo.NewClient(kgo.SeedBrokers(addr), kgo.ClientID(l.clientID), kgo.SASL(franzMechanism(l)))
	if err != nil {
		return err
	}
	defer client.Close()

	if err := client.Ping(ctx); err != nil {
		return err
	}
	return client.ProduceSync(ctx, &kgo.Record{Topic: topic}).FirstErr()
}

func franzMechanism(l login) sasl.Mechanism {
	switch l.mechanism {
	case "PLAIN":
		return plain.Auth{User: l.user, Pass: l.password}.AsMechanism()
	case "SCRAM-SHA-256":
		return scram.Auth{User: l.user, Pass: l.password}.AsSha256Mechanism()
	case "SCRAM-SHA-512":
		return scram.Auth{User: l.user, Pass: l.password}.AsSha512Mechanism()
	}
	return oauth.Auth{Token: unsignedToken(l.user)}.AsMechanism()
}

func trySarama(ctx context.Context, addr string, l login) error {
	config := sarama.NewConfig()
	config.ClientID, config.Producer.Return.Successes, config.Metadata.Retry.Max = l.clientID, true, 0
	auth := &config.Net.SASL
	auth.Enable, auth.Mechanism, auth.User, auth.Password = true, sarama.SASLMechanism(l.mechanism), l.user, l.password
	auth.TokenProvider = saramaToken(unsignedToken(l.user))
	auth.SCRAMClientGeneratorFunc = func() sarama.SCRAMClient { return &saramaSCRAM{ctx: ctx, mechanism: franzMechanism(l)} }

	producer, err := sarama.NewSyncProducer([]string{addr}, config)
	if err != nil {
		return err
	}
	defer producer.Close()
	_, _, err = producer.SendMessage(&sarama.ProducerMessage{Topic: topic})
	return err
}

type saramaToken string

func (t saramaToken) Token() (*sarama.AccessToken, error) {
	return &sarama.AccessToken{Token: string(t)}, nil
}

// saramaSCRAM computes the messages with franz-go, because sarama leaves that to the program.
type saramaSCRAM struct {
	ctx       context.Context
	mechanism sasl.Mechanism
	session   sasl.Session
	isDone    bool
}

func (s *saramaSCRAM) Begin(_, _, _ string) error { return nil }
func (s *saramaSCRAM) Done() bool                 { return s.isDone }

func (s *saramaSCRAM) Step(challenge string) (_ string, err error) {
	var message []byte
	if s.session == nil {
		s.session, message, err = s.mechanism.Authenticate(s.ctx, "")
	} else {
		s.isDone, message, err = s.session.Challenge([]byte(challenge))
	}
	return string(message), err
}
