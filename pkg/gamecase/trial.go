package gamecase

import (
	"encoding/binary"
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"runtime/debug"
	"slices"
	"strings"

	"teahouse/pkg/game"
	"teahouse/pkg/game/budget"
	"teahouse/pkg/game/ending"
)

// maxSteps is the number of steps after which a hand counts as endless.
const maxSteps = 4 * budget.IdleSteps

// style is how the players behave in a hand.
type style int

const (
	attentive style = iota // they move whenever they must
	careless               // they often time out
	idle                   // they never move
	quitting               // one resigns or leaves
	deserting              // all resign or leave, one after the other
	drawing                // they agree to a draw
	aborting               // one aborts the round
)

// Trial plays a typed or scripted game as its players will: they move, run out of time, resign, agree to draws, arrive and leave.
// It is the common part of the test runners.
type Trial struct {
	Game game.Game
	Rand *rand.Rand
	// Move makes a move for a seat that has a prompt, and reports whether it has found one.
	Move func(h Hand, seat int) (moved bool, err error)

	moves, timeouts, expiries, reseatings int
	endings                               []game.EndReason // the end reasons seen since the last Summary
	reusedCarry                           bool
	places                                []int // the seats' places after the previous hand
	forfeitPays                           bool
}

// Moved reports whether any move has been accepted.
func (t *Trial) Moved() bool { return t.moves > 0 }

// Summary says what has been played since the last call.
func (t *Trial) Summary() string {
	text := fmt.Sprintf("%d moves, %d timeouts, %d expired phases", t.moves, t.timeouts, t.expiries)
	if t.reseatings > 0 {
		text += fmt.Sprintf(", %d changes of players", t.reseatings)
	}
	slices.Sort(t.endings)
	text += "; endings: " + strings.Trim(fmt.Sprint(t.endings), "[]")
	t.moves, t.timeouts, t.expiries, t.reseatings, t.endings = 0, 0, 0, 0, nil
	return text
}

// Warnings describes what is allowed, but probably a mistake.
func (t *Trial) Warnings() (all []string) {
	if t.reusedCarry {
		all = append(all, "after a forfeit or a draw, the next hand gets the same carried value again, so players may meet cards that they have seen; "+
			"let afterHand, which replaces carry, return a value after these endings too, even if it is the same")
	}
	if t.forfeitPays {
		all = append(all, "a forfeit on time has moved the late seat ahead of another in the places of afterHand, so a player can win by not moving; "+
			"a higher score must be better, and afterHand must count the reason forfeit against the late seats")
	}
	return all
}

// Hand plays one hand. n%4 selects how the players behave: attentive, careless, idle or quitting.
func (t *Trial) Hand(s game.Setup, n int) error {
	_, err := t.play(NewRound(t.Game, s), style(n%4), t.Rand.IntN(2*s.Seats))
	return err
}

// Round plays up to most hands of a round. It returns the number played, and whether the rules have ended the round.
func (t *Trial) Round(s game.Setup, most int) (hands int, ended bool, err error) {
	styles := []style{attentive, careless, attentive}
	if s.OpenSeats {
		styles = append(styles, quitting)
	}
	return t.playRound(s, most, func(hand int) (style, int) { return styles[hand%len(styles)], t.Rand.IntN(2 * s.Seats) })
}

// Endings interrupts hands in every way that a table of the game allows, both at the deal and after a few steps of a later hand.
func (t *Trial) Endings(s game.Setup) error {
	styles, policy := []style{idle, quitting, deserting}, NewRound(t.Game, s).policy
	if policy.DrawOffers && s.Seats > 1 {
		styles = append(styles, drawing)
	}
	if policy.PerfectInformation && !s.OpenSeats {
		if _, _, err := t.playRound(s, 1, func(int) (style, int) { return aborting, 0 }); err != nil {
			return err
		}
	}
	for _, interrupted := range styles {
		if err := t.interrupt(s, interrupted); err != nil {
			return err
		}
	}
	if !game.TraitsOf(t.Game).NoTimeout {
		return nil
	}
	s.Late = game.LateForfeit // any queue or room may set a chess clock
	return t.interrupt(s, idle)
}

// interrupt plays a round of up to four hands. The first and third have the style interrupted; the others are attentive.
func (t *Trial) interrupt(s game.Setup, interrupted style) error {
	_, _, err := t.playRound(s, 4, func(hand int) (style, int) {
		if hand%2 == 1 {
			return attentive, 0
		}
		return interrupted, min(hand, t.Rand.IntN(s.Seats+1))
	})
	return err
}

// playRound is Round with a plan, which gives the arguments of play for each hand, counted from 0.
func (t *Trial) playRound(s game.Setup, most int, plan func(hand int) (style, int)) (hands int, ended bool, err error) {
	r := NewRound(t.Game, s)
	for ; !ended && hands < min(most, r.Hands()); hands++ {
		played := r.Setup
		style, at := plan(hands)
		ended, err = t.play(r, style, at)
		if err == nil && !ended && s.OpenSeats {
			err = t.changeGuests(r, s.Players, hands)
		}
		if err != nil {
			return hands + 1, false, fmt.Errorf("hand %d of a round with %d seats%s: %w", hands+1, played.Seats, changed(played, s), err)
		}
	}
	return hands, ended, nil
}

// changed names the players of a hand at an open table, if they are not those of the first.
func changed(now, first game.Setup) string {
	if slices.EqualFunc(now.Players, first.Players, func(a, b game.Player) bool { return a.ID == b.ID }) {
		return ""
	}
	var ids []uint64
	for _, p := range now.Players {
		ids = append(ids, uint64(p.ID))
	}
	return fmt.Sprintf(", after players have come or gone (their ids are now %v)", ids)
}

// changeGuests lets players arrive, sit out, leave and return in turn. Newcomers get the data of the first players.
func (t *Trial) changeGuests(r *Round, first []game.Player, turn int) error {
	full := func() bool { return len(r.Guests.those((*Guest).present)) == r.most }
	arrive := func() { r.Guests.Add(first[len(r.Guests)%len(first)].Data) }
	one := func(meets func(*Guest) bool, change func(*Guest)) {
		if all := r.Guests.those(meets); len(all) > 0 {
			change(all[t.Rand.IntN(len(all))])
		}
	}
	sitIn := func() {
		one(func(g *Guest) bool { return g.present() && g.SitsOut }, func(g *Guest) { g.SitsOut = false })
	}
	switch step := turn % 5; {
	case step == 0 && !full():
		arrive()
	case step == 0, step == 3:
		one((*Guest).plays, func(g *Guest) { g.Left = true })
	case step == 1:
		one((*Guest).plays, func(g *Guest) { g.SitsOut = true })
	case step == 2:
		sitIn()
	case !full():
		one(func(g *Guest) bool { return g.Left }, func(g *Guest) { g.Left, g.Chair = false, 0 })
	}
	for len(r.Guests.those((*Guest).plays)) < r.least {
		if full() {
			sitIn()
		} else {
			arrive()
		}
	}
	t.reseatings++
	return r.Reseat()
}

// play plays and closes the current hand. Players are attentive until step at, then follow style. It reports whether the round is over.
func (t *Trial) play(r *Round, style style, at int) (over bool, err error) {
	var asked game.Ending
	defer func() {
		if value := recover(); value != nil {
			err = fmt.Errorf("panic: %v\n%s", value, debug.Stack())
		}
		if err != nil && asked.Reason != "" {
			text, _ := json.Marshal(asked) // cannot fail: it holds only numbers and a constant
			err = fmt.Errorf("after the ending %s: %w", text, err)
		}
	}()
	binary.BigEndian.PutUint64(r.Setup.Seed[:], t.Rand.Uint64())
	h, err := r.Deal(t.Game)
	for step := 0; err == nil && !r.Ended(h); step++ {
		switch {
		case style == idle && step == at+budget.IdleSteps:
			return false, fmt.Errorf("%d timeouts do not end the hand, so a table without players would be voided", budget.IdleSteps)
		case step == maxSteps:
			return false, fmt.Errorf("the hand is not over after %d steps", step)
		case step < at:
			err = t.step(r, h, attentive)
		case style == drawing:
			r.hand.cause = ending.Cause{Reason: game.ByDraw}
		case style == aborting:
			r.hand.cause = ending.Cause{Reason: game.ByAbort, Seats: []int{t.Rand.IntN(r.Setup.Seats)}}
		case style == deserting, style == quitting && step == at:
			err = t.quit(r, h)
		default:
			err = t.step(r, h, style)
		}
		if err == nil {
			err = r.Observe(h)
		}
	}
	if err != nil {
		return false, err
	}
	o, err := r.End(notingHand{h, &asked})
	if err != nil {
		return false, err
	}
	if !slices.Contains(t.endings, o.Reason) {
		t.endings = append(t.endings, o.Reason)
	}
	t.reusedCarry = t.reusedCarry || o.Reused
	t.notePlaces(r, &o)
	continues, err := r.Close(h)
	return !continues, err
}

// notingHand records the game.Ending that is passed to the game, for error messages.
type notingHand struct {
	game.Hand
	asked *game.Ending
}

func (h notingHand) Conclude(e game.Ending) (game.Conclusion, error) {
	*h.asked = e
	return game.Conclude(h.Hand, e)
}

// notePlaces sets forfeitPays if a forfeit has moved the late seat ahead of a seat that is still playing.
func (t *Trial) notePlaces(r *Round, o *ending.Outcome) {
	before := t.places
	t.places = o.Places
	if o.Reason != game.ByForfeit || !o.Ranked || r.Setup.OpenSeats {
		return
	}
	for _, late := range o.Seats {
		for other, place := range o.Places {
			plays := !slices.Contains(o.Seats, other) && !r.Gone(other) && r.seats[other].Finished == 0
			wasAhead := r.Setup.Hand > 1 && len(before) == len(o.Places) && before[late] < before[other]
			if plays && !wasAhead && o.Places[late] < place {
				t.forfeitPays = true
			}
		}
	}
}

// quit lets a player resign or leave. If none is left to do so, the hand is played on.
func (t *Trial) quit(r *Round, h Hand) error {
	for _, seat := range t.Rand.Perm(r.Setup.Seats) {
		if !r.Gone(seat) && !finished(h, seat) {
			_, err := r.Apply(h, Step{Op: Resign, Seat: &seat})
			return err
		}
	}
	return t.step(r, h, idle)
}

// step makes a move, or lets time run out. Auto-play answers for a player that has gone.
func (t *Trial) step(r *Round, h Hand, style style) error {
	var active, required []int
	for _, seat := range t.Rand.Perm(r.Setup.Seats) {
		prompt := h.Prompt(seat)
		if prompt.Serial == 0 {
			continue
		}
		if !prompt.Optional {
			required = append(required, seat)
		}
		if !r.Gone(seat) {
			active = append(active, seat)
		} else if !prompt.Optional && !prompt.Forfeits {
			_, err := h.Auto(seat)
			return err
		}
	}
	dawdles := style == careless && t.Rand.IntN(4) == 0
	passes := len(required) == 0 && t.Rand.IntN(4*r.Setup.Seats) == 0
	if style == idle || dawdles || passes {
		active = nil
	}
	for _, seat := range active {
		if h.Prompt(seat).Blocked {
			continue
		}
		if moved, err := t.Move(h, seat); moved || err != nil {
			t.moves++
			return err
		}
	}
	expires := len(required) == 0 || t.Rand.IntN(2) == 0
	if h.Phase().Serial != 0 && expires {
		t.expiries++
		_, err := h.Expire()
		return err
	}
	t.timeouts += len(required)
	_, err := h.Timeouts(required)
	return err
}
