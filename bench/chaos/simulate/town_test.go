package simulate

import (
	"cmp"
	"flag"
	"fmt"
	"io"
	"maps"
	"math/rand/v2"
	"os"
	"slices"
	"sync"
	"testing"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/node/coordinator"
	"teahouse/node/coordinator/coordpb"
	"teahouse/node/coordinator/state"
	"teahouse/node/shard"
	"teahouse/node/table/tablepb"
	"teahouse/pkg/cluster/versions"
	"teahouse/pkg/game"
	"teahouse/pkg/game/typed"
)

var (
	peopleSeeds = flag.Uint64("people-seeds", 3, "seeds of TestPeople")
	peopleFirst = flag.Uint64("people-first", 1, "the first seed of TestPeople")
	peopleStep  = flag.Uint64("people-step", 1, "the distance between the seeds of TestPeople")
	peopleTrace = flag.Bool("people-trace", false, "print what happens in TestPeople")
)

// TestPeople lets a small population use queues, rooms, parties, backend tables and challenges while nodes and gateways are killed. The
// people close tabs and return minutes or days later, idle, sit out, cancel, abort, block and offer draws to absent opponents. Every
// seed checks each property against what their clients receive.
//
// The coordinator, shards, tables, gateway sessions and client engine are real. Raft and the network are this package's models, and
// town_doubles_test.go has the rest.
func TestPeople(t *testing.T) {
	t.Parallel()
	var trace io.Writer
	if *peopleTrace {
		trace = os.Stdout
	}
	var mu sync.Mutex
	happened := map[string]int{}
	t.Run("seed", func(t *testing.T) {
		for i := range *peopleSeeds {
			seed := *peopleFirst + *peopleStep*i
			t.Run(fmt.Sprint(seed), func(t *testing.T) {
				t.Parallel()
				town := runTown(seed, trace)
				for _, name := range slices.Sorted(maps.Keys(town.violations)) {
					t.Errorf("%s: %s", name, town.violations[name])
				}
				mu.Lock()
				defer mu.Unlock()
				for what, n := range town.landmarks {
					happened[what] += n
				}
			})
		}
	})
	for _, what := range situations {
		t.Logf("%6d %s", happened[string(what)], what)
		if happened[string(what)] == 0 && *peopleSeeds >= 100 {
			t.Errorf("never happened: %s", what)
		}
	}
}

// pastime is the feature that the players use during one phase (an "evening") of the test.
type pastime int

const (
	openTables    pastime = iota // a queue of open tables
	ratedRounds                  // a queue of rated rounds, and rematches
	rooms                        // private and listed rooms, and parties
	backendTables                // tables that a backend creates
	letters                      // challenges and correspondence matches, over weeks
	pastimes
)

const (
	population   = 6
	eveningLasts = 30 * time.Second
	fidgetEvery  = 16 // town.fidget runs once in this many seeds, because it takes over five simulated minutes
	turnLimit    = 3 * time.Second
	turnsInHand  = 4
	matchTurn    = 30 * time.Minute
	ratedLimit   = 2 // rated challenges allowed per pair of players in 7 days
)

// town is the scenario of TestPeople.
type town struct {
	*world
	properties
	post
	people  []*person
	pastime pastime
	chairs  int  // chairs at each of the open queue's tables
	awake   bool // people come and go by themselves, and processes are killed
	steady  bool // players do not close tabs, idle, sit out or leave at random
	// fidgeting means that two people play on, while a third sits in and out.
	fidgeting bool
}

// runTown runs one seed. Each pastime has one evening, in an order that the seed draws.
func runTown(seed uint64, trace io.Writer) *town {
	t := &town{world: emptyWorld(seed, trace), properties: newProperties(), post: newPost()}
	t.scenario, t.gate, t.giveUpAfter, t.chairs = t, t.newGate, 90*day, 2+t.rand.IntN(2)
	t.plan = plan{level: versions.Levels().Max, maxEvents: 1024, unsettled: 256, timeout: 4 * time.Second, hint: t.plan.hint, lag: t.plan.lag}
	t.book.games = map[string]game.Game{"duel": duel()}
	t.bootCluster()
	for i := range population {
		t.people = append(t.people, t.newPerson(fmt.Sprintf("198.51.100.%d", i+1)))
	}
	t.people[0].aborts = true
	t.pass(2 * time.Second)
	t.tendDelay = time.Minute // the members never change
	t.watch()
	t.killSoon()
	for _, next := range t.rand.Perm(int(pastimes)) {
		t.pastime = pastime(next)
		t.tracef("pastime %d", t.pastime)
		if t.pastime == letters {
			t.correspond()
		} else {
			t.evening()
		}
		t.unblockAll()
	}
	t.phones()
	if seed%fidgetEvery == 0 {
		t.fidget()
	}
	if t.book.broken() {
		t.violate(guarantees, "%s", t.book.wrong)
	}
	return t
}

// pass lets time pass.
func (t *town) pass(d time.Duration) {
	t.after(d, func() {})
	t.run(t.now+d, nil)
}

// evening has everybody come online, and all tabs close at its end. The people return minutes or days later.
func (t *town) evening() {
	t.awake = true
	for _, p := range t.people {
		p.returnAfter(t.between(0, 5*time.Second))
	}
	t.pass(eveningLasts)
	if t.pastime == openTables {
		t.thinOut()
	}
	t.night(t.pause())
}

// thinOut closes all tabs but two, if possible at different tables, and waits until these two people play each other.
func (t *town) thinOut() {
	a, b := t.people[0], t.people[1]
	for _, i := range t.rand.Perm(population) {
		if p := t.people[i]; p.chair != 0 && p.chair != a.chair {
			b = p
		}
	}
	for _, p := range t.people {
		if p != a && p != b {
			p.closeTab()
		}
	}
	t.steady = true
	t.visit(func() bool { return a.playsWith(b) }, 2*handWithin+2*killCosts, a, b)
	t.steady = false
}

// visit opens these people's tabs, and reports whether done becomes true in time.
func (t *town) visit(done func() bool, within time.Duration, people ...*person) bool {
	for _, p := range people {
		if p.device == nil {
			p.openTab()
		}
	}
	t.run(t.now+within, done)
	return done()
}

// fidget has two people play while a third keeps sitting in and out, for up to a minute longer than idleLimit.
func (t *town) fidget() {
	t.pastime, t.fidgeting, t.steady, t.awake = openTables, true, true, true
	t.visit(func() bool { return !t.fidgeting }, idleLimit+time.Minute, t.people[:3]...)
}

func (t *town) pause() time.Duration {
	if t.chance(3) {
		return t.between(day, 3*day)
	}
	return t.between(time.Minute, 20*time.Minute)
}

// night closes all tabs and lets d pass. Meanwhile the simulated heartbeats are suspended, so that days pass cheaply; see world.poll.
func (t *town) night(d time.Duration) {
	t.awake = false
	for _, p := range t.people {
		p.closeTab()
	}
	t.pass(300 * time.Millisecond)
	if t.run(t.now+time.Minute, t.healthy); !t.healthy() {
		t.book.violate("the cluster does not recover")
	}
	t.wakeAt = t.now + d
	t.pass(d)
}

func (t *town) healthy() bool {
	for _, g := range t.gateways {
		if !g.up || len(g.conns) > 0 || slices.ContainsFunc(g.links, func(l *glink) bool { return !l.up }) {
			return false
		}
	}
	return !slices.ContainsFunc(t.groups, func(g *group) bool {
		l := g.leader()
		return l == nil || l.n.announced[uint32(g.id)].GetTerm() != l.term || l.applied != l.last()
	})
}

// killSoon kills a node or a gateway about every 12 s while people are awake.
func (t *town) killSoon() {
	t.after(t.poll(t.between(time.Second, 23*time.Second)), func() {
		if t.awake {
			t.killOne()
		}
		t.killSoon()
	})
}

func (t *town) killOne() {
	n, g, back := t.nodes[t.rand.IntN(len(t.nodes))], t.gateways[t.rand.IntN(len(t.gateways))], t.between(50*time.Millisecond, 2*time.Second)
	switch {
	case t.chance(5) && g.up:
		t.killGateway(g)
		t.after(back, func() { t.bootGateway(g) })
	case n.up && t.others(n):
		t.killNode(n)
		t.after(back, func() { t.bootNode(n) })
		t.note(nodeKilled)
	}
	t.kills++
}

type duelState struct{ Seats, First, Turns, Winner int }

// duel is a game of four turns. The move 2 in the last turn wins a point, so that some totals stay 0.
func duel() game.Game {
	return typed.New(typed.Game[duelState, int, duelState]{
		Name: "duel", MinSeats: 2, MaxSeats: 3, Limit: turnLimit, DrawOffers: true, PerfectInformation: true,
		Setup:  func(t typed.Table) duelState { return duelState{Seats: t.Seats, First: t.Dealer, Winner: -1} },
		Active: func(s *duelState, seat int) bool { return (s.First+s.Turns)%s.Seats == seat },
		Moves:  func(*duelState, int) []int { return []int{1, 2} },
		Bot:    func(duelState, []int, *rand.Rand) int { return 1 },
		Move: func(_ typed.Table, s *duelState, seat, move int) error {
			s.Turns++
			if move == 2 && s.Turns == turnsInHand {
				s.Winner = seat
			}
			return nil
		},
		Timeout: func(_ typed.Table, s *duelState, _ int) { s.Turns++ },
		View:    func(s *duelState, _ int) duelState { return *s },
		Result: func(s *duelState) ([]int64, bool) {
			scores := make([]int64, s.Seats)
			if s.Winner >= 0 {
				scores[s.Winner] = 1
			}
			return scores, s.Turns >= turnsInHand
		},
	})
}

func (t *town) configureCoordinator(n *node, cfg *coordinator.Config) {
	traits := game.TraitsOf(t.book.games["duel"])
	modes := func(seats int) []state.Mode {
		m := state.Mode{Name: "m", Game: "duel", Seats: seats, Version: 1}
		m.SetTraits(traits)
		if seats == 2 {
			m.MinSeats = 0
		}
		return []state.Mode{m}
	}
	cfg.Queues = []state.Queue{
		{Name: "open", Modes: modes(t.chairs), StartAfter: time.Second, Timers: state.Timers{OpenSeats: new(true)}},
		{Name: "slow", Modes: modes(3), StartAfter: 5 * time.Second, Timers: state.Timers{OpenSeats: new(true), TurnLimit: time.Minute}},
		{Name: "rated", Modes: modes(2)},
		{Name: "daily", Modes: modes(2), RatedChallenges: ratedLimit, Timers: state.Timers{Correspondence: true, TurnLimit: matchTurn}},
	}
	cfg.Limits = state.Limits{Absence: 3 * time.Second, Matches: matchLimit, OriginMatches: addressMatchLimit, Rooms: roomLimit}
	cfg.Games, cfg.Traits = []string{"duel"}, func(string) game.Traits { return traits }
	cfg.Play = func(_ string, rules []byte) ([]byte, int, error) { return []byte(cmp.Or(string(rules), "{}")), 3, nil }
	cfg.Challenges, cfg.Tell, cfg.SendForfeit = townDatabase{t, n}, t.tell, n.forfeit
}

func (t *town) configureShard(n *node, cfg *shard.Config) {
	cfg.Checkpoints, cfg.Tell, cfg.Notify, cfg.MaxDoze = townDatabase{t, n}, t.tell, t.notify, doze
	cfg.DefaultQueue = shard.QueueConfig{Intermission: 2 * time.Second, Deserted: 2 * time.Minute}
	cfg.AutoDelay, cfg.Retention, cfg.RetryMax = 1500*time.Millisecond, 0, time.Second
}

// committed only writes the entry to the trace, because this scenario checks what the clients receive.
func (t *town) committed(r *replica, e logged) {
	if t.trace == nil {
		return
	}
	if batch := (&coordpb.Batch{}); r.g.id == game.Coordinator && proto.Unmarshal(e.data, batch) == nil {
		t.tracef("coordinator: %v", batch)
	}
	if batch := (&tablepb.Batch{}); r.g.id != game.Coordinator && proto.Unmarshal(e.data, batch) == nil {
		for _, raw := range batch.Commands {
			if c := (&tablepb.Command{}); proto.Unmarshal(raw, c) == nil {
				t.tracef("shard %d: %v", r.g.id, shown{c})
			}
		}
	}
}
