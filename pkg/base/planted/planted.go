// Package planted defines deliberate bugs, which show that the cluster simulation can detect bugs of
// their kind. Without the build tag `planted`, Is is a constant false and the compiler removes them.
//
//	if planted.Is(planted.LowerEpoch) { … }
//
// Each breaks a guarantee of DESIGN.md, or a rule that upholds one. Package bench/chaos/simulate lists them
// with their effects. Is may be called only in the code that enforces the rule, and only tests may
// choose a bug.
package planted

// Bug is a planted bug.
type Bug uint8

// The bugs by package, each with the guarantee (by number) or the rule (by its heading) that it breaks: see
// DESIGN.md and deploy/docs/en/internals.
const (
	None Bug = iota

	// node/table
	RepeatBehindEpoch // no effect: after a doubt, the gateway masks the bug that this name planted
	ReplyWithoutHash  // guarantee 1: a different move that reuses the last move's number gets that move's reply
	RefusalUsesNumber // Moves: a refused move uses up its sequence number
	TimeCarriedOver   // Time: after a leader change, open prompts keep only the time they had left
	NoSnapshot        // guarantee 3: a client that is too far behind gets the remaining events instead of a snapshot
	PaceForgotten     // Bots: a snapshot omits the players' pace, so later timing padding differs between replicas
	DesertedCutShort  // Clocks: a table with no player present does not play its remaining hands
	LowerEpoch        // Sessions: an attach with a lower epoch is accepted

	// node/shard
	AnswerInDoubt   // guarantee 1: a command is answered OK although it may never be applied
	CreatedAgain    // Outboxes: repeating a confirmed request to create a table creates it again
	RefusalForgot   // Outboxes: a refused request to create a table succeeds when it is repeated
	SettledUnasked  // guarantee 5: a hand counts as settled whatever the database says
	SettleTimeInSum // guarantee 5: the hash of a result covers the time of its settlement, so a retry conflicts
	GoneUnasked     // Leaders: a leader reports a table as gone that it has merely not seen

	// node/coordinator
	PairForgotten // Sessions: a repeated queue command is decided again
	CancelMatched // guarantee 4: a cancel withdraws a ticket that has already matched
	UnbindsAnyone // guarantee 4: the end of a table unbinds its players from whatever table they are at
	EndedResumes  // Sessions: a revoked login can still resume

	ServesRetiring // Placement: a retiring shard gets new tables
	TakesLateSteps // Placement: a planner step is applied although it was made for another member list
	LeavesTooSoon  // Placement: a node deletes its replica while the group's membership is still changing
	KeepsForEver   // Placement: a node does not delete its replica of a removed shard

	// node/coordinator/placement
	VotesTooFew    // Placement: a leaving node gives up its coordinator vote before a replacement can take it
	NeverRests     // Placement: a replica moves although that does not improve the balance
	GivesUpOneMore // Placement: a node is evicted while a group may still need it
	StaysUneven    // Placement: an overloaded node keeps its excess replicas

	// pkg/cluster/raftgroup
	DropsFirst       // Disks: a responsive member is dropped before its successor can vote
	ChangesBlind     // Disks: membership changes although too few members respond
	VoteForgotten    // Disks: a replica that is deleted and added again forgets its earlier vote
	RejectDeposes    // Unreliable networks: a single follower that its leader rejects gets the leader replaced
	NoDamping        // Unreliable networks: a leader on a lossy network reclaims leadership immediately
	WallClock        // Unreliable networks: heartbeat timeouts use a clock that can be set back
	ClosedInTransfer // Unreliable networks: a link times out while a long entry is arriving

	// pkg/client, pkg/cluster/link
	GivesUpInDoubt // Moves: an unknown outcome counts as a refusal
	LowerTerm      // Leaders: an announcement of a lower term replaces the route

	// gateway/session
	ForwardedTwice // guarantee 3: the last event is forwarded again
	EndedStays     // Sessions: a gateway that learns of a revoked login keeps its session open
	NoReattach     // guarantee 3: a session does not reattach to a new leader, and misses events that the old one did not push

	// Each of these breaks a property that TestPeople in bench/chaos/simulate checks.
	LonePlayersStay     // an open table neither moves its only player to another table nor offers to
	MoveLosesTotal      // a queue moves a player to another table although the player has a score total
	SitInKeepsChair     // sitting back in at an open table restarts the player's idle time
	AutoPlayStays       // auto-play stays on when an absent player returns
	ChoiceForgotten     // auto-play that the player chose is turned off when the player returns
	OutcomeVanishes     // an ended challenge is not listed
	OfferUnmarked       // match.list does not show a draw offer
	NoRemovalReason     // a login does not say why the player was removed from a table
	BlockKeepsChallenge // a block does not end earlier challenges
	RematchIgnoresBlock // a blocked player's rematch offer arrives
	BlockDeclines       // blocking a challenger declines the challenge, which reveals the block
	AbortPassesOn       // the rematch of an aborted round gives the first move to the next player
	AbortForgotten      // a queue seats a player at random after an abort
	AbortCounts         // an aborted match still counts against the limit on rated challenges
	CancelMissesJoin    // a cancel has no effect on a queue join that has no answer yet
	OfferOutlasts       // a draw offer survives a timeout
	NetworkUnlimited    // limits on challenges count only single addresses
	RoomDiesWithHost    // a room closes when its disconnected host is removed
	RemovedInRound      // a room removes absent members during its round
	NoMissedResult      // a login does not return the result of a missed round
	ListOmitsRooms      // the list of open rooms stays empty
)
