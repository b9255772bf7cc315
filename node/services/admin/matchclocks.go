package admin

import (
	"context"
	"sync"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/node/coordinator"
	"teahouse/node/runtime/service"
	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// adoptWithin bounds the wait for the shards to confirm a clock change, so that a stalled shard delays the operator only briefly.
const adoptWithin = 2 * time.Second

// Clocks is the coordinator's part in pausing correspondence matches and adding time to them.
type Clocks interface {
	View() coordinator.View
	OrderClocks(*linkpb.MatchClocks, func(*linkpb.Response))
}

// matchClocks reports, pauses or resumes the clocks of all correspondence matches, or adds time to them.
func (s *Service) matchClocks(c service.Call[linkpb.SetMatchClocks]) {
	s.query(c.Reply, func(ctx context.Context) (proto.Message, error) {
		want, view := c.Body, s.cfg.Clocks.View()
		old := view.Message.GetMatchClocks()
		switch {
		case want.Paused == nil && want.AddMs == 0:
			return &linkpb.SetMatchClocksReply{Paused: old.GetPaused()}, nil
		case want.AddMs > uint64(game.MaxCorrespondenceTurn.Milliseconds()):
			return nil, game.Errorf(wirepb.Code_BAD_REQUEST, "at most 14d can be added at a time")
		}
		orders := &linkpb.MatchClocks{Revision: old.GetRevision() + 1, Paused: old.GetPaused(), AddedMs: old.GetAddedMs() + want.AddMs}
		if want.Paused != nil {
			orders.Paused = *want.Paused
		}
		if err := s.order(ctx, orders); err != nil {
			return nil, err
		}
		return &linkpb.SetMatchClocksReply{Paused: orders.Paused, UnreachableShards: s.adopt(ctx, view.Shards, orders)}, nil
	})
}

// order waits until the coordinator has committed a change to the match clocks. If the outcome is unknown, the error has a code that no
// client retries, because a retry could add the time twice.
func (s *Service) order(ctx context.Context, orders *linkpb.MatchClocks) error {
	logged := make(chan wirepb.Code, 1)
	s.cfg.Clocks.OrderClocks(orders, func(r *linkpb.Response) { logged <- r.Code })
	code := wirepb.Code_OUTCOME_UNKNOWN
	select {
	case code = <-logged:
	case <-ctx.Done():
	}
	switch code {
	case wirepb.Code_OK:
		return nil
	case wirepb.Code_OUTCOME_UNKNOWN:
		return game.Errorf(wirepb.Code_INTERNAL, "the coordinator has not confirmed the change, which may still apply; check a match's deadline before adding time again")
	}
	return game.Errorf(code, "nothing has changed; try again")
}

// adopt sends a change to the match clocks to all shards, and returns the shards that have not confirmed it.
func (s *Service) adopt(ctx context.Context, shards []coordinator.Shard, orders *linkpb.MatchClocks) (unreachable []uint32) {
	ctx, cancel := context.WithTimeout(ctx, adoptWithin)
	defer cancel()
	payload, _ := proto.Marshal(orders) // cannot fail: the message has no strings
	confirmed := make([]bool, len(shards))
	var asking sync.WaitGroup
	for i, sh := range shards {
		asking.Go(func() {
			r, err := s.cfg.Shards.Call(ctx, sh.ID, &linkpb.Request{Method: link.MethodAdoptClocks, Group: uint32(sh.ID), Payload: payload})
			confirmed[i] = err == nil && r.Code == wirepb.Code_OK
		})
	}
	asking.Wait()
	for i, sh := range shards {
		if !confirmed[i] {
			unreachable = append(unreachable, uint32(sh.ID))
		}
	}
	return unreachable
}
