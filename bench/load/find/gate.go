package find

import (
	"fmt"
	"slices"

	"teahouse/bench/report"
)

// DefaultGate applies unless a threshold limits the latency of moves.
const DefaultGate = "p99<1s"

// Step is the measurement of one load.
type Step struct {
	Players int     `json:"players"` // asked for
	Present int     `json:"present"` // logged in
	InLine  float64 `json:"in_line"` // kept waiting for a table

	DurationS      float64       `json:"duration_s"`
	MovesPerS      float64       `json:"moves_per_s"`
	HandsPerS      float64       `json:"hands_per_s"`
	MoveLatencyMS  report.Millis `json:"move_latency_ms"`
	MatchWaitMS    report.Millis `json:"match_wait_ms"`
	GeneratorShare float64       `json:"generator_share"`
	Usage          *Usage        `json:"usage"` // nil = no process reported its status

	Confirms bool   `json:"confirms,omitempty"` // the long measurement at the end
	Failure  string `json:"failure,omitempty"`  // "" = it held

	unplayed   bool // the asked players did not play
	starved    bool // the generator caused much of the latency, however short that is
	overworked bool // the generator held the move rate down
	generator  bool // the step failed because of the generator
}

// gate holds the limits that a step must meet.
type gate []report.Threshold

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
	return report.Summary{MoveLatencyMS: s.MoveLatencyMS, MatchWaitMS: s.MatchWaitMS}
}

// strain returns how near a step is to the gate, which is at 1.
func (g gate) strain(s Step) (most float64) {
	for _, t := range g {
		strain, _ := t.Strain(s.summary())
		most = max(most, strain)
	}
	return most
}

// judge returns why a step fails, or "", and whether that is due to the generator.
func (g gate) judge(s Step) (failure string, generator bool) {
	if s.overworked {
		return "the load generator was short of CPU", true
	}
	for _, t := range g {
		if _, err := t.Strain(s.summary()); err != nil {
			return err.Error(), s.starved && t.OfLatency()
		}
	}
	switch {
	case s.Present < s.Players:
		return fmt.Sprintf("%d players could not log in", s.Players-s.Present), false
	case s.unplayed:
		return fmt.Sprintf("%.0f players waited in line", s.InLine), false
	}
	return "", false
}
