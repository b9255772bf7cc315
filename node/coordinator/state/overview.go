package state

import (
	"cmp"
	"maps"
	"slices"
	"time"

	"teahouse/node/coordinator/coordpb"
	"teahouse/node/internal/policy"
	"teahouse/node/match"
	"teahouse/pkg/versions"
	"teahouse/pkg/wire/wirepb"
)

// overviewEvery is how old the figures may be that players are shown: however many ask, the queues are looked
// through once in this time.
const overviewEvery = time.Second

// repeatedHelp is the bytes of help in a list beyond which only the first mode of each game has it.
const repeatedHelp = 32 << 10

// Overview is what the queues look like at one moment. Once it is counted, it is never modified.
type Overview struct {
	at    time.Time // by this process's clock
	nowMs uint64    // log time

	settings *coordpb.Settings
	queues   []*coordpb.Queue // that are offered
	playable map[string]bool  // by name of the game
	playing  map[modeKey]int  // people at tables
	kinds    []kind           // in which somebody waits
	seekers  []seeker         // with a waiting ticket, by ticket
	typical  map[waitKind]uint32
	tickets  [][]match.Ticket // of each kind, until count
}

// kind is a kind of table that people wait for.
type kind struct {
	key      queueKey
	settings match.Settings
	waiting  int
	people   int // who could sit down together now
}

// seeker is a player with a waiting ticket, or a party.
type seeker struct {
	ticket, joinedMs uint64
	places           []notice // where to reach the players
	kind             int      // index in overview.kinds
	people           int      // who could sit down together now, this one among them
}

func (s seeker) compare(ticket uint64) int { return cmp.Compare(s.ticket, ticket) }

// Overview copies what an overview needs, which Count completes. own are the leader's queues, and since is how long ago the last entry was applied.
func (s *State) Overview(own []Queue, at time.Time, since time.Duration) *Overview {
	o := &Overview{
		at: at, nowMs: s.now, settings: s.settings, queues: s.Queues(own), playable: make(map[string]bool), playing: make(map[modeKey]int),
		seekers: make([]seeker, 0, s.waiting),
	}
	for _, q := range o.queues {
		for _, m := range q.GetModes() {
			if _, known := o.playable[m.GetGame()]; !known {
				o.playable[m.GetGame()] = s.playable(m.GetGame())
			}
		}
	}
	maps.Copy(o.playing, s.seated)
	for key, n := range s.matchSeated {
		if s.queueSettings(key.name).GetTimers().GetCorrespondence() {
			o.playing[key] = n
		}
	}
	for _, sh := range s.shards {
		for _, item := range sh.outbox { // matched, so they do not wait any more
			for _, t := range item.tickets {
				if t.seats == nil {
					o.playing[t.key.modeKey] += len(t.players)
				}
			}
		}
	}
	for _, key := range s.sortedQueues() {
		if key.name == ownTables {
			continue // they wait for no company
		}
		q := s.queues[key]
		waiting := q.waiting()
		k := kind{key: key, settings: s.matchSettings(key.modeKey)}
		for _, t := range q.tickets {
			if t.away {
				continue
			}
			one := seeker{ticket: t.id, joinedMs: t.joinedMs, kind: len(o.kinds)}
			for _, id := range t.players {
				if p := s.players.get(id); p != nil {
					one.places = append(one.places, notice{gateway: p.gateway, session: p.session, epoch: p.epoch, ticket: t.id})
				}
			}
			k.waiting += len(t.players)
			o.seekers = append(o.seekers, one)
		}
		o.kinds = append(o.kinds, k)
		o.tickets = append(o.tickets, waiting)
	}
	slices.SortFunc(o.seekers, func(a, b seeker) int { return cmp.Compare(a.ticket, b.ticket) })
	if o.kinds != nil { // while somebody waits the leader counts on, and writes it into the next entry
		o.nowMs += uint64(max(0, since).Milliseconds())
	}
	for key, q := range s.matchQueues { // their players get no progress
		o.kinds, o.tickets = append(o.kinds, kind{key: key, waiting: len(q.tickets), people: 1}), append(o.tickets, nil)
	}
	o.typical = s.waits.typical(o.nowMs)
	return o
}

// Queues returns the queues as players are shown them. At level 1 the log does not say what they may choose; then the
// leader's configuration does.
func (s *State) Queues(own []Queue) []*coordpb.Queue {
	if queues := s.settings.GetQueues(); haveChoices(queues) {
		return queues
	}
	return slices.DeleteFunc(QueueMessages(own, versions.Choices.Level()), func(q *coordpb.Queue) bool { return q.GetAlone() || q.GetUntimed() })
}

// Count finds out who could sit down together.
func (o *Overview) Count() {
	for i := range o.kinds {
		k := &o.kinds[i]
		for _, c := range match.Companies(o.tickets[i], o.nowMs, k.settings) {
			o.seeker(c.Ticket).people = c.People
			k.people = max(k.people, c.People)
		}
	}
	o.tickets = nil
}

// Fresh reports whether it may still be shown.
func (o *Overview) Fresh(now time.Time) bool { return now.Sub(o.at) < overviewEvery }

// seeker finds a ticket; nil if it does not wait.
func (o *Overview) seeker(ticket uint64) *seeker {
	i, ok := slices.BinarySearchFunc(o.seekers, ticket, seeker.compare)
	if !ok {
		return nil
	}
	return &o.seekers[i]
}

// expected returns how long a ticket waits for a table of this kind from its join on, in ms; 0 = not known.
func (o *Overview) expected(key queueKey, people int, botsAfterMs uint32) uint32 {
	ms := o.typical[waitKind{key, people}]
	if ms == 0 {
		ms = o.typical[waitKind{key, 1}] // the best that is known
	}
	if botsAfterMs > 0 && (ms == 0 || ms > botsAfterMs) {
		return botsAfterMs
	}
	return ms
}

// Reply makes the list of queues.
func (o *Overview) Reply() *wirepb.ListReply {
	forming := make(map[modeKey][]*wirepb.Forming)
	waiting := make(map[modeKey]int)
	for _, k := range o.kinds {
		waiting[k.key.modeKey] += k.waiting
		forming[k.key.modeKey] = append(forming[k.key.modeKey], &wirepb.Forming{
			Stake: k.key.stake, Hands: k.key.hands, Waiting: uint32(k.waiting), People: uint32(k.people),
		})
	}
	for key := range o.typical {
		if key.people == 1 && !slices.ContainsFunc(forming[key.modeKey], func(f *wirepb.Forming) bool { return f.Stake == key.stake && f.Hands == key.hands }) {
			forming[key.modeKey] = append(forming[key.modeKey], &wirepb.Forming{Stake: key.stake, Hands: key.hands})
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
			key := modeKey{q.GetName(), mode.GetName()}
			// At level 1 players can ask for what is not offered.
			lines := slices.DeleteFunc(forming[key], func(f *wirepb.Forming) bool {
				return !slices.Contains(q.GetStakes(), f.Stake) || !offersHands(q, mode, f.Hands)
			})
			slices.SortFunc(lines, func(a, b *wirepb.Forming) int {
				return cmp.Or(cmp.Compare(a.Stake, b.Stake), cmp.Compare(a.Hands, b.Hands))
			})
			for _, f := range lines {
				f.WaitMs = o.expected(queueKey{key, f.Stake, f.Hands}, 1, info.BotsAfterMs)
			}
			declared := declaration(o.settings, mode.GetGame())
			help := declared.GetHelp()
			if helpBytes += len(help); helpBytes > repeatedHelp && helped[mode.GetGame()] {
				help = ""
			}
			helped[mode.GetGame()] = true
			info.Modes = append(info.Modes, &wirepb.ModeInfo{
				Name: mode.GetName(), Game: mode.GetGame(), Seats: cmp.Or(mode.GetSeats(), seats), Rules: mode.GetRules(),
				Waiting: uint32(waiting[key]), Playing: uint32(o.playing[key]), Forming: lines, Floor: mode.GetFloor(),
				MinSeats: mode.GetMinSeats(), Json: mode.GetJson(), Scoring: mode.GetScoring(), NoBots: mode.GetNoBots(), Hands: mode.GetHands(),
				Title: declared.GetTitle(), Help: help, Teams: teamsAt(declared, cmp.Or(mode.GetSeats(), seats)),
				UntimedRooms: declared.GetUntimedRooms(), TakesData: declared.GetTakesData(), OpenSeats: mode.GetOpen(), OpenEnded: openEnded(mode),
			})
			if !q.GetUntimed() && !mode.GetOpen() {
				info.Rated = true
			}
			info.StartAfterMs = max(info.StartAfterMs, startAfter(q, mode))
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
