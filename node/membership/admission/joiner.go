// Package admission decides which processes are members. On each node, the Joiner asks the cluster to accept its disk and notices its
// removal, and Boots and the CopyCheck keep out copies of data directories. On the coordinator's leader, the Admitter answers joins.
package admission

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"sync/atomic"
	"time"

	"teahouse/node/coordinator/state"
	"teahouse/node/membership/discovery"
	"teahouse/node/membership/hosting"
	"teahouse/node/membership/internal/notes"
	"teahouse/node/membership/roster"
	"teahouse/pkg/base/retry"
	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/peer"
	"teahouse/pkg/cluster/raftgroup"
	"teahouse/pkg/cluster/raftgroup/raftstore"
	"teahouse/pkg/cluster/versions"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

const (
	// membershipEvery is how often a node that knows no leader asks whether it is still a member.
	membershipEvery = 2 * time.Second
	// membershipTimeout bounds one call that asks whether this node is still a member.
	membershipTimeout = 5 * time.Second
	// LostAfter is how long a server must be unresponsive before another disk may replace its own. A new
	// leader, an election or a slow write cause shorter gaps.
	LostAfter = 2 * time.Second
	// verdictWithin is how long a rejected disk waits for the member list, which says why it is rejected.
	verdictWithin = time.Second
)

// JoinConfig describes the node that a Joiner speaks for.
type JoinConfig struct {
	Name, Zone string
	Server     raftgroup.ServerID
	Data       notes.Dir
	Disk       *raftstore.Disk
	Used       bool // groups have been started on the disk
	Versions   func() *linkpb.Versions
	Groups     *hosting.Groups
	Raft       *raftgroup.Host
	Roster     *roster.Roster
	Directory  *discovery.Directory
	Logger     *slog.Logger
}

// Joiner makes this node a member, and finds out when it no longer is one.
type Joiner struct {
	cfg       JoinConfig
	replaced  chan error                // capacity 1: why the node must stop; either ErrOutdated, or Retired's error for a member list from a link
	lowLevel  chan uint32               // capacity 1: a level below versions.BaseLevel in such a list
	confirmed atomic.Bool               // the cluster has told this process that it is a member
	rejoined  atomic.Pointer[time.Time] // when the node joined again after an eviction; nil = it has not
}

// NewJoiner returns a Joiner that has not asked yet.
func NewJoiner(cfg JoinConfig) *Joiner {
	return &Joiner{cfg: cfg, replaced: make(chan error, 1), lowLevel: make(chan uint32, 1)}
}

// slowAdmission is how long a new disk waits before it logs what may be wrong. A cluster that works admits it sooner.
const slowAdmission = 10 * time.Second

// JoinWithNewDisk waits until the cluster has admitted this disk.
func (j *Joiner) JoinWithNewDisk(ctx context.Context) error {
	j.cfg.Logger.Info("this disk is new: waiting for the cluster to admit it", "server", j.cfg.Server)
	advice := time.AfterFunc(slowAdmission, func() {
		j.cfg.Logger.Warn("no quorum of the cluster has admitted this new disk; one of two nodes is not a quorum. If all disks are lost, stop the nodes, run database renew, and start them with empty data directories", "server", j.cfg.Server)
	})
	defer advice.Stop()
	return j.join(ctx, !j.cfg.Used)
}

// join asks the coordinator's leader to accept this disk, and waits for the answer. With fresh, the node may become a new member.
func (j *Joiner) join(ctx context.Context, fresh bool) error {
	_, rejoin, err := j.cfg.Data.Read(notes.Evicted)
	if err != nil {
		return err
	}
	req := &linkpb.Join{Name: j.cfg.Name, Server: string(j.cfg.Server), Versions: j.cfg.Versions(), Fresh: fresh, Zone: j.cfg.Zone, Rejoin: rejoin}
	err = j.cfg.Groups.Call(ctx, game.Coordinator, link.MethodJoin, 0, req, new(linkpb.JoinReply))
	if err == nil {
		j.confirmed.Store(true)
	}
	if err == nil && rejoin {
		return j.rejoin()
	}
	switch game.CodeOf(err, wirepb.Code_OK) {
	case wirepb.Code_SUPERSEDED:
		retry.Sleep(ctx, verdictWithin) // give AwaitReplaced time to stop the node with a more precise reason, which ends ctx
		if rejoin {
			return fmt.Errorf("host: %s: %w", j.cfg.Server, errNameTaken)
		}
		return fmt.Errorf("host: %s: %w", j.cfg.Server, errReplaced)
	case wirepb.Code_BAD_REQUEST, wirepb.Code_NOT_FOUND:
		if j.belowBase() {
			retry.Sleep(ctx, levelWithin+verdictWithin) // as above, for RefuseEarlierCluster
		}
		return fmt.Errorf("host: the cluster rejected %s: %w", j.cfg.Name, err)
	}
	return err
}

// KeepMembership checks that this disk is still a member's: once after the start; whenever this replica of
// the coordinator's group knows no leader, because a removed server is not notified; and when another
// process has registered under this node's name. If that process is not the member, register replaces its
// entry: it may have ended long ago, and the other nodes would keep dialing its address.
func (j *Joiner) KeepMembership(ctx context.Context, register func() error) error {
	tick := time.NewTicker(membershipEvery)
	defer tick.Stop()
	for asked := false; ; {
		group, ok := j.cfg.Raft.Group(raftgroup.Coordinator)
		displaced := j.cfg.Directory.Displaced()
		if !asked || displaced || ok && group.State().Leader == "" {
			timed, cancel := context.WithTimeout(ctx, membershipTimeout)
			err := j.join(timed, false)
			switch {
			case errors.Is(err, errReplaced), errors.Is(err, errNameTaken):
				cancel()
				return err
			case err == nil:
				asked = true
			case timed.Err() == nil:
				j.cfg.Logger.Warn("the cluster does not recognize this data directory", "server", j.cfg.Server, "error", err)
			}
			cancel()
			if err == nil && displaced {
				j.cfg.Logger.Warn("another process has registered under this node's name")
				if err := register(); err != nil {
					return err
				}
			}
		}
		select {
		case <-ctx.Done():
			return nil
		case <-tick.C:
		}
	}
}

// AwaitReplaced waits until a peer reports that this disk is outdated or no longer a member's, and returns that error.
func (j *Joiner) AwaitReplaced(ctx context.Context) error {
	select {
	case <-ctx.Done():
		return nil
	case err := <-j.replaced:
		return err
	}
}

// Heard checks a member list from a link. A node that was paused and replaced meanwhile learns it here: while another process uses the
// same name, the links of both break before a call could be answered.
func (j *Joiner) Heard(m *linkpb.Members) {
	if level := state.Level(m); level < versions.BaseLevel {
		offer(j.lowLevel, level)
	} else if err := j.Retired(m); err != nil {
		offer(j.replaced, err)
	}
}

// Outdated stops the node, because an authenticated peer has reported that its data directory is an older copy.
func (j *Joiner) Outdated(by peer.Peer) {
	j.cfg.Logger.Error("ALARM: the data directory is an older copy of this node's data; the node will set it aside and rejoin empty", "says", by.String(), "folder", string(j.cfg.Data))
	offer(j.replaced, ErrOutdated)
}

// offer sends v, unless an earlier value is still pending.
func offer[T any](to chan<- T, v T) {
	select {
	case to <- v:
	default:
	}
}

// This build serves only from versions.BaseLevel on. Below it, the coordinator's leader raises the level before it takes requests.
// That cannot be undone, so it must not happen to a cluster that earlier releases still run. Those that serve below that level share no
// version of the Raft protocol with this build, so they are not in the quorum that raises it. Until a node knows that the cluster has
// reached that level, it follows these rules:
//
//   - It starts and deletes no shard, stores no view, and sends no member list over its links.
//   - It stops if it receives a member list below that level, which only an earlier release sends (RefuseEarlierCluster).

// levelWithin is how long a node waits for a higher level after it has heard a low one, whose sender may merely be behind.
const levelWithin = 2 * time.Second

// belowBase reports whether the cluster may still be below versions.BaseLevel.
func (j *Joiner) belowBase() bool { return j.cfg.Roster.Level() < versions.BaseLevel }

// RefuseEarlierCluster returns an error once it is clear that earlier releases run the cluster below versions.BaseLevel.
func (j *Joiner) RefuseEarlierCluster(ctx context.Context) error {
	select {
	case <-ctx.Done():
		return nil
	case level := <-j.lowLevel:
		retry.Sleep(ctx, levelWithin)
		if !j.belowBase() {
			return nil
		}
		return fmt.Errorf("host: nodes of an earlier release run this cluster at level %d, and this build needs level %d. "+
			"If they run release 0.9.0, start it on this node again and run `admin level raise` until the level is %[2]d. "+
			"Otherwise stop all nodes and gateways, then start them with this build, which raises the level", level, versions.BaseLevel)
	}
}
