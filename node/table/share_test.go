package table_test

import (
	"bytes"
	"math/rand/v2"
	"strings"
	"testing"
	"time"

	"teahouse/node/table"
	"teahouse/node/table/hostiletest"
	"teahouse/node/table/tablepb"
	"teahouse/pkg/game"
	"teahouse/pkg/game/budget"
	"teahouse/pkg/game/typed"
	"teahouse/pkg/wire/wirepb"
)

// chatter is a game in which every seat may say anything at any time, until one says "end" or the given number of timeouts has passed.
func chatter(timeouts int) game.Game {
	return typed.New(typed.Game[int, any, struct{}]{
		Name: "chatter", MinSeats: 2, Limit: time.Minute,
		Setup:  func(typed.Table) int { return timeouts },
		Active: func(*int, int) bool { return true },
		Move: func(_ typed.Table, left *int, _ int, move any) error {
			if move == "end" {
				*left = 0
			}
			return nil
		},
		Bot:     func(struct{}, []any, *rand.Rand) any { return "hello" },
		Timeout: func(_ typed.Table, left *int, _ int) { *left-- },
		View:    func(*int, int) struct{} { return struct{}{} },
		Result:  func(left *int) ([]int64, bool) { return []int64{0, 1}, *left <= 0 },
	})
}

func sharing(t *testing.T, g game.Game, people, bots int, match bool) *party {
	clock := &tablepb.Clock{NoAuto: true}
	if match {
		clock.Correspondence, clock.TurnMs = true, 60_000
	}
	p := modern(t, g, people, bots, 1, &tablepb.Rounds{Endings: true, Shares: true}, clock)
	for p.table.Hand() == nil {
		p.step()
	}
	return p
}

// quickly applies a command without the replica that party.apply restores.
func (p *party) quickly(c *tablepb.Command) game.Code {
	p.Helper()
	out := p.table.Apply(table.Entry{NowMS: p.now, Room: 1, Command: c})
	if out.Void != "" {
		p.Fatal(out.Void)
	}
	if out.Reply == nil {
		return wirepb.Code_OK
	}
	return out.Reply.Code
}

// try sends a seat's next move quickly.
func (p *party) try(seat int, move string) game.Code {
	p.Helper()
	m := &tablepb.Move{Player: uint64(seat + 1), Epoch: 1, Number: p.numbers[seat] + 1, Prompt: p.prompt(seat).GetNumber(), Move: []byte(move)}
	code := p.quickly(&tablepb.Command{Body: &tablepb.Command_Move{Move: m}})
	if code == wirepb.Code_OK {
		p.numbers[seat]++
	}
	return code
}

// exhaust repeats a move until the seat's share refuses it, and returns how many were accepted.
func (p *party) exhaust(seat int, move string) (n int) {
	p.Helper()
	code := p.try(seat, move)
	for ; code == wirepb.Code_OK; code = p.try(seat, move) {
		n++
	}
	if code != wirepb.Code_NOT_OFFERED {
		p.Fatalf("after %d moves: %v", n, code)
	}
	return n
}

// edit restores the table from a changed snapshot.
func (p *party) edit(change func(*tablepb.Table)) {
	m := p.table.Message()
	change(m)
	var err error
	if p.table, err = table.FromMessage(m, func(string) (game.Game, bool) { return p.g, true }); err != nil {
		p.Fatal(err)
	}
}

// spend makes the hand look as if a seat of two had made n moves, which would take seconds.
func (p *party) spend(seat int, n uint32) {
	p.edit(func(m *tablepb.Table) {
		m.ShareBytes, m.ShareEvents = make([]uint32, 2), make([]uint32, 2)
		m.Events, m.ShareEvents[seat] = m.Events+n, n
	})
}

// timeOut lets deadlines pass until the round is over.
func (p *party) timeOut() {
	for !p.table.Over() {
		expire(p.table)
	}
}

// wantResult checks that the hand has a result and replays, and returns its record.
func (p *party) wantResult() []byte {
	p.Helper()
	r, ok := p.table.Result(1)
	if !ok || p.table.Voided() {
		p.Fatalf("no result: %q", p.table.PublicView().GetReason())
	}
	if _, err := table.Retell(r.Archive, func(string) (game.Game, bool) { return p.g, true }); err != nil {
		p.Fatal(err)
	}
	return r.Archive
}

func TestHostileSeat(t *testing.T) { hostiletest.Run(t, chatter(3)) }

func TestMoveIsRecordedCompactly(t *testing.T) {
	sent := `{ "say" : "\u0068i" }` + strings.Repeat(" ", 9000)
	for shares, want := range map[bool]string{true: `{"say":"hi"}`, false: sent} {
		p := modern(t, chatter(1), 2, 0, 1, &tablepb.Rounds{Shares: shares}, &tablepb.Clock{})
		m := &tablepb.Move{Prompt: p.prompt(0).GetNumber(), Move: []byte(sent)}
		first, entries := p.send(0, m), len(p.table.Message().Entries)
		again := p.apply(&tablepb.Command{Body: &tablepb.Command_Move{Move: m}}).Reply.Code
		if first != wirepb.Code_OK || again != wirepb.Code_OK || len(p.table.Message().Entries) != entries {
			t.Fatalf("shares %t: %v, and its resend %v", shares, first, again)
		}
		if code := p.try(1, `{"a":1,"a":2}`); (code == wirepb.Code_MOVE_MALFORMED) != shares {
			t.Errorf("shares %t: a key twice gets %v", shares, code)
		}
		p.timeOut()
		if record := p.wantResult(); !bytes.Contains(record, []byte(want)) || shares && len(record) > 2000 {
			t.Errorf("shares %t: a record of %d bytes", shares, len(record))
		}
	}
}

func TestSharesOfTheRecord(t *testing.T) {
	long := `"` + strings.Repeat("x", budget.Move-2) + `"`
	for _, c := range []struct {
		people, bots int
		match        bool
		want         []int // long moves by seat, as each in turn makes all that it can
	}{{2, 0, false, []int{626, 208}}, {2, 0, true, []int{626, 208}}, {1, 1, false, []int{835}}} {
		p := sharing(t, chatter(4), c.people, c.bots, c.match)
		for seat, want := range c.want {
			if n := p.exhaust(seat, long); n < want-1 || n > want+1 {
				t.Errorf("%+v: seat %d has made %d moves", c, seat, n)
			}
			p.edit(func(*tablepb.Table) {})
			if code := p.try(seat, long); code != wirepb.Code_NOT_OFFERED {
				t.Errorf("%+v: %v after a restart", c, code)
			}
		}
		p.timeOut()
		p.wantResult()
	}
}

func TestSharesOfTheEvents(t *testing.T) {
	p := sharing(t, chatter(4), 2, 0, false)
	p.spend(0, 65_600)
	if n := p.exhaust(0, "1"); n != 24 { // the deal is one event
		t.Errorf("%d moves", n)
	}
	if code := p.try(1, `"end"`); code != wirepb.Code_OK {
		t.Fatal(code)
	}
	p.wantResult()
}

func TestMovePaysForTheBotsReply(t *testing.T) {
	p := sharing(t, chatter(9), 1, 1, false)
	reply := func() {
		p.apply(&tablepb.Command{Body: &tablepb.Command_Bot{Bot: &tablepb.Bot{Seat: 1, Prompt: p.prompt(1).GetNumber(), Move: []byte("1")}}})
	}
	p.try(0, "1")
	for range 5 {
		reply()
	}
	p.try(0, "1")
	p.wait(61_000)
	reply()
	if got := p.table.Message().GetShareEvents(); got[0] != 4 || got[1] != 0 {
		t.Errorf("events %v, want two moves and the first two replies", got)
	}
}

func TestComingAndGoingHasAnEnd(t *testing.T) {
	p := sharing(t, chatter(4), 2, 0, false)
	p.exhaust(0, `"`+strings.Repeat("x", budget.Move-2)+`"`)
	code, returns := wirepb.Code_OK, 0
	for ; code == wirepb.Code_OK && returns < 1000; returns++ {
		p.quickly(detachCommand(0, 0))
		code = p.quickly(attachCommand(1, 1, 0))
	}
	if code != wirepb.Code_TOO_OFTEN || returns < 10 {
		t.Fatalf("%v after %d returns", code, returns)
	}
	p.try(1, `"end"`)
	p.wantResult()
	if code := p.quickly(attachCommand(1, 1, 0)); code != wirepb.Code_OK {
		t.Errorf("%v after the hand", code)
	}
}

// If timeouts do not end a hand, a seat that has used its share loses. Without such a seat, the game is at fault.
func TestSpendthriftResignsBeforeALimit(t *testing.T) {
	for name, nearLimit := range map[string]func(*tablepb.Table){
		"events":     func(m *tablepb.Table) { m.Events = 93_740 },
		"idle steps": func(m *tablepb.Table) { m.IdleSteps = 4680 },
	} {
		p := sharing(t, chatter(1e6), 2, 0, false)
		p.spend(1, 65_620)
		p.exhaust(1, "1")
		p.edit(nearLimit)
		p.timeOut()
		p.wantResult()
		if resigned := p.table.PublicView().GetResigned(); len(resigned) != 2 || resigned[0] || !resigned[1] {
			t.Errorf("%s: resigned %v", name, resigned)
		}
	}
	p := sharing(t, chatter(1e6), 2, 0, false)
	p.try(1, "1")
	p.edit(func(m *tablepb.Table) { m.IdleSteps = 4680 })
	if p.timeOut(); !p.table.Voided() || len(p.table.PublicView().GetResigned()) > 0 {
		t.Errorf("a hand that never ends: %v", p.table.PublicView())
	}
}
