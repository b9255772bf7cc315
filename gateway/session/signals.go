package session

import (
	"math"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/gateway/relay"
	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/wire"
	"teahouse/pkg/wire/wirepb"
)

// Leaders sends to the leaders of tables, without a reply. Its methods neither block nor call the Hub, and do not keep the message.
type Leaders interface {
	// Signal reports whether the table has a leader whose link had room for the signal.
	Signal(*linkpb.Signal) bool
	SignalsMissed(*linkpb.SignalNotice)
}

// blockedSignals is the pending output from which a client whose socket is full gets no signals, because they would delay its events.
const blockedSignals = 8 << 10

// port is a session as the relay.Port of its signals. The caller holds the session's lock, and has called relayLocked.
type port struct{ *session }

func (p port) Position() relay.Position {
	return relay.Position{Session: p.id, Epoch: p.epoch.Load(), Table: p.stream.table, Event: p.stream.last}
}

func (p port) ToLeader(m *linkpb.Signal) bool { return p.hub.cfg.Leaders.Signal(m) }

func (p port) ToClient(m wire.Signal) bool {
	if !p.spareLocked() {
		return false
	}
	p.hub.stats.signalsOut.Add(1)
	return p.queueLocked(p.signals.now, math.MaxInt, func(buf []byte) ([]byte, error) { return p.framer.AppendSignal(buf, m), nil })
}

func (p port) Dropped(reason relay.Reason) { p.hub.stats.signalsDropped[reason].Add(1) }

// spareLocked reports whether the client's output has room for signals.
func (s *session) spareLocked() bool {
	room := s.hub.cfg.MaxOutbound / 2
	if s.out.blocked {
		room = min(room, blockedSignals)
	}
	return !s.out.closing && s.out.size() < room
}

// signals is a session's relay, with the time of the call that uses it.
type signals struct {
	*relay.Session
	now time.Time
}

// relayLocked returns the session's relay for use at this time, or nil if the client cannot have signals.
func (s *session) relayLocked(now time.Time) *relay.Session {
	if !s.takesSignals || s.state != open || s.out.closing {
		return nil
	}
	if s.signals == nil {
		s.signals = &signals{Session: new(relay.Session)}
	}
	s.signals.now = now
	return s.signals.Session
}

// signal handles a client's signal. It returns false if the client cannot have signals.
func (s *session) signal(m *wirepb.Signal, now time.Time) bool {
	s.mu.Lock()
	r := s.relayLocked(now)
	if r == nil {
		s.mu.Unlock()
		return false
	}
	defer s.unlock()
	s.heard = s.hub.moment(now)
	s.hub.stats.signalsIn.Add(1)
	if !r.Send(m, port{s}, s.hub.rates.Load().signals, now) && !s.visitor.Trusted() {
		s.byeLocked(wirepb.Code_TOO_OFTEN, "far too many signals", now)
	}
	s.reportSignalsLocked(r, now)
	return true
}

// Signal delivers a leader's signal to its listeners. It does not keep m.
func (h *Hub) Signal(m *linkpb.Signal) {
	now := h.cfg.Now()
	for l := range relay.Listeners(m) {
		s := h.session(l.Session)
		if s == nil {
			continue
		}
		s.mu.Lock()
		if r := s.relayLocked(now); r == nil || r.Receive(m, l, port{s}) {
			s.mu.Unlock()
		} else {
			s.unlock()
		}
	}
}

// SignalNotice delivers a leader's notice about a session's signals.
func (h *Hub) SignalNotice(n *linkpb.SignalNotice) {
	s := h.session(n.Session)
	if s == nil {
		return
	}
	s.mu.Lock()
	if r := s.relayLocked(h.cfg.Now()); r != nil {
		r.Notice(n, port{s})
	}
	s.mu.Unlock()
	s.tendSignals()
}

func (h *Hub) session(id uint64) *session {
	h.mu.RLock()
	defer h.mu.RUnlock()
	return h.sessions[id]
}

func (s *session) reportSignalsLocked(r *relay.Session, now time.Time) {
	client, leader := r.Report(now)
	for _, m := range client {
		s.sendLocked(&wirepb.Envelope{Body: &wirepb.Envelope_SignalsDropped{SignalsDropped: m}}, now)
	}
	for _, m := range leader {
		s.hub.cfg.Leaders.SignalsMissed(m)
	}
}

// tendSignals reports dropped signals, and asks the leader for missing ones once the client has room for them.
func (s *session) tendSignals() {
	s.mu.Lock()
	if s.caller == nil || s.signals == nil || s.out.closing {
		s.mu.Unlock()
		return
	}
	now := s.hub.cfg.Now()
	r := s.relayLocked(now)
	s.reportSignalsLocked(r, now)
	var ask *linkpb.SyncSignals
	if s.spareLocked() {
		ask = r.Ask(port{s})
	}
	table := s.stream.table
	s.unlock()
	if ask == nil {
		return
	}
	payload, _ := proto.Marshal(ask) // cannot fail: the message holds only numbers
	req := &linkpb.Request{Method: link.MethodSignals, Table: uint64(table), Session: s.id, Payload: payload}
	s.hub.up.Call(req, wirepb.Scope_TABLE, s.signalsSynced)
}

func (s *session) signalsSynced(response *linkpb.Response) {
	reply := new(linkpb.SyncSignalsReply)
	if response.Code != wirepb.Code_OK || proto.Unmarshal(response.Payload, reply) != nil {
		reply = nil
	}
	s.mu.Lock()
	r := s.relayLocked(s.hub.cfg.Now())
	goOn := r != nil && r.Synced(reply, port{s})
	s.unlock()
	if goOn {
		s.tendSignals()
	}
}

// signalsLed brings the signals of a session up to date if its table belongs to a group that has a new leader.
func (s *session) signalsLed(group game.GroupID) {
	s.mu.Lock()
	concerned := s.caller != nil && s.signals != nil && s.stream.of(group)
	if concerned {
		s.signals.Led()
	}
	s.mu.Unlock()
	if concerned {
		s.tendSignals()
	}
}
