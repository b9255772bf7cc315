package shard

import (
	"context"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/node/table"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/store"
)

// recordExit stores a departure from a match; it is idempotent.
func (s *Shard) recordExit(ctx context.Context, e *store.MatchExit) error {
	if e == nil || s.cfg.Checkpoints == nil {
		return nil
	}
	return s.cfg.Checkpoints.LeaveMatch(ctx, s.cfg.Cluster, *e)
}

// forfeitUnlessInTime calls forfeit if a banned player's deadline can pass before the ban ends, and otherwise answers that the
// match is kept. It decides on the loop, which knows the current log time.
func (s *Shard) forfeitUnlessInTime(id game.TableID, m *linkpb.Forfeit, forfeit func() error, reply func(*linkpb.Response)) error {
	return refused(s.put(item{answer: func(r *table.Reply) { reply(response(r)) }, after: func(l *leadership) {
		s.mu.Lock()
		t := s.state.Outline(id)
		late := t != nil && t.MayMiss(game.PlayerID(m.GetPlayer()), time.UnixMilli(m.GetBanEndsUnixMs()), l.moment())
		s.mu.Unlock()
		if late {
			replyIfError(forfeit(), reply)
			return
		}
		payload, _ := proto.Marshal(&linkpb.ForfeitReply{Kept: true}) // cannot fail: it has no strings
		reply(&linkpb.Response{Payload: payload})
	}}))
}
