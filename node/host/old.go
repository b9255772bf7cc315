package host

import (
	"context"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/pkg/link/linkpb"
	"teahouse/pkg/wire/wirepb"
)

// countFor bounds how long what is old is counted for an operator.
const countFor = 2 * time.Second

// oldThings says what is kept for how long, and what of it would go now.
func (n *node) oldThings(req *linkpb.Request, reply func(*linkpb.Response)) {
	m := new(linkpb.Old)
	if err := proto.Unmarshal(req.Payload, m); err != nil {
		reply(&linkpb.Response{Code: wirepb.Code_BAD_REQUEST})
		return
	}
	if !n.servesCoordinator() {
		reply(&linkpb.Response{Code: wirepb.Code_NOT_LEADER})
		return
	}
	err := n.lookup.answer(reply, func(reply func(*linkpb.Response)) {
		ctx, cancel := context.WithTimeout(context.Background(), countFor)
		defer cancel()
		counts, err := n.old.Kept(), error(nil)
		if m.Due {
			counts, err = n.old.Due(ctx)
		}
		stats := n.old.Stats()
		out := new(linkpb.OldReply)
		if !stats.Last.IsZero() {
			out.LastUnix = stats.Last.Unix()
		}
		for _, c := range counts {
			out.Kinds = append(out.Kinds, &linkpb.OldReply_Kind{
				What: c.What, Days: uint32(c.Days), Gone: uint64(stats.Gone[c.What]), Due: uint64(c.Due), More: c.More,
			})
		}
		payload, encode := proto.Marshal(out)
		if err != nil || encode != nil {
			n.log.Warn("cannot count expired data", "error", err, "encoding", encode)
			reply(&linkpb.Response{Code: wirepb.Code_UNAVAILABLE, Detail: "the database is unavailable"})
			return
		}
		reply(&linkpb.Response{Payload: payload})
	})
	if err != nil {
		reply(&linkpb.Response{Code: wirepb.Code_BUSY, Detail: "too many lookups in progress: retry shortly"})
	}
}
