package scale

import (
	"fmt"
	"io"
	"maps"
	"slices"
	"strconv"
)

// Header holds the column headings for the lines of Step.String.
const Header = `                           longest gap and wait, ms                 CPU a move, µs      max/mean of the nodes
nodes   moved s  at rest s  during the step  quiet as long  moves/s  nodes  gateway    tables  replicas  leaders`

// String formats the step as a line under Header.
func (s Step) String() string {
	size, moved, rest, during := strconv.Itoa(s.To), "", "", ""
	if s.From != 0 {
		size = fmt.Sprintf("%d → %d", s.From, s.To)
		moved, rest, during = fmt.Sprintf("%.1f", s.MovedS), fmt.Sprintf("%.1f", s.RestS), s.During.String()
	}
	tables := fmt.Sprintf("%.0f/%.1f", s.Tables*s.TablesMean, s.TablesMean) // counts instead of a ratio, because a node has few tables
	line := fmt.Sprintf("%-7s %7s  %9s  %15s  %13v  %7.0f  %5.0f  %7.0f  %8s  %8.2f  %7.2f",
		size, moved, rest, during, s.Quiet, s.MovesPerS, s.CPU.Nodes, s.CPU.Gateway, tables, s.Replicas, s.Leaders)
	if s.Killed != "" {
		line += "  " + s.Killed + " was killed"
	}
	if s.Elections > 0 {
		line += fmt.Sprintf("  elections in the quiet period: %d", s.Elections)
	}
	return line
}

// String formats the longest gap and the longest outage.
func (f Felt) String() string { return fmt.Sprintf("%.0f  %4.0f", f.GapMS, f.OutageMS) }

// Print writes a node's peak usage for each cluster size, at its first, middle and last occurrence, and the swarm's summary. The
// first is often lowest: two nodes connect for Raft when they first share a group, and stay connected.
func (r Result) Print(out io.Writer) error {
	if err := r.printWork(out); err != nil {
		return err
	}
	held := make(map[int][]Usage)
	for _, s := range r.Steps {
		if s.Usage != (Usage{}) { // it is measured in the quiet period, if there is one
			held[s.To] = append(held[s.To], s.Usage)
		}
	}
	if len(held) > 0 {
		fmt.Fprintln(out, "\npeak usage of a node:")
	}
	for _, n := range slices.Sorted(maps.Keys(held)) {
		times := held[n]
		fmt.Fprintf(out, "%2d nodes         %v\n", n, times[0])
		if len(times) > 2 {
			fmt.Fprintf(out, "  midway         %v\n", times[len(times)/2])
		}
		if len(times) > 1 {
			fmt.Fprintf(out, "  last time      %v\n", times[len(times)-1])
		}
	}
	return r.Swarm.Print(out)
}
