package table_test

import (
	"bytes"
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"testing"

	"google.golang.org/protobuf/proto"

	"teahouse/node/table"
	"teahouse/node/table/tablepb"
	"teahouse/pkg/game"
	"teahouse/pkg/game/fair"
	"teahouse/pkg/game/typed"
	"teahouse/pkg/wire/wirepb"
)

// modern returns a party at a table of cluster level 12.
func modern(t *testing.T, g game.Game, people, bots int, hands uint32, r *tablepb.Rounds, c *tablepb.Clock) *party {
	c.Declared = true
	return newParty(t, g, people, bots, hands, c, func(c *tablepb.Create) { c.Timing.Rounds, c.Timing.Budgeted = r, true })
}

// send sends a seat's next move, and returns the code of the reply.
func (p *party) send(seat int, m *tablepb.Move) game.Code {
	p.Helper()
	m.Player, m.Epoch, m.Number = uint64(seat+1), 1, p.numbers[seat]+1
	code := p.apply(&tablepb.Command{Body: &tablepb.Command_Move{Move: m}}).Reply.Code
	if code == wirepb.Code_OK {
		p.numbers[seat]++
	}
	return code
}

func (p *party) prompt(seat int) *tablepb.Prompt {
	return p.table.Message().GetSeats()[seat].GetPrompt()
}

// say answers a seat's open prompt with a JSON string.
func (p *party) say(seat int, move string) {
	p.Helper()
	if code := p.send(seat, &tablepb.Move{Prompt: p.prompt(seat).GetNumber(), Move: fmt.Appendf(nil, "%q", move)}); code != wirepb.Code_OK {
		p.Fatalf("seat %d plays %s: %v", seat, move, code)
	}
}

// deal waits for the next hand.
func (p *party) deal() {
	for p.table.Phase() != tablepb.Phase_PLAYING && p.step() {
	}
}

// newest returns the last event of a kind that a seat has received, or nil.
func newest[M comparable](p *party, seat int, get func(*wirepb.TableEvent) M) (none M) {
	for _, e := range slices.Backward(p.events[seat]) {
		if m := get(e); m != none {
			return m
		}
	}
	return none
}

type race struct {
	Given, Secret string
	Over          bool
	Scores        []int64
}

// raceTo is a game in which seat 0 wins a point with each move, until it has the goal. The carried value is a secret with a count.
func raceTo(goal int64) game.Game {
	return typed.New(typed.Game[race, string, struct{ Given string }]{
		Name: "race", MinSeats: 2, MaxSeats: 3, DrawOffers: true,
		Setup: func(t typed.Table) race {
			return race{Given: fmt.Sprint(t.Hand, t.Totals, len(t.Carried)), Secret: string(t.Carried), Scores: make([]int64, t.Seats)}
		},
		Active:    func(_ *race, seat int) bool { return seat == 0 },
		Moves:     func(*race, int) []string { return []string{"win"} },
		Move:      func(_ typed.Table, s *race, _ int, _ string) error { s.Over, s.Scores[0] = true, 1; return nil },
		Resign:    func(_ typed.Table, s *race, seat int) { s.Over = s.Over || s.Secret == "" && seat == 2 },
		View:      func(s *race, _ int) struct{ Given string } { return struct{ Given string }{s.Given} },
		Result:    func(s *race) ([]int64, bool) { return s.Scores, s.Over },
		Carry:     func(t typed.Table, _ *race) any { return fmt.Sprint("hidden", t.Hand) },
		RoundOver: func(t typed.Table, _ *race) bool { return t.Totals[0] >= goal },
	})
}

func (p *party) given() string {
	var view struct{ Given string }
	if err := json.Unmarshal([]byte(newest(p, 1, func(e *wirepb.TableEvent) string { return string(e.GetGame()) })), &view); err != nil {
		p.Fatal(err)
	}
	return view.Given
}

func TestRoundRemembersUntilItsRulesEndIt(t *testing.T) {
	const goal = 40
	p := modern(t, raceTo(goal), 2, 0, game.MaxRoundHands, &tablepb.Rounds{OpenEnded: true}, &tablepb.Clock{})
	var sizes []int
	for hand := 1; hand <= goal; hand++ {
		p.deal()
		carried := len(fmt.Sprintf(`"hidden%d"`, hand-1)) * min(hand-1, 1)
		if want := fmt.Sprint(hand, []int{hand - 1, 0}, carried); p.given() != want {
			t.Fatalf("the setup got %s, want %s", p.given(), want)
		}
		sizes = append(sizes, len(state(t, p.table)))
		p.say(0, "win")
	}
	end := p.finish()
	if len(p.results) != goal || !p.results[goal-1].Last || p.results[goal-2].Last || end.Ending != wirepb.Ending_ENDING_PLAYED || len(end.Revealed) != table.MaxHands {
		t.Fatalf("%d hands, and the end %v", len(p.results), end)
	}
	if sizes[goal-1] > sizes[table.MaxHands+1]+32 {
		t.Errorf("the table grows with its hands: %v", sizes)
	}
	for _, e := range slices.Concat(p.events...) {
		if strings.Contains(e.String(), "hidden") {
			t.Fatalf("a player has received %v", e)
		}
	}
	var first wirepb.HandArchive
	if err := proto.Unmarshal(p.results[0].Archive, &first); err != nil || len(first.CommittedSeed) != 32 {
		t.Fatalf("the first archive has the seed %x, %v", first.CommittedSeed, err)
	}
	seed := [32]byte(first.CommittedSeed)
	commitment, dealt := fair.Commitment(seed, uint64(tableID), 1), fair.Mix(seed, first.Nonces)
	if !bytes.Equal(commitment[:], p.events[0][1].GetCommitted().GetCommitment()) || !bytes.Equal(dealt[:], first.Seed) {
		t.Error("the first archive does not prove its deal")
	}
}

func TestOlderTableRemembersNothing(t *testing.T) {
	p := modern(t, raceTo(1), 2, 0, 2, nil, &tablepb.Clock{})
	p.say(0, "win")
	if p.deal(); p.given() != "0 [0 0] 0" {
		t.Errorf("the second setup got %s", p.given())
	}
}

func TestUnattendedRoundEnds(t *testing.T) {
	for _, waits := range []bool{false, true} {
		p := modern(t, raceTo(1<<40), 2, 0, game.MaxRoundHands, &tablepb.Rounds{OpenEnded: true}, &tablepb.Clock{NoAuto: waits})
		p.apply(detachCommand(0, 0))
		p.apply(detachCommand(1, 0))
		for p.step() && len(p.results) < 100 {
		}
		if last := p.results[len(p.results)-1]; len(p.results) != 32 || !last.Last {
			t.Errorf("waits %t: the round has had %d hands", waits, len(p.results))
		}
	}
}

func TestLongRoundSurvivesAHandThatAResignationEnds(t *testing.T) {
	p := modern(t, raceTo(2), 3, 0, game.MaxRoundHands, &tablepb.Rounds{OpenEnded: true}, &tablepb.Clock{})
	p.resign(2)
	if end := p.finish(); len(p.results) != 3 || !slices.Equal(end.Places, []uint32{1, 2, 3}) {
		t.Errorf("%d hands, and the end %v", len(p.results), end)
	}
}
