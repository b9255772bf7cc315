package state

import (
	"testing"
	"time"

	"teahouse/pkg/cluster/link/linkpb"
)

// A ticket must stop being paired soon after its player has disconnected, without waiting for the regular check.
func TestADisconnectIsReportedSoon(t *testing.T) {
	w := newWorld(t, nil)
	p := w.queued(1, "bench")[0]
	var a Attendance
	a.Begin()
	a.Heard(&linkpb.Present{Gone: []*linkpb.Holder{{Ticket: p.Ticket, Epoch: p.Epoch}}})
	a.Tick(lookSoon - 1)
	if m, _ := a.Look(w.State, time.Minute); m != nil {
		t.Errorf("before the pause is over: %v", m)
	}
	a.Tick(1)
	if m, _ := a.Look(w.State, time.Minute); len(m.GetAway()) != 1 || m.Away[0].Ticket != p.Ticket {
		t.Errorf("after the pause: %v", m)
	}
}
