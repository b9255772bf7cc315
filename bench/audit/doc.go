// Package audit compares the messages that the seats of a table received with the table's hand archives
// and with the database, and counts violated guarantees:
//
//	seat.Stream.Event(push.Number, push.Payload, now) // for each push during play
//	result, err := audit.Check(audit.Table{ID: id, Seats: seats, Hands: hands})
//
// Each hand is replayed from its archive. The resulting streams must match those that the seats
// received, byte for byte. Every tile in a received message must be one that the seat was entitled to know
// at that time. This is judged from the engine's full events, independently of the code that filters them.
//
// It is pure: it does no I/O and starts nothing. Only bench and tests import it.
package audit
