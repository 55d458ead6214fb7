package errcodes

import (
	"reflect"
	"slices"

	"github.com/kgen-go/kgen/internal/byaddress"
	"github.com/kgen-go/kgen/kapi/internal/shared/byname"
	"github.com/kgen-go/kgen/kerror"
)

// This file tells without reflection that all results in a list have succeeded, as they usually do.

// A listScan reads the codes in one type of list.
type listScan struct {
	typ      *byaddress.Type
	list     *byaddress.List
	elements scan
}

// findListScan returns nil unless t, which the tree describes, is a list.
func findListScan(t reflect.Type, tree *Tree) *listScan {
	typ := byaddress.TypeOf(t)
	list, isList := byaddress.FindList(typ)
	if !isList {
		return nil
	}

	l := &listScan{typ: typ, list: list}
	l.elements.add(list.Elem(), nil, tree)
	return l
}

// hasCode reports whether a code in the list, at any depth, is not None.
func (l *listScan) hasCode(list reflect.Value) bool {
	return l.elements.hasCode(l.list.In(l.typ.Single(list).At(0)))
}

// A scan reads the codes in one type of struct.
type scan struct {
	codes  []byaddress.Field[kerror.Code]
	nested []nestedScan
}

type nestedScan struct {
	field   *byaddress.Reference
	targets scan
}

// add finds the codes of the tree, which describes the struct at a path in owner.
func (s *scan) add(owner *byaddress.Type, at byname.Path, tree *Tree) {
	for i := range tree.fields {
		f := &tree.fields[i]
		path := slices.Concat(at, f.Index)
		if code, isCode := byaddress.FindField[kerror.Code](owner, path...); isCode {
			s.codes = append(s.codes, code)
		} else if field, isReference := byaddress.FindReference(owner, path...); isReference {
			n := nestedScan{field: field}
			n.targets.add(field.Elem(), nil, f)
			s.nested = append(s.nested, n)
		} else {
			s.add(owner, path, f)
		}
	}
}

func (s *scan) hasCode(rows byaddress.Rows) (found bool) {
	for _, field := range s.codes {
		codes := field.Of(rows)
		for i := range codes.Len() {
			if *codes.At(i) != kerror.None {
				return true
			}
		}
	}

	for i := range s.nested {
		n := &s.nested[i]
		n.field.ForEach(rows, func(targets byaddress.Rows) { found = found || n.targets.hasCode(targets) })
	}
	return found
}
