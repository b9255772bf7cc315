package upstream

import (
	"encoding/binary"
	"time"

	"teahouse/pkg/link/linkpb"
	"teahouse/pkg/wire/wirepb"
)

const (
	// replayFor is for how long an answer is given again. A finished hand never changes, but a link to it may be taken back.
	replayFor = time.Minute
	// replayBytes bounds what is kept, also of questions that were refused; the oldest go first.
	replayBytes = 16 << 20
	// answerBytes is what an answer takes beside its payload and its question.
	answerBytes = 512
)

// replays lets all who watch the same part of a finished hand share one answer, so that however many do, a node is asked once a minute.
type replays struct {
	known  map[string]*replayed
	order  []*replayed // as they were asked for
	bytes  int         // of all in order
	parked int         // who waits for an answer that another one has asked for
}

// replayed is an answer, or the wait for one.
type replayed struct {
	key    string
	asked  time.Time
	answer *linkpb.Response         // nil = not there yet
	others []func(*linkpb.Response) // wait for it
}

// shareReplay answers a call from what others have asked for, or lets it wait for that. It reports false if the call must go on.
func (d *Dispatcher) shareReplay(now time.Time, c *call) bool {
	p := &d.replays
	p.forget(now)
	// Whose hands they are the nodes decide, so nobody gets another player's answer. A link shows everybody the same.
	key := c.req.Method + string(c.req.Payload)
	if c.req.Method != wirepb.MethodArchiveShared {
		key = string(binary.BigEndian.AppendUint64(binary.BigEndian.AppendUint64([]byte(c.req.Method), c.req.Player), c.req.Family.GetNumber())) + string(c.req.Payload)
	}
	switch one := p.known[key]; {
	case one == nil:
		c.replay = &replayed{key: key, asked: now}
		if p.known == nil {
			p.known = map[string]*replayed{}
		}
		p.known[key], p.order = c.replay, append(p.order, c.replay)
		p.bytes += answerBytes + len(key) // a stranger decides how long a question is
		return false
	case one.answer != nil:
		d.finished = append(d.finished, finished{done: c.done, resp: one.answer})
	case p.parked >= d.open.maxParked:
		d.finished = append(d.finished, finished{done: c.done, resp: &linkpb.Response{Code: wirepb.Code_NOT_SENT, Detail: "too many requests are waiting for this hand"}})
		return true
	default:
		one.others = append(one.others, c.done)
		p.parked++
	}
	d.stats.Shared++
	return true
}

// forget drops what is too old, and what there is no room for. Whoever still waits is answered all the same: the call has its own hold.
func (p *replays) forget(now time.Time) {
	for len(p.order) > 0 && (p.bytes > replayBytes || now.Sub(p.order[0].asked) >= replayFor) {
		p.drop(p.order[0])
		p.bytes -= answerBytes + len(p.order[0].key)
		p.order[0] = nil
		p.order = p.order[1:]
	}
}

// drop takes an answer out of what is known; its place in the order stays.
func (p *replays) drop(one *replayed) {
	if p.known[one.key] != one {
		return
	}
	delete(p.known, one.key)
	if one.answer != nil {
		p.bytes -= len(one.answer.Payload)
	}
}

// answered returns whom else to answer when a call has ended.
func (p *replays) answered(c *call, r *linkpb.Response) (all []finished) {
	one := c.replay
	if one == nil {
		return nil
	}
	for _, done := range one.others {
		all = append(all, finished{done: done, resp: r})
	}
	p.parked -= len(one.others)
	one.others = nil
	if r.Code != wirepb.Code_OK {
		p.drop(one)
	} else if p.known[one.key] == one {
		one.answer = r
		p.bytes += len(r.Payload)
	}
	return all
}
