package clients

import (
	"context"
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/pbkdf2"
	"crypto/rand"
	"crypto/sha256"
	"crypto/sha512"
	"crypto/tls"
	"crypto/x509"
	"crypto/x509/pkix"
	"encoding/base64"
	"encoding/pem"
	"errors"
	"fmt"
	"io"
	"math/big"
	"net"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/kgen-go/kgen/conformance/internal/cluster"
	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi"
	"github.com/kgen-go/kgen/kenum"
	"github.com/kgen-go/kgen/kerror"
)

// These limits apply to every connection, so they must outlast any pause of a busy broker.
const (
	sessionLifetime = 8 * time.Second
	maxIdle         = 20 * time.Second
)

// secured makes the listener for clients use TLS and SASL. %s is a file with a key and a
// certificate. With one network thread, the broker closes idle connections in order.
const secured = `
listener.security.protocol.map=CONTROLLER:PLAINTEXT,PLAINTEXT:SASL_SSL,BROKER:PLAINTEXT
ssl.keystore.type=PEM
ssl.keystore.location=%s
connections.max.reauth.ms=%d
connections.max.idle.ms=%d
num.network.threads=1
authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer
delegation.token.secret.key=test
super.users=User:ANONYMOUS
sasl.enabled.mechanisms=PLAIN,SCRAM-SHA-256,SCRAM-SHA-512,OAUTHBEARER
listener.name.plaintext.plain.sasl.jaas.config=org.apache.kafka.common.security.plain.PlainLoginModule required user_alice="secret";
listener.name.plaintext.scram-sha-256.sasl.jaas.config=org.apache.kafka.common.security.scram.ScramLoginModule required;
listener.name.plaintext.scram-sha-512.sasl.jaas.config=org.apache.kafka.common.security.scram.ScramLoginModule required;
listener.name.plaintext.oauthbearer.sasl.jaas.config=org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginModule required unsecuredLoginStringClaim_sub="broker";
`

// certificate writes a new key and its certificate for 127.0.0.1 to files, and
// returns their paths and a pool that trusts the certificate.
func certificate(t *testing.T) (keys, trusted string, pool *x509.CertPool) {
	t.Helper()
	key, err := ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
	if err != nil {
		t.Fatal(err)
	}
	template := &x509.Certificate{
		SerialNumber:          big.NewInt(1),
		Subject:               pkix.Name{CommonName: "kgen"},
		NotBefore:             time.Now().Add(-time.Hour),
		NotAfter:              time.Now().Add(time.Hour),
		IPAddresses:           []net.IP{net.IPv4(127, 0, 0, 1)},
		IsCA:                  true,
		BasicConstraintsValid: true,
	}
	der, err := x509.CreateCertificate(rand.Reader, template, template, &key.PublicKey, key)
	if err != nil {
		t.Fatal(err)
	}
	private, err := x509.MarshalPKCS8PrivateKey(key)
	if err != nil {
		t.Fatal(err)
	}

	cert := pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: der})
	keys, trusted = filepath.Join(t.TempDir(), "keys.pem"), filepath.Join(t.TempDir(), "trusted.pem")
	if err := errors.Join(
		os.WriteFile(keys, append(pem.EncodeToMemory(&pem.Block{Type: "PRIVATE KEY", Bytes: private}), cert...), 0o600),
		os.WriteFile(trusted, cert, 0o644),
	); err != nil {
		t.Fatal(err)
	}

	pool = x509.NewCertPool()
	pool.AppendCertsFromPEM(cert)
	return keys, trusted, pool
}

// addUser adds alice with her password for both SCRAM mechanisms.
func addUser(t *testing.T, internal string) {
	t.Helper()
	c, err := kapi.Connect(t.Context(), internal, "admin")
	if err != nil {
		t.Fatal(err)
	}
	defer c.Close()

	salt := []byte("salt of alice")
	short, err := pbkdf2.Key(sha256.New, "secret", salt, 4096, sha256.Size)
	if err != nil {
		t.Fatal(err)
	}
	long, err := pbkdf2.Key(sha512.New, "secret", salt, 4096, sha512.Size)
	if err != nil {
		t.Fatal(err)
	}

	for mechanism, salted := range map[int8][]byte{1: short, 2: long} {
		if _, err := kapi.Ask(t.Context(), c, &kafka.AlterUserScramCredentialsRequest{
			Upsertions: []kafka.AlterUserScramCredentialsRequestScramCredentialUpsertion{
				{Name: "alice", Mechanism: mechanism, Iterations: 4096, Salt: salt, SaltedPassword: salted},
			},
		}); err != nil {
			t.Fatal(err)
		}
	}
}

// awaitUser waits until the broker has learned alice's credentials from the controller.
func awaitUser(t *testing.T, config kapi.Config) {
	t.Helper()
	for _, mechanism := range []string{"SCRAM-SHA-256", "SCRAM-SHA-512"} {
		config.SASL = kapi.SASL{Mechanism: mechanism, User: "alice", Password: "secret"}
		err := cluster.Within(func() error {
			c, err := config.Connect(t.Context())
			c.Close()
			return err
		})
		if err != nil {
			t.Fatal(err)
		}
	}
}

// token returns an unsigned token for alice.
func token(context.Context) (string, error) {
	part := base64.RawURLEncoding.EncodeToString
	now := time.Now().Unix()
	return part([]byte(`{"alg":"none"}`)) + "." +
		part(fmt.Appendf(nil, `{"sub":"alice","iat":%d,"exp":%d}`, now, now+600)) + ".", nil
}

// testIdle checks that a cluster replaces a connection that the broker has closed
// because it was idle.
func testIdle(t *testing.T, config kapi.Config) {
	t.Helper()
	c, err := config.Connect(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	defer c.Close()
	conn, err := c.Any(t.Context())
	if err != nil {
		t.Fatal(err)
	}

	// Once the broker closes a younger connection, it has closed those of c.
	younger, err := config.Open(t.Context(), config.Addrs[0])
	if err != nil {
		t.Fatal(err)
	}
	defer younger.Close()
	younger.SetReadDeadline(time.Now().Add(cluster.Patience))
	if _, err := younger.Read(make([]byte, 1)); err != io.EOF {
		t.Fatalf("reading from an idle connection: got error %v, want EOF", err)
	}

	if _, err := c.Metadata(t.Context()); err != nil {
		t.Errorf("after a pause: %v", err)
	}
	if _, err := c.Any(t.Context()); err != nil {
		t.Error(err)
	}
	if _, err := conn.Write(nil); !errors.Is(err, net.ErrClosed) {
		t.Errorf("the broker has not closed the idle connection (error %v)", err)
	}
}

// testDelegationToken creates a token and authenticates with it.
func testDelegationToken(t *testing.T, config kapi.Config) {
	t.Helper()
	c, err := config.Connect(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	defer c.Close()
	created, err := kapi.Ask(t.Context(), c, &kafka.CreateDelegationTokenRequest{MaxLifetimeMs: -1})
	if err != nil {
		t.Fatal(err)
	}

	config.SASL = kapi.SASL{
		Mechanism:  "SCRAM-SHA-256",
		User:       created.TokenId,
		Password:   base64.StdEncoding.EncodeToString(created.Hmac),
		Extensions: map[string]string{"tokenauth": "true"},
	}
	authenticate := func() error {
		conn, err := config.Open(t.Context(), config.Addrs[0])
		if err != nil {
			return err
		}
		defer conn.Close()
		_, err = kapi.Call(conn, kafka.NewMetadataRequest())
		return err
	}

	if err := cluster.Within(authenticate); err != nil {
		t.Errorf("delegation token: %v", err)
	}

	config.SASL.Extensions = nil
	if err := authenticate(); !errors.Is(err, kerror.SaslAuthenticationFailed.Err()) {
		t.Errorf("delegation token without tokenauth: got error %v, want SASL_AUTHENTICATION_FAILED", err)
	}
}

// testWithheldConfig lets alice create topics, but not read their configuration.
// The response then has an error code, although the topic was created.
func testWithheldConfig(t *testing.T, internal string, config kapi.Config) {
	t.Helper()
	admin, err := kapi.Connect(t.Context(), internal, "admin")
	if err != nil {
		t.Fatal(err)
	}
	defer admin.Close()
	if _, err := kapi.Ask(t.Context(), admin, &kafka.CreateAclsRequest{Creations: []kafka.CreateAclsRequestAclCreation{{
		ResourceType:        int8(kenum.ResourceTypeCluster),
		ResourceName:        "kafka-cluster",
		ResourcePatternType: int8(kenum.PatternTypeLiteral),
		Principal:           "User:alice",
		Host:                "*",
		Operation:           int8(kenum.ACLOperationCreate),
		PermissionType:      int8(kenum.ACLPermissionAllow),
	}}}); err != nil {
		t.Fatal(err)
	}

	c, err := config.Connect(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	defer c.Close()

	create := kafka.NewCreateTopicsRequest()
	create.Topics = []kafka.CreateTopicsRequestCreatableTopic{
		{Name: "withheld", NumPartitions: 1, ReplicationFactor: 1},
	}
	dryRun := *create
	dryRun.ValidateOnly = true
	err = cluster.Within(func() error { // until the ACL is in effect
		_, err := kapi.Ask(t.Context(), c, &dryRun)
		return err
	})
	if err != nil {
		t.Fatal(err)
	}

	resp, err := kapi.Ask(t.Context(), c, create)
	if err != nil || resp.Topics[0].TopicConfigErrorCode != kerror.TopicAuthorizationFailed {
		t.Errorf("creating a topic: got %+v, %v, want no error, and TOPIC_AUTHORIZATION_FAILED for the configuration",
			resp, err)
	}
}

func TestSecured(t *testing.T) {
	keys, trusted, pool := certificate(t)
	settings := fmt.Sprintf(secured, keys, sessionLifetime.Milliseconds(), maxIdle.Milliseconds())
	brokers, err := cluster.StartWith(1, nil, settings)
	if err != nil {
		t.Fatal(err)
	}
	defer brokers.Stop()
	broker := brokers.Brokers[0]
	addUser(t, broker.Internal)

	config := kapi.Config{Addrs: []string{broker.Addr}, ClientID: "kapi", TLS: &tls.Config{RootCAs: pool}}
	awaitUser(t, config)

	sessions := map[string]*kapi.Conn{}
	for _, login := range []kapi.SASL{
		{Mechanism: "PLAIN", User: "alice", Password: "secret"},
		{Mechanism: "SCRAM-SHA-256", User: "alice", Password: "secret"},
		{Mechanism: "SCRAM-SHA-512", User: "alice", Password: "secret"},
		{Mechanism: "OAUTHBEARER", Token: token, Extensions: map[string]string{"logicalCluster": "a-1"}},
	} {
		config.SASL = login
		c, err := config.Connect(t.Context())
		if err != nil {
			t.Errorf("%s: %v", login.Mechanism, err)
			continue
		}
		defer c.Close()
		conn, err := c.Any(t.Context())
		if err != nil {
			t.Fatal(err)
		}
		sessions[login.Mechanism] = conn
	}

	for _, pause := range []time.Duration{0, sessionLifetime + time.Second} {
		time.Sleep(pause)
		for mechanism, conn := range sessions {
			if _, err := kapi.Call(conn, kafka.NewMetadataRequest()); err != nil {
				t.Errorf("%s after %v: %v", mechanism, pause, err)
			}
		}
	}

	t.Run("Observe", func(t *testing.T) { testObserve(t, config) })
	testIdle(t, config)
	testDelegationToken(t, config)
	testWithheldConfig(t, broker.Internal, config)

	properties := func(mechanism, module, password string) string {
		return fmt.Sprintf(`bootstrap.servers=%s
security.protocol=SASL_SSL
ssl.truststore.type=PEM
ssl.truststore.location=%s
sasl.mechanism=%s
sasl.jaas.config=org.apache.kafka.common.security.%s required username="alice" password="%s";
`, broker.Addr, trusted, mechanism, module, password)
	}

	// The errors must have the same cause as in Java.
	for _, wrong := range []struct {
		login  kapi.SASL
		module string
		code   kerror.Code
		java   string
	}{
		{
			kapi.SASL{Mechanism: "SCRAM-SHA-256", User: "alice", Password: "secret"},
			"scram.ScramLoginModule",
			kerror.None,
			"[]",
		},
		{
			kapi.SASL{Mechanism: "PLAIN", User: "alice", Password: "wrong"},
			"plain.PlainLoginModule",
			kerror.SaslAuthenticationFailed,
			"SaslAuthenticationException",
		},
		{
			kapi.SASL{Mechanism: "SCRAM-SHA-512", User: "alice", Password: "wrong"},
			"scram.ScramLoginModule",
			kerror.SaslAuthenticationFailed,
			"SaslAuthenticationException",
		},
	} {
		config.SASL = wrong.login
		c, err := config.Connect(t.Context())
		c.Close()
		if !errors.Is(err, wrong.code.Err()) {
			t.Errorf("%s with password %q: got error %v, want %s",
				wrong.login.Mechanism, wrong.login.Password, err, wrong.code)
		}
		t.Log(err)

		if got := javaClients(t, properties(wrong.login.Mechanism, wrong.module, wrong.login.Password))("topics"); got != wrong.java {
			t.Errorf("%s with password %q: Kafka's client returns %s, want %s",
				wrong.login.Mechanism, wrong.login.Password, got, wrong.java)
		}
	}

	for name, c := range map[string]struct {
		config kapi.Config
		addr   string
		want   string
	}{
		"without TLS": {kapi.Config{}, broker.Addr, "TLS"},
		"unsupported mechanism": {
			kapi.Config{TLS: config.TLS, SASL: kapi.SASL{
				Mechanism: "GSSAPI",
				Exchange:  func(context.Context, string, func([]byte) ([]byte, error)) error { return nil },
			}},
			broker.Addr,
			"the broker only supports",
		},
		"TLS to a plain port":     {kapi.Config{TLS: config.TLS}, broker.Internal, "may not use TLS"},
		"login without need":      {kapi.Config{SASL: config.SASL}, broker.Internal, "does not use SASL"},
		"certificate not trusted": {kapi.Config{TLS: &tls.Config{RootCAs: x509.NewCertPool()}}, broker.Addr, "x509"},
	} {
		ctx, cancel := context.WithTimeout(t.Context(), 20*time.Second)
		defer cancel()
		if _, err := c.config.Open(ctx, c.addr); err == nil || !strings.Contains(err.Error(), c.want) {
			t.Errorf("%s: got error %v, want %q", name, err, c.want)
		} else {
			t.Logf("%s: %v", name, err)
		}
	}

	conn, err := kapi.Config{TLS: config.TLS}.Open(t.Context(), broker.Addr)
	if err != nil {
		t.Fatal(err)
	}
	if _, err := kapi.Do(conn, kafka.NewMetadataRequest()); err == nil || !strings.Contains(err.Error(), "may need SASL") {
		t.Errorf("without a login: got error %v, want one that mentions SASL", err)
	}
}
