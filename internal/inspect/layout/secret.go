package layout

import (
	"slices"
	"strings"

	"github.com/kgen-go/kgen/internal/model"
	"github.com/kgen-go/kgen/internal/model/value"
	"github.com/kgen-go/kgen/internal/text/secret"
)

// This file implements Options.HideSecrets:
//
//	Value nullable_string = "hunter2"   →   Value nullable_string = (redacted)
//	"value":"hunter2"                   →   "value":{"redacted":true}
//
// Whether the value of a configuration is secret depends on fields that may follow it,
// so the reader collects suspects, and decides at the end of each struct.
// In a malformed message, a wrong length can move a secret into any field, so all strings and bytes are hidden.
// Unknown tagged fields are hidden in any message, and so is all that follows a fault in a list of tagged fields.

// A suspect is a value that is hidden if it turns out to be secret.
type suspect struct {
	node  *Node         // nil if the tree does not show the value
	field *model.Field  // the value is that of the field, or one of its elements
	in    *value.Struct // nil unless Options.Values is set
}

// A secretScope is what the reader has learned about the struct that it is reading.
type secretScope struct {
	values *value.Struct // nil unless Options.Values is set

	secrets []suspect // values that are always secret
	configs []suspect // values of a configuration in this struct
	nested  []suspect // those in structs below it, which a mark still hides

	config   secret.Config
	isMarked bool
}

// beginSecrets starts a scope for a struct, and returns the outer one for endSecrets.
func (r *reader) beginSecrets(values *value.Struct) (outer *secretScope) {
	outer, r.secrets = r.secrets, &secretScope{values: values}
	return outer
}

// endSecrets hides the secrets of the struct that has been read.
func (r *reader) endSecrets(outer *secretScope) {
	scope := r.secrets
	r.secrets = outer

	r.hide(scope.secrets)
	if scope.config.IsSecret() {
		r.hide(scope.configs)
	}

	configs := append(scope.nested, scope.configs...)
	if mayBeMarked := scope.isMarked || r.fault != nil; mayBeMarked { // a fault may precede the mark
		r.hide(configs)
	} else if outer != nil {
		outer.nested = append(outer.nested, configs...)
	}
}

func (r *reader) hide(suspects []suspect) {
	for _, s := range suspects {
		r.redacted = true
		if s.node != nil {
			s.node.Value = secret.Placeholder
		}
		if s.in != nil {
			s.in.Fields[slices.Index(s.in.Type.Fields, s.field)] = value.Redacted{}
		}
	}
}

// noteContent tells the scope about a string, bytes or records of field f. n is their node and may be nil.
func (r *reader) noteContent(n *Node, f *model.Field, content []byte) {
	scope := r.secrets
	if scope == nil {
		return
	}

	name := goName(f)
	if f.Type.Kind == model.String {
		scope.noteName(name, content)
	}

	found := suspect{node: n, field: f, in: scope.values}
	if f.Type.Kind != model.Records {
		r.noteIfMisread(found, content)
	}

	switch {
	case len(content) == 0: // there is nothing to hide
	case f.Type.Kind == model.Records:
		if r.topic == MetadataTopic {
			found.node = nil // it has only the size; see hidesData for the nodes below it
			scope.secrets = append(scope.secrets, found)
		}
	case isSecretField(r.message, f):
		scope.secrets = append(scope.secrets, found)
	case isConfigValue(f):
		scope.configs = append(scope.configs, found)
	}
}

// noteIfMisread remembers a value for hideMisread.
func (r *reader) noteIfMisread(s suspect, content []byte) {
	if isShown := s.node != nil || s.in != nil; r.opts.HideSecrets && isShown && len(content) > 0 {
		r.contents = append(r.contents, s)
	}
}

// hideMisread hides all strings and bytes if the message that r has read is malformed and may hold a secret.
func (r *reader) hideMisread() {
	isMalformed := r.fault != nil || r.left() > 0
	if isMalformed && len(r.contents) > 0 && mayHoldSecret(r.message) {
		r.hide(r.contents)
	}
}

// noteName remembers content as the name of the configuration, if field is the best one for that so far.
func (s *secretScope) noteName(field string, content []byte) {
	rank, best := slices.Index(secret.NameFields, field), slices.Index(secret.NameFields, s.config.NameField)
	if rank >= 0 && (best < 0 || rank < best) {
		s.config.NameField, s.config.Name = field, string(content)
	}
}

// noteBool tells the scope about a bool of field f.
func (r *reader) noteBool(f *model.Field, isTrue bool) {
	if r.secrets != nil && f.Type.Kind == model.Bool && goName(f) == secret.Mark {
		r.secrets.config.HasMark, r.secrets.isMarked = true, isTrue
	}
}

// isSecretField reports whether the strings or bytes of f, a field of m, are always hidden. That includes
// the messages in Envelope, which brokers use to forward changes of configurations and credentials.
func isSecretField(m *model.Message, f *model.Field) bool {
	isForwarded := m.APIName() == "Envelope" && (f.Name == "RequestData" || f.Name == "ResponseData")
	return isForwarded || secret.IsField(goName(f))
}

func isConfigValue(f *model.Field) bool {
	return elementKind(f) == model.String && secret.IsValue(goName(f))
}

func elementKind(f *model.Field) model.Kind {
	if f.Type.Kind == model.Array {
		return f.Type.Elem.Kind
	}
	return f.Type.Kind
}

func goName(f *model.Field) string { return strings.ToUpper(f.Name[:1]) + f.Name[1:] }

// hidesData reports whether bytes are hidden because they belong to the metadata log,
// whose records hold configurations and credentials.
func (r *reader) hidesData() bool {
	hides := r.opts.HideSecrets && r.topic == MetadataTopic
	r.redacted = r.redacted || hides
	return hides
}

// unreadText formats the bytes that from, which is r or its child, has not decoded.
func (r *reader) unreadText(from *reader, data []byte) string {
	if r.opts.HideSecrets && (from.failedInTags || from.message != nil && mayHoldSecret(from.message)) {
		r.redacted = true
		return secret.Placeholder
	}
	return r.hexText(data)
}

func mayHoldSecret(m *model.Message) bool {
	isSuspect := func(f *model.Field) bool {
		kind := elementKind(f)
		return (kind == model.String || kind == model.Bytes) && (isSecretField(m, f) || isConfigValue(f))
	}
	hasSuspect := func(s *model.Struct) bool { return slices.ContainsFunc(s.Fields, isSuspect) }
	return hasSuspect(m.Body) || slices.ContainsFunc(m.Structs, hasSuspect)
}
