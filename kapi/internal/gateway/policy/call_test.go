package policy

import (
	"errors"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi/internal/shared/apis"
	"github.com/kgen-go/kgen/kerror"
	"github.com/kgen-go/kgen/kreflect"
	"github.com/kgen-go/kgen/kwire"
)

// allButSecret hides two names.
func allButSecret(_ kreflect.Entity, name string) bool {
	return name != "secret" && name != "top_secret"
}

func newCall(scope Scope, key kafka.Key, version int16) *Call {
	return &Call{Scope: scope, Session: new(FetchSession), Key: key, Version: version, MaxNames: 3}
}

func TestPrefixOf(t *testing.T) {
	for tenant, want := range map[string]string{"Red-9": "Red-9.", "": "", "a.b": "", "a_b": "", "a b": "", "é": ""} {
		if got, err := PrefixOf(tenant); got != want || (err != nil) != (want == "") {
			t.Errorf("PrefixOf(%q) = %q, %v, want %q", tenant, got, err, want)
		}
	}
}

func TestScope(t *testing.T) {
	open, red := Scope{Allow: allButSecret}, Scope{Prefix: "red.", Allow: allButSecret}
	for name, test := range map[string]struct {
		scope          Scope
		kind           kreflect.Entity
		atBroker, want string // want is empty for a hidden name
	}{
		"allowed":                      {open, kreflect.TopicName, "orders", "orders"},
		"denied":                       {open, kreflect.GroupID, "secret", ""},
		"internal topic":               {open, kreflect.TopicName, "__consumer_offsets", ""},
		"group with such a name":       {open, kreflect.GroupID, "__consumer_offsets", "__consumer_offsets"},
		"tenant's topic of that name":  {red, kreflect.TopicName, "red.__consumer_offsets", "__consumer_offsets"},
		"another tenant's":             {red, kreflect.TopicName, "reddish.orders", ""},
		"judged without its prefix":    {red, kreflect.TopicName, "red.secret", ""},
		"only the prefix":              {red, kreflect.TopicName, "red.", ""},
		"invalid without the prefix":   {red, kreflect.TopicName, "red...", ""},
		"only the first prefix counts": {red, kreflect.TopicName, "red.red.a", "red.a"},
	} {
		t.Run(name, func(t *testing.T) {
			got, keep := test.scope.toClient(test.kind, test.atBroker)

			if keep != (test.want != "") || keep && got != test.want {
				t.Errorf("got %q and %t, want %q", got, keep, test.want)
			}
		})
	}
}

func TestToBroker(t *testing.T) {
	for name, test := range map[string]struct {
		groups, want []string
		err          error
	}{
		"as many as it may have": {groups: []string{"a", "b", "c"}, want: []string{"red.a", "red.b", "red.c"}},
		"one more":               {groups: []string{"a", "b", "c", "d"}, err: errTooManyNames},
		"one is denied":          {groups: []string{"a", "secret", "b"}, err: kerror.GroupAuthorizationFailed.Err()},
	} {
		t.Run(name, func(t *testing.T) {
			call := newCall(Scope{Prefix: "red.", Allow: allButSecret}, kafka.KeyDeleteGroups, 2)

			inner, err := call.ToBroker(new(kafka.RequestHeader), &kafka.DeleteGroupsRequest{GroupsNames: test.groups})

			if !errors.Is(err, test.err) {
				t.Fatalf("got the error %v, want %v", err, test.err)
			}
			if err != nil {
				return
			}
			if diff := cmp.Diff(test.want, inner.(*kafka.DeleteGroupsRequest).GroupsNames); diff != "" {
				t.Errorf("(-want +got):\n%s", diff)
			}
		})
	}
}

func TestFetchSession(t *testing.T) {
	const refused = -1
	for name, test := range map[string]struct {
		topic     string // in an earlier response, which starts session 7; empty for no response
		id, epoch int32
		want      int32 // the ID that the broker gets
	}{
		"no session":                   {"", 0, 0, 0},
		"that of another connection":   {"", 7, 1, refused},
		"its own":                      {"orders", 7, 1, 7},
		"closing its own":              {"orders", 7, -1, 7},
		"another":                      {"orders", 8, 1, refused},
		"replacing another":            {"orders", 8, 0, 0},
		"closing another":              {"orders", 8, -1, 0},
		"its own, with a hidden topic": {"secret", 7, 1, refused},
	} {
		t.Run(name, func(t *testing.T) {
			call, req := newCall(Scope{Allow: allButSecret}, kafka.KeyFetch, 12), kafka.NewFetchRequest()
			if test.topic != "" {
				call.ToBroker(new(kafka.RequestHeader), req)
				call.ToClient(&kafka.FetchResponse{SessionId: 7, Responses: []kafka.FetchResponseFetchableTopicResponse{{Topic: test.topic}}})
			}
			req.SessionId, req.SessionEpoch = test.id, test.epoch

			inner, err := call.ToBroker(new(kafka.RequestHeader), req)

			got := int32(refused)
			if !errors.Is(err, kerror.FetchSessionIdNotFound.Err()) {
				got = inner.(*kafka.FetchRequest).SessionId
			}
			if got != test.want {
				t.Errorf("got session %d, want %d", got, test.want)
			}
		})
	}
}

func TestExcess(t *testing.T) {
	configs := func(types ...int8) kwire.Message {
		req := new(kafka.DescribeConfigsRequest)
		for _, t := range types {
			req.Resources = append(req.Resources, kafka.DescribeConfigsRequestResource{ResourceType: t})
		}
		return req
	}
	for name, test := range map[string]struct {
		req  kwire.Message
		want kerror.Code
	}{
		"consumer":                   {&kafka.FetchRequest{ReplicaId: -1}, kerror.None},
		"replica 0":                  {&kafka.FetchRequest{ReplicaId: 0}, kerror.ClusterAuthorizationFailed},
		"coordinator of transaction": {&kafka.FindCoordinatorRequest{KeyType: 1}, kerror.None},
		"coordinator of share state": {&kafka.FindCoordinatorRequest{KeyType: 2}, kerror.ClusterAuthorizationFailed},
		"empty pattern":              {&kafka.ConsumerGroupHeartbeatRequest{SubscribedTopicRegex: kwire.StringOf("")}, kerror.None},
		"pattern":                    {&kafka.ConsumerGroupHeartbeatRequest{SubscribedTopicRegex: kwire.StringOf(".")}, kerror.InvalidRegularExpression},
		"configurations of topics":   {configs(2, 2), kerror.None},
		"and of a group":             {configs(2, 32, 2), kerror.ClusterAuthorizationFailed},
	} {
		t.Run(name, func(t *testing.T) {
			if err := Excess(kafka.Key(test.req.Info().APIKey), test.req); !errors.Is(err, test.want.Err()) {
				t.Errorf("got %v, want %v", err, test.want)
			}
		})
	}
}

func TestOtherAPIsLeaveTheFetchSession(t *testing.T) {
	call := newCall(Scope{Prefix: "red."}, kafka.KeyHeartbeat, 4)
	call.Session.id = 7

	call.ToBroker(new(kafka.RequestHeader), kafka.NewHeartbeatRequest())
	call.ToClient(kafka.NewHeartbeatResponse())

	if call.Session.id != 7 {
		t.Errorf("the connection has the session %d, want 7", call.Session.id)
	}
}

// The handler may share its response.
func TestUnknownTagsAreDroppedFromACopyUnlessTheAPIIsPrivate(t *testing.T) {
	for key, keepsTags := range map[kafka.Key]bool{kafka.KeyHeartbeat: false, apis.PrivateKey: true} {
		call, req, whole := newCall(Scope{Allow: allButSecret}, key, 4), &kafka.HeartbeatRequest{GroupId: "g"}, kafka.NewHeartbeatResponse()
		req.UnknownTags.Set(100, []byte("x"))
		whole.UnknownTags.Set(100, []byte("x"))

		call.ToBroker(new(kafka.RequestHeader), req)
		resp, _ := call.ToClient(whole)

		got := []bool{!req.UnknownTags.IsEmpty(), !resp.(*kafka.HeartbeatResponse).UnknownTags.IsEmpty(), !whole.UnknownTags.IsEmpty()}
		if diff := cmp.Diff([]bool{keepsTags, keepsTags, true}, got); diff != "" {
			t.Errorf("key %d: the request, the response and its original have the tag (-want +got):\n%s", key, diff)
		}
	}
}

func TestAllowIsAskedOnceAboutEachName(t *testing.T) {
	asked := 0
	call := newCall(Scope{Allow: func(kreflect.Entity, string) bool { asked++; return asked == 1 }}, kafka.KeyDeleteGroups, 2)

	_, err := call.ToBroker(new(kafka.RequestHeader), &kafka.DeleteGroupsRequest{GroupsNames: []string{"a", "a"}})
	resp, _ := call.ToClient(&kafka.DeleteGroupsResponse{Results: []kafka.DeleteGroupsResponseDeletableGroupResult{{GroupId: "a"}}})

	if results := resp.(*kafka.DeleteGroupsResponse).Results; err != nil || len(results) != 1 || asked != 1 {
		t.Errorf("got %v and %v after %d calls of Allow", results, err, asked)
	}
}

func TestAssignmentLosesOnlyTheTopicsOfOtherTenants(t *testing.T) {
	assignmentOf := func(topics ...string) []byte {
		var assignment kafka.ConsumerProtocolAssignment
		for _, topic := range topics {
			kwire.Add(&assignment.AssignedPartitions).Topic = topic
		}
		data, _ := kwire.AppendVersioned(nil, &assignment, 0)
		return data
	}
	call := newCall(Scope{Prefix: "red.", Allow: allButSecret}, kafka.KeySyncGroup, 3)

	call.ToBroker(new(kafka.RequestHeader), kafka.NewSyncGroupRequest())
	resp, err := call.ToClient(&kafka.SyncGroupResponse{Assignment: assignmentOf("red.orders", "blue.plans", "red.secret")})

	if diff := cmp.Diff(&kafka.SyncGroupResponse{Assignment: assignmentOf("orders", "secret")}, resp); diff != "" || err != nil {
		t.Errorf("got %v, and this response (-want +got):\n%s", err, diff)
	}
}

func TestFetchWithDeniedTopicHasNoSession(t *testing.T) {
	for epoch, want := range map[int32]kerror.Code{-1: kerror.None, 0: kerror.None, 1: kerror.FetchSessionIdNotFound} {
		call := newCall(Scope{Allow: allButSecret}, kafka.KeyFetch, 12)
		call.Session.id = 7
		req := &kafka.FetchRequest{SessionId: 7, SessionEpoch: epoch, Topics: []kafka.FetchRequestTopic{{Topic: "secret"}}}

		inner, err := call.ToBroker(new(kafka.RequestHeader), req)

		if !errors.Is(err, want.Err()) || err == nil && inner.(*kafka.FetchRequest).SessionEpoch != -1 {
			t.Errorf("epoch %d: got %v and %v, want %v", epoch, inner, err, want)
		}
	}
}

func TestDescriptionOfAGroupHasUserDataOnlyWithoutAllow(t *testing.T) {
	encode := func(userData []byte) []byte {
		data, _ := kwire.AppendVersioned(nil, &kafka.ConsumerProtocolSubscription{Topics: []string{"orders"}, UserData: userData}, 1)
		return data
	}
	for _, test := range []struct {
		scope Scope
		want  []byte
	}{{Scope{}, []byte("secret")}, {Scope{Allow: allButSecret}, nil}} {
		call, member := newCall(test.scope, kafka.KeyDescribeGroups, 5), kafka.DescribeGroupsResponseDescribedGroupMember{MemberMetadata: encode([]byte("secret"))}
		whole := &kafka.DescribeGroupsResponse{Groups: []kafka.DescribeGroupsResponseDescribedGroup{
			{ProtocolType: "consumer", Members: []kafka.DescribeGroupsResponseDescribedGroupMember{member}},
		}}

		call.ToBroker(new(kafka.RequestHeader), kafka.NewDescribeGroupsRequest())
		resp, _ := call.ToClient(whole)

		got := [][]byte{resp.(*kafka.DescribeGroupsResponse).Groups[0].Members[0].MemberMetadata, whole.Groups[0].Members[0].MemberMetadata}
		if diff := cmp.Diff([][]byte{encode(test.want), encode([]byte("secret"))}, got); diff != "" {
			t.Errorf("the data in the response and its original (-want +got):\n%s", diff)
		}
	}
}

func TestVerdictOnOneKindOfNameHoldsForNoOther(t *testing.T) {
	scope := Scope{Allow: func(kind kreflect.Entity, _ string) bool { return kind == kreflect.GroupID }}.withLastingVerdicts()

	var got []bool
	for _, kind := range []kreflect.Entity{kreflect.GroupID, kreflect.TopicName, kreflect.TransactionalID, kreflect.GroupID} {
		got = append(got, scope.has(kind, "orders"))
	}

	if diff := cmp.Diff([]bool{true, false, false, true}, got); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
}
