package kreflect_test

import (
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kerror"
	"github.com/kgen-go/kgen/kreflect"
	"github.com/kgen-go/kgen/kwire"
)

// backupResponse is from a user's own schema. Only DiskErrorCode has a string that is named after it.
type backupResponse struct {
	kafka.HeartbeatResponse
	ErrorCode, DiskErrorCode, LockErrorCode, ListErrorCode, RawErrorCode kerror.Code

	ErrorMessage, DiskErrorMessage string
	ListErrorMessage               []string
	RawErrorMessage                []byte
	UnknownTags                    kwire.Tags
}

func (*backupResponse) SchemaFacts() string {
	return "Backup: ErrorCode int16 0+; DiskErrorCode int16 0+; LockErrorCode int16 0+" +
		"; ListErrorCode int16 0+; RawErrorCode int16 0+" +
		"; ErrorMessage string 0+; DiskErrorMessage string 1+; ListErrorMessage []string 0+; RawErrorMessage bytes 0+"
}

func TestMessageOfEachErrorCode(t *testing.T) {
	const code = kerror.InvalidRequest
	failedTwice := func(acknowledgeMessage kwire.NullString) kwire.Message {
		resp := kafka.NewShareFetchResponse()
		p := kwire.Add(&kwire.Add(&resp.Responses).Partitions)
		p.ErrorCode, p.ErrorMessage = code, kwire.StringOf("fetch")
		p.AcknowledgeErrorCode, p.AcknowledgeErrorMessage = code, acknowledgeMessage
		return resp
	}

	for name, test := range map[string]struct {
		resp kwire.Message
		want []string
	}{
		"acknowledgement with a message": {
			resp: failedTwice(kwire.StringOf("acknowledge")),
			want: []string{"fetch", "acknowledge"},
		},
		"acknowledgement without a message": {
			resp: failedTwice(kwire.NullString{}),
			want: []string{"fetch", ""},
		},
		"own message": {
			resp: &backupResponse{DiskErrorCode: code, ErrorMessage: "shared", DiskErrorMessage: "own"},
			want: []string{"own"},
		},
		"own message is not set": {
			resp: &backupResponse{DiskErrorCode: code, ErrorMessage: "shared"},
			want: []string{"shared"},
		},
		"no own field": {
			resp: &backupResponse{ErrorCode: code, LockErrorCode: code, ErrorMessage: "shared"},
			want: []string{"shared", "shared"},
		},
		"own fields are not strings": {
			resp: &backupResponse{ErrorCode: code, ListErrorCode: code, RawErrorCode: code, ErrorMessage: "shared"},
			want: []string{"shared", "shared", "shared"},
		},
	} {
		t.Run(name, func(t *testing.T) {
			var got []string
			for e := range kreflect.Errors(test.resp) {
				got = append(got, e.Message)
			}

			if diff := cmp.Diff(test.want, got); diff != "" {
				t.Errorf("messages (-want +got):\n%s", diff)
			}
		})
	}
}

func TestErrorsYieldsResultInBothFormsOnce(t *testing.T) {
	const denied, loading = kerror.TopicAuthorizationFailed, kerror.CoordinatorLoadInProgress
	offsets := func(legacy kerror.Code, listed ...kerror.Code) kwire.Message {
		resp := kafka.NewOffsetFetchResponse()
		kwire.Add(&kwire.Add(&resp.Topics).Partitions).ErrorCode = legacy
		for _, code := range listed {
			group := kwire.Add(&resp.Groups)
			kwire.Add(&kwire.Add(&group.Topics).Partitions).ErrorCode = code
		}
		return resp
	}
	const inLegacy, inList = "Topics[0].Partitions[0].ErrorCode", "Groups[0].Topics[0].Partitions[0].ErrorCode"

	for name, test := range map[string]struct {
		resp kwire.Message
		want []string
	}{
		"partition":         {offsets(denied, denied), []string{inList}},
		"only legacy":       {offsets(denied), []string{inLegacy}},
		"success in list":   {offsets(denied, kerror.None), []string{inLegacy}},
		"different failure": {offsets(denied, loading), []string{inLegacy, inList}},
		"several results":   {offsets(denied, denied, kerror.None), []string{inLegacy, inList}},
		"coordinator": {
			&kafka.FindCoordinatorResponse{ErrorCode: loading, Coordinators: []kafka.FindCoordinatorResponseCoordinator{{ErrorCode: loading}}},
			[]string{"Coordinators[0].ErrorCode"},
		},
		"one version has both codes": {
			&kafka.LeaveGroupResponse{ErrorCode: loading, Members: []kafka.LeaveGroupResponseMemberResponse{{ErrorCode: loading}}},
			[]string{"ErrorCode", "Members[0].ErrorCode"},
		},
	} {
		t.Run(name, func(t *testing.T) {
			var got []string
			for e := range kreflect.Errors(test.resp) {
				got = append(got, e.Path)
			}

			if diff := cmp.Diff(test.want, got); diff != "" {
				t.Errorf("paths (-want +got):\n%s", diff)
			}
		})
	}
}
