package state

import (
	"slices"

	"teahouse/node/coordinator/coordpb"
	"teahouse/node/coordinator/state/internal/outbox"
	"teahouse/node/coordinator/state/internal/players"
	"teahouse/node/coordinator/state/internal/rooms"
	"teahouse/node/coordinator/state/internal/tables"
	"teahouse/node/table/creation"
	"teahouse/node/table/policy"
	"teahouse/pkg/cluster/versions"
	"teahouse/pkg/game"
)

// confirmTable records a live table that has left its outbox, binds its players, and returns their notices.
func (s *State) confirmTable(item *outbox.Item, e *Effects) []notice {
	t, create := &tables.Table{ID: item.ID()}, item.Create
	if len(item.Tickets) > 0 && s.env.Allows(versions.Choices) {
		t.Mode = item.Tickets[0].Key.ModeKey
	}
	if s.env.Allows(versions.Policies) {
		t.Unwatched = s.config.Unwatched(&coordpb.RoomPlay{Game: create.Game, Unwatched: create.Unwatched, Timers: create.Timers})
	}
	if s.env.Allows(versions.PrivateTables) && policy.Private(create) {
		t.Unwatched = true
	}
	if s.env.Allows(versions.Balancing) {
		t.Game = create.Game
	}
	if s.env.Allows(versions.Ledger) {
		kind := item.TableKind()
		t.Version, t.Size, t.Bots = kind.Version, kind.Seats, kind.Bots
	}
	if r := receiptOf(item, s.now); r != nil {
		t.Owner, t.Key = r.Owner, create.Key
	}
	if create.Open != nil {
		t.Open(create, item.Tickets)
	}
	s.tables.Add(t)
	return s.bind(item, t, e)
}

// bind exchanges the tickets of a confirmed table or arrival for that table, and returns the players' notices.
func (s *State) bind(item *outbox.Item, t *tables.Table, e *Effects) (notices []notice) {
	s.receipts.Add(receiptOf(item, s.now))
	lineup, bound := s.lineupOf(item), make([]game.PlayerID, 0, game.MaxSeats)
	for _, ticket := range item.Tickets {
		s.live.Remove(ticket)
		if ticket.Play == nil {
			e.waits = append(e.waits, wait{waitKind{ticket.Key, len(ticket.Players)}, s.now - min(s.now, ticket.JoinedMs)})
		}
		for _, id := range ticket.Players {
			p := s.players.Get(id)
			if p == nil || p.Ticket != ticket.ID {
				continue
			}
			p.Ticket, p.Table, bound = 0, t.ID, append(bound, id)
			if s.env.Allows(versions.Rooms) {
				p.Played = players.Played{Table: t.ID, Mode: ticket.Key.ModeKey, Hands: ticket.Key.Hands, Lineup: lineup}
			}
			p.Played.Seat = teamSeat(item.Create.Seats, id)
			if t.IsOpen() {
				t.ConfirmStay(id, p.Epoch(), s.players.Banned(id))
			}
			if t.IsOpen() && p.Room != nil {
				s.roomChanged(p.Room, e)
			}
			if !t.IsOpen() || p.OpenTables {
				notices = append(notices, seatedNotice(p, ticket.ID, t))
			}
		}
		if r := ticket.Room; r != nil && r.Ticket() == ticket.ID {
			r.EndTicket(t.ID)
			if lineup.GetRoom() != 0 {
				s.planNextRound(r, lineup)
			}
			s.roomChanged(r, e)
		}
	}
	s.tables.Bind(t, bound)
	return notices
}

// ended frees the players that a shard has released. The message may overtake the shard's answer to the table's creation, and then
// confirms the creation too.
func (s *State) ended(c *coordpb.Ended, e *Effects) {
	id := game.TableID(c.GetTable())
	if m := s.matches.At(id); m != nil {
		if len(c.GetAborters()) > 0 {
			s.noteAborters(m.Mode(), c.GetAborters())
			s.challenges.Refund(m.Mode().Queue, m.Players(), m.RatedUnixMs())
		}
		s.matchEnded(m, c.GetPlayers(), e)
		return
	}
	var notices []notice
	if item := s.outboxes.Find(id); item != nil {
		stillToVoid := item.Kind() == creation.Tombstone && c.GetContinues()
		if stillToVoid || item.Kind().IsArrival() {
			return
		}
		notices = s.confirmTable(s.outboxes.Take(id), e)
	}
	t := s.tables.Get(id)
	if t == nil {
		return
	}
	if len(c.GetAborters()) > 0 {
		s.noteAborters(t.Mode, c.GetAborters())
		s.keepLineup(t)
	}
	over, settled := !c.GetContinues(), s.trackLeavers(t, c)
	if t.IsOpen() {
		s.staysEnded(t, c, notices, e)
	} else {
		for _, n := range c.GetPlayers() {
			if p := s.players.Get(game.PlayerID(n)); p != nil && p.Table == id {
				s.players.Judge(p, s.config.Queue(t.Mode.Queue), c)
				if slices.Contains(c.GetAbsent(), n) {
					p.MissedResult = c.GetResult()
				}
			}
			s.release(t, game.PlayerID(n), e)
		}
		over = len(t.Players()) == 0 && len(t.Leavers()) == 0
	}
	if over {
		s.receipts.Renew(id, t.Owner, s.now)
		s.tables.Remove(t)
	}
	for _, player := range settled {
		s.seatSettled(player, e)
	}
	s.players.Evict()
}

// release unbinds a player from a table, if the player is bound to it. The caller calls Evict.
func (s *State) release(t *tables.Table, id game.PlayerID, e *Effects) {
	p := s.players.Get(id)
	if !s.tables.Release(t, id) || p == nil || p.Table != t.ID {
		return
	}
	if !s.config.ForPractice(t.Mode.Queue) {
		s.players.Promote(p)
	}
	p.Table = 0
	s.players.Touch(p)
	if r := p.Room; r != nil {
		stillThere := func(m rooms.Member) bool { return s.players.Get(m.Player).Table == t.ID }
		if r.Table() == t.ID && s.openTableOfRoom(r) == nil && !r.Has(stillThere) {
			r.ForgetTable()
		}
		s.roomChanged(r, e)
	}
}

// Tables lists a shard's live tables: the confirmed ones by id, followed by those that are still in its outbox.
func (s *State) Tables(group game.GroupID) (ids []game.TableID) {
	for id := range s.tables.IDs() {
		if id.Shard() == group {
			ids = append(ids, id)
		}
	}
	slices.Sort(ids)
	for item := range s.outboxes.All {
		if item.ID().Shard() == group && item.Match == 0 && item.Kind().NamesTable() {
			ids = append(ids, item.ID())
		}
	}
	return ids
}

// Ending returns the command that frees the players of a table, whether its shard has confirmed it or not.
func (s *State) Ending(id game.TableID) *coordpb.Command {
	var bound []game.PlayerID
	if m := s.matches.At(id); m != nil && s.outboxes.Find(id) == nil {
		bound = m.Players()
	} else if t := s.tables.Get(id); t != nil {
		bound = t.Players()
	} else {
		return &coordpb.Command{Body: &coordpb.Command_Created{Created: refusal(id)}}
	}
	ended := &coordpb.Ended{Table: uint64(id)}
	for _, p := range bound {
		ended.Players = append(ended.Players, uint64(p))
	}
	return &coordpb.Command{Body: &coordpb.Command_Ended{Ended: ended}}
}
