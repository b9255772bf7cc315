package table_test

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"testing"

	"google.golang.org/protobuf/proto"

	"teahouse/node/table"
	"teahouse/node/table/tablepb"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/game/script"
	"teahouse/pkg/game/typed"
	"teahouse/pkg/store"
	"teahouse/pkg/wire/wirepb"
)

// judged is bout with an AfterHand function, which ranks the seats from the last to the first.
type judged struct {
	boutStyle
	ending *game.Ending // the last Ending that was passed to the rules
}

func (j judged) places(e game.Ending, seats int) []int64 {
	*j.ending = e
	return []int64{4, 3, 2, 1}[:seats]
}

func (j judged) Describe() *script.Description {
	d := j.boutStyle.Describe()
	d.AfterHand = true
	return d
}

func (j judged) Call(ctx context.Context, r *script.Request) (*script.Reply, error) {
	if r.Op != script.Conclude {
		return j.boutStyle.Call(ctx, r)
	}
	var e game.Ending
	err := json.Unmarshal(r.Ending, &e)
	return &script.Reply{Places: j.places(e, r.Seats)}, err
}

// judge switches a history to cluster level 13 and to the game type judged.
func (h *history) judge(scripted bool) *game.Ending {
	j := judged{h.style, new(game.Ending)}
	h.create.Timing.Rounds.Endings, h.create.Timing.Rounds.TracksPresence = true, true
	if scripted {
		h.useScript(j)
		return j.ending
	}
	rules := j.rules()
	rules.Carry = nil
	rules.AfterHand = func(t typed.Table, _ *bout, e game.Ending) typed.Outcome {
		return typed.Outcome{Places: j.places(e, t.Seats)}
	}
	h.g = typed.New(rules)
	return j.ending
}

// restored returns the table as a replica reads it from a snapshot.
func (h *history) restored() *table.Table {
	stored, err := table.ReadStored(h.table.Encode())
	if err != nil {
		h.Fatal(err)
	}
	stored.From = table.SameBuild
	replica, err := stored.Table(h.games)
	if err != nil {
		h.Fatal(err)
	}
	return replica
}

// do applies a command and the steps of the script that it causes, each after a restart.
func (h *history) do(c *tablepb.Command) {
	h.Helper()
	for ; c != nil; c = h.pendingStep() {
		h.table = h.restored()
		c.Table, c.Outcome = uint64(tableID), h.outcome(c)
		if out := h.table.Apply(table.Entry{NowMS: h.now, Room: 1, Command: c}); out.Reply.Code != accepted || out.Void != "" {
			h.Fatalf("%v: %+v %s", c, out.Reply, out.Void)
		}
	}
}

func (h *history) pendingStep() *tablepb.Command {
	if !h.table.Waiting() {
		return nil
	}
	return &tablepb.Command{Body: &tablepb.Command_Step{Step: &tablepb.Step{}}}
}

func TestRulesLearnWhyAHandHasEnded(t *testing.T) {
	type move struct {
		seat int
		what *tablepb.Move // nil = the seat plays
	}
	resign, offer := &tablepb.Move{Resign: true}, &tablepb.Move{Action: offerDraw}
	toLastStage := []move{{0, nil}, {1, nil}, {0, nil}, {1, nil}, {2, nil}}
	for _, c := range []struct {
		reason game.EndReason
		seats  []int
		moves  []move
	}{
		{game.ByResult, nil, append(toLastStage, move{0, nil})},
		{game.ByResignation, []int{1}, append(toLastStage, move{1, resign})},
		{game.ByResignation, []int{1, 2}, []move{{2, resign}, {1, resign}}},
		{game.ByDeparture, []int{1}, append(toLastStage, move{1, resign})},
		{game.ByDraw, nil, []move{{0, offer}, {1, offer}, {2, offer}}},
		{game.ByAbort, []int{2}, []move{{0, nil}, {2, &tablepb.Move{Action: abort}}}},
	} {
		for _, scripted := range []bool{false, true} {
			t.Run(fmt.Sprint(c.reason, c.seats, " scripted ", scripted), func(t *testing.T) {
				h := newHistory(t, 0)
				h.style, h.create = boutStyle{timeout: true, resign: true}, &tablepb.Create{
					Spec: &linkpb.CreateTable{
						Table: uint64(tableID), Secret: make([]byte, 32), Game: "bout", Hands: 1, Seats: []*linkpb.Seat{{Player: 1}, {Player: 2}, {Player: 3}},
					},
					Timing: &tablepb.Timing{AttachMs: 1000, Budgeted: true, Clock: &tablepb.Clock{Declared: true}, Rounds: &tablepb.Rounds{DrawOffers: true, Aborts: true}},
				}
				if c.reason == game.ByDeparture {
					h.create.Timing.Rounds.Open = chairs(3, 0)
				}
				ending := h.judge(scripted)
				h.start()
				for player := range uint64(3) {
					h.do(attachCommand(player+1, 1, 0))
				}
				for _, m := range c.moves {
					s, what := h.table.Message().Seats[m.seat], proto.CloneOf(m.what)
					if m.what == nil {
						what = &tablepb.Move{Prompt: s.Prompt.GetNumber(), Move: []byte(`"play"`)}
					}
					h.do(from(s, what))
				}
				if ending.Reason != c.reason || !slices.Equal(ending.Seats, c.seats) {
					t.Errorf("the rules were given %+v", *ending)
				}
				h.table = h.restored()
				result, settles := h.table.Result(1)
				if closing := h.table.Closing(); closing != nil {
					result.Places = closing.Places
				}
				if aborted := c.reason == game.ByAbort; aborted == settles || settles && !slices.Equal(result.Places, []int{3, 2, 1}) {
					t.Errorf("the hand is settled: %t, with the places %v", settles, result.Places)
				}
			})
		}
	}
}

// At level 14 as well, a follower that restarts before an entry agrees with the leader, and each hand replays to the events that its
// players were sent.
func TestHistoriesOfLevel14(t *testing.T) {
	for seed := range uint64(30) {
		h := newHistoryOfLevel13(t, seed)
		h.create.Timing.Rounds.FairResults = true
		sent := make(map[[2]uint64][]byte) // events by player and event number
		for h.start(); !h.done(); {
			e, follower := h.next(), h.restored()
			if r, ok := h.table.Result(e.Command.GetSettled().GetHand()); ok {
				h.compareReplay(r, sent)
			}
			out := h.table.Apply(e)
			for _, p := range out.Pushes {
				if p.Kind == wirepb.Push_EVENT {
					sent[[2]uint64{p.Session / 100, p.Number}] = p.Payload
				}
			}
			e.Unheard = true
			if echo := follower.Apply(e); echo.Reply != nil || echo.Pushes != nil || !bytes.Equal(state(t, follower), state(t, h.table)) {
				t.Fatalf("history %d: after %v the follower has\n%v\nand the leader\n%v", seed, e.Command, follower.Message(), h.table.Message())
			}
			if out.Void != "" && !e.Command.GetOutcome().GetFailed() {
				t.Fatalf("history %d: %v has voided the table: %s", seed, e.Command, out.Void)
			}
		}
	}
}

func (h *history) compareReplay(r store.HandResult, sent map[[2]uint64][]byte) {
	streams, err := table.Replay(r.Archive, h.g, nil)
	if err != nil {
		h.Fatalf("hand %d of %v: %v", r.Key.Hand, h.create.Timing, err)
	}
	for seat, player := range r.Players {
		for _, e := range streams[seat] {
			replayed := event(h, e.Payload)
			if live := sent[[2]uint64{uint64(player), e.Number}]; live != nil && !bytes.Equal(live, e.Payload) {
				h.Fatalf("player %d was sent %v, and hand %d of %v replays as %v", player, event(h, live), r.Key.Hand, h.create.Timing, replayed)
			}
			if replayed.GetReleased() != nil {
				break
			}
		}
	}
}

func TestTransferDoesNotCountAsThinkingTime(t *testing.T) {
	clock := &tablepb.Clock{Declared: true, Correspondence: true, TurnMs: dayMS}
	p := newParty(t, typed.New(boutStyle{}.rules()), 2, 0, 1, clock, func(c *tablepb.Create) { c.Timing.Rounds = &tablepb.Rounds{Endings: true} })
	p.now += 9000
	p.apply(&tablepb.Command{Body: &tablepb.Command_Thaw{Thaw: &tablepb.Thaw{FrozenMs: 2000}}})
	p.say(0, "ask")
	if view := p.table.Hand().View(0); !bytes.Contains(view, []byte("asked after 7s")) {
		t.Errorf("the game has %s", view)
	}
}
