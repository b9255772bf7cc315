package versions

// FirstLevel is the cluster level of logs, snapshots and member lists that name none.
const FirstLevel = 1

// BaseLevel is the lowest cluster level at which this build serves. It reads the logs and snapshots of lower levels, and then raises
// the level. So a feature of this level or below is gated only where stored data is applied or read.
const BaseLevel = 16

// Feature is something that a cluster may replicate or send only from a certain level on, because
// earlier builds cannot read it. Its value is that level.
type Feature uint32

// The features, each with the cluster level that introduces it.
const (
	// Choices are a queue's lists of stakes and hands, practice queues, and tables that know their queue.
	Choices Feature = 2

	// Revocations are token families, logout and bans.
	Revocations Feature = 3
	// Presence ends tickets when their players leave. It also adds replicated queue settings, points, and quotas per client address.
	Presence Feature = 3

	// Scaling adds and removes nodes.
	Scaling Feature = 4

	// Rooms adds rooms, unrated tables, bot accounts and penalties for abandoning a round.
	Rooms Feature = 6

	// Spectators are a room's spectator settings, and ratings shown at the table.
	Spectators Feature = 7

	// Placement is the operator's choice of voters, zones, retiring shards and manual admission.
	Placement Feature = 8

	// Voters limits the coordinator's Raft group to its voters. Other nodes fetch the cluster's topology from it, versioned by
	// the member list's number.
	Voters Feature = 9

	// OpenGames are third-party games and backends: seat ranges, point scores, queue timers, resigning,
	// contained game faults, state checksums and scripted games.
	OpenGames Feature = LevelOpen

	// Budgets are size limits in bytes, state deltas in the log, and tables that outlive a game's upgrade.
	Budgets Feature = LevelBudgets
	// Policies are declared by games and overridden by queues, rooms and backends. They come with teams and setup data.
	Policies Feature = LevelBudgets
	// Matches are correspondence matches and their restore from the database.
	Matches Feature = LevelBudgets

	// Rounds adds a round's history of hands, long rounds, finished seats, draw offers and aborts.
	Rounds Feature = Growth
	// OpenTables change their players between hands.
	OpenTables Feature = Growth
	// Challenges start correspondence matches between chosen players.
	Challenges Feature = Growth
	// Growth is every replicated format that release 0.4.0 cannot read.
	Growth Feature = 12

	// Stalls records the leader's executable in the log, and preserves a correspondence match through any fault of its Go game.
	Stalls Feature = Continuity
	// Continuity is every replicated format that release 0.5.0 cannot read.
	Continuity Feature = 13
	// Returns adds the rules for players that leave and return: idle chairs, moves between open tables, the end of auto-play and of
	// draw offers, and aborts that give the aborting player no advantage.
	Returns Feature = Continuity

	// Resilience is every replicated format that release 0.6.0 cannot read.
	Resilience Feature = 14
	// FairResults rates the players that stay separately from those that resign, penalizes a resignation only once, and marks losses
	// on time. It also adds unrated queues and the declared strength of bots.
	FairResults Feature = Resilience
	// OpenRooms lets rooms be listed, and kept for an absent host. A returning player learns of a removal from a room and of a
	// missed result.
	OpenRooms Feature = Resilience

	// Liveness is every replicated format that release 0.7.0 cannot read.
	Liveness Feature = 15
	// Inventories are the objects that tables read for their players, and that hands change.
	Inventories Feature = Liveness

	// Balancing is every replicated format that release 0.8.0 cannot read. New tables are placed by the nodes' weights and headroom,
	// and wait while the cluster is full.
	Balancing Feature = 16
	// Leavers keeps a player who leaves a table early from escaping its changes to inventories, and a quitter's team from keeping its
	// lead through a pause. It also lets an open table deal without a newcomer whose inventory is unread, and completes the
	// record of a hand in which a seat attaches again.
	Leavers Feature = Balancing

	// Custody is every replicated format that release 0.9.0 cannot read.
	Custody Feature = 17
	// Stops records which members have stopped gracefully.
	Stops Feature = Custody
	// Ledger charges each live table the learned cost of its kind.
	Ledger Feature = Custody
	// OwnKeys gives each backend its own idempotency keys.
	OwnKeys Feature = Custody
	// Carrying gives a restored cluster its challenges, correspondence tickets and queue penalties back.
	Carrying Feature = Custody
	// OwnPlay rates a player who does not play a round to its end as last, and lets no other seat gain from that.
	OwnPlay Feature = Custody
	// LoadTestsApart pairs the guests of load tests only with each other.
	LoadTestsApart Feature = Custody
	// PrivateTables tells the coordinator and a table's players that the table is closed to spectators by default.
	PrivateTables Feature = Custody
	// CurrentInventories lets a hand see its table's earlier changes to inventories, and closes a player's shop during a live round.
	CurrentInventories Feature = Custody
	// PrivateReplays stores with a table that its game has no open replays. Such a table reveals no seed.
	PrivateReplays Feature = Custody
	// Shares records a JSON move in its compact form, and limits what each seat may use of a hand's record and events.
	Shares Feature = Custody
	// Trials lets a leader try a Go game's move before it logs it, limit what a seat adds to a game's state, and name the fault for
	// which it voids a table.
	Trials Feature = Custody
	// RoomSwitches lets room.enter take a player out of another room or a queue, and tells a kicked player why it is refused.
	RoomSwitches Feature = Custody
	// Reservations lets an old ticket keep younger ones as its company.
	Reservations Feature = Custody
	// Autoscaling records the number of nodes that the cluster wants.
	Autoscaling Feature = Custody

	// Fairness is every replicated format that release 0.10.0 cannot read.
	Fairness Feature = 18
	// TrueResults makes no player a quitter for missing moves, and lets a seat forfeit if the game fails at its deadline.
	TrueResults Feature = Fairness
	// Holders lets the matches of a game that spends hold their players' inventories, and merges a hand's change with other writes.
	Holders Feature = Fairness
	// Audiences lets the rules say who gets a seat's signals and table chat.
	Audiences Feature = Fairness
	// JoinTokens lets processes join with a token. Their certificates are from the cluster's issuer, which earlier releases reject.
	JoinTokens Feature = Fairness
	// LostNodes records how many nodes have left the cluster although it wanted them.
	LostNodes Feature = Fairness
)

const (
	// LevelOpen is the level of OpenGames, and the highest of release 0.3.0.
	LevelOpen = 10

	// LevelBudgets is the level of Budgets, and the highest of release 0.4.0.
	LevelBudgets = 11
)

// At reports whether a cluster at the level allows the feature.
func (f Feature) At(level uint32) bool { return level >= uint32(f) }

// Level returns the lowest cluster level that allows the feature.
func (f Feature) Level() uint32 { return uint32(f) }

// Levels returns the cluster levels whose formats this build can read.
func Levels() Range { return Range{FirstLevel, Fairness.Level()} }
