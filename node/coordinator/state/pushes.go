package state

import (
	"slices"

	"google.golang.org/protobuf/proto"

	"teahouse/node/coordinator/coordpb"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// Push is a message for a session on a gateway. Its delivery is not guaranteed.
type Push struct {
	Gateway string
	Push    *linkpb.Push
}

// pushes addresses a message to sessions.
func pushes(m *wirepb.Notice, to ...notice) (all []Push) {
	payload, err := proto.Marshal(m)
	if err != nil { // only invalid UTF-8 fails, and no command can contain that
		return nil
	}
	for _, n := range to {
		if n.gateway != "" {
			all = append(all, Push{n.gateway, &linkpb.Push{Session: n.session, Epoch: n.epoch, Kind: wirepb.Push_NOTICE, Table: uint64(n.table), Payload: payload}})
		}
	}
	return all
}

// Pushes returns what the leader sends to players about the batch that was applied last. Of a room that has changed several times,
// only the last state is sent.
func (s *State) Pushes(e *Effects) (all []Push) {
	pushRoom := func(m *wirepb.Room, to ...notice) {
		all = append(all, pushes(&wirepb.Notice{Body: &wirepb.Notice_Room{Room: m}}, to...)...)
	}
	for _, n := range e.out {
		if p := s.players.Get(n.player); p == nil || p.Room == nil { // otherwise the player has entered another room since
			pushRoom(&wirepb.Room{Revision: n.revision, Left: n.code}, n)
		}
	}
	for _, r := range e.rooms {
		if s.rooms.Get(r.ID()) != r {
			continue
		}
		var to []notice
		shared := s.roomMessage(r)
		for _, m := range r.Members() {
			p := s.players.Get(m.Player)
			if own := s.roomFor(shared, p); own != shared {
				pushRoom(own, noticeTo(p))
			} else {
				to = append(to, noticeTo(p))
			}
		}
		pushRoom(shared, to...)
	}
	for _, n := range e.lost {
		all = append(all, pushes(&wirepb.Notice{Body: &wirepb.Notice_Unqueued{Unqueued: &wirepb.Unqueued{Ticket: n.ticket, Code: n.code}}}, n)...)
	}
	for _, n := range e.notices {
		all = append(all, pushes(n.matched(), n)...)
	}
	for _, n := range slices.Concat(e.matchNews, e.challengeNews) {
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

// Reminder repeats the notice that a ticket has seated a player at an open table. A gateway that has never seen the ticket does not poll
// for it, so a leader failure would lose the first notice for good. A later session gets no reminder, because its login names the table.
func (s *State) Reminder(id game.PlayerID, ticket uint64) []Push {
	p := s.players.Get(id)
	if p == nil {
		return nil
	}
	t := s.tables.GetOpen(s.shownTable(p))
	if t == nil {
		return nil
	}
	if st := t.StayOf(id); st.Ticket != ticket || st.Epoch != p.Epoch() {
		return nil
	}
	n := seatedNotice(p, ticket, t)
	return pushes(n.matched(), n)
}

// Reminders repeats the notice of a backend's table for the players that are at it. Gateways do not poll for a player without a
// ticket, so a leader failure would lose the first notice for good.
func (s *State) Reminders(r *coordpb.Receipt) (all []Push) {
	t := s.tables.Get(game.TableID(r.GetTable()))
	if t == nil {
		return nil
	}
	for _, id := range t.Players() {
		if t.IsOpen() {
			all = append(all, s.Reminder(id, r.GetTicket())...)
		} else {
			n := seatedNotice(s.players.Get(id), r.GetTicket(), t)
			all = append(all, pushes(n.matched(), n)...)
		}
	}
	return all
}
