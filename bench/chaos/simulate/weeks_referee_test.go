package simulate

import (
	"context"
	"slices"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/node/table/tablepb"
	"teahouse/pkg/game"
	"teahouse/pkg/store"
	"teahouse/pkg/wire/wirepb"
)

// referee times every turn by the simulated clock, and stands in for the checkpoint database. Type book checks the moves themselves.
type referee struct {
	turns    map[turnKey]*turn
	order    []*turn
	open     map[game.TableID]*turn
	downtime time.Duration // total time for which the whole cluster was down
	finished map[game.TableID]bool
	resigned map[game.TableID]bool
	results  map[game.PlayerID]int
}

func newReferee() referee {
	return referee{
		turns: map[turnKey]*turn{}, open: map[game.TableID]*turn{}, finished: map[game.TableID]bool{}, resigned: map[game.TableID]bool{},
		results: map[game.PlayerID]int{},
	}
}

// turnKey determines the id of a turn.started webhook.
type turnKey struct {
	table  game.TableID // the match's original table
	seat   int
	prompt uint64
}

type turn struct {
	turnKey
	player game.PlayerID
	hand   uint32
	moves  uint64        // moves that the seat had made before this turn
	began  time.Duration // season.uptime at the start of the turn
	frozen time.Duration // time spent frozen in transfers

	shard   game.GroupID // the shard that hosts the match
	term    uint64       // the shard's Raft term when the turn began or was transferred to it
	leaders uint64       // leader changes during the turn on earlier shards

	announcedAt     game.TableID
	read, forgotten bool
}

// uptime is the simulated time minus the outages of the whole cluster. Only this time counts towards a turn's limit.
func (s *season) uptime() time.Duration { return s.now - s.downtime }

// checkEnd checks the uptime of a turn's actual or announced end. It allows seconds for message delay, and for each leader change the
// elapsed time that the old leader had not yet replicated.
func (s *season) checkEnd(t *turn, what string, end time.Duration, mayBeEarlier bool) {
	const skew, lostWithLeader = 10 * time.Second, doze + 5*time.Second
	leaders := s.leadersOf(t)
	if took := end - t.began; took < turnTime-skew && !mayBeEarlier || took > turnTime+t.frozen+skew+time.Duration(leaders)*lostWithLeader {
		s.book.violate("table %v: %s of seat %d is %v after its prompt, with %d new leaders", t.table, what, t.seat, took, leaders)
	}
}

// leadersOf counts the leader changes during a turn.
func (s *season) leadersOf(t *turn) uint64 {
	term := t.term
	for _, r := range s.groups[t.shard].replicas {
		term = max(term, r.term)
	}
	return t.leaders + term - t.term
}

func (s *season) uptimeAt(wall time.Time) time.Duration { return wall.Sub(beginning) - s.downtime }

// committed looks at a shard's tables after each entry that can begin or end a turn.
func (s *season) committed(r *replica, e logged) {
	batch := &tablepb.Batch{}
	if r.g.id == game.Coordinator {
		s.coordinated(r, e)
		return
	}
	if proto.Unmarshal(e.data, batch) != nil {
		return
	}
	if !slices.ContainsFunc(batch.Commands, func(raw []byte) bool { // skip entries that should not begin or end a turn; if one does, the timing checks fail
		c := &tablepb.Command{}
		if proto.Unmarshal(raw, c) != nil {
			return false
		}
		s.transferred(r, c.GetTransfer())
		turns := c.GetCreate() != nil || c.GetMove() != nil || c.GetDeadline() != nil
		return c.Table != 0 && turns || c.GetTransfer() != nil
	}) {
		return
	}
	for _, m := range s.running(r, r.snap()) {
		s.observe(m, e.term)
	}
}

func (s *season) observe(m *tablepb.Table, term uint64) {
	id := game.TableID(m.Correspondence.GetMatch())
	if s.book.tables[id] == nil && m.GameVersion == 2 {
		s.happened["match of the new version"]++
	}
	if s.book.table(id); m.Voided {
		s.book.violate("table %v is void: %s", id, m.Reason)
	}
	if t := s.open[id]; t != nil && m.Seats[t.seat].Prompt.GetNumber() != t.prompt {
		s.ended(t, m)
	}
	for i, seat := range m.Seats {
		key := turnKey{id, i, seat.Prompt.GetNumber()}
		if key.prompt != 0 && s.turns[key] == nil {
			t := &turn{turnKey: key, player: game.PlayerID(seat.Player), hand: m.Hand, moves: seat.Number, began: s.uptime(), shard: game.TableID(m.Id).Shard(), term: term}
			s.turns[key], s.open[id], s.order = t, t, append(s.order, t)
		}
		if seat.Auto || seat.Resigned != 0 && !s.resigned[id] {
			s.book.violate("table %v: seat %d is on auto-play or has resigned without a missed deadline", id, i)
		}
	}
}

// ended checks how a turn has ended.
func (s *season) ended(t *turn, m *tablepb.Table) {
	delete(s.open, t.table)
	seat := m.Seats[t.seat]
	moved := seat.Number != t.moves
	s.checkEnd(t, "the end of the turn", s.uptime(), moved)
	switch {
	case moved:
	case !t.forgotten:
		s.book.violate("table %v: player %d has missed a turn despite daily visits", t.table, t.player)
	case (seat.Resigned != 0) != (m.Game == "strict"):
		s.book.violate("table %v of %s: after a missed deadline, resigned is %d", t.table, m.Game, seat.Resigned)
	case seat.Resigned != 0:
		s.resigned[t.table] = true
		s.happened["resignation"]++
	default:
		s.happened["timeout"]++
	}
}

// listed checks the deadline of a match in which it is the player's turn.
func (s *season) listed(player game.PlayerID, m *wirepb.Match) {
	if t := s.open[game.TableID(m.Id)]; t != nil && t.player == player {
		s.checkEnd(t, "the listed deadline", s.uptimeAt(time.UnixMilli(m.DeadlineUnixMs)), false)
	}
}

// write is a transaction that may fail before or after its commit.
func (s *season) write(commit func()) error {
	if s.fault(s.plan.database) {
		return errDatabase
	}
	if commit(); s.fault(s.plan.database) {
		return errDatabase
	}
	return nil
}

func (*season) LeaveMatch(context.Context, string, store.MatchExit) error { return nil }

func (s *season) SaveMatches(_ context.Context, _ string, _ []store.Checkpoint, turns []store.Turn) ([]game.TableID, error) {
	return nil, s.write(func() {
		for _, got := range turns {
			t := s.turns[turnKey{got.Match, got.Seat, got.Prompt}]
			switch {
			case t == nil || t.player != got.Player || t.hand != got.Hand || got.Match != s.matchAt[got.Table]:
				s.book.violate("a turn is announced that has not begun: %+v", got)
			case t.announcedAt != 0 && t.announcedAt != got.Table:
				s.book.violate("match %v: a turn is announced again after a transfer", t.table)
			case t.announcedAt != 0:
				s.happened["repeated announcement"]++
			case s.uptime()-t.began > time.Minute:
				s.book.violate("table %v: a turn is announced after %v", t.table, s.uptime()-t.began)
			default:
				t.announcedAt = got.Table
				s.checkEnd(t, "the announced deadline", s.uptimeAt(got.Deadline), false)
			}
		}
	})
}

func (s *season) FinishMatch(_ context.Context, _ string, r store.MatchResult) error {
	return s.write(func() {
		for _, p := range r.Players {
			if !s.finished[r.Match] {
				s.results[p]++
			}
		}
		s.finished[r.Match], s.stored[r.Match] = true, r
	})
}

func (s *season) OpenMatches(context.Context, string, game.TableID, int) ([]store.Checkpoint, error) {
	return nil, nil // nothing is restored
}

func (s *season) Checkpoint(context.Context, string, game.TableID) (store.Checkpoint, error) {
	return store.Checkpoint{}, store.ErrNotFound
}

// conclude checks that everything has been announced, settled and released.
func (s *season) conclude() {
	for _, t := range s.order {
		if t.announcedAt == 0 {
			s.book.violate("table %v: prompt %d of seat %d was never announced", t.table, t.prompt, t.seat)
		}
		s.book.table(t.table).ended[t.hand] = true // so that the final check requires the hand in the database
	}
	if len(s.book.tables) != s.matches || len(s.finished) != s.matches {
		s.book.violate("%d matches have started and %d finished, want %d", len(s.book.tables), len(s.finished), s.matches)
	}
	if c := s.groups[0].leader().n.coord.Counts(); c.Matches+c.MatchTickets+c.Pending > 0 {
		s.book.violate("the coordinator still holds %+v", c)
	}
}
