package transport

import (
	"sync"
	"time"

	"teahouse/pkg/base/phase"
)

// A beat is one request that carries the heartbeats of all groups that a server leads and a peer follows. The peer answers it
// without waiting for any group. Beats also measure the round trip.

// maxClaims limits the groups of one beat. Further ones send their own heartbeats.
const maxClaims = 1 << 12

// BeatEvery returns the time between two beats, given Config.Timeout.
func BeatEvery(timeout time.Duration) time.Duration { return timeout / 5 }

// Claim says that the sender of a beat leads a group.
type Claim struct {
	Group uint32
	Term  uint64
}

// Progress is a replica's answer to a Claim.
type Progress struct {
	Follows   bool // it has taken the claim as a heartbeat; otherwise the other fields are 0
	LastIndex uint64
	Commit    uint64 // the leader's commit index, as far as the replica knows it
}

// claimant is a call of Beat.
type claimant struct {
	Claim
	valid  func() bool
	answer chan Progress // capacity 1
}

// beats holds the claims for the next beat on a link.
type beats struct {
	mu      sync.Mutex
	ended   bool
	waiting []claimant
}

func (b *beats) join(c claimant) bool {
	b.mu.Lock()
	defer b.mu.Unlock()
	if b.ended || len(b.waiting) >= maxClaims {
		return false
	}
	b.waiting = append(b.waiting, c)
	return true
}

// take returns the waiting claims, which the caller must answer. After the last call, no claim can join.
func (b *beats) take(last bool) []claimant {
	b.mu.Lock()
	defer b.mu.Unlock()
	taken := b.waiting
	b.waiting, b.ended = nil, last
	return taken
}

// Beat waits for the next beat, which carries the claim if valid then returns true. Unless the result has Follows set, the caller
// must send the group's own Heartbeat. Beat does not dial.
func (p *Peer) Beat(claim Claim, valid func() bool, cancel <-chan struct{}) Progress {
	c := claimant{claim, valid, make(chan Progress, 1)}
	var unsent <-chan time.Time
	l, _ := p.links()
	if l == nil || l.version < beatVersion || !l.beats.join(c) {
		unsent = phase.Next(BeatEvery(p.net.timeout))
	}
	select {
	case answer := <-c.answer:
		return answer
	case <-unsent:
	case <-cancel:
	}
	return Progress{}
}

// beat sends beats as long as the link lasts. Every second one is sent even without claims, and measures the round trip. The others
// take the bulk link if that is idle, so that idle groups test both links.
func (p *Peer) beat(bulk *link) {
	defer func() {
		for _, c := range bulk.beats.take(true) {
			c.answer <- Progress{}
		}
	}()
	every := BeatEvery(p.net.timeout)
	var measured time.Time
	for {
		period := time.Now().Truncate(2 * every)
		claimants := bulk.beats.take(false)
		switch {
		case !period.Equal(measured):
			measured = period
			p.measure(func() error { return p.sendBeat(p.quickest(bulk), claimants) })
		case len(claimants) == 0:
		case bulk.idle():
			_ = p.sendBeat(bulk, claimants) // the claimants learn of an error
		default:
			_ = p.sendBeat(p.quickest(bulk), claimants)
		}
		select {
		case <-phase.Next(every):
		case <-bulk.done:
			return
		}
	}
}

// sendBeat sends the valid claims, or else a ping, and answers all claimants.
func (p *Peer) sendBeat(l *link, claimants []claimant) error {
	var claims beatMsg
	sent := claimants[:0]
	for _, c := range claimants {
		if c.valid() {
			claims, sent = append(claims, c.Claim), append(sent, c)
		} else {
			c.answer <- Progress{}
		}
	}
	if len(sent) == 0 {
		return l.call(kindPing, 0, emptyMsg{}, emptyMsg{}, nil, nil)
	}
	p.net.counters.heartbeats.Add(1)
	answers := make(beatReply, len(sent))
	err := l.call(kindBeat, 0, &claims, answers, nil, nil)
	if err != nil {
		clear(answers)
	}
	for i, c := range sent {
		c.answer <- answers[i]
	}
	return err
}

// measure records how long a call takes as a round trip, unless this process was paused meanwhile.
func (p *Peer) measure(call func() error) {
	began, late := time.Now(), p.net.clock.late.Load()
	err := call()
	took := time.Since(began)
	gone := err != nil && took < p.net.timeout // that says nothing about the network
	if took > 0 && !gone && late == p.net.clock.late.Load() {
		p.roundTrips.add(took)
	}
}

// onBeat answers a beat. It runs on the reader of an incoming connection.
func (n *Transport) onBeat(c *conn, f frame) error {
	var claims beatMsg
	if err := decodeBody(f.body, &claims); err != nil {
		return err
	}
	answers := make(beatReply, len(claims))
	for i, claim := range claims {
		answers[i] = n.handler.Beat(claim.Group, c.appendRequest(claim.Term))
	}
	return c.reply(f, answers, nil)
}
