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
// # What a shard keeps, and whose it is
//
//	tables             the coordinator   Config.MaxTables, more are refused; a table ends with its round and Config.Retention
//	matches            the coordinator   its own limit for correspondence matches; they are outside MaxTables and Unsettled
//	kept matches       the matches       of a Go game that this build lacks: 4 MiB of commands each, beyond it the open hand is lost here
//	refused creations  the coordinator   the newest 1024
//	unsettled hands    the tables        Config.Unsettled, beyond it nothing is dealt
//	unsaved matches    the tables        one note for each; a match keeps at most 256 unsaved turns
//	seat notes (soft)  the tables        whether a gateway has confirmed each attachment; they end with the table or the leadership
//	shows (soft)       who watches    maxShows tables, each with one hand and what is yet to be shown; one that nobody asks for ends after 20 s
//	habits (soft)      a queue           512 times of two kinds, new ones replace old ones; 64 queues, further ones share one place
//
// A caller without a seat at a table leaves nothing here, and nothing in the log: what no later entry can change is refused at once
// (known.go), and all requests for open tables and for missing ones share an entry, ten a second at most. Requests that wait for a batch
// are bounded in all (Config.Mailbox) and end with the leadership; gateways bound what one session may ask.
//
// The package makes no decision about a game or a seat (node/table does), owns no connection and no
// database, and does not choose the leader.
//
// node/host may import it.
//
// # Sleeping matches
//
//   - A seat that is not attached keeps no events, and its next attach gets a snapshot.
//   - Once the database has the match, each replica keeps only its compressed bytes, until a command decodes it
//     (state/sleep.go). A match stays decoded outside a hand, while it has spectators, above 256 KiB, or if its game
//     fails to restore the hand.
//   - From level 12, shard snapshots hold those bytes. Only the executable that wrote them skips decoding and checking every
//     match, and only on Linux (compact.go).
//   - A new leader visits only the matches that are awake.
//   - A leader with only matches wakes at least every 10 s. So a leader change adds at most 10 s to the clocks, besides the
//     outage.
package shard
