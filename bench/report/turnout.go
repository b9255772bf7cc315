package report

import (
	"cmp"
	"errors"
	"fmt"
	"math"
	"slices"
	"strings"
)

// lineShare is the share of the players that may be waiting for a table, beyond Turnout.Spare, in a run that counts as played.
const lineShare = 0.05

// judgedStage is the length, in seconds, from which a stage's line counts by itself. That of a shorter one may be only the logins of a jump.
const judgedStage = 5

// Turnout says whether the requested players played. A player is kept waiting if the cluster has put its ticket in line for
// capacity or has not seated it for a few seconds although it has opponents, and while its login is pending.
type Turnout struct {
	Asked       int     `json:"asked"`
	Absent      int     `json:"absent"`       // never logged in, or stopped for good after an error
	NeverSeated int     `json:"never_seated"` // kept waiting for their first table until the play ended
	InLine      float64 `json:"in_line"`      // players kept waiting, as the mean of the worst 30 s of steady play
	InLineAtEnd int     `json:"in_line_at_end"`
	Spare       int     `json:"spare"` // players that may be left over because they fill no table
	// SeatedMS is each player's time from its first attempt to join a queue to its first table. It includes the waits that never ended.
	SeatedMS Millis `json:"time_to_be_seated_ms"`
}

// Shortfall returns an error if the requested players did not play.
func (t Turnout) Shortfall() error {
	var why []string
	if t.Absent > 0 {
		why = append(why, fmt.Sprintf("%d did not log in or gave up", t.Absent))
	}
	line := max(t.InLine, float64(t.InLineAtEnd))
	long, unseated := line > float64(t.Spare)+lineShare*float64(t.Asked), t.NeverSeated > t.Spare
	switch {
	case long && unseated && math.Round(line) > float64(t.NeverSeated):
		why = append(why, fmt.Sprintf("%.0f were waiting in line, including %d who were never seated", line, t.NeverSeated))
	case unseated:
		why = append(why, fmt.Sprintf("%d were never seated", t.NeverSeated))
	case long:
		why = append(why, fmt.Sprintf("%.0f were waiting in line", line))
	}
	if why == nil {
		return nil
	}
	return fmt.Errorf("not all of the %d players played, so the figures are those of a lower load: %s", t.Asked, strings.Join(why, ", "))
}

// String gives the time to be seated, and the players that it leaves out or whose waits never ended.
func (t Turnout) String() string {
	text := t.SeatedMS.String()
	if t.NeverSeated > 0 {
		text += fmt.Sprintf("; includes %d of %d players who were never seated", t.NeverSeated, t.Asked)
	}
	return text
}

func (t *Turnout) add(o Turnout) {
	t.Asked += o.Asked
	t.Absent += o.Absent
	t.NeverSeated += o.NeverSeated
	t.InLine += o.InLine
	t.InLineAtEnd += o.InLineAtEnd
	t.Spare = max(t.Spare, o.Spare) // the swarms share tables
}

// turnout returns s.Turnout, or what a result of release 0.9.0 or earlier tells of it.
func (s Summary) turnout() Turnout {
	if s.Turnout.Asked > 0 {
		return s.Turnout
	}
	t := Turnout{Asked: s.Players, Spare: 3} // the built-in games have at most four seats
	if s.Unseated.LongestMS >= 2000 {
		t.InLineAtEnd = s.Unseated.Players
	}
	return t
}

// ErrIdle means that a run has tested nothing.
var ErrIdle = errors.New(`the players made no move and received no signal; ` + howToPlay)

const howToPlay = `they need listed moves, a bot in the rules, or a script that returns legal moves, as in --player "node player.js"`

// Incomplete returns an error if the run was cut short, if the rules refused its signals, or if its players or those of one queue did
// nothing. Such a run fails even without a threshold.
func (s Summary) Incomplete() error {
	switch {
	case s.StoppedEarly && len(s.Stages) > 0:
		return fmt.Errorf("the run was stopped in stage %d, so the figures lack the rest of the requested load", len(s.Stages))
	case s.StoppedEarly:
		return errors.New("the run was stopped before its end; a swarm that is meant to play until it is stopped needs --duration 0")
	case s.Error != "":
		return nil // the error is the cause
	case s.Signals.Received == 0 && 2*s.Signals.Dropped[notAllowed] > s.Signals.Sent:
		return errors.New("the player script sent signals, but nobody may hear them; the rules need a signalTo that lists their listeners")
	case s.DurationS > 0 && s.MovesAcked == 0 && s.Signals.Received == 0:
		return cmp.Or(s.turnout().Shortfall(), ErrIdle)
	}
	for _, q := range s.Queues {
		if q.Players > 0 && q.Idle && q.HandsFinished > 0 {
			return fmt.Errorf("the players of %s made no move and received no signal; %s", printable(q.Name), howToPlay)
		}
	}
	return nil
}

// IsRamp reports whether a stage adds players whom a later stage holds for long enough to be judged in its place.
func IsRamp(stages []Stage, i int) bool {
	holds := func(later Stage) bool {
		return later.From == later.To && later.To >= stages[i].To && math.Round(later.DurationS) >= judgedStage
	}
	return stages[i].To > stages[i].From && slices.ContainsFunc(stages[i+1:], holds)
}

// Unplayed returns an error if the run is Incomplete, or the requested players did not play: they did not log in,
// were never seated, or waited in line. Each stage and each queue counts too, because its players may be few beside the whole run's.
func (s Summary) Unplayed() error {
	if err := cmp.Or(s.Incomplete(), s.turnout().Shortfall()); err != nil {
		return err
	}
	for i, stage := range s.Stages {
		err := Turnout{Asked: max(stage.From, stage.To), InLine: stage.InLine, Spare: s.Turnout.Spare}.Shortfall()
		if err != nil && math.Round(stage.DurationS) >= judgedStage && !IsRamp(s.Stages, i) {
			return fmt.Errorf("stage %d: %w", i+1, err)
		}
	}
	for _, q := range s.Queues {
		if q.Players > 0 && q.MovesAcked == 0 && q.HandsFinished == 0 {
			return fmt.Errorf("none of the %d players of %s played; give that queue more players or more time", q.Players, printable(q.Name))
		}
	}
	return nil
}

// StillWaiting describes Unseated, and how many of those players the cluster kept waiting.
func (s Summary) StillWaiting() string {
	line := s.Turnout.InLineAtEnd
	if line == 0 || line >= s.Unseated.Players {
		return s.Unseated.String()
	}
	return fmt.Sprintf("%v (%d of them in line, the others in ordinary matchmaking)", s.Unseated, line)
}

// Doubts are the reasons why a run's figures cannot meet thresholds, whatever their values.
type Doubts struct {
	Unplayed  error // fails every threshold
	Generator error // fails the thresholds on the move rate and latencies
	loadKept  bool  // see Summary.LoadKept
}

// Doubts returns the summary's doubts.
func (s Summary) Doubts() Doubts {
	return Doubts{Unplayed: s.Unplayed(), Generator: s.GeneratorLimit(), loadKept: s.LoadKept}
}

// OfValues returns the doubts about thresholds on the figures themselves, rather than on their ratios to another run's. A load
// generator that has kept up the load can only have made them worse, so a threshold that is met stays met.
func (d Doubts) OfValues() Doubts {
	if d.loadKept {
		d.Generator = nil
	}
	return d
}

// Check returns an error for each threshold that the doubts fail.
func (d Doubts) Check(all []Threshold) (failed error) {
	for _, t := range all {
		switch {
		case d.Unplayed != nil:
			failed = errors.Join(failed, fmt.Errorf("threshold %s not met: %w", t.text, d.Unplayed))
		case d.Generator != nil && t.figure.ofMoves():
			failed = errors.Join(failed, fmt.Errorf("threshold %s not met: %w", t.text, d.Generator))
		}
	}
	return failed
}

// ofMoves reports whether the figure is the rate or a latency of moves or signals.
func (f Figure) ofMoves() bool {
	switch f.Name {
	case "p50", "p90", "p99", "p999", "max", "due_p99", "moves_per_second", "signal_p50", "signal_p99", "signals_per_second":
		return true
	}
	return false
}
