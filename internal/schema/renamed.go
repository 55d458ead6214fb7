package schema

// Finding is the former name of [Diagnostic].
type Finding = Diagnostic

// Place is the former name of [Related].
type Place = Related

// SortFindings is the former name of [SortDiagnostics].
func SortFindings(list []Diagnostic) []Diagnostic { return SortDiagnostics(list) }
