// Package clock keeps a table's time: when prompts and phases end, what the seats are told about that, and what follows
// from a player's absence. It plays no game and sends nothing. The caller passes in the log time, and acts on the results.
//
// All times are milliseconds. The clock has one set of rules, which read a policy.Behaviour.
//
// Only node/table imports it.
//
// # The public turn
//
// The Turn event is sent when a public prompt opens or the phase changes, and in a JSON game also when a seat's wait ends. It
// carries every seat's real clock. If the game hides its clocks, it has only the most that the rules allow. Then, and at an
// untimed table, it is not sent when one of several seats answers.
//
// # Simultaneous timeouts
//
// Timeouts are ordered by their deadlines without the grace period. Whichever Deadline command arrives first, the table starts
// with the earliest, and passes all seats with that deadline to one call of game.Forfeiter. A game without that interface gets
// them in an order drawn from the hand's seed. A phase expires before prompts that end at the same time.
package clock

import (
	"cmp"
	"time"

	"teahouse/node/table/policy"
	"teahouse/node/table/tablepb"
	"teahouse/pkg/game"
)

const (
	// MaxGrace bounds how long a deadline is delayed for network latency.
	MaxGrace = 500
	// untimedWait is how long a prompt without a visible limit stays open at least. It keeps an idle table from living forever.
	untimedWait = 3_600_000
	// maxReserve keeps increments from overflowing a time bank.
	maxReserve = 30 * 24 * 3_600_000
)

// Clock holds the timers of one table.
type Clock struct {
	Policy *policy.Behaviour
	Cover  *tablepb.Cover // timing padding settings; see Pad
	Seats  []*Seat

	Turn  Turn
	Phase Phase

	Deserted    bool   // the table plays on without waiting
	DesertedDue uint64 // when the table becomes deserted or, once it is, plays its next steps; 0 = never

	// Continues is set during a step that earns no time. A seat that stays prompted then keeps only the rest of its limit.
	Continues bool
}

// Seat is the time and presence of one seat.
type Seat struct {
	Bot      bool
	Attached bool
	Resigned uint32 // order of resignation, from 1, shared by seats that resign together; 0 = not resigned
	Finished uint32 // the hand in which the rules have ended the seat's part in the round; 0 = none
	Departed bool   // the player has departed from a finished seat or an open table

	CreditEnd uint64 // the time of a displaced seat is stopped until then; 0 = it is not displaced

	Prompt  Prompt
	Reserve uint32 // time bank left in this hand
	Grace   uint32 // ms added to its deadlines, from the latest round-trip time
	Pace    uint32 // mean time for a public prompt, for timing padding; 0 = unknown
	Rests   bool   // the bot has answered an optional prompt since the last new wait or phase

	Auto     bool   // auto-play is on
	Timeouts uint32 // consecutive timeouts
	// AutoShown is what the other seats know of Auto. It depends only on requests, disconnects and public prompts.
	AutoShown  bool
	AutoChosen bool   // the player asked for auto-play, so reconnecting does not turn it off
	Unattended uint32 // public prompts that timed out in a row; in a correspondence match, secret ones too
}

// Timer is a limit and the time bank that follows it. If both are 0, no time is shown.
type Timer struct {
	Opened         uint64
	Limit, Reserve uint32
	Credit         uint32 // lengthens the limit; see credit.go
}

func (t Timer) end() uint64 { return t.Opened + uint64(t.Limit+t.Credit) + uint64(t.Reserve) }

// Left returns the remaining limit and time bank. A timer that has run out keeps a limit of 1, because 0 means none.
func (t Timer) Left(now uint64) (limit, reserve uint32) {
	if t.Limit == 0 && t.Reserve == 0 {
		return 0, 0
	}
	gone := now - min(t.Opened, now)
	free := uint64(t.Limit + t.Credit)
	over := gone - min(gone, free)
	limit, reserve = uint32(free-min(gone, free)), t.Reserve-uint32(min(over, uint64(t.Reserve)))
	if limit == 0 && reserve == 0 {
		limit = 1
	}
	return limit, reserve
}

// Prompt is a seat's open prompt. One that auto-play has closed early keeps its start and limit, in case the game reopens it.
type Prompt struct {
	Number uint64 // the prompt's event number in the seat's stream; 0 = no open prompt
	Serial uint32 // the game's serial number for the prompt
	Timer
	Wait             uint32 // hidden timeout in ms, for a prompt that shows no time limit
	Secret, Optional bool
	Forfeits         bool // a timeout of this prompt makes the seat lose
	Unsent           bool // its turn began while the seat was displaced, so the player cannot have seen it

	// Ends orders timeouts under policy.SharedGrace, and is otherwise 0. Unlike Due it includes no grace, which archives do not record.
	Ends uint64
	Due  uint64 // when it times out; 0 = never
}

func (p *Prompt) end() uint64 { return p.Timer.end() + uint64(p.Wait) }

// Required reports whether the prompt is open and must be answered.
func (p *Prompt) Required() bool { return p.Number != 0 && !p.Optional }

// Early reports whether auto-play answers the prompt before its time is up.
func (p *Prompt) Early() bool { return p.Ends < p.end() }

// Phase is the running game.Phase.
type Phase struct {
	Serial uint32 // 0 = none
	Timer
	Due uint64 // 0 = not running
}

// Milliseconds converts d, rounding up so that a short time does not become 0. It returns at most 30 days.
func Milliseconds(d time.Duration) uint32 {
	return uint32((min(max(d, 0), maxReserve*time.Millisecond) + time.Millisecond - 1) / time.Millisecond)
}

// Limit returns the limit of a prompt after the table's overrides.
func (c *Clock) Limit(p game.Prompt) uint32 {
	switch b := c.Policy; {
	case !b.Overrides(p):
	case b.BankOnly && !p.Secret:
		return 0
	case b.Turn != 0:
		return b.Turn
	}
	return Milliseconds(p.Limit)
}

// FullReserve returns each seat's time bank at the start of a hand.
func (c *Clock) FullReserve() uint32 {
	if c.Policy.Untimed {
		return 0
	}
	return c.Policy.Reserve
}

// Hear records a seat's round-trip time.
func (c *Clock) Hear(seat int, lag uint32) {
	if c.Policy.Grace != policy.NoGrace {
		c.Seats[seat].Grace = min(lag, MaxGrace)
	}
}

// longestGrace is the grace of a deadline that must not depend on which seat is prompted.
func (c *Clock) longestGrace() (grace uint64) {
	for _, s := range c.Seats {
		grace = max(grace, uint64(s.Grace))
	}
	return grace
}

// Open starts a seat's prompt in place of its open one, if it has any. The caller sets its Number.
func (c *Clock) Open(seat int, p game.Prompt, now uint64) {
	s := c.Seats[seat]
	sameTurn := p.Turn != 0 || c.Continues
	known := sameTurn && s.Prompt.Number != 0 && !s.Prompt.Unsent
	if c.Continues && s.Prompt.Required() { // the new prompt depends on the old one
		s.Reserve = c.reserveAt(s, now)
	} else {
		c.Close(seat, now)
	}
	s.Prompt = c.prompt(s, p, s.Reserve, now)
	s.Prompt.Unsent = s.Displaced() && !known
	c.setDue(s, now)
}

// prompt returns the prompt that opens now for a seat with this time bank. A secret prompt uses no bank, whose remainder
// would reveal it.
func (c *Clock) prompt(s *Seat, p game.Prompt, reserve uint32, now uint64) Prompt {
	b := c.Policy
	q := Prompt{Serial: p.Serial, Timer: Timer{Opened: now, Limit: c.Limit(p), Credit: s.unusedCredit(now)}}
	if !b.HasBank(s.Bot) {
		return q
	}
	q.Secret, q.Forfeits = p.Secret, p.Forfeits
	if !p.Secret {
		q.Reserve = reserve
	}
	reopened := p.Forfeits && !s.Prompt.Forfeits // the game has reopened the prompt because auto-play had no answer
	continued := c.Continues && s.Prompt.Required() && s.Prompt.Secret == p.Secret
	if sameTurn := reopened || continued; sameTurn && s.Prompt.Limit != 0 {
		left, _ := s.Prompt.Left(s.readAt(now))
		q.Limit = min(q.Limit, max(left, 1))
	}
	keepsLimit := s.Bot && q.Limit > 1 // a bot paces itself by the limit
	switch {
	case p.Optional:
		q.Optional, q.Limit, q.Reserve = true, 0, 0
	case b.Banks == policy.PlayerBanks:
		if b.Untimed { // show no time; Clock.slack still gives the prompt a hidden timeout
			q.Limit, q.Reserve = 0, 0
		}
	case b.Untimed && !keepsLimit, q.Limit == 0 && b.Reserve == 0:
		q.Wait, q.Limit, q.Reserve = max(untimedWait, q.Limit+min(b.Reserve, maxReserve)), 0, 0
	case q.Limit == 0 && p.Secret:
		q.Limit = b.Reserve
	case q.Limit == 0 && reserve == 0:
		q.Limit = 1
	}
	return q
}

// setDue sets when an open prompt times out. Leaving auto-play gives a seat only the rest of its time, so that switching
// cannot delay the game.
func (c *Clock) setDue(s *Seat, now uint64) {
	p := &s.Prompt
	if p.Optional {
		p.Due = 0
		return
	}
	p.Due = p.end() + c.slack(s)
	latest := p.Due
	if c.Policy.Grace == policy.SharedGrace {
		p.Ends, latest = p.end(), p.end()
	}
	if auto := now + uint64(c.Policy.AutoDelay); s.Auto && auto < latest && s.answersEarly(c.Policy.AutoPlayWaits) {
		p.Ends, p.Due = min(p.Ends, auto), auto
	}
}

// answersEarly reports whether auto-play may answer before the deadline. If its answer would forfeit, it may do so only for a player
// who has resigned or departed.
func (s *Seat) answersEarly(alwaysForfeits bool) bool {
	forfeits := alwaysForfeits || s.Prompt.Forfeits
	return !forfeits || s.Gone()
}

// slack returns how long a seat's prompt stays open beyond the time that it shows.
func (c *Clock) slack(s *Seat) uint64 {
	switch b := c.Policy; {
	case b.Grace == policy.SharedGrace:
		return c.longestGrace()
	case b.Grace == policy.NoGrace || s.Bot:
		return 0
	case b.Untimed:
		return untimedWait
	case s.Prompt.Secret:
		return c.longestGrace()
	}
	return uint64(s.Grace)
}

// Close ends a seat's prompt, and charges its time bank.
func (c *Clock) Close(seat int, now uint64) {
	s := c.Seats[seat]
	p := s.Prompt
	if p.Number == 0 {
		return
	}
	s.Reserve, s.Prompt = c.reserveAt(s, now), Prompt{}
	if c.Policy.WholeViews && p.Required() && p.Early() {
		s.Prompt.Timer = Timer{Opened: p.Opened, Limit: p.Limit, Credit: p.Credit}
	}
}

// reserveAt returns a seat's time bank if its prompt closes now. A replay must compute the same bank without knowing the seat's latency,
// so every seat may overrun a limit by MaxGrace for free. A chess clock allows no free overrun.
func (c *Clock) reserveAt(s *Seat, now uint64) uint32 {
	p := &s.Prompt
	free := p.Opened + uint64(p.Limit+p.Credit)
	chessClock := p.Limit <= 1 || c.Policy.Increment != 0
	if !chessClock || c.Policy.Banks != policy.ChessBanks {
		free += MaxGrace
	}
	return s.Reserve - uint32(min(max(s.readAt(now), free)-free, uint64(p.Reserve)))
}

// Credit adds the increment to a seat's time bank when a move or a timeout answers its prompt. Secret and optional prompts earn none.
func (c *Clock) Credit(seat int) {
	if s := c.Seats[seat]; !s.Prompt.Secret && !s.Prompt.Optional {
		s.Reserve += min(c.Policy.Increment, maxReserve-min(s.Reserve, maxReserve))
	}
}

// Elapsed returns how long a seat's prompt has been open, including a time credit unless the player got the prompt after it.
func (c *Clock) Elapsed(seat int, now uint64) time.Duration {
	return time.Duration(now-min(c.Seats[seat].Prompt.Opened, now)) * time.Millisecond
}

// Enter starts a phase unless it is running, and reports whether the phase has changed.
func (c *Clock) Enter(p game.Phase, now uint64) bool {
	if p.Serial == c.Phase.Serial {
		return false
	}
	c.Phase = Phase{}
	if p.Serial != 0 {
		c.Phase = Phase{Serial: p.Serial, Timer: Timer{Opened: now, Limit: max(Milliseconds(p.Limit), 1)}}
		c.Phase.Due = c.Phase.end() + c.longestGrace()
	}
	return true
}

// Stop closes all prompts and the phase, at the end of a hand.
func (c *Clock) Stop() {
	for _, s := range c.Seats {
		s.Prompt = Prompt{}
	}
	c.Phase = Phase{}
	if c.Policy.FullContract {
		c.Turn = Turn{}
	}
}

// Sooner returns the earlier of two deadlines, where 0 means none.
func Sooner(a, b uint64) uint64 { return min(cmp.Or(a, b), cmp.Or(b, a)) }

// Next returns the first deadline of a prompt or phase; 0 = none.
func (c *Clock) Next() uint64 {
	due := c.Phase.Due
	for _, s := range c.Seats {
		due = Sooner(due, s.Prompt.Due)
	}
	return due
}
