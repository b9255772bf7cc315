package tablegame_test

import (
	"bytes"
	"math/rand/v2"
	"testing"

	"teahouse/pkg/game"
	"teahouse/pkg/mahjong"
	"teahouse/pkg/mahjong/tablegame"
)

// The hand-written encoders produce the same bytes as the generated protobuf code.
func TestQuickBytes(t *testing.T) {
	var told []mahjong.Event
	g := newGame(t, tablegame.Config{Observe: func(e mahjong.Event) { told = append(told, e) }})
	kinds := make(map[mahjong.EventKind]int)
	previews := 0
	for n := range uint64(60) {
		rules := []string{"", `{"mode":"xueliu","cap":6}`, `{"gang_ready":true}`}[n%3]
		rng := rand.New(rand.NewPCG(n, 21))
		h := deal(t, g, n, rules)
		told = told[len(told)-1:] // keep only the new hand's deal event
		play(t, g, h, rng, func(h game.Hand, events []game.Event) game.Hand {
			if len(events) != len(told) {
				t.Fatalf("%d events, %d observed", len(events), len(told))
			}
			e := told
			told = nil
			now, err := engine(h)
			if err != nil {
				t.Fatal(err)
			}
			for i := range events {
				kinds[e[i].Kind]++
				wall := 0
				if e[i].Kind == mahjong.EventDraw {
					wall = now.Wall()
				}
				for seat := range mahjong.Seats {
					if want := tablegame.EncodeEvent(e[i], seat, wall); !bytes.Equal(events[i].Seats[seat], want) || (want == nil) != (events[i].Seats[seat] == nil) {
						t.Fatalf("%v, seat %d: %x, want %x", e[i].Kind, seat, events[i].Seats[seat], want)
					}
				}
				if want := tablegame.EncodeEvent(e[i], mahjong.Spectator, wall); !bytes.Equal(events[i].Public, want) || (want == nil) != (events[i].Public == nil) {
					t.Fatalf("%v, public: %x, want %x", e[i].Kind, events[i].Public, want)
				}
			}
			for _, seat := range open(h) {
				all := now.Previews(seat)
				previews += len(all)
				if got, want := h.Prompt(seat).Payload, tablegame.EncodePrompt(now.Prompt(seat), all); !bytes.Equal(got, want) {
					t.Fatalf("prompt %v: %x, want %x", now.Prompt(seat), got, want)
				}
			}
			return h
		})
	}
	for k := mahjong.EventDeal; k <= mahjong.EventEnd; k++ {
		if kinds[k] == 0 {
			t.Errorf("no %v was told", k)
		}
	}
	if previews == 0 {
		t.Error("no question had a preview")
	}
}

// quickMove must agree with the generated decoder. Repeating a move's field keeps its meaning but bypasses quickMove.
func TestQuickMoves(t *testing.T) {
	h, err := engine(deal(t, newGame(t, tablegame.Config{}), 1, ""))
	if err != nil {
		t.Fatal(err)
	}
	for field := range byte(9) {
		for value := range 256 {
			move := []byte{field << 3, byte(value)}
			got, gotErr := tablegame.DecodeMove(h, 1, move)
			want, wantErr := tablegame.DecodeMove(h, 1, bytes.Repeat(move, 2))
			if got != want || (gotErr == nil) != (wantErr == nil) {
				t.Fatalf("%x is read as %+v, %v; want %+v, %v", move, got, gotErr, want, wantErr)
			}
		}
	}
}
