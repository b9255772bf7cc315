// Package coordinator decides everything that the whole cluster must agree on: the members and shards, each player's epoch, the tickets
// in the queues, and the table at which each player sits. It consists of a replicated state machine and of the work that its leader does.
//
//	c, err := coordinator.New(coordinator.Config{Node: "node-1", Propose: propose, …})
//	group, err := host.Start(raftgroup.GroupConfig{ID: raftgroup.Coordinator, Machine: c, OnState: c.OnState})
//	go c.Run(ctx)
//	…
//	c.Handle(peer, request, reply)   // any of Methods
//
// The state machine is package state, whose parts DESIGN.md lists with the paths of a login and a ticket. methods.go has the
// dispatch table. The leader, by node/runtime/leader, batches the requests that arrive while an entry is in flight and advances log time.
// leadership.go lists what else it does, such as pairing tickets and sending the shards their outboxes.
//
// The package opens no connection, starts no Raft group and knows no game rules. Only node/host, node/membership/roster, the
// services in node and bench may import it.
//
// # Answers
//
// A call that changes or binds anything is answered from an applied entry. Other answers come from the leader's memory, after a
// majority has confirmed that it still leads (reads.go). Only lists and the gateways' polls skip that. A player's queue commands carry (epoch,
// number). The last decided command is kept with its answer, so that a repetition gets the same
// answer; a decided command uses up its number, whether it was granted or refused, except with BUSY. Numbers grow
// within an epoch; gaps are allowed. A command with an older epoch is SUPERSEDED.
//
// Epochs count the logins of all players together, and every player is remembered from login on. An
// unknown player was therefore forgotten, and will get a higher epoch than any before: the answer is
// SESSION_FORGOTTEN, and the client resumes.
//
// # Limits
//
// A full mailbox (Config.MaxWaiting) answers BUSY. Everything that is replicated has an owner, a limit and an end, the last in
// log time. An origin is the network address from which a player logged in last; an address that a gateway trusts is no origin.
// The limits of origins also apply to their IPv6 networks (see package origin).
//
//	what              owner     of one owner                  in all                  ends
//	idle players      origin    OriginIdle, then the oldest   Idle of those who have  after Remember (30 days)
//	                            is forgotten                  played, Idle of others  without a visit
//	busy players      origin    OriginBusy, then QUEUE_FULL   by tickets, tables and  with ticket, table or room
//	                                                          rooms
//	tickets           player    1                             Tickets, QUEUE_FULL     by a table, a cancel, or Absence
//	kinds of tables   operator  what the queues offer         Queues                  with the last ticket
//	tables            players   1 a player                    Tables, then they wait  when the shard says so
//	unconfirmed ones  shard     Pending, then it gets none    by shards               by the shard's answer
//	arrivals          shard     Pending, then it gets none    by shards               by the shard's answer
//	rooms             players   1 a player                    Rooms, QUEUE_FULL       with its last member, unless it is claimed
//	empty rooms       origin    4, and 1 a host; then the     those that Rooms leaves after 30 minutes, or for a new room
//	                            oldest closes
//	listed rooms      origin    4, then ROOM_LIST_FULL        by rooms; 1000 shown    with the room, or by command
//	room codes tried  player    10, and then one in 10 s      20,000 are counted      (soft) once the burst is restored
//	testers           operator  1000 of the maintenance       the same                with it
//	last answers      player    1                             by players              with the player
//	revoked logins    player    by the player's logins        about 50,000 and the    once their tokens have expired,
//	                                                          unsaved, up to 90,000   or the database has them
//	replaced disks    node      1 a replacement               1024                    the oldest is forgotten
//	queues, members   operator  1000 of each                  the same                by command
//
// An idle player has no ticket, table or room. Newcomers, who have finished no round, are counted apart from players who have, so a
// flood of guest logins evicts only other newcomers. Log time hardly passes in an idle cluster, so a month may last longer there.
//
// # Presence
//
// A ticket lasts while its player is connected: every two seconds, and at once to a new leader, a gateway reports that it serves a
// session of the player's newest epoch. A disconnected player is not paired, but keeps the place in the queue. After ten seconds of log
// time within one leadership term the ticket expires, unless it is paired. The command that expires it names the epoch, so it cannot
// affect a player who has returned. The next login reports the loss (LoginReply.unqueued).
//
// # Queues
//
// A queue may be for players who want to be alone with bots (Queue.Alone), and without time limits
// (Queue.Untimed).
//
// A queue's configuration lists the modes, stakes and hands that players may choose. All combinations together fit in the limit of
// queues, so no player's choice crowds out another's.
//
// The queues are replicated: those of the first leader's Config, until SetQueues replaces them. Tickets for what is no
// longer offered end with QUEUE_CLOSED; tables play on.
//
// # Rooms
//
// Players can meet in rooms. The host chooses rules, which the leader checks (Config.Play), and each member accepts that
// revision of them. The start gives all members one ticket, for a private table or as one party in a queue. So a member also has at most
// one ticket and one table, and cannot join a queue alone. The members cannot change while the table is being created. Hands at a private
// table change no standings. Each change to a room has a revision, by which gateways notice a lost push. A member who is disconnected
// for two minutes of log time within one leadership term leaves the room.
//
// Those minutes do not count during the room's round, and a room without a connected member is kept for its host
// (state/absence.go). A host can also list a room (state/roomlist.go). The leader builds the list at most once a second, outside the log.
//
// # Open tables
//
// Players can arrive at a running table, through its shard's outbox, and leave it one by one. The table's record lasts
// until its shard reports the end of the round, even without players.
//
// # Correspondence matches
//
// A player also has up to game.MaxMatches correspondence matches and tickets. They have their own
// limits (Limits.Matches, ShardMatches and OriginMatches), need no presence, and keep their players from being forgotten.
//
// # Queue statistics
//
// queue.list shows how many players wait and play, and the expected wait. The figures are computed at most once a second, and also give
// a ticket's progress. The leader pushes that to each waiting player's gateway: a change at most once a second, and the same again after
// five seconds, to 1000 players a second in turn. queue.binding returns it too. None of this is replicated. Each replica takes the recent
// waits from the entries that it has applied: the last 16 of each of at most 1024 kinds of tables, for ten minutes of log time.
//
// # Moves between open tables
//
// A queue's table reports which players can play (Attendance). While any table is stranded, the leader plans once a second who
// moves and who gets an offer (state/internal/tables/regroup.go). Players gather where a move would cost most. A plan names the report
// that it answers, so a late one has no effect. A move ends the stay and creates a ticket with the stay's id, which Released
// names, so the gateway polls for it as after a join. A queue.join in the same session returns that ticket.
package coordinator
