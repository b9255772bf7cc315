package swarm

import (
	"container/list"
	"context"
	"sync"

	"teahouse/pkg/game"
)

// Resize sets the number of players that the swarm should have, up to Config.MaxPlayers, and returns at once. Missing players log in.
// Surplus ones log out: at once if they are in a queue, and otherwise after their round. Call it during steady play.
func (s *Swarm) Resize(players int) {
	players = max(0, min(players, len(s.players)))
	c := &s.crew
	c.mu.Lock()
	defer c.mu.Unlock()
	for ; c.wanted < players; c.wanted++ {
		s.players[c.wanted].lane.wanted++
	}
	for ; c.wanted > players; c.wanted-- {
		s.players[c.wanted-1].lane.wanted--
	}
	for _, l := range s.lanes {
		l.recallLocked()
	}
	c.signal()
}

// Shed makes the surplus players that Resize has left at tables resign, by whole tables and within a think time. The audit skips those
// rounds, and the summary says so.
func (s *Swarm) Shed() {
	s.crew.mu.Lock()
	defer s.crew.mu.Unlock()
	surplus := make(map[*lane]int)
	for _, l := range s.lanes {
		surplus[l] = l.surplusLocked()
	}
	tables := make(map[game.TableID][]*player)
	for _, p := range s.players {
		switch seat := p.seat.Load(); {
		case seat == nil:
		case seat.shed.Load():
			surplus[p.lane]--
		default:
			tables[seat.id()] = append(tables[seat.id()], p)
		}
	}
	for id, players := range tables {
		if surplus[players[0].lane] <= 0 {
			continue
		}
		for _, p := range players {
			if seat := p.seat.Load(); seat != nil && seat.id() == id {
				surplus[p.lane]--
				seat.shed.Store(true)
				p.parking.wake()
			}
		}
	}
}

// crew keeps the number of players at the wanted one, and owns their goroutines.
type crew struct {
	// set by muster
	start        func(*player)
	stopQueueing func()
	abort        func() // ends the open rounds too
	players      sync.WaitGroup

	changed chan struct{} // signalled when another player may have to log in

	mu     sync.Mutex // also guards each lane's headcount
	wanted int
}

// headcount is a lane's part of the crew.
type headcount struct {
	wanted   int
	active   int       // players that are logging in, waiting or playing
	recalled int       // those of them that are giving up their tickets
	idle     []*player // players that are logged out; the last one comes first
	queued   list.List // for each player with a ticket, oldest first: the context.CancelFunc that ends its wait
}

func (h *headcount) surplusLocked() int { return h.active - h.recalled - h.wanted }

// recallLocked takes surplus players out of the queue, the newest first.
func (h *headcount) recallLocked() {
	for h.surplusLocked() > 0 && h.queued.Len() > 0 {
		newest := h.queued.Back()
		h.queued.Remove(newest).(context.CancelFunc)()
		newest.Value = nil
		h.recalled++
	}
}

// muster prepares the crew, and returns its players' context, which crew.abort cancels.
func (s *Swarm) muster(ctx context.Context) context.Context {
	graced, abort := context.WithCancel(ctx)
	queueing, stopQueueing := context.WithCancel(graced)
	c := &s.crew
	c.stopQueueing, c.abort = stopQueueing, abort
	c.start = func(p *player) {
		c.players.Add(1)
		p.parking.resume = func() {
			if p.run(graced, queueing) {
				c.players.Done()
			}
		}
		go p.parking.resume()
	}
	context.AfterFunc(graced, s.wakeAll)
	return graced
}

func (c *crew) signal() {
	select {
	case c.changed <- struct{}{}:
	default:
	}
}

// missing waits until a player is missing, and returns the one who must log in; nil = ctx has ended.
func (s *Swarm) missing(ctx context.Context) *player {
	for ctx.Err() == nil {
		if p := s.hire(); p != nil {
			return p
		}
		select {
		case <-s.crew.changed:
		case <-ctx.Done():
		}
	}
	return nil
}

// hire takes an idle player of the lane that has the smallest share of its wanted players; nil = none is missing.
func (s *Swarm) hire() *player {
	s.crew.mu.Lock()
	defer s.crew.mu.Unlock()
	var short *lane
	for _, l := range s.lanes {
		if l.active < l.wanted && len(l.idle) > 0 && (short == nil || l.active*short.wanted < short.active*l.wanted) {
			short = l
		}
	}
	if short == nil {
		return nil
	}
	last := len(short.idle) - 1
	p := short.idle[last]
	short.idle = short.idle[:last]
	short.active++
	return p
}

// inLine returns a context for a player's wait in the queue, which Resize may cancel. Call done when the ticket has ended.
func (c *crew) inLine(ctx context.Context, l *lane) (_ context.Context, done func()) {
	ctx, cancel := context.WithCancel(ctx)
	c.mu.Lock()
	defer c.mu.Unlock()
	place := l.queued.PushBack(cancel)
	l.recallLocked()
	return ctx, func() {
		cancel()
		c.mu.Lock()
		defer c.mu.Unlock()
		if l.queued.Remove(place) == nil {
			l.recalled--
		}
	}
}

// crowded reports whether a lane has more players than are wanted.
func (c *crew) crowded(l *lane) bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	return l.surplusLocked() > 0
}

// dismiss logs out a player who is between rounds if its lane has too many, and reports whether it did. After true, the calling
// goroutine must not touch the player.
func (c *crew) dismiss(p *player) bool {
	c.mu.Lock()
	if p.lane.surplusLocked() <= 0 {
		c.mu.Unlock()
		return false
	}
	p.lane.active--
	c.mu.Unlock()
	p.logOut()
	c.mu.Lock()
	defer c.mu.Unlock()
	p.lane.idle = append(p.lane.idle, p)
	c.signal()
	return true
}

func (c *crew) size() int {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.wanted
}

func (s *Swarm) wakeAll() {
	for _, p := range s.players {
		p.parking.wake()
	}
}

// roster holds the players that have logged in. The zero value is empty.
type roster struct {
	mu   sync.RWMutex
	byID map[game.PlayerID]*player
}

func (r *roster) add(p *player) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.byID == nil {
		r.byID = make(map[game.PlayerID]*player)
	}
	r.byID[p.id] = p
}

// get returns nil for a player that is not of this swarm.
func (r *roster) get(id game.PlayerID) *player {
	r.mu.RLock()
	defer r.mu.RUnlock()
	return r.byID[id]
}
