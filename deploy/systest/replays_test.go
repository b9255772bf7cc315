package systest

import (
	"context"
	"fmt"
	"io"
	"net/http"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"google.golang.org/protobuf/encoding/protojson"
	"google.golang.org/protobuf/proto"

	"teahouse/deploy/cluster"
	"teahouse/pkg/client"
	"teahouse/pkg/gomoku"
	"teahouse/pkg/mahjong/tablegame"
	"teahouse/pkg/mahjong/tablegame/mahjongpb"
	"teahouse/pkg/wire/wirepb"
)

// TestReplays: a hand of each game can be replayed by its player, and by anyone with a share link. A thousand viewers cost the node one
// read.
func TestReplays(t *testing.T) {
	slowOrRace(t)
	t.Parallel()
	c := start(t, cluster.Config{Nodes: 1})
	ctx, state := ready(t, c)
	retold := func() (n uint64) {
		for _, s := range state.Statuses(ctx) {
			n += s.Archives.Retold
		}
		return n
	}
	for mode, seats := range map[string]int{tablegame.Name: 4, gomoku.Name: 2} {
		queue := map[string]string{gomoku.Name: gomoku.Name}[mode]
		var answers atomic.Int64
		players, tables, scores := make([]player, seats), make([]*client.Table, seats), make([][]int64, seats)
		var wg sync.WaitGroup
		for i := range players {
			players[i] = join(t, state.Address, &answers)
			wg.Go(func() {
				var err error
				if tables[i], err = players[i].sit(ctx, queue); err == nil {
					scores[i], err = players[i].play(ctx, tables[i])
				}
				if err != nil {
					t.Error(err)
				}
			})
		}
		if wg.Wait(); t.Failed() {
			return
		}
		p, table, before := players[1], uint64(tables[1].ID()), retold()
		var own wirepb.EventsReply
		if err := p.Call(ctx, "archive.events", 0, &wirepb.EventsRequest{Table: table, Hand: 1}, &own); err != nil {
			t.Fatal(err)
		}
		if fmt.Sprint(own.Hand.GetScores()) != fmt.Sprint(scores[1]) || own.Hand.Opened.Game != mode || own.Hand.Seat == 0 || len(own.Events) < 8 {
			t.Errorf("%s: told %v in %d events, played for %v", mode, own.Hand, len(own.Events), scores[1])
		}
		if mode == tablegame.Name {
			p.again(ctx, t, table)
		}
		var shared wirepb.ShareReply
		if err := p.Call(ctx, "archive.share", 0, &wirepb.ShareRequest{Table: table, Hand: 1}, &shared); err != nil {
			t.Fatal(err)
		}

		const viewers = 1000
		url := "http://" + strings.TrimPrefix(state.Address, "tcp://") + "/api/v1/archive/shared?link=" + shared.Link
		var size atomic.Int64
		next, began := make(chan struct{}, viewers), time.Now()
		for range viewers {
			next <- struct{}{}
		}
		close(next)
		web := &http.Client{Transport: &http.Transport{MaxIdleConnsPerHost: 50}}
		defer web.CloseIdleConnections()
		for range 50 {
			wg.Go(func() {
				for range next {
					r, err := web.Get(url)
					if err != nil {
						t.Error(err)
						return
					}
					body, err := io.ReadAll(r.Body)
					r.Body.Close()
					var seen wirepb.EventsReply
					if err != nil || r.StatusCode != http.StatusOK || protojson.Unmarshal(body, &seen) != nil || seen.Total != own.Total {
						t.Errorf("a viewer got %s %.200s %v", r.Status, body, err)
						return
					}
					size.Store(int64(len(body)))
				}
			})
		}
		wg.Wait()
		// The player's own request and all viewers together must cost the node exactly one read of the hand.
		reads := retold() - before
		t.Logf("%s: %d viewers of %d events (%d bytes as JSON) in %v: %d reads", mode, viewers, own.Total, size.Load(), time.Since(began), reads)
		if reads != 1 {
			t.Errorf("%s: %d viewers cost %d reads, want 1", mode, viewers, reads)
		}
	}
}

// again has the strong bot judge the hand's moves. It then branches from the player's third decision (or the last, if there are
// fewer), and plays to the end by following the hints.
func (p player) again(ctx context.Context, t *testing.T, table uint64) {
	var judged wirepb.AnalyseReply
	began := time.Now()
	if err := p.Call(ctx, "archive.analyse", 0, &wirepb.AnalyseRequest{Table: table, Hand: 1}, &judged); err != nil {
		t.Fatal(err)
	}
	// The deal is random, so a hand may end after a turn or two.
	if len(judged.Judgements) < 2 || judged.Accuracy > 1000 || int(judged.Choices) > len(judged.Judgements) {
		t.Fatalf("judged %v", &judged)
	}
	t.Logf("%d answers are judged in %v: accuracy %d ‰", len(judged.Judgements), time.Since(began), judged.Accuracy)
	want, began := &wirepb.AgainRequest{Table: table, Hand: 1, Step: judged.Judgements[min(2, len(judged.Judgements)-1)].Step}, time.Now()
	for {
		var reply wirepb.AgainReply
		if err := p.Call(ctx, "archive.again", 0, want, &reply); err != nil {
			t.Fatal(err)
		}
		if e := reply.Ended; e != nil {
			if e.Scores[0]+e.Scores[1]+e.Scores[2]+e.Scores[3] != 0 {
				t.Errorf("the other line ends with %v", e.Scores)
			}
			t.Logf("another line of %d answers took %v", len(want.Moves), time.Since(began))
			return
		}
		var hint mahjongpb.Hint
		if err := proto.Unmarshal(reply.Hint, &hint); err != nil || hint.Move == nil {
			t.Fatal(err, &reply)
		}
		move, err := proto.Marshal(hint.Move)
		if err != nil {
			t.Fatal(err)
		}
		want.Moves = append(want.Moves, move)
	}
}
