package shard

import (
	"bytes"
	"math"
	"math/rand/v2"
	"testing"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/node/table"
	"teahouse/node/table/tablepb"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/mahjong/tablegame"
	"teahouse/pkg/mahjong/tablegame/mahjongpb"
	"teahouse/pkg/wire/wirepb"
)

// watchedWindow is a claim window after a discard or a bu-gang: what a seat can observe, and the hidden facts that it wants to infer.
type watchedWindow struct {
	ms           uint64  // time until the next event
	claimed      bool    // the tile was claimed, which is public
	may          [4]bool // by seat: judging by public information, the seat may have been prompted
	people, bots int     // how many of each were prompted, which is hidden
}

// company plays a round of mahjong in the table's log time, with human response times. Seat 3 is the observer.
type company struct {
	t       testing.TB
	g       game.Game
	table   *table.Table
	rng     *rand.Rand
	now     uint64
	bots    int        // number of bots, which take the first seats
	slow    [4]float64 // by seat: factor on the response time
	number  [4]uint64  // by seat: number of the last move
	answers [4]struct {
		prompt, due uint64
		move        []byte
	}

	seen         []watchedWindow
	open         *watchedWindow
	since, began uint64   // start times of the window and of the hand
	hands        []uint64 // durations of the hands, in ms
}

// gather creates a table and attaches its human players.
func gather(t testing.TB, seed uint64, rules string, timing *tablepb.Timing, bots int) *company {
	t.Helper()
	g, err := tablegame.New(tablegame.Config{})
	if err != nil {
		t.Fatal(err)
	}
	p := &company{t: t, g: g, rng: rand.New(rand.NewPCG(seed, 5)), now: 1000, bots: bots, slow: [4]float64{1, 1, 1, 1}}
	spec := &linkpb.CreateTable{
		Table: uint64(tableID(1)), Secret: bytes.Repeat([]byte{byte(seed), byte(seed >> 8)}, 16), Game: g.Name(), GameVersion: g.Version(),
		Rules: []byte(rules), Hands: 4, Stake: 1, Queue: "standard",
	}
	for seat := range 4 {
		s := &linkpb.Seat{Name: "somebody"}
		if seat >= bots {
			s.Player = uint64(11 + seat)
		}
		spec.Seats = append(spec.Seats, s)
	}
	if p.table, err = table.New(g, &tablepb.Create{Spec: spec, Timing: timing}, p.now); err != nil {
		t.Fatal(err)
	}
	for seat := bots; seat < 4; seat++ {
		p.apply(&tablepb.Command{Body: &tablepb.Command_Attach{Attach: &tablepb.Attach{
			Player: uint64(11 + seat), Epoch: 1, Gateway: "gw", Session: uint64(seat + 1),
		}}})
	}
	return p
}

// thinks returns how long a person takes to answer.
func (p *company) thinks(seat int, passes bool) uint64 {
	s := 0.8 + 2.2*math.Exp(0.6*p.rng.NormFloat64())
	if passes {
		s *= 0.6
	}
	return uint64(1000 * min(s*p.slow[seat], 7.5)) // capped, so that no claim times out
}

func (p *company) apply(c *tablepb.Command) {
	p.t.Helper()
	out := p.table.Apply(table.Entry{NowMS: p.now, Term: 1, Room: 100, Command: c})
	if out.Void != "" || out.Reply != nil && out.Reply.Code != wirepb.Code_OK {
		p.t.Fatalf("%v: %s %v", c, out.Void, out.Reply)
	}
	for _, push := range out.Pushes {
		var e wirepb.TableEvent
		if err := proto.Unmarshal(push.Payload, &e); err != nil {
			p.t.Fatal(err)
		}
		if q := e.GetPrompt(); q != nil {
			p.ask(push.Seat, push.Number, q.GetGame(), -1)
		}
		if push.Seat == 3 {
			p.watch(&e)
		}
	}
	for _, b := range p.table.BotPrompts() {
		if p.answers[b.Seat].prompt != b.Number {
			p.ask(b.Seat, b.Number, b.Payload, PaceHuman.pause(p.table.ID(), b, p.now))
		}
	}
}

// ask chooses a seat's move and schedules it. A bot's move comes after pause.
func (p *company) ask(seat int, number uint64, question []byte, pause time.Duration) {
	p.t.Helper()
	move, err := p.g.Think(p.table.Rules(), p.table.Hand().View(seat), question, game.Middle)
	if err != nil {
		p.t.Fatal(err)
	}
	var m mahjongpb.Move
	if err := proto.Unmarshal(move, &m); err != nil {
		p.t.Fatal(err)
	}
	takes := uint64(pause / time.Millisecond)
	if seat >= p.bots {
		takes = p.thinks(seat, m.GetCall() == mahjongpb.Call_PASS)
	}
	a := &p.answers[seat]
	a.prompt, a.due, a.move = number, p.now+takes, move
	switch {
	case p.open == nil || !p.table.Hand().Prompt(seat).Secret:
	case seat < p.bots:
		p.open.bots++
	default:
		p.open.people++
	}
}

// watch records an event that seat 3 receives.
func (p *company) watch(e *wirepb.TableEvent) {
	p.t.Helper()
	switch {
	case e.GetHandStarted() != nil:
		p.began = p.now
	case e.GetHandEnded() != nil:
		p.hands = append(p.hands, p.now-p.began)
	}
	if e.GetGame() == nil {
		return
	}
	var m mahjongpb.Event
	if err := proto.Unmarshal(e.GetGame(), &m); err != nil {
		p.t.Fatal(err)
	}
	if m.GetAnswered() != nil { // seat 3's own answer, which no other seat receives
		return
	}
	if w := p.open; w != nil {
		w.ms, w.claimed = p.now-p.since, m.GetDraw() == nil && m.GetHandOver() == nil
		p.seen = append(p.seen, *w)
		p.open = nil
	}
	if m.GetDiscard() != nil {
		p.open, p.since = &watchedWindow{}, p.now
		for seat := range 4 {
			p.open.may[seat] = p.table.Hand().(game.Concealer).Conceals(seat) == 100
		}
	}
}

// play plays the round to its end.
func (p *company) play() {
	p.t.Helper()
	for step := 0; p.table.Phase() < tablepb.Phase_SETTLING; step++ {
		if step > 20_000 {
			p.t.Fatal("the round does not end")
		}
		due, _ := p.table.NextDeadline()
		next := -1
		for seat := range p.answers {
			if a := &p.answers[seat]; a.due != 0 && a.due <= due {
				next, due = seat, a.due
			}
		}
		p.now = max(p.now, due)
		if next < 0 {
			for _, d := range p.table.Due(p.now) {
				p.apply(&tablepb.Command{Body: &tablepb.Command_Deadline{Deadline: d}})
			}
			continue
		}
		a := p.answers[next]
		p.answers[next].due = 0
		switch {
		case p.table.Hand().Prompt(next).Serial == 0: // the window has closed
		case next < p.bots:
			p.apply(&tablepb.Command{Body: &tablepb.Command_Bot{Bot: &tablepb.Bot{Seat: uint32(next), Prompt: a.prompt, Move: a.move}}})
		default:
			p.number[next]++
			p.apply(&tablepb.Command{Body: &tablepb.Command_Move{Move: &tablepb.Move{
				Player: uint64(11 + next), Epoch: 1, Number: p.number[next], Prompt: a.prompt, Move: a.move,
			}}})
		}
	}
}
