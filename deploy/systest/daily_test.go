package systest

import (
	"bytes"
	"fmt"
	"sync/atomic"
	"testing"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/deploy/cluster"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// TestDaily: two players get the same daily hand from different nodes, and no method reveals it before its day ends.
func TestDaily(t *testing.T) {
	slowOrRace(t)
	t.Parallel()
	noon := fmt.Sprintf("Etc/GMT%+d", time.Now().UTC().Hour()-12) // a time zone where it is about noon, so that the day outlasts the test
	c := start(t, cluster.Config{Nodes: 2, TimeZone: noon})
	ctx, state := ready(t, c)
	var answers atomic.Int64
	players := []player{join(t, state.Address, &answers), join(t, state.Address, &answers), join(t, state.Address, &answers)}
	today := new(wirepb.DailyReply)
	must(t, players[0].Call(ctx, "daily.get", 0, &wirepb.DailyRequest{}, today))
	var first []*wirepb.DailyEvent
	for _, p := range players {
		dealt := new(wirepb.DailyPlayReply)
		must(t, p.Call(ctx, "daily.play", 0, &wirepb.DailyPlayRequest{Day: today.Day}, dealt))
		if first == nil {
			first = dealt.Events
		}
		if len(dealt.Events) != len(first) {
			t.Fatalf("one player is told %d events, another one %d", len(first), len(dealt.Events))
		}
		for i, e := range dealt.Events[1:] { // skip the first event, which names the players
			if !bytes.Equal(e.Event, first[i+1].Event) {
				t.Errorf("event %d differs", e.Number)
			}
		}
	}

	table := uint64(today.Day)
	for method, call := range map[string]struct{ ask, reply proto.Message }{
		"archive.hand":    {&wirepb.HandRequest{Table: table, Hand: 1}, &wirepb.HandReply{}},
		"archive.events":  {&wirepb.EventsRequest{Table: table, Hand: 1}, &wirepb.EventsReply{}},
		"archive.analyse": {&wirepb.AnalyseRequest{Table: table, Hand: 1}, &wirepb.AnalyseReply{}},
		"archive.again":   {&wirepb.AgainRequest{Table: table, Hand: 1, Step: 1}, &wirepb.AgainReply{}},
		"archive.share":   {&wirepb.ShareRequest{Table: table, Hand: 1}, &wirepb.ShareReply{}},
	} {
		if err := players[0].Call(ctx, method, 0, call.ask, call.reply); game.CodeOf(err, wirepb.Code_OK) != wirepb.Code_NOT_OVER {
			t.Errorf("%s of today's hand: %v", method, err)
		}
	}
	for _, day := range []uint32{today.Day - 1, today.Day + 1} {
		err := players[0].Call(ctx, "daily.play", 0, &wirepb.DailyPlayRequest{Day: day}, &wirepb.DailyPlayReply{})
		if game.CodeOf(err, wirepb.Code_OK) != wirepb.Code_NOT_FOUND {
			t.Errorf("day %d can be played on day %d: %v", day, today.Day, err)
		}
	}
}
