package auth

import (
	"context"
	"encoding/base64"
	"errors"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
)

// pencil is the credential in the example of RFC 7677. Python's hashlib has computed the keys.
const pencil = "SCRAM-SHA-256$4096:W22ZaJ0SNY7soEsUEjb6gQ==$" +
	"WG5d8oPm3OtcPnkdi4Uo7BkeZkBFzpcXkuLmtbsT4qY=:wfPLwcE6nTWhTAmQ7tl2KeoiWGPlZqQxSrmfPwDl2dU="

// scramSHA256 authenticates with a given nonce.
func scramSHA256(user, password, nonce string, send func([]byte) ([]byte, error)) error {
	return Client{Mechanism: mechanismSCRAM256, User: user, Password: password}.scramWith(nonce, send)
}

// scramServerSHA256 returns a function that takes each of a client's tokens, with a given nonce.
func scramServerSHA256(server *Server, nonce string) func(token string) (reply, principal string, err error) {
	step := (&scramServer{server: server, mechanism: mechanismSCRAM256, ownNonce: nonce}).challenge
	return func(token string) (string, string, error) {
		outcome, err := step(context.Background(), token)
		step = outcome.next
		return outcome.reply, outcome.principal, err
	}
}

// The messages are those of RFC 7677.
func TestScram(t *testing.T) {
	sent := []string{
		"n,,n=user,r=rOprNGfwEbeRWgbNEkqO",
		"c=biws,r=rOprNGfwEbeRWgbNEkqO%hvYDpWUa2RaTCAfuxFIlj)hNlF$k0,p=dHzbZapWIk4jUhN+Ute9ytag9zjfMHgsqmmiz7AndVQ=",
	}
	answers := []string{
		"r=rOprNGfwEbeRWgbNEkqO%hvYDpWUa2RaTCAfuxFIlj)hNlF$k0,s=W22ZaJ0SNY7soEsUEjb6gQ==,i=4096",
		"v=6rriTRBi23WpRR/wtup+mMhUZUn/dB5nLTJRsjl95G4=",
	}

	exchange := func(answers ...string) error {
		i := 0
		return scramSHA256("user", "pencil", "rOprNGfwEbeRWgbNEkqO", func(message []byte) ([]byte, error) {
			if string(message) != sent[i] {
				t.Errorf("message %d is %s, want %s", i, message, sent[i])
			}
			i++
			return []byte(answers[i-1]), nil
		})
	}

	if err := exchange(answers...); err != nil {
		t.Error(err)
	}

	for _, bad := range [][]string{
		{answers[0], "v=AAAA"},
		{answers[0], ""},
		{""},
		{"r=other,s=W22ZaJ0SNY7soEsUEjb6gQ==,i=4096"},
		{strings.Replace(answers[0], "4096", "2000000000", 1)},
		{strings.Replace(answers[0], "W22", "W2!", 1)},
	} {
		if err := exchange(bad...); err == nil {
			t.Errorf("no error for the answers %q of the broker", bad)
		}
	}
}

func FuzzScram(f *testing.F) {
	f.Add("r=nonce1,s=W22ZaJ0SNY7soEsUEjb6gQ==,i=4096", "v=x")
	f.Add("", "e=other-error")
	f.Fuzz(func(t *testing.T, first, second string) {
		if strings.Contains(first, "i=") && len(first) > 60 {
			t.Skip("many iterations take long")
		}

		answers := []string{first, second}
		err := scramSHA256("u", "p", "nonce", func([]byte) ([]byte, error) {
			answer := answers[0]
			answers = answers[1:]
			return []byte(answer), nil
		})
		if err == nil {
			t.Error("accepted a broker that does not know the password")
		}
	})
}

// A broker can demand 4,096 to 1,048,576 iterations. Each failed message must end authentication.
func TestScramErrors(t *testing.T) {
	failed := errors.New("connection lost")
	for _, test := range []struct {
		iterations string
		failAt     int // number of the message that cannot be sent
		want       string
	}{
		{"4096", 0, "does not know the password"}, // the iterations are valid
		{"4095", 0, `invalid number of iterations "4095"`},
		{"0", 0, `invalid number of iterations "0"`},
		{"-1", 0, `invalid number of iterations "-1"`},
		{"", 0, `invalid number of iterations ""`},
		{"1048577", 0, `invalid number of iterations "1048577"`},
		{"4096", 1, "connection lost"},
		{"4096", 2, "connection lost"},
	} {
		sent := 0
		err := scramSHA256("u", "p", "nonce", func([]byte) ([]byte, error) {
			sent++
			if sent == test.failAt {
				return nil, failed
			}
			return []byte("r=nonce1,s=W22ZaJ0SNY7soEsUEjb6gQ==,i=" + test.iterations), nil
		})

		if err == nil || !strings.Contains(err.Error(), test.want) || test.failAt > 0 && sent != test.failAt {
			t.Errorf("%+v: got error %v after %d messages", test, err, sent)
		}
	}
}

func TestScramSendsNoProofForBadChallenge(t *testing.T) {
	for _, challenge := range []string{
		"r=nonce1,s=c2FsdA==,i=1",
		"r=nonce1,i=4096",
		"r=nonce1,s=,i=4096",
		"m=new,r=nonce1,s=c2FsdA==,i=4096",
		"r=nonce,s=c2FsdA==,i=4096",
		"s=c2FsdA==,r=nonce1,i=4096",
		"r=nonce1,s=c2FsdA==,i=+4096",
	} {
		sent := 0
		err := scramSHA256("u", "p", "nonce", func([]byte) ([]byte, error) {
			sent++
			return []byte(challenge), nil
		})

		if err == nil || sent != 1 {
			t.Errorf("challenge %s: got error %v after %d messages, want an error after 1", challenge, err, sent)
		}
	}
}

func TestServerFollowsTheExampleOfRFC7677(t *testing.T) {
	const clientNonce, serverNonce = "rOprNGfwEbeRWgbNEkqO", "%hvYDpWUa2RaTCAfuxFIlj)hNlF$k0"
	const final = "c=biws,r=" + clientNonce + serverNonce + ",p=dHzbZapWIk4jUhN+Ute9ytag9zjfMHgsqmmiz7AndVQ="
	step := scramServerSHA256(newServer(), serverNonce)

	challenge, early, _ := step("n,,n=user,r=" + clientNonce)
	verifier, principal, err := step(final)

	want := []string{
		"r=" + clientNonce + serverNonce + ",s=W22ZaJ0SNY7soEsUEjb6gQ==,i=4096", "",
		"v=6rriTRBi23WpRR/wtup+mMhUZUn/dB5nLTJRsjl95G4=", "user",
	}
	if diff := cmp.Diff(want, []string{challenge, early, verifier, principal}); diff != "" || err != nil {
		t.Errorf("error %v; replies and principals (-want +got):\n%s", err, diff)
	}

	step = scramServerSHA256(newServer(), serverNonce)
	step("y,,n=user,r=" + clientNonce)
	if _, _, err := step(final); err == nil {
		t.Error("the server accepted a proof for another header")
	}
}

func TestServerChecksTheProof(t *testing.T) {
	for name, test := range map[string]struct {
		user, password string
		serverNonce    string // that the client hears
		want           string
	}{
		"right password":                {"user", "pencil", "r=ab", "user"},
		"wrong password":                {"user", "pen", "r=ab", ""},
		"the decoy's password":          {"nobody", "pencil", "r=ab", ""},
		"the nonce of another exchange": {"user", "pencil", "r=ac", ""},
	} {
		t.Run(name, func(t *testing.T) {
			step, got := scramServerSHA256(newServer(), "b"), ""

			err := scramSHA256(test.user, test.password, "a", func(token []byte) ([]byte, error) {
				reply, principal, err := step(string(token))
				got = principal
				return []byte(strings.Replace(reply, "r=ab", test.serverNonce, 1)), err
			})

			if got != test.want || (err == nil) != (got != "") {
				t.Errorf("got the principal %q and the error %v, want %q", got, err, test.want)
			}
		})
	}
}

// Each message has the right proof for its text, so only the check of that text can refuse it.
func TestServerChecksTheLastMessage(t *testing.T) {
	for name, test := range map[string]struct{ text, afterProof, want string }{
		"valid":                     {text: "c=biws,r=ab", want: "user"},
		"the client's nonce twice":  {text: "c=biws,r=aab", want: "user"},
		"another nonce":             {text: "c=biws,r=ac"},
		"another header":            {text: "c=eSws,r=ab"},
		"no c=":                     {text: "biws,r=ab"},
		"no r=":                     {text: "c=biws,ab"},
		"something after the proof": {text: "c=biws,r=ab", afterProof: "!"},
	} {
		t.Run(name, func(t *testing.T) {
			step := scramServerSHA256(newServer(), "b")
			challenge, _, _ := step("n,,n=user,r=a")
			v, _ := verifierFor(pencil, mechanismSCRAM256)
			clientKey, _, _ := v.hash.keys("pencil", v.salt, v.iterations)
			proof := v.hash.mask(clientKey, v.storedKey, "n=user,r=a,"+challenge+","+test.text)

			_, got, err := step(test.text + ",p=" + base64.StdEncoding.EncodeToString(proof) + test.afterProof)

			if got != test.want {
				t.Errorf("got the principal %q and the error %v, want %q", got, err, test.want)
			}
		})
	}
}

func TestServerRefusesAShortProof(t *testing.T) {
	step := scramServerSHA256(newServer(), "b")
	step("n,,n=user,r=a")

	if _, _, err := step("c=biws,r=ab,p=AAAA"); err != errMalformedToken {
		t.Errorf("got %v, want %v", err, errMalformedToken)
	}
}
