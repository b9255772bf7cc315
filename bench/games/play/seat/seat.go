// Package seat builds a player's view of a table from the table's events, for display:
//
//	t := seat.New(id, own)
//	err := t.Told(event, view) // each event of client.Table, with the game's view after it
//
// It is pure: all times come from the events. Bench play and its screens import it.
package seat

import (
	"encoding/json"
	"fmt"
	"slices"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/pkg/client"
	"teahouse/pkg/game"
	"teahouse/pkg/gomoku"
	"teahouse/pkg/gomoku/gomokupb"
	"teahouse/pkg/mahjong/tablegame"
	"teahouse/pkg/mahjong/tablegame/mahjongpb"
	"teahouse/pkg/wire/wirepb"
)

// Table is a table as one seat sees it. Points include the stake multiplier.
type Table struct {
	ID    game.TableID
	Own   int // the player's seat
	Game  string
	Title string // the game's name for players; may be empty
	JSON  bool   // the game's views and moves are JSON
	Waits bool   // auto-play does not take over an absent seat
	Rules json.RawMessage
	Stake int64
	Hands uint32 // number of hands in the round
	Slow  bool   // no prompt has a time limit, as in practice
	Seats []Sitter

	Hand    uint32 // the current or last hand; 0 = none yet
	Dealer  int
	Between bool // no hand is being played
	// Mahjong or Gomoku is the hand's view, which remains after the hand ends. Both are nil for other games.
	Mahjong *mahjongpb.View
	Gomoku  *gomokupb.View
	View    []byte // the encoded view, as Game.Think takes it
	Log     []Line // this hand's events, oldest first

	Question *Question
	Turn     *Turn
	Result   *Result // the last finished hand's result; nil if the player did not receive it

	DealBy   time.Time // latest time of the next deal, if no player is missing; zero = not known
	Delayed  bool      // the next hand waits for earlier results to be settled
	Ended    bool      // the round is over
	Voided   bool      // the round was aborted: the unfinished hand does not count
	Reason   string    // why it was voided; may be empty
	Ending   wirepb.Ending
	Places   []uint32 // final, by seat, 1 = best; empty = the totals decide
	Final    []byte   // the final public view; may be empty
	Released bool     // the players may queue again
}

// Sitter is the occupant of a seat.
type Sitter struct {
	Name  string
	Bot   bool
	Here  bool
	Ready bool   // for the next hand
	Auto  bool   // auto-play answers for the seat
	Team  uint32 // from 1; 0 = the game has no teams
	Total int64
}

// Question is the player's open prompt.
type Question struct {
	Number   uint64            // the prompt number that a move must cite
	Payload  []byte            // as Game.Think takes it
	Mahjong  *mahjongpb.Prompt // nil in other games
	Moves    []json.RawMessage // the moves that a JSON game lists
	Optional bool              // the seat may move but need not
	Since    time.Time
	Clock
}

// Clock is the time for an answer. The zero Clock never ends.
type Clock struct {
	Limit   time.Time // end of the prompt's time limit
	Reserve time.Time // end of the seat's time bank, which starts at Limit
}

// Turn lists the seats that the table is publicly waiting for.
type Turn struct {
	Seats []uint32
	Clock
	PhaseEnd time.Time // zero = no timed phase
	// Reconnecting are those of Seats whose times include a credit, because a server failure has disconnected their players.
	Reconnecting []uint32

	clocks map[int]seatClock // by seat; omits hidden and unlimited clocks
}

// seatClock is a seat's limit and time bank together.
type seatClock struct {
	ends time.Time     // when the clock runs out, if it is running
	left time.Duration // the time remaining, if the clock is stopped
}

func turnOf(m *wirepb.Turn, at time.Time) *Turn {
	t := &Turn{Seats: m.Seats, Reconnecting: m.Reconnecting, Clock: until(at, m.LimitMs, m.ReserveMs), clocks: make(map[int]seatClock)}
	if m.PhaseMs > 0 {
		t.PhaseEnd = at.Add(time.Duration(m.PhaseMs) * time.Millisecond)
	}
	for seat, c := range m.Clocks {
		switch ends := until(at, c.LimitMs, c.ReserveMs).Reserve; {
		case ends.IsZero():
		case c.Running:
			t.clocks[seat] = seatClock{ends: ends}
		default:
			t.clocks[seat] = seatClock{left: ends.Sub(at)}
		}
	}
	return t
}

// Left returns a seat's remaining limit and time bank together. It reports false if the seat has no visible clock.
func (t *Turn) Left(seat int, now time.Time) (time.Duration, bool) {
	if t == nil {
		return 0, false
	}
	c, shown := t.clocks[seat]
	if c.ends.IsZero() {
		return c.left, shown
	}
	return max(0, c.ends.Sub(now)), true
}

// Result is how a hand has ended.
type Result struct {
	Hand    uint32
	Scores  []int64
	Mahjong *mahjongpb.Summary
	Saved   bool // it has been settled in the database
}

// Line is an entry of the event log; one of its fields is set.
type Line struct {
	Mahjong *mahjongpb.Event
	Auto    *wirepb.AutoPlayChanged
	Seat    *wirepb.SeatChanged
}

// maxLines limits the log; a hand has about 200 events.
const maxLines = 400

// New returns a table before its first event.
func New(id game.TableID, own int) *Table { return &Table{ID: id, Own: own, Stake: 1, Between: true} }

// Told applies the seat's next event. view is the hand's view after it, from the game's Follower, or empty.
// An error means that the event is invalid.
func (t *Table) Told(e client.Event, view []byte) error {
	if e.View != nil {
		return t.shown(e, view)
	}
	if err := t.happened(e, view); err != nil {
		return err
	}
	if turn := e.Event.GetTurn(); turn != nil {
		t.Turn = turnOf(turn, e.At)
	}
	return nil
}

func until(at time.Time, limit, reserve uint32) (c Clock) {
	if limit == 0 && reserve == 0 {
		return c
	}
	c.Limit = at.Add(time.Duration(limit) * time.Millisecond)
	c.Reserve = c.Limit.Add(time.Duration(reserve) * time.Millisecond)
	return c
}

func (t *Table) opened(o *wirepb.Opened) {
	t.Game, t.Rules, t.Hands, t.Stake = o.GetGame(), o.GetRules(), o.GetHands(), max(1, int64(o.GetStake()))
	t.Title, t.JSON, t.Waits = o.GetTitle(), o.GetJson(), o.GetWaits()
	t.Slow = len(o.GetLimits()) > 0 && o.GetReserveMs() == 0
	for _, l := range o.GetLimits() {
		t.Slow = t.Slow && l.LimitMs == 0
	}
	t.Seats = nil
	for _, s := range o.GetSeats() {
		t.Seats = append(t.Seats, Sitter{Name: s.Name, Bot: s.Player == 0, Here: s.Player == 0, Team: s.Team})
	}
}

func (t *Table) sitter(seat uint32) (*Sitter, error) {
	if int(seat) >= len(t.Seats) {
		return nil, fmt.Errorf("seat: no seat %d of %d", seat, len(t.Seats))
	}
	return &t.Seats[seat], nil
}

func (t *Table) happened(e client.Event, view []byte) error {
	switch b := e.Event.GetBody().(type) {
	case *wirepb.TableEvent_Opened:
		t.opened(b.Opened)
	case *wirepb.TableEvent_HandStarted:
		t.Hand, t.Dealer, t.Between, t.Delayed = b.HandStarted.Hand, int(b.HandStarted.Dealer), false, false
		t.Question, t.Mahjong, t.Gomoku, t.Log = nil, nil, nil, nil
		for i := range t.Seats {
			t.Seats[i].Ready = false
		}
	case *wirepb.TableEvent_Game:
		return t.played(b.Game, view)
	case *wirepb.TableEvent_Prompt:
		return t.asked(e.Number, b.Prompt, e.At)
	case *wirepb.TableEvent_Closed:
		if t.Question != nil && t.Question.Number == b.Closed.Prompt {
			t.Question = nil
		}
	case *wirepb.TableEvent_AutoPlay:
		s, err := t.sitter(b.AutoPlay.Seat)
		if err != nil {
			return err
		}
		s.Auto = b.AutoPlay.On
		t.log(Line{Auto: b.AutoPlay})
	case *wirepb.TableEvent_SeatChanged:
		s, err := t.sitter(b.SeatChanged.Seat)
		if err != nil {
			return err
		}
		s.Here = b.SeatChanged.Here
		if !s.Here && t.Turn != nil { // a credit that runs out brings no new Turn
			t.Turn.Reconnecting = slices.DeleteFunc(slices.Clone(t.Turn.Reconnecting), func(seat uint32) bool { return seat == b.SeatChanged.Seat })
		}
		t.log(Line{Seat: b.SeatChanged})
	case *wirepb.TableEvent_Ready:
		s, err := t.sitter(b.Ready.Seat)
		if err != nil {
			return err
		}
		s.Ready = true
	case *wirepb.TableEvent_HandEnded:
		return t.handEnded(b.HandEnded)
	case *wirepb.TableEvent_HandSettled:
		if t.Result != nil && t.Result.Hand == b.HandSettled.Hand {
			t.Result.Saved = true
		}
	case *wirepb.TableEvent_Committed:
		t.DealBy = e.At.Add(time.Duration(b.Committed.WaitMs) * time.Millisecond)
	case *wirepb.TableEvent_Delayed:
		t.Delayed = true
	case *wirepb.TableEvent_RoundEnded:
		t.Ended, t.Voided, t.Between, t.Delayed = true, b.RoundEnded.Voided, true, false
		t.Reason, t.Ending, t.Places, t.Final = b.RoundEnded.Reason, b.RoundEnded.Ending, b.RoundEnded.Places, b.RoundEnded.View
		t.Question, t.Turn = nil, nil
		t.totals(b.RoundEnded.Totals)
	case *wirepb.TableEvent_Released:
		t.Released = true
	case *wirepb.TableEvent_Prolonged:
		time := until(e.At, b.Prolonged.LimitMs, b.Prolonged.ReserveMs)
		if b.Prolonged.Prompt == 0 && t.Turn != nil {
			t.Turn.Clock = time
		}
		if t.Question != nil && t.Question.Number == b.Prolonged.Prompt {
			t.Question.Clock = time
		}
	}
	return nil
}

func (t *Table) log(l Line) {
	if len(t.Log) == maxLines {
		t.Log = append(t.Log[:0], t.Log[1:]...)
	}
	t.Log = append(t.Log, l)
}

func (t *Table) asked(number uint64, p *wirepb.Prompt, at time.Time) error {
	q := &Question{Number: number, Payload: p.GetGame(), Optional: p.GetOptional(), Since: at, Clock: until(at, p.GetLimitMs(), p.GetReserveMs())}
	if t.Game == tablegame.Name {
		q.Mahjong = new(mahjongpb.Prompt)
		if err := proto.Unmarshal(q.Payload, q.Mahjong); err != nil {
			return fmt.Errorf("seat: prompt: %w", err)
		}
	}
	if t.JSON {
		var listed struct{ Moves []json.RawMessage }
		if err := json.Unmarshal(q.Payload, &listed); err != nil {
			return fmt.Errorf("seat: prompt: %w", err)
		}
		q.Moves = listed.Moves
	}
	t.Question = q
	return nil
}

// played applies an event of the game. In a JSON game, the event is the whole view. In other games it clears Question, and
// also Turn unless the event only confirms the seat's own secret answer.
func (t *Table) played(event, view []byte) error {
	if t.JSON {
		t.View = event
		return nil
	}
	t.Question = nil
	if t.Game != tablegame.Name {
		t.Turn = nil
		return t.look(view)
	}
	e := new(mahjongpb.Event)
	if err := proto.Unmarshal(event, e); err != nil {
		return fmt.Errorf("seat: event: %w", err)
	}
	if e.GetAnswered() == nil {
		t.Turn = nil
	}
	t.log(Line{Mahjong: e})
	return t.look(view)
}

func (t *Table) look(view []byte) (err error) {
	if len(view) == 0 {
		return nil
	}
	t.View = view
	switch t.Game {
	case tablegame.Name:
		t.Mahjong = new(mahjongpb.View)
		err = proto.Unmarshal(view, t.Mahjong)
	case gomoku.Name:
		t.Gomoku = new(gomokupb.View)
		err = proto.Unmarshal(view, t.Gomoku)
	}
	if err != nil {
		return fmt.Errorf("seat: view: %w", err)
	}
	if len(t.Mahjong.GetSeats()) == 0 { // nothing is dealt yet
		t.Mahjong = nil
	}
	if t.Gomoku.GetSize() == 0 {
		t.Gomoku = nil
	}
	return nil
}

func (t *Table) totals(all []int64) {
	for i := range t.Seats {
		if i < len(all) {
			t.Seats[i].Total = all[i]
		}
	}
}

func (t *Table) handEnded(h *wirepb.HandEnded) error {
	t.Between, t.Question, t.Turn = true, nil, nil
	t.totals(h.Totals)
	t.Result = &Result{Hand: h.Hand, Scores: h.Scores}
	if t.Game == tablegame.Name {
		t.Result.Mahjong = new(mahjongpb.Summary)
		if err := proto.Unmarshal(h.Game, t.Result.Mahjong); err != nil {
			return fmt.Errorf("seat: summary: %w", err)
		}
	}
	return nil
}

// shown rebuilds the state from a snapshot of the table.
func (t *Table) shown(e client.Event, view []byte) error {
	v := e.View
	if v.GetOpened() == nil {
		return fmt.Errorf("seat: a view of no table")
	}
	fresh := New(t.ID, int(v.Seat))
	fresh.opened(v.Opened)
	fresh.Hand, fresh.Dealer = v.Hand, int(v.Dealer)
	fresh.Ended, fresh.Voided, fresh.Released, fresh.Delayed = v.RoundEnded, v.Voided, v.Released, v.Delayed != nil
	fresh.Reason, fresh.Ending, fresh.Places, fresh.Final = v.Reason, v.Ending, v.Places, v.FinalView
	if fresh.JSON {
		view = v.Game
	}
	if t.Result != nil && t.Result.Hand == v.Hand {
		fresh.Result = t.Result
	}
	fresh.totals(v.Totals)
	at := func(list []bool, i int) bool { return i < len(list) && list[i] }
	for i := range fresh.Seats {
		s := &fresh.Seats[i]
		s.Here, s.Auto, s.Ready = s.Here || at(v.Here, i), at(v.AutoPlay, i), at(v.Ready, i)
	}
	if err := fresh.look(view); err != nil {
		return err
	}
	if c := v.Committed; c != nil && c.Hand > v.Hand {
		fresh.DealBy = e.At.Add(time.Duration(c.WaitMs) * time.Millisecond)
	}
	fresh.Between = v.Hand == 0 || v.RoundEnded || fresh.Mahjong.GetEnd() != nil || fresh.Gomoku.GetOver() != nil ||
		fresh.JSON && v.GetCommitted().GetHand() > v.Hand
	if p := v.GetPrompt(); p.GetPrompt() != nil {
		if err := fresh.asked(p.Number, p.Prompt, e.At); err != nil {
			return err
		}
	}
	if v.Turn != nil {
		fresh.Turn = turnOf(v.Turn, e.At)
	}
	*t = *fresh
	return nil
}
