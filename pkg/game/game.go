package game

import "time"

// Game is one kind of game, e.g. Sichuan mahjong. Implementations are pure:
// the same calls give the same bytes on every replica. They are safe for
// concurrent use; a Hand is not.
type Game interface {
	// Name is the game's id on the wire and in stored hands.
	Name() string
	// Version is that of the rules, moves, hands and snapshots, from 1 on. It rises
	// with every change after which the same moves give other bytes, or after which an
	// older binary could not read what a newer one writes. A table is played in the
	// version that stands in its log; a game plays every version up to its own.
	Version() uint32
	// Seats is the number of players: the maximum, if the game has Traits.MinSeats.
	Seats() int
	// Limits lists the kinds of questions with the time to answer each, as Prompt.Limit has it.
	Limits() []Limit
	// Rules reads a rule set (JSON overrides, empty = default) and returns it complete and in
	// canonical form. The error names a wrong key or value.
	Rules(overrides []byte) ([]byte, error)
	// Options is what Rules reads, as data for people. The result is the caller's own.
	Options() Catalogue
	// Deal starts a hand.
	Deal(Setup) (Hand, error)
	// Restore is the exact inverse of Hand.Snapshot. It never panics on damaged input.
	Restore(snapshot []byte) (Hand, error)
	// Think returns a bot's move. It gets the table's rules, the seat's view (Hand.View) and its
	// question (Prompt.Payload), so it cannot know more than the seat does. An unknown strength
	// plays as Middle.
	Think(rules, view, prompt []byte, strength Strength) ([]byte, error)
	// Follow keeps the view of a seat, or of Public, by what it is told: from a view of it on, or from
	// before the deal (nil). Rules are a table's.
	Follow(seat int, rules, view []byte) (Follower, error)
}

// Varied is a Game with several modes, each of which has its own rating pool.
type Varied interface {
	// Mode names the mode of a table's rules, in at most 32 letters and digits.
	Mode(rules []byte) string
}

// ModeOf names what is played by these rules: the game's mode, or the game if it has none.
func ModeOf(g Game, rules []byte) string {
	if v, ok := g.(Varied); ok {
		return v.Mode(rules)
	}
	return g.Name()
}

// Limit is the time to answer a kind of question.
type Limit struct {
	Question string // what the game calls it, such as "turn"
	Limit    time.Duration
	Secret   bool // as Prompt.Secret
}

// Follower is one seat's view of a hand, kept by a client. It is not safe for concurrent use.
type Follower interface {
	// Told takes the next event of the seat. The error says that no hand would tell this.
	Told(event []byte) error
	// View is what Hand.View returns for the seat now, once all events of a step are told.
	View() []byte
}

// Setup is the start of a hand; all randomness is in Seed.
type Setup struct {
	Rules  []byte   // canonical, from Game.Rules
	Seed   [32]byte // secret until the round is over
	Dealer int      // seat
	// Seats is the number of seats at this table, within the game's range (see Traits); 0 = Game.Seats.
	Seats int
	// Version is the one that is played: up to Game.Version, 0 = 1. A hand keeps to it, also when it is
	// restored, because there may be replicas that know no later one.
	Version uint32
	// Totals is what each seat has won or lost in the round so far, for rules that limit a player's
	// losses; nil = nothing.
	Totals []int64
	// Wall, if not nil, is dealt in place of what follows from Seed: that of a Recorded hand.
	Wall []byte
	// OldLimits is set below cluster level 11, where a replica may still enforce the size limits of release 0.3.0.
	OldLimits bool
	// Players describes the seats. It is nil at a table created below cluster level 11.
	Players []Player
	// Data is private JSON for the whole table, from the backend or a room's host; nil = none.
	Data []byte
	// Untimed means that prompts have no visible limit at this table. Phases keep theirs.
	Untimed bool
	// Late is the table's rule for a missed deadline. It is empty if the game's own declaration decides, as at a table created
	// below cluster level 12.
	Late Late
	// Hand is the number of this hand in the round, from 1. It is 0 at a table created below cluster level 12.
	Hand int
	// Carried is the Result.Carry of the last hand that the rules have ended; nil = none.
	Carried []byte
	// OpenSeats means that the table's players change between hands. Players and Totals describe this hand's seats.
	OpenSeats bool
	// Endings is set at a table created from cluster level 13 on. There the deal may decide a hand, a forfeit at an open table is
	// left to the rules, and they are asked after a draw whether the round is over.
	Endings bool
	// StrictMoves is set at a table created from cluster level 17 on. Before, an empty list of legal moves allowed any move.
	StrictMoves bool
	// Origin says what has started the table. It is set together with Player.Inventory.
	Origin Origin
}

// Hand is one deal being played, driven by moves and time-outs in log order. A method that returns
// an error has changed nothing. A refusal carries a Code (see CodeOf).
type Hand interface {
	// Prompt is seat's open question, or has Serial 0 if there is none.
	Prompt(seat int) Prompt
	// Hold is above zero while the hand waits for log time to pass before it continues: Release is
	// due that long after the step that started the hold.
	Hold() time.Duration

	// Move answers seat's open prompt.
	Move(seat int, move []byte) (Step, error)
	// Timeout answers seat's open prompt as the rules prescribe when the time runs out.
	Timeout(seat int) (Step, error)
	// Auto answers seat's open prompt as auto-play does: a pure function of what the seat may see.
	Auto(seat int) (Step, error)
	// Release ends the hold.
	Release() (Step, error)

	// Opening is what each seat is told at the deal.
	Opening() []Event
	// View is everything that seat, or Public, may know now: the payload of a Snapshot.
	View(seat int) []byte
	// Result reports false until the hand has ended.
	Result() (Result, bool)
	// Snapshot is the exact state, for replicas only: it holds hidden tiles.
	Snapshot() []byte
}

// Concealer is implemented by hands of which everybody sees who can have been asked during a hold. In those of
// others it may be anybody.
type Concealer interface {
	// Conceals returns how many in a hundred holds like the present one should last as long as the seat would take to
	// decline, because it may have been asked in secret. It depends on what everybody sees; 0 = it cannot be asked.
	Conceals(seat int) uint32
}

// Leaver is implemented by hands that a seat may leave before they end, because it has won or cannot pay.
type Leaver interface {
	// Left reports whether a seat has no part in the rest of the hand. Everybody sees that.
	Left(seat int) bool
}

// Adviser is implemented by games that can say what a strong player would do.
type Adviser interface {
	// Advise returns the game's own message: a move and what speaks for it. The arguments are those of Game.Think, so it
	// knows no more than the seat does.
	Advise(rules, view, prompt []byte) ([]byte, error)
}

// Reviewer is implemented by games that can say how good an answer was.
type Reviewer interface {
	// Review judges a move by what the seat could know. The other arguments are those of Game.Think.
	Review(rules, view, prompt, move []byte) (Review, error)
}

// Review is a judgement of one answer.
type Review struct {
	Payload  []byte  // game's own message, with the alternatives
	Choice   bool    // there was more than one answer, and they can be compared: else the rest is 0
	Accuracy float64 // how much speaks for it, compared with the best one: 0 to 1
	Loss     float64 // points that it gave away on average, before the table's stake
}

// Prompt is a question to one seat. Its legal answers never change while it is open.
type Prompt struct {
	Serial  uint32        // 0 = none open; rises with each new prompt of the hand
	Secret  bool          // others must not learn that the seat is asked at all
	Limit   time.Duration // log time to answer, before the seat's reserve; 0 = only the reserve, if the table has one
	Payload []byte        // game's own message: the question and the legal answers; the view has the rest
	// Optional means that the seat may move but need not. The prompt has no deadline, uses no reserve and never times
	// out; a required prompt or a Phase must be open beside it.
	Optional bool
	// OwnLimit means that the rules have chosen Limit for this prompt, so the table's turn limit does not replace it.
	OwnLimit bool
	// Forfeits is Traits.Forfeits for this prompt alone.
	Forfeits bool
	// Blocked means that no answer is legal, so the seat is not to blame for its timeout.
	Blocked bool
	// Turn is the Serial of the first prompt in a series that other seats' moves have replaced while this seat had yet to answer;
	// 0 = this prompt starts a turn. See Lister.
	Turn uint32
}

// Step is what one accepted command did, in order.
type Step struct {
	Events []Event
	// Declined means that the seat has made no use of a secret question, so the others are not to learn that
	// it was asked.
	Declined bool
	// NoIncrement means that the move, such as an offer, earns no time: no increment, and no new limit for a seat that stays prompted.
	NoIncrement bool
}

// Event is one thing that happened, as each seat may know it.
type Event struct {
	// Seats has a payload for each seat; nil = this seat learns nothing, and its stream does not
	// advance.
	Seats [][]byte
	// Public is what somebody may be told who only watches; nil = nothing. It says no more than
	// every seat is told.
	Public []byte
}

// Public stands for a seat where somebody watches who has none.
const Public = -1

// Result is how a hand ended.
type Result struct {
	Scores     []int64 // by seat; they sum to zero unless Traits.Scoring says otherwise
	NextDealer int
	Summary    []byte // game's own message: status, items, shown hands
	TimedOut   bool   // a seat has forfeited the hand by running out of time
	Forfeited  []int  // the seats that have, if the hand can name them
	Unrated    bool   // the round is to change no rating
	// Out lists all seats that have forfeited on time, also if the hand has continued without them. They are rated as if they had
	// resigned. Hand.Result also sets it while the hand is open.
	Out []int
	// Unscored is Out, unless the rules have given the scores. In a round's last hand, these seats fall behind in the standings.
	Unscored []int
	// Carry is a private value for the next hand's Setup, of at most budget.Carry bytes. It needs Policy.Carries.
	Carry []byte
	// EndsRound makes this hand the round's last. It needs Policy.EndsRound.
	EndsRound bool
	// InventoryChanges has, by seat, a change for Inventory.Apply, or nil. The hand's settlement applies them. It needs
	// Policy.Inventory.
	InventoryChanges [][]byte
}
