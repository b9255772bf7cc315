package mahjongtest

import (
	"fmt"
	"math/rand/v2"

	"teahouse/pkg/game"
	"teahouse/pkg/mahjong"
	"teahouse/pkg/mahjong/bot"
)

// Play plays a hand to its end and returns its inputs. Each seat mixes bot moves, random moves and
// timeouts. If claim windows have a minimum time, all seats answer within it, because everyone can
// see that a slow seat keeps a window open.
func Play(rules mahjong.Rules, deal mahjong.Deal, rng *rand.Rand) ([]mahjong.Command, error) {
	h, err := mahjong.New(rules, deal)
	if err != nil {
		return nil, err
	}
	clever := bot.New(game.Middle, rules)
	var idle, random [mahjong.Seats]int // percentage of each seat's prompts that time out, and that get a random answer
	for seat := range mahjong.Seats {
		idle[seat] = []int{0, 0, 10, 60}[rng.IntN(4)]
		random[seat] = []int{0, 0, 20, 100}[rng.IntN(4)]
	}
	var inputs []mahjong.Command
	for !h.Finished() {
		c := mahjong.Command{Action: mahjong.ActRelease}
		first := rng.IntN(mahjong.Seats)
		for i := range mahjong.Seats {
			seat := (first + i) % mahjong.Seats
			if h.Prompt(seat).Serial == 0 {
				continue
			}
			view := h.View(seat)
			switch n := rng.IntN(100); {
			case n < idle[seat]:
				c = mahjong.Command{Action: mahjong.ActTimeout, Seat: seat}
			case rng.IntN(100) < random[seat]:
				c = bot.Random(&view, rng)
			default:
				c = clever.Choose(&view)
			}
			break
		}
		if _, err := h.Apply(c); err != nil {
			return nil, fmt.Errorf("%s of seat %d: %w", c.Action, c.Seat, err)
		}
		inputs = append(inputs, c)
	}
	return inputs, nil
}
