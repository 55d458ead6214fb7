// Package secret decides which fields of a message are secret, for everything that prints messages.
//
// Schemas do not mark secret values, so this package recognizes them by name: by the name of the
// field or, for a configuration, by the name in its entry. It takes the Go names of fields, which
// start with a capital. Only strings and bytes, and arrays of them, can be secret:
//
//	SaslAuthenticateRequest{AuthBytes: ...}                   IsField
//	Config{Name: "ssl.key.password", Value: ...}              IsValue and Config.IsSecret
//	Config{IsSensitive: true, Synonyms: [{Value: ...}], ...}  IsValue, in or below a struct whose Mark is true
package secret

import (
	"slices"
	"strings"
)

// Placeholder is shown instead of a secret.
const Placeholder = "(redacted)"

// Mark is the bool field with which a broker marks a configuration as sensitive. The values of its
// synonyms, which are nested in it, are then sensitive too.
const Mark = "IsSensitive"

// NameFields lists the string fields that can hold the name of a configuration. The first that a struct has counts.
var NameFields = []string{"Name", "ConfigName", keyField}

// keyField is the name in key-value structs, such as client tags, which are rarely configurations.
const keyField = "Key"

// fields lists fields that are always secret.
var fields = []string{
	"AuthBytes", "Hmac", "TokenId",
	"Salt", "SaltedPassword", "StoredKey", "ServerKey", // SCRAM
}

// words lists lowercase substrings that mark the name of a field or of a configuration as secret.
var words = []string{"password", "passphrase", "secret", "credential", "jaas", "privatekey", "private.key"}

// configWords lists further substrings that apply only to configurations.
var configWords = []string{"token", "keystore.key", "basic.auth", "user.info"}

// harmlessEndings lists the final segments of names of configurations that are known not to be
// secret, such as the "ms" in retention.ms.
var harmlessEndings = []string{
	"algorithm", "assignors", "bytes", "class", "count", "dir", "dirs", "disable", "enable", "enabled", "factor",
	"hours", "id", "isr", "jitter", "lag", "level", "limit", "listeners", "locks", "match", "mechanisms", "messages",
	"metrics", "minutes", "ms", "name", "num", "partitions", "policy", "preallocate", "protocol", "protocols", "rack",
	"ratio", "replicas", "reporters", "requests", "reset", "roles", "samples", "second", "seconds", "size", "tags",
	"threads", "type", "voters",
}

// IsField reports whether a field of strings or bytes with this name is always secret.
func IsField(name string) bool {
	// Only names that end with Token: others, such as TokenRequesterPrincipalName,
	// describe a token and are not secret.
	return slices.Contains(fields, name) || containsAny(name, words) || strings.HasSuffix(name, "Token")
}

// IsValue reports whether a field of strings with this name may hold the value of a configuration.
func IsValue(name string) bool { return name == "Value" || name == "ConfigValue" }

// A Config describes the struct that holds the value of a configuration.
// The zero Config stands for a struct that has none of [NameFields].
type Config struct {
	NameField string // one of NameFields
	Name      string // what that field holds
	HasMark   bool   // whether the struct has the field Mark, true or false
}

// IsSecret reports whether the value is secret even if it is not marked. Like Kafka, it treats
// an unknown configuration as secret unless a mark says otherwise, because plugins can define any.
func (c Config) IsSecret() bool {
	if containsAny(c.Name, words) || containsAny(c.Name, configWords) {
		return true
	}
	if c.HasMark || c.NameField == "" || c.NameField == keyField {
		return false
	}

	ending := c.Name[strings.LastIndexByte(c.Name, '.')+1:]
	return !slices.Contains(harmlessEndings, ending)
}

// containsAny reports whether name, in lower case, contains one of the words.
func containsAny(name string, words []string) bool {
	name = strings.ToLower(name)
	return slices.ContainsFunc(words, func(word string) bool { return strings.Contains(name, word) })
}
