package audit

import (
	"bytes"
	"slices"

	"google.golang.org/protobuf/proto"

	"teahouse/node/table/tablepb"
	"teahouse/pkg/cluster/versions"
	"teahouse/pkg/wire/wirepb"
)

// A cluster of a later release may add fields, events and commands. Its new fields are ignored. If its other additions make a replay
// differ, the table is audited without one, and counts in NewerTables.

// run applies check to the table, and again without rules if the replay has failed on a table of a later release.
func (c *checker) run(check func(*checker) error) (Result, error) {
	if err := check(c); err != nil {
		return Result{}, err
	}
	if c.EventsWrong == 0 || c.game == nil || !c.table.hasUnknown() {
		return c.Result, nil
	}
	again := newChecker(c.table)
	again.NewerTables = 1
	err := check(again)
	return again.Result, err
}

// hasUnknown reports whether the table's events or archives hold anything that this build does not know.
func (t Table) hasUnknown() bool {
	for _, s := range t.Seats {
		for i := range s.Stream.events {
			if isUnknown(s.Stream.payload(i), new(wirepb.TableEvent)) {
				return true
			}
		}
	}
	hasUnknownCommand := func(e *wirepb.ArchiveEntry) bool { return isUnknown(e.GetCommand(), new(tablepb.Command)) }
	for _, h := range t.Hands {
		a := new(wirepb.HandArchive)
		if isUnknown(h.Archive, a) || isUnknown(a.GetSnapshot(), new(tablepb.Table)) || slices.ContainsFunc(a.GetEntries(), hasUnknownCommand) {
			return true
		}
	}
	return false
}

// isUnknown decodes data into m, and reports whether it is well-formed and has an unknown field or value.
func isUnknown(data []byte, m proto.Message) bool {
	return proto.Unmarshal(data, m) == nil && versions.Unknown(m) != ""
}

// sameEvent reports whether two encoded events are equal in the fields that this build knows.
func sameEvent(a, b []byte) bool {
	if bytes.Equal(a, b) {
		return true
	}
	known := proto.UnmarshalOptions{DiscardUnknown: true}
	x, y := new(wirepb.TableEvent), new(wirepb.TableEvent)
	return known.Unmarshal(a, x) == nil && known.Unmarshal(b, y) == nil && proto.Equal(x, y)
}
