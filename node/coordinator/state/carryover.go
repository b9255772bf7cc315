package state

import (
	"cmp"
	"encoding/binary"
	"hash/fnv"
	"slices"

	"google.golang.org/protobuf/proto"

	"teahouse/node/coordinator/coordpb"
	"teahouse/node/coordinator/state/internal/challenges"
	"teahouse/node/coordinator/state/internal/queueconfig"
	"teahouse/node/coordinator/state/internal/tickets"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/versions"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// The carryover is the part of the state that a restored cluster gets back. The leader copies it to the database, record by record.

// The kinds of records. A restore applies them in this order, and those of a kind by id.
const (
	CarriedSettings = 1 + iota
	CarriedRated
	CarriedChallenge
	CarriedTicket
	CarriedPenalty
)

// Record is a record of the carryover.
type Record struct {
	Kind int
	ID   uint64
	// Version is comparable, and stays the same only as long as the record does.
	Version any

	body proto.Message
}

// Message returns the record in its stored form.
func (r Record) Message() *coordpb.Carried {
	m := new(coordpb.Carried)
	switch body := r.body.(type) {
	case *coordpb.CarriedSettings:
		m.Body = &coordpb.Carried_Settings{Settings: body}
	case *coordpb.RatedChallenge:
		m.Body = &coordpb.Carried_Rated{Rated: body}
	case *coordpb.Challenge:
		m.Body = &coordpb.Carried_Challenge{Challenge: body}
	case *coordpb.Ticket:
		m.Body = &coordpb.Carried_Ticket{Ticket: body}
	case *coordpb.Penalty:
		m.Body = &coordpb.Carried_Penalty{Penalty: body}
	}
	return m
}

// Carryover is the carryover at one log index. Any goroutine may read it without a lock.
type Carryover struct {
	settings      *coordpb.CarriedSettings
	challenges    *coordpb.Challenges
	tickets       func() []*coordpb.Ticket // nil = the level allows only the settings
	barred        map[game.PlayerID]uint64
	logMs, unixMs uint64
}

// Carryover captures the carryover at a time of the wall clock.
func (s *State) Carryover(unixMs uint64) Carryover {
	view := s.topology.View()
	c := Carryover{logMs: s.now, unixMs: unixMs, settings: &coordpb.CarriedSettings{
		Queues: s.config.Settings().GetQueues(), Maintenance: s.maintenance, Hold: view.Hold, Votes: view.Votes,
		MatchesPaused: view.MatchClocks.GetPaused(), DrainedGateways: view.Members.DrainedGateways, Spending: s.spending,
	}}
	for _, m := range view.Members.Members {
		c.settings.Nodes = append(c.settings.Nodes, &linkpb.Member{Name: m.Name, Weight: m.Weight, Zone: m.Zone})
	}
	if s.env.Allows(versions.Carrying) {
		c.challenges, c.tickets, c.barred = s.challenges.Message(), s.matchTickets.Freeze(), s.players.Barred()
	}
	return c
}

// Records lists the records, the settings first.
func (c Carryover) Records() []Record {
	all := make([]Record, 0, 1+len(c.challenges.GetRated())+len(c.challenges.GetChallenges()))
	all = append(all, Record{CarriedSettings, 0, c.settings, c.settings})
	if c.tickets == nil {
		return all
	}
	for _, r := range c.challenges.GetRated() {
		all = append(all, Record{CarriedRated, ratedID(r), r, r})
	}
	starting := make(map[uint64]bool)
	for _, challenge := range c.challenges.GetChallenges() {
		all = append(all, Record{CarriedChallenge, challenge.Id, challenge, challenge})
		if challenge.Stage == coordpb.Challenge_STARTING {
			starting[challenge.Id] = true
		}
	}
	for _, t := range c.tickets() {
		if !starting[t.Id] { // a challenge gives its own ticket, also one that was in an outbox
			all = append(all, Record{CarriedTicket, t.Id, t.Id, t})
		}
	}
	for player, until := range c.barred {
		p := &coordpb.Penalty{Player: uint64(player), UntilUnixMs: c.unixMs + until - c.logMs}
		all = append(all, Record{CarriedPenalty, p.Player, until, p})
	}
	return all
}

// ratedID orders rated challenges by time, and tells those of one millisecond apart by 20 bits of a hash.
func ratedID(r *coordpb.RatedChallenge) uint64 {
	hash := fnv.New32a()
	var buffer [128]byte
	text := append(buffer[:0], r.Queue...)
	for _, player := range r.Players {
		text = binary.BigEndian.AppendUint64(text, player)
	}
	hash.Write(text)
	return r.UnixMs<<20 | uint64(hash.Sum32()>>12)
}

// CarriedPlayers lists the players that the coordinator must remember for a record.
func CarriedPlayers(r *coordpb.Carried) (ids []game.PlayerID) {
	c := r.GetChallenge()
	for _, seat := range c.GetSeats() {
		if seat.GetPlayer() != 0 && challenges.Open(c) {
			ids = append(ids, game.PlayerID(seat.Player))
		}
	}
	for _, seat := range r.GetTicket().GetSeats() {
		ids = append(ids, game.PlayerID(seat.GetPlayer()))
	}
	if p := r.GetPenalty(); p != nil {
		ids = append(ids, game.PlayerID(p.Player))
	}
	return ids
}

// carry applies the records that this cluster does not have yet. Banned and deleted players then lose their tickets and challenges.
func (s *State) carry(m *coordpb.Carry, e *Effects) game.Code {
	switch {
	case !s.env.Allows(versions.Carrying):
		return wirepb.Code_LEVEL_LOW
	case m.GetFirst() > s.carried:
		return wirepb.Code_BAD_REQUEST
	}
	names := make(map[game.PlayerID]string)
	for _, p := range m.GetPlayers() {
		names[game.PlayerID(p.GetPlayer())] = p.GetName()
	}
	had := min(s.carried-m.GetFirst(), uint64(len(m.GetRecords())))
	for _, r := range m.GetRecords()[had:] {
		s.carried++
		if !s.fitsCarried(r) {
			continue
		}
		ids := CarriedPlayers(r)
		for _, id := range ids {
			s.players.Recall(id, cmp.Or(names[id], s.players.GuestName(id)))
		}
		s.recallRecord(r, m.GetUnixMs())
		s.players.TouchAll(ids...)
	}
	for _, p := range m.GetPlayers() {
		if id := game.PlayerID(p.GetPlayer()); p.GetGone() || s.players.Banned(id) {
			s.leaveChallenges(id, e)
			s.lockOut(id, true, e) // the restore of the matches decides who resigns
		}
	}
	s.players.Evict()
	return wirepb.Code_OK
}

// fitsCarried reports whether a record is complete and new. A ticket's queue may have closed just before the backup.
func (s *State) fitsCarried(r *coordpb.Carried) bool {
	ids := CarriedPlayers(r)
	for i, id := range ids {
		if !s.players.Issued(id) || slices.Contains(ids[:i], id) {
			return false
		}
	}
	unused := func(id uint64) bool {
		return id != 0 && id <= s.lastID && s.challenges.Get(id) == nil && s.matchTickets.Get(id) == nil
	}
	if c := r.GetChallenge(); c != nil {
		return unused(c.Id) && c.Play != nil && len(c.Seats) > 0 && !s.challenges.HasLink(c.Link)
	}
	if m := r.GetTicket(); m != nil {
		t := tickets.FromMessage(m, nil)
		private := t.Key.Queue == queueconfig.Private
		return unused(t.ID) && slices.Equal(t.Players, ids) && private == (t.Play != nil) && s.config.Offers(t.Key, true)
	}
	return true
}

// recallRecord adds a record whose players are remembered.
func (s *State) recallRecord(r *coordpb.Carried, unixMs uint64) {
	switch r := r.GetBody().(type) {
	case *coordpb.Carried_Rated:
		s.challenges.RecallRated(r.Rated)
	case *coordpb.Carried_Challenge:
		c := proto.CloneOf(r.Challenge)
		for _, seat := range c.Seats {
			if seat.Player != 0 && challenges.Open(c) { // the name may have been changed or withdrawn since
				seat.Name = s.players.Get(game.PlayerID(seat.Player)).Name
			}
		}
		s.challenges.Recall(c)
		s.repin(nil, c)
		if c.Stage == coordpb.Challenge_STARTING {
			s.addMatchTicket(challengeTicket(c))
		}
	case *coordpb.Carried_Ticket:
		s.addMatchTicket(tickets.FromMessage(r.Ticket, nil))
	case *coordpb.Carried_Penalty:
		if until := r.Penalty.GetUntilUnixMs(); until > unixMs {
			s.players.Bar(s.players.Get(game.PlayerID(r.Penalty.Player)), s.now+until-unixMs)
		}
	}
}
