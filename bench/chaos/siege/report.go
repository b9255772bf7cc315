package siege

import (
	"cmp"
	"fmt"
	"io"
	"maps"
	"slices"
	"strings"
	"text/tabwriter"

	"teahouse/bench/chaos/attack"
	"teahouse/bench/report"
)

// Result is the outcome of one attack.
type Result struct {
	Attack    string         `json:"attack"` // listener/name
	Does      string         `json:"does"`
	Expected  string         `json:"expected"`
	Refused   map[string]int `json:"refused"`   // expected rejections seen; status counters include all attacks on this listener
	Unchanged []string       `json:"unchanged"` // facts that must not change
	Broken    []string       `json:"broken"`    // violated expectations
	Seen      attack.Seen    `json:"seen"`
}

// Report is the outcome of all attacks.
type Report struct {
	Attacks     []Result       `json:"attacks"`
	NotAttacked []string       `json:"not_attacked"` // skipped listeners, with the reason
	Calm        report.Summary `json:"calm"`         // the legitimate players without attacks
	Attacked    report.Summary `json:"attacked"`     // the legitimate players under attack
}

// Broken lists all violated expectations.
func (r Report) Broken() (all []string) {
	for _, a := range r.Attacks {
		for _, what := range a.Broken {
			all = append(all, a.Attack+": "+what)
		}
	}
	for _, p := range []struct {
		when string
		report.Summary
	}{{"without attacks", r.Calm}, {"under attack", r.Attacked}} {
		if !p.Audit.Clean() {
			all = append(all, fmt.Sprintf("honest players %s: %v", p.when, p.Audit))
		}
		if p.Disconnects > 0 {
			all = append(all, fmt.Sprintf("honest players %s lost %d connections", p.when, p.Disconnects))
		}
		if p.HandsFinished == 0 || p.MovesAcked == 0 {
			all = append(all, "honest players "+p.when+" played no hand to its end")
		}
	}
	return all
}

// omitted returns an error if one of the attacks that were chosen by name has not run.
func (r Report) omitted(chosen []string) error {
	for _, name := range chosen {
		if !slices.ContainsFunc(r.Attacks, func(a Result) bool { return a.Attack == name }) {
			return fmt.Errorf("siege: %s could not run (%s); pass the --state of a cluster with that listener, or leave the attack out of --only",
				name, strings.Join(r.NotAttacked, "; "))
		}
	}
	return nil
}

// Print writes the table of attacks and their effect on the legitimate players.
func (r Report) Print(out io.Writer) error {
	w := tabwriter.NewWriter(out, 0, 8, 2, ' ', 0)
	fmt.Fprintln(w, "attack\texpected\tseen\tunchanged\t")
	for _, a := range r.Attacks {
		var seen []string
		for _, what := range slices.Sorted(maps.Keys(a.Refused)) {
			seen = append(seen, fmt.Sprintf("%d %s", a.Refused[what], what))
		}
		verdict := "held"
		if len(a.Broken) > 0 {
			verdict = "BROKEN"
		}
		fmt.Fprintf(w, "%s\t%s\t%s\t%s\t%s\n", a.Attack, a.Expected, strings.Join(seen, ", "), cmp.Or(strings.Join(a.Unchanged, ", "), "not checked"), verdict)
	}
	if err := w.Flush(); err != nil {
		return err
	}
	for _, what := range r.NotAttacked {
		fmt.Fprintf(out, "not attacked: %s\n", what)
	}
	for _, what := range r.Broken() {
		fmt.Fprintf(out, "BROKEN: %s\n", what)
	}
	_, err := fmt.Fprintf(out, "honest moves, without attacks: %v\nhonest moves, under attack:    %v\nhonest players: %d hands, %d connections lost, audit %v\n",
		r.Calm.MoveLatencyMS, r.Attacked.MoveLatencyMS, r.Attacked.HandsFinished, r.Attacked.Disconnects, r.Attacked.Audit)
	return err
}
