// Package fleet is a gateway's one view of the other gateways. It has two sources, either of which may fail: the registry, and the
// nodes' answers to load reports. The newest word about a gateway counts. If both sources fail, the view keeps what it last heard,
// because this gateway's own network is then the likely fault.
//
// Only packages of the gateway import it.
package fleet

import (
	"cmp"
	"maps"
	"slices"
	"strconv"
	"sync"
	"time"

	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/registry"
)

// Keys of a gateway's entry.
const (
	Accepting   = "accepting"   // whether it takes new clients: "true", "false" or "standby". Package reach reads it too
	Fallback    = "fallback"    // "true" if it refuses clients only because another gateway seems better. For package reach
	Certificate = "certificate" // earliest expiry among its certificates for clients, in Unix seconds
)

const (
	// answerLifetime is how long a node's answer counts. One comes about every second.
	answerLifetime = 4 * time.Second
	// unheardAfter is how long the coordinator's leader must have omitted a gateway before its entry no longer counts. A suspect gateway
	// then accepts clients again, which a load balancer must notice before the omitted one diverts its own, after 5 s.
	unheardAfter = 2500 * time.Millisecond
	// goneAfter is how long the coordinator's leader must have omitted a gateway that the registry lacks too, before it is forgotten.
	// It covers a restart.
	goneAfter = 30 * time.Second
)

// View is safe for concurrent use. The zero value knows no gateway.
type View struct {
	mu     sync.Mutex
	own    map[string]string // this gateway's entry
	others map[string]*other
	nodes  map[string]answer
	leader answer // the last answer of the coordinator's leader

	inherited [][]byte // the token keys that a restore has brought back, from the last leader that knew them
}

// other is what is known about another gateway.
type other struct {
	entry  map[string]string // the newest from either source
	listed map[string]string // its entry in the registry; nil = it has none
	load   *linkpb.Load      // its last report that a node has passed on, or nil
	heard  time.Time         // when that arrived
}

type answer struct {
	*linkpb.LoadReply
	at time.Time
}

func (a answer) recent() bool { return time.Since(a.at) <= answerLifetime }

func (v *View) otherLocked(name string) *other {
	if v.others == nil {
		v.others = make(map[string]*other)
	}
	if v.others[name] == nil {
		v.others[name] = new(other)
	}
	return v.others[name]
}

// Complete takes in the registry's entries, and returns those of all known gateways. It implements reach.Config.Complete.
func (v *View) Complete(own map[string]string, listed []registry.Instance) (all []registry.Instance) {
	v.mu.Lock()
	defer v.mu.Unlock()
	v.own = own
	entries := make(map[string]map[string]string)
	for _, i := range listed {
		entries[i.Name] = i.Meta
		if o := v.otherLocked(i.Name); !maps.Equal(o.listed, i.Meta) {
			o.entry = i.Meta
		}
	}
	isolated := !slices.ContainsFunc(slices.Collect(maps.Values(v.nodes)), answer.recent)
	for name, o := range v.others {
		o.listed = entries[name]
		if o.listed == nil && v.leader.at.Sub(o.heard) > goneAfter {
			delete(v.others, name)
			continue
		}
		expected := o.listed == nil || o.load != nil // an entry in the registry may outlive the gateway's links
		unheard := expected && v.leader.at.Sub(o.heard) > unheardAfter
		mayBeBack := isolated && o.listed != nil // no node can report its return
		if !unheard || mayBeBack {               // a gateway that the leader does not hear can log no client in
			all = append(all, registry.Instance{Name: name, Meta: o.entry})
		}
	}
	return all
}

// Own returns this gateway's entry for its load report. The caller must not modify it.
func (v *View) Own() map[string]string {
	v.mu.Lock()
	defer v.mu.Unlock()
	return v.own
}

// Answered takes in a node's answer to a load report. leads means that the node leads the coordinator.
func (v *View) Answered(node string, leads bool, reply *linkpb.LoadReply) {
	v.mu.Lock()
	defer v.mu.Unlock()
	now := time.Now()
	if v.nodes == nil {
		v.nodes = make(map[string]answer)
	}
	maps.DeleteFunc(v.nodes, func(_ string, a answer) bool { return !a.recent() })
	v.nodes[node] = answer{reply, now}
	if leads {
		v.leader = v.nodes[node]
	}
	if leads && !reply.InheritedUnknown {
		v.inherited = reply.InheritedKeys
	}
	for _, g := range reply.Others {
		o := v.otherLocked(g.Gateway)
		o.load, o.heard = g.Load, now
		if entry := g.Load.GetEntry(); len(entry) > 0 {
			o.entry = entry
		}
	}
}

// ImpairedNodes returns the nodes that should be no player's home: all that have failed, and then the suspect ones with the latest
// faults, up to half of all nodes.
func (v *View) ImpairedNodes() (names []string) {
	v.mu.Lock()
	defer v.mu.Unlock()
	byRecovery := func(a, b string) int {
		return cmp.Or(cmp.Compare(v.nodes[a].RecoveredMs, v.nodes[b].RecoveredMs), cmp.Compare(a, b))
	}
	for _, node := range slices.SortedFunc(maps.Keys(v.nodes), byRecovery) {
		a := v.nodes[node]
		dispensable := a.RecoveredMs == 0 || len(names) < len(v.nodes)/2
		if a.Impaired && dispensable {
			names = append(names, node)
		}
	}
	return names
}

// Registered returns the other gateways in the registry, in order.
func (v *View) Registered() (names []string) {
	v.mu.Lock()
	defer v.mu.Unlock()
	for name, o := range v.others {
		if o.listed != nil {
			names = append(names, name)
		}
	}
	slices.Sort(names)
	return names
}

// ClockAhead returns how far this gateway's clock is ahead of the median node's, or 0 if no node has recently sent its time.
func (v *View) ClockAhead() time.Duration {
	v.mu.Lock()
	defer v.mu.Unlock()
	var offsets []time.Duration
	for _, a := range v.nodes {
		if a.recent() && a.NowUnixMs != 0 {
			offsets = append(offsets, a.at.Sub(time.UnixMilli(a.NowUnixMs)))
		}
	}
	if len(offsets) == 0 {
		return 0
	}
	slices.SortFunc(offsets, func(a, b time.Duration) int { return cmp.Compare(a.Abs(), b.Abs()) })
	return offsets[(len(offsets)-1)/2]
}

// Room returns how many clients the other gateways have room for. The coordinator's leader knows. Without its word, an entry says
// only whether there is room for one.
func (v *View) Room() int {
	v.mu.Lock()
	defer v.mu.Unlock()
	if v.leader.recent() {
		return int(v.leader.Room)
	}
	for _, o := range v.others {
		if o.listed[Accepting] == "true" {
			return 1
		}
	}
	return 0
}

// Logins returns the login counters of the gateways that the coordinator's leader hears and that are not drained. known is false if
// the leader has never answered.
func (v *View) Logins() (byGateway map[string]uint64, known bool) {
	v.mu.Lock()
	defer v.mu.Unlock()
	byGateway = make(map[string]uint64)
	for _, g := range v.leader.GetOthers() {
		if !g.Drained {
			byGateway[g.Gateway] = g.Load.GetLogins()
		}
	}
	return byGateway, v.leader.LoadReply != nil
}

// ExpiredAlone reports whether a certificate that ends at until has expired, and another gateway's has not. If all have expired, all must
// stay in service, or the CA could not validate a renewal. Gateways publish a time, so a shared certificate expires for all at once.
func ExpiredAlone(until time.Time, others []registry.Instance, now time.Time) bool {
	return now.After(until) && slices.ContainsFunc(others, func(p registry.Instance) bool {
		seconds, err := strconv.ParseInt(p.Meta[Certificate], 10, 64)
		return err == nil && now.Before(time.Unix(seconds, 0))
	})
}
