package state

import (
	"errors"
	"fmt"
	"io"
	"slices"

	"google.golang.org/protobuf/proto"

	"teahouse/node/coordinator/coordpb"
	"teahouse/pkg/game"
	"teahouse/pkg/token"
	"teahouse/pkg/versions"
)

const snapshotVersion = 1

// Snapshot captures the state in a time that does not depend on the number of players or tables: those are copied on
// write. Values that are never modified (settings, members, creations, last answers) are shared.
func (s *State) Snapshot() io.WriterTo {
	out := &coordpb.Snapshot{
		Version: snapshotVersion, NowMs: s.now, Cluster: s.cluster, Settings: s.settings, Members: s.members,
		LastPlayer: s.lastPlayer, LastTicket: s.lastTicket, LastEpoch: s.lastEpoch,
		Replacement: s.replacing.message(), LastRevocation: s.revoked.Last(), ForgottenRevocation: s.revoked.Forgotten(),
		Voters: s.voters, Arranging: s.arranging, Hold: s.hold, MatchClocks: s.matchClocks, Votes: s.votes, Manual: s.manual, LastRevision: s.lastRevision, Maintenance: s.maintenance,
	}
	out.Receipts, out.MatchesFound = slices.Clip(s.receipts.list), s.matchesFound
	out.Transfers, out.Challenges = s.transfers.message(), s.challenges.message()
	for _, sh := range s.shards {
		out.Shards = append(out.Shards, sh.message())
	}
	i := &image{
		rest: out, players: s.players.freeze(), tables: s.tables.freeze(), revoked: slices.Clone(s.revoked.After(0, s.revoked.Len())),
		waiting: make([]ticket, 0, s.waiting), rooms: make([]room, 0, len(s.rooms)),
	}
	for _, q := range s.queues {
		for _, t := range q.tickets {
			i.waiting = append(i.waiting, *t)
		}
	}
	i.matches = s.matches.freeze()
	for _, t := range s.matchTickets {
		i.matchTickets = append(i.matchTickets, *t)
	}
	for _, r := range s.rooms {
		i.rooms = append(i.rooms, *r)
	}
	return i
}

func (sh *shard) message() *coordpb.Shard {
	m := &coordpb.Shard{
		Id: uint32(sh.id), Replicas: sh.replicas, LastSeq: sh.lastSeq, RefusedUntilMs: sh.refusedUntil,
		First: sh.first, Arranging: sh.arranging, Filling: sh.filling, State: sh.state, Ending: sh.ending,
		MatchesRefusedUntilMs: sh.matchesRefusedUntil, FullUntilMs: sh.fullUntil,
	}
	for _, item := range sh.outbox {
		p := &coordpb.Pending{Create: item.create, SinceMs: item.sinceMs}
		for _, t := range item.tickets {
			p.Tickets = append(p.Tickets, t.message())
		}
		m.Outbox = append(m.Outbox, p)
	}
	return m
}

func (t *ticket) message() *coordpb.Ticket {
	m := &coordpb.Ticket{
		Id: t.id, Rating: t.rating, JoinedMs: t.joinedMs,
		Queue: t.key.name, Mode: t.key.mode, Stake: t.key.stake, Hands: t.key.hands, Away: t.away, Play: t.play, Seats: t.seats,
	}
	if t.room != nil {
		m.Room = t.room.code
	}
	for i, id := range t.players { // a backend's open table may have none
		if i == 0 {
			m.Player = uint64(id)
		} else {
			m.Others = append(m.Others, uint64(id))
		}
	}
	return m
}

// playerBuffer is reused for the messages of all players.
type playerBuffer struct {
	player coordpb.Player
	place  coordpb.Place
	played coordpb.Played
	last   coordpb.Pair
}

// message is valid until the buffer's next use.
func (p *player) message(b *playerBuffer) *coordpb.Player {
	m := &b.player
	b.place = coordpb.Place{Gateway: p.gateway, Session: p.session, Origin: p.origin, OpenTables: p.openTables}
	*m = coordpb.Player{
		Id: uint64(p.id), Name: p.name, Epoch: p.epoch,
		Place:  &b.place,
		Device: p.device, Attempt: p.attempt, Displaced: p.displaced, Family: p.family,
		Ticket: p.ticket, Table: uint64(p.table),
		SeenMs: p.seen, Newcomer: p.newcomer, LostTicket: p.lost.ticket, LostCode: uint32(p.lost.code),
		MatchKeys: p.matchKeys, Revoked: p.revoked,
	}
	if p.played != (played{}) {
		m.Played = &b.played
		b.played = coordpb.Played{Table: uint64(p.played.table), Queue: p.played.name, Mode: p.played.mode, Hands: p.played.hands, Seat: p.played.seat}
		b.played.Lineup, b.played.Offered = p.played.lineup, p.played.offered
	}
	m.Abandoned, m.BarredUntilMs, m.Rating = p.abandoned, p.barredUntil, p.rating
	if p.last != nil {
		m.Last = &b.last
		b.last = coordpb.Pair{
			Number: p.last.number, Hash: p.last.hash[:], Code: uint32(p.last.result.Code),
			Ticket: p.last.result.Ticket, Table: uint64(p.last.result.Table),
			Floor: p.last.result.Floor, Points: p.last.result.Points,
		}
	}
	return m
}

// Unknown is an error that says what in a snapshot this binary does not know.
type Unknown string

func (u Unknown) Error() string { return string(u) }

// Restore reads what was written of a Snapshot. Damaged input is an error.
func Restore(data []byte) (*State, error) {
	in := &coordpb.Snapshot{}
	if err := proto.Unmarshal(data, in); err != nil {
		return nil, err
	}
	if in.GetVersion() != snapshotVersion {
		return nil, Unknown(fmt.Sprintf("a snapshot of version %d, this binary knows %d", in.GetVersion(), snapshotVersion))
	}
	if what := versions.Unknown(in); what != "" {
		return nil, Unknown(what)
	}
	s := New()
	s.now, s.cluster, s.settings = in.GetNowMs(), in.GetCluster(), in.GetSettings()
	s.lastPlayer, s.lastTicket, s.lastEpoch = in.GetLastPlayer(), in.GetLastTicket(), in.GetLastEpoch()
	s.replacing = restoreReplacement(in.GetReplacement())
	s.matchClocks = in.GetMatchClocks()
	s.voters, s.arranging, s.hold, s.lastRevision = in.GetVoters(), in.GetArranging(), in.GetHold(), in.GetLastRevision()
	s.maintenance, s.votes, s.manual, s.matchesFound = in.GetMaintenance(), in.GetVotes(), in.GetManual(), in.GetMatchesFound()
	s.revoked.Forget(in.GetForgottenRevocation())
	for _, r := range in.GetRevocations() {
		s.revoked.Add(token.Revocation{
			Number: r.GetNumber(), Player: r.GetPlayer(), Family: r.GetFamily(), All: r.GetAll(), Until: r.GetUntilMs(),
			Ban: token.Ban{EndsUnixMs: r.GetBanEndsUnixMs(), Restorable: r.GetRestorable(), Lift: r.GetLift()},
		})
	}
	for _, r := range in.GetReceipts() {
		s.receipts.add(r)
	}
	s.revoked.Reach(in.GetLastRevocation())
	if in.GetMembers() != nil {
		s.members = in.GetMembers()
	}
	if err := errors.Join(s.restorePlayers(in), s.restoreShards(in), s.restoreTickets(in), s.restoreTables(in), s.countMatches(), s.restoreTransfers(in.GetTransfers())); err != nil {
		return nil, err
	}
	if s.settings != nil && !validSettings(s.settings) {
		return nil, errors.New("invalid settings")
	}
	return s, nil
}

func (s *State) restorePlayers(in *coordpb.Snapshot) error {
	for _, m := range in.GetPlayers() {
		p := &player{
			id: game.PlayerID(m.GetId()), name: m.GetName(), epoch: m.GetEpoch(),
			gateway: m.GetPlace().GetGateway(), session: m.GetPlace().GetSession(),
			device: m.GetDevice(), attempt: m.GetAttempt(), displaced: m.GetDisplaced(), family: m.GetFamily(),
			ticket: m.GetTicket(), table: game.TableID(m.GetTable()),
			origin: m.GetPlace().GetOrigin(), seen: m.GetSeenMs(), newcomer: m.GetNewcomer(),
			lost: lost{m.GetLostTicket(), game.Code(m.GetLostCode())}, matchKeys: m.GetMatchKeys(), revoked: m.GetRevoked(),
		}
		p.abandoned, p.barredUntil, p.rating = m.GetAbandoned(), m.GetBarredUntilMs(), m.GetRating()
		p.openTables = m.GetPlace().GetOpenTables()
		s.barred = max(s.barred, p.barredUntil)
		if at := m.GetPlayed(); at != nil {
			p.played = played{game.TableID(at.GetTable()), modeKey{at.GetQueue(), at.GetMode()}, at.GetHands(), at.GetSeat(), at.GetLineup(), at.GetOffered()}
		}
		if last := m.GetLast(); last != nil {
			if len(last.GetHash()) != len(pair{}.hash) {
				return fmt.Errorf("hash of %d bytes", len(last.GetHash()))
			}
			p.last = &pair{number: last.GetNumber(), hash: [32]byte(last.GetHash()), result: Result{
				Code: game.Code(last.GetCode()), Ticket: last.GetTicket(), Table: game.TableID(last.GetTable()),
				Floor: last.GetFloor(), Points: last.GetPoints(),
			}}
		}
		s.players.put(p.id, p)
	}
	if err := errors.Join(s.restoreRooms(in), s.restoreMatches(in)); err != nil {
		return err
	}
	for i, list := range [][]uint64{in.GetIdle(), in.GetNewcomers()} {
		for _, id := range list {
			p := s.players.get(game.PlayerID(id))
			if p == nil || p.standing != (standing{}) || p.busy() || p.held() > 0 || p.newcomer != (i == 1) {
				return fmt.Errorf("player %d cannot be idle", id)
			}
			s.visitors.enter(p)
		}
	}
	for _, p := range s.players.all() {
		if p.busy() {
			s.visitors.enter(p)
		}
	}
	return nil
}

func (s *State) restoreShards(in *coordpb.Snapshot) error {
	for i, m := range in.GetShards() {
		sh := &shard{
			id: game.GroupID(m.GetId()), replicas: m.GetReplicas(),
			lastSeq: m.GetLastSeq(), refusedUntil: m.GetRefusedUntilMs(), matchesRefusedUntil: m.GetMatchesRefusedUntilMs(),
			first: m.GetFirst(), arranging: m.GetArranging(), filling: m.GetFilling(), state: m.GetState(), ending: m.GetEnding(),
			fullUntil: m.GetFullUntilMs(),
		}
		if int(sh.id) != i+1 {
			return fmt.Errorf("shard %d stands at position %d", sh.id, i+1)
		}
		s.shards = append(s.shards, sh)
		var last uint64
		for _, p := range m.GetOutbox() {
			item := &pending{create: p.GetCreate(), sinceMs: p.GetSinceMs()}
			if item.create == nil || item.table().Shard() != sh.id || item.table().Seq() <= last {
				return fmt.Errorf("outbox of shard %d is out of order", sh.id)
			}
			last = item.table().Seq()
			for _, t := range p.GetTickets() {
				tk, err := s.restoreTicket(t)
				if err != nil {
					return err
				}
				tk.table = item.table()
				item.tickets = append(item.tickets, tk)
			}
			sh.outbox = append(sh.outbox, item)
		}
	}
	return nil
}

func (s *State) restoreTickets(in *coordpb.Snapshot) error {
	for _, m := range in.GetWaiting() {
		t, err := s.restoreTicket(m)
		if err != nil {
			return err
		}
		if t.seats != nil || t.players == nil {
			return fmt.Errorf("ticket %d cannot wait in a live queue", t.id)
		}
		s.enqueue(t)
	}
	return nil
}

func (s *State) restoreTicket(m *coordpb.Ticket) (*ticket, error) {
	t := &ticket{
		id: m.GetId(), players: []game.PlayerID{game.PlayerID(m.GetPlayer())}, rating: m.GetRating(), joinedMs: m.GetJoinedMs(), away: m.GetAway(),
		key: queueKey{modeKey{m.GetQueue(), m.GetMode()}, m.GetStake(), m.GetHands()}, play: m.GetPlay(), room: s.rooms[m.GetRoom()],
		seats: m.GetSeats(),
	}
	for _, id := range m.GetOthers() {
		t.players = append(t.players, game.PlayerID(id))
	}
	if t.players[0] == 0 && t.play.GetOpen() && t.play.Order != nil {
		t.players = nil
	}
	if (t.play != nil) != (t.key.name == ownTables) {
		return nil, fmt.Errorf("ticket %d is of a table and of a queue", t.id)
	}
	if t.seats != nil {
		return t, s.checkMatchTicket(t)
	}
	for _, id := range t.players {
		if p := s.players.get(id); p == nil || p.ticket != t.id || s.tickets[t.id] != nil {
			return nil, fmt.Errorf("ticket %d and its players do not match", t.id)
		}
	}
	s.tickets[t.id] = t
	return t, nil
}

func (s *State) restoreTables(in *coordpb.Snapshot) error {
	for _, m := range in.GetTables() {
		id := game.TableID(m.GetId())
		sh := s.shard(id.Shard())
		if sh == nil || s.tables.get(id) != nil {
			return fmt.Errorf("table %v has no shard or is listed twice", id)
		}
		t := &roomTable{id: id, modeKey: modeKey{m.GetQueue(), m.GetMode()}, owner: m.GetOwner(), key: m.GetKey(), unwatched: m.GetUnwatched()}
		for _, n := range m.GetPlayers() {
			t.players = append(t.players, game.PlayerID(n))
		}
		s.tables.put(id, t)
		s.countSeated(t, len(t.players))
		sh.open++
		if m.Chairs != nil {
			if err := s.restoreChairs(t, m.Chairs); err != nil {
				return err
			}
		}
	}
	return nil
}
