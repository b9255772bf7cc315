package gametest

import (
	"bytes"
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"time"
	"unicode"
	"unicode/utf8"

	"teahouse/pkg/game"
	"teahouse/pkg/gamecase"
)

// act is one input to a hand.
type act struct {
	kind byte // 'm'ove, 't'ime-out, 'a'uto-play, 'r'elease, 'q'uit (resign), 'e'xpiry of a phase, 'T'ime-outs
	seat int
	move []byte

	elapsed time.Duration // the time that a move took
	seats   []int         // the seats that time out together, for 'T'
}

func (a act) do(h game.Hand) (game.Step, error) {
	switch a.kind {
	case 'm':
		if timed, ok := h.(game.Timed); ok {
			timed.Elapsed(a.elapsed)
		}
		return h.Move(a.seat, bytes.Clone(a.move))
	case 't':
		return h.Timeout(a.seat)
	case 'T':
		return h.(game.Forfeiter).Timeouts(slices.Clone(a.seats))
	case 'e':
		return h.(game.Phased).Expire()
	case 'a':
		return h.Auto(a.seat)
	case 'q':
		return h.(game.Resigner).Resign(a.seat)
	}
	return h.Release()
}

func (a act) String() string {
	switch a.kind {
	case 'm':
		return fmt.Sprintf("move %s of seat %d", text(a.move), a.seat)
	case 't':
		return fmt.Sprintf("time-out of seat %d", a.seat)
	case 'a':
		return fmt.Sprintf("auto-play of seat %d", a.seat)
	case 'q':
		return fmt.Sprintf("resignation of seat %d", a.seat)
	case 'T':
		return fmt.Sprintf("time-out of seats %v", a.seats)
	case 'e':
		return "end of the phase"
	case 'r':
		return "release"
	}
	return "nothing"
}

// walk is a hand that is being played.
type walk struct {
	*suite
	rng    *rand.Rand
	rules  []byte // complete, as a table passes them
	setup  game.Setup
	h      game.Hand
	acts   []act
	events []game.Event // the events of the last act, or the opening events before the first
	styles []style      // by seat
}

// style is how a seat plays: the percentages of random legal moves, timeouts and auto-play. Its other answers are a bot's.
type style struct {
	any, timeout, auto int
	strength           game.Strength
}

// play plays hand n to its end. see is called after the deal and after every act, and may replace w.h with an equal
// hand.
func (s *suite) play(n int, salt uint64, see func(w *walk) error) error {
	return s.playBy(n, salt, nil, see)
}

// playBy is play with the given rules; nil = those that play would choose.
func (s *suite) playBy(n int, salt uint64, rules []byte, see func(w *walk) error) error {
	w, err := s.deal(n, salt, rules)
	if err != nil {
		return err
	}
	return w.playOut(n, see)
}

// playOut is play for a hand that has been dealt.
func (w *walk) playOut(n int, see func(w *walk) error) (err error) {
	defer func() { err = w.located(n, err) }()
	defer func() { // recover here, so that a panic also gets its location
		if r := recover(); r != nil {
			err = caught(r)
		}
	}()
	for {
		if err := see(w); err != nil {
			return err
		}
		if _, over := w.h.Result(); over {
			return nil
		}
		if len(w.acts) == w.cfg.Bounds.Acts {
			return fmt.Errorf("the hand is not over yet, and Bounds.Acts is %d", len(w.acts))
		}
		a, err := w.next()
		if err != nil {
			return err
		}
		if err := w.do(a); err != nil {
			return err
		}
	}
}

// do applies an act that must be accepted.
func (w *walk) do(a act) error {
	step, err := a.do(w.h)
	if err != nil {
		return fmt.Errorf("the %v is refused: %w", a, err)
	}
	w.acts, w.events = append(w.acts, a), step.Events
	return nil
}

// located adds the hand and the position in it to an error.
func (w *walk) located(n int, err error) error {
	if err == nil {
		return nil
	}
	last := act{}
	if len(w.acts) > 0 {
		last = w.acts[len(w.acts)-1]
	}
	if w.setup.Hand > 1 {
		err = fmt.Errorf("in hand %d of the round, which was carried %.200s: %w", w.setup.Hand, text(w.setup.Carried), err)
	}
	return fmt.Errorf("hand %d, dealer %d, totals %v, rules %s, after %d acts (the last: %v): %w", n, w.setup.Dealer, w.setup.Totals, w.rules, len(w.acts), last, err)
}

// deal deals hand n. If rules is nil, ruleSet chooses them. Different salts give different hands.
func (s *suite) deal(n int, salt uint64, rules []byte) (*walk, error) {
	w := &walk{suite: s, rng: rand.New(rand.NewPCG(uint64(n), salt)), rules: rules}
	var err error
	if rules == nil {
		if w.rules, err = s.ruleSet(n, salt, w.rng); err != nil {
			return nil, err
		}
	}
	w.setup = game.Setup{Rules: w.rules, Version: s.g.Version(), Seats: s.g.Seats(), Dealer: w.rng.IntN(s.g.Seats()), Totals: totals(s.g.Seats(), w.rng)}
	w.drawSeed()
	s.seatPlayers(&w.setup, w.rng)
	gamecase.Join(s.g, &w.setup)
	if s.remembers() { // such a game may rely on totals that its own hands have produced, so drop the random ones
		w.setup.Totals = nil
	}
	if err := w.start(n); err != nil {
		return nil, err
	}
	for range s.g.Seats() {
		w.styles = append(w.styles, style{
			any: []int{0, 20, 50, 100}[w.rng.IntN(4)], timeout: []int{0, 0, 5, 40}[w.rng.IntN(4)],
			auto: []int{0, 5, 20}[w.rng.IntN(3)], strength: game.Strengths()[w.rng.IntN(2)],
		})
	}
	return w, nil
}

func (w *walk) drawSeed() {
	for i := range w.setup.Seed {
		w.setup.Seed[i] = byte(w.rng.Uint32())
	}
}

// start deals the hand of w.setup.
func (w *walk) start(n int) (err error) {
	w.acts = nil
	gamecase.FillInventories(w.g, &w.setup)
	w.h, err = w.g.Deal(w.setup)
	if err != nil {
		return w.located(n, fmt.Errorf("no deal: %w", err))
	}
	w.events = w.h.Opening()
	return nil
}

// ruleSet chooses the rules of hand n: the default, a preset, one of Config.Rules, or a random draw from the catalogue.
func (s *suite) ruleSet(n int, salt uint64, rng *rand.Rand) ([]byte, error) {
	c := s.g.Options()
	overrides := object(draw(c, rng)...)
	named := [][]byte{nil}
	for _, p := range c.Presets {
		named = append(named, p.Rules)
	}
	for _, r := range s.cfg.Rules {
		named = append(named, []byte(r))
	}
	if at := n/2 + int(salt)*3; n%2 == 0 && (len(named) > 1 || n == 0) {
		overrides = named[at%len(named)]
	}
	rules, err := s.g.Rules(overrides)
	if err != nil {
		return nil, fmt.Errorf("the rules %s: %w", overrides, err)
	}
	return rules, nil
}

// totals draws the seats' totals before a hand: nil, or points that sum to zero.
func totals(seats int, rng *rand.Rand) []int64 {
	most := []int64{0, 0, 20, 1 << 40}[rng.IntN(4)]
	if most == 0 {
		return nil
	}
	all := make([]int64, seats)
	for i := range all {
		n := rng.Int64N(2*most) - most
		all[i] += n
		all[(i+1)%seats] -= n
	}
	return all
}

// asked lists the seats with an open prompt.
func (s *suite) asked(h game.Hand) (seats []int) {
	for seat := range s.g.Seats() {
		if h.Prompt(seat).Serial != 0 {
			seats = append(seats, seat)
		}
	}
	return seats
}

// able lists the seats whose open prompt has a legal answer.
func (s *suite) able(h game.Hand) []int {
	return slices.DeleteFunc(s.asked(h), func(seat int) bool { return h.Prompt(seat).Blocked })
}

var errStuck = errors.New("the hand is not over, asks nobody and does not hold: it needs a required prompt, a hold or a phase")

// next draws the next act.
func (w *walk) next() (act, error) {
	seats := slices.DeleteFunc(w.asked(w.h), func(seat int) bool { return w.h.Prompt(seat).Blocked && w.h.Prompt(seat).Optional })
	if w.h.Hold() > 0 && (len(seats) == 0 || w.rng.IntN(4) == 0) {
		return act{kind: 'r'}, nil
	}
	if phaseOf(w.h).Serial != 0 && (len(seats) == 0 || w.rng.IntN(4*len(seats)) == 0) {
		return act{kind: 'e'}, nil
	}
	if len(seats) == 0 {
		return act{}, errStuck
	}
	seat := seats[w.rng.IntN(len(seats))]
	style := w.styles[seat]
	if w.h.Prompt(seat).Optional {
		style.timeout, style.auto = 0, 0
	}
	switch n := w.rng.IntN(100); {
	case n < style.timeout, w.h.Prompt(seat).Blocked:
		return w.timeout(seat), nil
	case n < style.timeout+style.auto:
		return act{kind: 'a', seat: seat}, nil
	case (w.rng.IntN(100) < style.any || w.noBots()) && w.cfg.Legal != nil:
		legal, err := w.legal(seat)
		if err != nil {
			return act{}, err
		}
		return w.move(seat, legal[w.rng.IntN(len(legal))]), nil
	}
	move, err := w.g.Think(w.rules, w.h.View(seat), w.h.Prompt(seat).Payload, style.strength)
	if err != nil {
		return act{}, fmt.Errorf("seat %d: Think: %w", seat, err)
	}
	return w.move(seat, move), nil
}

// legal returns the answers that Config.Legal lists for a prompted seat.
func (w *walk) legal(seat int) ([][]byte, error) {
	legal, err := w.cfg.Legal(w.rules, w.h.View(seat), w.h.Prompt(seat).Payload, w.rng)
	if err == nil && len(legal) == 0 {
		err = errors.New("no answer")
	}
	if err != nil {
		return nil, fmt.Errorf("Config.Legal, asked for seat %d: %w", seat, err)
	}
	return legal, nil
}

// copy returns a second hand in the same state, restored from a snapshot.
func (s *suite) copy(h game.Hand) (game.Hand, error) {
	again, err := s.g.Restore(bytes.Clone(h.Snapshot()))
	if err == nil && again == nil {
		err = errors.New("neither a hand nor an error")
	}
	if err != nil {
		return nil, fmt.Errorf("restoring a snapshot: %w", err)
	}
	return again, nil
}

// entry is one observation of a hand, or one event, for comparison.
type entry struct {
	name  string
	value string // raw bytes, formatted only on a failure
}

// look returns everything that can be observed of a hand.
func (s *suite) look(h game.Hand) []entry {
	all := []entry{
		{"snapshot", string(h.Snapshot())},
		{"hold", h.Hold().String()},
		{"phase", fmt.Sprint(phaseOf(h))},
		result(h),
		{"round", fmt.Sprint(finishedSeats(h, s.g.Seats()))},
	}
	if _, over := h.Result(); !over {
		all = append(all, entry{"audiences of signals and chat", fmt.Sprint(game.AudiencesOf(h, s.g.Seats()))})
	}
	for seat := game.Public; seat < s.g.Seats(); seat++ {
		all = append(all, seen(h, seat, true)...)
	}
	return all
}

func result(h game.Hand) entry {
	r, over := h.Result()
	return entry{"result", fmt.Sprintf("over %v, scores %v, next dealer %d, summary %s, timed out %v, unrated %v, carry %s, ends the round %v",
		over, r.Scores, r.NextDealer, r.Summary, r.TimedOut, r.Unrated, r.Carry, r.EndsRound)}
}

// seen returns a viewer's view and prompt. The prompt's serial is included only on request, because it may count the prompts
// of all seats, and a seat learns only of its own.
func seen(h game.Hand, viewer int, serial bool) []entry {
	all := []entry{{who(viewer) + ", view", string(h.View(viewer))}}
	if viewer == game.Public {
		return all
	}
	p := h.Prompt(viewer)
	said := "not asked"
	if p.Serial != 0 {
		said = fmt.Sprintf("asked %s, secret %v, limit %v, own %v, optional %v", p.Payload, p.Secret, p.Limit, p.OwnLimit, p.Optional)
	}
	if serial {
		said += fmt.Sprintf(", serial %d, turn %d", p.Serial, p.Turn)
	}
	return append(all, entry{who(viewer) + ", prompt", said})
}

func who(viewer int) string {
	if viewer == game.Public {
		return "public"
	}
	return fmt.Sprintf("seat %d", viewer)
}

// told returns each viewer's version of each event.
func told(events []game.Event) (all []entry) {
	for i := range events {
		for seat := range events[i].Seats {
			all = append(all, heard(i, &events[i], seat))
		}
		all = append(all, heard(i, &events[i], game.Public))
	}
	return all
}

// heard returns a viewer's version of event i.
func heard(i int, e *game.Event, viewer int) entry {
	if payload := valueOf(e, viewer); payload != nil {
		return entry{fmt.Sprintf("event %d for %s", i, who(viewer)), string(payload)}
	}
	return entry{fmt.Sprintf("event %d, not for %s", i, who(viewer)), ""}
}

// text formats bytes as a quoted string if they are printable, and otherwise in hexadecimal.
func text(b []byte) string {
	switch {
	case b == nil:
		return "nothing"
	case len(b) > 0 && utf8.Valid(b) && !bytes.ContainsFunc(b, unicode.IsControl):
		return fmt.Sprintf("%q", b)
	}
	return fmt.Sprintf("%x", b)
}

// differ returns the first difference between two lists as an error, or nil.
func differ(a, b []entry) error {
	for i := range max(len(a), len(b)) {
		switch {
		case i >= len(a):
			return fmt.Errorf("only the second has %s: %s", b[i].name, text([]byte(b[i].value)))
		case i >= len(b):
			return fmt.Errorf("only the first has %s: %s", a[i].name, text([]byte(a[i].value)))
		case a[i] != b[i]:
			return fmt.Errorf("%s is\n%s, and %s is\n%s", a[i].name, text([]byte(a[i].value)), b[i].name, text([]byte(b[i].value)))
		}
	}
	return nil
}

// valueOf returns a viewer's payload of an event; nil = the viewer receives nothing.
func valueOf(e *game.Event, viewer int) []byte {
	if viewer == game.Public {
		return e.Public
	}
	return e.Seats[viewer]
}
