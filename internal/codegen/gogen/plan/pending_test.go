package plan

import "testing"

// The versions that skip a step also skip its check for a pending error.
func TestOnlyUnguardedStepClearsPendingError(t *testing.T) {
	var (
		array   = &step{Array: new(structArrayStep)}          // checks when it encodes
		numbers = &step{Run: &run{Fields: make([]scalar, 2)}} // checks when it decodes
		text    = &step{String: new(stringStep)}              // can fail, and never checks

		from3 = guard{Low: 3, HasLow: true}
		none  = pendingErrors{}
		both  = pendingErrors{Encoding: true, Decoding: true}
	)

	for name, test := range map[string]struct {
		step         *step
		when         guard
		before, want pendingErrors
	}{
		"array":                         {step: array, when: always, before: both, want: pendingErrors{Decoding: true}},
		"guarded array":                 {step: array, when: from3, before: both, want: both},
		"numbers":                       {step: numbers, when: always, before: both, want: pendingErrors{Encoding: true}},
		"guarded numbers":               {step: numbers, when: from3, before: both, want: both},
		"guarded numbers without error": {step: numbers, when: from3, before: none, want: none},
		"string":                        {step: text, when: always, before: both, want: both},
		"guarded string without error":  {step: text, when: from3, before: none, want: both},
	} {
		t.Run(name, func(t *testing.T) {
			if got := test.before.after(test.step, test.when); got != test.want {
				t.Errorf("after = %+v, want %+v", got, test.want)
			}
		})
	}
}
