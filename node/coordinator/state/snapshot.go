package state

import (
	"errors"
	"fmt"
	"io"
	"iter"
	"slices"

	"google.golang.org/protobuf/encoding/protowire"
	"google.golang.org/protobuf/proto"

	"teahouse/node/coordinator/coordpb"
	"teahouse/node/coordinator/state/internal/challenges"
	"teahouse/node/coordinator/state/internal/outbox"
	"teahouse/node/coordinator/state/internal/queueconfig"
	"teahouse/node/coordinator/state/internal/tickets"
	"teahouse/pkg/cluster/versions"
	"teahouse/pkg/game"
)

const snapshotVersion = 1

// The fields of coordpb.Snapshot that are streamed.
const (
	playersField protowire.Number = 10
	tablesField  protowire.Number = 13
	matchesField protowire.Number = 60
)

// image is the state at one log index. WriteTo sorts and encodes it while the state changes.
type image struct {
	rest                  *coordpb.Snapshot
	players               func() iter.Seq[proto.Message]
	tables, matches       iter.Seq[proto.Message]
	waiting, matchTickets func() []*coordpb.Ticket
	rooms                 func() []*coordpb.Room
}

// Snapshot captures the state in a time that does not depend on the number of players or tables: those are copied on
// write. Values that are never modified (settings, members, creations, last answers) are shared.
func (s *State) Snapshot() io.WriterTo {
	out := &coordpb.Snapshot{
		Version: snapshotVersion, NowMs: s.now, Settings: s.config.Settings(), LastTicket: s.lastID, LastRevision: s.rooms.LastRevision(),
		Maintenance: s.maintenance, MatchesFound: s.matchesFound, Carried: s.carried, NodesWanted: s.nodesWanted,
		Receipts: s.receipts.All(), Transfers: s.transfers.Message(), Challenges: s.challenges.Message(), Spending: s.spending,
	}
	s.topology.Save(out)
	s.outboxes.Save(out)
	s.capacity.Budgets.Save(out)
	return &image{
		rest: out, players: s.players.Freeze(out), tables: s.tables.Freeze(), matches: s.matches.Freeze(),
		waiting: s.live.Freeze(), matchTickets: s.matchTickets.Freeze(), rooms: s.rooms.Freeze(),
	}
}

// WriteTo writes the image as one coordpb.Snapshot, without building the whole message. Equal states give equal bytes.
func (i *image) WriteTo(w io.Writer) (int64, error) {
	all := i.players()
	i.rest.Waiting, i.rest.MatchTickets, i.rest.Rooms = i.waiting(), i.matchTickets(), i.rooms()
	out := &stream{w: w}
	out.rest, out.err = proto.MarshalOptions{Deterministic: true}.Marshal(i.rest)
	out.merge(playersField, all)
	out.merge(tablesField, i.tables)
	out.merge(matchesField, i.matches)
	out.copyBefore(protowire.MaxValidNumber)
	return out.written, out.err
}

// Unknown is an error that names the part of a snapshot that this binary cannot read.
type Unknown string

func (u Unknown) Error() string { return string(u) }

// Restore reads what Snapshot has written. Damaged input is an error.
func Restore(data []byte) (*State, error) {
	encodedPlayers, rest, err := split(data, playersField)
	if err != nil {
		return nil, err
	}
	in := &coordpb.Snapshot{}
	if err := proto.Unmarshal(rest, in); err != nil {
		return nil, err
	}
	if in.GetVersion() != snapshotVersion {
		return nil, Unknown(fmt.Sprintf("a snapshot of version %d, this binary knows %d", in.GetVersion(), snapshotVersion))
	}
	if what := versions.Unknown(in); what != "" {
		return nil, Unknown(what)
	}
	s := New()
	if err := s.loadPlayers(encodedPlayers); err != nil {
		return nil, err
	}
	s.players.Load(in)
	s.now, s.lastID, s.maintenance, s.matchesFound = in.NowMs, in.LastTicket, in.Maintenance, in.MatchesFound
	s.carried, s.nodesWanted, s.spending = in.Carried, in.NodesWanted, in.Spending
	if in.Settings != nil && !s.config.Adopt(in.Settings) {
		return nil, errors.New("invalid settings")
	}
	for _, r := range in.Receipts {
		s.receipts.Add(r)
	}
	// Each step refers to what the earlier ones have loaded.
	for _, load := range []func(*coordpb.Snapshot) error{
		s.topology.Load, s.loadRooms, s.loadMatches, s.loadChallenges, s.loadTickets, s.loadTables, s.players.LoadIdle,
	} {
		if err := load(in); err != nil {
			return nil, err
		}
	}
	if !s.validHeadroom(in.Headroom) {
		return nil, errors.New("the headroom does not fit the shards")
	}
	s.capacity.Budgets.Load(in)
	return s, nil
}

// loadPlayers decodes one player at a time, because the messages of all would take as much memory again as the state.
func (s *State) loadPlayers(encoded [][]byte) error {
	load, m := s.players.Loader(), &coordpb.Player{}
	for _, data := range encoded {
		if err := proto.Unmarshal(data, m); err != nil {
			return err
		}
		if what := versions.Unknown(m); what != "" {
			return Unknown(what)
		}
		if err := load(m); err != nil {
			return err
		}
	}
	return nil
}

func (s *State) loadRooms(in *coordpb.Snapshot) error {
	if err := s.rooms.Load(in); err != nil {
		return err
	}
	for _, r := range s.rooms.Sorted() {
		for _, m := range r.Members() {
			p := s.players.Get(m.Player)
			if p == nil || p.Room != nil {
				return fmt.Errorf("player %d cannot be in room %d", m.Player, r.Code())
			}
			p.Room = r
		}
	}
	return nil
}

// loadMatches loads the correspondence matches and their transfers.
func (s *State) loadMatches(in *coordpb.Snapshot) error {
	for _, m := range in.Matches {
		id, table := game.TableID(m.Id), game.TableID(m.Table)
		var bound []game.PlayerID
		for _, seat := range m.Seats {
			bound = append(bound, game.PlayerID(seat.Player))
		}
		switch {
		case id == 0 || s.matches.Get(id) != nil || !s.players.KnowsEach(bound):
			return fmt.Errorf("match %v is listed twice, or its players do not match", id)
		case table == 0:
		case s.topology.Shard(table.Shard()) == nil || s.matches.At(table) != nil:
			return fmt.Errorf("match %v has no shard, or shares its table", id)
		}
		s.addMatch(m)
	}
	s.transfers.Load(in.Transfers)
	for _, t := range s.transfers.Open() {
		if !t.Decided && s.topology.Shard(game.GroupID(t.Target)) == nil {
			return fmt.Errorf("transfer %d has no target", t.Number)
		}
	}
	return nil
}

func (s *State) loadChallenges(in *coordpb.Snapshot) error {
	if err := s.challenges.Load(in.Challenges); err != nil {
		return err
	}
	for _, c := range in.Challenges.GetChallenges() {
		if !s.players.KnowsEach(challenges.Pinned(c)) {
			return fmt.Errorf("challenge %d and its players do not match", c.Id)
		}
		s.repin(nil, c)
	}
	return nil
}

// loadTickets loads the waiting tickets, and the outboxes with the paired ones.
func (s *State) loadTickets(in *coordpb.Snapshot) error {
	for _, m := range in.MatchTickets {
		t, err := s.decodeTicket(m)
		if err != nil {
			return err
		}
		if t.Seats == nil {
			return fmt.Errorf("correspondence ticket %d has no seats", t.ID)
		}
		s.addMatchTicket(t)
	}
	for _, m := range in.Waiting {
		t, err := s.decodeTicket(m)
		if err != nil {
			return err
		}
		if t.Seats != nil || t.Players == nil {
			return fmt.Errorf("ticket %d cannot wait in a live queue", t.ID)
		}
		s.live.Add(t)
	}
	return s.outboxes.Load(in, func(item *outbox.Item, paired []*coordpb.Ticket) error {
		if m := s.matches.At(item.ID()); m != nil {
			item.Match = m.ID()
		}
		for _, m := range paired {
			t, err := s.decodeTicket(m)
			if err != nil {
				return err
			}
			if live := t.Seats == nil; live != (item.Match == 0) {
				return fmt.Errorf("ticket %d does not fit table %v", t.ID, item.ID())
			}
			if item.Match == 0 {
				s.live.Pair(t, item.ID())
			}
			item.Tickets = append(item.Tickets, t)
		}
		return nil
	})
}

// decodeTicket reads a ticket, and checks it against the players and the tickets that are loaded.
func (s *State) decodeTicket(m *coordpb.Ticket) (*tickets.Ticket, error) {
	t := tickets.FromMessage(m, s.rooms.Get(m.Room))
	if (t.Play != nil) != (t.Key.Queue == queueconfig.Private) {
		return nil, fmt.Errorf("ticket %d is of a table and of a queue", t.ID)
	}
	fits := s.players.KnowsEach(t.Players) && s.live.Get(t.ID) == nil && s.matchTickets.Get(t.ID) == nil
	if t.Seats != nil {
		fits = fits && slices.EqualFunc(t.Players, t.Seats, func(id game.PlayerID, seat *coordpb.MatchSeat) bool { return uint64(id) == seat.Player })
	} else {
		fits = fits && !slices.ContainsFunc(t.Players, func(id game.PlayerID) bool { return s.players.Get(id).Ticket != t.ID })
	}
	if !fits {
		return nil, fmt.Errorf("ticket %d and its players do not match", t.ID)
	}
	return t, nil
}

func (s *State) loadTables(in *coordpb.Snapshot) error {
	for _, m := range in.Tables {
		id := game.TableID(m.Id)
		if s.topology.Shard(id.Shard()) == nil {
			return fmt.Errorf("table %v has no shard", id)
		}
		arrives := func(ticket uint64) bool {
			t := s.live.Get(ticket)
			return t != nil && s.outboxes.Destination(t) == id && t.Item() != id
		}
		if err := s.tables.Load(m, arrives); err != nil {
			return err
		}
	}
	return nil
}
