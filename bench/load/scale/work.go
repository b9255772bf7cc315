package scale

import (
	"context"
	"fmt"
	"io"
	"strconv"
	"text/tabwriter"
	"time"

	"teahouse/bench/harness/cpu"
)

// Work is what a node does per second, idle cost included.
type Work struct {
	CPUMillis float64 `json:"cpu_ms_per_s"`
	Syncs     float64 `json:"fsyncs_per_s"`
	RaftBytes float64 `json:"raft_bytes_per_s"` // sent to other replicas
	LogBytes  float64 `json:"log_bytes_per_s"`  // written to the Raft log store
	IOBytes   float64 `json:"io_bytes_per_s"`   // read and written, over all sockets and files
}

func (w *Work) fields() []*float64 {
	return []*float64{&w.CPUMillis, &w.Syncs, &w.RaftBytes, &w.LogBytes, &w.IOBytes}
}

// totals are the counters of one node process since its start, in the units of Work.
type totals struct {
	at time.Time
	Work
}

// totals reads the counters of the nodes that respond, by process.
func (s *Scale) totals(ctx context.Context) map[string]totals {
	all := make(map[string]totals)
	for _, l := range s.target.Look(ctx) {
		pid, err := strconv.Atoi(l.Key)
		if err != nil || l.Role != "node" || l.Node.Node == "" {
			continue
		}
		moved, _ := cpu.Moved(pid) // 0 on a kernel without I/O accounting
		raft := l.Node.Raft
		all[l.Key] = totals{time.Now(), Work{
			float64(l.CPU.Microseconds()) / 1000, float64(raft.Syncs), float64(raft.SentBytes), float64(raft.LogBytes), float64(moved),
		}}
	}
	return all
}

// workBetween returns the maximum and the mean of each figure, over the nodes that ran throughout.
func workBetween(before, after map[string]totals) (busiest, mean Work) {
	var nodes []Work
	for process, end := range after {
		start, ran := before[process]
		if seconds := end.at.Sub(start.at).Seconds(); ran && seconds > 0 {
			for i, f := range end.fields() {
				*f = max(0, *f-*start.fields()[i]) / seconds
			}
			nodes = append(nodes, end.Work)
		}
	}
	for _, w := range nodes {
		for i, f := range w.fields() {
			*busiest.fields()[i] = max(*busiest.fields()[i], *f)
			*mean.fields()[i] += *f / float64(len(nodes))
		}
	}
	return busiest, mean
}

// printWork writes the busiest node's work at each step, and its ratio to the first step.
func (r Result) printWork(out io.Writer) error {
	if len(r.Steps) == 0 || r.Steps[0].MovesPerS == 0 {
		return nil
	}
	fmt.Fprintln(out, "\nbusiest node, per second (in brackets: relative to the first line):")
	w := tabwriter.NewWriter(out, 0, 8, 2, ' ', 0)
	fmt.Fprintln(w, "nodes\tcluster moves\tCPU ms\tfsyncs\tRaft kB sent\tlog kB written\tall I/O kB")
	cell := func(v, first, unit float64) {
		if fmt.Fprintf(w, "\t%.0f", v/unit); first > 0 {
			fmt.Fprintf(w, " (%.2f)", v/first)
		}
	}
	first := r.Steps[0]
	for _, s := range r.Steps {
		fmt.Fprint(w, s.To)
		cell(s.MovesPerS, first.MovesPerS, 1)
		for i, unit := range []float64{1, 1, 1000, 1000, 1000} {
			cell(*s.Busiest.fields()[i], *first.Busiest.fields()[i], unit)
		}
		fmt.Fprintln(w)
	}
	return w.Flush()
}
