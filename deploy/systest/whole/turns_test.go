package whole

import (
	"cmp"
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"sync"
	"testing"
	"time"

	"teahouse/bench/audit"
	"teahouse/bench/report"
	"teahouse/node/host"
)

var credit = flag.Bool("credit", true, "false turns the time credit off, which must fail TestLostGatewaysCostNoTurn")

// The time credit's caps of 30 s for a loss and 60 s for a seat, less the time that a client may take to notice a silent gateway.
const (
	creditedPerLoss = 25 * time.Second
	creditedPerSeat = 50 * time.Second
)

// shortTurns returns a queues file whose turns are shorter than a return from a lost gateway.
func shortTurns(t *testing.T) string {
	const queues = `{"queues": [{"name": "bench", "hands": [1], "turn_limit": "4s", "reserve": "0s", "time_credit": %t, "modes": [
		{"name": "xuezhan", "game": "mahjong", "rules": {"min_claim_ms": 0}}, {"name": "gomoku", "game": "gomoku"}]}]}`
	return queuesFile(t, fmt.Sprintf(queues, *credit))
}

// scriptedQueues makes the swarm play countdown.
const scriptedQueues = `{"queues": [{"name": "bench", "hands": [1], "turn_limit": "8s", "reserve": "0s", "modes": [
	{"name": "countdown", "game": "countdown"}, {"name": "gomoku", "game": "gomoku"}]}]}`

func queuesFile(t *testing.T, text string) string {
	file := filepath.Join(t.TempDir(), "queues.json")
	if err := os.WriteFile(file, []byte(text), 0o600); err != nil {
		t.Fatal(err)
	}
	return file
}

// turns records the turns that the swarm has lost, and when faults were active that may cost turns.
type turns struct {
	uncovered []*report.Period

	mu   sync.Mutex
	lost []audit.LostTurn
}

func (t *turns) note(lost audit.LostTurn) {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.lost = append(t.lost, lost)
}

// uncover begins a period in which turns may be lost.
func (t *turns) uncover() (end func()) {
	period := &report.Period{From: time.Now()}
	t.uncovered = append(t.uncovered, period)
	return sync.OnceFunc(func() { period.To = time.Now() })
}

// excuse returns why the guarantee does not cover a lost turn, or "". It uses only the faults and what the client has observed.
func (t *turns) excuse(lost audit.LostTurn) string {
	noticed := cmp.Or(lost.Noticed, time.Now())
	stay := report.Period{From: lost.Seated, To: noticed}
	switch {
	case lost.Seated.IsZero() || noticed.Sub(lost.Seated) < time.Second:
		return "the player had not reached the table yet"
	case slices.ContainsFunc(t.uncovered, func(p *report.Period) bool { return stay.Overlaps(*p) }):
		return "a fault that earns no credit"
	case lost.Out(noticed.Add(-settleWithin), noticed) > creditedPerLoss, lost.Out(lost.Seated, noticed) > creditedPerSeat:
		return "the player was away for longer than the credit"
	}
	return ""
}

// demandTurns fails the test for each lost turn that the guarantee covers. Call it after play.
func (w *world) demandTurns() {
	excused := make(map[string]int)
	for _, lost := range w.turns.lost {
		if why := w.turns.excuse(lost); why != "" {
			excused[why]++
			continue
		}
		w.t.Errorf("player %d lost prompt %d at table %v, and noticed it at %s, after %v without service there",
			lost.Player, lost.Prompt, lost.Table, lost.Noticed.Format(time.TimeOnly), lost.Out(lost.Seated, lost.Noticed))
	}
	if len(excused) > 0 {
		w.t.Logf("lost turns outside the guarantee: %v", excused)
	}
}

// stopped shuts processes down gracefully.
func stopped(names ...string) fault {
	f := dead(names...)
	kill := f.begin
	f.text = "a graceful stop"
	f.begin = func(w *world) func() {
		for _, name := range names {
			w.term(name)
		}
		return kill(w)
	}
	return f
}

// tableLeader returns a node that leads a shard with a table.
func (w *world) tableLeader() string {
	replicas := w.replicas()
	for _, name := range w.nodes {
		if slices.ContainsFunc(replicas[name], func(r host.GroupStatus) bool { return r.Leading && r.Group != 0 && r.Tables > 0 }) {
			return name
		}
	}
	w.t.Fatal("no node leads a table")
	return ""
}

// TestLostGatewaysCostNoTurn takes away all gateways for twice a turn's limit, so that no player can return in time.
func TestLostGatewaysCostNoTurn(t *testing.T) {
	slow(t)
	p := plan{nodes: 3, gateways: 2}
	gateways, nodes := numbered("gateway", p.gateways), numbered("node", p.nodes)
	queues := shortTurns(t)
	simulate(t, 1, p.nodes, p.gateways, func(cfg *host.Config) { cfg.Queues = queues }, func(w *world) {
		w.players, w.pace = 8, 250*time.Millisecond
		w.play(func() {
			for _, faults := range []func() []fault{
				func() []fault { return []fault{dead(gateways...)} },
				func() []fault {
					return []fault{frozen(gateways, p.peersOf(gateways...), silent), dead(w.tableLeader())}
				},
				func() []fault { return []fault{cut(gateways, both, nodes, silent)} },
				func() []fault { return []fault{stopped(gateways...)} },
			} {
				repair := w.inflict(faults())
				time.Sleep(8 * time.Second)
				repair()
				time.Sleep(15 * time.Second)
			}
		})
		for _, lost := range w.turns.lost {
			if lost.Noticed.Sub(lost.Seated) >= time.Second && w.turns.excuse(lost) != "" {
				w.t.Errorf("player %d was away for too long to test the credit", lost.Player)
			}
		}
		w.demandTurns()
	})
}
