package defaults

import (
	"fmt"

	"github.com/kgen-go/kgen/gen/kafka"
	"github.com/kgen-go/kgen/kenum"
	"github.com/kgen-go/kgen/kerror"
	"github.com/kgen-go/kgen/kwire"
)

var securityClaims = []claim{
	{
		name: "ScramTakesOneChangePerUser",
		quotes: []quote{
			{"AlterUserScramCredentialsRequest.Deletions", "gets DUPLICATE_RESOURCE, even with different mechanisms"},
			{"AlterUserScramCredentialsRequest.Upsertions", "a user can appear only once in the request"},
		},
		run:  changeBothMechanisms,
		want: "store both: DUPLICATE_RESOURCE, delete both: DUPLICATE_RESOURCE, one of each: DUPLICATE_RESOURCE",
	},
	{
		name: "NamedTokenOwnerNeedsType",
		quotes: []quote{
			{"CreateDelegationTokenRequest.OwnerPrincipalType", "ignored if OwnerPrincipalName is null or empty"},
			{"CreateDelegationTokenRequest.OwnerPrincipalType", "null fails"},
		},
		run:  createWithNullOwnerType,
		want: "with a name: UNKNOWN_SERVER_ERROR, with an empty name: NONE, with null: NONE",
	},
	{
		name: "EmptyOwnerTypeLocksOutOwner",
		quotes: []quote{
			{"CreateDelegationTokenRequest.OwnerPrincipalType", "a token that the named user cannot renew or expire"},
		},
		run:  manageWithEmptyOwnerType,
		want: "renew: DELEGATION_TOKEN_OWNER_MISMATCH, expire: DELEGATION_TOKEN_OWNER_MISMATCH",
	},
	{
		name: "AuthenticationSucceedsWithEmptyMessage",
		quotes: []quote{
			{"SaslAuthenticateResponse.ErrorMessage", "null or empty when there is none"},
		},
		run:  authenticationMessage,
		want: `""`,
	},
}

func changeBothMechanisms(c *client) string {
	type request = kafka.AlterUserScramCredentialsRequest
	var store, remove request
	for _, mechanism := range []kenum.ScramMechanism{kenum.ScramMechanismScramSha256, kenum.ScramMechanismScramSha512} {
		upsertion := kwire.Add(&store.Upsertions)
		upsertion.Name, upsertion.Mechanism, upsertion.Iterations = c.name, int8(mechanism), 4096
		upsertion.Salt, upsertion.SaltedPassword = []byte("salt"), []byte("password")
		deletion := kwire.Add(&remove.Deletions)
		deletion.Name, deletion.Mechanism = c.name, int8(mechanism)
	}
	mixed := request{Upsertions: store.Upsertions[:1], Deletions: remove.Deletions[1:]}

	// One request per mechanism succeeds.
	call(c, &request{Upsertions: store.Upsertions[:1]})
	call(c, &request{Upsertions: store.Upsertions[1:]})

	return fmt.Sprintf("store both: %v, delete both: %v, one of each: %v",
		finalCode(c, &store), finalCode(c, &remove), finalCode(c, &mixed))
}

func createWithNullOwnerType(c *client) string {
	create := func(name kwire.NullString) kerror.Code {
		req := kafka.NewCreateDelegationTokenRequest()
		req.OwnerPrincipalType, req.OwnerPrincipalName = kwire.NullString{}, name
		return finalCode(c, req)
	}
	return fmt.Sprintf("with a name: %v, with an empty name: %v, with null: %v",
		create(kwire.StringOf("alice")), create(kwire.StringOf("")), create(kwire.NullString{}))
}

func manageWithEmptyOwnerType(c *client) string {
	hmac := call(c, newTokenForSelf()).Hmac
	renew := c.renewOnceKnown(hmac)
	expire := send(c, &kafka.ExpireDelegationTokenRequest{Hmac: hmac, ExpiryTimePeriodMs: -1})
	return fmt.Sprintf("renew: %v, expire: %v", renew.ErrorCode, expire.ErrorCode)
}

func authenticationMessage(c *client) string {
	fresh := c.connectWithoutSASL(c.addr)
	call(fresh, &kafka.SaslHandshakeRequest{Mechanism: "PLAIN"})
	return quoted(call(fresh, &kafka.SaslAuthenticateRequest{AuthBytes: []byte("\x00alice\x00secret")}).ErrorMessage)
}
