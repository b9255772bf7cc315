package store

import (
	"context"
	"errors"
	"slices"
	"time"

	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

var (
	// ErrNotFound means that the store has no such thing, or none for this player.
	ErrNotFound = errors.New("store: not found")
	// ErrNotOver means that the hand's round is still running.
	ErrNotOver = errors.New("store: the round is not over")
	// ErrTooOften means that the player has to wait.
	ErrTooOften = errors.New("store: too often")
	// ErrResultConflict means that a hand is already stored with another result: an alarm for a
	// person. It is of use to try again, rarely, because a person may take that result away.
	ErrResultConflict = errors.New("store: hand settled with another result")
	// ErrOverdrawn means that a hand is not stored, because a player who has not lost it no longer owns what it spends.
	ErrOverdrawn = errors.New("store: a player no longer owns what the hand spends")
)

// Overdraft is ErrOverdrawn with the player's seat.
type Overdraft struct{ Seat int }

func (Overdraft) Error() string { return ErrOverdrawn.Error() }
func (Overdraft) Unwrap() error { return ErrOverdrawn }

// HandKey identifies a finished hand for good.
type HandKey struct {
	Cluster string
	Table   game.TableID
	Hand    uint32 // within the table, from 1
}

// HandResult is what settling a hand writes, in one transaction.
type HandResult struct {
	Key      HandKey
	Hash     [32]byte // of everything below; equal hash = same result
	Game     string
	Queue    string
	Stake    uint32
	Players  []game.PlayerID // by seat; 0 = a bot
	Names    []string        // by seat
	Scores   []int64         // by seat; they sum to zero unless Unstaked
	Archive  []byte          // a HandArchive message
	Last     bool            // last hand of the round: the table's archives may be read from now on
	Practice bool            // it counts in nobody's standing
	Finished time.Time       // by the settling leader's clock; not part of Hash

	// These follow from the table's settings and its other hands, so Hash leaves them out.
	Mode   string        // see ModeOf
	Bots   game.Strength // how well the round's bots play
	Totals []int64       // of the last hand: what each seat has won in the round, if that is rated
	// RoundTotals is, in the last hand of a round, what each seat has won in it, whether or not it is rated.
	RoundTotals []int64
	// Places, if not nil, decides the ratings instead of Totals: by seat, 1 = best.
	Places []int
	// Unstaked means that the scores are not won from other seats. They count on leaderboards, but not in Profile.Points.
	Unstaked bool

	// These are set from cluster level 11 on.
	Teams      []int         // by seat, from 1; nil = the game has none
	BackendKey string        // of a table that a backend has created
	Ending     wirepb.Ending // in the last hand: why the round has ended
	View       []byte        // in the last hand: the game's final public view
	JSON       bool          // as in Traits
	Drawn      bool          // the players have agreed to a draw; from cluster level 12 on

	// These are set from cluster level 14 on, and all but Unrated and UnratedReason only in the last hand.
	Unrated    bool  // the round has no Totals, even if its hands count for points
	LostOnTime []int // seats, as in wirepb.RoundEnded
	Resigned   []int // seats; each is rated no better than any last place
	// SidePlaces comes with Resigned or Forfeited, and decides the ratings of the other seats instead of Places. The seats of a team
	// share one, unless the rules have placed them apart.
	SidePlaces    []int
	UnratedReason string // with Unrated, as in wirepb.RoundEnded

	// These are set from cluster level 15 on, and all but Pool only in the last hand.
	Pool      string      // the rating and the leaderboards that the hand counts for; "" = those of Mode
	Forfeited []int       // seats, as in wirepb.SeatResult; each is rated like one in Resigned
	Defeated  []int       // the seats of the sides that are rated as last, because a member has quit
	Moves     []MoveCount // by seat

	// InventoryChanges is as in Result, without those of bots. It is set from cluster level 15 on, and is not part of Hash.
	InventoryChanges [][]byte
	// InventoriesRead has, by seat, the inventories with which the hand was dealt, for game.Inventory.Merge. If it is nil, the changes
	// apply as they are written. It is not part of Hash.
	InventoriesRead [][]byte
}

// Lost reports whether a seat has the lowest score and another seat a higher one. In a round's last hand, the totals decide.
func (r *HandResult) Lost(seat int) bool {
	scores := r.Scores
	if len(r.RoundTotals) == len(scores) {
		scores = r.RoundTotals
	}
	return scores[seat] == slices.Min(scores) && scores[seat] < slices.Max(scores)
}

// MoveCount says how many of a seat's public prompts its player has answered, and how many auto-play or a timeout has.
type MoveCount struct{ Own, Auto uint32 }

// RatingChange is a player's rating before and after a round, as rating.Rating.Shown has it.
type RatingChange struct{ Before, After int64 }

// HandLine is one line of a player's history.
type HandLine struct {
	ID       uint64 // order of settlement
	Table    game.TableID
	Hand     uint32
	Seat     int
	Score    int64
	Queue    string
	Finished time.Time
}

// Profile is a player's standing. Hands of practice do not count in it.
type Profile struct {
	Player game.PlayerID
	Name   string
	Rating int64 // over all modes, as rating.Rating.Shown has it
	Score  int64
	Hands  uint64
	Points int64 // see StartPoints
}

// Report is what a player says about another one at his table.
type Report struct {
	Cluster string
	Table   game.TableID
	Hand    uint32
	By      game.PlayerID
	About   game.PlayerID
	Text    string
	At      time.Time
}

// Reports stores what players say about each other, for whoever runs the cluster.
type Reports interface {
	// Report stores r. It takes the place of what the player has said about the same one at this table.
	Report(context.Context, Report) error
}

// Deed is something that an operator has asked a cluster for.
type Deed struct {
	ID      uint64 // rises in the order of storing; the store gives it
	Nonce   int64  // random, so that a repeated Note stores no second entry; 0 = none. Noted omits it
	Cluster string
	At      time.Time
	Who     string // the name in the operator's certificate
	From    string // the address, or who stands behind the certificate, and where
	What    string // as the command is written
	Outcome string // a code
	Detail  string // why it was refused
}

// Results stores finished hands. Implementations are safe for concurrent use.
type Results interface {
	// Settle writes the result, the players' scores and the archive, all or nothing, and with Totals their
	// ratings; a result of Practice changes no standing. The same key
	// and hash again succeeds and changes nothing; another hash is ErrResultConflict. A new hand of a table that
	// is void is refused. Any other error may be retried.
	Settle(context.Context, HandResult) error
	// VoidRound records that a table's round ended without a last hand; all its finished hands are settled, or lost with its shard.
	// Repeating it changes nothing.
	VoidRound(context.Context, VoidedRound) error
	// RatingChanges returns the changes that a settled hand has made in its rating pool, by seat. Those of bots are nil, as are all of
	// a hand that has changed no rating.
	RatingChanges(context.Context, HandKey) ([]*RatingChange, error)
	// RecordStays writes the webhooks of arrivals and departures at an open table, unless it has them already.
	RecordStays(ctx context.Context, cluster string, events []StayEvent) error
}

// Birth is the record that decides which nodes form a new cluster.
type Birth struct {
	Cluster string   // random cluster id
	Voters  []Server // the coordinator's first configuration, sorted by name
	Created time.Time
	// Log is with which log time the coordinator begins, in milliseconds: 0 for a new cluster, above all of before for one that
	// is begun anew, because what is numbered by log time must never have had its number before.
	Log uint64
}

// Server is a node as Raft knows it.
type Server struct {
	Name string
	ID   string // name and random disk id
	Zone string
	// Level is the highest cluster level that its binary knew when the cluster was born; 0 = it did not say.
	Level uint32 `json:",omitempty"`
}

// Births keeps at most one birth record.
type Births interface {
	// Bear stores proposal if there is no record yet, and returns the record in force.
	Bear(ctx context.Context, proposal Birth) (Birth, error)
	// Born returns the record in force, else ErrNotFound.
	Born(ctx context.Context) (Birth, error)
}
