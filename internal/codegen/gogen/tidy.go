package gogen

import (
	"bytes"
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"regexp"
	"slices"
)

var elseThenIf = regexp.MustCompile(`else \{\s*if `)

// tidy formats a rendered file, after the changes to its appearance that templates cannot make.
// If slabsType is not empty, it moves the codec to the end.
func tidy(name string, source []byte, slabsType string) (File, error) {
	if slabsType == "" && !elseThenIf.Match(source) {
		return formatSource(name, source) // most files, which saves parsing them twice
	}
	file, err := parser.ParseFile(token.NewFileSet(), "", source, parser.ParseComments|parser.SkipObjectResolution)
	if err != nil {
		return File{Name: name}, invalidGo(source, err)
	}
	joinElseIf(file, source)
	if slabsType != "" {
		source = moveCodecLast(file, source, slabsType)
	}
	return formatSource(name, source)
}

// joinElseIf rewrites "else { if ... }" as "else if ..." in the source of file. Only the template
// of a step, which users may override, knows whether it writes an if statement.
func joinElseIf(file *ast.File, source []byte) {
	span := func(from, to token.Pos) []byte { return source[from-file.FileStart : to-file.FileStart] }
	for node := range ast.Preorder(file) {
		block := elseWithLoneIf(node)
		if block == nil {
			continue
		}
		opening, closing := span(block.Pos(), block.List[0].Pos()), span(block.List[0].End(), block.End())
		hasComments := len(bytes.TrimSpace(opening)) > 1 || len(bytes.TrimSpace(closing)) > 1
		if !hasComments {
			// Blanks keep all other positions valid.
			copy(opening, bytes.Repeat([]byte(" "), len(opening)))
			copy(closing, bytes.Repeat([]byte(" "), len(closing)))
		}
	}
}

// elseWithLoneIf returns the else block of node if it holds only an if statement, or nil.
func elseWithLoneIf(node ast.Node) *ast.BlockStmt {
	outer, ok := node.(*ast.IfStmt)
	if !ok {
		return nil
	}
	block, ok := outer.Else.(*ast.BlockStmt)
	if !ok || len(block.List) != 1 {
		return nil
	}
	if _, ok := block.List[0].(*ast.IfStmt); !ok {
		return nil
	}
	return block
}

// codecMethod matches the names of the unexported methods in a message's file.
var codecMethod = regexp.MustCompile(`^(isDefault|(en|de)code(Classic|Flexible|Tags)?)$`)

// moveCodecLast returns the source of file with the slabs type and the codec methods at the
// end. Everything else keeps its order, including what an override adds.
func moveCodecLast(file *ast.File, source []byte, slabsType string) []byte {
	var front, codec []byte
	var copied token.Pos
	for _, decl := range file.Decls {
		if !isCodec(decl, slabsType) {
			continue
		}
		start, end := docStart(decl)-file.FileStart, decl.End()-file.FileStart
		front = append(front, source[copied:start]...)
		codec = fmt.Appendf(codec, "\n%s\n", source[start:end])
		copied = end
	}
	return slices.Concat(front, source[copied:], codec)
}

// docStart returns the start of decl, including its doc comment.
func docStart(decl ast.Decl) token.Pos {
	if d, ok := decl.(*ast.FuncDecl); ok && d.Doc != nil {
		return d.Doc.Pos()
	}
	if d, ok := decl.(*ast.GenDecl); ok && d.Doc != nil {
		return d.Doc.Pos()
	}
	return decl.Pos()
}

func isCodec(decl ast.Decl, slabsType string) bool {
	switch decl := decl.(type) {
	case *ast.FuncDecl:
		return decl.Recv != nil && codecMethod.MatchString(decl.Name.Name)
	case *ast.GenDecl:
		return decl.Tok == token.TYPE && len(decl.Specs) == 1 && decl.Specs[0].(*ast.TypeSpec).Name.Name == slabsType
	}
	return false
}
