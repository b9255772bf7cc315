package report

import (
	"fmt"
	"io"
	"maps"
	"math"
	"slices"
	"strings"
	"text/tabwriter"
)

// Print writes the phases, and then the totals of the run.
func (s Summary) Print(out io.Writer) error {
	w := tabwriter.NewWriter(out, 16, 8, 2, ' ', 0)
	p := s.Phases
	if p == nil {
		p = &Phases{Steady: Phase{DurationS: s.DurationS, MovesAcked: int(math.Round(s.MovesPerS * s.DurationS)), Outages: s.Outages}}
	} else if s.RampedUp() {
		fmt.Fprintf(w, "\nramp-up\t%v\nlogin latency\t%v\n", p.RampUp, p.RampUp.LoginMS)
		if play := p.RampUp.Play; play != (Phase{}) {
			fmt.Fprintf(w, "play on arrival\t%v\nmove latency\t%v\nlongest wait\t%v\n", play, play.MoveLatencyMS, play.Outages)
			printLag(w, play)
		}
	}
	if s.Error != "" && s.DurationS == 0 {
		fmt.Fprintln(w, "audit\tnot run: play did not start")
		return w.Flush()
	}
	loop := "closed loop"
	if s.MixedLoops {
		loop = "open and closed loops"
	} else if s.Open != nil {
		loop = "open loop"
	}
	if s.GeneratorShort {
		loop += "; THE LOAD GENERATOR'S LIMIT, not the cluster's"
	}
	fmt.Fprintf(w, "\nsteady play\t%v (%s)\nmove latency\t%v\n", p.Steady, loop, s.MoveLatencyMS)
	if s.Open != nil {
		fmt.Fprintf(w, "scheduled\t%v\n", *s.Open)
	}
	for _, row := range s.Signals.Rows() {
		fmt.Fprintf(w, "%s\t%s\n", row[0], row[1])
	}
	fmt.Fprintf(w, "longest wait\t%v\n", p.Steady.Outages)
	printLag(w, p.Steady)
	if s.Elections != nil {
		fmt.Fprintf(w, "elections\t%d\n", *s.Elections)
	}
	c := s.CPUPerMove
	fmt.Fprintf(w, "CPU per move\tgateway %s, nodes %s, swarm %s\n", Spent(c.Gateway), Spent(c.Nodes), Spent(c.Swarm))
	for _, table := range s.Breakdowns() {
		table.print(w)
	}
	if s.Phases != nil {
		fmt.Fprintf(w, "\nwind-down\t%v\nmove latency\t%v\nlongest wait\t%v\n", p.WindDown, p.WindDown.MoveLatencyMS, p.WindDown.Outages)
		printLag(w, p.WindDown)
	}
	fmt.Fprintf(w, "\nplayers\t%d for %.1f s\n", s.Players, p.RampUp.DurationS+p.Steady.DurationS+p.WindDown.DurationS)
	if together, _ := s.Together(); together != "" {
		fmt.Fprintf(w, "overlap\t%s\n", together)
	}
	if s.Turnout.SeatedMS != (Millis{}) {
		fmt.Fprintf(w, "seating\ttime to be seated: %v\n", s.Turnout)
	}
	fmt.Fprintf(w, "match wait\t%v\n", s.MatchWaitMS)
	if s.Unseated.Players > 0 {
		fmt.Fprintf(w, "match wait\tincludes %s\n", s.StillWaiting())
	}
	if s.HandWaitMS != (Millis{}) {
		fmt.Fprintf(w, "hand wait\t%v\nvanished\t%d times\n", s.HandWaitMS, s.Vanished)
	}
	fmt.Fprintf(w, "hands\t%d finished, %s\n", s.HandsFinished, s.Unfinished())
	if open := s.HandsUnfinished - s.RoundsVoided; open > 0 {
		fmt.Fprintf(w, "unfinished\t%d hands were still open when the wind-down ended; --grace sets its limit\n", open)
	}
	if s.RoundsVoided > 0 {
		fmt.Fprintf(w, "voided\t%d rounds, each counted as an unfinished hand\n", s.RoundsVoided)
	}
	ramp, early := "", p.RampUp.Play.MovesAcked
	if early > 0 {
		ramp = fmt.Sprintf("%d in the ramp-up, ", early)
	}
	fmt.Fprintf(w, "moves\t%d acknowledged: %s%d in steady play, %d in the wind-down\n", s.MovesAcked, ramp, p.Steady.MovesAcked, s.MovesAcked-early-p.Steady.MovesAcked)
	if s.Chats > 0 {
		fmt.Fprintf(w, "chat\t%d messages\n", s.Chats)
	}
	if s.MovesUnanswered > 0 {
		fmt.Fprintf(w, "unanswered\t%d moves, whose waits count in the latencies\n", s.MovesUnanswered)
	}
	fmt.Fprintf(w, "longest gap\t%.1f ms (the slowest move)\n", s.LongestGapMS)
	for _, event := range s.Events() {
		fmt.Fprintf(w, "event\t%s\n", event)
	}
	connections := fmt.Sprintf("%d lost, %d resumed", s.Disconnects, s.Resumes)
	if s.Diverted > 0 {
		connections += fmt.Sprintf("; %d redirected by an isolated gateway", s.Diverted)
	}
	if s.Departures > 0 {
		connections += fmt.Sprintf("; %d migrated gracefully", s.Departures)
	}
	fmt.Fprintf(w, "connections\t%s\n", connections)
	for _, cause := range slices.Sorted(maps.Keys(s.LostBy)) {
		fmt.Fprintf(w, "lost\t%d by %s\n", s.LostBy[cause], cause)
	}
	if s.Drops != nil {
		fmt.Fprintf(w, "dropped\t%v\n", *s.Drops)
	}
	if r := s.Returns; r != nil {
		fmt.Fprintf(w, "returns\t%d by seated players\n  connect\t%v\n  resume\t%v\n  attach\t%v\n", r.Count, r.ConnectMS, r.ResumeMS, r.AttachMS)
	}
	if n := s.Notices; n != (Notices{}) {
		fmt.Fprintf(w, "notices\t%d table has no leader, %d table is moving to another node\n", n.Waiting, n.Moving)
	}
	for _, code := range slices.Sorted(maps.Keys(s.Errors)) {
		fmt.Fprintf(w, "refused\t%d %s\n", s.Errors[code], code)
	}
	if s.PromptsUnreachable > 0 {
		fmt.Fprintf(w, "unreachable\t%d prompts timed out while their players could not answer\n", s.PromptsUnreachable)
	}
	if s.PromptsAutoPlayed > 0 {
		fmt.Fprintf(w, "auto-played\t%d prompts were answered by auto-play in place of their players\n", s.PromptsAutoPlayed)
	}
	if s.PromptsPassed > 0 {
		fmt.Fprintf(w, "passed\t%d prompts timed out because the player script made no legal move\n", s.PromptsPassed)
	}
	for _, what := range s.NotAudited {
		fmt.Fprintf(w, "not audited\t%s\n", what)
	}
	for _, warning := range s.Warnings() {
		fmt.Fprintf(w, "warning\t%s\n", warning)
	}
	if s.Error == "" || !s.Audit.Clean() {
		fmt.Fprintf(w, "audit\t%v\n", s.Audit)
	}
	if s.Error != "" {
		fmt.Fprintf(w, "audit\tINCOMPLETE: %s\n", strings.Join(strings.Fields(s.Error), " "))
	}
	return w.Flush()
}

// Unfinished describes the number of unfinished hands.
func (s Summary) Unfinished() string {
	if s.HandsUnfinished == 0 && s.Audit.Skipped&CheckFinished != 0 {
		return "unfinished ones " + notAudited
	}
	return fmt.Sprintf("%d unfinished", s.HandsUnfinished)
}

func printLag(w io.Writer, p Phase) {
	if p.LagMS == (Millis{}) {
		return
	}
	verdict := ""
	if p.Starved() {
		verdict = ", SHORT OF CPU"
	}
	fmt.Fprintf(w, "generator lag\t%v; its share %.0f %%%s\n", p.LagMS, 100*p.GeneratorShare(), verdict)
}

// String lists the quantiles.
func (m Millis) String() string {
	if m == (Millis{}) {
		return "not measured"
	}
	return fmt.Sprintf("p50 %.1f ms, p90 %.1f ms, p99 %.1f ms, p99.9 %.1f ms, max %.1f ms", m.P50, m.P90, m.P99, m.P999, m.Max)
}

// Spent formats the CPU time per move with its unit; 0 means that it was not measured.
func Spent(micros float64) string {
	if micros == 0 {
		return "not measured"
	}
	return fmt.Sprintf("%.0f µs", micros)
}
