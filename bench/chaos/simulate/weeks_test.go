package simulate

import (
	"flag"
	"fmt"
	"io"
	"maps"
	"math/rand/v2"
	"os"
	"slices"
	"testing"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/node/coordinator"
	"teahouse/node/coordinator/state"
	"teahouse/node/shard"
	"teahouse/node/shard/guard"
	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/versions"
	"teahouse/pkg/game"
	"teahouse/pkg/game/typed"
	"teahouse/pkg/wire/wirepb"
)

var (
	weeksSeeds = flag.Uint64("weeks-seeds", 3, "seeds of TestWeeksOfCorrespondence")
	weeksTrace = flag.Bool("weeks-trace", false, "print what happens in TestWeeksOfCorrespondence")
)

const (
	day      = 24 * time.Hour
	turnTime = 3 * day
	doze     = 55 * time.Second // interval between an idle shard's log entries; the default would need five times as many

	correspondents = 4
	firstMatches   = 20 // matches per player that start on the first day
	laterMatches   = 2  // matches per player that start after the upgrade
	movesInMatch   = 20
)

// TestWeeksOfCorrespondence has four players play 20 correspondence matches each. Each comes online about once a day, alone, and now and
// then forgets a turn. Meanwhile nodes and gateways are killed, a node is drained, the whole cluster is down for longer than a turn, and
// the game is upgraded node by node.
//
// The shards, tables, coordinator, placement planner, gateway sessions and client engine are real. Raft, the network and the database are
// this package's models, and match.list is a stand-in over the real cluster calls. Between two visits the models' heartbeats and the
// coordinator's timers are suspended (see world.poll). No clock is accelerated: the shards' leaders wake by their own timers and
// replicate all of that time through their logs.
func TestWeeksOfCorrespondence(t *testing.T) {
	if os.Getenv("TEAHOUSE_SLOW") == "" {
		t.Skip("TEAHOUSE_SLOW is not set")
	}
	t.Parallel()
	for seed := uint64(1); seed <= *weeksSeeds; seed++ {
		t.Run(fmt.Sprintf("seed=%d", seed), func(t *testing.T) {
			t.Parallel()
			var trace io.Writer
			if *weeksTrace {
				trace = os.Stdout
			}
			s := newSeason(seed, trace)
			moves := s.play()
			if s.book.broken() {
				t.Fatalf("on day %d: %s", s.now/day, s.book.wrong)
			}
			t.Logf("%d days, %d steps, %d moves, %d hands, %d turns, %v", s.now/day, s.steps, moves, len(s.db.hands), len(s.turns), s.happened)
			if s.now < 18*day || moves < 400 {
				t.Errorf("only %d days and %d moves", s.now/day, moves)
			}
			for _, what := range []string{
				"kill", "timeout", "resignation", "turn across the outage", "turn across the drain", "turn across the upgrade",
				"match of the new version", "switch with an open move", "match moved",
			} {
				if s.happened[what] == 0 {
					t.Errorf("no %s has happened", what)
				}
			}
		})
	}
}

// season is the scenario of TestWeeksOfCorrespondence.
type season struct {
	*world
	referee
	whereabouts
	challenges
	hurried  bool // visits are minutes apart, no turn is forgotten, and faults aim at transfers
	people   []*correspondent
	visitor  *correspondent
	builds   map[*node]uint32 // the game's version on each upgraded node
	queues   int              // number of queues that the players join
	matches  int              // number of matches that must start and finish
	happened map[string]int
}

func newSeason(seed uint64, trace io.Writer) *season {
	s := &season{world: emptyWorld(seed, trace), referee: newReferee(), whereabouts: newWhereabouts(), builds: map[*node]uint32{}, queues: firstMatches, happened: map[string]int{}}
	s.challenges, s.matches = newChallenges(), correspondents*(firstMatches+laterMatches)/2
	s.scenario, s.giveUpAfter = s, 30*day
	s.plan.level, s.plan.maxEvents = versions.Levels().Max, 1024
	s.book.games = s.build(1)
	s.bootCluster()
	for i := range correspondents {
		s.people = append(s.people, newCorrespondent(s, i+1))
	}
	return s
}

// play runs the scenario and returns the number of acknowledged moves.
func (s *season) play() (moves int) {
	type operation struct {
		at time.Duration
		do func()
	}
	agenda := []operation{{3 * day, s.replaceNode}, {5 * day, s.outage}, {11 * day, s.upgrade}, {11 * day, s.upgrade}, {12 * day, s.upgrade}}
	s.rest(false)
	for !s.book.broken() && (len(agenda) > 0 || slices.ContainsFunc(s.people, (*correspondent).plays)) {
		p := slices.MinFunc(s.people, func(a, b *correspondent) int { return int(a.next - b.next) })
		s.sleep(p.next)
		if s.now > 70*day {
			s.book.violate("the matches do not end")
		}
		if len(agenda) > 0 && s.now >= agenda[0].at {
			s.rest(false)
			agenda[0].do()
			agenda = agenda[1:]
		}
		s.calm = false
		for range s.rand.IntN(3) {
			s.after(s.between(0, 500*time.Millisecond), s.mishap)
		}
		p.visit()
		s.rest(s.chance(8))
	}
	return s.close()
}

// close checks the end of the season and returns the number of acknowledged moves.
func (s *season) close() (moves int) {
	if !s.book.broken() {
		s.rest(false)
		s.sleep(s.now + time.Hour)
		s.rest(false)
		s.conclude()
		moves = s.book.close()
	}
	return moves
}

// await runs the simulation until done returns true, and reports a violation after five simulated minutes.
func (s *season) await(what string, done func() bool) {
	if s.run(s.now+5*time.Minute, done); !done() {
		s.book.violate("waited in vain until %s", what)
	}
}

// sleep lets the time between two visits pass.
func (s *season) sleep(until time.Duration) {
	s.wakeAt = max(until, s.now)
	s.after(s.wakeAt-s.now, func() {})
	s.run(s.wakeAt, nil)
}

// rest ends all faults and waits until all groups are in sync, so that heartbeats can be suspended. With casualty, it then kills one
// node, which stays down during the next player's visit.
func (s *season) rest(casualty bool) {
	s.calm = true
	s.sleepless(time.Second + 10*time.Millisecond) // let killed processes restart
	s.endFaults()
	s.await("all groups are in sync", s.inSync)
	if casualty {
		s.killNode(s.anyNode())
		s.happened["kill"]++
		s.sleepless(time.Second)
		s.await("all groups are in sync without a node", s.inSync)
	}
	for _, g := range s.groups {
		for _, r := range g.replicas {
			if r.live() && s.chance(2) {
				if len(s.builds) > 0 { // snapshots may differ: a position's encoding depends on the game version that computed it
					clear(s.book.images)
				}
				r.keep()
			}
		}
	}
}

func (s *season) sleepless(d time.Duration) { s.run(s.now+d, nil) }

func (s *season) inSync() bool {
	for _, g := range s.groups {
		l := g.leader()
		if g.id != game.Coordinator && len(s.groups[0].leader().n.coord.View().Wanted(g.id)) == 0 {
			continue // the shard is closed
		}
		if l == nil || l.n.announced[uint32(g.id)].GetTerm() != l.term || slices.ContainsFunc(g.replicas, func(r *replica) bool {
			return r.live() && l.conf().has(r.n.server()) && r.applied != l.last()
		}) {
			return false
		}
	}
	return len(s.groups) > first && s.pending == 0
}

func (s *season) members() []*node {
	return slices.DeleteFunc(slices.Clone(s.nodes), func(n *node) bool { return n.gone })
}

func (s *season) anyNode() *node {
	all := s.members()
	return all[s.rand.IntN(len(all))]
}

// mishap breaks something during a visit. The plan adds faults of single messages, proposals and writes.
func (s *season) mishap() {
	n, g, back := s.anyNode(), s.gateways[s.rand.IntN(len(s.gateways))], s.between(20*time.Millisecond, time.Second)
	switch d := s.visitor.now; s.rand.IntN(4) {
	case 0:
		if n.up && s.others(n) {
			s.killNode(n)
			s.happened["kill"]++
			s.after(back, func() { s.bootNode(n) })
		}
	case 1:
		if g.up {
			s.killGateway(g)
			s.after(back, func() { s.bootGateway(g) })
		}
	case 2:
		g.links[s.rand.IntN(len(g.links))].lose()
	case 3:
		if d.conn != nil {
			d.abandon(back)
			d.lost(d.conn, errBroken)
		}
	}
}

// replaceNode adds a node and drains another.
func (s *season) replaceNode() {
	s.happened["turn across the drain"] = len(s.open)
	old := s.anyNode()
	s.join()
	s.await("the new node is a member", func() bool { return s.nodes[first].member })
	s.rest(false)
	s.drain(old, true)
	s.await("the drained node has left", func() bool { return old.gone })
	s.awaitBalance()
}

// outage stops every node for longer than a turn.
func (s *season) outage() {
	s.happened["turn across the outage"] = len(s.open)
	for _, n := range s.members() {
		s.killNode(n)
	}
	const length = turnTime + day
	s.sleep(s.now + length)
	s.downtime += length
	for _, p := range s.people {
		p.next += length
	}
	s.rest(false)
}

// upgrade restarts one more node with the second version of the games.
func (s *season) upgrade() {
	s.happened["turn across the upgrade"] = len(s.open)
	all := s.members()
	n := all[len(s.builds)]
	s.builds[n], s.book.games = 2, s.build(2)
	s.killNode(n)
	n.member = false // make the node rejoin, which reports its new game versions
	s.rest(false)
	s.await("the upgraded node has joined", func() bool { return n.member })
	if len(s.builds) == len(all) {
		s.queues += laterMatches
	}
}

// botMove is what a bot would play. No player does.
const botMove = 3

type firstState struct{ Turns int }

type secondState struct{ Turns, Sum int }

// build returns the test games in the given version. At a missed deadline, "lenient" skips the turn. "strict" has no Timeout
// function, and its bot must not move for the player.
func (s *season) build(version uint32) map[string]game.Game {
	games := map[string]game.Game{}
	for _, name := range []string{"strict", "lenient"} {
		g := relay(s, name, 1, func(st *firstState, _ int) *int { return &st.Turns })
		if version == 2 {
			g = relay(s, name, 2, func(st *secondState, move int) *int { st.Sum += move; return &st.Turns })
		}
		var err error
		if games[name], err = guard.WrapWithin(g, time.Hour); err != nil {
			panic(err)
		}
	}
	return games
}

// relay is a game of two hands in which two seats take turns. turns applies a move (0 = none) to the state, and returns its turn counter.
func relay[S any](s *season, name string, version uint32, turns func(state *S, move int) *int) game.Game {
	g := typed.Game[S, int, S]{
		Name: name, Version: version, MinSeats: 2,
		Setup:  func(typed.Table) (st S) { return st },
		Active: func(st *S, seat int) bool { return *turns(st, 0)%2 == seat },
		Moves:  func(*S, int) []int { return []int{1, 2, botMove} },
		Bot:    func(S, []int, *rand.Rand) int { return botMove },
		Move: func(t typed.Table, st *S, seat, move int) error {
			if move == botMove {
				s.book.violate("a bot has moved for seat %d", seat)
			}
			if t.Version < version {
				move = 0
			}
			*turns(st, move)++
			return nil
		},
		View:   func(st *S, _ int) S { return *st },
		Result: func(st *S) ([]int64, bool) { return []int64{1, -1}, *turns(st, 0) >= movesInMatch/2 },
	}
	if name == "lenient" {
		g.Timeout = func(_ typed.Table, st *S, _ int) { *turns(st, 0)++ }
	}
	return typed.New(g)
}

func (s *season) version(n *node) uint32 { return max(1, s.builds[n]) }

func queueName(i int) string { return fmt.Sprint("q", i) }

// configureCoordinator offers a queue for each match, so that players who are never online together get all their matches at once.
func (s *season) configureCoordinator(n *node, cfg *coordinator.Config) {
	cfg.Queues, cfg.Transfer, cfg.TransferRate = nil, n.transfer, 6
	cfg.Challenges, cfg.Play = challengeDatabase{s, n}, func(_ string, rules []byte) ([]byte, int, error) { return rules, 2, nil }
	for i := range firstMatches + laterMatches {
		cfg.Queues = append(cfg.Queues, state.Queue{
			Name: queueName(i), Hands: []uint32{2}, Timers: state.Timers{Correspondence: true, TurnLimit: turnTime},
			Modes: []state.Mode{{Name: "m", Game: []string{"strict", "lenient"}[i%2], Seats: 2, Version: s.version(n)}},
		})
	}
}

func (s *season) configureShard(n *node, cfg *shard.Config) {
	cfg.Games, cfg.Checkpoints, cfg.MaxDoze = s.build(s.version(n)), s, doze
}

// serve stands in for the home node's match.list and match.seen, and routes the coordinator's calls.
func (s *season) serve(n *node, from string, req *linkpb.Request, reply func(*linkpb.Response)) bool {
	s.noteRequest(req)
	switch req.Method {
	case link.MethodLocate:
		reply(n.locate(req))
	case link.MethodTransfer:
		group := game.GroupID(req.Group)
		if n.shards[group] == nil {
			reply(notLeader())
			break
		}
		n.shards[group].Handle(from, req, reply)
		n.replica(group).stepper.soon()
	case "match.join", "match.rematch", "challenge.send", "challenge.accept", "challenge.decline", "challenge.withdraw", link.MethodPlayerMatches:
		n.coord.Handle(from, req, reply)
		n.replicas[0].stepper.soon()
	case "match.list":
		n.listMatches(req.Player, reply)
	default:
		return false
	}
	return true
}

// listMatches stands in for the home node's match.list, without the results that the database has.
func (n *node) listMatches(player uint64, reply func(*linkpb.Response)) {
	held, list := &linkpb.PlayerMatchesReply{}, &wirepb.MatchListReply{}
	var groups []game.GroupID
	tables := map[game.GroupID][]uint64{}
	var next func(error)
	next = func(err error) {
		if err != nil {
			reply(&linkpb.Response{Code: wirepb.Code_UNAVAILABLE})
			return
		}
		if len(groups) == 0 {
			reply(&linkpb.Response{Payload: encode(list)})
			return
		}
		group, read := groups[0], &linkpb.ReadMatchesReply{}
		groups = groups[1:]
		req := &linkpb.Request{Method: link.MethodReadMatches, Table: tables[group][0], Payload: encode(&linkpb.ReadMatches{Player: player, Tables: tables[group]})}
		n.call(group, req, time.Second, func(r *linkpb.Response, err error) {
			if err == nil {
				err = proto.Unmarshal(r.Payload, read)
			}
			list.Matches = append(list.Matches, read.Matches...)
			next(err)
		})
	}
	n.ask(game.Coordinator, link.MethodPlayerMatches, &linkpb.PlayerMatches{Player: player}, held, func(err error) {
		for _, m := range held.Matches {
			group := game.TableID(m.Table).Shard()
			tables[group] = append(tables[group], m.Table)
		}
		groups, list.Challenges, list.EndedChallenges = slices.Sorted(maps.Keys(tables)), held.Challenges, held.EndedChallenges
		next(err)
	})
}

func encode(m proto.Message) []byte {
	b, err := proto.Marshal(m)
	if err != nil {
		panic(err)
	}
	return b
}
