package placement

import "fmt"

// Condition is the state of one replica, as its own node reports it.
type Condition int

// The conditions of a replica. The zero value also stands for a replica that was not reported.
const (
	Detached   Condition = iota // not running, or out of contact with a leader
	CatchingUp                  // follows a leader, but is behind or not a voter yet
	InSync                      // an up-to-date voter
)

// Report is what a node says about itself.
type Report struct {
	Replicas map[uint32]Condition // by group
	Halted   bool                 // a replica has halted since the process started
	Joining  bool                 // the node started on an empty disk and is not ready yet
	Slow     bool                 // a write of its log has stalled in the last seconds
	Run      uint64               // identifies the process; 0 = not known
	Graceful bool                 // the previous process shut down gracefully
	Rejoined bool                 // the node was evicted, and has just joined again
	Waits    bool                 // it was asked to stop, and waits until the cluster can spare it
	Going    bool                 // it is deciding whether to stop now, or has decided to; see Stop
}

func (r *Report) stopping() bool { return r != nil && (r.Waits || r.Going) }

// Problem says why a node's replica of a group cannot be counted on, or returns "". A nil report is that of an unreachable node.
func (r *Report) Problem(node string, group uint32) string {
	switch {
	case r == nil:
		return fmt.Sprintf("%s has a replica on %s, which is unreachable", groupName(group), node)
	case r.Replicas[group] == InSync:
		return ""
	case r.Replicas[group] == CatchingUp:
		return fmt.Sprintf("%s is catching up on %s", groupName(group), node)
	case r.Halted:
		return fmt.Sprintf("%s is halted on %s", groupName(group), node)
	}
	return fmt.Sprintf("%s has no contact with a leader on %s", groupName(group), node)
}

func groupName(group uint32) string {
	if group == 0 {
		return "the coordinator"
	}
	return fmt.Sprint("shard ", group)
}
