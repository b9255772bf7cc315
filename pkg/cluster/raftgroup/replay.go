package raftgroup

import "github.com/hashicorp/raft"

// replaying reports whether a committed command that the log held at the start is still to be applied. Until it is, the replica
// may yet meet a command that this binary does not understand, and halt.
func (g *Group) replaying(applied, commit uint64) bool {
	for i := min(g.lastAtStart, commit); i > applied; i-- {
		var l raft.Log
		if err := g.log.GetLog(i, &l); err != nil {
			return false // the entry has been compacted into a snapshot, so it is applied
		}
		if l.Type == raft.LogCommand { // other entries do not advance applied
			return true
		}
	}
	return false
}
