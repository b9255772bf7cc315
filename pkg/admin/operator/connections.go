package operator

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"sync"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// Connections is what the gateways remember of a player.
type Connections struct {
	Recent []Connection `json:"recent"` // open ones first, then the last disconnects, newest first
	// Missing has a sentence for each gateway that did not answer, or one if none could be asked. Recent may then be incomplete.
	Missing []string `json:"missing,omitempty"`
	// Hints are sentences about likely causes.
	Hints []string `json:"hints,omitempty"`
}

// Connection has the fields of a line of the access log, and the counts of its signals.
type Connection struct {
	Closed       time.Time `json:"closed,omitzero"` // zero = open
	Gateway      string    `json:"gateway"`
	Client       string    `json:"client,omitempty"`
	Transport    string    `json:"transport"`
	DurationMS   int64     `json:"duration_ms"`
	BytesIn      uint64    `json:"bytes_in"`
	BytesOut     uint64    `json:"bytes_out"`
	Calls        uint64    `json:"calls"`
	ClosedBy     string    `json:"closed_by,omitempty"`
	Reason       string    `json:"reason,omitempty"`
	Detail       string    `json:"detail,omitempty"`
	SilentMS     int64     `json:"silent_ms"`
	IdleMS       int64     `json:"idle_ms"`
	UnansweredMS int64     `json:"unanswered_ms"`
	Partial      bool      `json:"partial,omitempty"`

	SignalsSent     uint64            `json:"signals_sent,omitempty"`
	SignalsReceived uint64            `json:"signals_received,omitempty"`
	SignalsDropped  map[string]uint64 `json:"signals_dropped,omitempty"` // of those sent, by reason
}

// maxRecent limits Connections.Recent.
const maxRecent = 10

// gatewayAnswers holds the replies by gateway name. During a hot restart, a gateway has one from each of its two processes.
type gatewayAnswers map[string][]*linkpb.GatewayConnections

// connections asks all gateways about a player. lastGateway, if not empty, is that of the player's newest login.
func (l *Links) connections(ctx context.Context, player game.PlayerID, lastGateway string) *Connections {
	answers, err := l.askGateways(ctx, player)
	if err != nil {
		return &Connections{Recent: []Connection{}, Missing: []string{"no gateway could be asked: " + err.Error()}}
	}
	if lastGateway != "" && answers[lastGateway] == nil {
		answers[lastGateway] = []*linkpb.GatewayConnections{{Failed: "stopped or unreachable"}}
	}
	return answers.summary(time.Now())
}

// askGateways asks through every node, since a gateway may be cut off from some. After the first reply it waits only hedgeAfter for the
// others, so that a slow node does not delay the operator.
func (l *Links) askGateways(ctx context.Context, player game.PlayerID) (gatewayAnswers, error) {
	ctx, cancel := context.WithTimeout(ctx, Timeout)
	defer cancel()
	var (
		asking  sync.WaitGroup
		mu      sync.Mutex
		answers gatewayAnswers // nil = no node has replied
		failure = errors.New("no node is known")
	)
	for node, addr := range l.Addresses() {
		asking.Go(func() {
			reply, err := l.listConnections(ctx, addr, player)
			mu.Lock()
			defer mu.Unlock()
			if err != nil {
				failure = fmt.Errorf("%s: %w", node, err)
				return
			}
			if answers == nil {
				answers = make(gatewayAnswers)
			}
			answers.merge(reply)
			if len(reply.Gateways) > 0 { // a node that has just started knows no gateways
				time.AfterFunc(hedgeAfter, cancel)
			}
		})
	}
	asking.Wait()
	if answers == nil {
		return nil, failure
	}
	return answers, nil
}

func (l *Links) listConnections(ctx context.Context, addr string, player game.PlayerID) (*linkpb.ListConnectionsReply, error) {
	payload, _ := proto.Marshal(&linkpb.ListConnections{Player: uint64(player)}) // cannot fail for one integer field
	r, _, err := l.call(ctx, addr, &linkpb.Request{Method: link.MethodConnections, Payload: payload})
	switch {
	case err != nil:
		return nil, err
	case r.Code != wirepb.Code_OK:
		return nil, Refusal{r.Code, r.Detail}
	}
	reply := new(linkpb.ListConnectionsReply)
	return reply, proto.Unmarshal(r.Payload, reply)
}

// merge keeps, for each gateway, the report of the node that reached most of its processes.
func (a gatewayAnswers) merge(reply *linkpb.ListConnectionsReply) {
	reported := make(gatewayAnswers)
	for _, g := range reply.Gateways {
		reported[g.Gateway] = append(reported[g.Gateway], g)
	}
	for name, processes := range reported {
		if a[name] == nil || countAnswered(processes) > countAnswered(a[name]) {
			a[name] = processes
		}
	}
}

func countAnswered(processes []*linkpb.GatewayConnections) (n int) {
	for _, p := range processes {
		if p.Failed == "" {
			n++
		}
	}
	return n
}

func (a gatewayAnswers) summary(now time.Time) *Connections {
	out := &Connections{Recent: []Connection{}}
	var closed []Connection
	for _, name := range slices.Sorted(maps.Keys(a)) {
		for _, g := range a[name] {
			if g.Failed != "" {
				out.Missing = append(out.Missing, name+" did not answer: "+g.Failed)
			}
			out.addHint(fullHint(g, now))
			for _, m := range g.Connections {
				if c := newConnection(name, m); c.Closed.IsZero() {
					out.Recent = append(out.Recent, c)
				} else {
					closed = append(closed, c)
				}
			}
		}
	}
	slices.SortStableFunc(closed, func(a, b Connection) int { return b.Closed.Compare(a.Closed) })
	out.Recent = append(out.Recent, closed...)
	out.Recent = out.Recent[:min(len(out.Recent), maxRecent)]
	out.addHint(notReadingHint(out.Recent))
	out.addHint(idleTimeoutHint(out.Recent))
	return out
}

func newConnection(gateway string, m *linkpb.ClientConnection) Connection {
	c := Connection{
		Gateway: gateway, Client: m.Client, Transport: m.Transport, DurationMS: m.DurationMs,
		BytesIn: m.BytesIn, BytesOut: m.BytesOut, Calls: m.Calls, Partial: m.Partial, ClosedBy: m.ClosedBy, Reason: m.Reason, Detail: m.Detail,
		SilentMS: m.SilentMs, IdleMS: m.IdleMs, UnansweredMS: m.UnansweredMs,
		SignalsSent: m.SignalsSent, SignalsReceived: m.SignalsReceived, SignalsDropped: m.SignalsDropped,
	}
	if m.ClosedUnixMs != 0 {
		c.Closed = time.UnixMilli(m.ClosedUnixMs).UTC()
	}
	return c
}
