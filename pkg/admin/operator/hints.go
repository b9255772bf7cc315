package operator

import (
	"fmt"
	"slices"
	"time"

	"teahouse/pkg/cluster/link/linkpb"
)

const (
	fullHintFor = 10 * time.Minute
	pongDueMS   = 5000 // a Ping unanswered for this long suggests that the client is not reading

	// An idle timeout shows as idleRepeats disconnects whose idle times are at least minIdleMS and differ by at most a tenth.
	idleRepeats = 3
	minIdleMS   = 400
)

func (c *Connections) addHint(hint string) {
	if hint != "" {
		c.Hints = append(c.Hints, hint)
	}
}

// fullHint reports a gateway that is or was full. A refused client has not logged in, so its refusal is in no player's history.
func fullHint(g *linkpb.GatewayConnections, now time.Time) string {
	if g.MaxClients > 0 && g.Clients >= g.MaxClients { // check the count too: behind a load balancer, a full gateway may refuse no client
		return fmt.Sprintf("%s is full: it has %d of %d connections", g.Gateway, g.Clients, g.MaxClients)
	}
	ago := max(0, now.Sub(time.UnixMilli(g.FullUnixMs)))
	if ago > fullHintFor {
		return ""
	}
	return fmt.Sprintf("%s was full %v ago and refused a client (%s); it now has %d of %d connections",
		g.Gateway, ago.Round(time.Second), g.FullDetail, g.Clients, g.MaxClients)
}

// notReadingHint recognizes a client that stops reading but gets too little data to fill the buffers.
func notReadingHint(recent []Connection) string {
	for _, c := range recent {
		if c.UnansweredMS-c.SilentMS >= pongDueMS {
			return fmt.Sprintf("the client kept sending to %s but answered no Ping for %ds: it has probably stopped reading", c.Gateway, c.UnansweredMS/1000)
		}
	}
	return ""
}

// idleTimeoutHint recognizes a proxy that closes quiet connections.
func idleTimeoutHint(recent []Connection) string {
	var idle []int64
	for _, c := range recent {
		if c.ClosedBy == "peer" && c.IdleMS >= minIdleMS {
			idle = append(idle, c.IdleMS)
		}
	}
	slices.Sort(idle)
	for ; len(idle) >= idleRepeats; idle = idle[1:] {
		if idle[idleRepeats-1]-idle[0] <= idle[0]/10 {
			return fmt.Sprintf("the peer closed several connections after %.1fs without traffic: check the idle timeout of the load balancer or proxy", float64(idle[0])/1000)
		}
	}
	return ""
}
