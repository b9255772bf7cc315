package script

import (
	"bytes"
	"context"
	"encoding/hex"
	"encoding/json"
	"slices"
	"testing"

	"teahouse/pkg/game"
)

var plain = Description{Protocol: 1, Name: "g", MinSeats: 2, Moves: true, Declaration: Declaration{Title: "G"}}

func remembering(t *testing.T) (*canned, *Game) {
	w := &canned{d: plain}
	w.d.Carries, w.d.EndsRound, w.d.OpenSeats, w.d.DrawOffers, w.d.PerfectInformation = true, true, true, true, true
	g, err := New(w)
	if err != nil {
		t.Fatal(err)
	}
	return w, g
}

func dealOf(t *testing.T, g *Game, s game.Setup) *Hand {
	s.Rules, s.Players = []byte("{}"), make([]game.Player, 2)
	h, err := g.Deal(s)
	if err != nil {
		t.Fatal(err)
	}
	return h.(*Hand)
}

const (
	firstPosition = `{"state":1,"public":{},"active":[0,1],"moves":[[1],[1]],"finished_seats":[1]}`
	nextPosition  = `{"state":2,"public":{},"active":[0,1],"moves":[[1],[1,2]],"no_increment":true}`
	lastPosition  = `{"state":3,"public":{},"result":[1,0],"carry":"next secret","ends_round":true}`
)

// Replicas of release 0.4.0 hold these bytes for the same positions, so they must never be edited.
func TestTableBelowLevel12StoresNothingNew(t *testing.T) {
	w, g := remembering(t)
	h := dealOf(t, g, game.Setup{Totals: []int64{3, 4}})
	for _, step := range []struct {
		op          Op
		reply, want string
	}{
		{Setup, firstPosition, "0001010202010200027b7d01310f0003027b7d00035b315d00035b315d377b22706c6179657273223a5b7b226e616d65223a22222c227465616d223a307d2c7b226e616d65223a22222c227465616d223a317d5d7d00"},
		{Move, nextPosition, "0001020402030400027b7d0132110003027b7d00035b315d00055b312c325d377b22706c6179657273223a5b7b226e616d65223a22222c227465616d223a307d2c7b226e616d65223a22222c227465616d223a317d5d7d00"},
		{Move, lastPosition, "0001030402000000027b7d01330b00000200027b7d00000000377b22706c6179657273223a5b7b226e616d65223a22222c227465616d223a307d2c7b226e616d65223a22222c227465616d223a317d5d7d00"},
	} {
		w.play(t, h, Action{Op: step.op}, step.reply)
		if got := hex.EncodeToString(h.Snapshot()); got != step.want {
			t.Errorf("after %s the snapshot is %s, want %s", step.reply, got, step.want)
		}
	}
}

func TestCarriedValueReachesNeitherArchivesNorBots(t *testing.T) {
	w, g := remembering(t)
	w.d.Bot = true
	live, replay := dealOf(t, g, game.Setup{Hand: 2, Carried: []byte(`"last secret"`)}), dealOf(t, g, game.Setup{Hand: 2})
	for _, step := range [][2]string{{"setup", firstPosition}, {"bot", `{"move":1,` + lastPosition[1:]}} {
		w.reply = step[1]
		task := live.Task("", Action{Op: Op(step[0])}, nil)
		r, err := task.Run(t.Context(), w)
		if err != nil {
			t.Fatal(err)
		}
		state, err := live.NextState(task.StateDelta(r.State))
		if err != nil {
			t.Fatal(err)
		}
		for h, state := range map[*Hand][]byte{live: state, replay: nil} {
			if _, err := h.Install(Action{Op: Setup}, r.Delta, state); err != nil {
				t.Fatal(err)
			}
		}
	}
	if r, _ := live.Result(); string(r.Carry) != `"next secret"` || string(live.State()) != "3" {
		t.Errorf("the hand ends with the carry %s and the state %s", r.Carry, live.State())
	}
	if r, _ := replay.Result(); !r.EndsRound || bytes.Contains(replay.Snapshot(), []byte("secret")) {
		t.Errorf("the replay ends with %+v and the snapshot %q", r, replay.Snapshot())
	}
	for _, r := range w.requests {
		if (r.Carried == nil) != (r.Op == Bot) {
			t.Errorf("a %s request has the carried value %q", r.Op, r.Carried)
		}
	}
}

// A script's carry function erases the carried value by returning nothing. If an upgrade replaces carry with afterHand while the
// table runs, returning nothing keeps the value.
func TestNoCarryAtATableWithoutAfterHand(t *testing.T) {
	for _, c := range []struct {
		afterHand   bool
		carry, want string
	}{{false, "null", ""}, {true, "null", "7"}, {true, "8", "8"}} {
		w, g := remembering(t)
		h := dealOf(t, g, game.Setup{Hand: 2, Carried: []byte("7")})
		w = &canned{d: w.d}
		w.d.AfterHand = c.afterHand
		w.play(t, h, Action{Op: Setup}, firstPosition)
		w.play(t, h, Action{Op: Move}, `{"state":3,"public":{},"result":[1,0],"carry":`+c.carry+`}`)
		if r, _ := h.Result(); string(r.Carry) != c.want {
			t.Errorf("%+v: the hand carries %q", c, r.Carry)
		}
	}
}

// afterHand is a worker whose script gives the totals as places.
type afterHand struct{ Worker }

func (afterHand) Describe() *Description {
	return &Description{Protocol: 1, Name: "g", MinSeats: 2, Declaration: Declaration{AfterHand: true}}
}

func (afterHand) Call(_ context.Context, r *Request) (reply *Reply, err error) {
	reply = &Reply{Position: Position{State: []byte("{}"), Public: []byte("{}"), Active: []int{0}}}
	if r.Op == Conclude {
		err = json.Unmarshal(r.Totals, &reply.Places)
	}
	return reply, err
}

func TestConclusionAnswersTheLatestEnding(t *testing.T) {
	g, err := New(afterHand{})
	if err != nil {
		t.Fatal(err)
	}
	dealt, _ := g.Deal(game.Setup{Hand: 1, Endings: true})
	h := dealt.(*Hand)
	step := func() {
		a, _ := h.Pending()
		r, err := h.Task("", a, nil).Run(t.Context(), g.Worker())
		if err == nil {
			_, err = h.Install(a, r.Delta, r.State)
		}
		if err != nil {
			t.Fatal(err)
		}
	}
	step()
	if _, err := h.Timeout(0); err != nil {
		t.Fatal(err)
	}
	for _, totals := range [][]int64{{1, 2}, {4, 3}} {
		ending, before := game.Ending{Reason: game.ByAbort, Totals: totals}, h.Revision()
		if _, err := h.Conclude(ending); err != ErrPending || h.Revision() == before {
			t.Fatalf("got %v at revision %d, which an earlier task has too", err, h.Revision())
		}
		step()
		if c, err := h.Conclude(ending); err != nil || !slices.Equal(c.Places, totals) {
			t.Errorf("got %v, %v, want the places %v", c, err, totals)
		}
	}
}
