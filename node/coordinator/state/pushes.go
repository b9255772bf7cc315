package state

import (
	"google.golang.org/protobuf/proto"

	"teahouse/pkg/game"
	"teahouse/pkg/link/linkpb"
	"teahouse/pkg/wire/wirepb"
)

// Push is a hint for a session of a gateway.
type Push struct {
	Gateway string
	Push    *linkpb.Push
}

// pushes returns what tells sessions a notice.
func pushes(m *wirepb.Notice, to ...notice) (all []Push) {
	payload, err := proto.Marshal(m)
	if err != nil { // a text that is not UTF-8, which no command could have brought
		return nil
	}
	for _, n := range to {
		if n.gateway != "" {
			all = append(all, Push{n.gateway, &linkpb.Push{Session: n.session, Epoch: n.epoch, Kind: wirepb.Push_NOTICE, Table: uint64(n.table), Payload: payload}})
		}
	}
	return all
}

// Pushes returns what players are to be told of the batch that was applied last.
func (s *State) Pushes(e *Effects) []Push {
	all := s.roomNews(e)
	for _, n := range e.lost {
		all = append(all, pushes(&wirepb.Notice{Body: &wirepb.Notice_Unqueued{Unqueued: &wirepb.Unqueued{Ticket: n.ticket, Code: n.code}}}, n)...)
	}
	for _, n := range e.notices {
		all = append(all, pushes(n.matched(), n)...)
	}
	for _, n := range e.matchNews {
		all = append(all, pushes(&wirepb.Notice{Body: &wirepb.Notice_MatchChanged{MatchChanged: n.news}}, n.to)...)
	}
	for _, n := range e.challengeNews {
		all = append(all, pushes(n.news, n.to)...)
	}
	for _, o := range e.offers {
		all = append(all, pushes(&wirepb.Notice{Body: &wirepb.Notice_RematchOffered{RematchOffered: o.news}}, o.to...)...)
	}
	for _, o := range e.superseded {
		all = append(all, Push{o.gateway, &linkpb.Push{Session: o.session, Epoch: o.epoch, SupersededBy: o.newer}})
	}
	return all
}

// Unreached returns the notices of challenges and new tables for forgotten or recalled players. Those may still have a session.
func (e *Effects) Unreached(yield func(game.PlayerID, *wirepb.Notice) bool) {
	for _, n := range e.challengeNews {
		if n.to.epoch == 0 && !yield(n.to.player, n.news) {
			return
		}
	}
	for _, n := range e.notices {
		if n.epoch == 0 && !yield(n.player, n.matched()) {
			return
		}
	}
}

func (n notice) matched() *wirepb.Notice {
	return &wirepb.Notice{Body: &wirepb.Notice_Matched{Matched: &wirepb.Matched{Ticket: n.ticket, Table: uint64(n.table), Open: n.open}}}
}

// roomNews tells the people of rooms, and those who are out. Of a room that has changed several times only the last state counts.
func (s *State) roomNews(e *Effects) (all []Push) {
	tell := func(m *wirepb.Room, to ...notice) {
		all = append(all, pushes(&wirepb.Notice{Body: &wirepb.Notice_Room{Room: m}}, to...)...)
	}
	for _, n := range e.out {
		if p := s.players.get(n.player); p == nil || p.room == nil { // or he is in another one by now
			tell(&wirepb.Room{Revision: n.revision, Left: n.code}, n)
		}
	}
	for _, r := range e.rooms {
		if s.rooms[r.code] != r {
			continue
		}
		var to []notice
		shared := s.roomMessage(r)
		for _, m := range r.members {
			p := s.players.get(m.player)
			session := notice{gateway: p.gateway, session: p.session, epoch: p.epoch}
			if own := s.roomFor(shared, p); own != shared {
				tell(own, session)
			} else {
				to = append(to, session)
			}
		}
		tell(shared, to...)
	}
	return all
}
