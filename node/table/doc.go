// Package table is one table as a replicated state machine: its seats, their numbered event streams,
// the open prompts, the timers, the hands of the round and the record of each hand.
//
//	t, err := table.New(g, create, nowMS)
//	out := t.Apply(table.Entry{NowMS: now, Term: term, Command: command})
//	// answer with out.Reply, send out.Pushes, apply a Deadline at t.NextDeadline
//
// It works with any game.Game. It is pure: time and secrets come in as data, equal entries give equal
// tables and equal outputs on every replica, and it starts no goroutine. A Table is not safe for
// concurrent use.
//
// A table has four parts: its terms and its round (round.go), supervision (supervision.go) and, in a correspondence match,
// saving (saving.go). A hand ends through package ending (ending.go), unless a void discards it.
// The round includes what it remembers (carry.go), its offers (offers.go) and, at an open table, the
// roster (roster.go). node/internal/policy says how it treats time and absence, and internal/clock computes the deadlines.
//
// It knows no log, no link and no database: node/shard applies commands to it and acts on the outputs.
// Replay plays a hand again from its record, for audits.
//
// # What a table keeps, and whose it is
//
//	seat               its player   one each, game.MaxSeats; ends with the table
//	events of a seat   the hand     what the rules tell, and of each player 40 switches of auto-play and 20 comings and goings;
//	                                the next deal drops those before the end of the hand
//	record of the hand the hand     an entry for each answer, time-out, switch, and for each time that a player was away for ten
//	                                seconds (shard.Config.DetachAfter); the end of the hand empties it
//	nonce of a seat    its player   one, fair.MaxNonce bytes; the deal takes it
//	nonces dealt with  the round    one set for each of the last MaxHands hands
//	carried value      the round    budget.Carry bytes; each hand replaces it
//	departed players   the roster   the last 64, without events
//	webhooks of stays  the roster   at 256 it refuses arrivals; Reported removes them
//	last hand          who watches  its record, from Watch to Unwatch; not replicated
//	results            the round    one a hand, up to the shard's limit; Settled removes it
//
// Streams, records and unsettled results are also bounded in bytes: see budget.go.
//
// A refused command leaves nothing. A round ends by itself, also if nobody is there (see deserted.go), and then the table does.
//
// node/shard and tools that read archives may import it; it imports only pkg, the policy and its own packages.
package table
