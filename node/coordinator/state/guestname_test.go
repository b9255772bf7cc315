package state

import "testing"

func TestDefaultGuestNamesDiffer(t *testing.T) {
	w := newWorld(t, nil)
	seen := make(map[string]bool)
	for _, advanceMs := range []uint32{1, 0, 0, 100_000, 0} {
		name := w.do(advanceMs, guest("")).Results[0].Name
		if seen[name] {
			t.Errorf("two guests are named %s", name)
		}
		seen[name] = true
	}
}
