package auth

import "testing"

func TestClaimedUser(t *testing.T) {
	for name, test := range map[string]struct{ mechanism, token, want string }{
		"PLAIN":                    {mechanismPlain, "\x00alice\x00secret", "alice"},
		"PLAIN as itself":          {mechanismPlain, "alice\x00alice\x00secret", "alice"},
		"PLAIN as another":         {mechanismPlain, "bob\x00alice\x00secret", ""},
		"PLAIN with four parts":    {mechanismPlain, "\x00alice\x00secret\x00", ""},
		"SCRAM with escapes":       {mechanismSCRAM256, "n,,n=a=2Cb=3Dc,r=1", "a,b=c"},
		"SCRAM as another":         {mechanismSCRAM512, "n,a=bob,n=alice,r=1", ""},
		"SCRAM after an attribute": {mechanismSCRAM256, "n,,m=boss,n=alice,r=1", ""},
		"SCRAM without a nonce":    {mechanismSCRAM256, "n,,n=alice", ""},
		"delegation token":         {mechanismSCRAM256, "n,,n=id,r=1,tokenauth=true", ""},
		"another mechanism's form": {mechanismBearer, "\x00alice\x00secret", ""},
	} {
		t.Run(name, func(t *testing.T) {
			if got := claimedUser(test.mechanism, test.token); got != test.want {
				t.Errorf("got %q, want %q", got, test.want)
			}
		})
	}
}

func TestVerdictOf(t *testing.T) {
	for _, test := range []struct {
		mechanism, token string
		want             tokenVerdict
	}{
		{mechanismPlain, "", verdictAccepted},
		{mechanismPlain, "v=AA==", verdictUndecided},
		{mechanismBearer, `{"request-id":"1"}`, verdictUndecided},
		{mechanismSCRAM256, "", verdictUndecided},
		{mechanismSCRAM256, "r=1,s=AA==,i=4096", verdictUndecided},
		{mechanismSCRAM512, "v=AA==", verdictAccepted},
		{mechanismSCRAM512, "e=invalid-proof", verdictRejected},
		{"AWS_MSK_IAM", "", verdictAccepted},
		{"AWS_MSK_IAM", `{"request-id":"1"}`, verdictAccepted},
		{"AWS_MSK_IAM", `{"error":"1"}`, verdictUndecided},
		{"AWS_MSK_IAM", `no "request-id"`, verdictUndecided},
	} {
		if got := verdictOf(test.mechanism, []byte(test.token)); got != test.want {
			t.Errorf("verdictOf(%s, %q) = %d, want %d", test.mechanism, test.token, got, test.want)
		}
	}
}
