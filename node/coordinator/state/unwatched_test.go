package state

import (
	"testing"

	"teahouse/pkg/wire/wirepb"
)

func TestWhoKnowsUnwatchedTables(t *testing.T) {
	for queue, want := range map[string]bool{"practice": true, "standard": false} {
		p := &people{world: newWorld(t, nil)}
		player := p.one(guest(""))
		p.one(join(player, 1, queue))
		p.do(60_000, matchWith(1)) // long enough for bots to fill the table
		p.seated()
		if who := p.Who(player.Player); who.Table == 0 || who.Unwatched != want {
			t.Errorf("%s: %+v", queue, who)
		}
	}
	for watchS, want := range []bool{true, false} {
		p, play := newPeople(t, 1), playing(4, true)
		play.WatchS = uint32(watchS) // Unwatched is not set, as in a room of release 0.9.0
		p.ask(0, create(play), wirepb.Code_OK)
		p.ask(0, start, wirepb.Code_OK)
		p.seated()
		who, shown := p.Who(p.all[0].Player), p.Room(p.all[0].Player).Play
		if who.Table == 0 || who.Unwatched != want || p.tables.Get(who.Table).Unwatched != want || shown.Unwatched != want {
			t.Errorf("a room with a delay of %d s: %+v, %v", watchS, who, shown)
		}
	}
}
