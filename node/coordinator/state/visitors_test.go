package state

import (
	"testing"
	"time"

	"pgregory.net/rapid"

	"teahouse/node/coordinator/coordpb"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

func guestFrom(origin uint64, name string) *coordpb.Command {
	c := guest(name)
	c.GetGuest().Place.Origin = origin
	return c
}

// playRound lets four guests of an origin play a round, and returns them.
func (w *world) playRound(origin uint64, name string) (all []Result) {
	w.t.Helper()
	for range 4 {
		p := w.one(guestFrom(origin, name))
		if r := w.one(joinFor(p, 1, "bench", 0, 16)); r.Code != wirepb.Code_OK {
			w.t.Fatalf("join: %v", r.Code)
		}
		all = append(all, p)
	}
	w.one(matchWith(1))
	w.end()
	return all
}

// end confirms all creations, and ends all tables.
func (w *world) end() {
	for _, item := range w.unconfirmed() {
		w.one(created(item.ID(), false))
	}
	for id, t := range w.allTables {
		w.one(ended(id, append([]game.PlayerID(nil), t.Players()...)...))
	}
}

// A flood from one address, or of guests from many addresses that never play, does not affect others: players that have played are
// remembered, waiting players keep their tickets, and new players get one.
func TestNobodyUsesUpWhatOthersNeed(t *testing.T) {
	rapid.Check(t, func(rt *rapid.T) {
		w := newWorld(t, func(s *coordpb.Settings) {
			s.MaxIdle, s.MaxTickets, s.MaxTables, s.MaxPending = 30, 20, 20, 20
			s.MaxOriginIdle, s.MaxOriginBusy = 10, 8
		})
		const mine, others = 1, 2
		regulars := w.playRound(others, "regular")
		waits := w.one(guestFrom(others, "waits"))
		ticket := w.one(joinFor(waits, 1, "bench", 0, 15)).Ticket
		crowd := rapid.Bool().Draw(rt, "many origins") // whether the flood of idle guests comes from many addresses
		var sessions []Result
		numbers := map[uint64]uint64{}
		for i := range rapid.IntRange(50, 200).Draw(rt, "steps") {
			if crowd {
				w.one(guestFrom(uint64(100+i), "cheap"))
				continue
			}
			switch what := rapid.IntRange(0, 9).Draw(rt, "what"); {
			case what < 4 || len(sessions) == 0:
				sessions = append(sessions, w.one(guestFrom(mine, "greedy")))
			case what == 9:
				w.one(matchWith(byte(i)))
				if rapid.Bool().Draw(rt, "to the end") {
					w.end()
				}
			default:
				p := rapid.SampledFrom(sessions).Draw(rt, "session")
				numbers[p.Epoch]++
				w.one(joinFor(p, numbers[p.Epoch], rapid.SampledFrom([]string{"bench", "standard", "practice"}).Draw(rt, "queue"),
					0, rapid.SampledFrom([]uint32{1, 4, 8}).Draw(rt, "hands")))
			}
		}
		for _, p := range regulars {
			if q := w.players.Get(p.Player); q == nil || q.Name != "regular" || w.stored(p.Player).Newcomer {
				rt.Fatalf("player %d, who has played, is forgotten", p.Player)
			}
		}
		if b := w.one(binding(waits)); b.Ticket != ticket {
			rt.Fatalf("who waits has lost his ticket: %+v", b)
		}
		if got := w.playRound(others, "new"); len(got) != 4 {
			rt.Fatal("nobody else can play")
		}
	})
}

// A player that has not logged in for a month is forgotten, whether or not others log in. A login restarts the period.
func TestForgottenAfterAMonth(t *testing.T) {
	day := uint32((24 * time.Hour).Milliseconds())
	w := newWorld(t, func(s *coordpb.Settings) { s.MaxAbsenceS = 30 * 24 * 3600 })
	stays, comes := w.one(guest("stays")), w.one(guest("comes"))
	played := w.playRound(0, "played")
	w.do(20*day, resume(comes.Player))
	if w.do(9*day, guest("")); w.players.Get(stays.Player) == nil {
		t.Error("forgotten after 29 days")
	}
	w.do(day, guest(""))
	if w.players.Get(stays.Player) != nil || w.players.Get(played[0].Player) != nil || w.players.Get(comes.Player) == nil {
		t.Errorf("after 30 days: %v, %v, %v", w.players.Get(stays.Player), w.players.Get(played[0].Player), w.players.Get(comes.Player))
	}
}

// Logins below level 3 record no time, so the month of absence counts from the level raise.
func TestAMonthFromTheNewLevelOn(t *testing.T) {
	w := newWorldAt(t, 2, nil)
	p := w.one(guest("old"))
	for _, n := range []string{"node-1", "node-2", "node-3"} {
		w.one(reports(n, n+".disk", able()))
	}
	w.do(40*24*3600*1000, raise(LevelOwners))
	w.one(tookOver(func(s *coordpb.Settings) { s.MaxAbsenceS = 30 * 24 * 3600 }))
	if w.one(guest("")); w.players.Get(p.Player) == nil {
		t.Error("forgotten at once")
	}
}
