package ingress

import (
	"teahouse/node/relay"
	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/peer"
	"teahouse/pkg/game"
)

// Relayer is a Group whose tables have signals. Its methods must neither block nor keep their messages.
type Relayer interface {
	// Signal relays a signal from a gateway through out, which is valid during the call.
	Signal(gateway string, m *linkpb.Signal, out relay.Outlet)
	// SignalsMissed handles a gateway's report that a listener reads too slowly.
	SignalsMissed(*linkpb.SignalNotice)
}

// relayer returns the group of a table for a message from a gateway, or nil.
func (in *Ingress) relayer(c *link.Conn, table uint64) Relayer {
	if c.Peer().Role != peer.RoleGateway {
		return nil
	}
	r, _ := (*in.groups.Load())[game.TableID(table).Shard()].(Relayer)
	return r
}

func (in *Ingress) signal(c *link.Conn, m *linkpb.Signal) {
	if r := in.relayer(c, m.Table); r != nil {
		r.Signal(c.Peer().Name, m, outlet{in, c})
	}
}

func (in *Ingress) signalsMissed(c *link.Conn, m *linkpb.SignalNotice) {
	if r := in.relayer(c, m.Table); r != nil {
		r.SignalsMissed(m)
	}
}

// Outlet returns the way to the gateways for a relay.
func (in *Ingress) Outlet() relay.Outlet { return outlet{in: in} }

// outlet sends to both processes of a gateway during a hot restart, as Push does.
type outlet struct {
	in     *Ingress
	reader *link.Conn // the link whose signal is being handled; nil = none
}

func (o outlet) Signal(gateway string, m *linkpb.Signal) bool {
	links := o.in.linksOf(gateway)
	all := len(links) > 0
	for _, c := range links {
		if o.reader != nil {
			all = o.reader.Relay(c, m) == nil && all
		} else {
			all = c.SendSignal(m) == nil && all
		}
	}
	return all
}

func (o outlet) Notice(gateway string, m *linkpb.SignalNotice) {
	for _, c := range o.in.linksOf(gateway) {
		if err := c.SendSignalNotice(m); m.Dropped == nil { // only a report of dropped signals may be lost
			o.in.sent(c, err)
		}
	}
}
