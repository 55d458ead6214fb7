package kapi

import (
	"context"
	"errors"
	"fmt"
	"reflect"
	"slices"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kerror"
	"github.com/kgen-go/kgen/kreflect"
	"github.com/kgen-go/kgen/kwire"
)

// asksAll contains the requests that each broker answers only for itself.
var asksAll = map[kafka.Key]bool{kafka.KeyListGroups: true, kafka.KeyListTransactions: true, kafka.KeyDescribeLogDirs: true}

// AskAll sends a request to every broker at the same time and returns the
// responses by node id. Use it for DescribeLogDirs, because [Ask] joins the
// responses and these do not contain the broker that has the directories.
//
// For each broker, AskAll retries and returns errors like Ask. If some brokers
// fail, it returns the responses of the others, and an error that contains the
// node id and the error of each broker that has failed.
func AskAll[R kwire.Message](ctx context.Context, c *Cluster, req Request[R]) (map[int32]R, error) {
	answers, err := c.askAll(ctx, req, req.NewResponse())
	all := make(map[int32]R, len(answers))
	for _, a := range answers {
		all[a.node] = a.resp.(R)
	}
	return all, err
}

// An answer is the response of one broker.
type answer struct {
	node int32 // or -1 if unknown
	addr string
	resp kwire.Message
}

// askAll is like AskAll for any type of message.
func (c *Cluster) askAll(ctx context.Context, req, resp kwire.Message) ([]answer, error) {
	brokers, err := c.lookUpBrokers(ctx) // always, because there may be a new one
	var answers []answer
	for _, b := range brokers {
		answers = append(answers, answer{node: b.NodeId, addr: address(b.Host, b.Port)})
	}
	if errors.Is(err, kwire.ErrUnsupportedVersion) {
		answers = []answer{{node: -1}} // a test server without Metadata is the only broker
	} else if err != nil {
		return nil, err
	}
	err = together(len(answers), func(i int) error {
		a := &answers[i]
		err := c.retry(ctx, notRetried, func() error {
			var conn *Conn
			var err error
			if a.node < 0 {
				conn, err = c.takeAny(ctx)
			} else {
				conn, err = c.takeBroker(ctx, a.node)
			}
			if err == nil {
				a.resp, err = conn.call(ctx, req, newLike(resp))
			}
			return err
		})
		if err != nil {
			return fmt.Errorf("broker %d: %w", a.node, err)
		}
		return nil
	})
	return slices.DeleteFunc(answers, func(a answer) bool { return a.resp == nil }), err
}

// joinAnswers joins the lists in the responses of several brokers. The other
// fields are those of the first response with an error code, or of the first one.
func joinAnswers(answers []answer) kwire.Message {
	if len(answers) == 0 {
		return nil
	}
	first := max(0, slices.IndexFunc(answers, func(a answer) bool {
		code, _ := kreflect.ErrorCode(a.resp)
		return code != kerror.None
	}))
	joined := reflect.ValueOf(answers[first].resp).Elem()
	seen := map[string]bool{answers[first].addr: true} // a test server can have several node ids
	for _, a := range answers {
		if seen[a.addr] {
			continue
		}
		seen[a.addr] = true
		for f := range joined.NumField() {
			if list := joined.Field(f); list.Kind() == reflect.Slice {
				list.Set(reflect.AppendSlice(list, reflect.ValueOf(a.resp).Elem().Field(f)))
			}
		}
	}
	return answers[first].resp
}
