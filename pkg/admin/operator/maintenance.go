package operator

import (
	"context"
	"time"

	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
)

// Maintenance is a period in which the cluster starts no new tables.
type Maintenance struct {
	From    time.Time       `json:"from"` // zero = none is planned
	Begun   bool            `json:"begun"`
	Testers []game.PlayerID `json:"testers"` // players who still get tables
	Playing uint32          `json:"playing"` // players still seated
	Waiting uint32          `json:"waiting"` // tickets in queues
}

// Works is a request to schedule or end maintenance. The zero value changes nothing.
type Works struct {
	In      *time.Duration  `json:"in,omitempty"` // delay until it starts, up to a week
	End     bool            `json:"end,omitempty"`
	Testers []game.PlayerID `json:"testers,omitzero"` // nil = those of the maintenance that is scheduled
}

// Maintenance applies p and returns the current state of maintenance.
func (l *Links) Maintenance(ctx context.Context, p Works) (Maintenance, error) {
	m := &linkpb.Maintain{End: p.End}
	if p.In != nil {
		in := uint32(max(0, p.In.Seconds()))
		m.InS = &in
	}
	if p.In != nil && p.Testers == nil {
		before, err := l.Maintenance(ctx, Works{})
		if err != nil {
			return before, err
		}
		p.Testers = before.Testers
	}
	for _, id := range p.Testers {
		m.Testers = append(m.Testers, uint64(id))
	}
	reply := new(linkpb.MaintainReply)
	err := l.Ask(ctx, link.MethodMaintain, m, reply)
	now := Maintenance{Begun: reply.Begun, Testers: []game.PlayerID{}, Playing: reply.Playing, Waiting: reply.Waiting}
	if reply.FromUnixMs != 0 {
		now.From = time.UnixMilli(reply.FromUnixMs).UTC()
	}
	for _, id := range reply.Testers {
		now.Testers = append(now.Testers, game.PlayerID(id))
	}
	return now, err
}

// Placement is a request to queue players that a backend has grouped. Zero fields take the queue's defaults.
type Placement struct {
	Players []game.PlayerID `json:"players"`
	Queue   string          `json:"queue"`
	Mode    string          `json:"mode,omitempty"`
	Stake   uint32          `json:"stake,omitempty"`
	Hands   uint32          `json:"hands,omitempty"`
}

// Placed is the result of a Placement.
type Placed struct {
	Ticket uint64 `json:"ticket,string"`
	Room   uint32 `json:"room"` // the room that the players are now in
}

// Place queues players together on one ticket. They are notified as if the host of their room had queued them.
func (l *Links) Place(ctx context.Context, p Placement) (Placed, error) {
	m := &linkpb.Place{Queue: p.Queue, Mode: p.Mode, Stake: p.Stake, Hands: p.Hands}
	for _, id := range p.Players {
		m.Players = append(m.Players, uint64(id))
	}
	reply := new(linkpb.PlaceReply)
	err := l.Ask(ctx, link.MethodPlace, m, reply)
	return Placed{reply.Ticket, reply.Room}, err
}
