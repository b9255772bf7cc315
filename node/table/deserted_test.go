package table_test

import (
	"slices"
	"testing"

	"teahouse/node/table"
	"teahouse/node/table/tablepb"
	"teahouse/pkg/game"
	"teahouse/pkg/mahjong/tablegame"
	"teahouse/pkg/wire/wirepb"
)

const desertedAfter = 120_000

// abandoned returns a mahjong table whose four players have made some moves and disconnected. It becomes
// deserted after limit ms; 0 = never.
func abandoned(t testing.TB, secret byte, limit uint32) *rig {
	t.Helper()
	g, err := tablegame.New(tablegame.Config{})
	if err != nil {
		t.Fatal(err)
	}
	r := newRig(t, ``, 3)
	r.spec.Spec.Rules = []byte(`{"min_claim_ms":700}`)
	r.spec.Spec.Game, r.spec.Spec.GameVersion, r.spec.Spec.Secret[0] = g.Name(), g.Version(), secret
	r.spec.Timing.Clock, r.spec.Timing.DesertedMs = &tablepb.Clock{ReserveMs: 20_000}, limit
	if r.table, err = table.New(g, r.spec, r.now); err != nil {
		t.Fatal(err)
	}
	r.attachAll()
	for seat := range uint32(4) {
		r.apply(detachCommand(seat, 0))
	}
	return r
}

// results finishes the round by timeouts alone, and returns the scores of its hands and how long it took.
func (r *rig) results() (scores [][]int64, lasted uint64) {
	r.t.Helper()
	began, last := r.now, uint64(0)
	for r.table.Phase() < tablepb.Phase_SETTLING {
		r.pass()
		told := uint64(0)
		for _, s := range r.table.Message().GetSeats() {
			told += s.GetDropped() + uint64(len(s.GetEvents()))
		}
		if last != 0 && told-last > 4*100 {
			r.t.Fatalf("one entry told the seats %d events", told-last)
		}
		last = told
	}
	for hand := range r.table.PendingHands() {
		result, ok := r.table.Result(uint32(hand + 1))
		if !ok {
			r.t.Fatalf("no result of hand %d", hand+1)
		}
		if _, err := table.Replay(result.Archive, r.table.Game(), nil); err != nil {
			r.t.Errorf("hand %d: %v", hand+1, err)
		}
		scores = append(scores, result.Scores)
	}
	return scores, r.now - began
}

// A deserted table gives each hand the same scores as it would at the usual pace, only sooner.
func TestDesertedTablesEndAlike(t *testing.T) {
	for secret := range byte(8) {
		slow, long := abandoned(t, secret, 0).results()
		quick, short := abandoned(t, secret, desertedAfter).results()
		if len(slow) != 3 || !slices.EqualFunc(slow, quick, slices.Equal) {
			t.Errorf("secret %d: the hands end with %v, and with %v when nobody is waited for", secret, slow, quick)
		}
		if short > desertedAfter+5000 || short >= long {
			t.Errorf("secret %d: it took %d ms instead of %d", secret, short, long)
		}
	}
}

// The cases show which events stop or restart the countdown to desertion.
func TestDesertion(t *testing.T) {
	for name, c := range map[string]struct {
		meanwhile func(r *rig)
		deserted  bool // whether the table is deserted at the original deadline
	}{
		"nothing":        {func(*rig) {}, true},
		"a stranger":     {func(r *rig) { r.want(r.attach(99, 1, 0), wirepb.Code_NOT_SEATED) }, true},
		"a refused move": {func(r *rig) { r.want(r.apply(moveCommand(12, 1, 1, 1, 1)), wirepb.Code_PROMPT_GONE) }, true},
		"a player":       {func(r *rig) { r.want(r.attach(12, 1, 0), wirepb.Code_OK) }, false},
		"one who goes": {func(r *rig) {
			r.want(r.attach(12, 1, 0), wirepb.Code_OK)
			r.apply(detachCommand(1, 0))
		}, false},
		"a move":      {func(r *rig) { r.want(r.apply(autoCommand(12, 1, wirepb.AutoPlay_AUTO_ON)), wirepb.Code_OK) }, false},
		"a take-over": {func(r *rig) { r.apply(tookOver) }, false},
	} {
		r := abandoned(t, 1, desertedAfter)
		end := r.now + desertedAfter
		play := func(until uint64) {
			for due, ok := r.table.NextDeadline(); ok && due <= until; due, ok = r.table.NextDeadline() {
				r.pass()
			}
			r.now = until
		}
		play(end - 60_000)
		if r.table.Deserted() {
			t.Fatalf("%s: deserted after a minute", name)
		}
		c.meanwhile(r)
		play(end)
		if r.table.Deserted() != c.deserted {
			t.Errorf("%s: deserted is %t", name, r.table.Deserted())
		}
	}
}

// A deserted table returns to its usual pace when a player reconnects.
func TestDesertedNoMore(t *testing.T) {
	r := abandoned(t, 2, desertedAfter)
	for !r.table.Deserted() {
		r.pass()
	}
	for range 4 {
		r.pass()
	}
	twin, err := table.Restore(state(t, r.table), func(string) (game.Game, bool) { return r.table.Game(), true })
	if err != nil {
		t.Fatal(err)
	}
	r.table = twin
	r.want(r.attach(13, 2, 0), wirepb.Code_OK)
	r.want(r.apply(&tablepb.Command{Body: &tablepb.Command_Move{Move: &tablepb.Move{Player: 13, Epoch: 2, Number: 1, AutoPlay: wirepb.AutoPlay_AUTO_OFF}}}), wirepb.Code_OK)
	for n := 0; ; n++ {
		if prompt, _ := r.open(2); prompt != 0 {
			break
		}
		if r.pass(); n > 200 {
			t.Fatal("the player is never asked")
		}
	}
	if due := r.table.Message().GetSeats()[2].GetPrompt().GetDueMs(); due < r.now+5000 || r.table.Deserted() {
		t.Errorf("the player has %d ms to answer", due-r.now)
	}
}

func TestTableIsUnattendedWithoutHalfOfItsPlayers(t *testing.T) {
	r := abandoned(t, 0, 0)
	for range 40 { // until auto-play has taken over
		r.pass()
	}
	if !r.table.Unattended() {
		t.Error("a table without players is attended")
	}
	r.attachAll()
	for seat, want := range []bool{false, true} {
		r.apply(detachCommand(uint32(seat), 0))
		for range 40 {
			r.pass()
		}
		if got := r.table.Unattended(); got != want {
			t.Errorf("with %d of 4 players away, unattended is %t", seat+1, got)
		}
	}
}
