package whole

import (
	"flag"
	"fmt"
	"os"
	"slices"
	"testing"
	"time"

	"teahouse/bench/chaos"
	"teahouse/deploy/systest/netlab"
	"teahouse/pkg/cluster/raftgroup"
	"teahouse/pkg/cluster/simnet"
)

var (
	seeds = flag.Uint64("seeds", 2, "how many clusters TestSeeds breaks")
	stall = flag.Duration("stall", time.Minute, "for how long simulated time may stand still")
	shown = flag.Int("log", 200, "how many lines of the processes' log a test shows that has failed")
)

func slow(t *testing.T) {
	if os.Getenv("TEAHOUSE_SLOW") == "" {
		t.Skip("TEAHOUSE_SLOW is not set")
	}
}

// follow carries out a plan of bench chaos.
func (w *world) follow(plan chaos.Plan) {
	began := time.Now()
	for _, s := range plan.Steps {
		time.Sleep(time.Until(began.Add(s.At)))
		w.logger("plan").Info(s.Text)
		switch s.Action {
		case "mend":
			w.net.Mend()
		case "add":
			w.add()
		case "kill":
			w.kill(s.From...)
		case "start":
			w.start(s.From[0])
		case "line":
			w.set(s.From, s.To, lineOf(s.Line))
		case "between":
			w.between(s.From, s.To, lineOf(s.Line))
		case "stop": // goroutines cannot be paused, so isolate the process, which looks the same to its peers
			w.between(s.From, everybody(), simnet.Line{Break: simnet.Vanish})
		case "cont":
			w.between(s.From, everybody(), simnet.Line{})
		default:
			w.t.Fatalf("%s cannot be simulated", s.Text)
		}
	}
}

func everybody() []string { return []string{""} }

// lineOf converts a packet-level link to a stream-level one. It omits duplication and reordering, which TCP hides, and treats a link that
// drops long packets as dead.
func lineOf(l netlab.Line) simnet.Line {
	breaks := map[netlab.Answer]simnet.Break{netlab.Vanish: simnet.Vanish, netlab.Reset: simnet.Reset, netlab.Reject: simnet.Reject}
	if l.MaxLen != 0 {
		l.Answer = netlab.Vanish
	}
	return simnet.Line{Delay: l.Delay, Jitter: l.Jitter, Loss: l.Loss, Rate: l.Rate, Break: breaks[l.Answer]}
}

func (w *world) between(a, b []string, l simnet.Line) {
	w.set(a, b, l)
	w.set(b, a, l)
}

func (w *world) set(from, to []string, l simnet.Line) {
	hosts := func(names []string) []string {
		if slices.Equal(names, everybody()) {
			return slices.Concat(w.nodes, w.gateways, []string{"registry", chaos.Clients, fmt.Sprint("node-", len(w.nodes)+1)})
		}
		return names
	}
	for _, a := range hosts(from) {
		for _, b := range hosts(to) {
			w.net.Set(a, b, l)
		}
	}
}

// The outage limits that bench/chaos/aims.gate sets for an idle machine must also hold in simulated time.
func TestPlansMeetTheirAims(t *testing.T) {
	for name, longest := range map[string]time.Duration{
		"rejecting": time.Second, "isolated": 1300 * time.Millisecond, "one-way": 2 * time.Second, "far": 2 * time.Second, "two-far": 2 * time.Second,
		"slow-follower": time.Second, "gateway-cut": 2 * time.Second, "gateway-alone": 8 * time.Second, "grey-leader": 2 * time.Second,
	} {
		t.Run(name, func(t *testing.T) {
			if name != "isolated" {
				slow(t)
			}
			plan, err := chaos.Open(name)
			if err != nil {
				t.Fatal(err)
			}
			if raftgroup.DefaultTimings() == raftgroup.SlowTimings() { // with the race detector
				longest = patience
			}
			simulate(t, 1, 3, 2, nil, func(w *world) {
				sum := w.play(func() { w.follow(plan) })
				t.Logf("longest outage %.0f ms, %d moves", sum.LongestOutageMS, sum.MovesAcked)
				if sum.Disconnects != 0 || sum.LongestOutageMS > float64(longest.Milliseconds()) {
					t.Errorf("%d connections are lost, and somebody was out for %.0f ms (%s); want none, and %v at most", sum.Disconnects, sum.LongestOutageMS, sum.Outages.Cause, longest)
				}
			})
		})
	}
}

// TestSeeds runs the network faults and kills of bench chaos --seed, and adds power cuts and disk replacements.
func TestSeeds(t *testing.T) {
	slow(t)
	for seed := range *seeds {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			nodes := 3 + int(seed%2)
			plan, err := chaos.Random(seed, 20*time.Second, nodes, 2)
			if err != nil {
				t.Fatal(err)
			}
			simulate(t, seed, nodes, 2, nil, func(w *world) {
				sum := w.play(func() {
					faults := []func(){func() { w.follow(plan) }, w.powerCut, w.newDisk}
					for _, i := range w.rand.Perm(len(faults)) {
						faults[i]()
						w.rest()
					}
				})
				if sum.Disconnects != 0 {
					t.Errorf("%d connections are lost", sum.Disconnects)
				}
			})
		})
	}
}

// powerCut crashes all nodes at the same moment.
func (w *world) powerCut() {
	time.Sleep(time.Duration(w.rand.Int64N(int64(time.Second))))
	w.logger("plan").Info("power cut")
	w.crash(50*w.rand.IntN(2), w.nodes...)
	for _, name := range w.nodes {
		w.start(name)
	}
}

func (w *world) newDisk() {
	name := w.nodes[w.rand.IntN(len(w.nodes))]
	w.logger("plan").Info("new disk", "node", name)
	w.kill(name)
	w.wipe(name)
	w.start(name)
	w.await(func() error {
		s, err := w.status(name)
		if err == nil && (len(s.Replicas) == 0 || s.Replacing != "") {
			err = fmt.Errorf("%s has %d replicas, and %q is being replaced", name, len(s.Replicas), s.Replacing)
		}
		return err
	})
}
