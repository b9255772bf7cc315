// Package state is the replicated state of the coordinator, and what follows from it alone: what players are shown of the queues (Overview, Teller), and who
// of those who wait has gone (Attendance). The documentation of node/coordinator says what it promises.
//
//	s := state.New()
//	batch, unknown := state.Read(entry)
//	effects := s.Apply(batch)
//
// It is pure: time, random seeds and settings are data in the log, so equal logs give equal bytes on every replica. It has no lock, and proposes
// nothing. node/coordinator may import it, and whoever configures that.
package state
