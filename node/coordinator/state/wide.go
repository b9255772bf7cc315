package state

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"time"

	"teahouse/node/coordinator/coordpb"
	"teahouse/node/internal/policy"
	"teahouse/pkg/game"
	"teahouse/pkg/link/linkpb"
	"teahouse/pkg/value"
	"teahouse/pkg/versions"
)

const defaultStartAfterMs = 5000

// The bar for abandoned rounds in the default queues that have one.
const defaultAbandonAfter, defaultAbandonWait = 3, 5 * time.Minute

// Timers are a queue's overrides for its tables. The zero value overrides nothing.
type Timers struct {
	TurnLimit     time.Duration  // for every prompt that is not secret
	Reserve       *time.Duration // time bank per seat and hand
	NoAutoPlay    bool           // neither timeouts nor a disconnect turn auto-play on
	AutoPlayAfter int            // consecutive timeouts that turn it on
	AutoPlayDelay *time.Duration // of its answers

	// From LevelPolicy on:
	NoTurnLimit bool           // only the reserve runs
	Increment   *time.Duration // added to the reserve after each move
	AutoPlay    bool           // auto-play also applies to a game that would wait, if it has a bot
	Spectators  *bool

	Correspondence bool // the queue starts correspondence matches

	// From level 12 on:
	OpenSeats  *bool         // players come and go between hands
	CloseAfter time.Duration // without any player, until an open table closes
	Aborts     *bool         // a player may abort the round before moving
}

// SetTraits fills in the traits of the mode's game, after Seats and Floor.
func (m *Mode) SetTraits(t game.Traits) {
	m.JSON, m.NoBots, m.NeedsPolicy = t.JSON, t.NoBots, NeedsPolicy(t)
	m.declared = declaredBy(t.Policy)
	if t.Policy != nil {
		m.Hands = policy.DefaultHands(t.Policy, false)
	}
	if t.MinSeats != m.Seats {
		m.MinSeats = t.MinSeats
	}
	if t.Scoring.Wire() != "" {
		m.Scoring, m.Floor = t.Scoring, 0 // no balance is at stake
	}
}

// needs returns the feature with the highest level that the mode's game uses.
func (m Mode) needs() versions.Feature {
	switch {
	case m.declared.needsRounds:
		return versions.Rounds
	case m.NeedsPolicy:
		return versions.Policies
	case m.MinSeats != 0, m.Seats > MaxSeats, m.Scoring.Wire() != "", m.NoBots:
		return versions.OpenGames
	}
	return versions.FirstLevel
}

func (m Mode) widen(out *coordpb.Mode) {
	out.MinSeats, out.Json, out.Scoring, out.NoBots = uint32(m.MinSeats), m.JSON, m.Scoring.Wire(), m.NoBots
}

// wideProblem is the part of problem about overrides and seat ranges.
func (q Queue) wideProblem() (field, text string) {
	if field := q.liveOnly(); field != "" && q.Timers.Correspondence {
		return field, "not allowed with correspondence"
	}
	if p := cmp.Or(policy.Overrides(q.Timers).Check(q.Untimed), policy.CheckTime("start_after", &q.StartAfter, false)); p != nil {
		return "." + p.Setting, p.Text
	}
	for i, m := range q.Modes {
		at := fmt.Sprintf(".modes[%d]", i)
		switch {
		case m.MinSeats < 0 || m.MinSeats > m.Seats:
			return at + ".min_seats", fmt.Sprintf("%d: want 1 to %d", m.MinSeats, m.Seats)
		case m.NoBots && (q.Alone || q.BotsAfter > 0) && cmp.Or(m.MinSeats, m.Seats) != 1:
			return at + ".game", fmt.Sprintf("%q has no bots, so its queue can have neither bots_after nor alone", m.Game)
		}
	}
	return "", ""
}

// liveOnly names a setting that only the queues of live tables have, besides the overrides, or returns "".
func (q Queue) liveOnly() (field string) {
	switch {
	case slices.ContainsFunc(q.Stakes, func(stake uint32) bool { return stake != 1 }):
		return ".stakes"
	case q.Alone:
		return ".alone"
	case q.AbandonAfter != 0:
		return ".abandon_after"
	case q.DesertedAfter != 0:
		return ".deserted_after"
	}
	return ""
}

// CheckLevel reports the first queue that needs a higher cluster level.
func CheckLevel(queues []Queue, level uint32) error {
	for _, q := range queues {
		over := policy.Overrides(q.Timers)
		over.AutoPlay = false // the default of the levels that cannot store it
		over.OpenSeats = nil  // false is the default there too
		needed, _ := policy.Needs(&linkpb.CreateTable{Timers: over.Message(versions.Levels().Max)}, policy.Game{})
		for _, m := range q.Modes {
			needed = max(needed, m.needs())
		}
		if q.asksOpen() {
			needed = max(needed, versions.OpenTables)
		}
		if q.RatedChallenges != 0 {
			needed = max(needed, versions.Challenges)
		}
		if !needed.At(level) {
			return fmt.Errorf("queue %q needs cluster level %d, and the cluster is at level %d; upgrade every node, then run: admin level raise", q.Name, needed, level)
		}
	}
	return nil
}

// startAfter returns the wait before a table of a mode starts with empty seats, in ms; 0 = it never does.
func startAfter(q *coordpb.Queue, m *coordpb.Mode) uint32 {
	if m.GetMinSeats() == 0 || m.GetMinSeats() == m.GetSeats() || q.GetAlone() {
		return 0
	}
	return cmp.Or(q.GetStartAfterMs(), defaultStartAfterMs)
}

// WithGames adds games to the default queues. Each gets a queue of its name, and a mode in "bench" and, if it can be
// played alone, in "practice". The modes still lack what their games say.
func WithGames(queues []Queue, games []game.Game) []Queue {
	for _, g := range games {
		name, t := g.Name(), game.TraitsOf(g)
		mode := Mode{Name: name, Game: name}
		if t.Policy != nil {
			mode.Hands = uint32(t.Policy.Hands)
		}
		own := Queue{Name: name, Modes: []Mode{mode}, Window: defaultWindow, WidenPerSecond: defaultWiden, MaxWindow: defaultMaxWindow}
		if !t.NoBots {
			own.BotsAfter = 10 * time.Second
		}
		if t.Policy != nil && t.Policy.PerfectInformation { // its players can abort
			own.AbandonAfter, own.AbandonWait = defaultAbandonAfter, defaultAbandonWait
		}
		taken := name == ownTables
		for i := range queues {
			q := &queues[i]
			taken = taken || q.Name == name
			wanted := q.Name == name || q.Name == "bench" || q.Name == "practice"
			playable := !t.NoBots || t.MinSeats == 1 || !q.Alone && q.BotsAfter == 0
			if wanted && playable && !slices.ContainsFunc(q.Modes, func(m Mode) bool { return m.Name == name }) {
				q.Modes = append(q.Modes, mode)
				if mode.Hands != 0 && mode.Hands <= MaxHands && !slices.Contains(q.Hands, mode.Hands) {
					q.Hands = append(q.Hands, mode.Hands)
				}
			}
		}
		if !taken {
			queues = append(queues, own)
		}
	}
	return queues
}

// readTimers reads the overrides and start_after into q, or names the one that is wrong.
func (e *queueEntry) readTimers(q *Queue) (field string, err error) {
	var start, turn, closeAfter *time.Duration
	for _, d := range []struct {
		field, text string
		to          **time.Duration
	}{
		{".start_after", e.StartAfter, &start}, {".turn_limit", e.TurnLimit, &turn}, {".close_after", e.CloseAfter, &closeAfter},
		{".reserve", e.Reserve, &q.Timers.Reserve}, {".increment", e.Increment, &q.Timers.Increment}, {".auto_play_delay", e.AutoPlayDelay, &q.Timers.AutoPlayDelay},
	} {
		if d.text == "" {
			continue
		}
		v, err := value.Duration(d.text)
		if err != nil {
			return d.field, err
		}
		*d.to = &v
	}
	if start != nil {
		q.StartAfter = cmp.Or(*start, time.Millisecond) // 0 in a Queue is the default
	}
	if closeAfter != nil {
		q.Timers.CloseAfter = cmp.Or(*closeAfter, time.Millisecond)
	}
	q.Timers.Spectators, q.Timers.Correspondence, q.Timers.OpenSeats = e.Spectators, e.Correspondence, e.OpenSeats
	if turn != nil {
		if p := (*policy.Overrides)(&q.Timers).SetTurnLimit(*turn); p != nil {
			return ".turn_limit", errors.New(p.Text)
		}
	}
	if n := e.AutoPlayAfter; n != nil {
		if q.Timers.AutoPlayAfter = *n; *n == 0 {
			return ".auto_play_after", errors.New("want 1 to 1000 timeouts; for never, set auto_play to false")
		}
	}
	if e.AutoPlay != nil {
		q.Timers.AutoPlay, q.Timers.NoAutoPlay = *e.AutoPlay, !*e.AutoPlay
	}
	return "", nil
}

// writeTimers is the inverse of readTimers.
func (e *queueEntry) writeTimers(q *coordpb.Queue) {
	text := func(ms uint32, set bool) string {
		if !set {
			return ""
		}
		return (time.Duration(ms) * time.Millisecond).String()
	}
	e.StartAfter = text(q.GetStartAfterMs(), q.GetStartAfterMs() != 0)
	t := q.GetTimers()
	if t == nil {
		return
	}
	e.TurnLimit, e.Reserve, e.AutoPlayDelay = text(t.TurnMs, t.TurnMs != 0 || t.NoTurnLimit), text(t.GetReserveMs(), t.ReserveMs != nil), text(t.GetAutoMs(), t.AutoMs != nil)
	e.Increment, e.Spectators = text(t.GetIncrementMs(), t.IncrementMs != nil), t.Spectators
	e.Correspondence, e.OpenSeats, e.CloseAfter = t.Correspondence, t.OpenSeats, text(t.CloseAfterMs, t.CloseAfterMs != 0)
	if t.NoAuto || t.Auto {
		e.AutoPlay = new(!t.NoAuto)
	}
	if t.AutoAfter != 0 {
		e.AutoPlayAfter = new(int(t.AutoAfter))
	}
}

// narrow restricts a completed mode to the entry's part of its game's seat range, or names the field that is wrong.
func (e *modeEntry) narrow(m *Mode) (field string, err error) {
	if e.MinSeats == 0 && e.MaxSeats == 0 {
		return "", nil
	}
	least := cmp.Or(m.MinSeats, m.Seats)
	from, to := cmp.Or(e.MinSeats, least), cmp.Or(e.MaxSeats, m.Seats)
	switch {
	case to < least || to > m.Seats:
		return ".max_seats", fmt.Errorf("%d: %s has %d to %d seats", to, m.Game, least, m.Seats)
	case from < least || from > to:
		return ".min_seats", fmt.Errorf("%d: want %d to %d", from, least, to)
	case m.MinSeats != 0:
		m.MinSeats, m.Seats = from, to
	}
	return "", nil
}
