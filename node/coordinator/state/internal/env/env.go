// Package env gives the components of the coordinator's state read access to the log time, the cluster level and the settings.
package env

import (
	"teahouse/node/coordinator/coordpb"
	"teahouse/pkg/cluster/versions"
)

// Env reads replicated values, so every replica gets the same answers at the same log index.
type Env struct {
	Now      func() uint64            // log time in ms
	Level    func() uint32            // the cluster's level
	Settings func() *coordpb.Settings // the limits in force; nil before the first leader has set them
}

// Allows reports whether the cluster's level allows a feature.
func (e *Env) Allows(f versions.Feature) bool { return f.At(e.Level()) }

// IDsPerMs is how many ids of one kind are set aside for each millisecond of log time. A larger burst borrows from the next milliseconds.
const IDsPerMs = 16

// NextID returns the successor of a player id, ticket id, epoch or room revision. From level 3 on these follow log time, because
// consecutive numbers would reveal to any client how busy the cluster is.
func (e *Env) NextID(last uint64) uint64 {
	if !e.Allows(versions.Presence) {
		return last + 1
	}
	return max(last+1, e.Now()*IDsPerMs)
}

// Earlier returns the earlier of two times, of which 0 means never.
func Earlier(a, b uint64) uint64 {
	if a == 0 || b == 0 {
		return max(a, b)
	}
	return min(a, b)
}
