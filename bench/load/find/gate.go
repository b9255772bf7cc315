package find

import (
	"fmt"
	"slices"

	"teahouse/bench/report"
)

// DefaultGate applies unless a threshold limits the latency of moves.
const DefaultGate = "p99<1s"

// With a player script, these apply unless a threshold limits the same figure of signals.
const (
	defaultSignalDelay = "signal_p99<250ms"
	defaultSignalLoss  = "signals_lost<5%"
)

// Step is the measurement of one load.
type Step struct {
	Players int     `json:"players"` // asked for
	Present int     `json:"present"` // logged in
	InLine  float64 `json:"in_line"` // kept waiting for a table

	DurationS      float64        `json:"duration_s"`
	MovesPerS      float64        `json:"moves_per_s"`
	HandsPerS      float64        `json:"hands_per_s"`
	MoveLatencyMS  report.Millis  `json:"move_latency_ms"`
	MatchWaitMS    report.Millis  `json:"match_wait_ms"`
	GeneratorShare float64        `json:"generator_share"`
	Slowdown       float64        `json:"slowdown,omitempty"` // as in report.Interval
	Signals        report.Signals `json:"signals,omitzero"`
	Usage          *Usage         `json:"usage"` // nil = no process reported its status

	Confirms bool   `json:"confirms,omitempty"` // the long measurement at the end
	Failure  string `json:"failure,omitempty"`  // "" = it held

	unplayed   bool    // the asked players did not play
	starved    bool    // the generator caused much of the latency, however short that is
	overworked bool    // the generator held the move rate down
	deciding   float64 // as in report.Effort
	script     string  // report.Effort.ScriptLimit
	generator  bool    // the step failed because of the generator
}

// gate holds the limits that a step must meet.
type gate []report.Threshold

// signalGate returns the default limits on signals that the thresholds do not replace.
func signalGate(thresholds []report.Threshold) ([]report.Threshold, error) {
	var texts []string
	if !slices.ContainsFunc(thresholds, report.Threshold.OfSignalDelay) {
		texts = append(texts, defaultSignalDelay)
	}
	if !slices.ContainsFunc(thresholds, func(t report.Threshold) bool { return t.OfSignals() && !t.OfSignalDelay() }) {
		texts = append(texts, defaultSignalLoss)
	}
	return report.ParseThresholds(texts, false)
}

// newGate checks the thresholds, and adds DefaultGate if it applies.
func newGate(thresholds []report.Threshold) (gate, error) {
	for _, t := range thresholds {
		if err := t.CheckGate(); err != nil {
			return nil, err
		}
	}
	if slices.ContainsFunc(thresholds, report.Threshold.OfLatency) {
		return thresholds, nil
	}
	standard, err := report.ParseThresholds([]string{DefaultGate}, false)
	return append(standard, thresholds...), err
}

func (s Step) summary() report.Summary {
	return report.Summary{MoveLatencyMS: s.MoveLatencyMS, MatchWaitMS: s.MatchWaitMS, Signals: s.Signals}
}

// strain returns how near a step is to the gate or to losing its pace, which is at 1.
func (g gate) strain(s Step) (most float64) {
	for _, t := range g {
		strain, _ := t.Strain(s.summary())
		most = max(most, strain)
	}
	return max(most, s.Slowdown/report.MaxSlowdown)
}

// judge returns why a step fails, or "", and whether that is due to the generator.
func (g gate) judge(s Step) (failure string, generator bool) {
	if s.script != "" {
		return "the player script was the bottleneck", true
	}
	if s.overworked {
		return "the load generator was short of CPU", true
	}
	for _, t := range g {
		if _, err := t.Strain(s.summary()); err != nil {
			return err.Error(), s.starved && (t.OfLatency() || t.OfSignals())
		}
	}
	switch {
	case s.Present < s.Players:
		return fmt.Sprintf("%d players could not log in", s.Players-s.Present), false
	case s.unplayed:
		return fmt.Sprintf("%.0f players waited in line", s.InLine), false
	case s.Slowdown >= report.MaxSlowdown:
		return fmt.Sprintf("the players kept only %.0f %% of their pace", 100*(1-s.Slowdown)), s.starved || s.deciding >= s.Slowdown/2
	}
	return "", false
}
