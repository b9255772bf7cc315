package queueconfig

import (
	"fmt"
	"slices"
	"time"
	"unicode/utf8"

	"teahouse/node/coordinator/coordpb"
	"teahouse/node/table/policy"
	"teahouse/pkg/cluster/versions"
	"teahouse/pkg/game"
	"teahouse/pkg/store"
)

// Queue configures a queue. Players in it are paired if their mode, stake and number of hands are
// equal too.
type Queue struct {
	Name   string
	Modes  []Mode   // the first is the default
	Stakes []uint32 // selectable stakes, in points per base unit; the first is the default; default 1
	Hands  []uint32 // selectable round lengths; the first is the default; default: those of the modes, or 1

	BotsAfter time.Duration // wait after which bots fill a table; 0 = never
	// The allowed rating gap between the best and the worst player of a table: the gap that a new ticket accepts, its growth per
	// second of waiting, and its maximum. From level 11 on, a window that would stay at 0 gets the defaults unless ZeroWindow is set.
	Window, WidenPerSecond, MaxWindow uint32
	ZeroWindow                        bool

	// Alone means that each player gets a table at once and bots fill it; Untimed that prompts have no
	// time limit and the hands are unrated. A queue with one of them is offered
	// from cluster level 2 on.
	Alone, Untimed bool
	// Unrated means that the rounds change no rating, points or leaderboard. Such a queue is offered from level 14 on.
	Unrated bool
	// OpenToBots admits bot accounts. Below level 6 every queue does.
	OpenToBots bool

	// A player that has aborted, or left to auto-play, AbandonAfter rounds in a row may not queue for AbandonWait; 0 = no limit.
	// From level 6 on.
	AbandonAfter int
	AbandonWait  time.Duration

	// Conceal says whether tables pad their timing when no seat was prompted, DesertedAfter how long a table without players waits
	// for one to come back. Zero = as the nodes' settings say. From level 8 on.
	Conceal       *bool
	DesertedAfter time.Duration

	// StartAfter is the wait after which a table starts with at least Mode.MinSeats players; default 5 s. Like Timers, it
	// needs level 10.
	StartAfter time.Duration
	Timers     Timers

	// RatedChallenges is how many rated challenges of a correspondence queue two players may accept in 7 days. It needs level 12.
	RatedChallenges int
}

// firstLevel returns the lowest cluster level at which the queue is offered.
func (q Queue) firstLevel() uint32 {
	if q.Unrated {
		return versions.FairResults.Level()
	}
	if q.asksOpen() {
		return versions.OpenTables.Level()
	}
	if q.Timers.Correspondence {
		return versions.Policies.Level()
	}
	if q.Alone || q.Untimed {
		return versions.Choices.Level()
	}
	return versions.FirstLevel
}

// Mode is one way to play in a queue.
type Mode struct {
	Name  string // the name by which players request the mode
	Game  string // game.Game.Name
	Seats int    // game.Game.Seats; 0 = 4
	Rules string // overrides of the game's default rules, JSON

	Version uint32 // the highest game.Game.Version that is played; 0 = 1; ignored from level 3 on
	Floor   uint32 // points that a player must have for each point of the stake; 0 = no minimum; from level 3 on

	// These four fields are those of game.Traits. A mode that sets one of the first three is offered from level 10 on.
	// MinSeats 0 means Seats.
	MinSeats int
	Scoring  game.Scoring
	NoBots   bool
	JSON     bool

	Hands       uint32 // default round length: one of Queue.Hands, or above MaxHands; 0 = the first of Queue.Hands
	NeedsPolicy bool   // the mode is offered only from level 11 on

	// RatingPool names the rating and the leaderboards of the mode's rounds; "" = the game's. A mode with one is offered from level 15 on.
	RatingPool string

	declared declared
}

// DefaultQueues are `standard` for people, `arena` for people and their bots, `practice` for one person with bots and without a clock,
// and `bench` for measurements. All are live.
func DefaultQueues() []Queue {
	modes := func(minClaimMs int) []Mode {
		return []Mode{
			{Name: "xuezhan", Game: "mahjong", Rules: fmt.Sprintf(`{"min_claim_ms":%d}`, minClaimMs)},
			{Name: "xueliu", Game: "mahjong", Rules: fmt.Sprintf(`{"mode":"xueliu","min_claim_ms":%d}`, minClaimMs)},
			{Name: "gomoku", Game: "gomoku", Seats: 2},
		}
	}
	return []Queue{{
		Name: "standard", Modes: modes(700),
		Stakes: []uint32{1, 5, 20, 100}, Hands: []uint32{4, 1, 8, 16}, BotsAfter: 10 * time.Second,
		Window: 200, WidenPerSecond: 50, MaxWindow: 2000, AbandonAfter: defaultAbandonAfter, AbandonWait: defaultAbandonWait,
	}, {
		Name: "arena", Modes: modes(700),
		Hands: []uint32{4, 1, 8, 16}, BotsAfter: 10 * time.Second, Window: 200, WidenPerSecond: 50, MaxWindow: 2000, OpenToBots: true,
	}, {
		Name: "practice", Modes: modes(0), Hands: []uint32{1, 4, 8}, Alone: true, Untimed: true,
	}, {
		Name: store.LoadTestQueue, Modes: modes(0),
		Hands: upTo(16), OpenToBots: true,
		Window: 200, WidenPerSecond: 50, MaxWindow: 2000,
	}}
}

// WithCorrespondence adds the queue `correspondence`, for gomoku matches that last days, unless that name is taken.
func WithCorrespondence(queues []Queue) []Queue {
	q := Queue{
		Name: "correspondence", Modes: []Mode{{Name: "gomoku", Game: "gomoku", Seats: 2}}, Stakes: []uint32{1}, Hands: []uint32{1},
		Window: defaultWindow, WidenPerSecond: defaultWiden, MaxWindow: defaultMaxWindow, Timers: Timers{Correspondence: true},
	}
	if slices.ContainsFunc(queues, func(other Queue) bool { return other.Name == q.Name }) {
		return queues
	}
	return append(queues, q)
}

func upTo(n uint32) (all []uint32) {
	for i := range n {
		all = append(all, i+1)
	}
	return all
}

const (
	MaxQueueName       = 64 // bytes of a queue's or a mode's name
	maxQueues          = 1000
	MaxStake           = 1_000_000 // highest stake, in points per base unit
	maxRatedChallenges = 1000      // upper limit of Queue.RatedChallenges
	maxChoices         = 64        // limit on the stakes, and on the round lengths, that one queue offers
	maxHands           = 1000      // the most hands per round that the log accepts; earlier releases wrote up to this

	// MaxHands is the longest round that a table plays (table.MaxHands), unless it is open or its rules end the round.
	MaxHands = 16
)

func (q Queue) complete() Queue {
	if len(q.Stakes) == 0 {
		q.Stakes = []uint32{1}
	}
	q.Modes = q.withOpenHands()
	if len(q.Hands) == 0 {
		for _, m := range q.Modes {
			if hands := max(m.Hands, 1); !slices.Contains(q.Hands, hands) {
				q.Hands = append(q.Hands, hands)
			}
		}
		for i, m := range q.Modes {
			if m.Hands == 0 && q.Hands[0] != 1 {
				q.Modes[i].Hands = 1
			}
		}
	}
	return q
}

func (q Queue) validate() error {
	if field, problem := q.problem(); problem != "" {
		return fmt.Errorf("coordinator: queue %q%s: %s", q.Name, field, problem)
	}
	return nil
}

// problem says what is wrong with the queue, if anything, and in which field of a queues.json.
func (q Queue) problem() (field, text string) {
	name := func(s string) bool { return s != "" && len(s) <= MaxQueueName && utf8.ValidString(s) }
	switch {
	case !name(q.Name):
		return ".name", fmt.Sprintf("required, at most %d bytes", MaxQueueName)
	case q.Name == Private:
		return ".name", fmt.Sprintf("%q is reserved for the tables of rooms", q.Name)
	case len(q.Modes) == 0:
		return ".modes", "at least one is required"
	case !validChoices(q.Stakes, MaxStake):
		return ".stakes", fmt.Sprintf("%v: want up to %d different numbers from 1 to %d", q.Stakes, maxChoices, MaxStake)
	case !validChoices(q.Hands, q.longestRound()):
		return ".hands", fmt.Sprintf("%v: want up to %d different numbers from 1 to %d", q.Hands, maxChoices, q.longestRound())
	case q.BotsAfter < 0 || q.BotsAfter > 24*time.Hour:
		return ".bots_after", fmt.Sprintf("%v: want up to 24h", q.BotsAfter)
	case q.AbandonAfter < 0, q.AbandonAfter > 1000, q.AbandonWait < 0, q.AbandonWait > 24*time.Hour, (q.AbandonAfter == 0) != (q.AbandonWait == 0):
		return ".abandon_wait", "want up to 24h together with abandon_after, up to 1000 rounds"
	case q.DesertedAfter != 0 && (q.DesertedAfter < time.Second || q.DesertedAfter > 24*time.Hour):
		return ".deserted_after", fmt.Sprintf("%v: want 1s to 24h", q.DesertedAfter)
	case q.RatedChallenges < 0 || q.RatedChallenges > maxRatedChallenges:
		return ".rated_challenges", fmt.Sprintf("%d: want 0 to %d, the limit for each pair of players in 7 days", q.RatedChallenges, maxRatedChallenges)
	case q.RatedChallenges != 0 && !q.Timers.Correspondence:
		return ".rated_challenges", "allowed only with correspondence"
	case q.RatedChallenges != 0 && q.Unrated:
		return ".rated_challenges", "not allowed in a queue that is not rated"
	case q.Alone && q.BotsAfter != 0:
		return ".bots_after", "not allowed with alone, which seats bots at once"
	}
	names := make(map[string]bool)
	for i, m := range q.Modes {
		at := fmt.Sprintf(".modes[%d]", i)
		switch {
		case !name(m.Name):
			return at + ".name", fmt.Sprintf("required, at most %d bytes", MaxQueueName)
		case names[m.Name]:
			return at + ".name", fmt.Sprintf("%q is there twice", m.Name)
		case m.Hands != 0 && m.Hands <= MaxHands && !slices.Contains(q.Hands, m.Hands):
			return at + ".hands", fmt.Sprintf("%d: want one of the queue's hands, %v", m.Hands, q.Hands)
		case m.Game == "" || m.Seats < 0 || m.Seats > game.MaxSeats:
			return at + ".game", fmt.Sprintf("%q with %d seats", m.Game, m.Seats)
		case m.RatingPool != "" && !validPool(m.RatingPool):
			return at + ".rating", fmt.Sprintf("%.80q: %s", m.RatingPool, wantPool)
		}
		names[m.Name] = true
	}
	if field, text := q.overridesProblem(); text != "" {
		return field, text
	}
	return q.roundsProblem()
}

// validChoices reports whether players can choose from a list: it is short, and each of its numbers is above 0,
// not too large, and there once.
func validChoices(list []uint32, most uint32) bool {
	for i, n := range list {
		if n < 1 || n > most || slices.Contains(list[:i], n) {
			return false
		}
	}
	return len(list) <= maxChoices
}

// QueueMessages returns the queues that are offered at a level, in its format.
func QueueMessages(queues []Queue, level uint32) (all []*coordpb.Queue) {
	for _, q := range queues {
		q.Hands = q.handsAt(level)
		if q.firstLevel() > level || len(q.Hands) == 0 {
			continue
		}
		m := &coordpb.Queue{
			Name: q.Name, DefaultHands: q.Hands[0], MaxHands: slices.Max(q.Hands),
			BotsAfterMs: uint32(q.BotsAfter.Milliseconds()),
			Window:      q.Window, WidenPerSecond: q.WidenPerSecond, MaxWindow: q.MaxWindow, Unrated: q.Unrated,
		}
		for _, mode := range q.Modes {
			if !mode.needs().At(level) {
				continue
			}
			out := &coordpb.Mode{Name: mode.Name, Game: mode.Game, Rules: []byte(mode.Rules), Seats: uint32(mode.Seats), Version: mode.Version}
			m.Modes = append(m.Modes, out)
			if versions.OpenGames.At(level) {
				out.MinSeats, out.Json, out.Scoring, out.NoBots = uint32(mode.MinSeats), mode.JSON, mode.Scoring.Wire(), mode.NoBots
			}
			if versions.Policies.At(level) {
				out.Hands = mode.Hands
			}
			out.Open, out.EndsRound = q.opens(mode), mode.declared.endsRound // both fields need level 12
			out.RatingPool = mode.RatingPool
			if versions.Presence.At(level) {
				out.Version = 0
				if !q.Untimed && !q.Unrated && !q.Timers.Correspondence && !q.opens(mode) { // no points are at stake in the excluded kinds of queue
					out.Floor = mode.Floor
				}
			}
		}
		if versions.Choices.At(level) {
			m.Stakes, m.Hands, m.Alone, m.Untimed = q.Stakes, q.Hands, q.Alone, q.Untimed
		}
		m.OpenToBots = q.OpenToBots && versions.Rooms.At(level)
		if versions.Rooms.At(level) {
			m.AbandonAfter, m.AbandonWaitMs = uint32(q.AbandonAfter), uint32(q.AbandonWait.Milliseconds())
		}
		if versions.Placement.At(level) {
			m.Conceal, m.DesertedMs = q.Conceal, uint32(q.DesertedAfter.Milliseconds())
		}
		if versions.OpenGames.At(level) {
			m.StartAfterMs, m.Timers = uint32(q.StartAfter.Milliseconds()), policy.Overrides(q.Timers).Message(level)
		}
		m.ZeroWindow = q.ZeroWindow && versions.Policies.At(level)
		if versions.Challenges.At(level) {
			m.RatedChallenges = uint32(q.RatedChallenges)
		}
		if len(m.Modes) == 0 && len(q.Modes) > 0 {
			continue
		}
		all = append(all, m)
	}
	return all
}
