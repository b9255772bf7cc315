package engine

import (
	"fmt"
	"time"

	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

const (
	// After snapshotAfter faults the client asks for a snapshot, to skip the undecodable event. After giveUpAfter it ends the Table.
	snapshotAfter, giveUpAfter = 2, 4
	// beyondStream is an event number past the end of any stream. Attaching with it as the last event yields a snapshot.
	beyondStream = 1 << 63
	// The pause before a reconnect doubles with each fault, up to longestFaultPause.
	firstFaultPause, longestFaultPause = 50 * time.Millisecond, 5 * time.Second
)

// faults counts the connections that were closed by undecodable messages while a table's stream made no progress. Without it, the
// gateway would resend a bad event after every reconnect.
type faults struct {
	count int
	table *Table // the table at the last fault; nil = none was followed
	last  uint64 // that table's last event number
}

func undecodable(err error) bool {
	code := game.CodeOf(err, wirepb.Code_OK)
	return code == wirepb.Code_BAD_FRAME || code == wirepb.Code_FRAME_TOO_LONG
}

// note counts a fault. t is the current table, or nil.
func (f *faults) note(t *Table, cause error) {
	advanced := t != nil && t.last != f.last
	if t != f.table || advanced {
		f.count = 0
	}
	f.count++
	f.table = t
	if t == nil {
		return
	}
	switch {
	case f.count >= giveUpAfter:
		t.end(fmt.Errorf("%w: %v", game.Errorf(wirepb.Code_BAD_FRAME, "the table's events cannot be decoded"), cause))
	case f.count >= snapshotAfter:
		t.last = beyondStream
	}
	f.last = t.last
}

// pause returns the minimum wait before reconnecting. A successful login does not reset it.
func (f *faults) pause() time.Duration {
	if f.count < snapshotAfter {
		return 0
	}
	return min(firstFaultPause<<min(f.count-snapshotAfter, 10), longestFaultPause)
}
