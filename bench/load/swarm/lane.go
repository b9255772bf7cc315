package swarm

import (
	"cmp"
	"context"
	"fmt"
	"math"
	"slices"
	"strings"
	"sync/atomic"
	"time"

	"teahouse/bench/audit"
	"teahouse/bench/report"
	"teahouse/node/shard/scriptpool"
	"teahouse/pkg/client"
	"teahouse/pkg/wire/wirepb"
)

// lane is the part of a swarm that plays one mode of one queue.
type lane struct {
	Share     // immutable
	size  int // players assigned to it; immutable

	// set before Swarm.begun is closed
	queue *wirepb.QueueInfo
	mode  *wirepb.ModeInfo
	hands uint32
	bot   *scriptpool.Pool // the game's script, if its bot chooses the moves that are not listed

	seated     atomic.Int64 // seats taken
	handsSeen  atomic.Int64 // finished hands, counted by our players in seat 0
	played     atomic.Bool  // some player has made a move or received a signal
	autoPlayed atomic.Bool  // some player could not choose a move

	fullAt atomic.Pointer[time.Time] // when a player was last told that there is no capacity for its table; nil = never

	headcount              // guarded by crew.mu
	measured  tally        // steady play of a swarm with several lanes; guarded by meter.mu
	audited   audit.Result // guarded by book.mu
}

// churns reports whether the lane plays at open tables.
func (l *lane) churns() bool { return l.mode.GetOpenSeats() }

// full reports whether the lane has a waiting line. The cluster says so only about once a second, so in a line that moves quickly,
// many players are seated before they are told.
func (l *lane) full(now time.Time) bool {
	told := l.fullAt.Load()
	return told != nil && now.Sub(*told) < keptWaiting
}

func (l *lane) name() string { return l.queue.GetName() + "/" + l.mode.GetName() }

// populate creates the lanes and their players. For any n, the first n players are divided by the lanes' weights as evenly as
// possible, and each lane has its share of the phones.
func (s *Swarm) populate() {
	for _, share := range s.cfg.Mix {
		s.lanes = append(s.lanes, &lane{Share: share})
	}
	if s.lanes == nil {
		s.lanes = []*lane{{Share: Share{Weight: 1}}}
	}
	due := func(l *lane) float64 { return (float64(l.size) + 0.5) / l.Weight }
	phones := func(players int) float64 { return math.Ceil(float64(players) * s.cfg.Drop) }
	for i := range s.cfg.MaxPlayers {
		l := slices.MinFunc(s.lanes, func(a, b *lane) int { return cmp.Compare(due(a), due(b)) })
		p := newPlayer(s, i)
		p.lane = l
		p.absent.Store(true)
		if phones(l.size+1) > phones(l.size) {
			p.phone = new(phone)
		}
		l.size++
		l.idle = append(l.idle, p)
		s.players = append(s.players, p)
	}
	for _, l := range s.lanes {
		slices.Reverse(l.idle)
	}
}

// offered checks that the cluster offers each lane's queue, mode and number of hands, and adopts the modes.
func (s *Swarm) offered(ctx context.Context, c *client.Client) error {
	var list wirepb.ListReply
	if err := c.Repeat(ctx, "queue.list", 0, &wirepb.ListRequest{}, &list); err != nil {
		return err
	}
	for i, l := range s.lanes {
		if err := l.adopt(list.Queues, s.cfg); err != nil {
			return err
		}
		if slices.ContainsFunc(s.lanes[:i], func(other *lane) bool { return other.mode == l.mode }) {
			return fmt.Errorf("--mix names %s twice", l.name())
		}
	}
	return nil
}

func (l *lane) adopt(queues []*wirepb.QueueInfo, cfg Config) error {
	var names []string
	for _, q := range queues {
		for i, m := range q.Modes {
			name := q.Name + "/" + m.Name
			names = append(names, name)
			wanted := l.Queue == name || l.Queue == q.Name && i == 0
			if l.Queue == "" {
				wanted = q.Name == cfg.Queue && (m.Name == cfg.Mode || cfg.Mode == "" && i == 0)
			}
			if !wanted {
				continue
			}
			l.queue, l.mode, l.hands = q, m, cfg.Hands
			if m.OpenEnded && l.hands == 1 && len(q.Hands) > 0 { // 1 is the flag's default, so use the mode's own
				l.hands = cmp.Or(m.Hands, q.Hands[0])
			}
			if !slices.Contains(q.Hands, l.hands) && len(cfg.Mix) > 1 && cfg.Hands == 1 && len(q.Hands) > 0 { // no --hands could suit all queues
				l.hands = slices.Min(q.Hands)
			}
			if !slices.Contains(q.Hands, l.hands) {
				return fmt.Errorf("queue %s offers rounds of %v hands, not %d: use --hands", q.Name, q.Hands, l.hands)
			}
			return nil
		}
	}
	return fmt.Errorf("this cluster does not offer %q; it offers %s", cmp.Or(l.Queue, strings.TrimSuffix(cfg.Queue+"/"+cfg.Mode, "/")), strings.Join(names, ", "))
}

// churns reports whether any lane plays at open tables.
func (s *Swarm) churns() bool { return slices.ContainsFunc(s.lanes, (*lane).churns) }

// seats returns the number of seated players, and the fewest tables that hold them.
func (s *Swarm) seats() (players, tables int) {
	if !closed(s.begun) {
		return 0, 0
	}
	for _, l := range s.lanes {
		n, seats := int(l.seated.Load()), int(cmp.Or(l.mode.GetSeats(), 4))
		players += n
		tables += (n + seats - 1) / seats
	}
	return players, tables
}

// Seating returns the number of players who fill a table, and the longest time for which a queue waits for them. With several
// queues it returns the largest of each. Call it during steady play.
func (s *Swarm) Seating() (seats int, wait time.Duration) {
	seats = 1
	for _, l := range s.lanes {
		if l.queue.GetAlone() {
			continue
		}
		seats = max(seats, int(l.mode.GetSeats()))
		ms := l.queue.GetBotsAfterMs()
		if least := l.mode.GetMinSeats(); least > 0 && least < l.mode.GetSeats() {
			ms = max(ms, l.queue.GetStartAfterMs())
		}
		wait = max(wait, time.Duration(ms)*time.Millisecond)
	}
	return seats, wait
}

func (s *Swarm) handsSeen() (n int) {
	for _, l := range s.lanes {
		n += int(l.handsSeen.Load())
	}
	return n
}

// queues returns each lane's measurements, or nil if there is only one.
func (s *Swarm) queues(seconds float64) (all []report.Queue) {
	if len(s.lanes) < 2 {
		return nil
	}
	s.meter.mu.Lock()
	defer s.meter.mu.Unlock()
	for _, l := range s.lanes {
		t := &l.measured
		q := report.Queue{Name: l.name(), Weight: l.Weight, MovesAcked: t.moves, MovesPerS: perSecond(t.moves, seconds), Idle: !l.played.Load()}
		q.MoveLatencyMS = s.meter.keepLocked("queues."+q.Name+".move_latency_ms", &t.took)
		q.MatchWaitMS = s.meter.keepLocked("queues."+q.Name+".match_wait_ms", &t.waits)
		for _, p := range s.players {
			if p.lane == l && !p.absent.Load() {
				q.Players++
			}
		}
		all = append(all, q)
	}
	return all
}
