package systest

import (
	"context"
	"encoding/json"
	"errors"
	"log/slog"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
	"time"

	"teahouse/bench/chaos"
	"teahouse/deploy/systest/netlab"
)

// chaosArgument makes the test binary a cluster in a network of its own: the next arguments are an empty folder, a plan's text, and chaos.Config.Front.
const chaosArgument = "chaos"

// Options that a plan's first comment line can set.
const (
	withObjects  = "objects too" // also store objects and audit them
	interruption = "interrupted" // interrupt the run as Ctrl-C would, a second after the first step
)

// breakNetwork plays a plan and writes the chaos.Result to standard output.
func breakNetwork(ctx context.Context, dir, text, front string) error {
	status, again, err := netlab.Enter()
	if err != nil {
		return err
	}
	if again {
		os.Exit(status)
	}
	plan, err := chaos.Parse(text)
	if err != nil {
		return err
	}
	ctx, interrupt := context.WithCancel(ctx)
	defer interrupt()
	stepped := false
	report := func(s chaos.Second) {
		if stepped && plan.About == interruption {
			interrupt()
		}
		stepped = stepped || s.Step != ""
	}
	result, err := chaos.Run(ctx, chaos.Config{Executable: os.Args[0], Dir: dir, Plan: plan, Front: front, Objects: plan.About == withObjects, Players: 40, Pace: 200 * time.Millisecond, Report: report,
		Logger: slog.New(slog.NewTextHandler(os.Stderr, &slog.HandlerOptions{Level: slog.LevelWarn}))})
	return errors.Join(err, json.NewEncoder(os.Stdout).Encode(result))
}

// broken runs a fault plan and checks the result's counters. Outage durations are left to bench chaos.
func broken(t *testing.T, plan string) chaos.Result {
	t.Helper()
	r := brokenBehind(t, "", plan)
	if r.Summary.Disconnects > 0 {
		t.Errorf("connections were lost by %v", r.Summary.LostBy)
	}
	return r
}

// played runs a fault plan, and returns its result and log.
func played(t *testing.T, front, plan string) (r chaos.Result, log string) {
	t.Helper()
	slow(t)
	t.Parallel()
	var out, said strings.Builder
	dir := t.TempDir()
	t.Cleanup(func() { complaints(t, filepath.Join(dir, "data")) })
	cmd := exec.Command(os.Args[0], chaosArgument, dir, plan, front)
	cmd.Stdout, cmd.Stderr = &out, &said
	cmd.SysProcAttr = &syscall.SysProcAttr{Setpgid: true}
	if err := cmd.Run(); err != nil {
		if strings.Contains(said.String(), netlab.ErrForbidden.Error()) {
			t.Skip("no network of its own: ", &said)
		}
		t.Fatalf("%v\n%s", err, &said)
	}
	if err := json.Unmarshal([]byte(out.String()), &r); err != nil {
		t.Fatal(err)
	}
	return r, said.String()
}

// brokenBehind is like broken, with the gateways behind one address as front selects (see chaos.Config.Front).
func brokenBehind(t *testing.T, front, plan string) chaos.Result {
	t.Helper()
	r, said := played(t, front, plan)
	if !r.Held() {
		t.Errorf("audit %v, %d players still out, not at rest: %q, %d prompts unexplained, %d tickets stuck of %+v\n%s",
			r.Summary.Audit, r.Summary.Outages.Open, r.Moving, r.Unexplained, r.Stuck, r.Tickets, said)
	}
	if r.Tickets.Tickets == 0 {
		t.Error("nobody has queued")
	}
	for _, s := range r.Sections {
		if s.GapMS > r.Summary.LongestGapMS+1 {
			t.Errorf("the summary's longest gap is %.0f ms, that after %s %.0f", r.Summary.LongestGapMS, s.After, s.GapMS)
		}
		t.Logf("%5.1f s, %4d moves, longest outage %5.0f ms, after %s", s.Seconds, s.Moves, s.OutageMS, s.After)
	}
	return r
}

// TestBrokenNetwork breaks network links between nodes, and between a gateway and a node, during play and object uploads. No object may
// be lost, and play must resume before the gateway's link is restored.
func TestBrokenNetwork(t *testing.T) {
	r := broken(t, "# "+withObjects+`
1s  between node-2 * vanish          # a node alone
6s  mend
8s  between node-1 node-3 reject     # two nodes that others hear
12s mend
14s between gateway-1 node-1 vanish  # a node that one gateway does not reach
24s mend`)
	t.Logf("objects: %v", r.Objects)
	if r.Objects.Acknowledged == 0 || !r.Objects.Clean() {
		t.Error("objects were lost, shown wrong, or never taken")
	}
	if cut := r.Sections[len(r.Sections)-2]; cut.OutageMS > 0.9*1000*cut.Seconds {
		t.Errorf("players stood still as long as their gateway was cut off from one node")
	}
}

// TestGatewayAlone cuts a gateway off from all but its clients, who have to go on at the other one.
func TestGatewayAlone(t *testing.T) {
	r := broken(t, `
3s  between gateway-1 node-1,node-2,node-3 vanish
15s mend`)
	if r.Summary.Diverted == 0 {
		t.Error("nobody was sent to the other gateway")
	}
}

// TestInterruptedPlan: an interrupted run audits the play so far, and does not count as passed.
func TestInterruptedPlan(t *testing.T) {
	r, said := played(t, "", "# "+interruption+`
1s  between node-2 * vanish
1h  mend`)
	if !r.Interrupted || r.Held() || len(r.Sections) != 2 {
		t.Errorf("interrupted %v, held %v, sections %+v", r.Interrupted, r.Held(), r.Sections)
	}
	if r.Summary.MovesAcked == 0 || r.Summary.HandsFinished == 0 || !r.Summary.Audit.Clean() {
		t.Errorf("%d moves, %d hands, audit %v\n%s", r.Summary.MovesAcked, r.Summary.HandsFinished, r.Summary.Audit, said)
	}
}

// TestJoinOverBrokenLines has a node join over a slow link, and partitions it from another node while it receives its shards.
func TestJoinOverBrokenLines(t *testing.T) {
	broken(t, `
1s  between node-4 * rate=1000000
1s  add
2s  moving
2s  between node-4 node-1 vanish
16s mend`)
}

// TestOneAddress audits play through each front of bench chaos while a gateway is killed. TestFrontDoors covers the other faults.
func TestOneAddress(t *testing.T) {
	t.Parallel()
	for _, front := range []string{chaos.FrontProxy, chaos.FrontAddress, chaos.FrontName} {
		t.Run(front, func(t *testing.T) {
			moved := ""
			if front == chaos.FrontAddress {
				moved = "3s address gateway-2"
			}
			r := brokenBehind(t, front, "2s kill gateway-1\n"+moved+"\n7s start gateway-1")
			if r.Summary.Disconnects == 0 {
				t.Error("nobody was at the gateway that died")
			}
			for _, s := range r.Sections {
				if s.Seconds > 4 && s.Moves == 0 {
					t.Errorf("nobody has come back after %s", s.After)
				}
			}
		})
	}
}
