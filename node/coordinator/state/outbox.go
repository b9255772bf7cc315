package state

import (
	"slices"

	"teahouse/node/coordinator/coordpb"
	"teahouse/node/coordinator/state/internal/outbox"
	"teahouse/node/coordinator/state/internal/tickets"
	"teahouse/node/table/creation"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/versions"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// send puts a numbered item into its shard's outbox, for the leader to deliver.
func (s *State) send(item *outbox.Item, e *Effects) {
	shard := item.ID().Shard()
	s.outboxes.Of(shard).Add(item)
	if !slices.Contains(e.Outbox, shard) {
		e.Outbox = append(e.Outbox, shard)
	}
}

func refusal(item game.TableID) *coordpb.Created {
	return &coordpb.Created{Table: uint64(item), Refused: true}
}

// answered applies a shard's answer to an item of its outbox. An item that is no longer there was answered before.
func (s *State) answered(c *coordpb.Created, e *Effects) game.Code {
	item := s.outboxes.Find(game.TableID(c.GetTable()))
	if item == nil {
		return wirepb.Code_OK
	}
	kind, box := item.Kind(), s.outboxes.Of(item.ID().Shard())
	if kind.IsTombstone() && !c.GetRefused() { // this answers the withdrawn item, so the leader must still send the tombstone
		return wirepb.Code_TABLE_GONE
	}
	s.outboxes.Take(item.ID())
	switch {
	case kind.IsTombstone():
	case kind == creation.Reservation:
		s.reservationAnswered(item, c)
	case kind == creation.Arrival:
		s.arrivalAnswered(item, c, e)
	case item.Match != 0:
		s.matchAnswered(item, c, e)
	case !c.GetRefused():
		e.notices = append(e.notices, s.confirmTable(item, e)...)
	default:
		for _, t := range item.Tickets {
			s.requeue(t, c.GetPermanent(), e)
		}
		if !c.GetPermanent() { // a permanent refusal is caused by the table's settings, not by the shard
			box.PauseLive()
		}
	}
	return wirepb.Code_OK
}

// requeue returns a refused live ticket to its place in the queue. It ends one that could not be issued now, or whose table every
// shard would refuse.
func (s *State) requeue(t *tickets.Ticket, permanent bool, e *Effects) {
	s.live.Add(t)
	closed := s.env.Allows(versions.Presence) && !s.config.Offers(t.Key, false)
	switch {
	case t.Order() != nil: // a backend's order: its players never queued, and the leader retries it while the backend waits
		s.endTicket(t, 0, wirepb.Code_OK, e)
	case permanent, closed:
		s.endTicket(t, 0, wirepb.Code_QUEUE_CLOSED, e)
	case !s.admits(t.Players...):
		s.endTicket(t, 0, wirepb.Code_MAINTENANCE, e)
	default:
		s.endIfUnsupported(t, e)
	}
	s.players.Evict()
}

// Outboxes lists the shards that have not answered all of their items.
func (s *State) Outboxes() (ids []game.GroupID) {
	for _, sh := range s.topology.Shards() {
		if len(s.outboxes.Of(sh.ID()).Items()) > 0 {
			ids = append(ids, sh.ID())
		}
	}
	return ids
}

// Outbox lists the items that a shard has not answered, by number.
func (s *State) Outbox(id game.GroupID) (items []*linkpb.CreateTable) {
	if box := s.outboxes.Of(id); box != nil {
		for _, item := range box.Items() {
			items = append(items, item.Create)
		}
	}
	return items
}
