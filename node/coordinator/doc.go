// Package coordinator decides everything that the whole cluster must agree on: which nodes are members,
// which shards there are, who is logged in with which epoch, who waits in which queue and who sits at
// which table. It consists of a replicated state machine and of the work that its leader does.
//
//	c, err := coordinator.New(coordinator.Config{Node: "node-1", Propose: propose, …})
//	group, err := host.Start(raftgroup.GroupConfig{ID: raftgroup.Coordinator, Machine: c, OnState: c.OnState})
//	go c.Run(ctx)
//	…
//	c.Handle(peer, request, reply)   // any of Methods
//
// The state machine is package state. methods.go has the dispatch table. The leader, by node/leader, batches the requests that
// arrive while an entry is in flight and advances log time. leadership.go lists what else it does, such as pairing tickets and sending
// the shards their outboxes.
//
// # Answers
//
// Every answer comes from an applied entry, reads included. A player's queue commands carry (epoch,
// number). The last decided command is kept with its answer, so that a repetition gets the same
// answer; a decided command uses up its number, whether it was granted or refused, except with BUSY. Numbers grow
// within an epoch; gaps are allowed. A command with an older epoch is SUPERSEDED.
//
// Epochs count the logins of all players together, and every player is remembered from login on. An
// unknown player was therefore forgotten, and will get a higher epoch than any before: the answer is
// SESSION_FORGOTTEN, and the client resumes.
//
// # Bounds
//
// A full mailbox (Config.MaxWaiting) answers BUSY. Everything that is replicated has an owner, a bound and an end, the last in
// log time. An origin is the network address from which a player logged in last; addresses that a gateway trusts are none.
// What is said of origins holds from level 3 on.
//
//	what              owner     of one owner                  in all                  ends
//	idle players      origin    OriginIdle, then his oldest   Idle of those who have  after Remember (30 days)
//	                            is forgotten                  played, Idle of others  without a visit
//	busy players      origin    OriginBusy, then QUEUE_FULL   by tickets, tables and  with ticket, table or room
//	                                                          rooms
//	tickets           player    1                             Tickets, QUEUE_FULL     by a table, a cancel, or Absence
//	kinds of tables   operator  what the queues offer         Queues                  with the last ticket
//	tables            players   1 a player                    Tables, then they wait  when the shard says so
//	unconfirmed ones  shard     Pending, then it gets none    by shards               by the shard's answer
//	arrivals          shard     Pending, then it gets none    by shards               by the shard's answer
//	rooms             players   1 a player                    Rooms, QUEUE_FULL       with the last who is in it
//	room codes tried  player    10, and then one in 10 s      20,000 are counted      (soft) when he may try freely again
//	testers           operator  1000 of the maintenance       the same                with it
//	last answers      player    1                             by players              with the player
//	ended logins      player    20,000 bans in all            100,000                 once their tokens have expired
//	replaced disks    node      1 a replacement               1024                    the oldest is forgotten
//	queues, members   operator  1000; those of the birth      the same                by command
//
// Idle players are without ticket, table and room. Newcomers, who have finished no round, are kept apart from those who have
// played, so guests who only log in make the cluster forget nobody else. While nobody does anything, log time hardly
// passes, so a month may be longer then.
//
// # Presence
//
// A ticket lives while its player is there: while a gateway says, every two seconds and at once to a new leader, that
// it serves a session of the player's newest epoch. Who has gone is not matched, but keeps his place; after ten seconds of log time
// within one reign the ticket ends, a matched one never. What ends a ticket names the epoch, so it cannot hurt a player who has come
// back. He hears of it with his next login (LoginReply.unqueued).
//
// # Queues
//
// A queue may be for players who want to be alone with bots (Queue.Alone), and without time limits
// (Queue.Untimed).
//
// What players may choose (modes, stakes, hands) are lists in the configuration of a queue, and all that
// they allow together fits in the bound of queues: whatever players ask for, they take nothing from
// others. (At level 1 any stake may be asked for; the lists are in the log from level 2 on.)
//
// From level 3 on the queues are the cluster's own: those of the first leader's Config at its birth, then what SetQueues
// puts in their place. Tickets for what is no longer offered end with QUEUE_CLOSED; tables play on.
//
// # Rooms
//
// From level 6 on people meet in rooms (rooms.go). The host says what is played, by rules that the leader has had checked
// (Config.Play), everybody agrees with that revision of them, and the start gives all of them one ticket. So a player has at most one ticket
// and one table, also in a room, and whoever is in one joins no queue by himself. While the table is being made the same people stay in the room.
// Or the room waits in a queue as one party. Hands at tables of rooms' own change nobody's standing. Each change has a revision, by which gateways notice that a push was lost. Whoever is away
// for two minutes of log time within one reign has left.
//
// # Open tables
//
// From level 12 on, players can arrive at a running table, through its shard's outbox (state/arrivals.go), and leave it one by one
// (state/chairs.go). The table's record lasts until its shard reports the end of the round, even without players.
//
// # Correspondence matches
//
// From level 11 on a player also has up to game.MaxMatches correspondence matches and tickets (state/matches.go). They have their own
// limits (Limits.Matches, ShardMatches and OriginMatches), need no presence, and keep their players from being forgotten.
//
// # What is shown
//
// queue.list says who waits and plays, and how long one waits. The figures are made at most once a
// second, however many ask, and serve a ticket's progress too: the leader pushes to the gateway of each
// player who waits what is new, once a second at most, and again after five seconds; 1000 players a
// second, the others in turn. queue.binding tells the same. What players know is soft and ends with
// the ticket or the leadership. How long tickets have waited lately is soft: each replica knows it
// from the entries that it has applied, the last 16 waits of each of at most 1024 kinds of tables,
// for ten minutes of log time.
//
// The package opens no connection, starts no Raft group and knows no game rules. Only node/host and node/roster may
// import it.
package coordinator
