package shard

import (
	"math"
	"slices"
	"sync"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/node/relay"
	"teahouse/node/table"
	"teahouse/node/table/tablepb"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/versions"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// signalCost is the CPU time that a node takes to receive a signal, or to send one copy. Most of it is spent in the kernel and in TLS,
// where it cannot be measured by table.
const signalCost = 10 * time.Microsecond

// signals connects a leader to its relay. Signals take neither Shard.mu nor the mailbox, so they wait for no game and no commit.
type signals struct {
	tables map[game.TableID]bool // guarded by Shard.mu; those that the relay has, or gets with the next flush
	steps  bool                  // guarded by Shard.mu; Shard.output has a step

	// mu is taken after Shard.mu. It is held while a step and its pushes are sent, so no signal comes between them.
	mu    sync.Mutex
	relay *relay.Relay // nil = this replica does not lead
}

// use calls f with the relay, if there is one.
func (g *signals) use(f func(*relay.Relay)) {
	g.mu.Lock()
	defer g.mu.Unlock()
	if g.relay != nil {
		f(g.relay)
	}
}

// replace closes the relay and installs another, which may be nil.
func (g *signals) replace(next *relay.Relay) {
	g.mu.Lock()
	defer g.mu.Unlock()
	if g.relay != nil {
		g.relay.Close()
	}
	g.relay = next
}

// Signal relays a player's signal from a gateway through out. It does not block, and does not keep m.
func (s *Shard) Signal(gateway string, m *linkpb.Signal, out relay.Outlet) {
	now, frames := s.cfg.Now().Sub(s.started), 0
	s.signals.use(func(r *relay.Relay) { frames = 1 + r.Signal(gateway, m, now, out) })
	if s.cfg.Meter != nil && frames > 0 {
		s.cfg.Meter.Relayed(game.TableID(m.Table), time.Duration(frames)*signalCost)
	}
}

// SignalsMissed handles a gateway's report that a listener reads too slowly.
func (s *Shard) SignalsMissed(n *linkpb.SignalNotice) {
	s.signals.use(func(r *relay.Relay) { r.Missed(n, s.cfg.Outlet) })
}

// beginSignals starts the relay of a leadership term. The caller holds mu.
func (s *Shard) beginSignals(term uint64) {
	if s.cfg.Outlet != nil {
		s.signals.tables = make(map[game.TableID]bool)
		s.signals.replace(relay.New(s.cfg.Signals, term))
	}
}

// endSignals drops the relay when the leadership ends. The senders' gateways pass the kept signals to the next leader.
func (s *Shard) endSignals() {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.signals.tables = nil
	s.signals.replace(nil)
}

// stepSignals queues a table's audiences and listeners for the relay, after a command with these pushes. The caller holds mu.
func (s *Shard) stepSignals(t *table.Table, attach *tablepb.Attach, pushes []table.Push) {
	if s.signals.tables == nil || !s.cfg.allows(versions.Audiences) {
		return
	}
	var hand uint32
	var audiences []game.Audience
	_ = s.inspectLocked(t, func() error { hand, audiences = t.SignalAudiences(); return nil }) // a failure quarantines the table
	if audiences == nil && !s.signals.tables[t.ID()] {
		return
	}
	step := &relay.Step{Table: t.ID(), Hand: hand, Audiences: slices.Clone(audiences)}
	for l := range t.Listeners() {
		m := relay.Member{Gateway: l.Gateway, Session: l.Session, Seat: l.Seat, Event: l.Event, From: l.Event}
		m.Attaches = attach.GetSession() == l.Session && attach.GetGateway() == l.Gateway
		first := slices.IndexFunc(pushes, func(p table.Push) bool {
			return p.Kind == wirepb.Push_EVENT && p.Session == l.Session && p.Gateway == l.Gateway
		})
		if first >= 0 && !m.Attaches { // the pushes of an attach are older than the command
			m.From = pushes[first].Number
		}
		step.Members = append(step.Members, m)
	}
	if t.Correspondence() && len(step.Members) == 0 { // a match may sleep for days
		step.Audiences = nil
	}
	if step.Audiences == nil {
		delete(s.signals.tables, t.ID())
	} else {
		s.signals.tables[t.ID()] = true
	}
	s.signals.steps = true
	s.send(outgoing{step: step})
}

// handleSignals answers a session's request for the kept signals that it lacks. A new leader learns the table's audiences from it,
// unless a command comes first.
func (s *Shard) handleSignals(gateway string, req *linkpb.Request, reply func(*linkpb.Response)) error {
	var ask linkpb.SyncSignals
	if err := decode(req, &ask); err != nil {
		return err
	}
	id := game.TableID(req.GetTable())
	return refused(s.put(item{
		answer: func(r *table.Reply) { reply(response(r)) },
		after: func(*leadership) {
			s.loadSignals(id)
			err := refused(wirepb.Code_NOT_LEADER)
			s.signals.use(func(r *relay.Relay) { // under the lock, so that the signals that follow these also follow the reply
				var payload []byte
				if payload, err = proto.Marshal(r.Sync(gateway, id, req.GetSession(), &ask)); err == nil {
					reply(&linkpb.Response{Payload: payload})
				}
			})
			replyIfError(err, reply)
		},
	}))
}

// loadSignals gives the relay a table that has had no command in this term.
func (s *Shard) loadSignals(id game.TableID) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if t := s.state.Decoded(id); t != nil && !s.signals.tables[id] {
		s.stepSignals(t, nil, nil)
		s.flush()
	}
}

// releaseSignals lets spectators have the public signals that their show has reached, and returns the number of the release.
func (s *Shard) releaseSignals(id game.TableID, sh *show) (release uint64) {
	hand, until := sh.show.After(0, 0).Hand, sh.signalsUntil
	if hand != sh.openHand { // a hand that has ended is shown to its end
		until = math.MaxInt64
	}
	s.signals.use(func(r *relay.Relay) { release = r.Release(id, hand, until) })
	return release
}
