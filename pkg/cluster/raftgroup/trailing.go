package raftgroup

import (
	"maps"
	"slices"
	"sync"

	"teahouse/pkg/cluster/raftgroup/raftstore"

	"github.com/hashicorp/raft"
)

// trailingLog is a log whose compaction spares the entries that a follower still needs. Otherwise the entries after a snapshot
// could be gone by the time a slow network has delivered it, and the follower would get one snapshot after another. A follower
// that lacks more than Config.TrailingBytes still gets a snapshot.
type trailingLog struct {
	*raftstore.Log
	g *Group

	needing sync.Mutex
	needs   map[ServerID]need
}

// need is the oldest entry that the leader of a term has to read for a follower.
type need struct{ term, index uint64 }

func (l *trailingLog) keep(id ServerID, n need) {
	l.needing.Lock()
	defer l.needing.Unlock()
	l.needs[id] = n
}

// release stops keeping entries for a follower to which a request has failed.
func (l *trailingLog) release(id ServerID) {
	l.needing.Lock()
	defer l.needing.Unlock()
	delete(l.needs, id)
}

// needed returns the oldest index that each connected follower needs, highest first. It is empty unless this replica leads, so it
// can hold back only compaction: a leader never truncates the end of its log.
func (l *trailingLog) needed() (indexes []uint64) {
	l.needing.Lock()
	defer l.needing.Unlock()
	maps.DeleteFunc(l.needs, func(id ServerID, n need) bool {
		_, member := l.g.member(id)
		s := l.g.State()
		return !member || !s.Leading || s.Term != n.term || !l.g.host.net.Peer(id).Connected()
	})
	for _, n := range l.needs {
		indexes = append(indexes, max(n.index, 1))
	}
	slices.Sort(indexes)
	slices.Reverse(indexes)
	return indexes
}

func (l *trailingLog) DeleteRange(first, last uint64) error {
	room := l.g.host.cfg.TrailingBytes
	for _, index := range l.needed() {
		if index < first {
			break
		}
		for at := last; at >= index && room >= 0; at-- {
			var e raft.Log
			if err := l.GetLog(at, &e); err != nil {
				return err
			}
			room -= raftstore.Size(&e)
		}
		if room < 0 {
			l.g.host.leftBehind.Add(1)
			break
		}
		last = min(last, index-1)
	}
	if last < first {
		return nil
	}
	return l.Log.DeleteRange(first, last)
}
