package traffic

import (
	"fmt"
	"math"
	"strings"

	"teahouse/node/coordinator/coordpb"
	"teahouse/node/runtime/service"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/wire/wirepb"
)

// drainAttempts limits how often a drain is decided again because the member list has changed meanwhile.
const drainAttempts = 5

// drain checks a request and puts it into the log. The entry names the member list on which the check was made, so of two
// concurrent drains the second is checked again with the first in force.
func (s *Service) drain(c service.Call[linkpb.DrainGateway], attempts int) {
	if !s.cfg.Leads() {
		c.Reply(&linkpb.Response{Code: wirepb.Code_NOT_LEADER})
		return
	}
	m, members := c.Body, s.cfg.Members()
	verdict := s.listed(members).decide(m)
	if m.DryRun || verdict.Code != wirepb.Code_OK {
		c.Reply(verdict)
		return
	}
	s.cfg.Propose(&coordpb.GatewayDrain{Name: m.Gateway, Undo: m.Undo, Forced: m.Force, Members: members.Number}, func(r *linkpb.Response) {
		switch {
		case r.Code == wirepb.Code_OK:
			c.Reply(verdict)
		case r.Code == wirepb.Code_BUSY && attempts > 1:
			s.drain(c, attempts-1)
		case r.Code == wirepb.Code_BAD_REQUEST:
			c.Reply(service.Refuse(r.Code, "too many gateways are drained; undrain those that no longer exist"))
		default:
			c.Reply(r)
		}
	})
}

// fleet lists the gateways that are linked or drained, and for an operator also the lost ones.
type fleet []*linkpb.GatewayLoad

func (f fleet) find(name string) *linkpb.GatewayLoad {
	for _, g := range f {
		if g.Gateway == name {
			return g
		}
	}
	return nil
}

// headroom is the capacity that the other gateways have for the clients of one gateway.
type headroom struct {
	free, waiting int64    // totals over the gateways that take new clients
	drains        int64    // drained gateways that still have clients
	reserved      int64    // the clients of the gateways that drains counts
	excluded      []string // the gateways that take no new clients, each with the reason
}

func (f fleet) without(name string) (h headroom) {
	for _, g := range f {
		clients := int64(g.Load.GetClients())
		switch {
		case g.Gateway == name:
		case g.Drained:
			h.drains += min(1, clients)
			h.reserved += clients
			h.excluded = append(h.excluded, fmt.Sprintf("%s: drained, with %s left", g.Gateway, clientCount(g.Load.GetClients())))
		case g.Load == nil:
			h.excluded = append(h.excluded, g.Gateway+": no load report")
		case g.Load.Refusal != "":
			h.excluded = append(h.excluded, g.Gateway+": "+g.Load.Refusal)
		default:
			h.free += max(0, int64(g.Load.Limit)-clients)
			h.waiting += int64(g.Load.Waiting)
		}
	}
	return h
}

// decide checks a drain request. It returns a refusal, or the response to send once the change is committed.
func (f fleet) decide(m *linkpb.DrainGateway) *linkpb.Response {
	g := f.find(m.Gateway)
	if g == nil {
		return service.Refuse(wirepb.Code_NOT_FOUND, "gateway %.64q is stopped or does not exist; admin gateway list shows the others", m.Gateway)
	}
	others := f.without(m.Gateway)
	reply := &linkpb.DrainGatewayReply{Clients: max(g.Load.GetClients(), g.LastClients), Room: clamp(others.free - others.reserved)}
	refuse := func(why string) *linkpb.Response {
		return service.Refuse(wirepb.Code_UNAVAILABLE, "%s", strings.Join(append([]string{why}, others.excluded...), "; "))
	}
	repeated := g.Drained && !m.DryRun
	switch {
	case m.Undo, m.Force:
	case repeated && g.Forced:
		return service.Refuse(wirepb.Code_BAD_REQUEST, "%s is already drained with --force; repeat --force to keep that, or undrain it first", m.Gateway)
	case repeated:
	case g.Load == nil && !g.Lost: // a lost gateway learns of the drain from any node that it reaches
		return refuse(m.Gateway + " does not report its load: it is down or starting")
	case others.free == 0:
		return refuse("no gateway other than " + m.Gateway + " takes new clients")
	case reply.Room < reply.Clients:
		return refuse(fmt.Sprintf("%s has %s, and the other gateways have room for %d", m.Gateway, clientCount(reply.Clients), reply.Room))
	}
	return service.OK(reply)
}

// advice answers a gateway's load report. Draining gateways each get an equal share, rounded up, of the others' free capacity.
func (f fleet) advice(name string) *linkpb.LoadReply {
	others := f.without(name)
	share := (others.free + others.drains) / (1 + others.drains)
	return &linkpb.LoadReply{Drained: f.find(name).GetDrained(), Room: clamp(share), Waiting: clamp(others.waiting)}
}

func clamp(n int64) uint32 { return uint32(min(max(0, n), math.MaxInt32)) }

func clientCount(n uint32) string {
	if n == 1 {
		return "1 client"
	}
	return fmt.Sprintf("%d clients", n)
}
