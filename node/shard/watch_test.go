package shard

import (
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// gateway follows a table as a gateway does.
type gateway struct {
	c     *cluster
	hand  uint32
	items []*wirepb.WatchedItem // the items received for the current hand
	over  bool
	asked int
}

// ask waits for the next answer.
func (g *gateway) ask(seq uint64) {
	g.c.t.Helper()
	r := g.c.call(link.MethodWatch, tableID(seq), 0, 0, &linkpb.Watch{Hand: g.hand, From: uint32(len(g.items))})
	g.c.want(r, wirepb.Code_OK)
	g.asked++
	var m wirepb.WatchReply
	if err := proto.Unmarshal(r.GetPayload(), &m); err != nil || m.Watched.GetTable() != uint64(tableID(seq)) || m.DelayMs != 180_000 {
		g.c.t.Fatalf("answer %v: %v", &m, err)
	}
	if m.Watched.Hand != g.hand {
		g.hand, g.items = m.Watched.Hand, nil
	}
	if int(m.Watched.From) != len(g.items) {
		g.c.t.Fatalf("items from %d, want %d", m.Watched.From, len(g.items))
	}
	g.items, g.over = append(g.items, m.Watched.Items...), m.Watched.Over
}

// slowly holds rules with which a hand takes about four minutes.
const slowly = `{"turns":30,"hold_ms":8000}`

// All spectators see the same events three minutes late, also under the next leader. Watching writes nothing to the log.
func TestWatch(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := newCluster(t, 2, nil)
		defer c.close()
		c.lead(0)
		c.create(createTable(1, "bench", slowly, 2, 0, 0, 0, 0), false)
		started := time.Now()
		time.Sleep(time.Minute)
		first, second := &gateway{c: c}, &gateway{c: c}
		if first.ask(1); len(first.items) != 1 || first.items[0].GetView().GetOpened() == nil || first.items[0].GetView().GetGame() != nil {
			t.Fatalf("in the first minutes there is %v", first.items)
		}
		for len(first.items) < 2 {
			first.ask(1)
		}
		if since := time.Since(started); since < 3*time.Minute || since > 3*time.Minute+2*showEvery {
			t.Errorf("the deal is shown after %v", since)
		}
		for len(first.items) < 20 {
			first.ask(1)
		}
		if first.asked > 100 {
			t.Errorf("asked %d times in %v", first.asked, time.Since(started))
		}
		second.ask(1)
		if !proto.Equal(&wirepb.Watched{Items: first.items}, &wirepb.Watched{Items: second.items}) {
			t.Errorf("one is shown %v\nand the other %v", first.items, second.items)
		}

		waiting := c.send(0, link.MethodWatch, tableID(1), 0, 0, &linkpb.Watch{Hand: first.hand, From: uint32(len(first.items))})
		synctest.Wait()
		c.lead(1)
		c.want(<-waiting, wirepb.Code_NOT_LEADER)
		for !first.over { // ask checks that there is no gap and no repetition
			first.ask(1)
		}
		if last := first.items[len(first.items)-1].GetView(); first.hand != 2 || !last.GetRoundEnded() {
			t.Errorf("after hand %d the last thing is %v", first.hand, last)
		}
		c.want(c.call(link.MethodWatch, tableID(2), 0, 0, &linkpb.Watch{}), wirepb.Code_TABLE_UNAVAILABLE)
	})
}

// A gateway that starts to watch during a turn learns how much of the turn has passed in the delayed time.
func TestWatchInMidTurn(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := scriptCluster(t, newTally(1))
		defer c.close()
		m := createTable(1, "bench", ``, 1, 1, 2)
		m.WatchS = 2
		c.seatScripted(m) // takes 1 s
		time.Sleep(4 * time.Second)
		var reply wirepb.WatchReply
		if err := proto.Unmarshal(c.call(link.MethodWatch, tableID(1), 0, 0, &linkpb.Watch{}).GetPayload(), &reply); err != nil {
			t.Fatal(err)
		}
		age := time.Duration(reply.GetWatched().GetTurnAgeMs()) * time.Millisecond
		if (age - 3*time.Second).Abs() > showEvery {
			t.Errorf("the turn has run for %v, want 3s", age)
		}
	})
}

// A finished hand is shown at once, and the next hand is delayed again.
func TestWatchUntilTheEnd(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := newCluster(t, 1, nil)
		defer c.close()
		c.lead(0)
		c.create(createTable(1, "bench", `{"turns":5,"hold_ms":8000}`, 2, 0, 0, 0, 0), false)
		time.Sleep(20 * time.Second)
		g := &gateway{c: c}
		started := time.Now()
		for len(g.items) < 2 {
			g.ask(1)
		}
		ended := slices.ContainsFunc(g.items, func(i *wirepb.WatchedItem) bool { return i.GetEvent().GetHandEnded() != nil })
		if since := time.Since(started); g.hand != 1 || !ended || since > time.Minute {
			t.Fatalf("after %v, of hand %d: %v", since, g.hand, g.items)
		}
		for started = time.Now(); g.hand == 1; {
			g.ask(1)
		}
		if since := time.Since(started); since < 30*time.Second {
			t.Errorf("the next hand is shown after %v, before it has ended", since)
		}
	})
}

// A show (a table's delayed replay for spectators) ends after a while without requests.
func TestNobodyWatches(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := newCluster(t, 1, func(cfg *Config) { cfg.WatchDelay = time.Millisecond })
		defer c.close()
		c.lead(0)
		c.create(createTable(1, "bench", slowly, 2, 0, 0, 0, 0), false)
		shows := func() (n int) {
			done := make(chan struct{})
			c.shards[0].put(item{after: func(l *leadership) { n = len(l.shows); close(done) }})
			<-done
			return n
		}
		c.want(c.call(link.MethodWatch, tableID(1), 0, 0, &linkpb.Watch{}), wirepb.Code_OK)
		time.Sleep(unwatchedFor - time.Second)
		if n := shows(); n != 1 {
			t.Errorf("%d shows, want 1", n)
		}
		time.Sleep(2 * time.Second)
		if n := shows(); n != 0 {
			t.Errorf("%d shows that nobody watches", n)
		}
	})
}

// A shard serves spectators at no more than maxShows tables, and answers BUSY for further ones.
func TestTooManyShows(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := newCluster(t, 1, nil)
		defer c.close()
		c.lead(0)
		for seq := range uint64(maxShows + 1) {
			c.create(createTable(seq+1, "bench", slowly, 1, 0, 0, 0, 0), false)
			want := wirepb.Code_OK
			if seq == maxShows {
				want = wirepb.Code_BUSY
			}
			c.want(c.call(link.MethodWatch, tableID(seq+1), 0, 0, &linkpb.Watch{}), want)
		}
	})
}

// A node that leads again may have missed a takedown meanwhile, so it has none of its earlier messages.
func TestChatEndsWithTheLeadership(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := newCluster(t, 2, func(cfg *Config) {
			cfg.Line = func(_ game.PlayerID, text string, _ wirepb.ChatLine_Emote) (*wirepb.ChatLine, error) {
				return &wirepb.ChatLine{Text: text}, nil
			}
			cfg.Name = func(_ game.PlayerID, then func(string)) { then("Ann") }
		})
		defer c.close()
		c.lead(0)
		c.create(createTable(1, "bench", slowly, 2, 7, 0, 0, 0), false)
		c.want(c.call("table.cheer", tableID(1), 9, 1, &wirepb.TalkRequest{Text: "rude"}), wirepb.Code_OK)
		c.want(c.call("table.talk", tableID(1), 7, 1, &wirepb.TalkRequest{Text: "rude"}), wirepb.Code_OK)
		for _, want := range []int{1, 0} {
			var watch linkpb.WatchAnswer
			var talk wirepb.TalkReply
			watchErr := proto.Unmarshal(c.call(link.MethodWatch, tableID(1), 0, 0, &linkpb.Watch{}).GetPayload(), &watch)
			talkErr := proto.Unmarshal(c.call("table.talk", tableID(1), 7, 1, &wirepb.TalkRequest{}).GetPayload(), &talk)
			if watchErr != nil || talkErr != nil || watch.Chat == nil {
				t.Fatal(&watch, watchErr, talkErr)
			}
			if len(watch.Watched.Said) != want || len(watch.Chat.Numbers) != want || len(talk.Lines) != want {
				t.Errorf("spectators get %v of %v, and the player %v; want %d each", watch.Watched.Said, watch.Chat.Numbers, talk.Lines, want)
			}
			c.lead(1)
			c.lead(0)
		}
	})
}

// Spectator chat is delivered in the replies to gateways' long polls. Seated players can neither read it nor post to it.
func TestCheer(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := newCluster(t, 2, func(cfg *Config) {
			cfg.Line = func(_ game.PlayerID, text string, _ wirepb.ChatLine_Emote) (*wirepb.ChatLine, error) {
				return &wirepb.ChatLine{Text: text}, nil
			}
			cfg.Name = func(_ game.PlayerID, then func(string)) { then("Ann") }
		})
		defer c.close()
		c.lead(0)
		c.create(createTable(1, "bench", slowly, 2, 7, 0, 0, 0), false)
		g := &gateway{c: c}
		g.ask(1)
		c.want(c.call("table.cheer", tableID(1), 9, 1, &wirepb.TalkRequest{Text: "well played", Key: 5}), wirepb.Code_OK)
		c.want(c.call("table.cheer", tableID(1), 9, 1, &wirepb.TalkRequest{Text: "well played", Key: 5}), wirepb.Code_OK) // sent again
		c.want(c.call("table.cheer", tableID(1), 7, 1, &wirepb.TalkRequest{Text: "thanks"}), wirepb.Code_AT_TABLE)
		r := c.call(link.MethodWatch, tableID(1), 0, 0, &linkpb.Watch{Hand: g.hand, From: uint32(len(g.items))})
		var m wirepb.WatchReply
		if err := proto.Unmarshal(r.GetPayload(), &m); err != nil || len(m.Watched.Said) != 1 || m.Watched.Said[0].Text != "well played" || m.Watched.Said[0].Name != "Ann" {
			t.Errorf("those who watch hear %v, %v", m.Watched.GetSaid(), err)
		}
		heard := c.call("table.talk", tableID(1), 7, 1, &wirepb.TalkRequest{})
		var talk wirepb.TalkReply
		if err := proto.Unmarshal(heard.GetPayload(), &talk); err != nil || len(talk.Lines) != 0 {
			t.Errorf("the seats hear %v, %v", talk.Lines, err)
		}
	})
}
