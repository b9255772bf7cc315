package report

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"
)

// notAudited stands in a report for a figure that was not checked.
const notAudited = "not audited"

// Audit counts violated guarantees; all zero is the only good result. In JSON, a count that was not audited is null.
type Audit struct {
	LostMoves       int // acknowledged and absent from the hand's archive
	DuplicateMoves  int // twice in the archive, or archived but never sent
	MovesOutOfOrder int // acknowledged before a move that precedes it in the archive was sent
	HandsUnfinished int // stalled when the wind-down ended, or in a voided round
	HandsUnsettled  int // finished, but without scores or an archive in the database
	HandsTwice      int
	ScoreSumNonzero int
	EventsWrong     int // a seat's stream differs from the replay
	PromptsTimedOut int // timed out although the client could have answered
	HiddenTilesSeen int // tiles, prompts or messages shown to a player that must not know them

	Signals             bool // there were signals; otherwise reports leave out the next three
	SignalsDuplicated   int
	SignalsOutOfOrder   int
	SignalsMisdelivered int // received outside their audience, or never sent

	Skipped Checks // not made, for some or all of the tables
}

// Checks is a set of the audit's checks.
type Checks uint8

// The checks.
const (
	CheckMoves Checks = 1 << iota
	CheckFinished
	CheckSettled
	CheckEvents
	CheckTimeouts
	CheckHidden
	AllChecks Checks = 1<<iota - 1 // without the two of signals

	CheckSignalOrder Checks = AllChecks + 1
	CheckAudience    Checks = CheckSignalOrder << 1

	recordChecks = AllChecks &^ (CheckFinished | CheckTimeouts) // they need a hand's record
)

// count is one of an audit's counts, with its names in JSON, in a verdict and in a table.
type count struct {
	n                 *int
	check             Checks
	key, found, title string
}

const signalsKey = "signals_duplicated"

func (a *Audit) counts() []count {
	all := []count{
		{&a.LostMoves, CheckMoves, "lost_moves", "moves lost", "Acknowledged moves lost"},
		{&a.DuplicateMoves, CheckMoves, "duplicate_moves", "moves duplicated", "Moves applied twice"},
		{&a.MovesOutOfOrder, CheckMoves, "moves_out_of_order", "moves out of order", "Moves out of order"},
		{&a.HandsUnfinished, CheckFinished, "hands_unfinished", "hands unfinished", "Unfinished hands"},
		{&a.HandsUnsettled, CheckSettled, "hands_unsettled", "hands unsettled", "Hands missing from the database"},
		{&a.HandsTwice, CheckSettled, "hands_settled_twice", "hands settled twice", "Hands settled twice"},
		{&a.ScoreSumNonzero, CheckSettled, "score_sum_nonzero", "hands with wrong scores", "Hands with wrong scores"},
		{&a.EventsWrong, CheckEvents, "events_wrong", "events wrong", "Events that differ from the replay"},
		{&a.PromptsTimedOut, CheckTimeouts, "prompts_timed_out", "prompts timed out", "Prompts that timed out"},
		{&a.HiddenTilesSeen, CheckHidden, "hidden_tiles_seen", "hidden tiles seen", "Hidden information exposed to a seat"},
	}
	if !a.Signals {
		return all
	}
	return append(all,
		count{&a.SignalsDuplicated, CheckSignalOrder, signalsKey, "signals duplicated", "Signals received twice"},
		count{&a.SignalsOutOfOrder, CheckSignalOrder, "signals_out_of_order", "signals out of order", "Signals out of order"},
		count{&a.SignalsMisdelivered, CheckAudience, "signals_misdelivered", "signals misdelivered", "Signals received outside their audience"},
	)
}

// shows reports whether a count may be shown: a violation always, but a zero only if its check was made.
func (a Audit) shows(c count) bool { return *c.n != 0 || a.Skipped&c.check == 0 }

// Clean reports whether the audit found no violation.
func (a Audit) Clean() bool { return a == Audit{Skipped: a.Skipped, Signals: a.Signals} }

// Add adds the findings of another audit.
func (a *Audit) Add(b Audit) {
	a.Signals = a.Signals || b.Signals
	b.Signals = a.Signals
	more := b.counts()
	for i, c := range a.counts() {
		*c.n += *more[i].n
	}
	a.Skipped |= b.Skipped
}

// String lists the counts that are not zero, or returns "clean" or "not audited".
func (a Audit) String() string {
	switch {
	case a.Clean() && a.Skipped&recordChecks == recordChecks:
		return notAudited
	case a.Clean():
		return "clean"
	}
	text := "BROKEN:"
	for _, c := range a.counts() {
		if *c.n != 0 {
			text += fmt.Sprintf(" %d %s", *c.n, c.found)
		}
	}
	return text
}

// Rows returns the title and the value of each count.
func (a Audit) Rows() (rows [][]string) {
	for _, c := range a.counts() {
		value := notAudited
		if a.shows(c) {
			value = fmt.Sprint(*c.n)
		}
		rows = append(rows, []string{c.title, value})
	}
	return rows
}

// MarshalJSON implements json.Marshaler.
func (a Audit) MarshalJSON() ([]byte, error) {
	values := make(map[string]*int)
	for _, c := range a.counts() {
		values[c.key] = nil
		if a.shows(c) {
			values[c.key] = c.n
		}
	}
	return json.Marshal(values)
}

// UnmarshalJSON implements json.Unmarshaler.
func (a *Audit) UnmarshalJSON(text []byte) error {
	var values map[string]*int
	if err := json.Unmarshal(text, &values); err != nil {
		return fmt.Errorf("audit: %w", err)
	}
	_, signals := values[signalsKey]
	*a = Audit{Signals: signals}
	for _, c := range a.counts() {
		n, given := values[c.key]
		switch {
		case n != nil:
			*c.n = *n
		case given:
			a.Skipped |= c.check
		}
	}
	return nil
}

// skippedBy gives the checks that an entry of Summary.NotAudited stands for, by words in it. Saved results contain these words.
var skippedBy = map[string]Checks{
	"is in the database once":          CheckSettled,
	"events and views at open tables":  AllChecks,
	"events and views":                 CheckEvents | CheckHidden,
	"shows no seat hidden information": CheckHidden,
	"seats left to auto-play":          CheckMoves | CheckTimeouts,
	"still in play at the end":         CheckFinished,
	"resigned to lower the load":       CheckFinished,
}

// MarkUnaudited sets Audit.Skipped from the rest of the summary, so that no report shows a zero for a check that was not made.
func (s *Summary) MarkUnaudited() {
	for words, checks := range skippedBy {
		if slices.ContainsFunc(s.NotAudited, func(what string) bool { return strings.Contains(what, words) }) {
			s.Audit.Skipped |= checks
		}
	}
	if s.HandsFinished == 0 {
		s.Audit.Skipped |= recordChecks
	}
	if s.Error != "" {
		s.Audit.Skipped |= AllChecks
	}
	for i := range s.Queues {
		q := &s.Queues[i]
		q.Audit.Skipped |= s.Audit.Skipped
		if q.HandsFinished == 0 {
			q.Audit.Skipped |= recordChecks
		}
	}
}

// MarshalJSON writes null for a role that was not measured.
func (c CPU) MarshalJSON() ([]byte, error) {
	values := map[string]*float64{"gateway": &c.Gateway, "nodes": &c.Nodes, "swarm": &c.Swarm}
	for role, v := range values {
		if *v == 0 {
			values[role] = nil
		}
	}
	return json.Marshal(values)
}
