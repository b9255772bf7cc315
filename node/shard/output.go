package shard

import (
	"teahouse/node/relay"
	"teahouse/node/table"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
)

// maxOutput is how many messages of a long entry are sent together.
const maxOutput = 256

// outgoing is a reply, a push or a step for the relay. Those of one entry are sent in one burst after it is applied, so that they share a write on the link
// and a wake-up of the gateway.
type outgoing struct {
	reply  func(*table.Reply)
	answer *table.Reply

	table game.TableID
	push  table.Push

	step *relay.Step
}

// send queues a message. The caller holds mu, and calls flush before it unlocks.
func (s *Shard) send(o outgoing) {
	if s.output = append(s.output, o); len(s.output) >= maxOutput {
		s.flush()
	}
}

func (s *Shard) flush() {
	if s.signals.steps {
		s.signals.steps = false
		s.signals.mu.Lock()
		defer s.signals.mu.Unlock()
	}
	for _, o := range s.output {
		if o.step != nil {
			if r := s.signals.relay; r != nil {
				r.Step(*o.step, s.cfg.Outlet)
			}
			continue
		}
		if o.reply != nil {
			o.reply(o.answer)
			continue
		}
		p := &o.push
		s.pushed = linkpb.Push{
			Session: p.Session, Epoch: p.Epoch, Kind: p.Kind, Table: uint64(o.table), Number: p.Number, Payload: p.Payload, AgeMs: p.AgeMS,
		}
		s.cfg.Push(p.Gateway, &s.pushed)
	}
	s.pushed.Payload = nil
	clear(s.output)
	s.output = s.output[:0]
}
