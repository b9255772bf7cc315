package web_test

import (
	"bufio"
	"bytes"
	"encoding/json"
	"os"
	"slices"
	"testing"

	"google.golang.org/protobuf/encoding/protodelim"
	"google.golang.org/protobuf/proto"

	"teahouse/pkg/game"
	"teahouse/pkg/mahjong"
	"teahouse/pkg/mahjong/tablegame"
	"teahouse/pkg/mahjong/tablegame/mahjongpb"
	"teahouse/pkg/wire/wirepb"
)

// sampleGame is a line of pkg/mahjong/testdata/games.jsonl: a hand that others have recorded, with its result.
type sampleGame struct {
	Rules   json.RawMessage `json:"rules"`
	Dealer  int             `json:"dealer"`
	Wall    []mahjong.Tile  `json:"wall"`
	SwapDir int             `json:"swap_dir"`
	Scores  []int64         `json:"scores"`
	Inputs  []struct {
		Kind   string         `json:"i"`
		Seat   int            `json:"s"`
		Tiles  []mahjong.Tile `json:"tiles"`
		Suit   uint32         `json:"suit"`
		Action string         `json:"a"`
		Tile   uint32         `json:"t"`
	} `json:"inputs"`
}

// TestSampleGames records, for each sample game, the pushes to one seat (a different seat from game to game) and the game's replay.
func TestSampleGames(t *testing.T) {
	file, err := os.Open("../../pkg/mahjong/testdata/games.jsonl")
	if err != nil {
		t.Fatal(err)
	}
	defer file.Close()
	g, err := tablegame.New(tablegame.Config{})
	if err != nil {
		t.Fatal(err)
	}
	out, replays, n := new(bytes.Buffer), new(bytes.Buffer), 0
	lines := bufio.NewScanner(file)
	lines.Buffer(nil, 1<<20)
	for ; lines.Scan(); n++ {
		var s sampleGame
		if err := json.Unmarshal(lines.Bytes(), &s); err != nil {
			t.Fatal(err)
		}
		s.tell(t, g, out, replays, n)
	}
	if err := lines.Err(); err != nil || n < 50 {
		t.Fatalf("%d games, %v", n, err)
	}
	fresh(t, "samples.gz", out.Bytes())
	fresh(t, "replays.gz", replays.Bytes())
}

// tell plays the game. It writes the events of seat n mod 4 to out, as pushes of table n, and the reply of archive.events to replays.
func (s *sampleGame) tell(t *testing.T, g game.Game, out, replays *bytes.Buffer, n int) {
	t.Helper()
	seat, number := n%mahjong.Seats, uint64(0)
	push := func(e *wirepb.TableEvent) {
		payload, err := proto.Marshal(e)
		if err != nil {
			t.Fatal(err)
		}
		number++
		if _, err := protodelim.MarshalTo(out, &wirepb.Push{Kind: wirepb.Push_EVENT, Table: uint64(n), Number: number, Payload: payload}); err != nil {
			t.Fatal(err)
		}
	}
	replay := new(wirepb.EventsReply)
	tell := func(events []game.Event) {
		for _, e := range events {
			replay.Events = append(replay.Events, &wirepb.HandEvent{AtMs: 1000 * uint32(len(replay.Events)), Told: grouped(e.Seats)})
			if e.Seats[seat] != nil {
				push(&wirepb.TableEvent{Body: &wirepb.TableEvent_Game{Game: e.Seats[seat]}})
			}
		}
	}
	rules, err := mahjong.ParseRules(s.Rules)
	if err != nil {
		t.Fatal(err)
	}
	canonical, err := g.Rules(s.Rules)
	if err != nil {
		t.Fatal(err)
	}
	d := mahjong.Deal{Dealer: s.Dealer, SwapDir: max(s.SwapDir, 1)}
	copy(d.Wall[:], s.Wall)
	played, err := mahjong.New(rules, d)
	if err != nil {
		t.Fatal(err)
	}
	snapshot, err := played.MarshalBinary()
	if err != nil {
		t.Fatal(err)
	}
	h, err := g.Restore(snapshot)
	if err != nil {
		t.Fatal(err)
	}
	opened := &wirepb.Opened{Game: g.Name(), Rules: canonical, Hands: 1, Stake: 1, Seats: make([]*wirepb.SeatInfo, mahjong.Seats)}
	push(&wirepb.TableEvent{Body: &wirepb.TableEvent_Opened{Opened: opened}})
	push(&wirepb.TableEvent{Body: &wirepb.TableEvent_HandStarted{HandStarted: &wirepb.HandStarted{Hand: 1, Dealer: uint32(s.Dealer)}}})
	tell(h.Opening())
	for i, in := range s.Inputs {
		m := &mahjongpb.Move{}
		switch {
		case in.Kind == "swap":
			m.Answer = &mahjongpb.Move_Swap{Swap: &mahjongpb.Swap{Ids: []uint32{uint32(in.Tiles[0]), uint32(in.Tiles[1]), uint32(in.Tiles[2])}}}
		case in.Kind == "void":
			m.Answer = &mahjongpb.Move_Void{Void: in.Suit}
		case in.Action == "discard":
			m.Answer = &mahjongpb.Move_DiscardId{DiscardId: in.Tile}
		case in.Action == "an":
			m.Answer = &mahjongpb.Move_AnGang{AnGang: in.Tile}
		case in.Action == "bu":
			m.Answer = &mahjongpb.Move_BuGang{BuGang: in.Tile}
		default:
			m.Answer = &mahjongpb.Move_Call{Call: map[string]mahjongpb.Call{
				"hu": mahjongpb.Call_HU, "gang": mahjongpb.Call_GANG, "peng": mahjongpb.Call_PENG, "pass": mahjongpb.Call_PASS,
			}[in.Action]}
		}
		var step game.Step
		switch prompt := h.Prompt(in.Seat); {
		case prompt.Serial != 0 && in.Kind == "claim" && !isAbout(t, prompt, in.Tile):
			continue // this tile's claim window has closed early, and the open prompt is a different one
		case prompt.Serial != 0:
			move, merr := proto.Marshal(m)
			if merr != nil {
				t.Fatal(merr)
			}
			step, err = h.Move(in.Seat, move)
		case in.Kind == "turn": // the move was forced, so the seat got no prompt
			step, err = h.Release()
		default:
			continue // the claim window has closed early, and the seat has no prompt
		}
		if err != nil {
			t.Fatalf("game %d, input %d: %v", n, i, err)
		}
		tell(step.Events)
	}
	result, over := h.Result()
	if !over {
		t.Fatalf("game %d does not end", n)
	}
	if !slices.Equal(result.Scores, s.Scores) {
		t.Errorf("game %d: scores %v, want %v", n, result.Scores, s.Scores)
	}
	push(&wirepb.TableEvent{Body: &wirepb.TableEvent_HandEnded{HandEnded: &wirepb.HandEnded{
		Hand: 1, Scores: result.Scores, Totals: result.Scores, Game: result.Summary,
	}}})
	replay.Total = uint32(len(replay.Events))
	replay.Hand = &wirepb.HandInfo{
		Table: uint64(n), Hand: 1, Opened: opened, Dealer: uint32(s.Dealer), Scores: result.Scores, Totals: result.Scores, Summary: result.Summary, Seat: 1,
	}
	if _, err := protodelim.MarshalTo(replays, replay); err != nil {
		t.Fatal(err)
	}
}

// grouped groups the seats that received the same payload.
func grouped(payloads [][]byte) (all []*wirepb.SeatsTold) {
	for seat, payload := range payloads {
		if payload == nil {
			continue
		}
		i := slices.IndexFunc(all, func(s *wirepb.SeatsTold) bool { return bytes.Equal(s.Game, payload) })
		if i < 0 {
			i, all = len(all), append(all, &wirepb.SeatsTold{Game: payload})
		}
		all[i].Seats = append(all[i].Seats, uint32(seat))
	}
	return all
}

// isAbout reports whether a prompt asks for a claim of this tile.
func isAbout(t *testing.T, p game.Prompt, tile uint32) bool {
	var q mahjongpb.Prompt
	if err := proto.Unmarshal(p.Payload, &q); err != nil {
		t.Fatal(err)
	}
	return q.Tile != nil && q.GetTile() == tile/4
}
