package state

import (
	"slices"

	"teahouse/node/coordinator/coordpb"
	"teahouse/node/coordinator/state/internal/players"
	"teahouse/node/coordinator/state/internal/tables"
	"teahouse/node/coordinator/state/internal/tickets"
	"teahouse/node/table/creation"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// openTableOf returns the open table at which a player has a stay, or nil. p may be nil.
func (s *State) openTableOf(p *players.Player) *tables.Table {
	if p == nil {
		return nil
	}
	if t := s.live.Get(p.Ticket); t != nil {
		return s.tables.GetOpen(s.outboxes.Destination(t))
	}
	return s.tables.GetOpen(p.Table)
}

// closing reports whether an open table has to end, because it would otherwise hold up a retiring shard or a maintenance.
func (s *State) closing(t *tables.Table) bool {
	if s.topology.Shard(t.ID.Shard()).State() != coordpb.Shard_OPEN {
		return true
	}
	if !s.maintenance.GetBegun() {
		return false
	}
	return len(t.Stays()) == 0 || slices.ContainsFunc(t.Stays(), func(st tables.Stay) bool { return !s.admits(st.Player) })
}

// dismiss marks a player's stay at an open table for the leader to end, and returns the stay's id, or 0 if there is none. p may be nil.
func (s *State) dismiss(p *players.Player) uint64 {
	if t := s.openTableOf(p); t != nil {
		return s.tables.Dismiss(t, p.ID)
	}
	return 0
}

// unseat applies a backend's request to remove a player from an open table. Result.Stay returns the id of the stay that will end.
func (s *State) unseat(m *coordpb.Unseat) Result {
	p := s.players.Get(game.PlayerID(m.GetPlayer()))
	if t := s.openTableOf(p); t == nil || uint64(t.ID) != m.GetTable() {
		return Result{}
	}
	return Result{Ticket: s.dismiss(p)}
}

// OpenSpec returns what an open table plays (see coordpb.Chairs), or nil, and the id of a player's stay there, or 0. The caller must
// not change the spec.
func (s *State) OpenSpec(table game.TableID, player game.PlayerID) (spec *linkpb.CreateTable, stayID uint64) {
	t := s.tables.GetOpen(table)
	if t == nil {
		return nil, 0
	}
	return t.Spec(), t.StayOf(player).ID
}

// staysEnded releases the players that c names from an open table, ignoring a stay that is not the player's current one. If c has
// overtaken the shard's answer to a player's arrival, it confirms that arrival. If c has likewise confirmed the table's creation, notices
// are the resulting notices for its players.
func (s *State) staysEnded(t *tables.Table, c *coordpb.Ended, notices []notice, e *Effects) {
	s.tables.Attend(t, c.GetAttendance())
	var leavers []game.PlayerID
	var explained []departure
	for i, id := range c.GetTickets()[:min(len(c.GetTickets()), len(c.GetPlayers()))] {
		st := t.StayOf(game.PlayerID(c.GetPlayers()[i]))
		if id == 0 || st.ID != id {
			continue
		}
		leavers = append(leavers, st.Player)
		if !t.Has(st.Player) {
			arrival := s.outboxes.Take(s.live.Get(st.Ticket).Item())
			notices = append(notices, s.bind(arrival, t, e)...)
		}
		if i < len(c.GetReasons()) {
			explained = append(explained, departure{st, c.Reasons[i]})
		}
	}
	if c.GetContinues() {
		s.tables.Vacate(t, leavers)
	} else {
		leavers = slices.Clone(t.Players())
	}
	for _, id := range leavers {
		s.release(t, id, e)
	}
	for _, d := range explained {
		s.unseated(t, d, e)
	}
	for _, n := range notices {
		if t.Has(n.player) {
			e.notices = append(e.notices, n)
		}
	}
	if r := s.rooms.Get(t.Room()); r != nil && r.Table() == t.ID && !c.GetContinues() {
		r.ForgetTable()
		for _, id := range r.Players() {
			if ticket := s.chairTicket(s.players.Get(id)); ticket != nil {
				s.endTicket(ticket, 0, wirepb.Code_TABLE_GONE, e)
			}
		}
		s.roomChanged(r, e)
	}
}

// shownTable returns the player's table, unless it is open and the player's client does not understand that.
func (s *State) shownTable(p *players.Player) game.TableID {
	if !p.OpenTables && s.tables.IsOpen(p.Table) {
		return 0
	}
	return p.Table
}

// leavesHiddenTable removes a player from a table that shownTable hides, because the player's client asks to play elsewhere. It
// reports whether the client has to wait for that.
func (s *State) leavesHiddenTable(p *players.Player) bool {
	if s.shownTable(p) == p.Table {
		return false
	}
	s.dismiss(p)
	return true
}

// leadsToOpen reports whether a live ticket is for an open table.
func (s *State) leadsToOpen(t *tickets.Ticket) bool {
	if item := s.outboxes.Find(t.Item()); item != nil {
		return item.Create.Open != nil || item.Kind() == creation.Arrival
	}
	return t.Play.GetOpen() || s.config.Mode(t.Key.ModeKey).GetOpen()
}

// endIfUnsupported ends a waiting ticket for an open table if a player's client does not understand such tables.
func (s *State) endIfUnsupported(t *tickets.Ticket, e *Effects) {
	i := slices.IndexFunc(t.Players, func(id game.PlayerID) bool { return !s.players.Get(id).OpenTables })
	if i >= 0 && s.leadsToOpen(t) {
		s.endTicket(t, t.Players[i], wirepb.Code_VERSION_UNSUPPORTED, e)
	}
}
