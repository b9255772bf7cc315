// Package policy decides how a table treats time and absence. A policy passes through it in four steps:
//
//	problem := overrides.Check(untimed)       // what a queue, a room or a backend asks for
//	policy.Resolve(timing, g, spec, level)    // once, by the shard's leader; the log keeps the result
//	behaviour := policy.Of(timing, traits)    // on every replica, at creation and load
//
// The package is pure. All times that are numbers are milliseconds.
package policy

import (
	"errors"
	"fmt"
	"time"

	"teahouse/node/table/tablepb"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/versions"
	"teahouse/pkg/game"
)

const (
	maxLiveTime  = 24 * time.Hour
	maxAutoAfter = 1000
)

// Overrides replace parts of a game's declaration. The zero value overrides nothing. The coordinator's state.Timers is the
// released form of this type, and describes the fields.
type Overrides struct {
	TurnLimit      time.Duration
	Reserve        *time.Duration
	NoAutoPlay     bool
	AutoPlayAfter  int
	AutoPlayDelay  *time.Duration
	NoTurnLimit    bool
	Increment      *time.Duration
	AutoPlay       bool
	Spectators     *bool
	Correspondence bool
	OpenSeats      *bool
	CloseAfter     time.Duration
	Aborts         *bool
	TimeCredit     *bool
}

// Problem describes an invalid override.
type Problem struct {
	Setting    string // the setting's name in a queue file
	Text       string
	OutOfRange bool // the value is wrong in itself, not in combination with another
}

func (p *Problem) Error() string { return p.Setting + ": " + p.Text }

// Check returns the first problem of the overrides, or nil.
func (o Overrides) Check(untimed bool) *Problem {
	const liveOnly, timedOnly = "not allowed with correspondence", "not allowed with untimed"
	open, closed := o.OpenSeats != nil && *o.OpenSeats, o.OpenSeats != nil && !*o.OpenSeats
	credited := o.TimeCredit != nil && *o.TimeCredit
	for _, c := range []struct {
		conflict      bool
		setting, text string
	}{
		{o.Correspondence && untimed, "untimed", liveOnly},
		{o.Correspondence && o.AutoPlay, "auto_play", liveOnly},
		{o.Correspondence && o.NoAutoPlay, "auto_play", liveOnly},
		{o.Correspondence && o.AutoPlayAfter != 0, "auto_play_after", liveOnly},
		{o.Correspondence && o.AutoPlayDelay != nil, "auto_play_delay", liveOnly},
		{o.Correspondence && open, "open_seats", liveOnly},
		{o.Correspondence && o.CloseAfter != 0, "close_after", liveOnly},
		{o.Correspondence && credited, "time_credit", liveOnly + ", because matches earn no time credit"},
		{closed && o.CloseAfter != 0, "close_after", "not allowed when open_seats is false"},
		{o.NoAutoPlay && o.AutoPlayAfter != 0, "auto_play_after", "not allowed when auto_play is false"},
		{untimed && o.TurnLimit != 0, "turn_limit", timedOnly},
		{untimed && o.Reserve != nil, "reserve", timedOnly},
		{untimed && o.Increment != nil, "increment", timedOnly},
	} {
		if c.conflict {
			return &Problem{Setting: c.setting, Text: c.text}
		}
	}
	if o.AutoPlayAfter < 0 || o.AutoPlayAfter > maxAutoAfter {
		return &Problem{"auto_play_after", fmt.Sprintf("%d: want 1 to %d timeouts", o.AutoPlayAfter, maxAutoAfter), true}
	}
	settings := []string{"turn_limit", "reserve", "increment", "auto_play_delay", "close_after"}
	for i, d := range []*time.Duration{&o.TurnLimit, o.Reserve, o.Increment, o.AutoPlayDelay, &o.CloseAfter} {
		if p := CheckTime(settings[i], d, o.Correspondence); p != nil {
			return p
		}
	}
	return nil
}

// CheckTime returns a problem unless d is nil, 0 or within the range of a live table or a correspondence match.
func CheckTime(setting string, d *time.Duration, correspondence bool) *Problem {
	most, text := maxLiveTime, "24h"
	if correspondence {
		most, text = game.MaxCorrespondenceTurn, "14d"
	}
	if d == nil || *d == 0 {
		return nil
	}
	if *d < time.Millisecond || *d > most {
		return &Problem{setting, fmt.Sprintf("%v: want 1ms to %s", *d, text), true}
	}
	return nil
}

// SetTurnLimit sets a turn limit that a user has given. Set Reserve first: a limit of 0 means that only the reserve runs.
func (o *Overrides) SetTurnLimit(limit time.Duration) *Problem {
	o.TurnLimit, o.NoTurnLimit = limit, limit == 0
	hasReserve := o.Reserve != nil && *o.Reserve != 0
	if limit != 0 || hasReserve {
		return nil
	}
	p := &Problem{Setting: "turn_limit", Text: "a limit of 0 needs a reserve"}
	if !o.Correspondence {
		p.Text += "; for no limit at all, set untimed"
	}
	return p
}

// Message returns the overrides that a cluster level knows, or nil if there are none.
func (o Overrides) Message(level uint32) *linkpb.Timers {
	if !versions.Policies.At(level) {
		o.NoTurnLimit, o.Increment, o.AutoPlay, o.Spectators = false, nil, false, nil
	}
	if !versions.OpenTables.At(level) {
		o.OpenSeats, o.CloseAfter, o.Aborts = nil, 0, nil
	}
	noCredit := o.TimeCredit != nil && !*o.TimeCredit
	if !noCredit || o.Correspondence || !versions.Liveness.At(level) { // only an exception to the default is stored
		o.TimeCredit = nil
	}
	if o == (Overrides{}) {
		return nil
	}
	return &linkpb.Timers{
		TurnMs: ms(o.TurnLimit), NoTurnLimit: o.NoTurnLimit, ReserveMs: optionalMS(o.Reserve), IncrementMs: optionalMS(o.Increment),
		Auto: o.AutoPlay, NoAuto: o.NoAutoPlay, AutoAfter: uint32(o.AutoPlayAfter), AutoMs: optionalMS(o.AutoPlayDelay),
		Spectators: o.Spectators, Correspondence: o.Correspondence,
		OpenSeats: o.OpenSeats, CloseAfterMs: ms(o.CloseAfter), Aborts: o.Aborts, NoTimeCredit: o.TimeCredit != nil,
	}
}

func ms(d time.Duration) uint32 { return uint32(d.Milliseconds()) }

func optionalMS(d *time.Duration) *uint32 {
	if d == nil {
		return nil
	}
	return new(ms(*d))
}

// CheckStored returns an error if a table cannot run with a resolved policy.
func CheckStored(t *tablepb.Timing) error {
	c := t.GetClock()
	longest := time.Duration(max(c.GetTurnMs(), c.GetReserveMs(), c.GetIncrementMs())) * time.Millisecond
	timed := !c.GetUntimed() && c.GetTurnMs() != 0 && CheckTime("", &longest, true) == nil
	if c.GetCorrespondence() && !timed {
		return errors.New("a correspondence match must be timed, with a turn, reserve and increment of at most 14 days each")
	}
	return nil
}
