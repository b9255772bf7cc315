package report

import (
	"errors"
	"fmt"
	"math"
	"slices"
	"strings"
	"time"
)

// fullOverlap is the share of steady play that merged swarms must have in common to count as one simultaneous load.
const fullOverlap = 0.9

// part is one of the swarms behind a merged result.
type part struct {
	Began     time.Time `json:"began"` // its Timeline.Zero, which identifies the run
	DurationS float64   `json:"duration_s"`
	// ArrivalS is the time before Began in which the swarm's players already played.
	ArrivalS float64 `json:"arrival_s,omitempty"`
	// Unlisted marks a merged result of release 0.5.0, which does not list its swarms.
	Unlisted bool   `json:"unlisted,omitempty"`
	Command  string `json:"command,omitempty"` // one line for each swarm
}

// overlap describes the time in which all swarms of a merged result were in steady play.
type overlap struct {
	DurationS   float64 `json:"duration_s"`
	MovesPerS   float64 `json:"moves_per_s"`
	PeakPlayers int     `json:"peak_players"`
	Swarms      []part  `json:"swarms"`
}

// swarms lists the runs behind a result. Timeline must be set.
func (s Summary) swarms() []part {
	if s.Overlap != nil {
		return s.Overlap.Swarms
	}
	own := part{Began: s.Timeline.Zero, DurationS: s.DurationS, Unlisted: s.unlisted()}
	if s.Phases != nil && s.Phases.RampUp.Play.MovesAcked > 0 {
		own.ArrivalS = s.Phases.RampUp.DurationS
	}
	if s.Run != nil {
		own.Command = s.Run.Command
	}
	return []part{own}
}

// unlisted reports whether release 0.5.0 merged the result. Such a result has no Overlap, but several lines in Run.Command.
func (s Summary) unlisted() bool {
	return s.Overlap == nil && s.Run != nil && strings.Contains(s.Run.Command, "\nbench ")
}

// mayRepeat reports whether two parts may hold the same run.
func (p part) mayRepeat(o part) bool {
	if !p.Unlisted && !o.Unlisted {
		return p.Began.Equal(o.Began)
	}
	others := strings.Split(o.Command, "\n")
	return slices.ContainsFunc(strings.Split(p.Command, "\n"), func(command string) bool { return slices.Contains(others, command) })
}

func (p part) start() time.Time {
	return p.Began.Add(-time.Duration(p.ArrivalS * float64(time.Second)))
}

func (p part) end() time.Time { return p.Began.Add(time.Duration(p.DurationS * float64(time.Second))) }

// checkTogether fails unless two results hold different runs on one cluster that played at the same time. name is that of o.
func (s Summary) checkTogether(o Summary, name string) error {
	if s.Cluster != "" && o.Cluster != "" && s.Cluster != o.Cluster {
		return fmt.Errorf("it ran on another cluster than %s", name)
	}
	for _, a := range s.swarms() {
		for _, b := range o.swarms() {
			gap := max(a.start().Sub(b.end()), b.start().Sub(a.end()))
			switch {
			case a.Began.Equal(b.Began):
				return fmt.Errorf("it holds the same run as %s", name)
			case a.mayRepeat(b):
				return fmt.Errorf("it may hold the same run as %s, because release 0.5.0 did not list the runs in a merged file; merge the swarms' own files", name)
			case gap >= 0:
				return fmt.Errorf("its play does not overlap that of %s: they are %v apart. Either a file is from another test, or the machines' clocks differ",
					name, gap.Round(100*time.Millisecond))
			}
		}
	}
	return nil
}

func (o *overlap) validate() error {
	incomplete := func(p part) bool { return p.Began.IsZero() || p.DurationS <= 0 }
	if len(o.Swarms) == 0 || slices.ContainsFunc(o.Swarms, incomplete) {
		return errors.New("its list of swarms is incomplete; merge the swarms' own files")
	}
	return nil
}

// setOverlap finds the common steady play of the merged results. Timeline must be set.
func (s *Summary) setOverlap(results []Summary) {
	o := &overlap{PeakPlayers: s.peakPlayers()}
	for _, r := range results {
		o.Swarms = append(o.Swarms, r.swarms()...)
	}
	from := slices.MaxFunc(o.Swarms, func(a, b part) int { return a.Began.Compare(b.Began) }).Began.Sub(s.Timeline.Zero).Seconds()
	to := slices.MinFunc(o.Swarms, func(a, b part) int { return a.end().Compare(b.end()) }).end().Sub(s.Timeline.Zero).Seconds()
	o.DurationS = round(max(0, to-from))
	for _, r := range results {
		shift := r.Timeline.Zero.Sub(s.Timeline.Zero).Seconds()
		o.MovesPerS += r.Timeline.moveRate(from-shift, to-shift)
	}
	o.MovesPerS = round(o.MovesPerS)
	s.Overlap = o
}

// moveRate is the mean rate of the points between two times, or 0 if there are none.
func (t *Timeline) moveRate(from, to float64) float64 {
	var moves, seconds float64
	for _, p := range t.Points {
		within := max(0, min(to, p.At)-max(from, p.At-p.Length))
		moves += within * p.MovesPerS
		seconds += within
	}
	if seconds == 0 {
		return 0
	}
	return moves / seconds
}

// peakPlayers is the highest number of players that were logged in at one time, or 0 without a time series.
func (s Summary) peakPlayers() int {
	return int(most(s.Timeline, func(p Point) float64 { return float64(p.Players) }))
}

// overlapPercent is the share of steady play in which all swarms took part, and whether the result is a merged one that knows it.
func (s Summary) overlapPercent() (float64, bool) {
	if s.Overlap == nil || s.DurationS <= 0 || s.holdsUnlisted() {
		return 0, false
	}
	return min(100, 100*s.Overlap.DurationS/s.DurationS), true
}

func (s Summary) partlyOverlaps() bool {
	percent, merged := s.overlapPercent()
	return merged && percent < 100*fullOverlap
}

func (s Summary) holdsUnlisted() bool {
	if s.Overlap == nil {
		return s.unlisted()
	}
	return slices.ContainsFunc(s.Overlap.Swarms, func(p part) bool { return p.Unlisted })
}

// Together describes how far the swarms of a merged result played at the same time. The warning is set if their overlap is
// unknown or below 90 % of steady play. Both are empty for the result of one swarm.
func (s Summary) Together() (text, warning string) {
	peak := fmt.Sprintf("peak of %d connected players", s.peakPlayers())
	if s.holdsUnlisted() {
		return "unknown; " + peak, "release 0.5.0 merged these swarms without checking that they overlap; merge the swarms' own files"
	}
	percent, merged := s.overlapPercent()
	if !merged {
		return "", ""
	}
	percent = math.Floor(percent) // so that 89.6 is not shown as the limit of 90
	o := s.Overlap
	text = fmt.Sprintf("%d swarms for %s s (%.0f %% of steady play), at %s moves/s; %s", len(o.Swarms), Number(o.DurationS), percent, Number(o.MovesPerS), peak)
	if s.partlyOverlaps() {
		warning = fmt.Sprintf("the swarms overlap for only %.0f %% of steady play, so its rate and latencies are not those of %d players, and the cluster's CPU per move is unknown; "+
			"start the swarms together, and check the machines' clocks", percent, s.Players)
	}
	return text, warning
}
