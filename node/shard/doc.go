// Package shard is one Raft group of tables: the replicated state machine that holds them, and the
// work that its leader does for them.
//
//	s, err := shard.New(shard.Config{Group: 7, Games: games, …})
//	group, err := host.Start(raftgroup.GroupConfig{ID: 7, Machine: s, OnState: …s.OnState…})
//	go s.Run(ctx, log)
//	s.Handle(gateway, request, reply) // table.attach, table.move, table.hints, table.leave, cluster.create
//
// Every replica applies batches of commands to the tables. The leader also collects requests into
// batches, advances log time, proposes deadlines that are due, runs bots, saves correspondence matches, settles finished hands,
// reports ended tables to the coordinator, answers requests and pushes events. The next leader can
// resume all of this from the applied state alone.
//
// # Memory limits
//
// Soft state is not replicated.
//
//	data               owner            limit and lifetime
//	tables             the coordinator  Config.MaxTables, more are refused; removed Config.Retention after the round
//	matches            the coordinator  the coordinator's own limit; they do not count toward MaxTables and Unsettled
//	kept matches       the matches      those of a Go game that this build lacks: 4 MiB of commands each, beyond which
//	                                    this replica loses the open hand
//	refused creations  the coordinator  the newest 1024
//	unsettled hands    the tables       Config.Unsettled, at which no hand is dealt
//	unsaved matches    the tables       one record each; a match keeps at most 256 unsaved turns
//	seat notes (soft)  the tables       whether each attachment is confirmed or lost; dropped with the table or the leadership
//	shows (soft)       spectators       maxShows tables, each with one hand and the recordings yet to be shown; dropped after
//	                                    20 s without a request
//	signals (soft)     the tables       Config.Signals; dropped with the hand or the leadership
//	response times     a queue          soft state: the last 512 of two kinds; 64 queues, and one shared key for the rest
//
// A caller without a seat at a table adds nothing to the state or the log. A request that no later entry could make valid is refused
// at once (known.go). Requests for open tables and for unknown ones share one entry, at most ten times a second. The requests that wait
// for a batch are limited in total (Config.Mailbox) and fail when the leadership ends; gateways limit the requests of each session.
//
// The package makes no decision about a game or a seat (node/table does), owns no connection and no
// database, and does not choose the leader.
//
// node/host wires it.
//
// # Sleeping matches
//
//   - A seat that is not attached keeps no events, and its next attach gets a snapshot.
//   - Once the database has the match, each replica keeps only its compressed bytes, until a command decodes it
//     (state/sleep.go). A match stays decoded outside a hand, while it has spectators, above 256 KiB, or if its game
//     fails to restore the hand.
//   - Shard snapshots hold those bytes. Only the executable that wrote them skips decoding and checking every
//     match, and only on Linux (state/compact.go).
//   - A new leader visits only the matches that are awake.
//   - A leader with only matches wakes at least every 10 s. So a leader change adds at most 10 s to the clocks, besides the
//     outage.
package shard
