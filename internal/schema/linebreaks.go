package schema

import "bytes"

// explainEarlyEnd moves an error at the end of the file to the comment that likely caused it,
// and returns any other error unchanged. A schema that is copied from a web page can lose its line
// breaks. It still looks complete, but its first // comment hides the rest:
//
//	{ "name": "Job", // Version 1 is new. "validVersions": "0-1" }
//
// The sign of that is a // comment that ends in '}' and has only white space after it.
func (p *parser) explainEarlyEnd(err *syntaxError) *syntaxError {
	content := bytes.TrimRight(p.text, " \t\r\n")
	endsInComment := p.lineCommentEnd >= len(content)
	if !endsInComment || !bytes.HasSuffix(content, []byte("}")) {
		return err
	}
	return errorAt(p.lineCommentPos, "%s; this comment hides the final '}', "+
		"so restore any line breaks that the schema has lost", err.message)
}
