package shard

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/node/table/tablepb"
	"teahouse/pkg/base/retry"
	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// A hand of a checked table (see table.Table.Checked) is settled only after a majority of the voters has computed the leader's
// checksum for it.
// Voters that cannot play the version of the table's game are left out of the count.

// Voter sends a request to another voting replica of the shard.
type Voter = func(context.Context, *linkpb.Request) (*linkpb.Response, error)

// Backoff limits for repeating the request to a voter that has not answered.
const firstConfirmPause, lastConfirmPause = 2 * time.Millisecond, 200 * time.Millisecond

// errDisputed means that no majority has confirmed a hand, and that a voter has a different state.
var errDisputed = errors.New("the replicas disagree")

// errAbstained means that a voter has not computed the hand.
var errAbstained = errors.New("the replica cannot play the table")

// handleConfirm tells the leader whether this replica's table matched the checksum that covers a hand.
func (s *Shard) handleConfirm(req *linkpb.Request, reply func(*linkpb.Response)) error {
	var m linkpb.Confirm
	if err := decode(req, &m); err != nil {
		return err
	}
	var same, differs, abstains, doubts bool
	if s.mu.TryLock() { // a game that hangs must not block the link
		if t := s.state.Table(game.TableID(req.GetTable())); t != nil {
			same, differs, abstains, doubts = t.Confirmed(m.GetHand()), t.Quarantined(), t.Abstains(), t.Doubted()
		}
		s.mu.Unlock()
	}
	if !same && !differs && !abstains {
		if doubts {
			return game.Errorf(wirepb.Code_OUTCOME_UNKNOWN, "the last checksum differed")
		}
		return game.Errorf(wirepb.Code_UNAVAILABLE, "the checksum is not applied yet")
	}
	payload, err := proto.Marshal(&linkpb.ConfirmReply{Same: same && !abstains, Abstains: abstains})
	if err == nil {
		reply(&linkpb.Response{Payload: payload})
	}
	return err
}

// announceCommit proposes a command without an effect. Followers apply an entry only once the next one tells them that it is
// committed, and an idle leader would send none for hundreds of milliseconds.
func (l *leadership) announceCommit(id game.TableID) {
	l.command(&tablepb.Command{Body: &tablepb.Command_Deadline{Deadline: &tablepb.Deadline{}}}, nil)
	l.commands[len(l.commands)-1].source = uint64(id) // it may wait for the commit tick
}

// confirm returns nil once a majority has confirmed a hand. It waits for voters that are down or behind until ctx ends.
func (s *Shard) confirm(ctx context.Context, key jobKey) error {
	voters := s.cfg.Voters()
	ctx, cancel := context.WithCancel(ctx)
	var asking sync.WaitGroup
	defer asking.Wait()
	defer cancel()
	answers := make(chan error, len(voters))
	for _, v := range voters {
		asking.Go(func() { answers <- askVoter(ctx, v, key) })
	}
	var failed error
	counted, same := len(voters)+1, 1 // including the leader
	for left := len(voters); same <= counted/2; left-- {
		if left == 0 || same+left <= counted/2 && failed == errDisputed {
			return failed
		}
		switch err := <-answers; {
		case err == nil:
			same++
		case err == errAbstained:
			counted--
		case failed != errDisputed:
			failed = err
		}
	}
	return nil
}

// askVoter returns nil if a voter confirms a hand, and errDisputed or errAbstained if it does not. If ctx ends first, it returns
// errDisputed if the voter has reported a differing checksum, and otherwise another error.
func askVoter(ctx context.Context, ask Voter, key jobKey) error {
	payload, err := proto.Marshal(&linkpb.Confirm{Hand: key.hand})
	if err != nil {
		return err
	}
	doubts := false // the voter has reported a differing checksum, but may not have applied the last one yet
	for failures := 1; ; failures++ {
		var m linkpb.ConfirmReply
		r, err := ask(ctx, &linkpb.Request{Method: link.MethodConfirm, Table: uint64(key.table), Payload: payload})
		if err == nil && r.GetCode() == wirepb.Code_OK && proto.Unmarshal(r.GetPayload(), &m) == nil {
			if m.GetSame() {
				return nil
			}
			if m.GetAbstains() {
				return errAbstained
			}
			return errDisputed
		}
		doubts = doubts || r.GetCode() == wirepb.Code_OUTCOME_UNKNOWN
		switch {
		case retry.Sleep(ctx, retry.Backoff{Min: firstConfirmPause, Max: lastConfirmPause}.After(failures)):
		case doubts:
			return errDisputed
		default:
			return fmt.Errorf("no majority of the replicas has confirmed the result: %w", ctx.Err())
		}
	}
}

// dropUnconfirmed handles a job whose hand was not confirmed, and reports whether the job is over: the table is to be voided, or
// no longer has the hand.
func (l *leadership) dropUnconfirmed(one *job, err error) bool {
	l.s.mu.Lock()
	defer l.s.mu.Unlock()
	if t := l.s.state.Table(one.key.table); t != nil && slices.Contains(t.PendingHands(), one.key.hand) {
		if !errors.Is(err, errDisputed) {
			return false
		}
		l.s.state.Dispute(t, one.key.hand)
		l.s.reportFaultsLocked()
	}
	delete(l.jobs.known, one.key)
	return true
}
