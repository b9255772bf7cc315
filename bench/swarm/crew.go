package swarm

import (
	"context"
	"sync"

	"teahouse/pkg/game"
)

// crew owns the goroutines of the players.
type crew struct {
	start        func(*player)
	stopQueueing func()
	abort        func() // ends the open rounds too
	players      sync.WaitGroup
}

// newCrew returns an empty crew and its players' context, which crew.abort cancels.
func (s *Swarm) newCrew(ctx context.Context) (*crew, context.Context) {
	graced, abort := context.WithCancel(ctx)
	queueing, stopQueueing := context.WithCancel(graced)
	c := &crew{stopQueueing: stopQueueing, abort: abort}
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
	return c, graced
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
