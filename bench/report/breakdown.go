package report

import (
	"cmp"
	"fmt"
	"io"
	"math"
	"slices"
	"strconv"
	"strings"
	"text/tabwriter"
)

// Breakdown is a table of a run's stages or queues.
type Breakdown struct {
	Title, Note string
	Head        []string
	Rows        [][]string
}

// Breakdowns returns the tables of the stages and of the queues, if the run had them.
func (s Summary) Breakdowns() (all []Breakdown) {
	moves := []string{"moves/s", "p50", "p99", "max", "match wait p99"}
	cells := func(rate float64, took, wait Millis) []string {
		return []string{Number(rate), sampled(took, took.P50), sampled(took, took.P99), sampled(took, took.Max), sampled(wait, wait.P99)}
	}
	if len(s.Stages) > 0 {
		t := Breakdown{
			Title: "Stages", Note: "latencies in milliseconds; playing and waiting at the end of each stage",
			Head: slices.Concat([]string{"stage", "seconds", "players", "playing", "waiting"}, moves, []string{"login p99"}),
		}
		for i, stage := range s.Stages {
			players := fmt.Sprintf("%d to %d", stage.From, stage.To)
			if stage.From == stage.To {
				players = fmt.Sprint(stage.To)
			}
			row := []string{fmt.Sprint(i + 1), fmt.Sprint(math.Round(stage.DurationS*10) / 10), players, fmt.Sprint(stage.Playing), fmt.Sprint(stage.Waiting)}
			row = append(row, cells(stage.MovesPerS, stage.MoveLatencyMS, stage.MatchWaitMS)...)
			t.Rows = append(t.Rows, append(row, sampled(stage.LoginMS, stage.LoginMS.P99)))
		}
		all = append(all, t)
	}
	if len(s.Queues) > 0 {
		t := Breakdown{Title: "Queues", Note: "latencies in milliseconds", Head: slices.Concat([]string{"queue", "weight", "players"}, moves, []string{"hands", "audit"})}
		for _, q := range s.Queues {
			row := slices.Concat([]string{printable(q.Name), fmt.Sprint(q.Weight), fmt.Sprint(q.Players)}, cells(q.MovesPerS, q.MoveLatencyMS, q.MatchWaitMS))
			t.Rows = append(t.Rows, append(row, fmt.Sprint(q.HandsFinished), q.Audit.String()))
		}
		all = append(all, t)
	}
	return all
}

// sampled formats one of the quantiles m, or a dash if there were no samples.
func sampled(m Millis, quantile float64) string {
	if m == (Millis{}) {
		return "-"
	}
	return Number(quantile)
}

// printable quotes a name that a terminal would not show as text.
func printable(name string) string {
	if strings.ContainsFunc(name, func(r rune) bool { return !strconv.IsPrint(r) }) {
		return strconv.Quote(name)
	}
	return name
}

func (b Breakdown) print(out io.Writer) {
	fmt.Fprintf(out, "\n%s (%s)\n", strings.ToLower(b.Title), b.Note)
	w := tabwriter.NewWriter(out, 0, 8, 2, ' ', 0)
	for _, row := range slices.Concat([][]string{b.Head}, b.Rows) {
		fmt.Fprintf(w, "  %s\n", strings.Join(row, "\t"))
	}
	w.Flush() // out reports a failure when it is flushed
}

// String gives the count, and how long a resume took.
func (d Drops) String() string {
	text := fmt.Sprintf("%d connections on purpose, %d resumed", d.Count, d.Resumed)
	if d.Count > 0 {
		text += fmt.Sprintf("; time to resume %v", d.ResumeMS)
	}
	return text
}

// partQuantiles adds the quantiles of the stages, queues and drops to all, by JSON path.
func (s *Summary) partQuantiles(all map[string]*Millis) {
	for i := range s.Stages {
		stage, path := &s.Stages[i], fmt.Sprintf("stages.%d.", i)
		all[path+"move_latency_ms"], all[path+"match_wait_ms"], all[path+"login_latency_ms"] = &stage.MoveLatencyMS, &stage.MatchWaitMS, &stage.LoginMS
	}
	for i := range s.Queues {
		q := &s.Queues[i]
		all["queues."+q.Name+".move_latency_ms"], all["queues."+q.Name+".match_wait_ms"] = &q.MoveLatencyMS, &q.MatchWaitMS
	}
	if s.Drops != nil {
		all["drops.resume_ms"] = &s.Drops.ResumeMS
	}
}

// mergeParts adds up the stages, queues and drops of several swarms. It leaves out stages that differ in length, and queues
// unless every swarm reports its own.
func (s *Summary) mergeParts(parts []Summary) {
	sameLength := func(a, b Stage) bool { return math.Abs(a.DurationS-b.DurationS) < 1 }
	staged := !slices.ContainsFunc(parts, func(p Summary) bool { return !slices.EqualFunc(p.Stages, parts[0].Stages, sameLength) })
	mixed := !slices.ContainsFunc(parts, func(p Summary) bool { return len(p.Queues) == 0 })
	if staged && len(parts[0].Stages) > 0 {
		s.Stages = make([]Stage, len(parts[0].Stages))
	}
	for _, p := range parts {
		for i := range s.Stages {
			s.Stages[i].add(p.Stages[i])
		}
		if mixed {
			s.addQueues(p.Queues)
		}
		if p.Drops != nil {
			s.Drops = cmp.Or(s.Drops, new(Drops))
			s.Drops.Count += p.Drops.Count
			s.Drops.Resumed += p.Drops.Resumed
		}
	}
}

func (s *Stage) add(o Stage) {
	s.DurationS = max(s.DurationS, o.DurationS)
	s.From += o.From
	s.To += o.To
	s.Wanted += o.Wanted
	s.Players += o.Players
	s.Playing += o.Playing
	s.Waiting += o.Waiting
	s.InLine += o.InLine
	s.Spare = max(s.Spare, o.Spare)
	s.MovesAcked += o.MovesAcked
	s.MovesPerS += o.MovesPerS
	s.Hands += o.Hands
	s.Refused += o.Refused
	s.Slowdown = max(s.Slowdown, o.Slowdown)
	s.Signals.Add(o.Signals)
	s.Signals.DelayMS = worse(s.Signals.DelayMS, o.Signals.DelayMS)
	s.LagMS = worse(s.LagMS, o.LagMS)
	s.Cores = CPU{Gateway: max(s.Cores.Gateway, o.Cores.Gateway), Nodes: max(s.Cores.Nodes, o.Cores.Nodes), Swarm: s.Cores.Swarm + o.Cores.Swarm}
}

func (s *Summary) addQueues(more []Queue) {
	for _, o := range more {
		at := slices.IndexFunc(s.Queues, func(q Queue) bool { return q.Name == o.Name })
		if at < 0 {
			at = len(s.Queues)
			s.Queues = append(s.Queues, Queue{Name: o.Name, Weight: o.Weight, Idle: true})
		}
		q := &s.Queues[at]
		q.Players += o.Players
		q.Idle = q.Idle && o.Idle
		q.MovesAcked += o.MovesAcked
		q.MovesPerS = float64(q.MovesAcked) / s.DurationS
		q.HandsFinished += o.HandsFinished - o.HandsShared // a shared hand counts for the swarm of its first player
		q.Audit.Add(o.Audit)
	}
}
