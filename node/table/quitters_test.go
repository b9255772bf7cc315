package table_test

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/node/table/tablepb"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/versions"
	"teahouse/pkg/store"
	"teahouse/pkg/wire/wirepb"
)

// play runs steps such as "0:end", in which a seat acts, and "wait".
func (r fixtureRound) play(steps string) {
	for step := range strings.FieldsSeq(steps) {
		who, what, _ := strings.Cut(step, ":")
		seat, _ := strconv.Atoi(who)
		if step == "wait" {
			r.wait()
		} else if !r.act(seat, what) {
			r.Fatalf("the step %s is refused", step)
		}
	}
}

func TestQuittersAtOlderTables(t *testing.T) {
	pairs, threePairs := [][]int{{0, 2}, {1, 3}}, [][]int{{0, 3}, {1, 4}, {2, 5}}
	first, firstTwo := []int{0}, []int{0, 1}
	leads, teamLeads, six := []int64{10, 0}, []int64{10, 0, 10, 0}, []int64{5, 4, 3, 2, 1, 0}
	placed := func(places ...int64) func(int) []int64 { return func(int) []int64 { return places } }
	l, table := newLedger(t), uint64(0)
	for _, c := range []struct {
		name    string
		fixture fixture
		timers  *linkpb.Timers
		hands   uint32
		steps   string
		want    string // the rating changes, the places, and the seats that have lost on time
	}{
		{"last of four", fixture{scores: six[2:]}, nil, 1, "0:end", "[120 81 17 -132] [1 2 3 4] []"},
		{"one of four resigns", fixture{scores: six[2:], fine: 6}, nil, 1, "3:resign", "[21 21 21 -132] [1 1 1 4] []"},
		{"one of six resigns", fixture{scores: six, fine: 6}, nil, 1, "5:resign", "[7 7 7 7 7 -153] [1 1 1 1 1 6] []"},
		{"the leader stalls", fixture{scores: leads, active: first}, chessClock, 2, "0:end", "[-73 138] [2 1] [0]"},
		{"the leader of three stalls", fixture{scores: []int64{10, 2, 0}, active: first}, chessClock, 2, "0:end", "[-110 130 62] [3 1 2] [0]"},
		{"the rules score the forfeit", fixture{scores: []int64{10, 2, 0}, active: first, fine: 6}, chessClock, 2, "0:end", "[130 62 -110] [1 2 3] []"},
		{"the rules place the forfeit", fixture{scores: leads, active: first, afterHand: placed(1, 2)}, chessClock, 2, "0:end", "[138 -73] [1 2] []"},
		{"an earlier forfeit", fixture{scores: leads, active: first}, chessClock, 2, "wait wait 0:end", "[138 -73] [1 2] []"},
		{"both stall", fixture{scores: leads}, chessClock, 2, "0:end", "[-73 -73] [1 2] [1]"},
		{"both never move", fixture{scores: leads}, chessClock, 1, "", "[0 0] [1 1] []"},
		{"a leading team stalls", fixture{scores: teamLeads, teams: pairs, active: first}, chessClock, 2, "0:end", "[-132 138 -73 138] [4 1 3 1] [0]"},
		{"a leading team misses a deadline", fixture{scores: teamLeads, teams: pairs, active: first}, matchTimers, 2, "0:end", "[-132 138 -73 138] [4 1 3 1] [0]"},
		{"a resigned seat without a bot", fixture{scores: teamLeads, teams: pairs, active: first, noBot: true}, nil, 3, "0:end 0:resign", "[-132 138 -73 138] [4 1 3 1] []"},
		{"only auto-play follows", fixture{scores: teamLeads, teams: pairs, active: first}, nil, 2, "0:end 0:resign", "[-132 138 -73 138] [4 1 3 1] []"},
		{"an opponent plays on", fixture{scores: teamLeads, teams: pairs, active: firstTwo}, nil, 2, "0:resign 1:pass", "[-132 -73 138 -73] [4 2 1 2] []"},
		{"a concession after a pause", fixture{scores: teamLeads, teams: pairs, fine: 2, pause: true}, nil, 2, "0:end wait wait 0:resign", "[-132 138 -73 138] [4 1 3 1] []"},
		{"a pause ends the round", fixture{scores: teamLeads, teams: pairs, fine: 2, pause: true, roundOver: true}, nil, 9, "0:end wait wait 0:resign", "[-132 138 -73 138] [4 1 3 1] []"},
		{"a later hand is conceded", fixture{scores: teamLeads, teams: pairs, fine: 2, pause: true, freeHands: 1}, nil, 2, "0:resign 1:end", "[-132 138 -73 138] [4 1 3 1] []"},
		{"auto-play finishes a later hand", fixture{scores: teamLeads, teams: pairs, active: firstTwo}, nil, 2, "0:resign 1:end", "[-132 -73 138 -73] [4 2 1 2] []"},
		{"places that favor the team", fixture{scores: teamLeads, teams: pairs, fine: 6, afterHand: placed(1, 2, 1, 2)}, nil, 1, "0:resign", "[-132 138 -73 138] [1 3 1 3] []"},
		{"one of three teams", fixture{scores: six, teams: threePairs, active: first}, matchTimers, 1, "", "[-153 44 44 -110 44 44] [6 1 1 5 1 1] [0]"},
		{"a team outlasts another", fixture{scores: teamLeads, teams: pairs, active: []int{3}}, matchTimers, 2, "3:end 1:resign 0:resign 2:resign", "[-132 -132 -132 138] [3 2 3 1] []"},
		{"a retired partner", fixture{scores: teamLeads, teams: pairs, active: []int{2, 3}}, matchTimers, 3, "2:finish 3:end wait 1:resign 0:resign", "[-132 -132 -73 138] [4 2 3 1] []"},
		{"a quitter in each team", fixture{scores: teamLeads, teams: pairs, active: firstTwo}, matchTimers, 2, "0:end", "[-132 -132 -73 -73] [3 4 1 2] [0 1]"},
		{"a draw after a resignation", fixture{scores: teamLeads, teams: pairs, active: []int{1}}, nil, 2, "1:end wait 0:resign 1:draw 2:draw 3:draw", "[-132 -73 138 -73] [4 2 1 2] []"},
	} {
		c.fixture.inBothForms(t, c.name, func(t *testing.T, f fixture) {
			table++
			r := f.open(t, versions.Leavers.Level(), newcomers(table, f, c.hands, c.timers))
			r.play(c.steps)
			hands, ended := r.finish()
			changes := l.changes(table, hands)
			if got := fmt.Sprint(changes, ended.Places, ended.LostOnTime); got != c.want {
				t.Errorf("got %s, want %s", got, c.want)
			}
		})
	}
}

// A replica of release 0.8.0 rates such a round as played out, so a table of its level must do the same.
func TestPauseAtAnOlderTable(t *testing.T) {
	f := fixture{scores: []int64{10, 0, 10, 0}, teams: [][]int{{0, 2}, {1, 3}}, fine: 2, pause: true}
	r := f.open(t, versions.Liveness.Level(), &linkpb.CreateTable{Hands: 2})
	r.play("0:end wait wait 0:resign")
	hands, ended := r.finish()
	if got := fmt.Sprint(ended.Places, hands[1].Defeated); got != "[4 2 1 2] []" {
		t.Errorf("got %s", got)
	}
}

func TestSeatResults(t *testing.T) {
	ratings := []*wirepb.RatingChange{{Before: 1000, After: 1040}, {Before: 990, After: 960}, {}}
	for _, c := range []struct {
		name    string
		level   uint32
		fixture fixture
		timers  *linkpb.Timers
		steps   string
		want    string // for the first seat
	}{
		{"a player", 15, fixture{}, nil, "0:pass 0:end wait 0:end", "3 moves, 0 by auto-play"},
		{"an absent player", 15, fixture{}, nil, "", "0 moves, 2 by auto-play"},
		{"a timeout function", 15, fixture{timeout: true}, matchTimers, "0:end", "1 moves, 1 by auto-play"},
		{"a resignation", 15, fixture{}, chessClock, "0:pass 0:resign", "1 moves, 2 by auto-play, resigned"},
		{"a losing timeout that waits", 15, fixture{timeout: true, scores: []int64{0, 5, 0}}, nil, "0:resign", "0 moves, 2 by auto-play, resigned"},
		{"a chess clock", 15, fixture{}, chessClock, "0:end", "1 moves, 0 by auto-play, forfeited"},
		{"no bot", 15, fixture{noBot: true}, nil, "0:end", "1 moves, 0 by auto-play, forfeited"},
		{"an older table", 14, fixture{}, chessClock, "0:end", ""},
	} {
		c.fixture.active = []int{0}
		if c.fixture.scores == nil {
			c.fixture.scores = []int64{5, 0, 0}
		}
		c.fixture.inBothForms(t, c.name, func(t *testing.T, f fixture) {
			r := f.open(t, c.level, &linkpb.CreateTable{Hands: 2, Timers: c.timers, Seats: []*linkpb.Seat{{Player: 1}, {Player: 2}, {}}, RatingPool: "blitz"})
			r.play(c.steps)
			for !r.table.Over() {
				r.wait()
			}
			last, _ := r.table.Result(2)
			r.apply(&tablepb.Command{Body: &tablepb.Command_Settled{Settled: &tablepb.Settled{Hand: 2, Ratings: ratings}}})
			_, ended := r.finish() // settles the first hand, after the last
			if c.want == "" {
				if ended.SeatResults != nil || last.Moves != nil || last.Pool != "" || r.table.Message().Seats[0].Result != nil {
					t.Errorf("the round ends with %v", ended)
				}
				return
			}
			own := ended.SeatResults[0]
			got := fmt.Sprintf("%d moves, %d by auto-play", own.Moves, own.AutoMoves)
			if own.Resigned {
				got += ", resigned"
			}
			if own.Forfeited {
				got += ", forfeited"
			}
			if got != c.want || last.Moves[0] != (store.MoveCount{Own: own.Moves, Auto: own.AutoMoves}) || last.Pool != "blitz" || last.Mode != "fixture" {
				t.Errorf("got %s and %+v in the pool %q of %q, want %s", got, last.Moves, last.Pool, last.Mode, c.want)
			}
			if !proto.Equal(own.Rating, ratings[0]) || !proto.Equal(ended.SeatResults[2], &wirepb.SeatResult{}) {
				t.Errorf("the results are %v", ended.SeatResults)
			}
			match := new(wirepb.Match)
			_ = proto.Unmarshal(r.table.MatchResult(time.Time{}).Summary, match) // the table's own encoding
			copies := map[string][]*wirepb.SeatResult{"view": r.table.PublicView().SeatResults, "match": match.SeatResults}
			if !r.table.Correspondence() {
				copies["missed result"] = r.table.Ended().GetResult().GetSeatResults()
			}
			for where, results := range copies {
				if !slices.EqualFunc(results, ended.SeatResults, func(a, b *wirepb.SeatResult) bool { return proto.Equal(a, b) }) {
					t.Errorf("the %s has %v, and the event %v", where, results, ended.SeatResults)
				}
			}
		})
	}
}
