package report

import "fmt"

// String returns the condition as it was given.
func (t Threshold) String() string { return t.text }

// OfLatency reports whether the threshold applies to the latency of moves.
func (t Threshold) OfLatency() bool {
	return t.figure.ofMoves() && t.figure.Unit == "ms" && t.figure.Name != "due_p99" && !t.OfSignals()
}

// OfSignals reports whether the threshold applies to the delay or the losses of signals.
func (t Threshold) OfSignals() bool { return t.OfSignalDelay() || t.figure.Name == "signals_lost" }

// OfSignalDelay reports whether the threshold applies to the delay of signals.
func (t Threshold) OfSignalDelay() bool {
	return t.figure.Name == "signal_p50" || t.figure.Name == "signal_p99"
}

// CheckGate refuses a threshold that cannot end a search for the capacity: it must be an upper limit on a figure that grows with the load.
func (t Threshold) CheckGate() error {
	ofWait := t.figure.Name == "match_wait_p50" || t.figure.Name == "match_wait_p99"
	upper := t.op == "<" || t.op == "<="
	if (t.OfLatency() || t.OfSignals() || ofWait) && upper && t.bound > 0 {
		return nil
	}
	return fmt.Errorf("threshold %q: --find takes upper limits on p50, p90, p99, p999, max, match_wait_p50, match_wait_p99, signal_p50, signal_p99 and signals_lost, such as p99<200ms", t.text)
}

// Strain returns the threshold's figure as a multiple of its limit, and an error if that does not hold. A figure without samples is 0.
func (t Threshold) Strain(s Summary) (float64, error) {
	v, _ := t.figure.of(s)
	if t.holds(v) {
		return v / t.bound, nil
	}
	return v / t.bound, fmt.Errorf("%s was %s", t.figure.Name, t.figure.show(v))
}
