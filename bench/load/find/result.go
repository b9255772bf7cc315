package find

import (
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"
	"text/tabwriter"

	"teahouse/bench/load/swarm"
	"teahouse/bench/report"
)

// unsteady is the ratio of the highest load that held to the result, from which chance does not explain it.
const unsteady = 1.4

// Result is what bench swarm --find writes with --json.
type Result struct {
	// Players and MovesPerS are the load that the cluster holds. They are 0 if it holds none, or if the audit failed.
	Players   int     `json:"players"`
	MovesPerS float64 `json:"moves_per_s"`
	// PaceS is the players' mean think time.
	PaceS *float64 `json:"pace_s,omitempty"`
	// LowerBound means that the cluster may hold more, because something else ended the search.
	LowerBound bool     `json:"lower_bound"`
	Limit      Limit    `json:"limit"`
	Gate       []string `json:"gate"`
	Held       Step     `json:"held,omitzero"`   // the measurement of Players
	Failed     Step     `json:"failed,omitzero"` // the measurement that shows Limit
	Steps      []Step   `json:"steps"`
	// Warning says why the result should be repeated.
	Warning string `json:"warning,omitempty"`
	// Error is why the search ended early.
	Error string `json:"error,omitempty"`
	// Swarm has the audit. Its other figures cover all steps, including the overloads.
	Swarm report.Summary `json:"swarm"`
}

// IsResult reports whether the keys of a JSON object are those of a Result.
func IsResult(keys map[string]json.RawMessage) bool {
	return keys["limit"] != nil && keys["swarm"] != nil
}

// result concludes from the steps so far. err is that of run.
func (s *search) result(err error) Result {
	r := Result{Held: s.best(), Failed: s.ceiling(), Steps: s.steps}
	r.Players, r.MovesPerS = r.Held.Players, r.Held.MovesPerS
	for _, t := range s.gate {
		r.Gate = append(r.Gate, t.String())
	}
	_, ofScript := errors.AsType[*swarm.ScriptError](err)
	switch {
	case ofScript:
		r.Error, r.Limit = err.Error(), Limit{Script, err.Error()}
	case err != nil:
		r.Error, r.Limit = err.Error(), Limit{Unknown, "the search ended early: " + err.Error()}
	case len(s.failed) == 0:
		r.Limit = Limit{NotReached, fmt.Sprintf("the swarm may have at most %d players (--players, ulimit -n)", s.most)}
	default:
		r.Failed, r.Limit = s.limit()
	}
	peak := 0
	for _, step := range s.steps {
		if step.Failure == "" {
			peak = max(peak, step.Players)
		}
	}
	if float64(peak) > unsteady*float64(r.Players+s.seats) {
		r.Warning = fmt.Sprintf("%d players held earlier, so the cluster or its machines changed during the search; repeat it", peak)
	}
	r.LowerBound = err != nil || r.Limit.Resource == NotReached || r.Limit.Resource.ofGenerator()
	return r
}

// limit diagnoses the ceiling. If that shows no resource of the cluster, as after a passing stall, a failure just above it may.
func (s *search) limit() (Step, Limit) {
	for _, step := range slices.Backward(s.failed) {
		limit := diagnose(step)
		near := float64(step.Players) <= (1+leastRise)*float64(s.ceiling().Players)
		if near && limit.Resource != Unknown && !limit.Resource.ofGenerator() {
			return step, limit
		}
	}
	return s.ceiling(), diagnose(s.ceiling())
}

// withSwarm adds the swarm's summary. A cluster that breaks a guarantee has no capacity, and a disrupted one may have another.
func (r Result) withSwarm(sum report.Summary) Result {
	r.Swarm = sum
	disruptions := sum.Disruptions()
	if len(disruptions) > 0 {
		r.Warning = "the cluster was disrupted during the search (" + strings.Join(disruptions, ", ") + "), so the result may be wrong; repeat it"
	}
	if !sum.Audit.Clean() {
		r.Players, r.MovesPerS, r.Held = 0, 0, Step{}
	}
	return r
}

// Check returns an error unless the result has a capacity, or a lower bound of it.
func (r Result) Check() error {
	switch {
	case !r.Swarm.Audit.Clean():
		return fmt.Errorf("no capacity was found, because the audit failed (%v)", r.Swarm.Audit)
	case r.Players > 0:
		return nil
	case r.Error != "":
		return errors.New("no capacity was found: " + r.Error)
	}
	return fmt.Errorf("no capacity was found: even with %d players, %s", r.Failed.Players, r.Failed.Failure)
}

// Incomplete returns an error if the search has ended early.
func (r Result) Incomplete() error {
	if r.Error == "" {
		return nil
	}
	return errors.New("the search ended early: " + r.Error)
}

// Capacity describes the load that the cluster holds.
func (r Result) Capacity() string {
	if err := r.Check(); err != nil {
		return err.Error()
	}
	text := fmt.Sprintf("%d players, %s moves per second", r.Players, report.Number(r.MovesPerS))
	if signals := r.Held.Signals; signals.Any() {
		text = fmt.Sprintf("%d players, %s moves and %s signals per second", r.Players, report.Number(r.MovesPerS), report.Number(signals.SentPerS))
	}
	if r.LowerBound {
		text = "at least " + text
	}
	if u := r.Held.Usage; u != nil {
		text += fmt.Sprintf(", on %d nodes", u.Nodes)
	}
	if !r.Held.Confirms {
		text += "; not confirmed"
	}
	return text
}

// String names the resource and the evidence.
func (l Limit) String() string {
	if l.Resource.ofGenerator() {
		return "the " + string(l.Resource) + ", not the cluster: " + l.Evidence
	}
	return string(l.Resource) + ": " + l.Evidence
}

// StepColumns are the headings of Step.Row.
var StepColumns = []string{"players", "moves/s", "p50 ms", "p99 ms", "busiest", "result"}

// Row returns the step as a row of a table.
func (s Step) Row() []string {
	busiest := "-"
	if use := s.Usage.busiest(); use.Busy > 0 {
		busiest = fmt.Sprintf("%s %.0f %%", use.Resource, 100*use.Busy)
	}
	result := "held"
	switch {
	case s.Failure != "" && s.Confirms:
		result = fmt.Sprintf("FAILED the confirmation of %.0f s: %s", s.DurationS, s.Failure)
	case s.Failure != "":
		result = "FAILED: " + s.Failure
	case s.Confirms:
		result = fmt.Sprintf("confirmed for %.0f s", s.DurationS)
	}
	n := report.Number
	return []string{fmt.Sprint(s.Players), n(s.MovesPerS), n(s.MoveLatencyMS.P50), n(s.MoveLatencyMS.P99), busiest, result}
}

// Line formats StepColumns or a Step.Row in columns of fixed widths.
func Line(row []string) string {
	return fmt.Sprintf("%7s  %8s  %7s  %7s  %-21s  %s", row[0], row[1], row[2], row[3], row[4], row[5])
}

// PrintSteps writes a line for each step.
func (r Result) PrintSteps(out io.Writer) {
	fmt.Fprintln(out, Line(StepColumns))
	for _, s := range r.Steps {
		fmt.Fprintln(out, Line(s.Row()))
	}
}

// Print writes the conclusion. If the audit failed, the swarm's whole summary precedes it.
func (r Result) Print(out io.Writer) error {
	w := tabwriter.NewWriter(out, 16, 8, 2, ' ', 0)
	fmt.Fprintln(w)
	if r.Swarm.Audit.Clean() && r.Swarm.Error == "" {
		for _, what := range r.Swarm.NotAudited {
			fmt.Fprintf(w, "not audited\t%s\n", what)
		}
		verdict := fmt.Sprintf("%v (%d hands)", r.Swarm.Audit, r.Swarm.HandsFinished)
		if r.Swarm.HandsFinished == 0 {
			verdict = "not audited: no round was played to its end; a longer --grace lets them finish"
		}
		fmt.Fprintf(w, "audit\t%s\n", verdict)
	} else if err := r.Swarm.Print(out); err != nil {
		return err
	}
	fmt.Fprintf(w, "gate\t%s, %.0f %% of the pace, and no waiting line\n", strings.Join(r.Gate, ", "), 100*(1-report.MaxSlowdown))
	fmt.Fprintf(w, "capacity\t%s\n", r.Capacity())
	if r.Players > 0 {
		fmt.Fprintf(w, "move latency\t%v\n", r.Held.MoveLatencyMS)
	}
	for _, row := range r.Held.Signals.Rows() {
		fmt.Fprintf(w, "%s\t%s\n", row[0], row[1])
	}
	if r.Failed.Failure != "" && r.Players > 0 {
		fmt.Fprintf(w, "failed\twith %d players, %s\n", r.Failed.Players, r.Failed.Failure)
	}
	fmt.Fprintf(w, "limit\t%v\n", r.Limit)
	if r.Warning != "" {
		fmt.Fprintf(w, "warning\t%s\n", r.Warning)
	}
	return w.Flush()
}
