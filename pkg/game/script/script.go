// Package script is the replicated side of a game whose rules run in worker processes.
//
//	g, err := script.New(pool) // a game.Game for host.Config.Games
//
// Only a shard's leader calls the Worker, outside the log, and proposes the position that it returns. A Hand installs
// positions and never runs rules, so replicas, replays and audits need no worker.
//
// The JSON tags are those of the worker protocol.
//
// # Pending actions
//
// A deal, a timeout, a resignation or the end of a phase can result from any command, so the leader cannot ask the worker
// beforehand. The hand records it as pending, and the leader proposes a Step with its outcome ahead of queued moves. Pending
// actions are in snapshots, and a new leader resumes them. A pending timeout or expiry is dropped if an earlier position has
// replaced its prompt or phase. Simultaneous timeouts are one action, which may take several calls of the worker. A resignation
// decides the round only after the pending actions. With afterHand, the end of a hand is one more pending action, during which no
// clock runs.
package script

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"time"

	"teahouse/pkg/game"
)

// Worker runs the rules of one game. It is safe for concurrent use.
type Worker interface {
	// Describe returns the rules that new tables get. It must not block, and the caller must not modify the result.
	Describe() *Description
	// Call runs a request, and retries it if its process is killed. It waits for a free process until ctx ends, and then
	// for the reply until the worker's own time limit. The reply has passed Description.Check, and the caller owns its bytes. An
	// error wraps ErrUnavailable or ErrFailed, and the Worker has logged its details.
	Call(ctx context.Context, r *Request) (*Reply, error)
}

// Supervised is a Worker that knows whether it can take calls.
type Supervised interface {
	// Running reports whether a process is up, idle or not. It must not block.
	Running() bool
}

var (
	// ErrUnavailable means that the request is not at fault: no process is ready, or none plays the request's version.
	ErrUnavailable = errors.New("no worker is available")
	// ErrFailed means an exception in the rules, an exceeded limit, a malformed reply, or a process that exited on
	// every attempt.
	ErrFailed = errors.New("the script failed")
	// ErrException is the kind of ErrFailed that leaves the process usable.
	ErrException = fmt.Errorf("%w with an exception", ErrFailed)
)

// Description describes a game, and is the first line that a worker writes. A table keeps the one that it was created with.
type Description struct {
	Protocol     int      `json:"protocol"`
	Name         string   `json:"name"`
	MinSeats     int      `json:"min_seats,omitempty"`
	MaxSeats     int      `json:"max_seats,omitempty"`
	Version      uint32   `json:"version,omitempty"` // version of the rules; default 1
	Scoring      string   `json:"scoring,omitempty"`
	LimitMS      int64    `json:"limit_ms,omitempty"`
	ReserveMS    int64    `json:"reserve_ms,omitempty"`
	Options      []Option `json:"options,omitempty"`
	Moves        bool     `json:"moves,omitempty"`
	PartialMoves bool     `json:"partial_moves,omitempty"`
	Bot          bool     `json:"bot,omitempty"`
	Timeout      bool     `json:"timeout,omitempty"`
	Resign       bool     `json:"resign,omitempty"`

	// Checks says that the worker supports the operation "check", which Hand.Check needs. A table does not store this field.
	Checks bool `json:"check,omitempty"`
	// BotStrength is typed.Game.BotStrength as a name. A table stores it in its policy and not in its copy of the description, from
	// which release 0.6.0 would drop the key.
	BotStrength string `json:"bot_strength,omitempty"`
	// OpenReplays is as in game.Policy. A table stores it like BotStrength, because release 0.9.0 would drop the key.
	OpenReplays bool `json:"open_replays,omitempty"`
	// MoveShape is the form of free input; nil = any JSON. A table does not store it: like the type of a Go game's move, the shape of the
	// running release applies.
	MoveShape Shape `json:"move_shape,omitempty"`

	Declaration
	// Warnings are likely mistakes in the script, for its author. A table does not keep them.
	Warnings []string `json:"warnings,omitempty"`

	// Build is set by the Worker, not by the script. It identifies the script as it was loaded, and returns in
	// Request.Build, so that a table can stay with its rules after a reload. It may be empty.
	Build string `json:"build,omitempty"`
}

// Declaration is the part of a description that a table keeps from cluster level 11 on. See game.Policy.
type Declaration struct {
	Title        string  `json:"title,omitempty"`
	Help         string  `json:"help,omitempty"`
	Hands        int     `json:"hands,omitempty"`
	IncrementMS  int64   `json:"increment_ms,omitempty"`
	UntimedRooms bool    `json:"untimed_rooms,omitempty"`
	Absence      string  `json:"absence,omitempty"`
	HiddenClocks bool    `json:"hidden_clocks,omitempty"`
	NoSpectators bool    `json:"no_spectators,omitempty"`
	Teams        [][]int `json:"teams,omitempty"`
	Validates    bool    `json:"validate,omitempty"`
	BotTimeout   bool    `json:"bot_timeout,omitempty"` // as game.Traits.NoTimeout, for a script that has a timeout function

	// A table stores the following fields in its copy of the description from cluster level 12 on.
	Carries            bool `json:"carries,omitempty"`
	EndsRound          bool `json:"ends_round,omitempty"`
	OpenSeats          bool `json:"open_seats,omitempty"`
	DrawOffers         bool `json:"draw_offers,omitempty"`
	PerfectInformation bool `json:"perfect_information,omitempty"`

	// AfterHand needs cluster level 13. It implies Carries and EndsRound.
	AfterHand bool `json:"after_hand,omitempty"`

	// Inventory needs cluster level 15, and protocol 2.
	Inventory *Inventory `json:"inventory,omitempty"`

	// SignalTo and ChatTo say that positions have those lists. They need cluster level 18, and protocol 4.
	SignalTo bool `json:"signal_to,omitempty"`
	ChatTo   bool `json:"chat_to,omitempty"`
}

// Option is a rule that queues and rooms can set. The type of Default decides its kind.
type Option struct {
	Key     string          `json:"key"`
	Label   string          `json:"label,omitempty"`
	Default json.RawMessage `json:"default"`
	Min     *int64          `json:"min,omitempty"`
	Max     *int64          `json:"max,omitempty"`
	Choices []string        `json:"choices,omitempty"`
}

// Op is the function that a request calls.
type Op string

// The functions of a worker.
const (
	Setup    Op = "setup"
	Move     Op = "move"
	Timeout  Op = "timeout"
	Resign   Op = "resign"
	Bot      Op = "bot"
	Expire   Op = "expire"
	Validate Op = "validate"
	check    Op = "check"    // returns the position of a state, unchanged
	Conclude Op = "conclude" // asks what a finished hand means for the round; sent separately, or within the task that ends the hand

	ChangeInventory Op = "inventory" // a player's request, outside any table
)

// Request is one call. Its raw values are valid JSON without a newline, or nil where Op has no such key. The Worker
// must not modify them.
type Request struct {
	Table string `json:"-"` // names the table in log messages
	Build string `json:"-"` // the Build of the table's description; a Worker without that build uses its current one
	Trial bool   `json:"-"` // a test run: it must not hold up the calls that players wait for

	Op      Op              `json:"op"`
	Seats   int             `json:"seats"`
	Dealer  int             `json:"dealer"`
	Version uint32          `json:"version"` // version of the rules, from 1
	Options json.RawMessage `json:"options"`
	Seed    string          `json:"seed"` // hex
	Seat    int             `json:"seat"`
	Move    json.RawMessage `json:"move,omitempty"`
	State   json.RawMessage `json:"state,omitempty"`
	View    json.RawMessage `json:"view,omitempty"`
	Moves   json.RawMessage `json:"moves,omitempty"` // an array

	Players   json.RawMessage `json:"players,omitempty"` // an array; omitted if Op is Bot
	Data      json.RawMessage `json:"data,omitempty"`    // the table's setup data; omitted if Op is Bot
	Late      json.RawMessage `json:"late,omitempty"`    // an array of the seats that have timed out together
	Untimed   bool            `json:"untimed,omitempty"`
	ElapsedMS int64           `json:"elapsed_ms,omitempty"`

	Hand      int             `json:"hand,omitempty"`
	Totals    json.RawMessage `json:"totals,omitempty"`  // an array
	Carried   json.RawMessage `json:"carried,omitempty"` // the value that the previous hand has passed on; omitted if Op is Bot
	OpenSeats bool            `json:"open_seats,omitempty"`
	CutShort  bool            `json:"cut_short,omitempty"` // when a hand is concluded: its state has no result
	Ending    json.RawMessage `json:"ending,omitempty"`    // a game.Ending, if Conclude is an action of its own
	Origin    game.Origin     `json:"origin,omitempty"`

	// For ChangeInventory: the player's inventory and request.
	Inventory json.RawMessage `json:"inventory,omitempty"`
	Change    json.RawMessage `json:"request,omitempty"`

	endings bool // the table was created at cluster level 13 or later; see game.Setup.Endings
}

// Reply is a worker's answer, usually a position. Move may give a rejection instead, and Timeout a forfeit. Bot gives a move, Validate
// a rejection or nothing, and ChangeInventory a rejection or an inventory.
type Reply struct {
	Position
	Reject   *string         `json:"reject"`
	Move     json.RawMessage `json:"move"`
	Forfeit  bool            `json:"forfeit"`
	Warnings []string        `json:"warnings"` // likely mistakes in the script, for its author

	// The reply to Conclude: what the finished hand means for the round.
	Carry     json.RawMessage   `json:"carry"`
	EndsRound bool              `json:"ends_round"`
	Places    []int64           `json:"places"`
	Changes   []json.RawMessage `json:"inventory_changes"` // by seat; null = none

	Inventory json.RawMessage `json:"inventory"` // the reply to ChangeInventory
}

// Position is a state with everything that the rules derive from it: views, prompts, phase and result.
type Position struct {
	State  json.RawMessage   `json:"state"`
	Public json.RawMessage   `json:"public"`
	Views  []json.RawMessage `json:"views"` // by seat; nil or null = Public
	Active []int             `json:"active"`
	Moves  []json.RawMessage `json:"moves"` // by seat, an array; nil or null = any move
	Stage  int64             `json:"stage"`
	Result []int64           `json:"result"` // nil until the hand is over

	Prompts []Prompt `json:"prompts"` // by seat; nil or null = the defaults
	Phase   *Phase   `json:"phase"`
	Unrated bool     `json:"unrated"`

	Finished    []int `json:"finished_seats"`
	NoIncrement bool  `json:"no_increment"` // in the reply to Move: the move adds no time to the seat's clock

	// By seat, who gets its signals and its table chat. They are nil if the script lacks the function, or the hand is over.
	SignalTo [][]int `json:"signal_to"`
	ChatTo   [][]int `json:"chat_to"`

	// Release is a checksum of the files of the script, which the Worker sets; 0 = unknown.
	Release uint64 `json:"-"`
	// Took is the worker's time for the call, which the Worker sets; 0 = unknown.
	Took time.Duration `json:"-"`
}

// Prompt holds the terms on which an active seat moves; see typed.Prompt.
type Prompt struct {
	LimitMS  int64 `json:"limit_ms"`
	Optional bool  `json:"optional"`
	Secret   bool  `json:"secret"`
}

// Phase is a period with one deadline for the table; see typed.Phase.
type Phase struct {
	Key         string `json:"key"`
	LimitMS     int64  `json:"limit_ms"`
	KeepPrompts bool   `json:"keep_prompts"`
}
