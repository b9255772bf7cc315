package target

import (
	"slices"
	"strconv"
	"time"

	"teahouse/deploy/cluster"
	"teahouse/node/host"
)

const (
	hasLeft    = "has left the cluster"
	wasStopped = "was stopped"
)

// recordedWithin is how long the supervisor may take to write a process's exit to the state file.
const recordedWithin = time.Second

// Fate says what has become of a process that the newest samples lack, in words that follow its name.
func (l Look) Fate(newest []Look) string {
	if l.State == "" {
		return l.reportedFate(newest)
	}
	for end := time.Now().Add(recordedWithin); time.Now().Before(end); time.Sleep(recordedWithin / 50) {
		state, err := cluster.ReadState(l.State)
		if err != nil {
			break
		}
		at := slices.IndexFunc(state.Processes, func(p cluster.Process) bool { return p.Name == l.Name })
		if at < 0 {
			return hasLeft
		}
		switch p := state.Processes[at]; {
		case p.Stopped:
			return wasStopped
		case p.PID == 0:
			return "is down"
		case strconv.Itoa(p.PID) != l.Key:
			return "restarted"
		}
	}
	return "has exited"
}

// reportedFate uses the member lists of the other nodes. They show a graceful stop only if the cluster can spare the node.
func (l Look) reportedFate(newest []Look) string {
	for _, other := range newest {
		members := other.Node.Members
		if l.Role != "node" || len(members) == 0 {
			continue
		}
		at := slices.IndexFunc(members, func(m host.MemberStatus) bool { return m.Node == l.Name })
		if at < 0 {
			return hasLeft
		}
		if members[at].Spared {
			return wasStopped
		}
	}
	return "stopped answering"
}
