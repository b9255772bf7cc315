package topic

import (
	"slices"
	"strings"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/wire/wirepb"
)

// maxAnswer limits the bytes of notices in one reply, so that game traffic does not queue behind them on the link.
const maxAnswer = 64 << 10

// gateway is a subscribed gateway process.
type gateway struct {
	run     uint64
	number  uint64                 // sequence number of its last Follow call (long poll)
	reply   func(*linkpb.Response) // answers the open long poll; nil = there is none
	topics  []string
	pending []*linkpb.Told
	bytes   int // total size of pending
}

func (g *gateway) follows(topic string) bool { return slices.Contains(g.topics, topic) }

// Accepted reports whether all gateways accept the session tokens of a key. A gateway that does not report its keys is ignored.
func (t *Topics) Accepted(key string) bool {
	t.mu.Lock()
	defer t.mu.Unlock()
	for _, g := range t.gateways {
		tells := slices.ContainsFunc(g.topics, func(topic string) bool { return strings.HasPrefix(topic, link.TopicKey) })
		if tells && !g.follows(link.TopicKey+key) {
			return false
		}
	}
	return true
}

// Follow handles a gateway's long poll. It is answered when there are notices, or when the gateway's next poll arrives.
func (t *Topics) Follow(from string, req *linkpb.Request, reply func(*linkpb.Response)) {
	m := new(linkpb.Follow)
	if err := proto.Unmarshal(req.Payload, m); err != nil {
		reply(&linkpb.Response{Code: wirepb.Code_BAD_REQUEST, Detail: "no Follow"})
		return
	}
	now := time.Now()
	t.mu.Lock()
	defer t.mu.Unlock()
	g := t.gateways[from]
	if m.Number == 1 && (g == nil || g.run != m.Run) {
		t.leaveLocked(from, now)
		g = &gateway{run: m.Run}
		t.gateways[from] = g
	}
	if g == nil || g.run != m.Run || g.number+1 != m.Number {
		t.leaveLocked(from, now)
		respond(reply, &linkpb.FollowReply{Anew: true})
		return
	}
	if g.reply != nil {
		respond(g.reply, &linkpb.FollowReply{})
	}
	g.number, g.reply, g.topics = m.Number, reply, m.Topics
	for _, f := range m.Followers {
		t.hearLocked(from, f, now)
	}
	g.answer()
}

// Unlinked handles the loss of the link to a gateway.
func (t *Topics) Unlinked(name string) {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.leaveLocked(name, time.Now())
}

// leaveLocked forgets a gateway. Its players count as offline unless a gateway reports them again within Config.Grace.
func (t *Topics) leaveLocked(name string, now time.Time) {
	g := t.gateways[name]
	if g == nil {
		return
	}
	delete(t.gateways, name)
	if g.reply != nil {
		respond(g.reply, &linkpb.FollowReply{Anew: true})
	}
	for id, p := range t.players {
		if p.gateway == name {
			t.goneLocked(id, p, now)
		}
	}
}

// postLocked queues a notice for a gateway.
func (t *Topics) postLocked(g *gateway, told *linkpb.Told) {
	g.pending = append(g.pending, told)
	g.bytes += size(told)
	if g.bytes > t.cfg.MaxPending {
		// The gateway has not polled for a long time. Its next poll now has the wrong number, which makes it subscribe again.
		t.dropped.Add(1)
		g.pending, g.bytes, g.number = nil, 0, 0
		return
	}
	g.answer()
}

func size(told *linkpb.Told) int { return len(told.Notice) + 10*len(told.Players) + 16 }

// answer answers the gateway's open long poll, if any notices are pending.
func (g *gateway) answer() {
	if g.reply == nil || len(g.pending) == 0 {
		return
	}
	n, bytes := 0, 0
	for n < len(g.pending) && (n == 0 || bytes+size(g.pending[n]) <= maxAnswer) {
		bytes += size(g.pending[n])
		n++
	}
	respond(g.reply, &linkpb.FollowReply{Told: g.pending[:n]})
	g.reply, g.pending, g.bytes = nil, slices.Clone(g.pending[n:]), g.bytes-bytes
}

func respond(reply func(*linkpb.Response), m proto.Message) {
	payload, err := proto.Marshal(m)
	if err != nil {
		reply(&linkpb.Response{Code: wirepb.Code_INTERNAL})
		return
	}
	reply(&linkpb.Response{Payload: payload})
}
