package transport

import (
	"time"

	"teahouse/pkg/base/phase"
)

// A beat is the periodic ping from one server to another. It names the groups that the sender leads and the receiver follows, and it
// measures the round trip. The receiver answers without waiting for any group. Beats feed the detection of failures; raft never sees them.

// maxClaims limits the groups of one beat.
const maxClaims = 1 << 16

// BeatEvery returns the time between two beats, given Config.Timeout.
func BeatEvery(timeout time.Duration) time.Duration { return timeout / 5 }

// Claim says that the sender of a beat leads a group.
type Claim struct {
	Group uint32
	Term  uint64
}

// Progress is a replica's answer to a Claim.
type Progress struct {
	Follows   bool // the replica runs, and is in the claim's term; otherwise the other fields are 0
	LastIndex uint64
	Commit    uint64 // the leader's commit index, as far as the replica knows it
}

// Ask sends one claim now, and returns the answer.
func (p *Peer) Ask(claim Claim, within time.Duration, cancel <-chan struct{}) (Progress, error) {
	answers := make(beatReply, 1)
	err := p.call(kindBeat, 0, &beatMsg{claim}, answers, within, cancel)
	return answers[0], err
}

// beat sends beats as long as the link lasts. Every second one is sent even without claims, and measures the round trip. The others
// take the bulk link if that is idle, so that idle groups test both links.
func (p *Peer) beat(bulk *link) {
	every := BeatEvery(p.net.timeout)
	var measured time.Time
	for {
		period := time.Now().Truncate(2 * every)
		claims := p.net.handler.Claims(p.id)
		switch {
		case !period.Equal(measured):
			measured = period
			p.measure(func() error { return p.sendBeat(p.quickest(bulk), claims) })
		case len(claims) == 0:
		case bulk.idle():
			_ = p.sendBeat(bulk, claims) // Handler.Answered learns of an error
		default:
			_ = p.sendBeat(p.quickest(bulk), claims)
		}
		select {
		case <-phase.Next(every):
		case <-bulk.done:
			return
		}
	}
}

// sendBeat sends the claims, or a plain ping if there are none, and reports the answer to each.
func (p *Peer) sendBeat(l *link, claims beatMsg) error {
	if len(claims) == 0 {
		return l.call(kindPing, 0, emptyMsg{}, emptyMsg{}, nil, nil)
	}
	p.net.counters.heartbeats.Add(1)
	answers := make(beatReply, len(claims))
	err := l.call(kindBeat, 0, &claims, answers, nil, nil)
	if err != nil {
		clear(answers)
	}
	for i, claim := range claims {
		p.net.handler.Answered(p.id, claim, answers[i])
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
		answers[i] = n.handler.Claimed(claim)
	}
	return c.reply(f, answers, nil)
}
