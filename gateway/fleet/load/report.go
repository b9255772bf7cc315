// Package load reports a gateway's load to the nodes, and carries out an operator's drain or rebalancing.
//
// The member list says whether the gateway is drained, so a drain survives any restart. The coordinator's leader answers each report
// with the room on the other gateways, which paces the drain. Without that leader no client could resume elsewhere, so none is moved.
// Only gateway/edge imports this package.
package load

import (
	"context"
	"math/rand/v2"
	"sync"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/gateway/upstream"
	"teahouse/gateway/upstream/route"
	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

const (
	// The pause between reports doubles from firstPause to reportEvery, so that the cluster soon knows a new process.
	firstPause, reportEvery = 50 * time.Millisecond, time.Second
	// Calls to nodes are counted in windows of this length. A report covers the current window and the previous one.
	window = 15 * time.Second
	// farewellWithin limits how long a shutdown waits for the nodes to confirm the last report.
	farewellWithin = 500 * time.Millisecond
	// maxAnswers limits the answers that wait for Report, one for each node. Further ones are dropped.
	maxAnswers = 1024
)

// Nodes is the gateway's access to the nodes. *upstream.Upstream implements it.
type Nodes interface {
	Routes() *route.Snapshot
	NodeStats() []upstream.NodeStats
	Probe(node string, req *linkpb.Request, done func(*linkpb.Response, error)) error
}

// Report periodically sends the gateway's load, which own returns, to every node until ctx ends. It calls advise with each answer, and
// says whether that comes from the coordinator's leader.
func Report(ctx context.Context, nodes Nodes, own func() *linkpb.Load, advise func(node string, leads bool, advice *linkpb.LoadReply)) {
	r := &reporter{nodes: nodes, answers: make(chan answer, maxAnswers), rotated: time.Now()}
	timer := time.NewTimer(0)
	defer timer.Stop()
	for pause := firstPause; ; {
		select {
		case <-ctx.Done():
			return
		case a := <-r.answers:
			advise(a.node, a.leads, a.advice)
		case <-timer.C:
			r.report(own())
			timer.Reset(pause*3/4 + rand.N(pause/2)) // a fixed period could always miss a node's periodic stalls
			pause = min(2*pause, reportEvery)
		}
	}
}

// Farewell sends every node one more report, and waits until they have it. A gateway without clients would otherwise exit before the next
// periodic one, and count as lost.
func Farewell(ctx context.Context, nodes Nodes, load *linkpb.Load) {
	payload, err := proto.Marshal(load)
	if err != nil {
		return
	}
	ctx, cancel := context.WithTimeout(ctx, farewellWithin)
	defer cancel()
	all, pending := nodes.NodeStats(), 0
	answered := make(chan struct{}, len(all))
	for _, s := range all {
		err := nodes.Probe(s.Node, &linkpb.Request{Method: link.MethodLoad, Payload: payload}, func(*linkpb.Response, error) { answered <- struct{}{} })
		if err == nil {
			pending++
		}
	}
	for range pending {
		select {
		case <-answered:
		case <-ctx.Done():
		}
	}
}

type answer struct {
	node   string
	leads  bool
	advice *linkpb.LoadReply
}

type reporter struct {
	nodes      Nodes
	answers    chan answer
	unanswered sync.Map // the names of the nodes that have a report in flight

	// owned by Report
	older, newer map[string]upstream.NodeStats // each node's counters at the start of the previous window and of this one
	rotated      time.Time
}

func (r *reporter) report(load *linkpb.Load) {
	stats := r.nodes.NodeStats()
	recent := r.recent(stats)
	leader := r.nodes.Routes().Leader(game.Coordinator).Node
	lacksNodes := leader == "" || len(load.Unlinked)+len(load.Unsteady) > 0
	for _, s := range stats {
		load.Nodes, load.WantsOthers = nil, lacksNodes || s.Node == leader
		if s.Node == leader {
			load.Nodes = recent
		}
		r.send(s.Node, load, s.Node == leader)
	}
}

// send reports to one node, unless it has yet to answer the previous report. After any failure the next report tries again.
func (r *reporter) send(node string, load *linkpb.Load, leads bool) {
	payload, err := proto.Marshal(load)
	if err != nil {
		return
	}
	if _, busy := r.unanswered.LoadOrStore(node, nil); busy {
		return
	}
	err = r.nodes.Probe(node, &linkpb.Request{Method: link.MethodLoad, Payload: payload}, func(resp *linkpb.Response, err error) {
		r.unanswered.Delete(node)
		advice := new(linkpb.LoadReply)
		if err != nil || resp.Code != wirepb.Code_OK || proto.Unmarshal(resp.Payload, advice) != nil {
			return
		}
		select {
		case r.answers <- answer{node, leads, advice}:
		default:
		}
	})
	if err != nil {
		r.unanswered.Delete(node)
	}
}

// recent returns what has been counted since the start of the previous window.
func (r *reporter) recent(stats []upstream.NodeStats) (calls []*linkpb.NodeCalls) {
	rotate := time.Since(r.rotated) >= window
	if rotate {
		r.rotated = time.Now()
	}
	older, newer := make(map[string]upstream.NodeStats), make(map[string]upstream.NodeStats)
	for _, s := range stats {
		base, next := r.older[s.Node], r.newer[s.Node]
		if s.Took.SumUS < next.Took.SumUS { // the node has left and returned, and is counted from zero
			base, next = upstream.NodeStats{}, upstream.NodeStats{}
		}
		if rotate {
			base, next = next, s
		}
		older[s.Node], newer[s.Node] = base, next
		took := s.Took.Since(base.Took)
		calls = append(calls, &linkpb.NodeCalls{
			Node: s.Node, Buckets: took.Counts[:], SumUs: took.SumUS, Errors: s.Errors - base.Errors, InFlight: uint32(s.InFlight),
		})
	}
	r.older, r.newer = older, newer
	return calls
}
