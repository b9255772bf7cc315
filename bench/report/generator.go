package report

import (
	"errors"
	"fmt"
	"strings"
	"time"
)

const (
	// shortShare is the load generator's share of a result from which the result no longer measures the cluster.
	shortShare = 0.5
	// fullyBusy is the use of its cores from which the load generator limits the move rate.
	fullyBusy = 0.85
	// slowedShare is the load generator's lag, as a share of the think time, from which it lowers the load.
	slowedShare = 0.1
	// longStall is the lag, in milliseconds, from which a single stall of the load generator gets a warning.
	longStall = 500
)

// idleLag is the lag that timers and the operating system cause in a load generator that has CPU time to spare.
var idleLag = Millis{P50: 2, P90: 5, P99: 25}

// Effort is how hard the load generator worked in a phase. Its figures are shares from 0 to 1.
type Effort struct {
	Busy     float64 `json:"busy"`     // of the cores that it may use
	Deciding float64 `json:"deciding"` // of a player's time for a move (think time, choice and reply), spent on the choice

	Script float64 `json:"script,omitempty"` // of the time, in which the player script's workers were busy
	Late   float64 `json:"late,omitempty"`   // of the pace that the script asked for with wakeMs, lost to late calls
	Stack  string  `json:"stack,omitempty"`  // where the script was when it was kept busy
}

// MaxSlowdown is the lost share of their pace from which players no longer put the requested load on a cluster.
const MaxSlowdown = 0.25

// ScriptLimit describes how the player script has held the load down, or returns "".
func (e Effort) ScriptLimit() string {
	slowed := e.Late >= MaxSlowdown || e.Deciding >= MaxSlowdown
	if e.Script < fullyBusy && (e.Script < shortShare || !slowed) {
		return ""
	}
	text := fmt.Sprintf("its workers were busy for %.0f %% of the time; make it faster, or give bench more cores or machines", 100*e.Script)
	if e.Stack != "" {
		text += ". It was at:"
	}
	for line := range strings.Lines(strings.TrimSpace(e.Stack)) {
		text += "\n    " + printable(strings.TrimSpace(line))
	}
	return text
}

// GeneratorShare estimates how much of the phase's latency or move rate is due to the load generator, from 0 to 1. It is the largest
// of: its lag as a share of the move latency, at each quantile; the share of time in which it chose moves; and its use of its cores,
// if it has none to spare. It is at least half if a player script is the bottleneck, or is called late.
func (p Phase) GeneratorShare() float64 {
	share := p.Effort.Deciding
	if p.Effort.Busy >= fullyBusy {
		share = max(share, p.Effort.Busy)
	}
	if p.Effort.Late >= MaxSlowdown || p.Effort.ScriptLimit() != "" {
		share = max(share, shortShare, p.Effort.Late, p.Effort.Script)
	}
	if lag, took := p.LagMS, p.MoveLatencyMS; took.P50 > 0 {
		share = max(share, (lag.P50-idleLag.P50)/took.P50, (lag.P90-idleLag.P90)/took.P90, (lag.P99-idleLag.P99)/took.P99)
	}
	return min(share, 1)
}

// Starved reports whether the phase's move rate and latencies are those of the load generator rather than of the cluster.
func (p Phase) Starved() bool { return p.GeneratorShare() >= shortShare }

// HeldBack reports whether a starved load generator has also put less load on the cluster than players with that think time would.
func (p Phase) HeldBack(pace time.Duration) bool {
	slowed := p.LagMS.P90 >= slowedShare*1000*pace.Seconds()
	return Phase{Effort: p.Effort}.Starved() || p.Starved() && slowed
}

// GeneratorLimit returns an error if the load generator was short of CPU in steady play.
func (s Summary) GeneratorLimit() error {
	if !s.GeneratorShort {
		return nil
	}
	if s.ScriptLimit != "" {
		return errors.New("the player script was the bottleneck, so the figures do not measure the cluster: " + s.ScriptLimit)
	}
	share := ""
	if s.GeneratorShare > 0 {
		share = fmt.Sprintf(" (its share of the result is %.0f %%)", 100*s.GeneratorShare)
	}
	return fmt.Errorf("the load generator was short of CPU%s, so the move rate, latencies and waits do not measure the cluster; "+
		"give it more cores or machines", share)
}

// generatorWarning describes how the load generator has distorted the result, or returns "".
func (s Summary) generatorWarning() string {
	if err := s.GeneratorLimit(); err != nil {
		return err.Error()
	}
	if s.Phases == nil {
		return ""
	}
	if s.Phases.RampUp.Play.Starved() {
		return "the load generator was short of CPU in the ramp-up, so the latencies and waits of that phase do not measure the cluster"
	}
	stall := max(s.Phases.RampUp.Play.LagMS.Max, s.Phases.Steady.LagMS.Max)
	if stall >= longStall && stall >= shortShare*s.LongestOutageMS {
		return fmt.Sprintf("the load generator stalled for %s ms, so the longest waits do not measure the cluster", Number(stall))
	}
	return ""
}
