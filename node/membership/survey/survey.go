// Package survey collects the members' reports on themselves, and draws the conclusions that concern this node: whether it may become
// ready (Gate), whether its clock is right (Clocks), and whether the coordinator's leader reaches it (Contact).
package survey

import (
	"context"
	"log/slog"
	"sync"
	"time"

	"golang.org/x/sync/errgroup"
	"google.golang.org/protobuf/proto"

	"teahouse/node/coordinator"
	"teahouse/node/coordinator/placement"
	"teahouse/node/membership/hosting"
	"teahouse/node/runtime/remote"
	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/peer"
	"teahouse/pkg/cluster/raftgroup"
	"teahouse/pkg/wire/wirepb"
)

const (
	// Every is the period of surveys, in which a node asks all members for the state of their replicas.
	Every = 300 * time.Millisecond
	// Timeout limits the wait for one node's report.
	Timeout = 1500 * time.Millisecond
	// surveyAtOnce limits the concurrent calls of a survey.
	surveyAtOnce = 128
)

// Config has the dependencies of a Surveyor.
type Config struct {
	Name      string
	Groups    *hosting.Groups
	Peers     *remote.Peers
	Transport *peer.Transport
	Contacts  *link.Contacts
	Clocks    *Clocks
	Contact   *Contact
	Own       func(caller string) *linkpb.ReplicasReply // this node's report
	News      func() *linkpb.Records                    // what each call tells the members
	Logger    *slog.Logger
}

// Surveyor asks members for their reports.
type Surveyor struct{ cfg Config }

// New returns a node's Surveyor.
func New(cfg Config) *Surveyor { return &Surveyor{cfg} }

// Ask asks members of v for their reports. The result lacks those that do not respond from the disk in the member list.
func (s *Surveyor) Ask(ctx context.Context, v coordinator.View, members []*linkpb.Member) map[string]*linkpb.ReplicasReply {
	var mu sync.Mutex
	replies := make(map[string]*linkpb.ReplicasReply)
	var asking errgroup.Group
	asking.SetLimit(surveyAtOnce)
	for _, m := range members {
		asking.Go(func() error {
			if reply := s.askReport(ctx, m); reply.GetServer() == m.Server {
				mu.Lock()
				defer mu.Unlock()
				replies[m.Name] = reply
			}
			return nil
		})
	}
	_ = asking.Wait() // no call returns an error
	return replies
}

// askReport returns one member's report, or nil.
func (s *Surveyor) askReport(ctx context.Context, m *linkpb.Member) *linkpb.ReplicasReply {
	if m.Name == s.cfg.Name {
		return s.cfg.Own(s.cfg.Name)
	}
	ctx, cancel := context.WithTimeout(ctx, s.cfg.Transport.Stretch(Timeout))
	defer cancel()
	reply := new(linkpb.ReplicasReply)
	payload, err := proto.Marshal(s.cfg.News())
	if err != nil {
		return nil
	}
	r, err := s.cfg.Peers.Ask(ctx, m.Name, &linkpb.Request{Method: link.MethodReplicas, Payload: payload})
	if err != nil || r.Code != wirepb.Code_OK || proto.Unmarshal(r.Payload, reply) != nil {
		return nil
	}
	s.cfg.Clocks.Note(m.Name, reply.NowUnixMs, time.Now())
	return reply
}

// Condition judges a replica by its leader's commit index, because after a restart its own log does not show how far behind it is.
func Condition(st raftgroup.Status, self raftgroup.ServerID) placement.Condition {
	switch {
	case st.Halted != "", st.Leader == "":
		return placement.Detached
	case !hosting.CaughtUp(st), !hosting.Votes(st, self):
		return placement.CatchingUp
	}
	return placement.InSync
}

// Reports converts replies for package placement.
func Reports(replies map[string]*linkpb.ReplicasReply) map[string]*placement.Report {
	reports := make(map[string]*placement.Report, len(replies))
	for name, r := range replies {
		replicas := make(map[uint32]placement.Condition)
		for _, id := range r.CatchingUp {
			replicas[id] = placement.CatchingUp
		}
		for _, id := range r.InSync {
			replicas[id] = placement.InSync
		}
		reports[name] = &placement.Report{
			Replicas: replicas, Halted: r.Halted, Joining: r.Joining, Slow: r.Slow, Run: r.Run, Graceful: r.Graceful, Rejoined: r.Rejoined,
			Waits: r.Waits, Going: r.Going,
		}
	}
	return reports
}
