package systest

import (
	"sync"
	"sync/atomic"
	"syscall"
	"testing"
	"time"

	"teahouse/deploy/cluster"
	"teahouse/pkg/client"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// watcher is a spectator that checks that its stream has no gap.
type watcher struct {
	mu    sync.Mutex
	early []*wirepb.Watched // notices that arrived before the reply to table.watch
	began bool
	hand  uint32
	items []*wirepb.WatchedItem // items of the current hand
	wrong string
}

func (w *watcher) noticed(n *wirepb.Notice) {
	if m := n.GetWatched(); m != nil {
		w.mu.Lock()
		defer w.mu.Unlock()
		if !w.began {
			w.early = append(w.early, m)
			return
		}
		w.take(m)
	}
}

func (w *watcher) take(m *wirepb.Watched) {
	if m.Hand != w.hand {
		w.hand, w.items = m.Hand, nil
	}
	if int(m.From) != len(w.items) && w.wrong == "" {
		w.wrong = "a gap or a repetition"
	}
	w.items = append(w.items, m.Items...)
}

func (w *watcher) begin(m *wirepb.Watched) {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.began = true
	w.take(m)
	for _, m := range w.early {
		w.take(m)
	}
}

func (w *watcher) seen() (hand uint32, items int) {
	w.mu.Lock()
	defer w.mu.Unlock()
	return w.hand, len(w.items)
}

// TestWatch: a spectator's stream continues without a gap when the table's node is killed.
func TestWatch(t *testing.T) {
	slow(t)
	t.Parallel()
	c := start(t, cluster.Config{Nodes: 3, BotsAfter: time.Second, WatchDelay: time.Second})
	ctx, state := ready(t, c)
	player := join(t, state.Address, new(atomic.Int64))
	if _, err := player.Join(ctx, &wirepb.JoinRequest{Queue: "standard"}); err != nil {
		t.Fatal(err)
	}
	id, err := player.WaitMatched(ctx)
	if err != nil {
		t.Fatal(err)
	}
	table, err := player.Attach(ctx, id)
	if err != nil {
		t.Fatal(err)
	}
	if _, err := table.AutoPlay(ctx, true); err != nil {
		t.Fatal(err)
	}
	var w watcher
	guest, err := client.Dial(ctx, client.Config{Addr: state.Address, Hooks: client.Hooks{Noticed: w.noticed}})
	if err != nil {
		t.Fatal(err)
	}
	defer guest.Close()
	var answer wirepb.WatchReply
	if err := guest.Call(ctx, "table.watch", table.ID(), &wirepb.WatchRequest{}, &answer); err != nil {
		t.Fatal(err)
	}
	w.begin(answer.Watched)
	eventually(t, "a few moves to see", func() bool { _, n := w.seen(); return n >= 10 })
	if err := c.Kill(ctx, lossy{t, c, ""}.leads(uint32(table.ID().Shard())), syscall.SIGKILL); err != nil {
		t.Fatal(err)
	}
	hand, before := w.seen()
	eventually(t, "what follows the kill", func() bool { h, n := w.seen(); return h > hand || n >= before+10 })
	w.mu.Lock()
	defer w.mu.Unlock()
	if w.wrong != "" {
		t.Error(w.wrong)
	}
	if err := guest.Call(ctx, "table.watch", table.ID()+1<<20, &wirepb.WatchRequest{}, nil); game.CodeOf(err, wirepb.Code_OK) == wirepb.Code_OK {
		t.Error("a table that never was can be watched")
	}
}
