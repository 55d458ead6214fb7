package defaults

import (
	"fmt"
	"reflect"
	"time"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kenum"
	"github.com/kgen-go/kgen/kerror"
	"github.com/kgen-go/kgen/kwire"
)

var securityTrials = map[string]trial{
	"DescribeAclsRequest.PatternTypeFilter":  describeMisses("PatternTypeFilter"),
	"DescribeAclsRequest.ResourceNameFilter": describeMisses("ResourceNameFilter"),
	"DescribeAclsRequest.PrincipalFilter":    describeMisses("PrincipalFilter"),
	"DescribeAclsRequest.HostFilter":         describeMisses("HostFilter"),

	"DeleteAclsRequest.Filters.PatternTypeFilter":  deleteMisses("PatternTypeFilter"),
	"DeleteAclsRequest.Filters.ResourceNameFilter": deleteMisses("ResourceNameFilter"),
	"DeleteAclsRequest.Filters.PrincipalFilter":    deleteMisses("PrincipalFilter"),
	"DeleteAclsRequest.Filters.HostFilter":         deleteMisses("HostFilter"),

	"CreateAclsRequest.Creations.ResourceType":     createHangsUp("ResourceType"),
	"CreateAclsRequest.Creations.Operation":        createHangsUp("Operation"),
	"CreateAclsRequest.Creations.PermissionType":   createHangsUp("PermissionType"),
	"DescribeAclsRequest.ResourceTypeFilter":       describeHangsUp("ResourceTypeFilter"),
	"DescribeAclsRequest.Operation":                describeHangsUp("Operation"),
	"DescribeAclsRequest.PermissionType":           describeHangsUp("PermissionType"),
	"DeleteAclsRequest.Filters.ResourceTypeFilter": deleteHangsUp("ResourceTypeFilter"),
	"DeleteAclsRequest.Filters.Operation":          deleteHangsUp("Operation"),
	"DeleteAclsRequest.Filters.PermissionType":     deleteHangsUp("PermissionType"),

	"CreateDelegationTokenRequest.OwnerPrincipalType": fails(kerror.DelegationTokenOwnerMismatch, renewAsOwner),
	"DescribeDelegationTokenRequest.Owners":           omits(describeTokens),
	"ExpireDelegationTokenRequest.ExpiryTimePeriodMs": {expireToken, "the token has expired", "the token is valid"},
}

// newCreateACL returns a request for the client's ACL, which is prefixed.
func (c *client) newCreateACL() *kafka.CreateAclsRequest {
	return &kafka.CreateAclsRequest{Creations: []kafka.CreateAclsRequestAclCreation{{
		ResourceType:        int8(kenum.ResourceTypeTopic),
		ResourceName:        c.name,
		ResourcePatternType: int8(kenum.PatternTypePrefixed),
		Principal:           "User:" + c.name,
		Host:                "*",
		Operation:           int8(kenum.ACLOperationRead),
		PermissionType:      int8(kenum.ACLPermissionAllow),
	}}}
}

// newDescribeACL returns a request that matches the client's ACL and no other.
func (c *client) newDescribeACL() *kafka.DescribeAclsRequest {
	return &kafka.DescribeAclsRequest{
		ResourceTypeFilter: int8(kenum.ResourceTypeAny),
		ResourceNameFilter: kwire.StringOf(c.name),
		PatternTypeFilter:  int8(kenum.PatternTypeAny),
		PrincipalFilter:    kwire.StringOf("User:" + c.name),
		HostFilter:         kwire.NullString{},
		Operation:          int8(kenum.ACLOperationAny),
		PermissionType:     int8(kenum.ACLPermissionAny),
	}
}

// newDeleteACL returns a request with the same filter as newDescribeACL.
func (c *client) newDeleteACL() *kafka.DeleteAclsRequest {
	filter := kafka.DeleteAclsRequestFilter(*c.newDescribeACL())
	return &kafka.DeleteAclsRequest{Filters: []kafka.DeleteAclsRequestFilter{filter}}
}

// unset resets a field of the struct that s points to, to its default.
func unset[S any, P interface {
	*S
	SetDefaults()
}](s P, field string) {
	fresh := P(new(S))
	fresh.SetDefaults()
	reflect.ValueOf(s).Elem().FieldByName(field).Set(reflect.ValueOf(fresh).Elem().FieldByName(field))
}

func describeMisses(field string) trial {
	return omits(func(c *client, set bool) bool {
		call(c, c.newCreateACL())
		req := c.newDescribeACL()
		c.until("the broker knows the ACL", func() bool { return len(call(c, req).Resources) > 0 })

		if !set {
			unset(req, field)
		}
		return len(call(c, req).Resources) > 0
	})
}

func deleteMisses(field string) trial {
	run := func(c *client, set bool) string {
		call(c, c.newCreateACL())
		req := c.newDeleteACL()
		if !set {
			unset(&req.Filters[0], field)
		}
		call(c, req)

		// A second deletion asks the controller, which cannot lag as a broker can.
		return fmt.Sprintf("%d ACLs remain", len(call(c, c.newDeleteACL()).FilterResults[0].MatchingAcls))
	}
	return trial{run: run, harmful: "1 ACLs remain", control: "0 ACLs remain"}
}

func createHangsUp(field string) trial {
	run := func(c *client, set bool) string {
		req := c.newCreateACL()
		if !set {
			unset(&req.Creations[0], field)
		}
		return codeOrHangUp(c, req)
	}
	return trial{run: run, harmful: hangsUp, control: kerror.None.String()}
}

func describeHangsUp(field string) trial {
	run := func(c *client, set bool) string {
		req := c.newDescribeACL()
		if !set {
			unset(req, field)
		}
		return codeOrHangUp(c, req)
	}
	return trial{run: run, harmful: hangsUp, control: kerror.None.String()}
}

func deleteHangsUp(field string) trial {
	run := func(c *client, set bool) string {
		req := c.newDeleteACL()
		if !set {
			unset(&req.Filters[0], field)
		}
		return codeOrHangUp(c, req)
	}
	return trial{run: run, harmful: hangsUp, control: kerror.None.String()}
}

// newToken creates a delegation token, and waits until the broker and the controller know it.
func (c *client) newToken() (hmac []byte) {
	c.t.Helper()
	create := kafka.NewCreateDelegationTokenRequest()
	create.OwnerPrincipalType, create.OwnerPrincipalName = kwire.NullString{}, kwire.NullString{}
	token := call(c, create)

	c.until("the broker knows the token", func() bool {
		for _, known := range call(c, &kafka.DescribeDelegationTokenRequest{Owners: nil}).Tokens {
			if known.TokenId == token.TokenId {
				return true
			}
		}
		return false
	})

	check(c.t, c.renewOnceKnown(token.Hmac).ErrorCode.Err())
	return token.Hmac
}

// newTokenForSelf returns a request that names the client's own user as the owner, and in
// which OwnerPrincipalType has its default.
func newTokenForSelf() *kafka.CreateDelegationTokenRequest {
	req := kafka.NewCreateDelegationTokenRequest()
	req.OwnerPrincipalName = kwire.StringOf("alice")
	return req
}

// renewOnceKnown tries to renew a token, as soon as the controller knows it.
func (c *client) renewOnceKnown(hmac []byte) (resp *kafka.RenewDelegationTokenResponse) {
	c.t.Helper()
	req := &kafka.RenewDelegationTokenRequest{Hmac: hmac, RenewPeriodMs: int64(ampleMs)}
	c.until("the controller knows the token", func() bool {
		resp = send(c, req)
		return resp.ErrorCode != kerror.DelegationTokenNotFound
	})
	return resp
}

func renewAsOwner(c *client, set bool) kwire.Message {
	req := newTokenForSelf()
	if set {
		req.OwnerPrincipalType = kwire.StringOf("User")
	}
	return c.renewOnceKnown(call(c, req).Hmac)
}

func describeTokens(c *client, set bool) bool {
	c.newToken()
	req := kafka.NewDescribeDelegationTokenRequest()
	if set {
		req.Owners = nil
	}
	return len(call(c, req).Tokens) > 0
}

func expireToken(c *client, set bool) string {
	req := kafka.NewExpireDelegationTokenRequest()
	req.Hmac = c.newToken()
	if set {
		req.ExpiryTimePeriodMs = int64(ampleMs)
	}

	// The broker runs on this machine, so it has the same clock.
	if expiry := call(c, req).ExpiryTimestampMs; expiry <= time.Now().UnixMilli() {
		return "the token has expired"
	}
	return "the token is valid"
}
