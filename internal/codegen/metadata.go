package codegen

import (
	"go/ast"
	"go/types"
)

// Metadata holds the declarations in which generated code describes its messages.
type Metadata struct {
	Infos []*ast.CompositeLit // the kwire.Info of each message
	// The methods with these names, by receiver type.
	SchemaFacts, SetDefaults map[string]*ast.FuncDecl
}

// ReadMetadata returns the metadata in files that any release of kgen generated.
func ReadMetadata(files []*ast.File) *Metadata {
	m := &Metadata{
		SchemaFacts: map[string]*ast.FuncDecl{},
		SetDefaults: map[string]*ast.FuncDecl{},
	}
	methods := map[string]map[string]*ast.FuncDecl{
		"SchemaFacts": m.SchemaFacts,
		"SetDefaults": m.SetDefaults,
	}

	for _, file := range files {
		ast.Inspect(file, func(node ast.Node) bool {
			switch node := node.(type) {
			case *ast.File, *ast.GenDecl, *ast.ValueSpec:
				return true
			case *ast.CompositeLit:
				if types.ExprString(node.Type) == "kwire.Info" {
					m.Infos = append(m.Infos, node)
				}
			case *ast.FuncDecl:
				if byType := methods[node.Name.Name]; byType != nil && node.Recv != nil {
					byType[firstType(node.Recv)] = node
				}
			}
			return false
		})
	}
	return m
}
