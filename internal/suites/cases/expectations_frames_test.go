package cases

import (
	"encoding/hex"
	"fmt"
	"strings"
	"testing"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/internal/model/value"
	"github.com/kgen-go/kgen/internal/suites/vectors"
	"github.com/kgen-go/kgen/internal/testing/messages"
	"github.com/kgen-go/kgen/internal/testing/values"
	"github.com/kgen-go/kgen/kwire"
)

// A caseChecker checks the expectations of a case that do not need a program. It counts the
// checks.
type caseChecker struct {
	testing.TB
	c      Case
	checks int
}

func (f *caseChecker) check() {
	for _, frame := range f.c.Expectations.Frames {
		f.frame(frame)
	}
	f.headerVersions(kafka.NewRequest, f.c.Expectations.RequestHeaderVersions)
	f.headerVersions(kafka.NewResponse, f.c.Expectations.ResponseHeaderVersions)
	f.uuidText()

	f.schemaErrors()
	f.doubtfulFields()
	f.invalidFiles()
	f.unknownKeys()
	f.badHeaderVersions()
	f.reservedKeys()

	f.distinctTypes()
	f.sameOutput()
	f.lineEndings()
}

// frame checks that package kafka decodes a frame correctly.
func (f *caseChecker) frame(want Frame) {
	f.checks++
	b, err := hex.DecodeString(want.Hex)
	if err != nil {
		f.Fatal(err)
	}
	content, rest, err := kwire.SplitFrame(b)
	if err != nil || len(rest) > 0 {
		f.Fatalf("SplitFrame leaves %d bytes, %v", len(rest), err)
	}

	body := messages.New(want.Message)
	var correlationID int32
	headerVersion := body.Info().HeaderVersion(want.Version)
	if body.Info().Kind == kwire.KindRequest {
		var header *kafka.RequestHeader
		if header, body, err = kafka.DecodeRequest(content); err == nil {
			correlationID = header.CorrelationId
		}
	} else if header, headerErr := kafka.DecodeResponse(content, body, want.Version); headerErr == nil {
		correlationID = header.CorrelationId
	} else {
		err = headerErr
	}

	if want.Error != "" {
		if wrong := vectors.CheckError(err, want.Error, nil); wrong != "" {
			f.Errorf("%s: %s", want.Hex, wrong)
		}
		return
	}
	if err != nil {
		f.Fatal(err) // also if bytes are left over
	}

	if body.Info().Name != want.Message || headerVersion != want.HeaderVersion || correlationID != want.CorrelationID {
		f.Errorf("%s: got %s, header version %d, correlation id %d, want %+v",
			want.Hex, body.Info().Name, headerVersion, correlationID, want)
	}

	if want.Value == nil {
		return
	}
	s, err := value.FromPartialJSON(messages.Schema(want.Message), want.Value)
	if err != nil {
		f.Fatal(err)
	}
	for _, difference := range values.Compare(body, s) {
		f.Error(difference)
	}
}

// headerVersions checks the header versions of messages in package kafka. The
// keys of want have the form "key/version".
func (f *caseChecker) headerVersions(create func(kafka.Key) (kwire.Message, error), want map[string]int16) {
	for where, header := range want {
		f.checks++
		var key, version int16
		if _, err := fmt.Sscanf(where, "%d/%d", &key, &version); err != nil {
			f.Fatal(err)
		}

		m, err := create(kafka.Key(key))
		if err != nil {
			f.Errorf("%s: %v", where, err)
		} else if got := m.Info().HeaderVersion(version); got != header {
			f.Errorf("%s %s has header version %d, want %d", m.Info().Kind, where, got, header)
		}
	}
}

// uuidText checks that UUIDs are printed as in Kafka, in URL-safe base64, and
// that both forms can be parsed.
func (f *caseChecker) uuidText() {
	for dashed, text := range f.c.Expectations.UUIDText {
		f.checks++
		b, err := hex.DecodeString(strings.ReplaceAll(dashed, "-", ""))
		if err != nil {
			f.Fatal(err)
		}
		u := kwire.UUID(b)

		if got := u.String(); got != text {
			f.Errorf("%x prints as %s, want %s", b, got, text)
		}
		for _, form := range []string{dashed, text} {
			if got, err := kwire.ParseUUID(form); err != nil || got != u {
				f.Errorf("ParseUUID(%q) returns %x, %v, want %x", form, got[:], err, b)
			}
		}
	}
}
