package home

import (
	"context"

	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// maxSteps limits the steps of one GoOn call. No real hand needs as many.
const maxSteps = 2000

// Line is a hand without a table, which is played by one player and strong bots.
type Line struct {
	Game   game.Game
	Rules  []byte
	Seat   int // the player's seat
	Hand   game.Hand
	Events [][]byte // the events that the player's seat has received
}

// Answer applies the player's move.
func (l *Line) Answer(move []byte) error {
	if l.Hand.Prompt(l.Seat).Serial == 0 {
		return game.Errorf(wirepb.Code_PROMPT_GONE, "the hand is over")
	}
	return l.took(l.Hand.Move(l.Seat, move))
}

func (l *Line) took(step game.Step, err error) error {
	for _, e := range step.Events {
		if payload := e.Seats[l.Seat]; payload != nil {
			l.Events = append(l.Events, payload)
		}
	}
	return err
}

// GoOn lets the bots play until only the player has a prompt, or the hand ends.
func (l *Line) GoOn(ctx context.Context) error {
	for range maxSteps {
		if _, over := l.Hand.Result(); over {
			return nil
		}
		if ctx.Err() != nil {
			return game.Errorf(wirepb.Code_BUSY, "the bots are still computing: retry shortly")
		}
		bot := -1
		for seat := range l.Game.Seats() {
			if seat != l.Seat && l.Hand.Prompt(seat).Serial != 0 {
				bot = seat
				break
			}
		}
		switch {
		case bot >= 0:
			move, err := l.Game.Think(l.Rules, l.Hand.View(bot), l.Hand.Prompt(bot).Payload, game.Strong)
			if err != nil {
				return err
			}
			if err := l.took(l.Hand.Move(bot, move)); err != nil {
				return err
			}
		case l.Hand.Prompt(l.Seat).Serial != 0:
			return nil
		default:
			if err := l.took(l.Hand.Release()); err != nil {
				return err
			}
		}
	}
	return game.Errorf(wirepb.Code_INTERNAL, "the hand does not end")
}
