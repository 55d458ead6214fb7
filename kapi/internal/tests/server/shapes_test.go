package server_test

import (
	"fmt"
	"math/rand/v2"
	"reflect"
	"slices"
	"testing"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi"
	"github.com/kgen-go/kgen/kapi/internal/fixtures/shapes"
	. "github.com/kgen-go/kgen/kapi/internal/tests/kapitest"
	"github.com/kgen-go/kgen/kerror"
	"github.com/kgen-go/kgen/kreflect"
	"github.com/kgen-go/kgen/kwire"
)

// Whatever the shape of a private response, one call of Ask stores no job twice, and takes no failure for a success.
func TestFailuresInEveryShape(t *testing.T) {
	jobs := []string{"a", "b", "c"}
	testShape(t, &shapes.SplitRequest{Jobs: jobs}, jobs)
	testShape(t, &shapes.BoxedRequest{Jobs: jobs}, jobs)
	testShape(t, &shapes.TaggedRequest{Jobs: jobs}, jobs)
	testShape(t, &shapes.StagedRequest{Jobs: jobs}, jobs)
	testShape(t, &shapes.TwinRequest{Jobs: jobs}, jobs)
	testShape(t, &shapes.LayeredRequest{Jobs: jobs}, jobs)
}

func testShape[Req kapi.Request[Resp], Resp kwire.Message](t *testing.T, req Req, jobs []string) {
	info := req.Info()
	for version := range info.Highest + 1 {
		RunInBubble(t, fmt.Sprint(info.Name, "_v", version), func(t *testing.T) {
			var call *randomCall
			s := &kapi.Server{Log: func(error) {}}
			defer s.Close()
			kapi.Handle(s, func(_ *Header, _ Req, resp Resp) error { return call.handle(jobs, resp) })
			limits := kapi.Versions{kafka.Key(info.APIKey): {Highest: version}}
			c := Must(kapi.Config{Addrs: []string{"memory:1"}, Dial: PipeTo(s), Limits: limits}.Connect(t.Context()))
			defer c.Close()

			for seed := range uint64(200) {
				call = &randomCall{random: rand.New(rand.NewPCG(seed, 0))}

				resp, err := kapi.Ask(t.Context(), c, req)

				hasEveryCode := version == info.Highest || info.APIKey == int16(shapes.KeyTwin)
				if fault := call.judge(resp, err, hasEveryCode); fault != "" {
					t.Fatalf("seed %d: %s\nstored: %v\nresponse: %v\nerror: %v", seed, fault, call.stored, kapi.Log(resp), err)
				}
			}
		})
	}
}

// A randomCall is what a handler does in one call of Ask.
type randomCall struct {
	random *rand.Rand
	stored []string // in all attempts

	// These describe the last attempt.
	failed   bool
	returned bool // an error
}

// handle can fail any job, or the request at any point. As Handle asks, it checks its role before it stores a job.
func (c *randomCall) handle(jobs []string, resp kwire.Message) error {
	c.failed, c.returned = true, true
	if c.random.IntN(8) == 0 {
		return kerror.NotCoordinator.Err()
	}

	codes := []kerror.Code{kerror.PolicyViolation, kerror.ThrottlingQuotaExceeded, kerror.NotLeaderOrFollower, kerror.NotCoordinator}
	hasFailedJob := false
	for _, job := range jobs {
		switch c.random.IntN(8) {
		case 0:
			return codes[c.random.IntN(3)].Err()
		case 1, 2, 3:
			hasFailedJob = true
			c.addResults(resp, job, codes[c.random.IntN(4)])
		default:
			c.stored = append(c.stored, job)
			c.addResults(resp, job, kerror.None)
		}
	}

	c.failed, c.returned = hasFailedJob, false
	return nil
}

// addResults adds the job to each list that is meant for it, and puts its code in one of the result's fields.
func (c *randomCall) addResults(resp kwire.Message, job string, code kerror.Code) {
	for _, f := range Must(kreflect.Of(resp)).Body.Fields {
		if !f.Array || f.GoName == "Stored" && code != kerror.None || f.GoName == "Failed" && code == kerror.None {
			continue
		}

		list := reflect.ValueOf(resp).Elem().FieldByName(f.GoName)
		list.Set(reflect.Append(list, reflect.Zero(list.Type().Elem())))
		list.Index(list.Len() - 1).FieldByName("Job").SetString(job)
		if paths := codePaths(f.Struct); code != kerror.None {
			SetCode(resp, f.GoName+"."+paths[c.random.IntN(len(paths))], code)
		}
	}
}

// judge returns what is wrong with the outcome of the call, or "".
func (c *randomCall) judge(resp kwire.Message, err error, hasEveryCode bool) string {
	body := reflect.ValueOf(resp).Elem()
	switch {
	case len(slices.Compact(slices.Sorted(slices.Values(c.stored)))) < len(c.stored):
		return "a job is stored twice"
	case c.failed != (err != nil):
		return "the error is not the handler's"
	case !body.IsValid() && hasEveryCode && !c.returned:
		return "a complete response is lost"
	case !body.IsValid():
		return ""
	}

	topCode, _ := kreflect.ErrorCode(resp)
	if topCode != kerror.None && hasEveryCode && !c.returned {
		return "a complete response fails as a whole"
	}
	for _, list := range body.Fields() {
		for i := 0; list.Kind() == reflect.Slice && i < list.Len(); i++ {
			result := list.Index(i)
			isStored, showsFailure := slices.Contains(c.stored, result.FieldByName("Job").String()), containsCode(result)
			switch {
			case c.returned && !showsFailure:
				return "a refused request has a successful result"
			case !c.returned && isStored && showsFailure:
				return "a stored job looks failed"
			case !isStored && !showsFailure && topCode == kerror.None:
				return "a failed job looks stored"
			}
		}
	}
	return ""
}

// containsCode reports whether v has a code other than None, at any depth.
func containsCode(v reflect.Value) (found bool) {
	switch v = reflect.Indirect(v); v.Kind() {
	case reflect.Int16:
		return !v.IsZero()
	case reflect.Slice:
		for _, element := range v.Seq2() {
			found = found || containsCode(element)
		}
	case reflect.Struct:
		for _, field := range v.Fields() {
			found = found || containsCode(field)
		}
	}
	return found
}

// Only the code of an item in a private API becomes UNKNOWN_SERVER_ERROR.
func TestOtherCodesThatTheVersionLacksStayRetriable(t *testing.T) {
	const code = kerror.CoordinatorLoadInProgress
	s := new(kapi.Server)
	kapi.Handle(s, func(_ *Header, _ *shapes.StagedRequest, resp *shapes.StagedResponse) error {
		resp.ErrorCode = code
		return nil
	})
	kapi.Handle(s, func(_ *Header, _ *kafka.AddPartitionsToTxnRequest, resp *kafka.AddPartitionsToTxnResponse) error {
		SetCode(resp, "ResultsByTransaction.TopicResults.ResultsByPartition.PartitionErrorCode", code)
		return nil
	})
	staged, added := new(shapes.StagedResponse), new(kafka.AddPartitionsToTxnResponse)

	WantError(t, answerInto(s, &shapes.StagedRequest{Jobs: []string{"a"}}, staged, 0), nil)
	WantError(t, answerInto(s, requestWithItems(kafka.KeyAddPartitionsToTxn, 3), added, 3), nil)

	WantError(t, kapi.Err(staged), code.Err())
	WantError(t, kapi.Err(added), code.Err())
}
