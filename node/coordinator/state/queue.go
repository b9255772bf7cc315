package state

import (
	"cmp"
	"crypto/sha256"
	"fmt"
	"slices"
	"strings"

	"teahouse/node/coordinator/coordpb"
	"teahouse/pkg/game"
	"teahouse/pkg/planted"
	"teahouse/pkg/versions"
	"teahouse/pkg/wire/wirepb"
)

// maxStake bounds the points of one base unit.
const maxStake = 1_000_000

// join gives the player a ticket.
func (s *State) join(j *coordpb.Join) Result {
	hash := sha256.Sum256(fmt.Appendf(nil, "join %q %q %d %d", j.GetQueue(), j.GetMode(), j.GetStake(), j.GetHands()))
	return s.decide(j.GetPlayer(), j.GetEpoch(), j.GetNumber(), hash, func(p *player) Result {
		p.openTables = p.openTables || j.GetOpenTables()
		switch {
		case s.makesWay(p):
			return Result{Code: wirepb.Code_BUSY}
		case p.table != 0:
			return Result{Code: wirepb.Code_AT_TABLE, Table: p.table}
		case p.ticket != 0:
			return Result{Code: wirepb.Code_ALREADY_QUEUED, Ticket: p.ticket}
		case p.room != nil:
			return Result{Code: wirepb.Code_IN_ROOM}
		}
		key, code := s.queueKey(j)
		if code != wirepb.Code_OK {
			return Result{Code: code}
		}
		if s.keepsOut(key.name, p) {
			return Result{Code: wirepb.Code_QUEUE_UNKNOWN}
		}
		if mode(s.queueSettings(key.name), key.mode).GetOpen() && !p.openTables {
			return Result{Code: wirepb.Code_VERSION_UNSUPPORTED}
		}
		if refusal, kept := s.keptOut(p); kept && (refusal.Code != wirepb.Code_BARRED || !s.queueSettings(key.name).GetAlone()) { // nobody waits for him there
			return refusal
		}
		if refusal, poor := s.tooPoor(key, j.Points); poor {
			return refusal
		}
		full := s.waiting >= int(s.settings.GetMaxTickets())
		if s.queues[key] == nil {
			full = full || len(s.queues) >= int(s.settings.GetMaxQueues())
		}
		if most := int(s.settings.GetMaxOriginBusy()); most > 0 {
			full = full || s.visitors.busy(p.origin) >= most
		}
		if full {
			return Result{Code: wirepb.Code_QUEUE_FULL}
		}
		s.lastTicket = s.fresh(s.lastTicket)
		t := &ticket{id: s.lastTicket, players: []game.PlayerID{p.id}, rating: s.unrated(), joinedMs: s.now, key: key}
		if j.Rating != nil {
			t.rating = j.GetRating()
		}
		if j.Rating != nil || s.allows(versions.Policies) { // the previous one may be of another game
			s.rate(p, j.GetRating())
		}
		s.tickets[t.id] = t
		p.ticket, p.lost = t.id, lost{}
		s.enqueue(t)
		return Result{Ticket: t.id}
	})
}

// unrated is the rating of a ticket whose player's is not known, because the database was away: that of a newcomer. All replicas
// and builds must agree on it.
func (s *State) unrated() int64 {
	if !s.allows(versions.Rooms) { // tickets have no other
		return 1500
	}
	return 1000
}

// keepsOut reports whether a queue is not for a player, who is a bot with an account. Where one is alone it disturbs nobody.
func (s *State) keepsOut(queue string, p *player) bool {
	q := s.queueSettings(queue)
	return s.allows(versions.Rooms) && strings.HasPrefix(p.name, game.BotName) && !q.GetOpenToBots() && !q.GetAlone()
}

// queueKey returns what the player wants to play in a live queue, with the queue's defaults filled in.
func (s *State) queueKey(j *coordpb.Join) (queueKey, game.Code) { return s.keyOfKind(j, false) }

// keyOfKind is queueKey for either kind of queue.
func (s *State) keyOfKind(j *coordpb.Join, correspondence bool) (queueKey, game.Code) {
	q := s.queueSettings(j.GetQueue())
	if q == nil || q.GetTimers().GetCorrespondence() != correspondence {
		return queueKey{}, wirepb.Code_QUEUE_UNKNOWN
	}
	k := queueKey{
		modeKey: modeKey{q.GetName(), cmp.Or(j.GetMode(), q.GetModes()[0].GetName())},
		stake:   cmp.Or(j.GetStake(), first(q.GetStakes()), 1),
	}
	k.hands = cmp.Or(j.GetHands(), mode(q, k.mode).GetHands(), first(q.GetHands()), q.GetDefaultHands())
	switch {
	case mode(q, k.mode) == nil:
		return k, wirepb.Code_QUEUE_UNKNOWN
	case !s.playable(mode(q, k.mode).GetGame()): // some member's binary does not know the game
		return k, wirepb.Code_QUEUE_UNKNOWN
	case len(q.GetStakes()) > 0 && !slices.Contains(q.GetStakes(), k.stake):
		return k, wirepb.Code_STAKE_UNKNOWN
	case len(q.GetHands()) > 0 && !offersHands(q, mode(q, k.mode), k.hands):
		return k, wirepb.Code_HANDS_UNKNOWN
	case k.stake > maxStake || k.hands > max(q.GetMaxHands(), mode(q, k.mode).GetHands()):
		return k, wirepb.Code_BAD_REQUEST
	}
	return k, wirepb.Code_OK
}

// first returns the first number of a list, or 0.
func first(list []uint32) uint32 {
	if len(list) == 0 {
		return 0
	}
	return list[0]
}

// mode finds a queue's mode by name; nil if there is none, or no queue.
func mode(q *coordpb.Queue, name string) *coordpb.Mode {
	i := slices.IndexFunc(q.GetModes(), func(m *coordpb.Mode) bool { return m.GetName() == name })
	if i < 0 {
		return nil
	}
	return q.GetModes()[i]
}

// cancel removes a ticket that has not matched. Anybody in a party may do that.
func (s *State) cancel(c *coordpb.Cancel, e *Effects) Result {
	hash := sha256.Sum256(fmt.Appendf(nil, "cancel %d", c.GetTicket()))
	return s.decide(c.GetPlayer(), c.GetEpoch(), c.GetNumber(), hash, func(p *player) Result {
		t := s.tickets[p.ticket]
		switch {
		case s.shownTable(p) != 0:
			return Result{Code: wirepb.Code_AT_TABLE, Table: p.table}
		case t == nil || t.id != c.GetTicket():
			return Result{Code: wirepb.Code_NO_TICKET}
		case t.table != 0 && s.leadsToOpen(t): // the table would not know the player yet, and the client must not attach
			return Result{Code: wirepb.Code_BUSY}
		case t.table != 0 && planted.Is(planted.CancelMatched):
			t.table = 0
			delete(s.tickets, t.id)
			p.ticket = 0
			return Result{}
		case t.table != 0: // matched, but the shard has not confirmed the table yet
			return Result{Code: wirepb.Code_AT_TABLE, Table: t.table}
		}
		s.lose(t, p.id, wirepb.Code_OK, e)
		return Result{}
	})
}

func byTicket(t *ticket, id uint64) int { return cmp.Compare(t.id, id) }

// enqueue puts a ticket into its queue, by id: a new one at the end, one that comes back at its old
// place.
func (s *State) enqueue(t *ticket) {
	q := s.queues[t.key]
	if q == nil {
		q = &queue{}
		s.queues[t.key] = q
	}
	i, _ := slices.BinarySearchFunc(q.tickets, t.id, byTicket)
	q.tickets = slices.Insert(q.tickets, i, t)
	s.waiting++
}

// dequeue removes a waiting ticket from its queue.
func (s *State) dequeue(t *ticket) {
	q := s.queues[t.key]
	if q == nil {
		return
	}
	if i, ok := slices.BinarySearchFunc(q.tickets, t.id, byTicket); ok {
		q.tickets = slices.Delete(q.tickets, i, i+1)
		s.waiting--
	}
	if len(q.tickets) == 0 {
		delete(s.queues, t.key)
	}
}
