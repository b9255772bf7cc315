package session

import (
	"context"
	"maps"
	"math"
	"slices"
	"sync"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/gateway/session/imagepb"
	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/wire"
	"teahouse/pkg/wire/chat"
	"teahouse/pkg/wire/wirepb"
)

// spectators holds the spectators of all tables. The gateway polls each table once for all of its spectators, and serves later
// arrivals from the cached hand.
type spectators struct {
	mu     sync.Mutex // sessions' locks are taken under it
	tables map[game.TableID]*watchedTable
	heard  []watched // answers that Hub.show has not processed yet, one per table
	more   chan struct{}
}

type watchedTable struct {
	id      game.TableID       // the table id that the clients use
	table   game.TableID       // the table to poll; differs from id if a correspondence match has moved
	seen    *wirepb.WatchReply // the whole latest hand; nil = no answer yet
	turnAt  time.Time          // when the hand's latest Turn began for spectators; zero = unknown
	clients map[*session]bool
	first   []waiter // watch calls that wait for the table's answer to the first poll
	back    []viewer // spectators adopted in a hot restart, which also wait for the answer to the first poll
	asking  bool
	said    uint64   // the number of the last chat message that the table has sent, even if it is not cached any more
	players []uint64 // the players at the table, who get none of its spectator chat; written only by Hub.show
	signals watchedSignals
}

// current returns the cached hand, with the age of its turn brought up to date.
func (st *watchedTable) current(now time.Time) *wirepb.Watched {
	m := st.seen.Watched
	m.TurnAgeMs = 0
	if !st.turnAt.IsZero() {
		m.TurnAgeMs = uint32(min(now.Sub(st.turnAt).Milliseconds(), math.MaxUint32))
	}
	return m
}

// waiter is a client's table.watch call that has not been answered yet.
type waiter struct {
	s *session
	c *wirepb.Call
}

// watched is the outcome of polling a watched table.
type watched struct {
	stand *watchedTable
	whereabouts
}

func newSpectators() spectators {
	return spectators{tables: make(map[game.TableID]*watchedTable), more: make(chan struct{}, 1)}
}

// watch answers table.watch and table.unwatch.
func (h *Hub) watch(s *session, c *wirepb.Call) {
	id := game.TableID(c.Table)
	w := &h.spectators
	w.mu.Lock()
	w.leaveLocked(s)
	if c.Method == wirepb.MethodTableUnwatch {
		w.mu.Unlock()
		s.finishCall(c, 0, &linkpb.Response{})
		return
	}
	st := w.watchedTableLocked(id)
	st.clients[s] = true
	s.watches.Store(uint64(id))
	if st.seen == nil {
		st.first = append(st.first, waiter{s, c})
	} else {
		h.answerWatch(st, waiter{s, c})
	}
	w.mu.Unlock()
	h.askTable(st)
}

// answerWatch replies with the first page of the hand, and sends the other pages as notices. The caller holds the
// spectators' lock, so later updates follow them.
func (h *Hub) answerWatch(st *watchedTable, to waiter) {
	hand := st.current(h.cfg.Now())
	if st.seats(to.s) {
		hand = withoutChat(hand)
	}
	all := pages(hand)
	payload, err := proto.Marshal(&wirepb.WatchReply{Watched: all[0], DelayMs: st.seen.DelayMs})
	if err != nil {
		panic(err) // cannot happen: the data was decoded from protobuf
	}
	to.s.finishCall(to.c, 0, &linkpb.Response{Payload: payload})
	to.s.notePages(h.cfg.Now(), notices(all[1:]))
	h.showKept(st, to.s)
}

// viewer is a spectator that was adopted in a hot restart.
type viewer struct {
	s    *session
	seen *imagepb.Watching
}

// watching returns a spectator's position in the table that it watches, or nil if the client watches none.
func (h *Hub) watching(s *session) *imagepb.Watching {
	id := s.watches.Load()
	if id == 0 {
		return nil
	}
	h.spectators.mu.Lock()
	defer h.spectators.mu.Unlock()
	m := &imagepb.Watching{Table: id}
	if st := h.spectators.tables[game.TableID(id)]; st != nil && st.seen != nil {
		m.Hand, m.Items = st.seen.Watched.Hand, uint32(len(st.seen.Watched.Items))
	}
	return m
}

// watchOn resumes the updates for a spectator that was adopted in a hot restart.
func (h *Hub) watchOn(v viewer) {
	w := &h.spectators
	w.mu.Lock()
	st := w.watchedTableLocked(game.TableID(v.seen.Table))
	st.clients[v.s] = true
	v.s.watches.Store(v.seen.Table)
	if st.seen == nil {
		st.back = append(st.back, v)
	} else {
		h.catchUp(st, v)
	}
	w.mu.Unlock()
	h.askTable(st)
}

// returned applies the table's first answer to its adopted spectators. After any other error than TABLE_GONE they keep
// waiting, and the next sweep polls again.
func (h *Hub) returned(st *watchedTable, code wirepb.Code) {
	if code != wirepb.Code_OK && code != wirepb.Code_TABLE_GONE {
		return
	}
	for _, v := range st.back {
		switch {
		case !st.clients[v.s]:
		case st.seen != nil:
			h.catchUp(st, v)
		default: // the table is gone, and its last events were lost with a node
			h.spectators.leaveLocked(v.s)
			h.tellWatchers(st, []*session{v.s}, &wirepb.Watched{Table: uint64(st.id), Hand: v.seen.Hand, From: v.seen.Items, Over: true})
		}
	}
	st.back = nil
}

// catchUp sends a spectator the items that it has not seen. The caller holds the spectators' lock, so later updates follow them.
func (h *Hub) catchUp(st *watchedTable, v viewer) {
	all := st.current(h.cfg.Now())
	news := proto.CloneOf(all)
	if all.Hand == v.seen.Hand {
		from := min(int(v.seen.Items), len(all.Items))
		news = &wirepb.Watched{Table: all.Table, Hand: all.Hand, From: uint32(from), Items: all.Items[from:], Over: all.Over, TurnAgeMs: all.TurnAgeMs}
	}
	if len(news.Items) > 0 || news.Over {
		h.tellWatchers(st, []*session{v.s}, news)
	}
	h.showKept(st, v.s)
}

func (w *spectators) watchedTableLocked(id game.TableID) *watchedTable {
	st := w.tables[id]
	if st == nil {
		st = &watchedTable{id: id, table: id, clients: make(map[*session]bool)}
		w.tables[id] = st
	}
	return st
}

// noWatcher removes a closed or departed session from the spectators.
func (h *Hub) noWatcher(s *session) {
	if s.watches.Load() == 0 {
		return
	}
	h.spectators.mu.Lock()
	defer h.spectators.mu.Unlock()
	h.spectators.leaveLocked(s)
}

func (w *spectators) leaveLocked(s *session) {
	id := game.TableID(s.watches.Swap(0))
	st := w.tables[id]
	if st == nil {
		return
	}
	delete(st.clients, s)
	if len(st.clients) == 0 {
		delete(w.tables, id)
	}
}

// askTables polls the tables that have no poll in flight because the last one failed.
func (h *Hub) askTables() {
	h.spectators.mu.Lock()
	all := slices.Collect(maps.Values(h.spectators.tables))
	h.spectators.mu.Unlock()
	for _, st := range all {
		h.askTable(st)
	}
}

// askTable polls for the table's next update, unless a poll is in flight.
func (h *Hub) askTable(st *watchedTable) {
	w := &h.spectators
	w.mu.Lock()
	if st.asking || w.tables[st.id] != st || st.seen.GetWatched().GetOver() {
		w.mu.Unlock()
		return
	}
	st.asking = true
	table := st.table
	ask := &linkpb.Watch{Hand: st.seen.GetWatched().GetHand(), From: uint32(len(st.seen.GetWatched().GetItems())), Said: st.said, Release: max(1, st.signals.release)}
	w.mu.Unlock()
	payload, err := proto.Marshal(ask)
	if err != nil {
		panic(err) // cannot happen: the message holds only numbers
	}
	req := &linkpb.Request{Method: link.MethodWatch, Table: uint64(table), Payload: payload}
	h.up.Call(req, wirepb.Scope_TABLE, func(r *linkpb.Response) {
		h.locate(st.id, table, r, func(at whereabouts) { w.answered(watched{st, at}) })
	})
}

// answered queues an answer for show. It runs on the goroutine that reads the link, where slow work would delay game traffic.
func (w *spectators) answered(a watched) {
	w.mu.Lock()
	w.heard = append(w.heard, a)
	w.mu.Unlock()
	select {
	case w.more <- struct{}{}:
	default:
	}
}

// show delivers the tables' updates to spectators until ctx ends.
func (h *Hub) show(ctx context.Context) {
	w := &h.spectators
	for {
		select {
		case <-ctx.Done():
			return
		case <-w.more:
		}
		w.mu.Lock()
		answers := w.heard
		w.heard = nil
		w.mu.Unlock()
		for _, a := range answers {
			if a.answer == nil {
				h.follow(a.stand, a.whereabouts)
			} else {
				h.showOne(a.stand, a.answer)
			}
		}
	}
}

func (h *Hub) showOne(st *watchedTable, r *linkpb.Response) {
	answer := &linkpb.WatchAnswer{}
	if r.Code == wirepb.Code_OK && (proto.Unmarshal(r.Payload, answer) != nil || answer.Watched == nil) {
		r = refuse(wirepb.Code_INTERNAL, "the node sent a malformed view")
	}
	m := &wirepb.WatchReply{Watched: answer.Watched, DelayMs: answer.DelayMs}
	if m.Watched != nil {
		m.Watched.Table = uint64(st.id)
	}
	w := &h.spectators
	w.mu.Lock()
	st.asking = false
	if age := m.Watched.GetTurnAgeMs(); age > 0 {
		st.turnAt = h.cfg.Now().Add(-time.Duration(age) * time.Millisecond)
	} else if r.Code == wirepb.Code_OK {
		st.turnAt = time.Time{}
	}
	var signals []*wirepb.Signal
	if r.Code == wirepb.Code_OK {
		st.followChat(answer)
		signals = st.signals.follow(answer)
	}
	clients := slices.Collect(maps.Keys(st.clients))
	news := &wirepb.Watched{}
	if st.seen == nil {
		if r.Code == wirepb.Code_OK {
			st.seen = m
		} else {
			for _, s := range clients {
				if !slices.ContainsFunc(st.back, func(v viewer) bool { return v.s == s }) {
					w.leaveLocked(s)
				}
			}
		}
		for _, f := range st.first {
			if st.seen != nil {
				h.answerWatch(st, f)
			} else {
				f.s.finishCall(f.c, 0, r)
			}
		}
		st.first, signals = nil, nil
		h.returned(st, r.Code)
	} else {
		news = st.learn(r.Code, m)
	}
	if seen := st.seen.GetWatched(); seen.GetOver() { // no further poll could report a takedown
		seen.Said = nil
	}
	w.mu.Unlock()
	if hasNews(news) {
		h.tellWatchers(st, clients, news)
	}
	h.showSignals(st, clients, signals)
	if r.Code == wirepb.Code_OK { // poll again at once; after an error, the periodic Hub.sweep retries instead
		h.askTable(st)
	}
}

// learn applies an answer after the first to the cached hand, and returns the part that is new to the spectators.
func (st *watchedTable) learn(code wirepb.Code, m *wirepb.WatchReply) *wirepb.Watched {
	seen := st.seen.Watched
	if code == wirepb.Code_OK {
		seen.Said = append(seen.Said, m.Watched.Said...)
		seen.Said = seen.Said[max(0, len(seen.Said)-chat.CircleLines):]
	}
	switch news := m.Watched; {
	case code == wirepb.Code_TABLE_GONE: // the table's last events were lost in a node failure
		seen.Over = true
		return &wirepb.Watched{Table: seen.Table, Hand: seen.Hand, From: uint32(len(seen.Items)), Over: true}
	case code != wirepb.Code_OK:
	case news.Hand != seen.Hand:
		st.seen = proto.CloneOf(m)
		st.seen.Watched.Said = seen.Said // keep the chat from before this hand
		return news
	case int(news.From) == len(seen.Items):
		seen.Items, seen.Over = append(seen.Items, news.Items...), news.Over
		st.seen.Watched = wire.ThinWatched(seen, seen.Items)
		return news
	default: // the show is behind, as after a leader change, but its chat is not repeated
		return &wirepb.Watched{Table: seen.Table, Hand: seen.Hand, From: uint32(len(seen.Items)), Said: news.Said}
	}
	return &wirepb.Watched{}
}

func hasNews(m *wirepb.Watched) bool { return len(m.Items) > 0 || len(m.Said) > 0 || m.Over }

// tellWatchers sends an update to spectators. Those who sit at the table get it without the chat, and nothing if it has only chat.
func (h *Hub) tellWatchers(st *watchedTable, clients []*session, news *wirepb.Watched) {
	var seated, others []*session
	for _, s := range clients {
		if len(news.Said) > 0 && st.seats(s) {
			seated = append(seated, s)
		} else {
			others = append(others, s)
		}
	}
	h.sendUpdate(others, news)
	if rest := withoutChat(news); len(seated) > 0 && hasNews(rest) {
		h.sendUpdate(seated, rest)
	}
}

// sendUpdate skips a client that reads too slowly, so that the updates do not crowd out the events of that client's own table. The
// client sees the gap and asks again.
func (h *Hub) sendUpdate(clients []*session, news *wirepb.Watched) {
	all, now := notices(pages(news)), h.cfg.Now()
	for _, s := range clients {
		if s.behind(len(all[0])) {
			h.stats.watchersBehind.Add(1)
			continue
		}
		s.notePages(now, all)
	}
}

// behind reports whether the pending output, plus a notice whose size is more, would exceed half of MaxOutbound. A notice above
// usualPayload is not counted, because it gets extra room.
func (s *session) behind(more int) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	if more > usualPayload {
		more = 0
	}
	return s.out.size()+more > s.hub.cfg.MaxOutbound/2
}
