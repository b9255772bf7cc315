package table_test

import (
	"strings"
	"testing"

	"teahouse/node/table"
	"teahouse/node/table/tablepb"
	"teahouse/node/table/tabletest"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/game/budget"
	"teahouse/pkg/game/typed"
)

// swollen is a game, written without package typed, in which the output named by part exceeds its size limit.
type swollen struct {
	tabletest.Game
	part string
}

type swollenHand struct {
	game.Hand
	part string
}

func (g swollen) Deal(s game.Setup) (game.Hand, error) {
	h, err := g.Game.Deal(s)
	return swollenHand{h, g.part}, err
}

func (h swollenHand) swell(part string, value []byte, limit int) []byte {
	if h.part == part {
		return make([]byte, limit+1)
	}
	return value
}

func (h swollenHand) View(seat int) []byte { return h.swell("view", h.Hand.View(seat), budget.View) }
func (h swollenHand) Snapshot() []byte {
	return h.swell("snapshot", h.Hand.Snapshot(), budget.RawState)
}

func (h swollenHand) Opening() []game.Event {
	if h.part == "100000 events" {
		return make([]game.Event, budget.Events)
	}
	return []game.Event{{Seats: [][]byte{h.swell("output", nil, budget.View)}, Public: h.swell("an event", nil, budget.View)}}
}

func (h swollenHand) Prompt(seat int) game.Prompt {
	p := h.Hand.Prompt(seat)
	p.Payload = h.swell("prompt", p.Payload, budget.RawPrompt)
	return p
}

func (h swollenHand) Result() (game.Result, bool) {
	r, over := h.Hand.Result()
	r.Summary = h.swell("summary", r.Summary, budget.View)
	return r, over
}

func TestLimitsOfAPlainGame(t *testing.T) {
	for _, part := range []string{"view", "snapshot", "output", "an event", "100000 events", "prompt", "summary"} {
		for _, budgeted := range []bool{true, false} {
			tb, err := table.New(swollen{part: part}, &tablepb.Create{
				Spec:   &linkpb.CreateTable{Table: uint64(tableID), Secret: make([]byte, 32), Hands: 1, Rules: []byte(`{"turns":40}`), Seats: make([]*linkpb.Seat, 4)},
				Timing: &tablepb.Timing{Checked: true, Budgeted: budgeted},
			}, 1)
			if err != nil {
				t.Fatal(err)
			}
			for !tb.Over() {
				expire(tb)
			}
			if reason := tb.PublicView().Reason; tb.Voided() != budgeted || budgeted && !strings.Contains(reason, part) {
				t.Errorf("%s, budgeted %t: voided %t with the reason %q", part, budgeted, tb.Voided(), reason)
			}
		}
	}
}

// expire applies the table's next deadline.
func expire(tb *table.Table) {
	now, _ := tb.NextDeadline()
	tb.Apply(table.Entry{NowMS: now, Room: 1, Command: &tablepb.Command{Body: &tablepb.Command_Deadline{Deadline: tb.Due(now)[0]}}})
}

// countdown returns a table whose only player never attaches, and whose hand ends after the given number of timeouts.
func countdown(t *testing.T, timeouts, view int) *table.Table {
	g := typed.New(typed.Game[int, int, map[int]string]{
		Name: "countdown", MinSeats: 1,
		Setup:  func(typed.Table) int { return timeouts },
		Active: func(*int, int) bool { return true },
		Moves:  func(*int, int) []int { return []int{1} },
		Move:   func(_ typed.Table, left *int, _, _ int) error { *left--; return nil },
		View:   func(left *int, _ int) map[int]string { return map[int]string{*left: strings.Repeat("x", view)} },
		Result: func(left *int) ([]int64, bool) { return []int64{0}, *left == 0 },
	})
	tb, err := table.New(g, &tablepb.Create{
		Spec:   &linkpb.CreateTable{Table: uint64(tableID), Secret: make([]byte, 32), Hands: 1, Seats: []*linkpb.Seat{{Player: 1}}},
		Timing: &tablepb.Timing{Budgeted: true, DesertedMs: 1, AutoMs: 1000},
	}, 1)
	if err != nil {
		t.Fatal(err)
	}
	return tb
}

func TestSlowedDesertedHandEndsAndReplays(t *testing.T) {
	for _, c := range []struct{ timeouts, view, entries int }{{800, 0, 52}, {16, 250_000, 6}} {
		tb, entries := countdown(t, c.timeouts, c.view), 0
		for ; !tb.Over(); entries++ {
			expire(tb)
		}
		r, _ := tb.Result(1)
		if err := table.ReplayEach(r.Archive, tb.Game(), nil); err != nil || entries != c.entries {
			t.Errorf("%+v: %d entries, %v", c, entries, err)
		}
	}
}

func TestDealWaitsForLargeUnsettledRecords(t *testing.T) {
	fresh := countdown(t, 1, 0)
	m := fresh.Message()
	m.Pending = []*tablepb.Pending{{Archive: make([]byte, budget.Record)}}
	tb, err := table.FromMessage(m, func(string) (game.Game, bool) { return fresh.Game(), true })
	if err != nil {
		t.Fatal(err)
	}
	if expire(tb); tb.Hand() != nil {
		t.Fatal("a hand was dealt")
	}
	if tb.Apply(table.Entry{NowMS: 9, Room: 1, Command: settledCommand(0)}); tb.Hand() == nil {
		expire(tb)
	}
	if tb.Hand() == nil {
		t.Error("no hand was dealt after the settlement")
	}
}
