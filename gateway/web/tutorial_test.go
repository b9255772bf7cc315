package web_test

import (
	"bytes"
	"encoding/json"
	"slices"
	"testing"

	"google.golang.org/protobuf/encoding/protodelim"
	"google.golang.org/protobuf/proto"

	"teahouse/node/table"
	"teahouse/node/table/tablepb"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/mahjong"
	"teahouse/pkg/mahjong/tablegame"
	"teahouse/pkg/mahjong/tablegame/mahjongpb"
	"teahouse/pkg/wire/wirepb"
)

// prepared is mahjong with one deal that is known beforehand.
type prepared struct {
	game.Game
	deal mahjong.Deal
}

func (p prepared) Deal(s game.Setup) (game.Hand, error) {
	rules, err := mahjong.ParseRules(s.Rules)
	if err != nil {
		return nil, err
	}
	h, err := mahjong.New(rules, p.deal)
	if err != nil {
		return nil, err
	}
	snapshot, err := h.MarshalBinary()
	if err != nil {
		return nil, err
	}
	return p.Restore(snapshot)
}

// The tutorial's deal. The player sits at seat 0 and the dealer at seat 3; the swap goes to the next seat. Seat 1 gives away three wan
// tiles, gets three others and then draws only wan, so it ends as a pig (it still holds its void suit). Seat 2 never gets ready, and seat 3
// is ready from the start.
var (
	tutorialHands = [mahjong.Seats]string{
		"159m 12345699p 38s",
		"2378m 11p 2244677s",
		"14689m 22368p 159s",
		"235599s 8881p 347p 9p",
	}
	tutorialSwaps = [mahjong.Seats]string{"159m", "237m", "159s", "347p"}
	tutorialVoids = [mahjong.Seats]uint32{0, 0, 2, 0}
	// The draws until the player has won. After that, seat 1 draws wan tiles and the other seats draw the rest.
	tutorialDraws = "5m 6s 3s 6m 5m 8s 6s 9p 7p 5m 5p"
)

// A lesson is a point at which the tutorial shows a text, and waits for a move or for the user to continue.
type lesson struct {
	Text   string `json:"text"`
	After  uint64 `json:"after"`            // number of the last event before the lesson
	Answer []byte `json:"answer,omitempty"` // the expected Move, encoded; empty = the user just continues
	Hint   []byte `json:"hint,omitempty"`   // the strong bot's advice, if it recommends the same move
}

var tutorialAnswers = []struct {
	text   string
	answer *mahjongpb.Move
}{
	{"swap", &mahjongpb.Move{Answer: &mahjongpb.Move_Swap{Swap: &mahjongpb.Swap{Tiles: kindsOf("159m")}}}},
	{"void", &mahjongpb.Move{Answer: &mahjongpb.Move_Void{Void: 0}}},
	{"peng", &mahjongpb.Move{Answer: &mahjongpb.Move_Call{Call: mahjongpb.Call_PENG}}},
	{"loose", &mahjongpb.Move{Answer: &mahjongpb.Move_Discard{Discard: kindsOf("3s")[0]}}},
	{"voidFirst", &mahjongpb.Move{Answer: &mahjongpb.Move_Discard{Discard: kindsOf("6m")[0]}}},
	{"kong", &mahjongpb.Move{Answer: &mahjongpb.Move_BuGang{BuGang: kindsOf("9p")[0]}}},
	{"ready", &mahjongpb.Move{Answer: &mahjongpb.Move_Discard{Discard: kindsOf("8s")[0]}}},
	{"hu", &mahjongpb.Move{Answer: &mahjongpb.Move_Call{Call: mahjongpb.Call_HU}}},
}

// kindsOf reads tiles such as "123m 55p".
func kindsOf(text string) (kinds []uint32) {
	var ranks []uint32
	for _, c := range text {
		switch suit := bytes.IndexRune([]byte("mps"), c); {
		case c >= '1' && c <= '9':
			ranks = append(ranks, uint32(c-'1'))
		case suit >= 0:
			for _, r := range ranks {
				kinds = append(kinds, uint32(suit)*9+r)
			}
			ranks = nil
		}
	}
	return kinds
}

func tutorialDeal(t *testing.T) mahjong.Deal {
	t.Helper()
	var used [mahjong.NumKinds]int
	take := func(k uint32) mahjong.Tile {
		used[k]++
		if used[k] > 4 {
			t.Fatalf("a fifth %v", mahjong.Kind(k))
		}
		return mahjong.Tile(4*int(k) + used[k] - 1)
	}
	var hands [mahjong.Seats][]mahjong.Tile
	for seat, text := range tutorialHands {
		for _, k := range kindsOf(text) {
			hands[seat] = append(hands[seat], take(k))
		}
	}
	d := mahjong.Deal{Dealer: 3, SwapDir: 1}
	wall := d.Wall[:0]
	deal := func(n int) {
		for i := range mahjong.Seats {
			seat := (d.Dealer + i) % mahjong.Seats
			wall, hands[seat] = append(wall, hands[seat][:n]...), hands[seat][n:]
		}
	}
	deal(4)
	deal(4)
	deal(4)
	deal(1)
	wall = append(wall, hands[3]...)
	for _, k := range kindsOf(tutorialDraws) {
		wall = append(wall, take(k))
	}
	var wan, others []mahjong.Tile
	for k := range uint32(mahjong.NumKinds) {
		for used[k] < 4 {
			if tile := take(k); tile.Kind().Suit() == mahjong.Wan {
				wan = append(wan, tile)
			} else {
				others = append(others, tile)
			}
		}
	}
	for drawer := 1; len(wall) < mahjong.NumTiles; drawer = drawer%3 + 1 {
		from := &others
		if drawer == 1 || len(others) == 0 {
			from = &wan
		}
		wall, *from = append(wall, (*from)[0]), (*from)[1:]
	}
	return d
}

// TestTutorial records the tutorial from a real table, so that it follows the rules. The hand must show what the tutorial teaches: the
// prompts in the expected order, a winner, a pig (a seat that still holds its void suit), a seat that is ready and one that is not.
func TestTutorial(t *testing.T) {
	g, err := tablegame.New(tablegame.Config{})
	if err != nil {
		t.Fatal(err)
	}
	spec := &linkpb.CreateTable{
		Table: 1<<40 | 1, Secret: make([]byte, 32), Game: g.Name(), GameVersion: g.Version(), Hands: 1, Stake: 1, Queue: "practice", Dealer: 3, Untimed: true,
	}
	for i, name := range []string{"", "A Zhen", "Old Zhou", "Xiaomei"} {
		seat := &linkpb.Seat{Name: name}
		if i == 0 {
			seat.Player = 1
		}
		spec.Seats = append(spec.Seats, seat)
	}
	r := &round{t: t, now: 1000, new: map[string]struct{}{}, people: []game.PlayerID{1, 0, 0, 0}}
	r.next[0] = 1
	r.table, err = table.New(prepared{g, tutorialDeal(t)}, &tablepb.Create{Spec: spec, Timing: &tablepb.Timing{
		AttachMs: 1000, IntermissionMs: 8000, AutoMs: 500, RetentionMs: 120_000, RecheckMs: 500, Clock: &tablepb.Clock{Untimed: true, Strength: uint32(game.Strong)},
	}}, r.now)
	if err != nil {
		t.Fatal(err)
	}
	r.do(attach(1, 0))
	var lessons []lesson
	stop := func(text string) { lessons = append(lessons, lesson{Text: text, After: r.last}) }
	answers := tutorialAnswers
	for steps := 0; r.table.Phase() < tablepb.Phase_SETTLING; steps++ {
		if steps > 500 {
			t.Fatal("the hand does not end")
		}
		r.now += 100
		seat := slices.IndexFunc(r.table.Message().GetSeats(), func(s *tablepb.Seat) bool { return s.GetPrompt().GetNumber() != 0 })
		if seat < 0 {
			due, _ := r.table.NextDeadline()
			r.now = max(r.now, due)
			for _, d := range r.table.Due(r.now) {
				r.do(&tablepb.Command{Body: &tablepb.Command_Deadline{Deadline: d}})
			}
			continue
		}
		number := r.table.Message().GetSeats()[seat].GetPrompt().GetNumber()
		if seat != 0 {
			move, err := proto.Marshal(othersMove(t, seat, r.table.Hand()))
			if err != nil {
				t.Fatal(err)
			}
			r.do(&tablepb.Command{Body: &tablepb.Command_Bot{Bot: &tablepb.Bot{Seat: uint32(seat), Prompt: number, Move: move}}})
			continue
		}
		if len(answers) == 0 {
			t.Fatalf("another question: %v", r.table.Hand().Prompt(0))
		}
		next := answers[0]
		answers = answers[1:]
		switch next.text {
		case "swap":
			stop("suits")
			stop("goal")
		case "void":
			stop("swapped")
		case "ready":
			stop("kongs")
		}
		move, err := proto.MarshalOptions{Deterministic: true}.Marshal(next.answer)
		if err != nil {
			t.Fatal(err)
		}
		hint, err := g.(game.Adviser).Advise(r.table.Rules(), r.table.Hand().View(0), r.table.Hand().Prompt(0).Payload)
		if err != nil {
			t.Fatal(err)
		}
		var advice mahjongpb.Hint
		if err := proto.Unmarshal(hint, &advice); err != nil {
			t.Fatal(err)
		}
		switch {
		case next.text == "hu":
			hint = nil // the bot would pass and play for a bigger win, which is unsuitable advice for a beginner
		case !proto.Equal(advice.Move, next.answer):
			t.Errorf("%s: the strong bot would do %v", next.text, &advice)
		}
		lessons = append(lessons, lesson{next.text, r.last, move, hint})
		r.move(0, &tablepb.Move{Prompt: number, Move: move})
		switch next.text {
		case "ready":
			stop("waits")
		case "hu":
			stop("onward")
		}
	}
	if len(answers) > 0 {
		t.Fatalf("%q was never asked", answers[0].text)
	}
	writeTutorial(t, r, lessons)
}

// othersMove returns the move of another seat, which never claims a tile and discards the one it has drawn.
func othersMove(t *testing.T, seat int, h game.Hand) *mahjongpb.Move {
	t.Helper()
	var p mahjongpb.Prompt
	var v mahjongpb.View
	if err := proto.Unmarshal(h.Prompt(seat).Payload, &p); err != nil {
		t.Fatal(err)
	}
	if err := proto.Unmarshal(h.View(seat), &v); err != nil {
		t.Fatal(err)
	}
	if p.Hu {
		t.Fatalf("seat %d would pass a win: %v", seat, &p)
	}
	switch p.Kind {
	case mahjongpb.Prompt_SWAP:
		return &mahjongpb.Move{Answer: &mahjongpb.Move_Swap{Swap: &mahjongpb.Swap{Tiles: kindsOf(tutorialSwaps[seat])}}}
	case mahjongpb.Prompt_VOID:
		return &mahjongpb.Move{Answer: &mahjongpb.Move_Void{Void: tutorialVoids[seat]}}
	case mahjongpb.Prompt_TURN:
		tile := kindsOf("9p")[0] // the dealer's first discard, which follows no draw
		if v.Drawn != nil {
			tile = v.GetDrawn()
		}
		return &mahjongpb.Move{Answer: &mahjongpb.Move_Discard{Discard: tile}}
	}
	return &mahjongpb.Move{Answer: &mahjongpb.Move_Call{Call: mahjongpb.Call_PASS}}
}

func writeTutorial(t *testing.T, r *round, lessons []lesson) {
	t.Helper()
	stream := new(bytes.Buffer)
	for _, p := range r.told {
		if p.Kind != wirepb.Push_EVENT {
			continue
		}
		var e wirepb.TableEvent
		if err := proto.Unmarshal(p.Payload, &e); err != nil {
			t.Fatal(err)
		}
		if e.GetRoundEnded() != nil {
			break // omit RoundEnded, because its seeds do not produce the prepared deal
		}
		var m mahjongpb.Event
		if err := proto.Unmarshal(e.GetGame(), &m); err != nil {
			t.Fatal(err)
		}
		if over := m.GetHandOver(); over != nil {
			lessons = append(lessons, lesson{Text: "checks", After: p.Number - 1})
			want := []mahjongpb.End_Status{mahjongpb.End_WON, mahjongpb.End_PIG, mahjongpb.End_NOT_READY, mahjongpb.End_READY}
			if !slices.Equal(over.GetEnd().GetStatus(), want) {
				t.Errorf("it ends with %v", over)
			}
		}
		if _, err := protodelim.MarshalTo(stream, &wirepb.Push{Kind: p.Kind, Table: p.Table, Number: p.Number, Payload: p.Payload}); err != nil {
			t.Fatal(err)
		}
	}
	text, err := json.MarshalIndent(struct {
		Events  []byte   `json:"events"`
		Lessons []lesson `json:"lessons"`
	}{stream.Bytes(), lessons}, "", "  ")
	if err != nil {
		t.Fatal(err)
	}
	fresh(t, "../../src/ui/learn/hand.json", append(text, '\n'))
}
