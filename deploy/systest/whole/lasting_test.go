package whole

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/cockroachdb/pebble/v2/vfs"

	"teahouse/bench/chaos"
	"teahouse/deploy/cluster"
	"teahouse/pkg/base/retry"
	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/simnet"
)

// fault lasts until it is repaired.
type fault struct {
	text   string
	delay  time.Duration // since the previous fault
	spoils []string      // the processes that cannot be part of a working core
	cuts   []path        // the links that cannot
	begin  func(*world) (repair func())

	// suspects are the processes or services that admin health should name. hidden means that no process may be able to observe the fault.
	suspects []string
	hidden   bool
	// passes means that it is an event which leaves nothing broken.
	passes bool
	// lingers means that admin health may name it beside a later fault.
	lingers bool
	// permanent means that it has no repair.
	permanent bool
	// scripted means that the swarm must play a scripted game.
	scripted bool

	// costsTurns means that players may lose turns to it: it is no loss of a gateway or of a leader that the nodes can see.
	costsTurns bool
	// intermittent means that its cuts are lossy or flap.
	intermittent bool
	// slowsClients means that clients can stay connected over a lossy or flapping link, which the guarantee does not cover.
	slowsClients bool
	// endsSessions means that a token may be one that no reachable gateway accepts, unless a core exists.
	endsSessions bool
}

func (f fault) after(delay time.Duration) fault {
	f.delay = delay
	return f
}

// path is one direction of a link.
type path struct{ from, to string }

// symptom is the way in which a link fails.
type symptom struct {
	text     string
	line     simnet.Line
	down, up time.Duration // a flapping link alternates between these; 0 = it does not flap
}

var (
	silent    = symptom{text: "silent", line: simnet.Line{Break: simnet.Vanish}}
	rejecting = symptom{text: "rejecting", line: simnet.Line{Break: simnet.Reset}}
)

func lossy(percent int) symptom {
	return symptom{text: fmt.Sprintf("losing %d%% of packets", percent), line: simnet.Line{Loss: float64(percent) / 100}}
}

func flapping(s symptom, down, up time.Duration) symptom {
	return symptom{fmt.Sprintf("%s for %v of every %v", s.text, down, down+up), s.line, down, up}
}

// direction says which directions of a link fail.
type direction string

const both, outbound, inbound direction = "to and from", "to", "from"

// cut breaks the links between each of the hosts and each of the peers.
func cut(hosts []string, d direction, peers []string, s symptom) fault {
	var paths []path
	for _, host := range hosts {
		for _, peer := range peers {
			if d != inbound {
				paths = append(paths, path{host, peer})
			}
			if d != outbound {
				paths = append(paths, path{peer, host})
			}
		}
	}
	intermittent := s.down > 0 || s.line.Loss > 0
	ends := slices.Concat(hosts, peers)
	fromGateway := func(p path) bool { return roleOf(p.from) == "gateway" || roleOf(p.to) == "gateway" }
	return fault{
		costsTurns:   s.line.Loss > 0 || slices.Contains(ends, chaos.Clients) || !every(paths, fromGateway),
		text:         fmt.Sprintf("the links of %s %s %s are %s", strings.Join(hosts, " and "), d, strings.Join(peers, ", "), s.text),
		cuts:         paths,
		suspects:     hosts,
		hidden:       !slices.ContainsFunc(paths, s.shows),
		intermittent: intermittent,
		slowsClients: intermittent && slices.Contains(ends, chaos.Clients),
		begin:        func(w *world) func() { return w.breakPaths(paths, s) },
	}
}

// brokenPaths lets faults overlap: of those that break a path now, the newest counts. Delays add to that.
type brokenPaths struct {
	mu     sync.Mutex
	faults map[path][]*symptom
}

func (b *brokenPaths) set(n *simnet.Net, paths []path, s *symptom, broken bool) {
	b.mu.Lock()
	defer b.mu.Unlock()
	if b.faults == nil {
		b.faults = make(map[path][]*symptom)
	}
	for _, p := range paths {
		b.faults[p] = slices.DeleteFunc(b.faults[p], func(other *symptom) bool { return other == s })
		if broken {
			b.faults[p] = append(b.faults[p], s)
		}
		var line simnet.Line
		for _, newer := range b.faults[p] {
			if newer.line.Delay == 0 {
				line.Break, line.Loss = newer.line.Break, newer.line.Loss
			}
			line.Delay += newer.line.Delay
		}
		n.Set(p.from, p.to, line)
	}
}

func (w *world) breakPaths(paths []path, s symptom) (repair func()) {
	set := func(broken bool) { w.broken.set(w.net, paths, &s, broken) }
	set(true)
	ctx, stop := context.WithCancel(w.front.life)
	var flaps sync.WaitGroup
	flaps.Go(func() {
		for s.down > 0 && retry.Sleep(ctx, s.down) {
			set(false)
			if retry.Sleep(ctx, s.up) {
				set(true)
			}
		}
	})
	return func() {
		stop()
		flaps.Wait()
		set(false)
	}
}

// frozen stands for paused processes. Goroutines cannot be paused, so it isolates the processes, which looks the same to their peers.
func frozen(names, peers []string, s symptom) fault {
	f := cut(names, both, peers, s)
	f.spoils, f.slowsClients = names, false
	f.costsTurns = !every(names, func(name string) bool { return roleOf(name) == "gateway" })
	return f
}

func every[T any](list []T, is func(T) bool) bool {
	return !slices.ContainsFunc(list, func(v T) bool { return !is(v) })
}

// stuttering stands for processes that are paused again and again.
func stuttering(names, peers []string, paused, running time.Duration) fault {
	f := frozen(names, peers, flapping(silent, paused, running))
	f.text = fmt.Sprintf("%s: paused for %v of every %v", strings.Join(names, " and "), paused, paused+running)
	return f
}

func dead(names ...string) fault {
	return fault{text: strings.Join(names, " and ") + ": dead", spoils: names, suspects: names, begin: func(w *world) func() {
		w.kill(slices.DeleteFunc(slices.Clone(names), func(name string) bool { return w.running[name] == nil })...)
		return func() {
			for _, name := range names {
				if w.running[name] == nil {
					w.start(name)
				}
			}
		}
	}}
}

func unregistered(name string) fault {
	f := cut([]string{name}, both, []string{"registry"}, rejecting)
	f.text, f.costsTurns = name+": absent from the registry", false
	return f
}

// drainedGateway drains without force. A refusal is no error: another fault may have left no room.
func drainedGateway(name string) fault {
	return fault{text: name + ": drained", suspects: []string{name}, hidden: true, begin: func(w *world) func() {
		ask := func(undo bool) error {
			return w.operator.Ask(w.t.Context(), link.MethodDrainGateway, &linkpb.DrainGateway{Gateway: name, Undo: undo}, new(linkpb.DrainGatewayReply))
		}
		w.logger("plan").Info("asked for the drain", "error", ask(false))
		return func() { _ = ask(true) } // the guarantee also holds if the drain stays
	}}
}

// drainedNode is not repaired: the node leaves the cluster once the other faults let it.
func drainedNode(name string) fault {
	return fault{text: name + ": drained", spoils: []string{name}, hidden: true, permanent: true, begin: func(w *world) func() {
		w.flawsOf(name).drained = true
		_, err := w.operator.Nodes(w.t.Context(), &linkpb.Nodes{Drain: name})
		w.logger("plan").Info("asked for the drain", "error", err)
		return func() {}
	}}
}

// flaws are the faults of one process's settings and disk.
type flaws struct {
	keys      cluster.Keys // the source of its token key; "" = the cluster's
	maxConns  int
	expired   bool // its certificate has expired
	olderGame bool
	drained   bool

	syncTakes                                                          atomic.Int64 // as a time.Duration
	diskFull, rejected, hasRejected, workersHang, hasHung, workersDown atomic.Bool

	loseCommit atomic.Pointer[func() bool] // reports whether the reply to a commit that has changed a player's inventory is lost
}

func (w *world) flawsOf(name string) *flaws {
	if w.flaws[name] == nil {
		w.flaws[name] = new(flaws)
	}
	return w.flaws[name]
}

// restart kills a process and starts it again, unless another fault keeps it dead.
func (w *world) restart(name string) {
	if w.running[name] != nil {
		w.kill(name)
		w.start(name)
	}
}

// misconfigured restarts a process after set(w, true), and for the repair after set(w, false).
func misconfigured(name, how string, set func(w *world, wrong bool)) fault {
	return fault{text: name + ": " + how, spoils: []string{name}, suspects: []string{name}, begin: func(w *world) func() {
		set(w, true)
		w.restart(name)
		time.Sleep(100 * time.Millisecond) // a node that is cut off while it checks the schema would keep SQLite's lock, which has no timeout
		return func() {
			set(w, false)
			w.restart(name)
		}
	}}
}

func full(gateway string) fault {
	f := misconfigured(gateway, "full", func(w *world, wrong bool) {
		w.flawsOf(gateway).maxConns = 0
		if wrong {
			w.flawsOf(gateway).maxConns = 2
		}
	})
	f.hidden = true // its clients have moved at the restart, so it may have none
	return f
}

// wrongKey gives all such processes the same key, as a rotation does that has missed them.
func wrongKey(name string) fault {
	f := misconfigured(name, "has another token key", func(w *world, wrong bool) {
		w.flawsOf(name).keys = ""
		if wrong {
			keys, err := cluster.MakeKeys(filepath.Join(w.dir, "other keys"), "")
			if !errors.Is(err, os.ErrExist) {
				w.must(err)
			}
			w.flawsOf(name).keys = keys
		}
	})
	f.endsSessions = roleOf(name) == "gateway"
	return f
}

// expired lets the certificate of a running process expire. Only a handshake checks it, so its connections are then reset.
func expired(name string, peers []string) fault {
	const life = 5 * time.Second
	f := misconfigured(name, "its certificate has expired, and its connections were reset", func(w *world, wrong bool) {
		w.flawsOf(name).expired = wrong
		w.issue(roleOf(name), name)
		if wrong {
			w.must(w.keys.Issue(roleOf(name), name, life))
		}
	})
	f.costsTurns = roleOf(name) == "gateway" // its clients' connections are reset too
	restart := f.begin
	f.begin = func(w *world) func() {
		repair := restart(w)
		time.Sleep(life + time.Second)
		mend := cut([]string{name}, both, peers, rejecting).begin(w)
		time.Sleep(time.Second)
		mend()
		return repair
	}
	return f
}

func slowDisk(node string, syncTakes time.Duration) fault {
	return fault{text: fmt.Sprintf("%s: a sync of its disk takes %v", node, syncTakes), costsTurns: true, spoils: []string{node}, suspects: []string{node}, begin: func(w *world) func() {
		w.flawsOf(node).syncTakes.Store(int64(syncTakes))
		return func() { w.flawsOf(node).syncTakes.Store(0) }
	}}
}

// fullDisk leaves less than --min-free. A disk on which a write fails ends the process, which is the fault dead.
func fullDisk(node string) fault {
	return fault{text: node + ": its disk is full", spoils: []string{node}, suspects: []string{node}, begin: func(w *world) func() {
		w.flawsOf(node).diskFull.Store(true)
		return func() { w.flawsOf(node).diskFull.Store(false) }
	}}
}

type flawedDisk struct {
	vfs.FS
	flaws *flaws
	life  context.Context // of the process

	mu           sync.Mutex
	begins, ends time.Time // of the last sync, which may still wait for the one before it
}

// SyncTakes implements the log store's slowFS. admin health reports a disk by this time.
func (d *flawedDisk) SyncTakes() time.Duration { return time.Duration(d.flaws.syncTakes.Load()) }

// AwaitSync implements the log store's slowFS. One sync runs at a time, and the writes that arrive meanwhile share the next.
func (d *flawedDisk) AwaitSync() {
	takes := time.Duration(d.flaws.syncTakes.Load())
	if takes == 0 {
		return
	}
	d.mu.Lock()
	if now := time.Now(); !d.begins.After(now) {
		d.begins = now.Add(max(0, d.ends.Sub(now)))
		d.ends = d.begins.Add(takes)
	}
	wait := time.Until(d.ends)
	d.mu.Unlock()
	retry.Sleep(d.life, wait) // closing the store waits for its writes with a sync.Mutex
}

func (d *flawedDisk) GetDiskUsage(string) (vfs.DiskUsage, error) {
	if d.flaws.diskFull.Load() {
		return vfs.DiskUsage{}, nil
	}
	return vfs.DiskUsage{AvailBytes: 1 << 40}, nil
}

func roleOf(name string) string {
	role, _, _ := strings.Cut(name, "-")
	return role
}

// The following events pass. They are harmless in a healthy cluster, and bring out faults that only show at a login or an election.

var reconnects = fault{text: "every client loses its connection, and again 5 s later", passes: true, costsTurns: true, begin: func(w *world) func() {
	w.front.dropAll()
	time.Sleep(5 * time.Second)
	w.front.dropAll()
	return func() {}
}}

// election restarts the coordinator's leader, unless that is the favorite. The favorite has the longest log then, if its faults allow.
func election(favorite string) fault {
	return fault{text: "the coordinator's leader restarts in favor of " + favorite, passes: true, begin: func(w *world) func() {
		leader := w.leaders()[0].node
		if leader == "" || leader == favorite {
			return func() {}
		}
		rivals := slices.DeleteFunc(slices.Clone(w.nodes), func(name string) bool { return name == favorite })
		mend := cut([]string{leader}, outbound, rivals, silent).begin(w)
		defer mend()
		ctx, cancel := context.WithTimeout(w.t.Context(), 200*time.Millisecond)
		defer cancel()
		if c, err := w.front.newcomer(ctx); err == nil { // a login is an entry
			c.Close()
		}
		w.kill(leader)
		time.Sleep(time.Second)
		w.start(leader)
		return func() {}
	}}
}
