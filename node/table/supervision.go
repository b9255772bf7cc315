package table

import (
	"teahouse/node/table/tablepb"
)

// supervision protects a replica from its table's game: it compares replicas (check.go) and isolates a table that fails
// (quarantine.go, unplayable.go, lineage.go, stalled.go). Unlike the round, it may differ between replicas.
type supervision struct {
	facts
	commands  uint64 // number of commands applied; counted only at a checked table
	verified  uint64 // the value of commands at the last Check that matched; not in snapshots
	confirmed uint32 // the last finished hand that a Check has covered

	inherited bool   // another build may have computed part of the hand
	doubted   bool   // the last Check had the level 10 format and did not match, possibly only because the builds differ
	agreed    uint64 // the last term whose leader had the same build and the same state

	quarantine *tablepb.Quarantine // nil = the table runs on this replica
	fault      *Fault              // the newest fault; TakeFault clears it
	found      bool                // this process has begun the quarantine, so its build may be the cause
	suspended  bool                // the leader has logged a Pause for the stalled match
}

func loadSupervision(m *tablepb.Table) supervision {
	return supervision{commands: m.GetCommands(), confirmed: m.GetConfirmed(), inherited: m.GetInherited(), quarantine: m.GetQuarantine()}
}

// save is the inverse of loadSupervision.
func (s *supervision) save(m *tablepb.Table) {
	m.Commands, m.Confirmed, m.Quarantine = s.commands, s.confirmed, s.quarantine
	m.Inherited = s.inherited && m.GetTiming().GetPinned() != nil
}

// accept records that the table equals the leader's, up to a finished hand.
func (s *supervision) accept(hand uint32) {
	s.verified, s.confirmed = s.commands, max(s.confirmed, hand)
}

// following reports whether the replica copies the table's results from the leader, because it cannot play the table itself.
func (s *supervision) following() bool { return s.quarantine.GetFollowing() }
