package gametest

import (
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"time"

	"teahouse/pkg/game"
)

// seatPlayers fills in Setup.Players as a table does, and calls Config.Setup.
func (s *suite) seatPlayers(setup *game.Setup, rng *rand.Rand) {
	setup.Players = make([]game.Player, setup.Seats)
	for seat := range setup.Players {
		setup.Players[seat] = game.Player{ID: game.PlayerID(101 + seat), Name: fmt.Sprint("Player ", seat+1)}
	}
	if p := game.TraitsOf(s.g).Policy; p != nil {
		for team, seats := range p.Teams {
			for _, seat := range seats {
				if seat >= 0 && seat < setup.Seats {
					setup.Players[seat].Team = team + 1
				}
			}
		}
	}
	if s.cfg.Setup != nil {
		s.cfg.Setup(setup, rng)
	}
}

func phaseOf(h game.Hand) game.Phase {
	if p, ok := h.(game.Phased); ok {
		return p.Phase()
	}
	return game.Phase{}
}

// awaited lists the seats with a required prompt.
func (s *suite) awaited(h game.Hand) []int {
	return slices.DeleteFunc(s.asked(h), func(seat int) bool { return h.Prompt(seat).Optional })
}

// move returns a move with a random elapsed time: none, some, or more than the prompt's limit, which a time bank allows.
func (w *walk) move(seat int, move []byte) act {
	a := act{kind: 'm', seat: seat, move: move}
	if _, ok := w.h.(game.Timed); ok {
		limit := max(w.h.Prompt(seat).Limit, phaseOf(w.h).Limit, time.Second)
		a.elapsed = (limit * time.Duration(w.rng.IntN(12)) / 8).Truncate(time.Millisecond)
	}
	return a
}

// timeout returns the timeout of a seat. If the hand is a game.Forfeiter, other seats may time out with it.
func (w *walk) timeout(seat int) act {
	if _, ok := w.h.(game.Forfeiter); !ok {
		return act{kind: 't', seat: seat}
	}
	all := w.rng.IntN(2) == 0
	seats := slices.DeleteFunc(w.awaited(w.h), func(other int) bool { return other != seat && !all && w.rng.IntN(2) == 0 })
	return act{kind: 'T', seat: seat, seats: seats}
}

// checkClocks follows the phases of hands, and lets all awaited seats time out together.
func checkClocks(s *suite) error {
	return s.each(iterations(12, 300), func(n int) error {
		var was game.Phase
		var highest uint32
		return s.play(n, 15, func(w *walk) error {
			if _, over := w.h.Result(); over {
				return nil
			}
			p := phaseOf(w.h)
			switch {
			case p.Serial == 0:
			case p.Limit <= 0:
				return fmt.Errorf("phase %d lasts %v", p.Serial, p.Limit)
			case p.Serial == was.Serial && p != was:
				return fmt.Errorf("the running phase %d has changed its limit", p.Serial)
			case p.Serial != was.Serial && p.Serial <= highest:
				return fmt.Errorf("a new phase has the serial %d, and %d was there before", p.Serial, highest)
			}
			was, highest = p, max(highest, p.Serial)
			if err := s.expires(w.h, p); err != nil {
				return err
			}
			return s.timesOutTogether(w.h)
		})
	})
}

// expires checks that Expire ends the phase p, and is refused if there is none.
func (s *suite) expires(h game.Hand, p game.Phase) error {
	if _, ok := h.(game.Phased); !ok {
		return nil
	}
	h, err := s.copy(h)
	if err != nil {
		return err
	}
	_, err = act{kind: 'e'}.do(h)
	switch _, over := h.Result(); {
	case p.Serial == 0 && err == nil:
		return errors.New("the hand accepts Expire outside a phase")
	case p.Serial == 0:
		return nil
	case err != nil:
		return fmt.Errorf("the end of phase %d is refused: %w", p.Serial, err)
	case !over && phaseOf(h).Serial == p.Serial:
		return fmt.Errorf("phase %d continues after its end", p.Serial)
	}
	return s.sound(h)
}

// timesOutTogether checks that the order in which Timeouts gets its seats decides nothing.
func (s *suite) timesOutTogether(h game.Hand) error {
	seats := s.awaited(h)
	if _, ok := h.(game.Forfeiter); !ok || len(seats) < 2 {
		return nil
	}
	var looks [2][]entry
	for i := range looks {
		twin, err := s.copy(h)
		if err != nil {
			return err
		}
		a := act{kind: 'T', seats: seats}
		if _, err := a.do(twin); err != nil {
			return fmt.Errorf("the %v is refused: %w", a, err)
		}
		looks[i] = s.look(twin)[1:] // skip the snapshot, which may record the order of the seats
		slices.Reverse(seats)
	}
	if err := differ(looks[0], looks[1]); err != nil {
		return fmt.Errorf("the order of the late seats %v matters: %w", seats, err)
	}
	return nil
}
