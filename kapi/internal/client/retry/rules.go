package retry

import (
	"errors"
	"strings"

	"github.com/kgen-go/kgen/kapi/internal/shared/apis"
	"github.com/kgen-go/kgen/kapi/internal/shared/byname"
	"github.com/kgen-go/kgen/kapi/internal/shared/errcodes"
	"github.com/kgen-go/kgen/kapi/internal/shared/fault"
	"github.com/kgen-go/kgen/kerror"
	"github.com/kgen-go/kgen/kreflect"
	"github.com/kgen-go/kgen/kwire"
)

// This file decides whether Ask resends a request. A read is resent after any temporary error.
// A change is resent only if it was never sent, if the broker rejected it and reports no part as
// done, or if it timed out and is harmless to repeat. A rejection is no proof that the change
// was not applied; see kapi.Ask. A private API can report a part as done in any way, so only a
// request that has reached the wrong node counts as rejected. For example:
//
//	request       result                        decision
//	ListOffsets   REQUEST_TIMED_OUT             Full: it only reads
//	CreateTopics  NOT_CONTROLLER                Full: the broker rejected it
//	CreateTopics  REQUEST_TIMED_OUT             None: the topic may exist by now
//	OffsetCommit  REQUEST_TIMED_OUT             Extra: a second commit does no harm
//	Metadata      a partition without a leader  Brief: an election may be under way

// IsTemporary reports whether an attempt that got no usable response is worth repeating.
// Such errors come from a lookup or a dial, before the request is sent.
func IsTemporary(err error) bool {
	if errors.Is(err, fault.ErrMalformed) {
		return false // whatever its code, the request may have been executed
	}
	return fault.IsAny(err, fault.ErrNoBrokers, fault.ErrMisrouted, fault.ErrUnreachable) || classify(fault.Code(err)) != final
}

// A codeClass says what an error code implies for a retry.
type codeClass uint8

const (
	final      codeClass = iota // a retry would fail the same way
	rejected                    // temporary, and the broker rejected the request
	uncertain                   // temporary, but the request may have taken effect
	leaderless                  // answers the request, but often ends with the next election
	numCodeClasses
)

func classify(code kerror.Code) codeClass {
	switch code {
	case kerror.NotController, kerror.ThrottlingQuotaExceeded,
		kerror.NotCoordinator, kerror.CoordinatorNotAvailable, kerror.CoordinatorLoadInProgress,
		kerror.NotLeaderOrFollower, kerror.LeaderNotAvailable, kerror.NotEnoughReplicas,
		kerror.ConcurrentTransactions, kerror.RebootstrapRequired:
		return rejected
	case kerror.PreferredLeaderNotAvailable, kerror.EligibleLeadersNotAvailable:
		return leaderless
	case kerror.UnknownTopicOrPartition, kerror.UnknownTopicId, kerror.FencedLeaderEpoch, kerror.ElectionNotNeeded:
		return final // Kafka calls these retriable, but they answer the request
	}

	if code.Retriable() {
		return uncertain
	}
	return final
}

// After returns how Ask resends req after resp, which contains an error code.
func After(a *apis.API, req, resp kwire.Message) Kind {
	if !a.IsKafkas() && !isFromWrongNode(resp) {
		return None
	}

	var seen [numCodeClasses]bool
	timedOut := false
	for e := range kreflect.Errors(resp) {
		timedOut = timedOut || e.Code == kerror.RequestTimedOut
		switch {
		case describesClusterState(a, e.Path):
			awaitsElection := a.AwaitsLeaders && classify(e.Code) != final
			seen[leaderless] = seen[leaderless] || awaitsElection
		case a.Target == apis.PartitionLeader && e.Code == kerror.UnknownTopicOrPartition:
			seen[rejected] = true // the next lookup decides whether the partition exists
		case !a.ReadOnly && e.Code == kerror.UnknownServerError:
			return None // the outcome is unknown
		case a.Periodic && e.Code == kerror.ThrottlingQuotaExceeded:
			return None // another broker would accept the request, although it is too early
		default:
			seen[classify(e.Code)] = true
		}
	}

	temporary := seen[rejected] || seen[uncertain]
	noEffect := a.ReadOnly || (!seen[uncertain] && errcodes.TallyOf(resp).Succeeded == 0)
	switch {
	case temporary && noEffect:
		return Full
	case timedOut && a.Repeatable != nil && a.Repeatable(byname.Body(req)):
		return Extra
	case seen[leaderless] && noEffect:
		return Brief
	}
	return None
}

// isFromWrongNode reports whether the top-level code of resp says that its sender is not, or not yet, in charge of the request.
func isFromWrongNode(resp kwire.Message) bool {
	switch code, _ := kreflect.ErrorCode(resp); code {
	case kerror.NotController, kerror.NotCoordinator, kerror.CoordinatorNotAvailable, kerror.CoordinatorLoadInProgress:
		return true
	}
	return false
}

// describesClusterState reports whether the error code at path is part of what the request asked
// for, rather than a failure of the request. That depends on the number of lists around it. In
// Metadata, Topics[0].ErrorCode is a failure, but Topics[0].Partitions[3].ErrorCode only
// describes that partition.
func describesClusterState(a *apis.API, path string) bool {
	return a.StateDepth > 0 && strings.Count(path, "[") >= a.StateDepth
}
