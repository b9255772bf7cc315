package coordinator

import (
	"google.golang.org/protobuf/proto"

	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/wire/wirepb"
)

// witness tells all gateways about new correspondence matches, so that they can report those that a restore loses.
func (c *Coordinator) witness(started []*linkpb.CreateTable) {
	if c.cfg.Broadcast == nil {
		return
	}
	for _, t := range started {
		m := &linkpb.StartedMatch{Match: t.Table, StartedUnixMs: c.cfg.Now().UnixMilli(), Game: t.Game, Queue: t.Queue, Key: t.Key}
		for _, seat := range t.Seats {
			m.Seats = append(m.Seats, &wirepb.SeatInfo{Player: seat.Player, Name: seat.Name})
		}
		payload, _ := proto.Marshal(m) // cannot fail: its strings come from the log, so they are valid UTF-8
		c.cfg.Broadcast(&linkpb.Push{Payload: payload})
	}
}
