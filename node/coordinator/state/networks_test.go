package state

import (
	"fmt"
	"net/netip"
	"testing"

	"teahouse/node/coordinator/coordpb"
	"teahouse/pkg/cluster/origin"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

func originOf(format string, n int) uint64 {
	return origin.Of(netip.MustParseAddr(fmt.Sprintf(format, n)))
}

// Patterns of addresses: the /64s of one /48, and the /48s of one /32.
const household, carrier, elsewhere = "2001:db8:1:%x::1", "2001:db8:%x::1", "3fff:%x::1"

func TestOneNetworkCannotUseUpALimit(t *testing.T) {
	var target Result
	link := func(w *world, p Result) game.Code { return w.one(w.sending(p, byLink).command()).Code }
	invite := func(w *world, p Result) game.Code { return w.one(w.sending(p, target).command()).Code }
	queue := func(w *world, p Result) game.Code { return w.one(join(p, 1, "standard")).Code }
	search := func(w *world, p Result) game.Code { return w.one(matchJoin(p, 1)).Code }
	match := func(w *world, p Result) game.Code {
		code := search(w, p)
		w.one(matchTicketsAt(today))
		return code
	}
	room := func(w *world, p Result) game.Code {
		a := &coordpb.RoomAct{Player: uint64(p.Player), Epoch: p.Epoch, Number: 1, Random: p.Epoch}
		create(playing(2, false))(a)
		return w.one(&coordpb.Command{Body: &coordpb.Command_Room{Room: a}}).Code
	}
	const crowded, addressFull = wirepb.Code_QUEUE_FULL, wirepb.Code_MATCHES_ADDRESS_FULL
	for name, c := range map[string]struct {
		limit             func(*coordpb.Settings)
		take              func(*world, Result) game.Code
		refusal           game.Code
		ofSite, ofCarrier int
	}{
		"waiting challenges":     {func(s *coordpb.Settings) { s.MaxMatches = 16 * clusterShare }, link, full, 8, 12},
		"challenges per address": {func(s *coordpb.Settings) { s.MaxOriginMatches = originShare }, link, full, 16, 30},
		"invitations":            {nil, invite, full, 8, 12},
		"live tickets":           {func(s *coordpb.Settings) { s.MaxTickets = 16 }, queue, crowded, 8, 12},
		"busy players":           {func(s *coordpb.Settings) { s.MaxOriginBusy = 1 }, queue, crowded, 16, 30},
		"rooms":                  {func(s *coordpb.Settings) { s.MaxRooms = 16 }, room, crowded, 8, 12},
		"match tickets":          {func(s *coordpb.Settings) { s.MaxTickets = 16 }, search, addressFull, 8, 12},
		"seats per address":      {func(s *coordpb.Settings) { s.MaxOriginMatches = 1 }, search, addressFull, 16, 30},
		"matches":                {func(s *coordpb.Settings) { s.MaxMatches = 8 }, match, addressFull, 8, 12},
	} {
		for pattern, want := range map[string]int{household: c.ofSite, carrier: c.ofCarrier} {
			w := newMatchWorld(t, c.limit)
			target = w.one(guest(""))
			got := 0
			for n := range 30 {
				if code := c.take(w, w.one(guestAt(originOf(pattern, n)))); code == ok {
					got++
				} else if code != c.refusal {
					t.Fatalf("%s: %v", name, code)
				}
			}
			if other := c.take(w, w.one(guestAt(originOf(elsewhere, 1)))); got != want || other != ok {
				t.Errorf("%s: %s takes %d, want %d, and a player elsewhere gets %v", name, pattern, got, want, other)
			}
		}
	}
}

func TestOneNetworkEvictsOnlyItsOwnIdlePlayers(t *testing.T) {
	for pattern, want := range map[string]int{household: 8, carrier: 12} {
		w := newWorld(t, func(s *coordpb.Settings) { s.MaxIdle, s.MaxOriginIdle = 16, 4 })
		other := w.one(guestAt(originOf(elsewhere, 1)))
		for n := range 30 {
			w.expect(guestAt(originOf(pattern, n)), ok)
		}
		if kept := w.Counts().Players - 1; kept != want || w.Who(other.Player).Name == "" {
			t.Errorf("%s keeps %d players, want %d, and the other is %+v", pattern, kept, want, w.Who(other.Player))
		}
	}
}
