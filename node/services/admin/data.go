package admin

import (
	"context"

	"google.golang.org/protobuf/proto"

	"teahouse/node/runtime/service"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/wire/wirepb"
)

// rebuildBoards schedules a rebuild of all leaderboards.
func (s *Service) rebuildBoards(c service.Call[linkpb.Boards]) {
	if s.cfg.RebuildBoards == nil {
		c.Reply(service.Refuse(wirepb.Code_UNAVAILABLE, "leaderboards are disabled; start the nodes with --redis"))
		return
	}
	s.cfg.RebuildBoards()
	c.Reply(service.OK(&linkpb.BoardsReply{}))
}

// retention reports the retention periods, and on request what has expired.
func (s *Service) retention(c service.Call[linkpb.Old]) {
	s.query(c.Reply, func(ctx context.Context) (proto.Message, error) {
		list := s.cfg.Retention.Kept
		if c.Body.Due {
			list = s.cfg.Retention.Due
		}
		counts, err := list(ctx)
		stats, out := s.cfg.Retention.Stats(), new(linkpb.OldReply)
		if !stats.Last.IsZero() {
			out.LastUnix = stats.Last.Unix()
		}
		for _, k := range counts {
			out.Kinds = append(out.Kinds, &linkpb.OldReply_Kind{What: k.What, Days: uint32(k.Days), Gone: uint64(stats.Gone[k.What]), Due: uint64(k.Due), More: k.More})
			out.Counting = out.Counting || k.More
		}
		return out, err
	})
}
