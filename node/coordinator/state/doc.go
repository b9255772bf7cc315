// Package state is the coordinator's replicated state machine. It also holds the views derived from that state: the queues as players
// see them (Overview, Teller), and the presence of waiting players (Attendance). The documentation of node/coordinator has its
// guarantees.
//
//	s := state.New()
//	batch, unknown := state.Read(entry)
//	effects := s.Apply(batch)
//
// The data belongs to the parts in the directory internal, each of which keeps its own invariants. State coordinates them: only it
// changes several parts in one step. DESIGN.md lists the parts and what each may change.
//
// Released names use "match" in two senses. The command Match, MatchDue, Matcher, Matched and the package node/coordinator/match are about
// the pairing of tickets. The others are about correspondence matches.
//
// The package is pure: time, random seeds and settings are data in the log, so equal logs give equal bytes on every replica. It has no
// lock, and proposes nothing. node/coordinator may import it, and so may the packages that configure or read the coordinator.
package state
