package policy

import (
	"cmp"
	"time"

	"teahouse/node/table/tablepb"
	"teahouse/pkg/game"
	"teahouse/pkg/link/linkpb"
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
	PublicPrompts   Scope = iota // public prompts without a limit of their own; this spares the short claims of a game such as mahjong
	OrdinaryPrompts              // also secret prompts, because a JSON game has one default for both
	AllPrompts                   // all prompts, and phases that start with a prompt
)

// Banks says which seats have a time bank.
type Banks uint8

const (
	NoBanks     Banks = iota
	PlayerBanks       // players only; the bank runs after a prompt's limit, and the first MaxGrace is free
	ChessBanks        // bots have one too; it may run without a limit, and is then charged exactly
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

	BankOnly      bool // public prompts in Scope have no limit
	Untimed       bool // no prompt shows a limit
	Unrated       bool // the hands change no standing
	BarsLeavers   bool // a player who leaves the round to others counts as abandoning it
	AutoPlayWaits bool // a timeout forfeits, so auto-play does not answer before the deadline

	Announces     bool // seats learn of turns, reasons for auto-play and the age of events, and can be ready
	ShowsPresence bool
	ShowsClocks   bool // opponents see a seat's real time, instead of the most that the rules allow
	HidesPrompts  bool // a secret prompt leaves no trace in a seat's auto-play or grace
	HidesPauses   bool // a phase lasts one turn also without a prompt, because its length would reveal a secret one
	WholeViews    bool // events are views, so the end of a wait is announced, and the game may reopen a prompt

	// FullContract means that the game has phases, optional and forfeiting prompts, limits per prompt, elapsed time, players and
	// setup data, and that the round has an ending and a final view.
	FullContract bool
	// Sleeps means that the table rests for days between moves. It records no visit and no answer time, keeps no events for a
	// detached seat, and does not count toward the shard's unsettled hands.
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
	// Endings is game.Setup.Endings. It also means that the rules can give places, and that a resignation lifts no finished seat.
	Endings bool
	// TracksPresence means that a return ends the auto-play of an absence, and that a draw offer ends with any move that the clock makes.
	// An open table counts idle time from a player's last hand, gives the reason of a release, and reports its attendance.
	TracksPresence bool
	// FairResults means that the players who stay are rated apart from those who resign, that a round without a contest is unrated,
	// that a resignation is fined once, and that the result names the losses on time.
	FairResults bool
	// UnratedBots means that the game declares no strength for its bots, so a round with one changes no rating.
	UnratedBots bool
	// TimeoutDecides means that the rules have a timeout function, which can end a hand against a seat without a forfeit.
	TimeoutDecides bool
}

// Of returns the behaviour of a stored policy. Each cluster level adds to that of the one before.
func Of(t *tablepb.Timing, traits game.Traits) *Behaviour {
	c := t.GetClock()
	b := &Behaviour{
		Turn: c.GetTurnMs(), BankOnly: c.GetNoTurnLimit(), Reserve: c.GetReserveMs(), Late: c.GetLate(),
		AutoDelay: t.GetAutoMs(), AutoAfter: cmp.Or(c.GetAutoAfter(), defaultAutoAfter), DesertAfter: t.GetDesertedMs(),
		Untimed: c.GetUntimed(), Unrated: c.GetUntimed() || c.GetUnrated(), BarsLeavers: !c.GetUntimed(),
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
		b.FairResults, b.UnratedBots = r.FairResults, r.UnratedBots
		b.TimeoutDecides = r.FairResults && traits.JSON && !traits.NoTimeout
	}
	if b.Open != nil { // absent players are sat out instead
		b.Unrated, b.BarsLeavers, b.DesertAfter = true, false, 0
	}
	return b
}

// declare adds the behaviour of versions.Policies.
func (b *Behaviour) declare(c *tablepb.Clock, traits game.Traits) {
	b.Banks, b.Grace, b.Takeover = ChessBanks, SharedGrace, ShortGrace
	b.FullContract, b.HidesPrompts = true, true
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

// correspond adds the behaviour of versions.Matches.
func (b *Behaviour) correspond(c *tablepb.Clock, traits game.Traits) {
	b.Scope, b.AutoPlay, b.Takeover = AllPrompts, Never, NothingBack
	b.Sleeps, b.ShowsPresence, b.BarsLeavers, b.HidesPauses = true, false, false, c.GetHiddenClocks()
	b.MaxMissed = uint64(maxAbsence.Milliseconds()) / uint64(max(b.Turn, 1))
	if b.Late == tablepb.Clock_LATE_UNSPECIFIED && traits.NoTimeout {
		b.Late = tablepb.Clock_LATE_RESIGN
	}
}

// GameRule returns game.Setup.Late.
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

// Admit removes from a game's prompt the terms that the table does not know.
func (b *Behaviour) Admit(p *game.Prompt) {
	if !b.FullContract {
		p.OwnLimit, p.Optional, p.Forfeits = false, false, false
	}
}
