package gateway_test

import (
	"testing"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kapi"
	"github.com/kgen-go/kgen/kwire"
)

type (
	groupCount struct{ Groups int }

	addsField struct {
		kafka.DescribeGroupsRequest
		Note string
	}
	shadowsGroups struct {
		kafka.DescribeGroupsRequest
		Groups int
	}
	hasGroupsTwice struct {
		kafka.DescribeGroupsRequest
		groupCount
	}
	shadowsTags struct {
		kafka.DescribeGroupsRequest
		UnknownTags int
	}
	getsShadowedResults struct{ kafka.DescribeGroupsRequest }
	shadowsResults      struct {
		kafka.DescribeGroupsResponse
		Groups []string
	}
)

// Handle calls Info on a nil pointer, so it panics for a type that only inherits that method.
func (*addsField) Info() kwire.Info           { return new(kafka.DescribeGroupsRequest).Info() }
func (*shadowsGroups) Info() kwire.Info       { return new(kafka.DescribeGroupsRequest).Info() }
func (*hasGroupsTwice) Info() kwire.Info      { return new(kafka.DescribeGroupsRequest).Info() }
func (*shadowsTags) Info() kwire.Info         { return new(kafka.DescribeGroupsRequest).Info() }
func (*getsShadowedResults) Info() kwire.Info { return new(kafka.DescribeGroupsRequest).Info() }
func (*shadowsResults) Info() kwire.Info      { return new(kafka.DescribeGroupsResponse).Info() }

func (*getsShadowedResults) NewResponse() *shadowsResults { return new(shadowsResults) }

func handleAs[Req kapi.Request[Resp], Resp kwire.Message](s *kapi.Server) {
	kapi.Handle(s, func(*kapi.RequestHeader, Req, Resp) error { return nil })
}

func TestGatewayConfinesOnlyTypesThatShadowNoField(t *testing.T) {
	for name, test := range map[string]struct {
		register func(*kapi.Server)
		shadowed string
	}{
		"other_field": {handleAs[*addsField], ""},
		"request":     {handleAs[*shadowsGroups], "Groups"},
		"ambiguous":   {handleAs[*hasGroupsTwice], "Groups"},
		"tags":        {handleAs[*shadowsTags], "UnknownTags"},
		"response":    {handleAs[*getsShadowedResults], "Groups"},
	} {
		t.Run(name, func(t *testing.T) {
			r, resp := newGatewayRig(t), kafka.NewDescribeGroupsResponse()
			r.options.Tenant = tenantRed
			test.register(r.server)

			err := r.call(r.start().socket(), &kafka.DescribeGroupsRequest{Groups: []string{"blue.g"}}, resp, 5)

			if (err != nil) != (test.shadowed != "") {
				t.Fatalf("got %v and %v", kapi.Log(resp), err)
			}
			if err != nil {
				r.log.Want(t, "shadows the field "+test.shadowed)
			}
		})
	}
}
