package table_test

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/node/table"
	"teahouse/node/table/tablepb"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// inBothForms runs a test with the fixture as a Go game and as a script.
func (f fixture) inBothForms(t *testing.T, name string, test func(*testing.T, fixture)) {
	for _, f.scripted = range []bool{false, true} {
		t.Run(fmt.Sprint(name, ", scripted ", f.scripted), func(t *testing.T) { test(t, f) })
	}
}

func TestResignationIsFinedOnce(t *testing.T) {
	unranked := func(int) []int64 { return nil }
	byHand := func(hand int) []int64 { return [][]int64{{4, 1, 2, 3}, {4, 3, 2, 1}}[hand-1] }
	for _, c := range []struct {
		name      string
		level     uint32
		afterHand func(int) []int64
		first     string // what seat 0 does in the first hand
		second    bool   // seat 1 resigns after the first hand
		want      string // totals and places
	}{
		{"without afterHand", 14, nil, "resign", false, "[-6 0 0 0] [4 1 1 1]"},
		{"with afterHand", 14, unranked, "resign", false, "[-6 0 0 0] [4 1 1 1]"},
		{"as release 0.6.0 does", 13, unranked, "resign", false, "[-12 0 0 0] [4 1 1 1]"},
		{"between hands", 14, unranked, "end", true, "[1 -6 0 0] [1 4 2 2]"},
		{"two players", 14, unranked, "resign", true, "[-6 -6 0 0] [4 3 1 1]"},
		{"the places of the hand that counts", 14, byHand, "resign", false, "[-6 0 0 0] [4 1 2 3]"},
		{"the places after a second resignation", 14, byHand, "resign", true, "[-6 -6 0 0] [4 3 2 1]"},
	} {
		fixture{scores: []int64{1, 0, 0, 0}, fine: 6, afterHand: c.afterHand}.inBothForms(t, c.name, func(t *testing.T, f fixture) {
			r := f.open(t, c.level, &linkpb.CreateTable{Hands: 3})
			r.act(0, c.first)
			if c.second {
				r.act(1, "resign")
			}
			_, ended := r.finish()
			if got := fmt.Sprint(ended.Totals, ended.Places); got != c.want || ended.Ending != wirepb.Ending_ENDING_RESIGNATION || ended.LostOnTime != nil {
				t.Errorf("the round ends with %v, want %s", ended, c.want)
			}
		})
	}
}

func TestLossOnTime(t *testing.T) {
	match, chess := &linkpb.Timers{Correspondence: true}, &linkpb.Timers{NoTurnLimit: true, ReserveMs: new(uint32(5000))}
	loses, late := []int64{1, 0}, []int{1}
	for _, c := range []struct {
		name    string
		level   uint32
		fixture fixture
		timers  *linkpb.Timers
		want    string
	}{
		{"a missed deadline", 14, fixture{scores: loses, active: late}, match, "ENDING_RESIGNATION [1]"},
		{"a deadline that the rules decide", 14, fixture{scores: loses, active: late, timeout: true}, match, "ENDING_PLAYED [1]"},
		{"late together", 14, fixture{scores: []int64{1, 0, 0, 0}, active: []int{0, 2, 3}, timeout: true}, nil, "ENDING_PLAYED [2 3]"},
		{"a chess clock", 14, fixture{scores: loses, active: late}, chess, "ENDING_TIMEOUT [1]"},
		{"a bot's move", 14, fixture{scores: loses, active: late}, nil, "ENDING_PLAYED []"},
		{"a drawn hand", 14, fixture{scores: []int64{0, 0}, active: late, timeout: true, afterHand: func(int) []int64 { return []int64{1, 2} }}, nil, "ENDING_PLAYED []"},
		{"the winner of the round", 14, fixture{scores: loses, active: late, timeout: true, afterHand: func(int) []int64 { return loses }}, nil, "ENDING_PLAYED []"},
		{"an older table", 13, fixture{scores: loses, active: late}, match, "ENDING_RESIGNATION []"},
	} {
		c.fixture.inBothForms(t, c.name, func(t *testing.T, f fixture) {
			r := f.open(t, c.level, &linkpb.CreateTable{Timers: c.timers})
			hands, ended := r.finish()
			view, listed := r.table.PublicView(), new(wirepb.Match)
			if err := proto.Unmarshal(r.table.MatchResult(time.Time{}).Summary, listed); err != nil {
				t.Fatal(err)
			}
			for where, seats := range map[string]any{"event": ended.LostOnTime, "view": view.LostOnTime, "list": listed.LostOnTime, "result": hands[0].LostOnTime} {
				if got := fmt.Sprint(ended.Ending, seats); got != c.want {
					t.Errorf("the %s has %s, want %s", where, got, c.want)
				}
			}
		})
	}
	fixture{scores: loses, active: late, timeout: true}.inBothForms(t, "an earlier hand", func(t *testing.T, f fixture) {
		r := f.open(t, 14, &linkpb.CreateTable{Hands: 2})
		r.wait()
		r.wait()
		r.act(1, "end")
		if _, ended := r.finish(); ended.LostOnTime != nil {
			t.Errorf("the round ends with %v", ended)
		}
	})
	fixture{scores: []int64{1, 0, 0}, active: late, timeout: true}.inBothForms(t, "auto-play after a resignation", func(t *testing.T, f fixture) {
		r := f.open(t, 14, &linkpb.CreateTable{})
		r.act(1, "resign")
		if _, ended := r.finish(); ended.LostOnTime != nil {
			t.Errorf("the round ends with %v", ended)
		}
	})
}

func TestPlayersLearnWhyARoundIsUnrated(t *testing.T) {
	withBot := []*linkpb.Seat{{Player: 1}, {}}
	for _, c := range []struct {
		name     string
		level    uint32
		strength game.Strength
		spec     *linkpb.CreateTable
		act      string
		reason   string
		rated    bool
	}{
		{"a tie", 14, 0, &linkpb.CreateTable{}, "end", "", true},
		{"no move", 14, 0, &linkpb.CreateTable{}, "draw", "idle", false},
		{"a resignation that the places ignore", 14, 0, &linkpb.CreateTable{}, "resign", "", true},
		{"a declared bot", 14, game.Weak, &linkpb.CreateTable{Seats: withBot}, "end", "", true},
		{"another bot", 14, 0, &linkpb.CreateTable{Seats: withBot}, "end", "bots", false},
		{"an older table", 13, 0, &linkpb.CreateTable{Seats: withBot}, "draw", "", true},
		{"a casual queue", 14, 0, &linkpb.CreateTable{Unrated: true}, "resign", "queue", false},
		{"a room", 14, 0, &linkpb.CreateTable{Seats: withBot, Unrated: true, Queue: "private"}, "end", "", false},
		{"practice", 14, 0, &linkpb.CreateTable{Seats: withBot, Untimed: true}, "end", "", false},
	} {
		tie := []int64{1, 1}
		fixture{scores: tie, strength: c.strength, afterHand: func(int) []int64 { return tie }}.inBothForms(t, c.name, func(t *testing.T, f fixture) {
			r := f.open(t, c.level, c.spec)
			r.act(0, c.act)
			hands, ended := r.finish()
			if view := r.table.PublicView(); ended.UnratedReason != c.reason || view.UnratedReason != c.reason || view.Unrated != (c.reason != "") {
				t.Errorf("want the reason %q in %v and %v", c.reason, ended, view)
			}
			if rated := hands[0].Totals != nil; rated != c.rated || hands[0].UnratedReason != c.reason {
				t.Errorf("rated: %t, with the reason %q", rated, hands[0].UnratedReason)
			}
		})
	}
}

func TestOpenMatchSaysWhetherItIsRated(t *testing.T) {
	for _, strength := range []game.Strength{0, game.Middle} {
		spec := &linkpb.CreateTable{Seats: []*linkpb.Seat{{Player: 1}, {}}, Timers: &linkpb.Timers{Correspondence: true}}
		r := fixture{scores: []int64{0, 0}, strength: strength}.open(t, 14, spec)
		if m := r.table.Listing(1, table.Moment{}); m.Rated != (strength != 0) {
			t.Errorf("with a bot of strength %v: %v", strength, m)
		}
	}
}

func TestVoidedRoundHasNoLossOnTime(t *testing.T) {
	f := fixture{scores: []int64{0, 0, 0}, active: []int{1}, fine: 6, afterHand: func(int) []int64 { return nil }}
	r := f.open(t, 14, &linkpb.CreateTable{Hands: 2, Timers: &linkpb.Timers{Correspondence: true}})
	r.wait()
	r.apply(&tablepb.Command{Body: &tablepb.Command_End{End: &tablepb.End{Reason: "maintenance"}}})
	if _, ended := r.finish(); !ended.Voided || ended.Totals[1] != -6 || ended.LostOnTime != nil {
		t.Errorf("the round ends with %v", ended)
	}
}

// A replica of release 0.6.0 drops the keys of a description that it does not know, and would then store other bytes.
func TestTableStoresNoBotStrengthInItsScript(t *testing.T) {
	stored := func(s game.Strength) []byte {
		return fixture{scores: []int64{0, 0}, strength: s, scripted: true}.open(t, 13, &linkpb.CreateTable{}).table.Message().Script
	}
	if got := stored(game.Weak); !slices.Equal(got, stored(0)) {
		t.Errorf("the table stores %s", got)
	}
}
