package policy

import (
	"cmp"
	"time"

	"teahouse/node/table/tablepb"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
)

const (
	// defaultAutoAfter is how many timeouts in a row start auto-play, unless the table sets a number.
	defaultAutoAfter = 2
	// maxAbsence bounds the turn time that a seat of a correspondence match may let pass without a move. Without it, a game's own
	// timeouts could keep a forgotten match open for years.
	maxAbsence = 90 * 24 * time.Hour
)

// Scope says which prompts have the table's turn limit instead of the game's.
type Scope uint8

const (
	PublicPrompts   Scope = iota // public prompts without a limit of their own; secret ones, such as mahjong's claims, stay short
	OrdinaryPrompts              // also secret prompts, because a JSON game has one default limit for public and secret ones
	AllPrompts                   // all prompts, and phases that start with a prompt
)

// Banks says which seats have a time bank.
type Banks uint8

const (
	NoBanks     Banks = iota
	PlayerBanks       // players only; the bank starts to run MaxGrace after a prompt's limit
	ChessBanks        // bots too; with an increment or without a turn limit, the bank runs without that grace
)

// Grace says whose round-trip time delays a deadline.
type Grace uint8

const (
	NoGrace     Grace = iota
	OwnGrace          // the seat's own round trip; timeouts apply one by one, in the order of their commands
	SharedGrace       // the longest round trip at the table; timeouts apply in deadline order, and equal ones together
)

// AutoPlay says when auto-play starts for a player who has not resigned.
type AutoPlay uint8

const (
	WhenAbsent AutoPlay = iota // on request, after a disconnect, and after AutoAfter timeouts
	OnRequest
	Never
)

// Takeover says how much time players get back after a leader change.
type Takeover uint8

const (
	FullTime    Takeover = iota // every open prompt starts over
	ShortGrace                  // deadlines that are near are extended
	NothingBack                 // the table does not change, so its record does not grow with each deploy
)

// Behaviour is a stored policy, decoded into flags and times. The table, its clock and the game read only these fields, whichever release
// created the table.
type Behaviour struct {
	Turn        uint32 // replaces the limit of the prompts in Scope; 0 = the game's
	Reserve     uint32 // time bank per seat and hand, also at an untimed table, where it lengthens the hidden wait
	Increment   uint32
	AutoDelay   uint32
	AutoAfter   uint32
	DesertAfter uint32 // ms without any player until the table is deserted; 0 = only once all have resigned
	MaxMissed   uint64 // turns, public or secret, that a player may miss in a row before resigning; 0 = any number

	Late     tablepb.Clock_Late
	Scope    Scope
	Banks    Banks
	Grace    Grace
	AutoPlay AutoPlay
	Takeover Takeover

	BankOnly      bool // public prompts in Scope have no turn limit: only the time bank runs
	Untimed       bool // no prompt shows a limit
	Unrated       bool // the hands change no standing
	BarsLeavers   bool // a player who leaves the round to others counts as abandoning it
	AutoPlayWaits bool // a timeout forfeits, so auto-play does not answer before the deadline
	TimeCredit    bool // a seat's time stands still while a server failure keeps its player away

	Announces     bool // clients get turn events, reasons for auto-play and the age of events, and can report ready for the next hand
	ShowsPresence bool
	ShowsClocks   bool // opponents see a seat's real time, instead of the most that the rules allow
	HidesPrompts  bool // a secret prompt leaves no trace in a seat's auto-play or grace
	HidesPauses   bool // a phase without a prompt also lasts a full turn, or a phase's length would reveal a secret prompt
	WholeViews    bool // each event is a whole view, so the table announces the end of a turn, and the game may reopen a prompt

	// FullContract means that the game has phases, optional and forfeiting prompts, limits per prompt, elapsed time, players and
	// setup data, and that the round has an ending and a final view.
	FullContract bool
	// Sleeps marks a correspondence match, which may rest for days between moves. It records no attach, detach or answer time, keeps no
	// events for a detached seat, and does not count toward the shard's unsettled hands.
	Sleeps bool

	// Remembers means that a hand gets its number and the carried value, that the rules can finish seats, end the round and withhold
	// an increment, and that a move may answer an earlier prompt of its turn.
	Remembers  bool
	OpenEnded  bool // the round may have up to game.MaxRoundHands
	DrawOffers bool
	Aborts     bool
	Open       *linkpb.OpenSeats // nil = the seats never change
	// NoStandIn means that no bot ever moves for a player of a correspondence match, and that the match keeps what absent players miss.
	NoStandIn bool
	// Endings marks a table from cluster level 13 on, and is passed to the game as game.Setup.Endings. The rules can then assign places, and
	// the scores of a hand that a resignation cuts short do not affect the places.
	Endings bool
	// TracksPresence means that auto-play started by an absence ends when the player returns, and that a public move by a timeout or by
	// auto-play cancels a draw offer. An open table also counts idle time from a player's last hand, says why a player has lost the chair,
	// and reports its attendance.
	TracksPresence bool
	// FairResults means that the players who stay are rated apart from those who resign, that a round without a contest is unrated, that
	// only one hand penalizes a resignation, and that the result lists the seats that have lost on time.
	FairResults bool
	// UnratedBots means that the game declares no strength for its bots, so a round with one changes no rating.
	UnratedBots bool
	// TimeoutDecides means that the rules have a timeout function, which can end a hand against a seat without a forfeit.
	TimeoutDecides bool
	// LegalTimeouts means that a timeout is a forfeit, or a move that the player could have made.
	LegalTimeouts bool
	// JudgesQuitters means that a forfeit of the last hand counts as a resignation, that a side loses if a member's quitting ends the
	// round, and that the result has each seat's moves and rating.
	JudgesQuitters bool
	// WatchesQuitters means that a resignation has ended the round if play has not continued after it.
	WatchesQuitters bool
	// OwnPlay means that a player who forfeits any hand or leaves for good is a quitter, and that no other seat gains from a quitter's
	// penalty. Only a rated table has it.
	OwnPlay bool
	// TrueResults means that missed moves make no player a quitter, and that a seat forfeits if the game fails at its deadline.
	TrueResults bool
	// BindingChanges means that hands change inventories, and that no player can void a hand once it has a move. A live table also
	// reports that a player who leaves early is unsettled.
	BindingChanges bool
	// SkipsUnread means that an open table deals its later hands without the players whose inventories are unread.
	SkipsUnread bool
	// RecordsReattach means that a hand's record has all that a replay needs of the attaches of a seat that was attached already.
	RecordsReattach bool
	// StrictMoves is passed to the game as game.Setup.StrictMoves.
	StrictMoves bool
	// Shares means that a player's JSON move is checked and recorded in its compact form, and that each seat has a share of the hand's
	// record and events.
	Shares bool
	// Audiences means that the game declares game.Policy.Audiences.
	Audiences bool
}

// Of returns the behaviour of a stored policy. Each cluster level adds to that of the one before.
func Of(t *tablepb.Timing, traits game.Traits) *Behaviour {
	c := t.GetClock()
	b := &Behaviour{
		Turn: c.GetTurnMs(), BankOnly: c.GetNoTurnLimit(), Reserve: c.GetReserveMs(), Late: c.GetLate(),
		AutoDelay: t.GetAutoMs(), AutoAfter: cmp.Or(c.GetAutoAfter(), defaultAutoAfter), DesertAfter: t.GetDesertedMs(),
		Untimed: c.GetUntimed(), Unrated: c.GetUntimed() || c.GetUnrated(), BarsLeavers: !c.GetUntimed(),
		Audiences: traits.Policy.HasAudiences(),
	}
	if c == nil {
		return b
	}
	b.Banks, b.Grace, b.Announces, b.ShowsPresence = PlayerBanks, OwnGrace, true, true
	if !b.Untimed {
		b.Increment = c.GetIncrementMs()
	}
	if c.GetNoAuto() {
		b.AutoPlay = OnRequest
	}
	if c.GetDeclared() {
		b.declare(c, traits)
	}
	if c.GetCorrespondence() {
		b.correspond(c, traits)
	}
	if r := t.GetRounds(); r != nil {
		b.Remembers, b.OpenEnded, b.DrawOffers, b.Aborts, b.Open = true, r.OpenEnded, r.DrawOffers, r.Aborts, r.Open
		b.NoStandIn, b.Endings, b.TracksPresence = b.Sleeps, r.Endings, r.TracksPresence
		b.FairResults, b.UnratedBots, b.JudgesQuitters = r.FairResults, r.UnratedBots, r.JudgesQuitters
		b.TimeoutDecides = r.FairResults && traits.JSON && !traits.NoTimeout
		b.LegalTimeouts = r.OwnPlay && (traits.NoTimeout || traits.LegalTimeout)
		b.WatchesQuitters, b.RecordsReattach = r.Leavers, r.Leavers
		b.OwnPlay = r.OwnPlay && !b.Unrated && r.Open == nil
		b.TrueResults = r.TrueResults
		b.Shares, b.StrictMoves = r.Shares, r.Shares // both begin at level 17
		b.BindingChanges = r.Leavers && r.Inventories.GetChanges()
		b.SkipsUnread = r.Leavers && r.Inventories != nil && r.Open != nil
	}
	if b.Open != nil { // an open table sits absent players out, so it neither bars them nor counts as deserted
		b.Unrated, b.BarsLeavers, b.DesertAfter = true, false, 0
	}
	return b
}

// declare adds the behaviour of tables that were created at cluster level versions.Policies or above.
func (b *Behaviour) declare(c *tablepb.Clock, traits game.Traits) {
	b.Banks, b.Grace, b.Takeover = ChessBanks, SharedGrace, ShortGrace
	b.FullContract, b.HidesPrompts, b.TimeCredit = true, true, c.GetTimeCredit()
	b.ShowsClocks = !c.GetHiddenClocks() && !b.Untimed
	if traits.JSON {
		b.Scope, b.WholeViews = OrdinaryPrompts, true
	}
	if traits.Forfeits {
		b.AutoPlay, b.AutoPlayWaits = OnRequest, true
	}
	if b.AutoPlay != WhenAbsent {
		b.DesertAfter = 0
	}
}

// correspond adds the behaviour of a correspondence match (cluster level versions.Matches).
func (b *Behaviour) correspond(c *tablepb.Clock, traits game.Traits) {
	b.Scope, b.AutoPlay, b.Takeover = AllPrompts, Never, NothingBack
	b.Sleeps, b.ShowsPresence, b.BarsLeavers, b.HidesPauses = true, false, false, c.GetHiddenClocks()
	b.MaxMissed = uint64(maxAbsence.Milliseconds()) / uint64(max(b.Turn, 1))
	if b.Late == tablepb.Clock_LATE_UNSPECIFIED && traits.NoTimeout {
		b.Late = tablepb.Clock_LATE_RESIGN
	}
}

// GameRule returns what a missed deadline does, as the value for game.Setup.Late.
func (b *Behaviour) GameRule() game.Late {
	switch b.Late {
	case tablepb.Clock_LATE_TIMEOUT:
		return game.LateTimeout
	case tablepb.Clock_LATE_FORFEIT:
		return game.LateForfeit
	}
	return ""
}

// Overrides reports whether a prompt is in the scope of the table's turn limit.
func (b *Behaviour) Overrides(p game.Prompt) bool {
	switch b.Scope {
	case PublicPrompts:
		return !p.OwnLimit && !p.Secret
	case OrdinaryPrompts:
		return !p.OwnLimit
	}
	return true
}

// HasBank reports whether the seat of a player or a bot has a time bank.
func (b *Behaviour) HasBank(bot bool) bool {
	if bot {
		return b.Banks == ChessBanks
	}
	return b.Banks != NoBanks
}

// Admit clears the fields of a game's prompt that a table without FullContract does not support.
func (b *Behaviour) Admit(p *game.Prompt) {
	if !b.FullContract {
		p.OwnLimit, p.Optional, p.Forfeits = false, false, false
	}
}
