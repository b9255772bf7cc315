package screen_test

import (
	"maps"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/bench/games/play/screen"
	"teahouse/pkg/game"
	"teahouse/pkg/mahjong/tablegame/mahjongpb"
	"teahouse/pkg/wire/wirepb"
)

func press(m *screen.Model, names ...string) (wishes []any) {
	for _, name := range names {
		k := screen.Key{Name: name}
		if len(name) == 1 {
			k.Text = name
		}
		wishes = append(wishes, m.Press(k)...)
	}
	return wishes
}

// moved returns the move among the actions in wishes, or nil.
func moved(t *testing.T, wishes []any) *mahjongpb.Move {
	t.Helper()
	for _, w := range wishes {
		if w, ok := w.(screen.Move); ok {
			m := &mahjongpb.Move{}
			if err := proto.Unmarshal(w.Payload, m); err != nil {
				t.Fatal(err)
			}
			return m
		}
	}
	return nil
}

// offered reports whether the prompt allows the move.
func offered(p *mahjongpb.Prompt, m *mahjongpb.Move) bool {
	switch a := m.Answer.(type) {
	case *mahjongpb.Move_Swap:
		return p.Kind == mahjongpb.Prompt_SWAP && len(a.Swap.Tiles) == 3
	case *mahjongpb.Move_Void:
		return p.Kind == mahjongpb.Prompt_VOID && a.Void < 3
	case *mahjongpb.Move_Discard:
		return slices.Contains(p.Discard, a.Discard)
	case *mahjongpb.Move_AnGang:
		return slices.Contains(p.AnGang, a.AnGang)
	case *mahjongpb.Move_BuGang:
		return slices.Contains(p.BuGang, a.BuGang)
	case *mahjongpb.Move_Call:
		return map[mahjongpb.Call]bool{
			mahjongpb.Call_HU: p.Hu, mahjongpb.Call_GANG: p.Gang, mahjongpb.Call_PENG: p.Peng,
			mahjongpb.Call_PASS: p.Kind == mahjongpb.Prompt_CLAIM || p.Kind == mahjongpb.Prompt_ROB,
		}[a.Call]
	}
	return false
}

var tableKeys = strings.Fields("1 2 3 4 5 6 7 8 9 0 - = [ ] enter left right up down d h g f v b p x s y n esc a r ? L q space")

// questions replays the recorded mahjong rounds and calls ask twice per prompt: when it appears (early), and a second later.
func questions(t *testing.T, ask func(m *screen.Model, p *mahjongpb.Prompt, early bool)) {
	all := recorded(t)
	for _, name := range slices.Sorted(maps.Keys(all)) { // sorted, so that runs are reproducible
		if name == "gomoku" {
			continue
		}
		pushes := all[name]
		s := shapes()[0]
		m := model(t, s)
		var p *mahjongpb.Prompt
		replay(t, pushes, []*screen.Model{m}, func(e *wirepb.TableEvent) {
			if p = nil; e.GetPrompt() != nil {
				p = &mahjongpb.Prompt{}
				if err := proto.Unmarshal(e.GetPrompt().Game, p); err != nil {
					t.Fatal(err)
				}
				ask(m, p, true)
			}
		}, func(*wirepb.TableEvent) {
			if p != nil {
				ask(m, p, false)
			}
			m.Told(screen.Answered{})
		})
	}
}

// Random keys send only moves that the prompt allows, and none just after the prompt appears.
func TestAnyKeys(t *testing.T) {
	rng, answers := rand.New(rand.NewPCG(1, 2)), make(map[string]int)
	questions(t, func(m *screen.Model, p *mahjongpb.Prompt, early bool) {
		defer m.View()
		for range 300 {
			k := tableKeys[rng.IntN(len(tableKeys))]
			move := moved(t, press(m, k))
			m.Told(screen.Answered{})
			if move == nil {
				continue
			}
			if early {
				t.Errorf("%q answers at once: %v", k, move)
			}
			if !offered(p, move) {
				t.Errorf("%q answers %v with %v", k, p, move)
			}
			answers[p.Kind.String()]++
		}
	})
	for _, kind := range []string{"SWAP", "VOID", "TURN", "CLAIM"} {
		if answers[kind] == 0 {
			t.Errorf("nobody has answered %v: %v", kind, answers)
		}
	}
}

// When the player can win, any other move needs confirmation.
func TestWinIsNotThrownAway(t *testing.T) {
	won, passed := 0, 0
	questions(t, func(m *screen.Model, p *mahjongpb.Prompt, early bool) {
		if early || !p.Hu {
			return
		}
		for _, k := range tableKeys {
			if k == "h" || k == "y" {
				continue
			}
			for range 2 { // pressing a tile's key twice would discard it
				if move := moved(t, press(m, k)); move != nil {
					t.Fatalf("%q throws a win away: %v", k, move)
				}
				m.Told(screen.Answered{}) // acknowledge a possible auto-play toggle
			}
			press(m, "n", "esc") // decline any confirmation, and close any overlay
		}
		if p.Kind == mahjongpb.Prompt_TURN || passed > won {
			if move := moved(t, press(m, "h")); move.GetCall() != mahjongpb.Call_HU {
				t.Errorf("h: %v\n%s", move, m.View())
			}
			won++
			return
		}
		if move := moved(t, press(m, "x", "y")); move.GetCall() != mahjongpb.Call_PASS {
			t.Errorf("x, y: %v\n%s", move, m.View())
		}
		passed++
	})
	if won == 0 || passed == 0 {
		t.Errorf("%d won, %d passed", won, passed)
	}
}

// The suggestions for the swap and the void suit can be sent unchanged.
func TestSuggestions(t *testing.T) {
	sent := 0
	questions(t, func(m *screen.Model, p *mahjongpb.Prompt, early bool) {
		if early || p.Kind != mahjongpb.Prompt_SWAP && p.Kind != mahjongpb.Prompt_VOID {
			return
		}
		if move := moved(t, press(m, "s", "enter")); move == nil || !offered(p, move) {
			t.Errorf("%v: %v", p.Kind, move)
		}
		sent++
	})
	if sent < 10 {
		t.Errorf("%d questions", sent)
	}
}

// TestLobby covers logging in, choosing a mode, queueing, cancelling and a refusal.
func TestLobby(t *testing.T) {
	s := shapes()[0]
	m := model(t, s)
	m.Told(screen.Now{Time: time.UnixMilli(1e12)})
	shows := func(want string) {
		t.Helper()
		text := m.View()
		sound(t, s, text)
		if !strings.Contains(strings.Join(trimmed(text), "\n"), want) {
			t.Errorf("want %q:\n%s", want, text)
		}
	}
	m.Told(screen.Door{})
	shows("Your name:  Ting_")
	if w := press(m, "backspace", "!", "enter"); len(w) != 1 || w[0] != (screen.SitDown{Name: "Tin!"}) {
		t.Errorf("%v", w)
	}
	m.Told(screen.In{})
	shows("Loading games")
	g := games(t)("mahjong")
	standard, err := g.Rules(nil)
	if err != nil {
		t.Fatal(err)
	}
	mode := func(name, of string) *wirepb.ModeInfo {
		return &wirepb.ModeInfo{Name: name, Game: of, Rules: standard, Floor: 24}
	}
	m.Told(screen.Offers{Queues: []*wirepb.QueueInfo{
		{Name: "bench", Modes: []*wirepb.ModeInfo{mode("xuezhan", "mahjong")}},
		{Name: "standard", Modes: []*wirepb.ModeInfo{mode("xuezhan", "mahjong"), mode("go", "go")}, Stakes: []uint32{1, 5}, Hands: []uint32{4, 8}, BotsAfterMs: 10_000},
		{Name: "practice", Modes: []*wirepb.ModeInfo{mode("xuezhan", "mahjong")}, Alone: true, Untimed: true},
	}})
	shows("> Blood Battle           practice")
	press(m, "up", "up", "s", "h")
	shows("stake 5   hands 8   needs 120 points")
	press(m, "r")
	shows("Four sets and a pair win")
	press(m, "esc")
	w := press(m, "enter")
	if join, ok := w[0].(screen.Join); !ok || join.Queue != "standard" || join.Mode != "xuezhan" || join.Stake != 5 || join.Hands != 8 {
		t.Errorf("%v", w)
	}
	if w := press(m, "enter"); w != nil {
		t.Errorf("joined twice: %v", w)
	}
	m.Told(screen.Answered{Code: wirepb.Code_POINTS_LOW})
	shows("Not enough points")
	press(m, "enter")
	m.Told(screen.Waiting{Progress: &wirepb.Progress{People: 2, Seats: 4, BotsInMs: 3000}})
	shows("2 of 4 seats filled")
	m.Told(screen.Waiting{Progress: &wirepb.Progress{People: 4, Seats: 4, Full: true, Place: 12}})
	shows("The servers are full")
	shows("number 12 in line")
	if w := press(m, "esc"); len(w) != 1 || w[0] != (screen.Cancel{}) {
		t.Errorf("%v", w)
	}
	m.Told(screen.Seated{Table: 1})
	shows("Joining the table")
	m.Told(screen.In{})
	shows("Enter play")
	m.Told(screen.Seated{Table: 1})
	m.Told(screen.Over{Code: wirepb.Code_SUPERSEDED})
	shows("another window")
	if w := press(m, "enter"); len(w) != 1 || w[0] != (screen.TakeOver{}) {
		t.Errorf("%v", w)
	}
	if w := press(m, "L"); len(w) != 1 || w[0] != (screen.Speak{Language: game.Chinese}) {
		t.Errorf("%v", w)
	}
	shows("另一个窗口")
}
