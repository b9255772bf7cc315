package state

import (
	"cmp"
	"crypto/hmac"
	"crypto/sha256"
	"encoding/binary"
	"maps"
	"math"
	"slices"

	"teahouse/node/coordinator/coordpb"
	"teahouse/node/match"
	"teahouse/pkg/game"
	"teahouse/pkg/planted"
	"teahouse/pkg/ring"
	"teahouse/pkg/versions"
	"teahouse/pkg/wire/wirepb"
)

const SeedLen = 32

// The rating window of a queue that configures none.
const defaultWindow, defaultWiden, defaultMaxWindow = 200, 50, 2000

// match fills the free chairs of open tables, and then makes tables from all queues, as long as there are shards that accept them.
func (s *State) match(m *coordpb.Match, e *Effects) Result {
	if len(m.GetSeed()) != SeedLen {
		return Result{Code: wirepb.Code_BAD_REQUEST}
	}
	loads := s.loads(s.now)
	room := s.room()
	for _, key := range s.sortedQueues() {
		q := s.queues[key]
		s.fillChairs(key, q, e)
		for _, t := range s.plan(key, q, s.now).Tables {
			id, ok := ring.Place(t.Tickets[0], loads, s.settings.GetSlackPercent())
			if !ok || room == 0 {
				break
			}
			room--
			sh := s.shard(game.GroupID(id))
			s.create(sh, t, m.GetSeed())
			loads[id-1] = s.load(sh, s.now)
			if !slices.Contains(e.Outbox, sh.id) {
				e.Outbox = append(e.Outbox, sh.id)
			}
		}
		q.tickets = slices.DeleteFunc(q.tickets, func(t *ticket) bool { return t.table != 0 })
		if len(q.tickets) == 0 {
			delete(s.queues, key)
		}
	}
	return Result{}
}

// MatchDue reports whether a Match at log time now would make a table or fill a chair. If not, next is the log time at
// which it would although nothing else has changed; 0 = never.
func (s *State) MatchDue(now uint64) (due bool, next uint64) {
	if !s.ready() || s.waiting == 0 {
		return false, 0
	}
	if due, next = s.fillingDue(now); due {
		return true, 0
	}
	sooner := func(at uint64) {
		if at > now && (next == 0 || at < next) {
			next = at
		}
	}
	if s.room() == 0 {
		return false, next // until a table ends
	}
	room := false // some shard accepts a table
	for _, l := range s.loads(now) {
		room = room || !l.Refuses
	}
	if !room {
		for _, sh := range s.shards {
			sooner(sh.refusedUntil)
		}
		return false, next
	}
	for key, q := range s.queues {
		plan := s.plan(key, q, now)
		if len(plan.Tables) > 0 {
			return true, 0
		}
		sooner(plan.NextMs)
	}
	return false, next
}

// room is how many more tables there may be.
func (s *State) room() int {
	most := int(s.settings.GetMaxTables())
	if most == 0 { // below level 3
		return math.MaxInt
	}
	n := s.tables.len()
	for _, sh := range s.shards {
		n += sh.pendingLive()
	}
	return max(0, most-n)
}

func (s *State) sortedQueues() []queueKey {
	return slices.SortedFunc(maps.Keys(s.queues), queueKey.compare)
}

// plan runs the matcher on one queue.
func (s *State) plan(key queueKey, q *queue, now uint64) match.Plan {
	if key.name == ownTables { // rooms bring their own company
		var plan match.Plan
		for _, t := range q.tickets {
			if !t.away {
				plan.Tables = append(plan.Tables, match.Table{Tickets: []uint64{t.id}, Bots: t.bots()})
			}
		}
		return plan
	}
	return match.Run(q.waiting(), now, s.matchSettings(key.modeKey))
}

// waiting returns the queue's tickets for the matcher: those whose players are there.
func (q *queue) waiting() []match.Ticket {
	waiting := make([]match.Ticket, 0, len(q.tickets))
	for _, t := range q.tickets {
		if !t.away {
			waiting = append(waiting, match.Ticket{ID: t.id, Rating: t.rating, JoinedMs: t.joinedMs, People: len(t.players)})
		}
	}
	return waiting
}

// matchSettings returns the matcher's settings for a mode. Those of a mode that is no longer offered match
// nobody: its tickets wait until they are cancelled.
func (s *State) matchSettings(key modeKey) match.Settings {
	rules := s.queueSettings(key.name)
	played := mode(rules, key.mode)
	if played == nil {
		return match.Settings{}
	}
	settings := match.Settings{
		Seats:  int(cmp.Or(played.GetSeats(), s.settings.GetSeats())),
		Window: rules.GetWindow(), WidenPerSecond: rules.GetWidenPerSecond(), MaxWindow: rules.GetMaxWindow(),
		BotsAfterMs: rules.GetBotsAfterMs(), Alone: rules.GetAlone(),
		MinSeats: int(played.GetMinSeats()), StartAfterMs: startAfter(rules, played),
	}
	neverOpens := settings.Window == 0 && (settings.WidenPerSecond == 0 || settings.MaxWindow == 0)
	if neverOpens && !rules.GetZeroWindow() && s.allows(versions.Policies) { // the configuration omits the window
		settings.MaxWindow, settings.WidenPerSecond = cmp.Or(settings.MaxWindow, defaultMaxWindow), cmp.Or(settings.WidenPerSecond, defaultWiden)
		settings.Window = min(defaultWindow, settings.MaxWindow)
	}
	for seat, team := range teamsAt(declaration(s.settings, played.GetGame()), uint32(settings.Seats)) {
		settings.Teams[seat] = uint8(team)
	}
	return settings
}

// bots returns how many bots complete the private table of a room's ticket.
func (t *ticket) bots() int {
	switch {
	case t.seats != nil:
		return int(t.play.GetSeats()) - len(t.players)
	case t.room == nil:
		return 0
	}
	return t.room.tableSize() - len(t.players)
}

// loads returns the shards' loads for placement, by shard id.
func (s *State) loads(now uint64) []ring.Load {
	loads := make([]ring.Load, len(s.shards))
	for i, sh := range s.shards {
		loads[i] = s.load(sh, now)
	}
	return loads
}

// load counts a shard's live tables only.
func (s *State) load(sh *shard, now uint64) ring.Load {
	refuses := !s.accepts(sh, now) || now < sh.refusedUntil || sh.pendingLive() >= int(s.settings.GetMaxPending())
	return ring.Load{Shard: uint32(sh.id), Tables: uint32(sh.open + sh.pendingLive()), Refuses: refuses}
}

// accepts reports whether a shard is open and responsive. New tables go to other shards while it is stalled, or its oldest creation
// has had no answer for too long.
func (s *State) accepts(sh *shard, now uint64) bool {
	stuck := len(sh.outbox) > 0 && now-sh.outbox[0].sinceMs > uint64(s.settings.GetStuckMs())
	open := sh.state == coordpb.Shard_OPEN || planted.Is(planted.ServesRetiring)
	return open && !stuck && !s.stalled(sh)
}

// nextTable numbers a shard's next table, and returns the number before it too.
func (s *State) nextTable(sh *shard) (id game.TableID, after uint64) {
	after = sh.lastSeq
	sh.lastSeq++
	if s.allows(versions.Presence) {
		sh.lastSeq = max(sh.lastSeq, s.now)
	}
	return game.MakeTableID(sh.id, sh.lastSeq), after
}

// create gives a new table its number and puts it into its shard's outbox. The caller must remove the
// tickets from the queue's list.
func (s *State) create(sh *shard, t match.Table, seed []byte) {
	id, after := s.nextTable(sh)
	item := &pending{sinceMs: s.now}
	for _, n := range t.Tickets {
		tk := s.tickets[n]
		tk.table = id
		s.waiting--
		item.tickets = append(item.tickets, tk)
	}
	item.create = s.describe(id, item.tickets, t.Bots, seed)
	if s.allows(versions.Presence) {
		item.create.After = &after
	}
	sh.outbox = append(sh.outbox, item)
}

// derive returns 32 bytes for one purpose at one table.
func derive(seed []byte, use string, id game.TableID) []byte {
	mac := hmac.New(sha256.New, seed)
	mac.Write([]byte(use))
	mac.Write(binary.BigEndian.AppendUint64(nil, uint64(id)))
	return mac.Sum(nil)
}
