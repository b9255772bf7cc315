// Package planted has bugs that are made on purpose, to show that the simulation of a cluster
// finds bugs of their kind. Without the build tag `planted` there are none: Is is a constant false,
// and the compiler leaves the bugs out.
//
//	if planted.Is(planted.LowerEpoch) { … }
//
// Each breaks a promise of DESIGN.md, or a rule that keeps one. Package bench/simulate has a table of
// them, with the effect of each. Is may be called only in the code that enforces the rule, and only
// tests may choose a bug.
package planted

// Bug is a planted bug.
type Bug uint8

// The bugs by package, each with the promise (by number) or the rule (by its heading) that it breaks: see
// DESIGN.md and deploy/docs/en/internals.
const (
	None Bug = iota

	// node/table
	RepeatBehindEpoch // Moves: a resent move is looked up only after its epoch is checked
	ReplyWithoutHash  // guarantee 1: any content under the last number gets the last reply
	RefusalUsesNumber // Moves: a refused move uses up its number
	TimeCarriedOver   // Time: after a change of leaders, open prompts keep only the time they had left
	NoSnapshot        // guarantee 3: a client that is too far behind gets the remaining events instead of a snapshot
	PaceForgotten     // Bots: a snapshot lacks how quick players are, so later holds differ between replicas
	DesertedCutShort  // Clocks: a table that nobody is at does not play the hands that are left
	LowerEpoch        // Sessions: an attach with a lower epoch is accepted

	// node/shard
	AnswerInDoubt   // guarantee 1: a command is answered OK although it may never be applied
	CreatedAgain    // Outboxes: a creation that was confirmed makes its table again
	RefusalForgot   // Outboxes: a creation that was refused is confirmed when it is repeated
	SettledUnasked  // guarantee 5: a hand counts as settled whatever the database says
	SettleTimeInSum // guarantee 5: the hash of a result covers the time of its settlement, so a retry conflicts
	GoneUnasked     // Leaders: a leader says that a table is gone of which it has not heard

	// node/coordinator
	PairForgotten // Sessions: a repeated queue command is decided again
	CancelMatched // guarantee 4: a cancel takes back a ticket that has matched
	UnbindsAnyone // guarantee 4: the end of a table unbinds its players from whatever table they are at
	EndedResumes  // Sessions: a login that was ended still resumes

	ServesRetiring // Placement: a shard that retires gets tables
	TakesLateSteps // likewise: a step of the planner is taken that was made for another member list
	LeavesTooSoon  // likewise: a node deletes its replica while the group that it leaves still changes
	KeepsForEver   // likewise: a node does not delete its replica of a shard that has ended

	// node/placement
	VotesTooFew    // likewise: whoever leaves gives up its vote in the coordinator's group before somebody else can have it
	NeverRests     // likewise: a replica moves although nothing gets better by it
	GivesUpOneMore // likewise: a node is evicted while a group may still need it
	StaysUneven    // likewise: what a node keeps too much stays there

	// pkg/raftgroup
	DropsFirst       // Disks: a member that answers is dropped before its successor has the vote
	ChangesBlind     // Disks: members are changed although too few of them answer
	VoteForgotten    // Disks: a replica that is deleted and added again votes as if it had never been there
	RejectDeposes    // Unreliable networks: one follower that is refused by its leader has it replaced
	NoDamping        // Unreliable networks: a leader whose lines lose packets asks its place back at once
	WallClock        // Unreliable networks: silence is measured by a clock that can be set back
	ClosedInTransfer // Unreliable networks: a link is closed as silent while a long entry arrives

	// pkg/client, pkg/link
	GivesUpInDoubt // Moves: an unknown outcome counts as a refusal
	LowerTerm      // Leaders: an announcement of a lower term replaces the route

	// gateway/session
	ForwardedTwice // guarantee 3: the last event is forwarded again
	EndedStays     // Sessions: a gateway that hears of a login's end leaves its session alone
	NoReattach     // guarantee 3: a session does not attach again at a new leader, which could send what the old one did not push

	// Each of these breaks a property in "What players get" of guarantees.md.
	LonePlayersStay     // a table neither moves its lone player nor offers a move
	MoveLosesTotal      // a queue moves a player who has a total
	SitInKeepsChair     // sitting in restarts the idle time
	AutoPlayStays       // a return does not end auto-play
	ChoiceForgotten     // a return ends auto-play that the player chose
	OutcomeVanishes     // an ended challenge is not listed
	OfferUnmarked       // match.list does not show a draw offer
	NoRemovalReason     // a login does not say why the player has lost a chair
	BlockKeepsChallenge // a block leaves earlier challenges alone
	RematchIgnoresBlock // a blocked player's rematch offer arrives
	BlockDeclines       // a block declines the challenge, which reveals it
	AbortPassesOn       // the rematch of an aborted round passes the first move on
	AbortForgotten      // a queue seats a player at random after an abort
	AbortCounts         // an aborted match uses up a rated challenge
	CancelMissesJoin    // a cancel does not reach a join that has no answer yet
	OfferOutlasts       // a draw offer survives a timeout
	NetworkUnlimited    // limits on challenges count only single addresses
	RoomDiesWithHost    // a room closes when its disconnected host is removed
	RemovedInRound      // a room removes absent members during its round
	NoMissedResult      // a login does not bring the result of a missed round
	ListOmitsRooms      // the list of open rooms stays empty
)
