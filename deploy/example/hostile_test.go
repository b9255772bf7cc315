package main

import (
	"testing"

	"teahouse/node/table/hostiletest"
	"teahouse/pkg/game"

	"example.com/dice/dice"
	"example.com/dice/four"
	"example.com/dice/poker"
	"example.com/dice/quiz"
)

func TestHostileSeat(t *testing.T) {
	for _, g := range []game.Game{quiz.New(), dice.New(), four.New(), poker.New()} {
		hostiletest.Run(t, g)
	}
}
