package simulate

import (
	"fmt"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// correspondent is a player who comes online about once a day.
type correspondent struct {
	*player
	s      *season
	next   time.Duration           // time of the next visit
	joined int                     // number of queues joined
	tables map[uint64]game.TableID // by match: the table that the player has used last

	// State of the current visit.
	device *device         // the device on which the visit began
	todo   []*wirepb.Match // matches still to open
	listed bool
	moving int // moves without an answer
}

func newCorrespondent(s *season, index int) *correspondent {
	return &correspondent{player: &player{w: s.world, index: index}, s: s, tables: map[uint64]game.TableID{}, next: s.between(time.Minute, 6*time.Hour)}
}

func (p *correspondent) plays() bool { return p.s.results[p.id] < firstMatches+laterMatches }

// visit logs in on a fresh device, takes every turn that match.list shows, and goes offline.
func (p *correspondent) visit() {
	s := p.s
	s.visitor, p.device, p.listed = p, nil, false
	p.take()
	s.await(fmt.Sprintf("player %d has taken its turns", p.index), func() bool {
		alive := p.now == p.device && !p.now.dead // wait for a dead device's replacement, or it would log in during another player's visit
		return alive && p.listed && len(p.todo) == 0 && p.now.table == nil && p.moving == 0
	})
	d := p.now
	if d.conn != nil {
		d.abandon(0)
	}
	d.conn, d.dead = nil, true
	d.kill()
	p.next = s.now + s.between(12*time.Hour, 30*time.Hour)
	if s.hurried {
		p.next = s.now + s.between(4*time.Minute, 10*time.Minute)
	}
}

func (s *season) think(d *device) {
	switch p := s.visitor; {
	case p.device != d:
		p.device, p.todo, p.listed, p.moving = d, nil, false, 0
		p.join(d)
		d.thinkSoon()
	case d.table != nil:
		p.read(d)
	case len(p.todo) > 0:
		p.open(d)
	}
}

// join enters the queues that are new to the player, and then lists its matches.
func (p *correspondent) join(d *device) {
	if p.joined == p.s.queues {
		p.list(d)
		return
	}
	req := &wirepb.MatchJoinRequest{Key: uint64(p.index<<16 + p.joined), Queue: queueName(p.joined)}
	d.engine.Repeat("match.join", 0, encode(req), nil, func(err error) {
		if lostSession(err) {
			return
		}
		if err != nil {
			p.s.book.violate("player %d cannot join %s: %v", p.id, req.Queue, err)
		}
		p.joined++
		p.join(d)
	})
}

// lostSession reports whether a call has failed because a late copy of the login has ended its session. The player then starts over
// on another device.
func lostSession(err error) bool {
	code := game.CodeOf(err, wirepb.Code_OK)
	return code == wirepb.Code_SUPERSEDED || code == wirepb.Code_OUTCOME_UNKNOWN
}

func (p *correspondent) list(d *device) {
	list := &wirepb.MatchListReply{}
	d.engine.Repeat("match.list", 0, nil, list, func(err error) {
		if lostSession(err) {
			return
		}
		if err != nil {
			p.s.book.violate("player %d cannot list its matches: %v", p.id, err)
		}
		for _, m := range list.Matches {
			if m.YourTurn {
				p.s.listed(p.id, m)
				p.todo = append(p.todo, m)
			}
		}
		p.answerChallenges(d, list.Challenges)
		p.listed = true
	})
}

func (p *correspondent) open(d *device) {
	match := p.todo[0]
	remembered := p.s.hops[game.TableID(match.Table)]-p.s.hops[p.tables[match.Id]] < 4 // the coordinator can still resolve the old table ID
	if p.tables[match.Id] == 0 || !remembered || !p.s.chance(3) {                      // otherwise reuse the old ID, like a client that kept the match open
		p.tables[match.Id] = game.TableID(match.Table)
	}
	if p.todo = p.todo[1:]; p.moving > 0 {
		p.s.happened["switch with an open move"]++
	}
	d.seen, d.table = p.s.book.sits(d, game.TableID(match.Id)), d.engine.Use(p.tables[match.Id], d)
	d.thinkSoon()
}

// read receives events up to the open prompt, and answers or ignores it. It opens the next match without waiting for the reply.
func (p *correspondent) read(d *device) {
	s, table := p.s, d.table
	for {
		push, err := table.Receive()
		open := s.open[d.seen.t.id]
		if err != nil && open != nil {
			s.book.violate("player %d loses table %v: %v", p.id, table.ID(), err)
		}
		if err != nil || open == nil || open.player != p.id { // the deadline has just passed
			break
		}
		if push == nil {
			return
		}
		s.book.event(d, push)
		if promptOf(push) != open.prompt {
			continue
		}
		if open.forgotten = open.forgotten || !open.read && !s.hurried && s.chance(40); open.forgotten {
			table.Detach()
		} else {
			p.move(d, open.prompt)
		}
		open.read = true
		break
	}
	d.table = nil
	d.thinkSoon()
}

func (p *correspondent) move(d *device, prompt uint64) {
	req := &wirepb.MoveRequest{Prompt: prompt, Move: fmt.Append(nil, 1+p.s.rand.IntN(2))}
	try, id := d.seen.sends(req), d.table.ID()
	p.moving++
	d.table.Move(req, func(number uint64, answered bool, err error) {
		try.answered(number, answered, err)
		if p.moving--; answered && err != nil {
			p.s.book.violate("table %v refuses the move of player %d: %v", id, p.id, err)
		}
	})
}

// promptOf returns the prompt that a push opens or shows, or 0.
func promptOf(p *wirepb.Push) uint64 {
	view, event := &wirepb.TableView{}, &wirepb.TableEvent{}
	switch {
	case p.Kind == wirepb.Push_SNAPSHOT && proto.Unmarshal(p.Payload, view) == nil:
		return view.GetPrompt().GetNumber()
	case p.Kind == wirepb.Push_EVENT && proto.Unmarshal(p.Payload, event) == nil && event.GetPrompt() != nil:
		return p.Number
	}
	return 0
}
