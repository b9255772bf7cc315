package queueconfig

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"teahouse/node/coordinator/coordpb"
	"teahouse/node/table/policy"
	"teahouse/pkg/cluster/versions"
	"teahouse/pkg/game"
	"teahouse/pkg/store"
)

// DefaultStartAfterMs is the default of Queue.StartAfter.
const DefaultStartAfterMs = 5000

// The queue ban for abandoned rounds, in the default queues that have one.
const defaultAbandonAfter, defaultAbandonWait = 3, 5 * time.Minute

// Timers are a queue's overrides for its tables. The zero value overrides nothing.
type Timers struct {
	TurnLimit     time.Duration  // time limit for every prompt that is not secret
	Reserve       *time.Duration // time bank per seat and hand
	NoAutoPlay    bool           // neither timeouts nor a disconnect turn auto-play on
	AutoPlayAfter int            // consecutive timeouts that turn auto-play on
	AutoPlayDelay *time.Duration // the delay before each auto-play move

	// From level 11 on:
	NoTurnLimit bool           // no limit per turn: only the time bank (Reserve) runs down
	Increment   *time.Duration // added to the reserve after each move
	AutoPlay    bool           // auto-play also applies to a game that would wait, if it has a bot
	Spectators  *bool

	Correspondence bool // the queue starts correspondence matches

	// From level 12 on:
	OpenSeats  *bool         // players come and go between hands
	CloseAfter time.Duration // how long an open table may be without players before it closes
	Aborts     *bool         // a player may abort the round before moving

	// From level 15 on:
	TimeCredit *bool // a seat's time stops while a server failure keeps its player away; nil = true
}

// SetTraits fills in the traits of the mode's game. The caller must set Seats and Floor first.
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

// needs returns the feature with the highest level that the mode or its game uses.
func (m Mode) needs() versions.Feature {
	switch {
	case m.declared.audiences:
		return versions.Audiences
	case m.RatingPool != "":
		return versions.Liveness
	case m.declared.needsRounds:
		return versions.Rounds
	case m.NeedsPolicy:
		return versions.Policies
	case m.MinSeats != 0, m.Seats > MaxSeats, m.Scoring.Wire() != "", m.NoBots:
		return versions.OpenGames
	}
	return versions.FirstLevel
}

// overridesProblem validates the queue's overrides and seat ranges, for Queue.problem.
func (q Queue) overridesProblem() (field, text string) {
	if field := q.liveOnly(); field != "" && q.Timers.Correspondence {
		return field, "not allowed with correspondence"
	}
	if p := cmp.Or(policy.Overrides(q.Timers).Check(q.Untimed), policy.CheckTime("start_after", &q.StartAfter, false)); p != nil {
		return "." + p.Setting, p.Text
	}
	for i, m := range q.Modes {
		at := fmt.Sprintf(".modes[%d]", i)
		seatsBots := q.Alone || q.BotsAfter > 0
		switch {
		case m.MinSeats < 0 || m.MinSeats > m.Seats:
			return at + ".min_seats", fmt.Sprintf("%d: want 1 to %d", m.MinSeats, m.Seats)
		case m.NoBots && seatsBots && cmp.Or(m.MinSeats, m.Seats) != 1:
			return at + ".game", fmt.Sprintf("%q has no bots, so its queue can have neither bots_after nor alone", m.Game)
		}
	}
	return "", ""
}

// liveOnly names a setting of q that a correspondence queue must not have, or returns "". It does not check q.Timers.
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

// StartAfter returns the wait before a table of a mode starts with empty seats, in ms; 0 = it never does.
func StartAfter(q *coordpb.Queue, m *coordpb.Mode) uint32 {
	if m.GetMinSeats() == 0 || m.GetMinSeats() == m.GetSeats() || q.GetAlone() {
		return 0
	}
	return cmp.Or(q.GetStartAfterMs(), DefaultStartAfterMs)
}

// WithGames adds games to the default queues. Each gets a queue of its name, and a mode in "bench" and, if it can be
// played alone, in "practice". The caller must still fill in each mode's rules and seats from its game.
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
		if t.Policy != nil && t.Policy.PerfectInformation { // the players of such a game can abort a round
			own.AbandonAfter, own.AbandonWait = defaultAbandonAfter, defaultAbandonWait
		}
		taken := name == Private
		for i := range queues {
			q := &queues[i]
			taken = taken || q.Name == name
			wanted := q.Name == name || q.Name == store.LoadTestQueue || q.Name == "practice"
			seatsBots := q.Alone || q.BotsAfter != 0
			playable := !t.NoBots || t.MinSeats == 1 || !seatsBots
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
