package session

import (
	"context"
	"slices"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/gateway/conn/limit"
	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// watching runs a hub whose calls the test answers.
func watching(t *testing.T, change func(*Config)) *testHub {
	d := newTestHub(t, func(c *Config) {
		c.SweepEvery = 10 * time.Millisecond
		if change != nil {
			change(c)
		}
	})
	ctx, stop := context.WithCancel(context.Background())
	var running sync.WaitGroup
	running.Go(func() { d.hub.Run(ctx) })
	t.Cleanup(func() { stop(); running.Wait() })
	return d.listen()
}

// asked returns the gateway's next poll for a watched table, and checks its position.
func (d *testHub) asked(table game.TableID, hand, from uint32) upCall {
	d.t.Helper()
	c := receive(d.t, d.up.calls)
	var ask linkpb.Watch
	if err := proto.Unmarshal(c.Payload, &ask); err != nil || c.Method != link.MethodWatch || c.Table != uint64(table) || c.scope != wirepb.Scope_TABLE ||
		ask.Hand != hand || ask.From != from {
		d.t.Fatalf("asked %v %v, want items of hand %d from %d", c.Request, &ask, hand, from)
	}
	return c
}

func seen(hand, from uint32, items int) *wirepb.WatchReply {
	m := &wirepb.Watched{Table: uint64(table), Hand: hand, From: from}
	for i := range items {
		m.Items = append(m.Items, &wirepb.WatchedItem{Body: &wirepb.WatchedItem_View{View: &wirepb.TableView{Hand: from + uint32(i)}}})
	}
	return &wirepb.WatchReply{Watched: m, DelayMs: 5}
}

func (c *testClient) watched(code wirepb.Code) *wirepb.Watched {
	c.t.Helper()
	var m wirepb.WatchReply
	if err := proto.Unmarshal(c.reply(code).Payload, &m); err != nil {
		c.t.Fatal(err)
	}
	return m.Watched
}

// The gateway polls a table once for all its spectators, and each of them gets the whole hand.
func TestWatch(t *testing.T) {
	d := watching(t, nil)
	one, two, three := d.client().login(9, 4), d.client().login(8, 5), d.client().login(7, 6)
	one.call(wirepb.MethodTableWatch, table, &wirepb.WatchRequest{})
	first := d.asked(table, 0, 0)
	two.call(wirepb.MethodTableWatch, table, &wirepb.WatchRequest{})
	first.answer(wirepb.Code_OK, seen(1, 0, 3))
	for _, c := range []*testClient{one, two} {
		if m := c.watched(wirepb.Code_OK); !proto.Equal(m, seen(1, 0, 3).Watched) {
			t.Errorf("shown %v", m)
		}
	}
	next := d.asked(table, 1, 3)
	three.call(wirepb.MethodTableWatch, table, &wirepb.WatchRequest{})
	if m := three.watched(wirepb.Code_OK); len(m.Items) != 3 {
		t.Errorf("who comes later is shown %v", m)
	}
	next.answer(wirepb.Code_OK, seen(1, 3, 2))
	for _, c := range []*testClient{one, two, three} {
		if m := c.notice().GetWatched(); !proto.Equal(m, seen(1, 3, 2).Watched) {
			t.Errorf("told %v", m)
		}
	}
	d.asked(table, 1, 5).answer(wirepb.Code_OK, seen(2, 0, 1))
	one.notice()
	three.notice()
	last := d.asked(table, 2, 1)
	one.call(wirepb.MethodTableUnwatch, table, &wirepb.UnwatchRequest{})
	one.reply(wirepb.Code_OK)
	two.conn.Close()
	over := seen(2, 1, 1)
	over.Watched.Over = true
	last.answer(wirepb.Code_OK, over)
	if m := three.notice().GetWatched(); !m.Over {
		t.Errorf("at the end there is %v", m)
	}
	one.call("queue.binding", 0, &wirepb.BindingRequest{}) // the client's next message must be the reply to this call
	if c := receive(t, d.up.calls); c.Method != "queue.binding" {
		t.Errorf("a table that is over is asked for again: %v", c.Request)
	} else {
		c.answer(wirepb.Code_OK, &wirepb.BindingReply{})
	}
	one.reply(wirepb.Code_OK)
}

// The age of the turn includes the time that the hand has spent in the gateway's cache.
func TestWatchInMidTurn(t *testing.T) {
	start := time.Now()
	var elapsed atomic.Int64
	d := watching(t, func(c *Config) { c.Now = func() time.Time { return start.Add(time.Duration(elapsed.Load())) } })
	one, two, three := d.client().login(9, 4), d.client().login(8, 5), d.client().login(7, 6)
	answer := func(poll upCall, m *wirepb.WatchReply, age uint32) {
		m.Watched.TurnAgeMs = age
		poll.answer(wirepb.Code_OK, m)
	}
	one.call(wirepb.MethodTableWatch, table, &wirepb.WatchRequest{})
	answer(d.asked(table, 0, 0), seen(1, 0, 3), 7000)
	first := one.watched(wirepb.Code_OK).TurnAgeMs
	answer(d.asked(table, 1, 3), seen(1, 3, 1), 100)
	update := one.notice().GetWatched().GetTurnAgeMs()
	elapsed.Store(int64(2 * time.Second))
	two.call(wirepb.MethodTableWatch, table, &wirepb.WatchRequest{})
	if cached := two.watched(wirepb.Code_OK).TurnAgeMs; first != 7000 || update != 100 || cached != 2100 {
		t.Errorf("ages of %d, %d and %d ms, want 7000, 100 and 2100", first, update, cached)
	}
	answer(d.asked(table, 1, 4), seen(1, 4, 1), 0)
	one.notice()
	three.call(wirepb.MethodTableWatch, table, &wirepb.WatchRequest{})
	if age := three.watched(wirepb.Code_OK).TurnAgeMs; age != 0 {
		t.Errorf("an age of %d ms, although the node no longer gives one", age)
	}
}

// Spectator chat is delivered once, with the table's updates. A spectator that joins later gets the most recent messages.
func TestWatchersTalk(t *testing.T) {
	d := watching(t, nil)
	one, two := d.client().login(9, 4), d.client().login(8, 5)
	say := func(m *wirepb.WatchReply, numbers ...uint64) *wirepb.WatchReply {
		for _, n := range numbers {
			m.Watched.Said = append(m.Watched.Said, &wirepb.ChatLine{Number: n})
		}
		return m
	}
	one.call(wirepb.MethodTableWatch, table, &wirepb.WatchRequest{})
	d.asked(table, 0, 0).answer(wirepb.Code_OK, seen(1, 0, 3))
	one.watched(wirepb.Code_OK)
	d.asked(table, 1, 3).answer(wirepb.Code_OK, say(seen(1, 3, 0), 5))
	if m := one.notice().GetWatched(); len(m.Said) != 1 || len(m.Items) != 0 {
		t.Errorf("told %v", m)
	}
	d.asked(table, 1, 3).answer(wirepb.Code_OK, say(seen(2, 0, 1), 5, 6))
	if m := one.notice().GetWatched(); len(m.Said) != 1 || m.Said[0].Number != 6 || m.Hand != 2 {
		t.Errorf("told %v", m)
	}
	two.call(wirepb.MethodTableWatch, table, &wirepb.WatchRequest{})
	if m := two.watched(wirepb.Code_OK); len(m.Said) != 2 || len(m.Items) != 1 {
		t.Errorf("who comes later is shown %v", m)
	}
	d.asked(table, 2, 1).answer(wirepb.Code_OK, say(seen(2, 0, 0), 7)) // a new leader's show is behind the gateway's
	if m := one.notice().GetWatched(); len(m.Said) != 1 || m.Said[0].Number != 7 || m.Table != uint64(table) || m.Hand != 2 || m.From != 1 {
		t.Errorf("while the show is behind, the spectator gets %v", m)
	}
}

// chatting returns a table's answer with new messages. players sit at the table, and the chat retains the messages in kept.
func chatting(m *wirepb.WatchReply, players, kept []uint64, said ...uint64) *linkpb.WatchAnswer {
	for _, number := range said {
		m.Watched.Said = append(m.Watched.Said, &wirepb.ChatLine{Number: number, Player: 100 + number})
	}
	return &linkpb.WatchAnswer{Watched: m.Watched, Chat: &linkpb.SpectatorChat{Players: players, Numbers: kept}}
}

func wantChat(t *testing.T, who string, m *wirepb.Watched, items int, want ...uint64) {
	t.Helper()
	var got []uint64
	for _, line := range m.Said {
		got = append(got, line.Number)
	}
	if !slices.Equal(got, want) || len(m.Items) != items {
		t.Errorf("%s gets the messages %v and %d items, want %v and %d", who, got, len(m.Items), want, items)
	}
}

// A player who watches the own table gets its hand, but neither its spectator chat nor a sign of a message.
func TestPlayersGetNoSpectatorChat(t *testing.T) {
	d := watching(t, nil)
	player, spectator := d.client().login(9, 4), d.client().login(8, 5)
	player.call(wirepb.MethodTableWatch, table, &wirepb.WatchRequest{})
	d.asked(table, 0, 0).answer(wirepb.Code_OK, chatting(seen(1, 0, 3), []uint64{9}, []uint64{5}, 5))
	wantChat(t, "the player", player.watched(wirepb.Code_OK), 3)
	spectator.call(wirepb.MethodTableWatch, table, &wirepb.WatchRequest{})
	wantChat(t, "the spectator", spectator.watched(wirepb.Code_OK), 3, 5)

	d.asked(table, 1, 3).answer(wirepb.Code_OK, chatting(seen(1, 3, 0), []uint64{9}, []uint64{5, 6}, 6))
	wantChat(t, "the spectator", spectator.notice().GetWatched(), 0, 6)
	d.asked(table, 1, 3).answer(wirepb.Code_OK, chatting(seen(1, 3, 1), []uint64{9}, []uint64{5, 6, 7}, 7))
	wantChat(t, "the spectator", spectator.notice().GetWatched(), 1, 7)
	wantChat(t, "the player", player.notice().GetWatched(), 1)

	last := chatting(seen(1, 4, 0), []uint64{8}, []uint64{5, 6, 7, 8}, 8)
	last.Watched.Over = true
	d.asked(table, 1, 4).answer(wirepb.Code_OK, last)
	wantChat(t, "the player who has left", player.notice().GetWatched(), 0, 8)
	end := spectator.notice().GetWatched()
	if wantChat(t, "the spectator who has sat down", end, 0); !end.Over {
		t.Error("the spectator who has sat down misses the end")
	}
	player.call(wirepb.MethodTableWatch, table, &wirepb.WatchRequest{})
	wantChat(t, "a spectator after the end", player.watched(wirepb.Code_OK), 4)
}

// A message is gone once either the table or a notice says so, although the other may have missed the takedown.
func TestRemovedSpectatorChatStaysAway(t *testing.T) {
	d := watching(t, nil)
	one, two := d.client().login(9, 4), d.client().login(8, 5)
	one.call(wirepb.MethodTableWatch, table, &wirepb.WatchRequest{})
	d.asked(table, 0, 0).answer(wirepb.Code_OK, chatting(seen(1, 0, 1), nil, []uint64{5, 6, 7}, 5, 6, 7))
	one.watched(wirepb.Code_OK)
	removal, err := proto.Marshal(&wirepb.Notice{Body: &wirepb.Notice_Removed{Removed: &wirepb.Removed{Player: 107}}})
	if err != nil {
		t.Fatal(err)
	}
	d.hub.spectators.applyRemoval(removal)
	d.asked(table, 1, 1).answer(wirepb.Code_OK, chatting(seen(1, 1, 1), nil, []uint64{6, 7}, 7))
	wantChat(t, "the spectator", one.notice().GetWatched(), 1)
	two.call(wirepb.MethodTableWatch, table, &wirepb.WatchRequest{})
	wantChat(t, "a new spectator", two.watched(wirepb.Code_OK), 2, 6)
}

// A failed poll is retried, and the cached hand is kept. Spectators learn at once that a table is gone.
func TestWatchThroughTrouble(t *testing.T) {
	d := watching(t, nil)
	one := d.client().login(9, 4)
	one.call(wirepb.MethodTableWatch, table, &wirepb.WatchRequest{})
	d.asked(table, 0, 0).answer(wirepb.Code_TABLE_UNAVAILABLE, nil)
	one.reply(wirepb.Code_TABLE_UNAVAILABLE)
	one.call(wirepb.MethodTableWatch, table, &wirepb.WatchRequest{})
	d.asked(table, 0, 0).answer(wirepb.Code_OK, seen(3, 0, 2))
	one.watched(wirepb.Code_OK)
	d.asked(table, 3, 2).answer(wirepb.Code_UNAVAILABLE, nil)
	d.asked(table, 3, 2).answer(wirepb.Code_OK, seen(3, 2, 1))
	if m := one.notice().GetWatched(); m.From != 2 || len(m.Items) != 1 {
		t.Errorf("after the trouble there is %v", m)
	}
	d.asked(table, 3, 3).answer(wirepb.Code_TABLE_GONE, nil)
	if m := one.notice().GetWatched(); m.From != 3 || !m.Over {
		t.Errorf("of a table that is gone there is %v", m)
	}
	// A client that switches to another table gets no update of the first, but each of its calls is answered.
	one.call(wirepb.MethodTableWatch, table+1, &wirepb.WatchRequest{})
	late := d.asked(table+1, 0, 0)
	one.call(wirepb.MethodTableWatch, table+2, &wirepb.WatchRequest{})
	d.asked(table+2, 0, 0).answer(wirepb.Code_OK, seen(1, 0, 1))
	one.watched(wirepb.Code_OK)
	late.answer(wirepb.Code_OK, seen(1, 0, 1))
	if r := one.next().GetReply(); r.GetId() != one.id-1 {
		t.Errorf("the first call is answered by %v", r)
	}
	d.asked(table+2, 1, 1)
}

// A spectator that does not read misses updates, but stays connected.
func TestWatchUnread(t *testing.T) {
	d := watching(t, func(c *Config) { c.MaxOutbound = 70_000 })
	one := d.client().login(9, 4)
	one.call(wirepb.MethodTableWatch, table, &wirepb.WatchRequest{})
	d.asked(table, 0, 0).answer(wirepb.Code_OK, seen(1, 0, 1))
	one.watched(wirepb.Code_OK)
	next := d.asked(table, 1, 1)
	big := seen(1, 1, 1)
	big.Watched.Items[0].GetView().Game = make([]byte, 40_000)
	next.answer(wirepb.Code_OK, big)
	d.asked(table, 1, 2).answer(wirepb.Code_OK, seen(1, 2, 1))
	if m := one.notice().GetWatched(); m.From != 2 {
		t.Errorf("told %v, want a gap", m.From)
	}
	if n := d.hub.Stats().Unseen; n != 1 {
		t.Errorf("%d times unseen, want 1", n)
	}
}

// Watch calls share the rate limit of attaches, because each sends a whole hand.
func TestWatchTooOften(t *testing.T) {
	d := watching(t, func(c *Config) {
		c.Attaches = limit.Rate{PerSecond: 1, Burst: 2}
		c.Now = func() time.Time { return time.Unix(1000, 0) }
	})
	one := d.client().login(9, 4)
	for n := range game.TableID(2) {
		one.call(wirepb.MethodTableWatch, table+n, &wirepb.WatchRequest{})
		d.asked(table+n, 0, 0).answer(wirepb.Code_OK, seen(1, 0, 1))
		one.watched(wirepb.Code_OK)
		d.asked(table+n, 1, 1)
	}
	one.call(wirepb.MethodTableWatch, table, &wirepb.WatchRequest{})
	one.reply(wirepb.Code_TOO_OFTEN)
}
