package schemacheck

import _ "embed"

// JSONSchema describes the schema language to editors, in draft 7 of JSON Schema. The keywords
// allowComments, defaultSnippets and errorMessage are extensions of VS Code.
//
// It checks single values and required keys, and leaves the other rules to [Build]. It must accept
// every schema that has no diagnostic, so it allows the loose forms that read.go does, such as null
// and quoted numbers. There is one exception: it cannot see kgen:allow comments, so it rejects an
// unknown key, listener or entity type even if such a comment allows it.
//
//go:embed jsonschema.json
var JSONSchema string
