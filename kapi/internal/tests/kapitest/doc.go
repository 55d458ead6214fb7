// Package kapitest has what the tests in the folders beside it share. They import it with a dot.
//
// Those tests are outside kapi because go mod tidy downloads what the tests of an imported package need, and
// they need the compression libraries. So no test of kapi, or of a package that kapi imports, may use this package.
package kapitest
