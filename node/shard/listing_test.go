package shard

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/game/typed"
	"teahouse/pkg/wire/wirepb"
)

// nights is a game for two seats whose state counts the moves. It never ends.
func nights(change func(*typed.Game[int, int, struct{}])) game.Game {
	g := typed.Game[int, int, struct{}]{
		Name: "tiny", MinSeats: 2,
		Setup:  func(typed.Table) int { return 0 },
		Active: func(*int, int) bool { return true },
		Moves:  func(*int, int) []int { return []int{1} },
		Move:   func(_ typed.Table, n *int, _, _ int) error { *n++; return nil },
		View:   func(*int, int) struct{} { return struct{}{} },
		Result: func(*int) ([]int64, bool) { return nil, false },
	}
	change(&g)
	return typed.New(g)
}

func TestListingHidesSecretPrompts(t *testing.T) {
	var seen []*wirepb.Match
	for _, wolf := range []uint64{11, 12} {
		inMailroom(t, nights(func(g *typed.Game[int, int, struct{}]) {
			g.MinSeats, g.Active = 3, func(_ *int, seat int) bool { return seat == int(wolf-10) }
			g.Prompt = func(*int, int) typed.Prompt { return typed.Prompt{Secret: true} }
			g.Phase = func(*int) typed.Phase { return typed.Phase{Key: "night", Limit: time.Minute} }
			g.Expire = func(typed.Table, *int) {}
		}), func(t *testing.T, m *mailroom) {
			m.create(matchSpec(1, 0, 10, 11, 12), false)
			m.expect(time.Hour, &m.notices, fmt.Sprint(wolf, " YOUR_TURN"))
			if own := m.listed(wolf, 1); !own.GetYourTurn() || !slices.Equal(m.turnsOf(), []game.PlayerID{game.PlayerID(wolf)}) {
				t.Errorf("the prompted seat sees %v, and the backend hears of %v", own, m.turnsOf())
			}
			seen = append(seen, m.listed(10, 1))
		})
	}
	if seen[0].GetYourTurn() || len(seen[0].GetTurn()) > 0 {
		t.Errorf("the first seat sees %v", seen[0])
	}
	if !proto.Equal(seen[0], seen[1]) {
		t.Errorf("the first seat sees %v or %v, depending on the secret", seen[0], seen[1])
	}
}

func TestListingHidesClocks(t *testing.T) {
	inMailroom(t, nights(func(g *typed.Game[int, int, struct{}]) {
		g.HiddenClocks, g.Active = true, func(n *int, seat int) bool { return *n%2 == seat }
	}), func(t *testing.T, m *mailroom) {
		spec := createTable(1, "bench", ``, 1, 10, 11)
		spec.Timers = &linkpb.Timers{Correspondence: true, TurnMs: 3_600_000, ReserveMs: new(uint32(10 * 3_600_000))}
		m.create(spec, false)
		time.Sleep(5 * time.Hour)
		m.play(1, 2)
		own, other := time.UnixMilli(m.listed(10, 1).GetDeadlineUnixMs()), time.UnixMilli(m.listed(11, 1).GetDeadlineUnixMs())
		if !about(own, time.Now().Add(7*time.Hour)) || !about(other, time.Now().Add(11*time.Hour)) {
			t.Errorf("the player has %v left, and the opponent is told %v", time.Until(own), time.Until(other))
		}
	})
}

func TestSimultaneousTurnsAreAnnounced(t *testing.T) {
	for name, g := range map[string]game.Game{
		"required": nights(func(*typed.Game[int, int, struct{}]) {}),
		"optional in a phase": nights(func(g *typed.Game[int, int, struct{}]) {
			g.Prompt = func(*int, int) typed.Prompt { return typed.Prompt{Optional: true} }
			g.Phase = func(*int) typed.Phase { return typed.Phase{Key: "vote", Limit: time.Hour} }
			g.Expire = func(typed.Table, *int) {}
		}),
	} {
		inMailroom(t, g, func(t *testing.T, m *mailroom) {
			m.begin(1, 1)
			m.expect(3*time.Second, &m.notices, "10 YOUR_TURN, 11 YOUR_TURN")
			m.play(1, 1)
			time.Sleep(3 * time.Second)
			want := []game.PlayerID{10, 11, 10}
			if name != "required" { // the phase is one turn, however often a seat moves
				want = want[:2]
			}
			if got := m.turnsOf(); !slices.Equal(got, want) {
				t.Errorf("%s: turns of %v, want %v", name, got, want)
			}
		})
	}
}

func TestDrawOfferIsAnnouncedAndMarked(t *testing.T) {
	inMailroom(t, nights(func(g *typed.Game[int, int, struct{}]) {
		g.DrawOffers, g.Active = true, func(n *int, seat int) bool { return *n%2 == seat }
	}), func(t *testing.T, m *mailroom) {
		m.begin(1, 1)
		m.expect(3*time.Second, &m.notices, "10 YOUR_TURN")
		offer := &wirepb.MoveRequest{Number: m.view(1, 0).NextNumber, Action: wirepb.TableAction_OFFER_DRAW}
		m.want(m.call("table.move", tableID(1), 10, 1, offer), wirepb.Code_OK)
		m.expect(time.Hour, &m.notices, "11 DRAW")
		m.play(1, 1)
		m.expect(time.Hour, &m.notices, "11 YOUR_TURN")
		if turns := m.db.Turns(); len(turns) != 3 || turns[1].Player != 11 || turns[1].OfferedBy != 10 {
			t.Errorf("the backend gets %+v", turns)
		}
		if own, other := m.listed(10, 1), m.listed(11, 1); own.DrawOffered || !other.DrawOffered {
			t.Errorf("the offering player sees %v, and the other %v", own, other)
		}
		m.play(1, 1)
		if m.listed(11, 1).DrawOffered {
			t.Error("the mark outlasts the offer")
		}
	})
}

func TestUnsavedTurnsAreBounded(t *testing.T) {
	inMailroom(t, nights(func(*typed.Game[int, int, struct{}]) {}), func(t *testing.T, m *mailroom) {
		m.failSaves(hang)
		m.begin(1, 1)
		time.Sleep(3 * time.Second)
		m.play(1, 300)
		m.failSaves(nil)
		time.Sleep(time.Minute)
		// The second seat's turn is the oldest, and is still open.
		if got := m.turnsOf(); len(got) != 256 || !slices.Contains(got, 11) {
			t.Errorf("turns of %v", got)
		}
	})
}
