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
// A table has fixed settings (terms) and a round (both in round.go), the game's current hand, and the parts that type Table lists.
// Each part owns its fields, reads the terms and the round, and has no access to the Table. A step that changes several parts is a
// method of Table. node/table/policy says how the table treats time and absence, and internal/clock computes the deadlines.
//
// The package has no access to the Raft log, the network or the database: node/shard applies commands to a table and acts on
// the outputs. Replay replays a hand from its record, for audits.
//
// # How things stop
//
// A hand:
//
//   - It ends when it has a result, which is then scored and settled (written to the database). Every hand that ends passes
//     through endHand in handend.go.
//   - It is cut short if the table ends it before the rules do: after a resignation, a departure, an agreed draw or an abort, or
//     when the game fails at a seat's deadline (failure.go).
//   - It is forfeited if it is cut short against the resigned seats, because at most one seat or team is left.
//
// A round (conclusion.go reports its conclusion and applies the End command):
//
//   - It is over once it will deal no further hand (Table.Over, from phase SETTLING), and has ended once its hands are also
//     settled (phase ENDED).
//   - It is voided if it is stopped without a final result: after a fault of the game, by an End command, by an abort, by some
//     overdrawn hands, or when all players of an unrated table without inventory changes have resigned. The open hand is discarded;
//     earlier hands keep their results, unless a fault has made them untrustworthy (see applyVoid).
//   - It is aborted if it is voided by or because of a player who has not moved yet.
//   - An open table closes when its round is over without being voided, as when it has stayed empty for too long.
//
// A player:
//
//   - A player resigns to give up the round, which counts against the seat. Missed deadlines can also resign a player.
//   - A player quits by resigning, by forfeiting a hand, or by leaving the round for good (conduct.go).
//   - A seat is finished when the rules have no further part for it in the round.
//   - A player departs from a finished seat or an open table. That is no resignation: the seat keeps its scores.
//   - A player is expelled by the coordinator's Forfeit command, which causes a resignation, a departure or an abort.
//   - The coordinator frees a player, who may then queue again. The table then releases the player: it sends the last event.
//   - A freed player is unsettled while the table may still change the player's inventory (pending.go).
//   - A session detaches when it stops receiving a seat's events. The player keeps the seat.
//   - A seat is displaced when a server failure has disconnected its player. It gets a time credit (credit.go).
//
// A table that is not over:
//
//   - A correspondence match is paused while its clocks are stopped on all replicas, for a failing game or by an operator.
//   - A table is quarantined on one replica, which no longer runs its game (quarantine.go).
//   - A quarantined match of a third-party Go game is stalled: it waits for a build that can continue it (stalled.go).
//   - A table is deserted when it has had no player for some time. It then plays on without delays (deserted.go).
//
// # Memory limits
//
//	data               owner        limit and lifetime
//	seat               its player   one each, up to game.MaxSeats; removed with the table
//	events of a seat   the hand     the game's events, plus 40 auto-play switches and 20 presence changes per player;
//	                                the next deal drops those before the end of the hand
//	record of the hand the hand     one entry per move, timeout, auto-play switch, and absence of ten seconds or more
//	                                (shard.Config.DetachAfter), and two per time credit; emptied when the hand ends
//	time credits       the seat     the last hour's, at most 20
//	nonce of a seat    its player   one, up to fair.MaxNonce bytes; consumed by the deal
//	nonces dealt with  the round    one set for each of the last MaxHands hands
//	carried value      the round    budget.Carry bytes; each hand replaces it
//	inventory          its player   game.MaxSettledInventory bytes, for the round or the stay (inventory.go)
//	departed players   the roster   the last 64, without events
//	webhooks of stays  the roster   at 256 the table refuses arrivals; Reported removes them
//	last hand          spectators   its record, from Watch to Unwatch; not replicated
//	results            the round    one per hand, up to the shard's limit; Settled removes it
//
// Streams, records and unsettled results are also bounded in bytes: see budget.go. share.go divides a record among the seats.
//
// A rejected command leaves no state behind. Every round ends eventually, even without players (see deserted.go), and the
// table is then removed.
//
// Its main users are node/shard, node/services/daily, the playground and the readers of archives. It imports only pkg, node/table/policy,
// node/table/movecodec and its own packages.
package table
