package admin

import (
	"fmt"

	"google.golang.org/protobuf/proto"

	"teahouse/node/coordinator"
	"teahouse/node/coordinator/state"
	"teahouse/node/runtime/service"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/wire/wirepb"
)

// Queues is the coordinator's queue configuration.
type Queues interface {
	View() coordinator.View
	QueuesFile() ([]byte, error)
	CheckQueues([]state.Queue) error
	SetQueues([]state.Queue, func(*linkpb.Response)) error
}

// setQueues reports the cluster's queues, or replaces them. If any part is invalid, nothing changes.
func (s *Service) setQueues(c service.Call[linkpb.Queues]) {
	m, reply := c.Body, c.Reply
	refuse := func(code wirepb.Code, detail string) { reply(&linkpb.Response{Code: code, Detail: detail}) }
	answer := func() {
		file, err := s.cfg.Queues.QueuesFile()
		payload, encode := proto.Marshal(&linkpb.QueuesReply{File: file})
		if err != nil || encode != nil {
			refuse(wirepb.Code_INTERNAL, fmt.Sprint(err, encode))
			return
		}
		reply(&linkpb.Response{Payload: payload})
	}
	if len(m.File) == 0 {
		answer()
		return
	}
	queues, err := state.ReadQueues(m.File, s.cfg.CompleteMode)
	if err == nil && m.DryRun {
		if err = s.cfg.Queues.CheckQueues(queues); err == nil {
			answer()
			return
		}
	}
	if err == nil {
		err = s.cfg.Queues.SetQueues(queues, func(r *linkpb.Response) {
			if r.Code != wirepb.Code_OK {
				reply(r)
				return
			}
			s.cfg.Logger.Warn("queue configuration replaced", "queues", len(queues))
			answer()
		})
	}
	if err != nil {
		refuse(wirepb.Code_BAD_REQUEST, err.Error())
	}
}
