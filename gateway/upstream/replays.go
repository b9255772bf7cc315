package upstream

import (
	"encoding/binary"
	"time"

	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/wire/wirepb"
)

const (
	// replayFor is how long an answer is cached. A finished hand never changes, but a share link to it may be revoked.
	replayFor = time.Minute
	// replayBytes limits the cache, including the keys of refused requests. The oldest entries are evicted first.
	replayBytes = 16 << 20
	// answerBytes is the overhead of an entry, beyond its payload and key.
	answerBytes = 512
)

// replays caches parts of finished hands, so that identical requests share one successful answer for up to replayFor.
type replays struct {
	known  map[string]*replayed
	order  []*replayed // oldest request first
	bytes  int         // total size of the cache's entries
	parked int         // callers that wait for another call's answer
}

// replayed is a cache entry, whose answer may still be pending.
type replayed struct {
	key    string
	asked  time.Time
	answer *linkpb.Response         // nil = the call is pending or has failed
	others []func(*linkpb.Response) // callers that wait for it
}

// shareReplay answers a call from the cache, or makes it wait for an identical call. It returns false if the call must be sent.
func (d *Dispatcher) shareReplay(now time.Time, c *call) bool {
	p := &d.replays
	p.forget(now)
	// The nodes decide which hands a player may see, so entries are per player and login. A share link is the same for all.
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
		p.bytes += answerBytes + len(key) // the client controls the length of the key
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

// forget evicts entries that are too old or exceed replayBytes. Waiting callers still get their answer, because the call in
// flight keeps a pointer to its entry.
func (p *replays) forget(now time.Time) {
	for len(p.order) > 0 && (p.bytes > replayBytes || now.Sub(p.order[0].asked) >= replayFor) {
		p.drop(p.order[0])
		p.bytes -= answerBytes + len(p.order[0].key)
		p.order[0] = nil
		p.order = p.order[1:]
	}
}

// drop removes an entry from known. It stays in order until forget reaches it.
func (p *replays) drop(one *replayed) {
	if p.known[one.key] != one {
		return
	}
	delete(p.known, one.key)
	if one.answer != nil {
		p.bytes -= len(one.answer.Payload)
	}
}

// answered stores the answer if c fills a cache entry, and returns the other callers that wait for it.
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
