// Package typed builds a game.Game from five functions over a JSON-serializable state:
//
//	typed.New(typed.Game[State, Move, View]{
//		Name: "quiz", MinSeats: 2, MaxSeats: 12,
//		Setup: setup, Active: active, Move: move, View: view, Result: result,
//	})
//
// It supplies snapshots, events, prompts, a seeded random source, and, from a list of legal moves, a bot and a timeout
// move. Clients get plain JSON. Package typedtest checks such a game; deploy/example/quiz is a whole one.
//
// Incremental events and binary payloads need game.Game itself.
//
// The package has two layers. An engine maps an encoded state and an action to the next frame, and knows the author's
// types. A hand sees only JSON, and shares its turn logic with scripted games (package turns).
package typed

import (
	"encoding/json"
	"math/rand/v2"
	"time"

	"teahouse/pkg/game"
)

// Game defines a game with the state S, the move M and the view V. All three go through encoding/json, and V must
// encode as an object. The functions run on every replica and concurrently for different tables: they must depend only
// on their arguments, and not on the clock, a global random source or the iteration order of a map.
type Game[S, M, V any] struct {
	// Name identifies the game and names its default queue: 1 to 32 letters, digits, hyphens and underscores.
	Name string
	// Title is the game's name for players; default Name. Help explains the rules, as plain text.
	Title, Help string
	// Version must rise when the rules, the state or the options change; see Table.Version and typedtest.Compatible. Default 1.
	Version uint32
	// MinSeats and MaxSeats bound the size of a table, from 1 to game.MaxSeats. Either alone gives a fixed size.
	MinSeats, MaxSeats int
	// Scoring says what Result returns. Default game.Points.
	Scoring game.Scoring
	// Limit is the time for one move; default 30 s. Reserve is each seat's additional time bank per hand; default none.
	// A queue can override both.
	Limit, Reserve time.Duration
	// Increment is added to a seat's reserve after each of its moves, as on a chess clock. With it, there is no default Limit.
	Increment time.Duration
	// The following settings are those of game.Policy.
	Hands                                     int
	Teams                                     [][]int
	Absence                                   game.Absence
	UntimedRooms, HiddenClocks, NoSpectators  bool
	OpenSeats, DrawOffers, PerfectInformation bool
	OpenReplays                               bool
	// BotStrength says how well the bot plays, where game.Middle is an average player. Without it, a round with bots changes no rating.
	BotStrength game.Strength
	// Options are the rules that queues and rooms can set; see Number, Bool and Choice.
	Options []game.Option
	// Inventory, if not nil, gives each player a JSON object that outlasts the round, such as a deck and coins.
	Inventory *Inventory

	// Setup returns the state at the start of a hand.
	Setup func(t Table) S
	// Active reports whether a seat may move now. Several may. Until the hand is over, one must, unless there is a Phase.
	Active func(s *S, seat int) bool
	// Move applies the move of an active seat. If it returns an error, its changes are discarded and the player is
	// shown the error's text.
	Move func(t Table, s *S, seat int, move M) error
	// View returns all that a seat may know. Spectators have the seat game.Public, which is -1.
	View func(s *S, seat int) V
	// Result returns the scores by seat, and whether the hand is over. Until then the scores are ignored.
	Result func(s *S) (scores []int64, over bool)

	// The remaining functions are optional.

	// Moves lists the legal moves of an active seat. The seat is sent the list, and any other move is rejected before
	// Move sees it. An empty list allows none.
	Moves func(s *S, seat int) []M
	// PartialMoves declares free input: the lists of Moves may be incomplete or empty, so Move must validate what it gets.
	PartialMoves bool
	// Bot chooses a move from what its seat may know. Default: one of Moves at random. Without either, the game has
	// no bots.
	Bot func(view V, moves []M, rng *rand.Rand) M
	// Timeout acts for an active seat that has run out of time or is on auto-play. Default: the bot's move. If there is
	// none, or a chess clock has run out, the seat forfeits the hand. In a correspondence match the default is to resign.
	Timeout func(t Table, s *S, seat int)
	// Resign is called when a player gives up the round, and after Setup in its later hands. Timeout acts for the
	// seat whenever it is active afterwards. It is also called for a seat that forfeits while the others play on, and at an open
	// table for every seat that forfeits or leaves.
	Resign func(t Table, s *S, seat int)
	// Stage numbers the steps of a hand in which a seat can stay active without moving, such as the questions of a
	// race. When it changes, every active seat gets a new prompt with the full time, and late moves are rejected.
	Stage func(s *S) int
	// Prompt returns the terms on which an active seat moves. When they change, the seat gets a new prompt.
	Prompt func(s *S, seat int) Prompt
	// Phase returns the current timed phase, or the zero value. Expire is called when its time is up. Each needs the other.
	Phase  func(s *S) Phase
	Expire func(t Table, s *S)
	// Validate says why a table cannot start with these seats, options and data. The room's host or the backend is shown
	// the error's text. Without it, only a backend can pass data.
	Validate func(t Table) error
	// Unrated reports whether the result of a finished hand must leave the ratings unchanged. It is not called if a resignation
	// or a loss on time leaves the hand without a result, so that quitting is never free. A casual queue sets "rated": false instead.
	Unrated func(s *S) bool
	// AfterHand decides once for each hand, whatever has ended it, unless the table is voided. s may have no result. With this
	// function Hands is only a limit, which is game.MaxRoundHands by default. It needs cluster level 13.
	AfterHand func(t Table, s *S, e game.Ending) Outcome
	// Carry is Outcome.Carry for a game without AfterHand. It is called only when Result has ended a hand; otherwise the earlier
	// value stays.
	Carry func(t Table, s *S) any
	// RoundOver reports whether this hand is the round's last, in a game without AfterHand. With it, Hands is only an upper limit. After
	// a forfeit or a draw, s has no result.
	RoundOver func(t Table, s *S) bool
	// Finished reports whether a seat has no part in the rest of the round, so that its player may leave. All seats learn it, and it
	// must stay true in later hands. At an open table the player loses the chair instead.
	Finished func(s *S, seat int) bool
	// SignalTo lists the seats that get a seat's signals, and game.Public for spectators. Without it, the game has no signals.
	SignalTo func(s *S, seat int) []int
	// ChatTo lists the seats that get a seat's table chat during a hand, and game.Public for the players of an open table who are not
	// dealt in. Default: everybody.
	ChatTo func(s *S, seat int) []int
}

// Outcome is what the end of a hand means for its round.
type Outcome struct {
	Carry     any  // private; the next hand gets its JSON as Table.Carried. If it is left out, the earlier value stays
	RoundOver bool // this hand is the round's last
	// Places ranks the seats in the round so far. A lower number is better, and equal numbers share a place. The places after the
	// last hand are final, even for seats that have resigned. With nil, the totals and the resignations decide.
	Places []int64
	// Changes has one value for each seat, or is nil. The hand's settlement applies them, once. It needs Game.Inventory.
	Changes []InventoryChange
}

// Prompt holds the terms on which a seat moves. The zero value is a public prompt that must be answered within Game.Limit.
type Prompt struct {
	Limit time.Duration // 0 = Game.Limit
	// Optional means that the seat may move but need not, so it never times out. Secret hides from other seats and
	// spectators that the seat is active.
	Optional, Secret bool
}

// Phase is a period with a fixed deadline, which moves do not extend. Its time starts when Key changes, and again after Expire.
// Both give every active seat a new prompt, except for a change of Key with KeepPrompts. A phase without an active seat is a pause.
type Phase struct {
	Key   string // such as "day 2"; up to 64 bytes, and never sent to a client
	Limit time.Duration
	// KeepPrompts makes a change of Key restart the phase's time without replacing the open prompts. Use it for a deadline that
	// restarts after each move, such as that of an auction: change Key with every move.
	KeepPrompts bool
}

// Player describes a seat.
type Player struct {
	ID   game.PlayerID // 0 = a bot
	Name string
	Team int             // an index into Game.Teams; without teams, the seat
	Data json.RawMessage // private, from the backend; nil = none
	// Chair is a position from 1 that the player keeps while an open table renumbers its seats. Elsewhere it is the seat plus 1.
	Chair int
	// Inventory is the player's, after the table's earlier hands. It is nil without Game.Inventory, and in Validate.
	Inventory json.RawMessage
}

// Table is what a function knows besides the state.
type Table struct {
	Seats   int
	Dealer  int    // a seat that is random in the first hand and advances with each hand
	Version uint32 // the version of the rules by which this hand is played, up to Game.Version
	// Rand is the only source of randomness. It follows from the hand's secret seed. Do not keep it.
	Rand *rand.Rand

	Players []Player        // by seat
	Data    json.RawMessage // private, from the backend or a room's host; nil = none
	Untimed bool            // prompts have no visible limit at this table; phases keep theirs
	// Elapsed is the time from the seat's prompt to its move. After a timeout it is the prompt's limit.
	Elapsed time.Duration
	// Late lists, in Timeout, all seats that have run out of time together. Their calls come in random order.
	Late []int

	// Hand is the number of this hand in the round, from 1. At a table created below cluster level 12, it and all Totals are 0.
	Hand int
	// Totals is what each seat has earned in the earlier hands, before the stake. Once this hand has ended, it is included.
	Totals    []int64
	Carried   json.RawMessage // the value that the previous hand has passed on; nil = none
	OpenSeats bool            // players come and go between hands
	Origin    game.Origin     // what has started the table; set together with Player.Inventory

	rules       []byte
	forfeit     *bool // nil outside Timeout
	noIncrement *bool // nil outside Move
}

// NoIncrement, called in Move, keeps the move from adding time to the seat's clock, as for a mere offer. Elsewhere it has no effect.
func (t Table) NoIncrement() {
	if t.noIncrement != nil {
		*t.noIncrement = true
	}
}

// Forfeit, called in Timeout, discards that call's changes and makes its seat forfeit the hand. Elsewhere it panics.
func (t Table) Forfeit() {
	if t.forfeit == nil {
		panic("typed: only Timeout may call Forfeit")
	}
	*t.forfeit = true
}

// Int returns the value of a Number option. Like Bool and Choice, it panics if there is no such option.
func (t Table) Int(key string) int { return option[int](t, key) }

// Bool returns the value of a Bool option.
func (t Table) Bool(key string) bool { return option[bool](t, key) }

// Choice returns the value of a Choice option.
func (t Table) Choice(key string) string { return option[string](t, key) }

func option[T any](t Table, key string) (value T) {
	var all map[string]json.RawMessage
	if json.Unmarshal(t.rules, &all) != nil || json.Unmarshal(all[key], &value) != nil {
		panic("typed: no option " + key + " of this kind")
	}
	return value
}

// New returns the game that def defines. It panics if the definition is incomplete or invalid.
func New[S, M, V any](def Game[S, M, V]) game.Game {
	g, err := build(def)
	if err != nil {
		panic("typed: game " + def.Name + ": " + err.Error())
	}
	return g
}
