//go:build leak

package audit

import "testing"

// With the build tag leak, every seat receives every drawn tile. Live play and replay then agree, so only
// the check for hidden tiles can find the leak.
func TestLeakIsCaught(t *testing.T) {
	r := check(t, simulate(t, 1))
	if r.HiddenTilesSeen == 0 || r.EventsWrong != 0 {
		t.Errorf("%+v, %q", r.Audit, r.Notes)
	}
}
