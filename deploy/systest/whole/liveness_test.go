package whole

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"slices"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"teahouse/bench/audit"
	"teahouse/bench/chaos"
	"teahouse/node/host"
	"teahouse/pkg/client"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

var (
	firstSeed = flag.Uint64("first", 0, "the first seed of TestLiveness")
	seedsFor  = flag.Duration("for", 0, "for how long TestLiveness draws further seeds after -seeds")
)

// The guarantee of DESIGN.md.
const (
	settleWithin = 30 * time.Second
	holdsFor     = 2 * time.Minute
	answerWithin = 2 * time.Second
)

const (
	lookEvery = 5 * time.Second
	// seatWithin is how long a newcomer may take to find a gateway that works, and a table.
	seatWithin = 35 * time.Second
)

// TestLiveness demands that play continues under random faults that stay.
func TestLiveness(t *testing.T) {
	slow(t)
	began := time.Now()
	for seed := *firstSeed; seed < *firstSeed+*seeds || time.Since(began) < *seedsFor; seed++ {
		t.Run(fmt.Sprint(seed), func(t *testing.T) { draw(seed).run(t, seed) })
	}
}

// TestLastingFaults runs plans under which players were once out although a working core existed.
func TestLastingFaults(t *testing.T) {
	slow(t)
	list, haproxy, leastConn := balancers[0], balancers[1], balancers[2]
	first, second, nodes := []string{"gateway-1"}, []string{"gateway-2"}, numbered("node", 3)
	small := plan{nodes: 3, gateways: 2}
	stutters := repaired(cut(first, both, nodes, flapping(rejecting, time.Second, time.Second)), 6*time.Second)
	for name, p := range map[string]plan{
		"held gateway is the last": {3, 2, haproxy, []fault{stutters, stutters.after(22 * time.Second), cut(second, both, append(nodes, "registry"), silent)}},
		"slowness that all share":  {3, 2, list, []fault{small.sharedStalls(20 * time.Second), small.slowerDatabase(160 * time.Millisecond), restarted("node-2").after(3 * time.Second)}},
		"failing work":             {3, 2, list, []fault{repaired(rejectedWrites("node-1"), 20*time.Second), hungWorkers("node-2")}},
		"gateway with a wrong key": {3, 2, haproxy, []fault{wrongKey("gateway-2"), reconnects.after(5 * time.Second)}},
		"node with a wrong key":    {3, 2, list, []fault{wrongKey("node-1"), election("node-1").after(5 * time.Second), reconnects.after(time.Second)}},
		"cut-off gateway":          {3, 2, haproxy, []fault{unregistered("gateway-1"), cut(second, both, nodes, silent).after(time.Minute)}},
		"useless gateway":          {3, 2, haproxy, []fault{election("node-1"), cut(first, both, nodes[2:], rejecting).after(20 * time.Second), cut(second, both, nodes[:2], rejecting)}},
		"drain beside no clients":  {3, 2, haproxy, []fault{cut(first, both, []string{chaos.Clients}, silent), drainedGateway("gateway-2")}},
		"drain behind leastconn":   {3, 2, leastConn, []fault{drainedGateway("gateway-2"), reconnects.after(5 * time.Second)}},
		"no database, lossy link":  {3, 2, list, []fault{cut(nodes[:1], both, []string{databaseHost}, silent), cut(second, outbound, nodes, lossy(30))}},
		"only a full disk is near": {3, 2, list, []fault{fullDisk("node-2"), cut(second, both, []string{"node-1", "node-3"}, flapping(rejecting, 5*time.Second, 3*time.Second)).after(2 * time.Second)}},
		"unlinked nodes":           {3, 2, list, []fault{election("node-1"), cut(nodes[1:2], both, nodes[2:], silent)}},
		"lossy link to a home":     {3, 2, list, []fault{election("node-3"), dead("node-1").after(5 * time.Second), cut(first, outbound, nodes[1:2], lossy(45))}},
		"flapping gateway":         {3, 2, haproxy, []fault{cut(second, both, nodes, flapping(rejecting, 3*time.Second, 2*time.Second))}},
	} {
		t.Run(name, func(t *testing.T) { p.run(t, 1) })
	}
}

// run demands the guarantee while the faults last if a working core exists, and otherwise after their repair. The audit must be clean,
// and no player may lose a turn that the time credit covers.
func (p plan) run(t *testing.T, seed uint64) {
	var queues string
	if every(p.faults, func(f fault) bool { return f.passes || !f.costsTurns }) {
		queues = shortTurns(t)
	}
	if slices.ContainsFunc(p.faults, func(f fault) bool { return f.scripted }) {
		queues = queuesFile(t, scriptedQueues)
	}
	tune := func(cfg *host.Config) { cfg.Unsettled, cfg.Queues = 2, queues }
	simulate(t, seed, p.nodes, p.gateways, tune, func(w *world) {
		var groups [][]string
		for _, s := range w.ask(nil).Shards {
			groups = append(groups, s.Replicas)
		}
		core := p.core(groups)
		w.t.Logf("%v\nworking core: %v", p, core)
		if core == nil {
			p.faults = slices.DeleteFunc(slices.Clone(p.faults), func(f fault) bool { return f.endsSessions || f.scripted }) // with no better leader, tables are voided
		}
		w.front.balance(p.balancer, w.gatewayAddresses())
		w.players, w.pace = 8, 250*time.Millisecond
		w.play(func() {
			visitors := w.visitors()
			w.staysHealthy(0)
			repair := w.inflict(p.faults)
			defer repair()
			w.settle(p.faults)
			wait := p.longestWait()
			if core == nil {
				repair()
				time.Sleep(settleWithin)
				wait = answerWithin
			}
			w.logger("plan").Info("the guarantee applies from now on")
			if err := w.demandPlay(visitors, wait); err != nil {
				w.logger("plan").Error("the guarantee is broken", "error", err)
				w.t.Error(err)
			}
			if every(p.faults, func(f fault) bool { return f.passes || f.lingers }) {
				w.staysSpread(returnWithin + 2*time.Second)
			}
		})
		w.demandTurns()
	})
}

// settle waits for settleWithin. Under a single lasting fault, it demands that admin health names that one meanwhile.
func (w *world) settle(faults []fault) {
	end := time.Now().Add(settleWithin)
	lasting := slices.DeleteFunc(slices.Clone(faults), func(f fault) bool { return f.passes })
	if len(lasting) < len(faults) {
		time.Sleep(2 * lookEvery) // an election restarts a node
	}
	if len(lasting) == 1 && !slices.ContainsFunc(faults, func(f fault) bool { return f.lingers }) {
		w.demandDiagnosis(lasting[0], end)
	}
	time.Sleep(time.Until(end))
}

// longestWait applies the guarantee's exceptions while the faults last; 0 = a player may wait for any time.
func (p plan) longestWait() time.Duration {
	switch {
	case slices.ContainsFunc(p.faults, func(f fault) bool { return f.slowsClients }), p.mostGatewaysAreSuspect():
		return 0
	case p.balancer.leastConn: // a drain must first find out that the balancer returns its clients
		return 10 * time.Second
	}
	return answerWithin
}

// inflict begins the faults in order. repair may be called again.
func (w *world) inflict(faults []fault) (repair func()) {
	var repairs []func()
	for _, f := range faults {
		time.Sleep(f.delay)
		w.logger("plan").Info(f.text)
		cover := func() {}
		if f.costsTurns {
			cover = w.turns.uncover()
		}
		repairs = append(repairs, cover, f.begin(w))
		if f.passes {
			cover()
		}
	}
	return sync.OnceFunc(func() {
		w.logger("plan").Info("repairing all faults")
		for _, repair := range slices.Backward(repairs) {
			repair()
		}
	})
}

// demandPlay watches the cluster for holdsFor, and returns the first breach of the guarantee. A player may move once, as in a drain.
// wait is as in longestWait.
func (w *world) demandPlay(visitors []visitor, wait time.Duration) error {
	timely := wait > 0
	ctx, cancel := context.WithTimeout(w.t.Context(), holdsFor)
	breaches := make(chan error, 1)
	var arrivals sync.WaitGroup
	defer arrivals.Wait()
	defer cancel()
	arrivals.Go(func() {
		for try := 0; try < 3 && timely; try++ {
			next := time.After(seatWithin)
			if err := w.front.seatNewcomers(ctx); err != nil {
				breaches <- fmt.Errorf("newcomers get no table: %w", err)
				return
			}
			select {
			case <-next:
			case <-ctx.Done():
				return
			}
		}
	})
	w.swarm.Lap()
	w.rounds.forget()
	moved, history := w.front.moves.Load(), leaderHistory{}
	noticed := make(map[string]bool) // the nodes whose first settlement has been rejected
	for ctx.Err() == nil {
		for node := range w.replicas() {
			if !noticed[node] && w.flawsOf(node).hasRejected.Load() { // the fault counts from its first effect
				noticed[node] = true
				history.restartAt(node)
			}
		}
		err := errors.Join(history.add(w.leaders()), w.overdueHands(), serves(visitors, wait))
		if outage := w.swarm.LongestOutage(); timely && outage > wait {
			err = errors.Join(err, fmt.Errorf("a player has waited for %v", outage))
		}
		if more := int(w.front.moves.Load() - moved); timely && more > w.players {
			err = errors.Join(err, fmt.Errorf("players have left %d connections", more))
		}
		if err != nil {
			return err
		}
		select {
		case err := <-breaches:
			return err
		case <-time.After(lookEvery):
		}
	}
	if playing := w.rounds.playersWith(2); timely && playing < w.players { // the second table has dealt since the start
		return fmt.Errorf("only %d of %d players have finished two rounds", playing, w.players)
	}
	if timely {
		return invitationsArrive(visitors, wait)
	}
	return nil
}

func (f *front) newcomer(ctx context.Context) (*client.Client, error) {
	return client.Dial(ctx, client.Config{Addr: f.addr, Dial: f.dialer(new(atomic.Int64))})
}

// seatNewcomers has two new players queue for gomoku and wait for their table's first event.
func (f *front) seatNewcomers(ctx context.Context) error {
	ctx, cancel := context.WithTimeout(ctx, seatWithin)
	defer cancel()
	var failures [2]error
	var seating sync.WaitGroup
	for i := range failures {
		seating.Go(func() { failures[i] = f.seatNewcomer(ctx) })
	}
	seating.Wait()
	return errors.Join(failures[:]...)
}

func (f *front) seatNewcomer(ctx context.Context) error {
	c, err := f.newcomer(ctx)
	if err != nil {
		return fmt.Errorf("logging in: %w", err)
	}
	defer c.Close()
	if _, err := c.Join(ctx, &wirepb.JoinRequest{Queue: "bench", Mode: "gomoku"}); err != nil {
		return fmt.Errorf("queueing: %w", err)
	}
	id, err := c.WaitMatched(ctx)
	if err != nil {
		return fmt.Errorf("waiting for a table: %w", err)
	}
	table, err := c.Attach(ctx, id)
	if err == nil {
		_, err = table.Receive(ctx)
	}
	if err != nil {
		return fmt.Errorf("at table %v: %w", id, err)
	}
	return nil
}

// leadership is a group's leader in one term.
type leadership struct {
	node string
	term uint64
}

// replicas returns the status of every running replica, by node.
func (w *world) replicas() map[string][]host.GroupStatus {
	all := make(map[string][]host.GroupStatus)
	for _, name := range w.nodes {
		if s, err := w.status(name); err == nil {
			all[name] = s.Replicas
		}
	}
	return all
}

// leaders returns the newest leadership of each group that has one.
func (w *world) leaders() map[uint32]leadership {
	newest := make(map[uint32]leadership)
	for node, replicas := range w.replicas() {
		for _, r := range replicas {
			if r.Leading && r.Term > newest[uint32(r.Group)].term {
				newest[uint32(r.Group)] = leadership{node, r.Term}
			}
		}
	}
	return newest
}

// overdueHands returns an error if a leader has a finished hand that is not in the database after two looks.
func (w *world) overdueHands() error {
	for node, replicas := range w.replicas() {
		for _, r := range replicas {
			if r.Leading && r.OldestSeconds > 2*lookEvery.Seconds() {
				return fmt.Errorf("%s has not settled a hand of shard %d for %.0f s", node, r.Group, r.OldestSeconds)
			}
		}
	}
	return nil
}

// leaderHistory holds the leaderships that were seen, by group.
type leaderHistory map[uint32][]leadership

// restartAt forgets the earlier leaders of a node's groups, so that it may hand them back. It must not get them again.
func (h leaderHistory) restartAt(node string) {
	for group, seen := range h {
		if last := len(seen) - 1; seen[last].node == node {
			h[group] = seen[last:]
		}
	}
}

// add returns an error if a node leads a group again that it has led before.
func (h leaderHistory) add(now map[uint32]leadership) error {
	for group, l := range now {
		if slices.Contains(h[group], l) {
			continue
		}
		returned := slices.ContainsFunc(h[group], func(earlier leadership) bool { return earlier.node == l.node })
		h[group] = append(h[group], l)
		if returned {
			return fmt.Errorf("the leadership of group %d moves back and forth: %v", group, h[group])
		}
	}
	return nil
}

// rounds records the tables that each player of the swarm has played at and left.
type rounds struct {
	mu     sync.Mutex
	tables map[game.PlayerID][]game.TableID
}

func (r *rounds) note(table game.TableID, player game.PlayerID, _ audit.Move) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.tables != nil && !slices.Contains(r.tables[player], table) {
		r.tables[player] = append(r.tables[player], table)
	}
}

// forget starts a new record.
func (r *rounds) forget() {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.tables = make(map[game.PlayerID][]game.TableID)
}

func (r *rounds) playersWith(least int) (players int) {
	r.mu.Lock()
	defer r.mu.Unlock()
	for _, tables := range r.tables {
		if len(tables) >= least {
			players++
		}
	}
	return players
}
