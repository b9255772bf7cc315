package table_test

import (
	"bytes"
	"reflect"
	"testing"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/node/table"
	"teahouse/node/table/tablepb"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// A spectator always sees the delayed public view, or the end of the last hand, regardless of when the spectator joined.
func TestWatch(t *testing.T) {
	const delay = 5000
	r := newMahjong(t, 3)
	type moment struct {
		at   uint64
		hand uint32
		view []byte
	}
	past := []moment{{}} // public views, of hands that are open or over
	show, err := table.NewShow(r.table)
	if err != nil {
		t.Fatal(err)
	}
	var seen []*wirepb.WatchedItem // items received by a spectator who polls occasionally
	var hand uint32
	hands := 0
	look := func(until uint64) {
		t.Helper()
		show.Hear(r.table.Watch())
		if err := show.Play(until); err != nil {
			t.Fatal(err)
		}
		m := show.After(hand, uint32(len(seen)))
		if m.Hand != hand {
			hand, seen, hands = m.Hand, nil, hands+1
		}
		if int(m.From) != len(seen) {
			t.Fatalf("items from %d, want %d", m.From, len(seen))
		}
		seen = append(seen, m.Items...)
		var then moment
		for _, m := range past {
			if m.at <= until || m.hand < r.table.PublicView().Hand || r.table.Phase() != tablepb.Phase_PLAYING {
				then = m
			}
		}
		if then.hand != 0 {
			compare(t, r.table, seen, then.view)
		}
	}
	for step := 0; r.table.Phase() < tablepb.Phase_SETTLING; step++ {
		if step > 5000 {
			t.Fatal("the round does not end")
		}
		r.think(true)
		if h := r.table.Hand(); h != nil {
			past = append(past, moment{r.now, r.table.PublicView().Hand, h.View(game.Public)})
		}
		look(r.now - min(r.now, delay))
	}
	if !show.End(r.table.PublicView()) || hands != 4 {
		t.Errorf("%d hands were seen, want 4", hands)
	}
	if m := show.After(hand, uint32(len(seen))); !m.Over || len(m.Items) != 1 || m.Items[0].GetView().GetHand() != 4 {
		t.Errorf("at the end there is %v", m)
	}
}

// A Show that starts in the middle of a hand has the same items, from the deal on, as an earlier one. So a new leader need not know
// what the previous leader has shown.
func TestShowsAgree(t *testing.T) {
	r := newMahjong(t, 5)
	first, err := table.NewShow(r.table)
	if err != nil {
		t.Fatal(err)
	}
	for r.table.PublicView().Hand < 2 {
		r.think(true)
		first.Hear(r.table.Watch())
		if err := first.Play(r.now); err != nil {
			t.Fatal(err)
		}
	}
	for range 40 {
		r.think(true)
	}
	second, err := table.NewShow(r.table)
	if err != nil {
		t.Fatal(err)
	}
	for _, s := range []*table.Show{first, second} {
		s.Hear(r.table.Watch())
		if err := s.Play(r.now); err != nil {
			t.Fatal(err)
		}
	}
	if a, b := first.After(0, 0), second.After(0, 0); !proto.Equal(a, b) || len(a.Items) < 20 {
		t.Errorf("one has seen %v\nand the other %v", a, b)
	}
}

// compare checks that a spectator who applies the items in seen gets exactly the view want.
func compare(t *testing.T, tb *table.Table, seen []*wirepb.WatchedItem, want []byte) {
	t.Helper()
	f, err := tb.Game().Follow(game.Public, tb.Rules(), nil)
	if err != nil {
		t.Fatal(err)
	}
	for _, item := range seen {
		e := item.GetEvent()
		if e.GetPrompt() != nil || e.GetProlonged().GetPrompt() != 0 {
			t.Fatalf("the public is asked: %v", e)
		}
		if payload := e.GetGame(); payload != nil {
			if err := f.Told(payload); err != nil {
				t.Fatal(err)
			}
		}
	}
	if got := f.View(); !bytes.Equal(got, want) {
		t.Fatalf("who watches knows %x, want %x", got, want)
	}
}

// The recordings for spectators do not change the table's replicated state, and Unwatch drops them.
func TestUnwatch(t *testing.T) {
	r, twin := newMahjong(t, 4), newMahjong(t, 4)
	for r.table.Phase() < tablepb.Phase_SETTLING {
		r.table.Watch()
		r.think(true)
		twin.think(true)
	}
	if !proto.Equal(r.table.Message(), twin.table.Message()) {
		t.Error("a table that is watched differs from one that is not")
	}
	if ended, _ := r.table.Watch(); reflect.DeepEqual(ended, table.Recording{}) {
		t.Error("the last hand is not kept")
	}
	r.table.Unwatch()
	if ended, _ := r.table.Watch(); !reflect.DeepEqual(ended, table.Recording{}) {
		t.Error("a hand is kept for nobody")
	}
	if v := r.table.PublicView(); v.Hand != 4 || v.Prompt != nil || len(v.Totals) != 4 || len(v.Game) == 0 {
		t.Errorf("the public view is %v", v)
	}
}

// A practice table allows no spectators.
func TestPracticeIsNotShown(t *testing.T) {
	r := newRig(t, `{"turns":3}`, 1)
	for _, seat := range r.spec.Spec.Seats[1:] {
		seat.Player = 0
	}
	r.withClock(&tablepb.Clock{Untimed: true})
	if _, err := table.NewShow(r.table); game.CodeOf(err, 0) != wirepb.Code_NOT_SEATED {
		t.Errorf("it begins with %v", err)
	}
}

// Release 0.9.0 has stored the tables of rooms and challenges without Unwatched.
func TestStoredPrivateTable(t *testing.T) {
	for watchS, want := range []game.Code{wirepb.Code_NOT_SEATED, wirepb.Code_OK} {
		r := newRig(t, `{"turns":3}`, 1)
		r.spec.Spec.Queue, r.spec.Timing.WatchS = "private", uint32(watchS)
		if err := r.begin().table.Open(); game.CodeOf(err, wirepb.Code_OK) != want {
			t.Errorf("with a delay of %d s: %v", watchS, err)
		}
	}
}

// A table created as Unwatched allows no spectators, even after a restore.
func TestUnwatched(t *testing.T) {
	r := newRig(t, `{"turns":3}`, 1)
	r.spec.Timing.Unwatched, r.spec.Timing.WatchS = true, 10
	again, err := table.FromMessage(r.begin().table.Message(), games)
	if err != nil {
		t.Fatal(err)
	}
	if _, err := table.NewShow(again); game.CodeOf(err, 0) != wirepb.Code_NOT_SEATED || again.Delay() != 10*time.Second {
		t.Errorf("it begins with %v, %v behind", err, again.Delay())
	}
}
