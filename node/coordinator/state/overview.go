package state

import (
	"cmp"
	"slices"
	"time"

	"teahouse/node/coordinator/coordpb"
	"teahouse/node/coordinator/match"
	"teahouse/node/coordinator/state/internal/capacity"
	"teahouse/node/coordinator/state/internal/queueconfig"
	"teahouse/node/coordinator/state/internal/tickets"
	"teahouse/node/table/policy"
	"teahouse/pkg/cluster/versions"
	"teahouse/pkg/store"
	"teahouse/pkg/wire/wirepb"
)

// overviewEvery is the maximum age of the figures shown to players. The queues are counted at most
// once per interval, regardless of the number of requests.
const overviewEvery = time.Second

// repeatedHelp limits the help text in a list, in bytes. Beyond it, only the first mode of each game includes its help.
const repeatedHelp = 32 << 10

// Overview is a snapshot of the queues. It is immutable after Count.
type Overview struct {
	at    time.Time // when the overview was made, by this process's clock
	nowMs uint64    // log time (the replicated clock), in ms

	declared map[string]*coordpb.Declaration // by name of the game
	queues   []*coordpb.Queue                // the offered queues
	playable map[string]bool                 // by name of the game
	full     map[queueconfig.ModeKey]bool    // its new tables wait for headroom
	playing  map[queueconfig.ModeKey]int     // seated players
	kinds    []kind                          // table kinds with waiting tickets
	waiters  []waiter                        // waiting tickets, sorted by id
	typical  map[waitKind]uint32
	tickets  [][]match.Ticket // the matcher's tickets, indexed like kinds; nil after Count
}

// kind is a table type that players are waiting for.
type kind struct {
	key      queueconfig.Key
	settings match.Settings
	waiting  int
	people   int // the most players that could share a table now
}

// waiter is a waiting ticket.
type waiter struct {
	ticket, joinedMs uint64
	places           []notice // where to reach the players
	kind             int      // index in Overview.kinds
	people           int      // the most players that could share a table now, including this ticket's
	seats            int      // of its table
	minSeats         int      // as in match.Company
	startsMs         uint64   // as in match.Company
	place            int      // among the tickets that wait for the same headroom, from 1; 0 = there is room
	unsettled        bool     // as in wirepb.Progress
}

func (s waiter) compare(ticket uint64) int { return cmp.Compare(s.ticket, ticket) }

// Overview copies the data for an overview; the caller completes it with Count. own is the leader's configured queues, and since is
// the time since the last entry was applied.
func (s *State) Overview(own []Queue, at time.Time, since time.Duration) *Overview {
	o := &Overview{
		at: at, nowMs: s.now, queues: s.Queues(own), playable: make(map[string]bool), playing: s.tables.Seated(), declared: make(map[string]*coordpb.Declaration),
		waiters: make([]waiter, 0, s.live.Waiting()), full: make(map[queueconfig.ModeKey]bool),
	}
	placer := s.placer(s.now)
	for _, q := range o.queues {
		for _, m := range q.GetModes() {
			newcomer := &tickets.Ticket{Key: queueconfig.Key{ModeKey: queueconfig.ModeKey{Queue: q.GetName(), Mode: m.GetName()}}}
			o.full[newcomer.Key.ModeKey] = s.headroomFor(placer, s.want(newcomer, lastInLine)).Tables == 0
			if _, known := o.playable[m.GetGame()]; !known {
				o.playable[m.GetGame()] = s.topology.Playable(m.GetGame())
				o.declared[m.GetGame()] = s.config.Declaration(m.GetGame())
			}
		}
	}
	for key, n := range s.matches.Seated() {
		if s.config.Queue(key.Queue).GetTimers().GetCorrespondence() {
			o.playing[key] = n
		}
	}
	for item := range s.outboxes.All { // paired tickets no longer wait
		for _, t := range item.Tickets {
			if item.Match == 0 {
				o.playing[t.Key.ModeKey] += len(t.Players)
			}
		}
	}
	o.addWaiters(s, placer)
	presentMs := s.now + uint64(max(0, since).Milliseconds())
	if o.kinds != nil { // while tickets wait, the leader advances log time and writes it into the next entry
		o.nowMs = presentMs
	}
	for _, key := range s.matchTickets.Keys() { // correspondence tickets are counted, but their players get no progress pushes
		o.kinds, o.tickets = append(o.kinds, kind{key: key, waiting: len(s.matchTickets.Queue(key)), people: 1}), append(o.tickets, nil)
	}
	o.typical = s.waits.typical(presentMs) // waits age in an idle cluster too
	return o
}

// headroomFor returns the headroom for a table, which is none at the cluster's limit of tables.
func (s *State) headroomFor(placer *capacity.Placer, w capacity.Want) capacity.Room {
	if s.capacity.FreeTables() == 0 {
		return capacity.Room{}
	}
	return placer.Room(w)
}

// addWaiters lists the live tickets whose players are connected. A private table's ticket does not wait for other tickets, so it is
// listed only while it waits for headroom or is unsettled.
func (o *Overview) addWaiters(s *State, placer *capacity.Placer) {
	var rooms []capacity.Room // indexed like kinds
	for _, key := range s.live.Keys() {
		room, private := s.headroomFor(placer, s.next(key)), key.Queue == queueconfig.Private
		listed, pairable := s.live.Queue(key), s.pairable(key)
		if private && room.Tables > 0 {
			listed = slices.DeleteFunc(slices.Clone(listed), func(t *tickets.Ticket) bool { return !s.unsettled(t) })
			pairable = nil
		}
		if len(listed) == 0 {
			continue
		}
		k := kind{key: key, settings: s.config.Matcher(key.ModeKey)}
		for _, t := range listed {
			if t.Away {
				continue
			}
			one := waiter{ticket: t.ID, joinedMs: t.JoinedMs, kind: len(o.kinds), people: len(t.Players), seats: k.settings.Seats, unsettled: s.unsettled(t)}
			if private {
				one.seats = len(t.Players) + t.Bots()
			}
			for _, id := range t.Players {
				if p := s.players.Get(id); p != nil {
					one.places = append(one.places, noticeTo(p))
				}
			}
			k.waiting += len(t.Players)
			o.waiters = append(o.waiters, one)
		}
		o.kinds, o.tickets, rooms = append(o.kinds, k), append(o.tickets, tickets.Present(pairable)), append(rooms, room)
	}
	slices.SortFunc(o.waiters, func(a, b waiter) int { return cmp.Compare(a.ticket, b.ticket) })
	lines := make(map[string]int) // by full budget: the tickets so far
	for i, w := range o.waiters {
		if room := rooms[w.kind]; room.Tables == 0 && !w.unsettled {
			lines[room.Budget]++
			o.waiters[i].place = lines[room.Budget]
		}
	}
}

// Queues returns the queues as shown to players. At level 1 the log does not contain the players' choices, so they
// come from own, the leader's configuration.
func (s *State) Queues(own []Queue) []*coordpb.Queue {
	if queues := s.config.Settings().GetQueues(); queueconfig.HaveChoices(queues) {
		return queues
	}
	return slices.DeleteFunc(QueueMessages(own, versions.Choices.Level()), func(q *coordpb.Queue) bool { return q.GetAlone() || q.GetUntimed() })
}

// Count completes the overview: for each waiting ticket, it computes how many players could share a table with it now.
func (o *Overview) Count() {
	for i := range o.kinds {
		k := &o.kinds[i]
		for _, c := range match.Companies(o.tickets[i], o.nowMs, k.settings) {
			w := o.waiter(c.Ticket)
			w.people, w.minSeats, w.startsMs = c.People, c.MinSeats, c.StartsMs
			k.people = max(k.people, c.People)
		}
	}
	o.tickets = nil
}

// Fresh reports whether the overview is recent enough to show.
func (o *Overview) Fresh(now time.Time) bool { return now.Sub(o.at) < overviewEvery }

// waiter finds a ticket; nil if it does not wait.
func (o *Overview) waiter(ticket uint64) *waiter {
	i, ok := slices.BinarySearchFunc(o.waiters, ticket, waiter.compare)
	if !ok {
		return nil
	}
	return &o.waiters[i]
}

// expected returns the expected total wait for a table of this kind, in ms; 0 = unknown.
func (o *Overview) expected(key queueconfig.Key, people int, botsAfterMs uint32) uint32 {
	ms := o.typical[waitKind{key, people}]
	if ms == 0 {
		ms = o.typical[waitKind{key, 1}] // fall back to a single player's wait
	}
	if botsAfterMs > 0 && (ms == 0 || ms > botsAfterMs) {
		return botsAfterMs
	}
	return ms
}

// Reply makes the list of queues.
func (o *Overview) Reply() *wirepb.ListReply {
	forming := make(map[queueconfig.ModeKey][]*wirepb.Forming)
	waiting := make(map[queueconfig.ModeKey]int)
	for _, k := range o.kinds {
		waiting[k.key.ModeKey] += k.waiting
		forming[k.key.ModeKey] = append(forming[k.key.ModeKey], &wirepb.Forming{
			Stake: k.key.Stake, Hands: k.key.Hands, Waiting: uint32(k.waiting), People: uint32(k.people),
		})
	}
	for key := range o.typical {
		if key.people == 1 && !slices.ContainsFunc(forming[key.ModeKey], func(f *wirepb.Forming) bool { return f.Stake == key.Stake && f.Hands == key.Hands }) {
			forming[key.ModeKey] = append(forming[key.ModeKey], &wirepb.Forming{Stake: key.Stake, Hands: key.Hands})
		}
	}
	m, helped, helpBytes := &wirepb.ListReply{}, make(map[string]bool), 0
	for _, q := range o.queues {
		info := &wirepb.QueueInfo{
			Name: q.GetName(), BotsAfterMs: q.GetBotsAfterMs(), Stakes: q.GetStakes(), Hands: q.GetHands(),
			Alone: q.GetAlone(), Untimed: q.GetUntimed(), OpenToBots: q.GetOpenToBots(),
		}
		for _, mode := range q.GetModes() {
			if !o.playable[mode.GetGame()] {
				continue
			}
			key := queueconfig.ModeKey{Queue: q.GetName(), Mode: mode.GetName()}
			// Drop the stakes and round lengths that the queue does not offer; at cluster level 1 players can ask for them.
			lines := slices.DeleteFunc(forming[key], func(f *wirepb.Forming) bool {
				return !slices.Contains(q.GetStakes(), f.Stake) || !queueconfig.OffersHands(q, mode, f.Hands)
			})
			slices.SortFunc(lines, func(a, b *wirepb.Forming) int {
				return cmp.Or(cmp.Compare(a.Stake, b.Stake), cmp.Compare(a.Hands, b.Hands))
			})
			for _, f := range lines {
				if !o.full[key] || q.GetTimers().GetCorrespondence() {
					f.WaitMs = o.expected(queueconfig.Key{ModeKey: key, Stake: f.Stake, Hands: f.Hands}, 1, info.BotsAfterMs)
				}
			}
			declared := o.declared[mode.GetGame()]
			help := declared.GetHelp()
			helpBytes += len(help)
			if helpBytes > repeatedHelp && helped[mode.GetGame()] {
				help = ""
			}
			helped[mode.GetGame()] = true
			info.Modes = append(info.Modes, &wirepb.ModeInfo{
				Name: mode.GetName(), Game: mode.GetGame(), Seats: cmp.Or(mode.GetSeats(), queueconfig.DefaultSeats), Rules: mode.GetRules(),
				Waiting: uint32(waiting[key]), Playing: uint32(o.playing[key]), Forming: lines, Floor: mode.GetFloor(),
				MinSeats: mode.GetMinSeats(), Json: mode.GetJson(), Scoring: mode.GetScoring(), NoBots: mode.GetNoBots(), Hands: mode.GetHands(),
				Title: declared.GetTitle(), Help: help, Teams: queueconfig.Teams(declared, cmp.Or(mode.GetSeats(), queueconfig.DefaultSeats)),
				UntimedRooms: declared.GetUntimedRooms(), TakesData: declared.GetTakesData(), OpenSeats: mode.GetOpen(), OpenEnded: queueconfig.OpenEnded(mode),
				RatingMode: mode.GetRatingPool(),
			})
			if !q.GetUntimed() && !q.GetUnrated() && !mode.GetOpen() && q.GetName() != store.LoadTestQueue {
				info.Rated = true
			}
			info.StartAfterMs = max(info.StartAfterMs, queueconfig.StartAfter(q, mode))
		}
		switch {
		case len(info.Modes) == 0:
		case q.GetTimers().GetCorrespondence():
			info.TurnMs, info.RatedChallenges = policy.MatchTurn(q.GetTimers()), q.GetRatedChallenges() > 0
			m.Correspondence = append(m.Correspondence, info)
		default:
			m.Queues = append(m.Queues, info)
		}
	}
	return m
}
