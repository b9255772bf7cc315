package echo

import (
	"fmt"
	"io"
	"text/tabwriter"
)

// Print writes the result as text.
func (r Result) Print(out io.Writer) error {
	w := tabwriter.NewWriter(out, 0, 8, 2, ' ', 0)
	loop := "closed loop"
	if r.Rate > 0 {
		loop = fmt.Sprintf("open loop, %g/s, from the scheduled time", r.Rate)
	}
	m := r.LatencyMS
	fmt.Fprintf(w, "round trips\t%d in %.1f s on %d connections, %.0f/s\n", r.RoundTrips, r.DurationS, r.Connections, r.PerS)
	fmt.Fprintf(w, "latency\tp50 %.3f ms, p90 %.3f ms, p99 %.3f ms, p99.9 %.3f ms, max %.3f ms (%s)\n", m.P50, m.P90, m.P99, m.P999, m.Max, loop)
	if r.Missing > 0 {
		fmt.Fprintf(w, "missed\t%d scheduled messages were not sent because all connections were busy\n", r.Missing)
	}
	fmt.Fprintf(w, "CPU\t%.1f µs per round trip (load generator only)\n", r.CPUUS)
	return w.Flush()
}
