package dbmonitor

import (
	"context"
	"maps"
	"slices"
	"sync"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/node/runtime/service"
	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/wire/wirepb"
)

const (
	// askWithin limits the wait for a peer. readWithin is shorter, so that a peer whose database hangs still answers.
	askWithin, readWithin = 3 * time.Second, 2500 * time.Millisecond
	// sightingLasts is how long a peer's last beacon counts. A peer that cannot write sends none.
	sightingLasts = 2*roundEvery + askWithin
	// sightingKept is how long the last beacon of a silent peer is remembered. The peer may have left the cluster.
	sightingKept = time.Hour
	// maxQueries limits the peers' queries that wait for a read.
	maxQueries = 256
)

func (m *Monitor) newPoll() poll {
	m.mu.Lock()
	defer m.mu.Unlock()
	return poll{sent: &linkpb.Beacon{Value: m.beacon, First: m.first}, doubts: m.doubts, same: side{{m.cfg.Node, m.judge.trust}}}
}

// poll asks the other members whether they can read this node's beacon. Two nodes share a database if each reads the other's.
func (m *Monitor) poll(ctx context.Context, p poll, members []string) poll {
	peers := slices.DeleteFunc(members, func(name string) bool { return name == m.cfg.Node })
	cutOff := make(map[string]int64) // the last beacons of the peers that cannot reach their database
	for i, r := range m.ask(ctx, peers, p.sent) {
		peer, reply, last := peers[i], new(linkpb.BeaconReply), new(linkpb.Beacon)
		if r.GetCode() == wirepb.Code_UNAVAILABLE && proto.Unmarshal(r.Payload, last) == nil && last.Value != 0 {
			cutOff[peer] = last.Value
		}
		if r == nil || r.Code != wirepb.Code_OK || proto.Unmarshal(r.Payload, reply) != nil {
			p.silent++
			continue
		}
		p.count(peer, reply, reply.Seen && !m.misses(peer))
	}
	if len(cutOff) > 0 && p.same[0].trust == undecided {
		found, err := m.cfg.Store.InspectPrimary(ctx, m.inquiry(slices.Collect(maps.Keys(cutOff))...))
		for peer, last := range cutOff {
			p.missed = p.missed || err == nil && found.Beacons[peer] < last
		}
	}
	return p
}

// ask returns each peer's response, or nil.
func (m *Monitor) ask(ctx context.Context, peers []string, beacon *linkpb.Beacon) []*linkpb.Response {
	ctx, cancel := context.WithTimeout(ctx, askWithin)
	defer cancel()
	payload, _ := proto.Marshal(beacon) // cannot fail: it holds only numbers
	responses := make([]*linkpb.Response, len(peers))
	var asking sync.WaitGroup
	for i, peer := range peers {
		asking.Go(func() {
			r, err := m.cfg.Ask(ctx, peer, &linkpb.Request{Method: link.MethodBeacon, Payload: payload})
			if err == nil {
				responses[i] = r
			}
		})
	}
	asking.Wait()
	return responses
}

// misses reports whether this node's database lacks a peer's writes. The peer may still see this node's, on a writable replica.
func (m *Monitor) misses(peer string) bool {
	m.mu.Lock()
	defer m.mu.Unlock()
	s := m.sightings[peer]
	return !s.seen && time.Since(s.at) < sightingLasts
}

// Handle answers cluster.beacon. It does not block.
func (m *Monitor) Handle(query service.Call[linkpb.Beacon]) {
	select {
	case m.queries <- query:
	default:
		query.Reply(service.Refuse(wirepb.Code_BUSY, "too many beacons are waiting"))
	}
}

// answer reads the beacons of all waiting queries at once. The peers' rounds are aligned, so a node needs few reads for many peers.
func (m *Monitor) answer(ctx context.Context) {
	for {
		var batch []service.Call[linkpb.Beacon]
		select {
		case <-ctx.Done():
			return
		case query := <-m.queries:
			batch = append(batch, query)
		}
		for range len(m.queries) {
			batch = append(batch, <-m.queries)
		}
		var peers []string
		for _, query := range batch {
			peers = append(peers, query.From)
		}
		m.mu.Lock()
		record := m.record // a later one could name a stamp that is newer than the read
		m.mu.Unlock()
		reading, cancel := context.WithTimeout(ctx, readWithin)
		found, err := m.cfg.Store.InspectPrimary(reading, record.inquiry(peers...))
		cancel()
		for _, query := range batch {
			if err != nil {
				query.Reply(m.cannotRead())
				continue
			}
			query.Reply(service.OK(m.sight(query, found.Beacons[query.From], record.check(found, "") != nil)))
		}
	}
}

// cannotRead names the last beacon in the database that this node uses, so that a peer can still tell whether its own is a copy.
func (m *Monitor) cannotRead() *linkpb.Response {
	m.mu.Lock()
	defer m.mu.Unlock()
	r := service.Refuse(wirepb.Code_UNAVAILABLE, "this node cannot read its database")
	if m.verdict.reason == nil {
		r.Payload, _ = proto.Marshal(&linkpb.Beacon{Value: m.beacon}) // cannot fail
	}
	return r
}

func (m *Monitor) sight(query service.Call[linkpb.Beacon], held int64, isBehind bool) *linkpb.BeaconReply {
	m.mu.Lock()
	defer m.mu.Unlock()
	maps.DeleteFunc(m.sightings, func(_ string, s sighting) bool { return time.Since(s.at) > sightingKept })
	s := m.sightings[query.From].next(query.Body, held, time.Now())
	m.sightings[query.From] = s
	if isBehind { // this stops a peer on the same database, so a copy must not pass for one that lags
		return &linkpb.BeaconReply{Seen: held >= query.Body.Value, Behind: true}
	}
	return &linkpb.BeaconReply{Seen: s.seen, Confirmed: m.judge.trust == confirmed, Suspended: m.judge.trust == suspended}
}
