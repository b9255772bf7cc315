package report

import "fmt"

// String returns the condition as it was given.
func (t Threshold) String() string { return t.text }

// OfLatency reports whether the threshold applies to the latency of moves.
func (t Threshold) OfLatency() bool {
	return t.figure.ofMoves() && t.figure.Unit == "ms" && t.figure.Name != "due_p99"
}

// CheckGate refuses a threshold that cannot end a search for the capacity: it must be an upper limit on a time that grows with the load.
func (t Threshold) CheckGate() error {
	ofWait := t.figure.Name == "match_wait_p50" || t.figure.Name == "match_wait_p99"
	upper := t.op == "<" || t.op == "<="
	if (t.OfLatency() || ofWait) && upper && t.bound > 0 {
		return nil
	}
	return fmt.Errorf("threshold %q: --find takes upper limits on p50, p90, p99, p999, max, match_wait_p50 and match_wait_p99, such as p99<200ms", t.text)
}

// Strain returns the threshold's figure as a multiple of its limit, and an error if that does not hold. A figure without samples is 0.
func (t Threshold) Strain(s Summary) (float64, error) {
	v, _ := t.figure.of(s)
	if t.holds(v) {
		return v / t.bound, nil
	}
	return v / t.bound, fmt.Errorf("%s was %s", t.figure.Name, t.figure.show(v))
}
