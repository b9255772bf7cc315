package game

import (
	"errors"
	"fmt"
	"slices"
	"time"
	"unicode/utf8"
)

// Policy is what a game declares about its tables. A queue, a room or a backend can override the times, the number of
// hands and the handling of absence. The zero value suits a game that declares nothing.
type Policy struct {
	// Title is the game's name for players; default Game.Name. Help explains the rules, as plain text.
	Title, Help string
	// Hands is the default number of hands in a round, up to MostHands; 0 = the default of the queue or room.
	Hands int
	// Increment is added to a seat's reserve after each of its moves, as on a chess clock.
	Increment time.Duration
	// UntimedRooms makes private rooms untimed unless their host chooses otherwise.
	UntimedRooms bool
	// Absence says what happens to a seat whose player is disconnected or keeps timing out.
	Absence Absence
	// HiddenClocks shows opponents the full reserve instead of what is left. A game needs it if the time that a seat has
	// used would reveal a secret.
	HiddenClocks bool
	// NoSpectators closes the tables to spectators, unless a queue, a room or a backend admits them.
	NoSpectators bool
	// OpenReplays shows every seat's events, the record and the deal's seed to a hand's players once the round is over, and the
	// events to anyone with their link. Without it, a player reads only their own seat, and a link shows the sharer's.
	OpenReplays bool
	// TakesData makes clients ask a room's host for setup data. The game must be a Validator.
	TakesData bool
	// Teams lists the seats of each team, such as {{0, 2}, {1, 3}}; nil = every seat plays for itself. A smaller table
	// ignores the seats that it lacks.
	Teams [][]int

	// The remaining fields take effect from cluster level 12 on. Below that level, no table is created for a game with Carries,
	// EndsRound or OpenSeats.

	// Carries means that a hand passes Result.Carry to the next.
	Carries bool
	// EndsRound means that the rules end the round (Result.EndsRound). Hands is then only a limit, which is MaxRoundHands by default.
	EndsRound bool
	// OpenSeats lets players come and go between hands, unless a queue, a room or a backend decides otherwise. It excludes teams.
	OpenSeats bool
	// DrawOffers lets the players end a hand with equal scores by agreement.
	DrawOffers bool
	// PerfectInformation means that the game hides nothing from any seat. A player can then abort the round before moving.
	PerfectInformation bool

	// Concludes means that the hands are a Concluder that answers every ending. Such a game also sets Carries and EndsRound, and gets
	// no table below cluster level 13.
	Concludes bool
	// RatedWaits makes rated tables use AbsenceWait, so that a bot's moves never count toward a player's rating. It takes effect
	// from cluster level 13 on.
	RatedWaits bool

	// BotStrengths lists the strengths at which the game's bots can play. A table rates its bots at the one that is nearest to the
	// strength that the node passes to Think. Without any, a round with bots changes no rating, from cluster level 14 on.
	BotStrengths []Strength

	// Inventory, if not nil, gives each player an inventory. Such a game gets no table below cluster level 15.
	Inventory *Inventory

	// Audiences means that the rules say who gets a seat's signals or table chat; see Addresser. Such a game gets no table below
	// cluster level 18.
	Audiences bool
}

// HasAudiences reports whether Audiences is set. p may be nil.
func (p *Policy) HasAudiences() bool { return p != nil && p.Audiences }

// MostHands returns the maximum number of hands in a round at a table whose seats do not change.
func (p *Policy) MostHands() int {
	if p != nil && p.EndsRound {
		return MaxRoundHands
	}
	return maxHands
}

// Limits of a Policy.
const (
	maxTitle = 64   // characters
	maxHelp  = 4096 // bytes
	maxHands = 16
)

// SeatTeams returns the team of each seat, counted from 1, or nil if the game has no teams. The policy must have passed CheckTraits.
func (p *Policy) SeatTeams() (teams []uint32) {
	for seat := range slices.Concat(p.Teams...) {
		teams = append(teams, uint32(1+slices.IndexFunc(p.Teams, func(team []int) bool { return slices.Contains(team, seat) })))
	}
	return teams
}

// check validates the policy of a game with up to that many seats.
func (p *Policy) check(seats int) error {
	switch {
	case p == nil:
	case utf8.RuneCountInString(p.Title) > maxTitle || len(p.Help) > maxHelp || !utf8.ValidString(p.Title) || !utf8.ValidString(p.Help):
		return fmt.Errorf("the title and the help must be UTF-8 text of at most %d characters and %d bytes", maxTitle, maxHelp)
	case p.Hands < 0 || p.Hands > p.MostHands():
		return fmt.Errorf("hands is %d, want 1 to %d", p.Hands, p.MostHands())
	case p.OpenSeats && len(p.Teams) > 0:
		return errors.New("a game with teams cannot have open seats")
	case p.PerfectInformation && p.HiddenClocks:
		return errors.New("a game with perfect information needs no hidden clocks")
	case p.Increment < 0 || p.Increment > 24*time.Hour:
		return fmt.Errorf("the increment is %v, want 0 to 24h", p.Increment)
	case p.Absence != "" && p.Absence != AbsenceAutoPlay && p.Absence != AbsenceWait:
		return fmt.Errorf("absence is %.64q, want %s or %s", p.Absence, AbsenceAutoPlay, AbsenceWait)
	case slices.ContainsFunc(p.BotStrengths, func(s Strength) bool { return !s.Valid() }):
		return fmt.Errorf("the bots' strengths are %v, want only %v", p.BotStrengths, Strengths())
	case p.Inventory.check() != nil:
		return p.Inventory.check()
	case len(p.Teams) == 0:
	case len(p.SeatTeams()) != seats || slices.Contains(p.SeatTeams(), 0) || slices.ContainsFunc(p.Teams, func(team []int) bool { return len(team) == 0 }):
		return fmt.Errorf("the teams are %v, want each seat from 0 to %d in exactly one team, and no empty team", p.Teams, seats-1)
	}
	return nil
}

// Absence says what happens to a seat whose player is not responding. The empty value means AbsenceAutoPlay for a game
// with a bot and without an increment, and otherwise AbsenceWait.
type Absence string

const (
	// AbsenceAutoPlay lets auto-play answer for the seat, and plays a table without players to its end.
	AbsenceAutoPlay Absence = "auto_play"
	// AbsenceWait does nothing for the seat before the deadline of its prompt.
	AbsenceWait Absence = "wait"
)

// Late says what Hand.Timeout does at the deadline of a public prompt that has no limit of its own.
type Late string

const (
	// LateTimeout applies the game's timeout, which may be a bot's move.
	LateTimeout Late = "timeout"
	// LateForfeit makes the seat lose on time. Only a game with Traits.NoTimeout gets it, on a chess clock.
	LateForfeit Late = "forfeit"
)

// Player describes a seat to the rules.
type Player struct {
	ID   PlayerID // 0 = a bot
	Name string
	Team int    // from 1; 0 = the game has no teams
	Data []byte // private JSON from the backend; nil = none
	// Chair is a position from 1 that the player keeps at an open table, whose seats are renumbered for each hand; 0 = the table
	// is not open.
	Chair int
	// Inventory is the player's, after the table's earlier hands. It is nil in a game without
	// Policy.Inventory, and in Validate.
	Inventory []byte `json:",omitempty"`
}

// ErrNoValidation is what a Validator returns if the game checks no setup data. A room's host can then pass none.
var ErrNoValidation = errors.New("game: setup data is not validated")

// Validator is a Game that accepts setup data.
type Validator interface {
	// Validate reports why a table cannot start with the rules, seats, data and players of s. The error's text is shown
	// to the room's host or the backend. The seed is not set.
	Validate(s Setup) error
}

// Phased is a Hand with deadlines that belong to the table instead of one prompt.
type Phased interface {
	// Phase returns the current phase. Its time starts with the step that changes its Serial.
	Phase() Phase
	// Expire ends a phase whose time is up. Afterwards the hand is over or in another phase.
	Expire() (Step, error)
}

// Phase is a period with a fixed deadline, which moves do not extend. All seats and spectators see its remaining time. A phase in
// which no seat has a prompt is a pause.
type Phase struct {
	Serial uint32 // 0 = no timed phase; rises with each new one
	Limit  time.Duration
}

// Timed is a Hand whose rules read the time that a move took.
type Timed interface {
	// Elapsed is called directly before Move, with the log time since the seat's prompt opened.
	Elapsed(time.Duration)
}

// Forfeiter is a Hand that seats can lose by running out of time, so it handles simultaneous timeouts together.
type Forfeiter interface {
	// Timeouts replaces Hand.Timeout for all prompts that time out at the same log time. The result must not depend on
	// the order of seats, which is random. After errors.ErrUnsupported, the table calls Timeout for each seat.
	Timeouts(seats []int) (Step, error)
}
