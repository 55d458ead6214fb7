package auth

import (
	"context"
	"strings"
	"testing"
)

func TestClientSendsOnlyExtensionsThatKeepTheStructure(t *testing.T) {
	for name, test := range map[string]struct {
		mechanism, key, value string
		want                  string // empty if nothing may be sent; "^" is the byte 1
	}{
		"letters":                {mechanismBearer, "azAZ", "v", "n,,^auth=Bearer good^azAZ=v^^"},
		"empty key":              {mechanismBearer, "", "v", ""},
		"= in the key":           {mechanismBearer, "k=", "v", ""},
		"_ in the key":           {mechanismBearer, "k_", "v", ""},
		"~ in the key":           {mechanismBearer, "k~", "v", ""},
		"reserved key":           {mechanismBearer, "auth", "v", ""},
		"empty value":            {mechanismBearer, "k", "", ""},
		"separator in the value": {mechanismBearer, "k", "v\x01", ""},
		"comma in SCRAM":         {mechanismSCRAM256, "key", "a,b", ""},
		"PLAIN has none":         {mechanismPlain, "k", "v", ""},
	} {
		t.Run(name, func(t *testing.T) {
			client := Client{
				Mechanism:  test.mechanism,
				User:       "user",
				Password:   "pencil",
				Token:      func(context.Context) (string, error) { return "good", nil },
				Extensions: map[string]string{test.key: test.value},
			}
			exchange, err := client.choose()
			if err != nil {
				t.Fatal(err)
			}

			got := ""
			err = exchange(t.Context(), "memory:0", func(message []byte) ([]byte, error) {
				got = strings.ReplaceAll(string(message), "\x01", "^")
				return nil, nil
			})

			if got != test.want || (err == nil) != (got != "") {
				t.Errorf("sent %q and got the error %v, want %q", got, err, test.want)
			}
		})
	}
}
