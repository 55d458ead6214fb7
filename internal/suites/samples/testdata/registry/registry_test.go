package wire

import (
	"errors"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kgen-go/kgen/kwire"
)

func TestKeys(t *testing.T) {
	var names []string
	for _, key := range append(Keys(), 999) {
		names = append(names, key.String())
	}

	expect(t, Keys(), []Key{4, 36, 60})
	expect(t, names, []string{"LeaderAndIsr", "SaslAuthenticate", "DescribeCluster", "unknown(999)"})
}

func TestRequestInfo(t *testing.T) {
	for key, want := range map[int16]string{4: "", 36: "SaslAuthenticateRequest", 60: "DescribeClusterRequest", 999: ""} {
		info, found := RequestInfo(key)

		expect(t, info.Name, want)
		expect(t, found, want != "")
	}
}

func TestConstructorsSetDefaults(t *testing.T) {
	request := &DescribeClusterRequest{EndpointType: 1}
	response := &DescribeClusterResponse{EndpointType: 1, ControllerId: -1, ClusterAuthorizedOperations: -1 << 31}

	requestByKey, err := NewRequest(KeyDescribeCluster)
	expectError(t, err, nil)
	responseByKey, err := NewResponse(KeyDescribeCluster)
	expectError(t, err, nil)

	for _, got := range []kwire.Message{requestByKey, NewMessage("DescribeClusterRequest"), NewDescribeClusterRequest()} {
		expect[kwire.Message](t, got, request)
	}
	for _, got := range []kwire.Message{responseByKey, request.NewResponse(), NewDescribeClusterResponse()} {
		expect[kwire.Message](t, got, response)
	}
}

func TestConstructorsRefuseOtherKeys(t *testing.T) {
	for key, want := range map[Key]error{KeyLeaderAndIsr: kwire.ErrUnsupportedVersion, 999: kwire.ErrUnknownKey} {
		_, err := NewRequest(key)
		expectError(t, err, want)
		_, err = NewResponse(key)
		expectError(t, err, want)
	}

	expect(t, NewMessage("FetchRequest"), nil)
}

func expect[T any](t *testing.T, got, want T) {
	t.Helper()
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("-want +got:\n%s", diff)
	}
}

func expectError(t *testing.T, got, want error) {
	t.Helper()
	if !errors.Is(got, want) {
		t.Fatalf("got error %v, want %v", got, want)
	}
}
