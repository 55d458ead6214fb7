package main

import (
	"encoding/base64"
	"encoding/hex"
	"fmt"
	"path/filepath"
	"strings"
	"testing"

	"github.com/kgen-go/kgen/cmd/internal/clitest"
	"github.com/kgen-go/kgen/kwire/records"
)

// The password starts at a multiple of three in each field, so that its base64 is known.
const password = "hunter2!!"

func inHex(text string) string { return hex.EncodeToString([]byte(text)) }

// str and compact return a string in hex, with a length of two bytes or of one.
func str(text string) string     { return fmt.Sprintf("%04x", len(text)) + inHex(text) }
func compact(text string) string { return fmt.Sprintf("%02x", len(text)+1) + inHex(text) }

// sized returns bytes in hex, after a length of four bytes.
func sized(digits string) string { return fmt.Sprintf("%08x", len(digits)/2) + digits }

func request(key, version int, body string) string {
	return fmt.Sprintf("%04x%04x00000007", key, version) + str("me") + body
}

// alterConfigs returns a request of version 0 that sets a config of a broker.
func alterConfigs(name, value string) string {
	return request(33, 0, "00000001"+"04"+str("1")+"00000001"+str(name)+str(value)+"00")
}

// describeConfigs returns a call of version 1, whose response has a config with one synonym.
func describeConfigs(value, isSensitive string) []string {
	synonyms := "00000001" + str("log.retention.ms") + str(value) + "04"
	config := str("retention.ms") + str(value) + "00" + "04" + isSensitive + synonyms
	return []string{
		request(32, 1, "00000000"+"01"),
		"00000007" + "00000000" + "00000001" + "0000" + "ffff" + "04" + str("1") + "00000001" + config,
	}
}

const noTags = "00"

// unknownTag returns a list of one tagged field, whose number is in none of Kafka's schemas.
func unknownTag(content string) string {
	return "01" + "63" + fmt.Sprintf("%02x", len(content)) + inHex(content)
}

// heartbeatWithTags returns a request of version 4. None of its own fields is secret.
func heartbeatWithTags(inHeader, inBody string) string {
	return request(12, 4, inHeader+compact("g")+"00000001"+compact("m")+"00"+inBody)
}

// produceMetadata returns a Produce request with a ConfigRecord for the metadata log.
func produceMetadata(t *testing.T) string {
	t.Helper()
	value, _ := hex.DecodeString("010400" + "04" + compact("1") + compact("ssl.key.password") + compact(password) + "00")
	builder, err := records.NewBuilder(nil, nil)
	if err != nil {
		t.Fatal(err)
	}
	if err := builder.Append(records.Record{Timestamp: 1, Value: value}); err != nil {
		t.Fatal(err)
	}
	batch, err := builder.Finish()
	if err != nil {
		t.Fatal(err)
	}
	partition := "00000000" + sized(hex.EncodeToString(batch))
	return request(0, 3, "ffff"+"0000"+"00000000"+"00000001"+str("__cluster_metadata")+"00000001"+partition)
}

// captureOfCall writes a capture with a request and, if there is one, its response. It also returns their frames.
func captureOfCall(t *testing.T, call []string) (path, frames string) {
	t.Helper()
	var packets string
	for i, message := range call {
		packets += "><"[i:i+1] + " " + sized(message) + "\n"
		frames += sized(message) + "\n"
	}
	return captureOf(t, packets), frames
}

func hasPassword(text string) bool {
	return strings.Contains(text, password) || strings.Contains(text, inHex(password)) ||
		strings.Contains(text, base64.StdEncoding.EncodeToString([]byte(password)))
}

func encode(t *testing.T, json string) (stdout, stderr string, code int) {
	t.Helper()
	path := filepath.Join(t.TempDir(), "calls.json")
	clitest.WriteFile(t, path, json)
	return runHere("encode", path)
}

func TestCapturesHideSecretsUnlessAsked(t *testing.T) {
	forwarded, _ := hex.DecodeString(alterConfigs("ssl.key.password", password))
	for name, call := range map[string][]string{
		"SASL":           {request(36, 1, sized(inHex("\x00a\x00"+password)))},
		"named_config":   {alterConfigs("ssl.keystore.password", password)},
		"unknown_config": {alterConfigs("plugin.login", password)},
		"marked_config":  describeConfigs(password, "01"),
		"envelope":       {request(58, 0, "00"+compact(string(forwarded))+"00"+compact("host")+"00")},
		"metadata_log":   {produceMetadata(t)},
		"body_tag":       {heartbeatWithTags(noTags, unknownTag(password))},
		"header_tag":     {heartbeatWithTags(unknownTag(password), noTags)},
	} {
		t.Run(name, func(t *testing.T) {
			path, frames := captureOfCall(t, call)

			text, stderr, code := runHere("decode", "-v", "-full", path)
			if hasPassword(text) || !strings.Contains(text, "= (redacted)") || code != 0 {
				t.Errorf("-v exits with %d, and must hide the password:\n%s%s", code, text, stderr)
			}
			if text, _, _ := runHere("decode", "-v", "-show-secrets", path); !hasPassword(text) || strings.Contains(text, "redacted") {
				t.Errorf("-show-secrets must show the password:\n%s", text)
			}

			hidden, stderr, code := runHere("decode", "-format", "json", "-pcap", path)
			if hasPassword(hidden) || code != 0 {
				t.Errorf("-format json exits with %d, and must hide the password:\n%s%s", code, hidden, stderr)
			}
			if _, stderr, code := encode(t, hidden); code != 2 || !strings.Contains(stderr, "-show-secrets") {
				t.Errorf("encode of a hidden value exits with %d and prints %q, want 2 and advice", code, stderr)
			}

			whole, _, _ := runHere("decode", "-format", "json", "-show-secrets", path)
			if got, stderr, _ := encode(t, whole); got != frames {
				t.Errorf("encode of the whole call prints %s%s, want %s", got, stderr, frames)
			}
		})
	}
}

func TestMalformedCallsHideSecrets(t *testing.T) {
	response := describeConfigs(password, "01")
	resource := func(config string) string { return request(33, 0, "00000001"+"04"+str("1")+"00000001"+config) }
	beforeMark := strings.Index(response[1], inHex(password)) + len(inHex(password))
	unsortedTags := "02" + "6300" + "62" + fmt.Sprintf("%02x", len(password)) + inHex(password)
	for name, call := range map[string][]string{
		"too_long":    {request(36, 1, "000000ff"+inHex(password))},
		"too_short":   {request(36, 1, "00000000"+inHex(password))},
		"before_mark": {response[0], response[1][:beforeMark]},

		// A wrong length moves the password into a field that is not secret.
		"in_a_name":         {resource(str("ssl.key.password"+password) + "00")},
		"in_a_name_and_end": {resource(str("ssl.key.password"+password) + "ffff" + "00" + "00")},
		"in_an_unknown_tag": {request(36, 2, "01"+"00"+fmt.Sprintf("%02x", len(password))+inHex(password))},

		// A fault in a list of tagged fields leaves the rest of it unread.
		"unsorted_body_tags":   {heartbeatWithTags(noTags, unsortedTags)},
		"unsorted_header_tags": {heartbeatWithTags(unsortedTags, noTags)},
		"tag_too_long":         {heartbeatWithTags(noTags, "01"+"63"+"20"+inHex(password))},
		"too_many_tags":        {heartbeatWithTags(noTags, "7f"+unsortedTags[2:])},
	} {
		t.Run(name, func(t *testing.T) {
			heartbeat := "> " + sized("000c000000000006"+str("me")+str("g")+"00000000"+str("")) + "\n"
			packets := heartbeat + "< " + sized("00000006"+"0000") + "\n"
			for i, message := range call {
				packets += "><"[i:i+1] + " " + sized(message) + "\n"
			}

			path := captureOf(t, packets)

			if text, stderr, _ := runHere("decode", "-v", path); hasPassword(text+stderr) || !strings.Contains(text, "= (redacted)") {
				t.Errorf("-v must hide the password:\n%s%s", text, stderr)
			}
			if text, stderr, _ := runHere("decode", "-format", "json", path); hasPassword(text + stderr) {
				t.Errorf("-format json must hide the password:\n%s%s", text, stderr)
			}
		})
	}
}

// After version 0 of SaslHandshake, the client sends its password in a frame without a header.
func TestRawSASLTokensAreNotPrinted(t *testing.T) {
	handshake := "> " + sized(request(17, 0, str("PLAIN"))) + "\n< " + sized("00000007"+"0000"+"00000001"+str("PLAIN")) + "\n"
	path := captureOf(t, handshake+"> "+sized(inHex("\x00a\x00"+password))+"\n< "+sized("")+"\n")

	for _, format := range []string{"text", "json"} {
		text, stderr, _ := runHere("decode", "-v", "-full", "-format", format, path)

		if hasPassword(text+stderr) || !strings.Contains(text, "token") {
			t.Errorf("-format %s must list the token without its bytes:\n%s%s", format, text, stderr)
		}
	}
}

// Whoever fills in the secret must know that the other fields do not give the original bytes.
func TestHidingSecretsKeepsTheWarningAboutOtherBytes(t *testing.T) {
	oddTrue := strings.TrimSuffix(alterConfigs("ssl.key.password", password), "00") + "02"
	path, _ := captureOfCall(t, []string{oddTrue})

	_, stderr, code := runHere("decode", "-format", "json", path)

	if code != 1 || !strings.Contains(stderr, "non-canonical encoding") {
		t.Errorf("decode exits with %d and prints %q, want 1 and a warning", code, stderr)
	}
}

func TestHarmlessCallsStayWhole(t *testing.T) {
	for name, call := range map[string][]string{
		"known_config":    {alterConfigs("retention.ms", "1000")},
		"unmarked_config": describeConfigs("1000", "00"),
		"empty_secret":    {request(36, 1, sized(""))},
		"empty_tag":       {heartbeatWithTags(noTags, unknownTag(""))},
	} {
		t.Run(name, func(t *testing.T) {
			path, frames := captureOfCall(t, call)

			json, _, _ := runHere("decode", "-format", "json", path)

			if got, stderr, _ := encode(t, json); got != frames {
				t.Errorf("encode prints %s%s, want %s", got, stderr, frames)
			}
		})
	}
}

func TestHarmlessMalformedCallShowsUnreadBytes(t *testing.T) {
	tooLongGroup := request(12, 4, noTags+"7f"+"c0ffee")
	valid := "> " + sized(heartbeatWithTags(noTags, noTags)) + "\n< " + sized("00000007"+noTags+"00000000"+"0000"+noTags) + "\n"
	path := captureOf(t, valid+"> "+sized(tooLongGroup)+"\n")

	if text, stderr, _ := runHere("decode", "-v", path); !strings.Contains(text, "unread = c0ffee") {
		t.Errorf("the unread bytes are missing:\n%s%s", text, stderr)
	}
}

func TestPastedMessageIsPrintedWhole(t *testing.T) {
	path := filepath.Join(t.TempDir(), "request.hex")
	clitest.WriteFile(t, path, sized(alterConfigs("ssl.key.password", password)))

	if text, stderr, _ := runHere("decode", path); !hasPassword(text) {
		t.Errorf("the password is missing:\n%s%s", text, stderr)
	}
}
