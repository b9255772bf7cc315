package admin

import (
	"context"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/node/runtime/service"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/process/logging"
	"teahouse/pkg/wire/wirepb"
)

// collect returns this node's part of a support bundle.
func (s *Service) collect(c service.Call[linkpb.Collect]) {
	s.query(c.Reply, func(context.Context) (proto.Message, error) {
		out := new(linkpb.CollectReply)
		for _, f := range s.cfg.Report().Files() {
			out.Files = append(out.Files, &linkpb.CollectedFile{Name: f.Name, Data: f.Data})
		}
		return out, nil
	})
}

// verbose reports this node's log level, or changes it for a time.
func (s *Service) verbose(c service.Call[linkpb.Verbose]) {
	level, left, err := logging.Of(s.cfg.Root).Vary(c.Body.Level, time.Duration(c.Body.LastsMs)*time.Millisecond)
	if err != nil {
		c.Reply(service.Refuse(wirepb.Code_BAD_REQUEST, "%v", err))
		return
	}
	c.Reply(service.OK(&linkpb.VerboseReply{Level: level, LeftMs: uint32(left.Milliseconds())}))
}
