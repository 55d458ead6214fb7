package gogen

// Templates, including users' overrides, know some of a plan's data by names and conventions
// from earlier releases. The methods in this file provide those. The planner calls none of them.

// TopLevel reports whether each field is one call of package codec, at any level of nesting.
func (s scope) TopLevel() bool { return s.callsCodec }

// Hot reports whether the code is directly in a struct's method encode or decode. Only
// overrides use it: they then return at once if a field is invalid, as the built-in code does.
func (s scope) Hot() bool { return s.kind == structFunc }

// ReadsEach reports whether the fields are decoded one by one.
func (r *run) ReadsEach() bool { return r.callsCodec }

// Body returns the plan of the functions, or nil if the struct is inlined.
func (d functionData) Body() *plan { return d.plan }

// Body returns the plan of an element, or nil if the struct is not inlined.
func (l loop) Body() *plan { return l.plan }

// RefuseNil reports whether null is refused in all versions of the step.
func (a *structArrayStep) RefuseNil() bool { return a.refuseNil == always }

// RefusesNilInSome reports whether null is refused in some versions of the step, but not in all.
func (a *structArrayStep) RefusesNilInSome() bool {
	return a.refuseNil != always && a.refuseNil != never
}

// RefuseNilIf returns those versions if RefusesNilInSome is true, and otherwise the zero guard.
func (a *structArrayStep) RefuseNilIf() guard { return zeroIfNever(a.refuseNil) }

// Classic returns the versions without a tag section if the form varies, and otherwise the zero guard.
func (s *sectionStep) Classic() guard { return zeroIfNever(s.noSection) }

// zeroIfNever serves templates that read Always as "there is nothing to test".
func zeroIfNever(g guard) guard {
	if g == never {
		return guard{}
	}
	return g
}

// X returns the Go expression for the struct.
func (s *sectionStep) X() string { return s.structExpr() }

// X returns the Go expression for the struct, not for the absent field.
func (s *absentStep) X() string { return s.structExpr() }

// Differs serves overrides that predate IsSet.
func (s *absentStep) Differs() difference { return s.IsSet.Differs }
