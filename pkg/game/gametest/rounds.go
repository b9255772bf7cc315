package gametest

import (
	"cmp"
	"errors"
	"fmt"

	"teahouse/pkg/game"
	"teahouse/pkg/game/ending"
	"teahouse/pkg/gamecase"
)

// remembers reports whether a hand of the game may depend on earlier hands, so that it cannot be dealt with arbitrary totals.
func (s *suite) remembers() bool {
	traits := game.TraitsOf(s.g)
	p := cmp.Or(traits.Policy, &game.Policy{})
	return traits.JSON || p.Carries || p.EndsRound || p.OpenSeats
}

// checkRounds plays rounds, in which each hand gets the totals and the carried value of those before.
func checkRounds(s *suite) error {
	return s.each(iterations(2, 40), func(n int) error {
		var turns [game.MaxSeats]game.Prompt
		return s.playRound(n, 16, iterations(8, 100), func(w *walk, round *gamecase.Round) error {
			if _, over := w.h.Result(); over || len(w.acts) == 0 {
				if err := s.sound(w.h); err != nil {
					return err
				}
			}
			return cmp.Or(round.Observe(w.h), w.followTurns(&turns), w.concludesAlike())
		})
	})
}

// playRound plays round n for at most the given number of hands, or for one if the game's hands are independent. see is called as in play.
func (s *suite) playRound(n int, salt uint64, hands int, see func(*walk, *gamecase.Round) error) error {
	w, err := s.deal(n, salt, nil)
	if err != nil {
		return err
	}
	round := gamecase.NewRound(s.g, w.setup)
	for played := 1; ; played++ {
		if err := w.playOut(n, func(w *walk) error { return see(w, round) }); err != nil {
			return err
		}
		continues, err := round.Next(w.h)
		if err != nil || !continues || !s.remembers() || played == min(hands, round.Hands()) {
			return w.located(n, err)
		}
		w.setup = round.Setup
		w.drawSeed()
		if err := w.start(n); err != nil {
			return err
		}
	}
}

// followTurns checks Prompt.Turn and game.Lister against the prompts before the last act, and then updates those.
func (w *walk) followTurns(before *[game.MaxSeats]game.Prompt) error {
	var last act
	if len(w.acts) == 0 {
		clear(before[:])
	} else {
		last = w.acts[len(w.acts)-1]
	}
	lister, lists := w.h.(game.Lister)
	if last.kind == 'm' && lists && !lister.Lists(before[last.seat].Payload, last.move) {
		return errors.New("the hand has accepted a move that Lists does not find in its prompt")
	}
	for seat := range w.g.Seats() {
		p, was := w.h.Prompt(seat), before[seat]
		before[seat] = p
		switch {
		case p.Turn == 0, p.Serial == was.Serial && p.Turn == was.Turn:
		case !lists:
			return fmt.Errorf("the prompt of seat %d has a Turn, and the hand is no game.Lister", seat)
		case last.kind == 'm' && last.seat == seat:
			return fmt.Errorf("seat %d has moved, and its turn continues", seat)
		case p.Turn != cmp.Or(was.Turn, was.Serial):
			return fmt.Errorf("prompt %d of seat %d continues turn %d, and the seat was in turn %d", p.Serial, seat, p.Turn, cmp.Or(was.Turn, was.Serial))
		}
	}
	return nil
}

// concludesAlike checks that a hand restored from a snapshot, as on another replica, ends with the same outcome.
func (w *walk) concludesAlike() error {
	if _, over := w.h.Result(); !over {
		return nil
	}
	twin, err := w.copy(w.h)
	if err != nil {
		return err
	}
	var answers [2][]entry
	for i, h := range []game.Hand{w.h, twin} {
		o, err := outcome(w.g, h, w.setup)
		if err != nil {
			return err
		}
		answers[i] = []entry{{"the end of the hand", fmt.Sprintf("carry %s, round over %v, places %v", o.Carried, o.Over, o.Places)}}
	}
	return differ(answers[0], answers[1])
}

func finishedSeats(h game.Hand, seats int) (parts []string) {
	finisher, finishes := h.(game.Finisher)
	for seat := range seats {
		if finishes && finisher.Finished(seat) {
			parts = append(parts, fmt.Sprintf("seat %d is finished", seat))
		}
	}
	return parts
}

// standing describes a hand's effects on its round: finished seats, the round's end and places. It is empty if there are none.
func standing(g game.Game, h game.Hand, setup game.Setup) []string {
	parts := finishedSeats(h, setup.Seats)
	o, err := outcome(g, h, setup)
	if err != nil {
		return append(parts, err.Error())
	}
	if o.Result.EndsRound {
		parts = append(parts, "the round ends")
	}
	if o.Ranked {
		parts = append(parts, fmt.Sprint("places ", o.Places))
	}
	return parts
}

// outcome returns what follows from a hand, or the zero value if it is not over.
func outcome(g game.Game, h game.Hand, setup game.Setup) (ending.Outcome, error) {
	if _, over := h.Result(); !over {
		return ending.Outcome{}, nil
	}
	return gamecase.NewRound(g, setup).End(h)
}
