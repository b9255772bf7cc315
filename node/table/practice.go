package table

import (
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// practice reports whether one player plays against bots, without time limits, at a table that no other player can join. Hints then
// harm no opponent.
func (t *Table) practice() bool { return t.policy.Untimed && t.clock.People() == 1 && t.roster == nil }

// Question is a player's open prompt, with everything that the player may know.
type Question struct {
	Rules, View, Payload []byte // the input of game.Adviser
}

// Practised returns the input for a hint about one of a player's prompts at a practice table. It does not change the table.
// Its errors carry a Code.
func (t *Table) Practised(player game.PlayerID, epoch, prompt uint64) (Question, error) {
	i, s, err := t.seatOf(uint64(player))
	switch {
	case err != nil:
		return Question{}, err
	case epoch < s.epoch:
		return Question{}, game.Errorf(wirepb.Code_SUPERSEDED, "epoch %d, the seat is at %d", epoch, s.epoch)
	case !t.practice():
		return Question{}, game.Errorf(wirepb.Code_NOT_PRACTICE, "the table has a clock, or several people")
	case prompt > s.stream.last():
		return Question{}, game.Errorf(wirepb.Code_PROMPT_UNKNOWN, "prompt %d, the stream ends at %d", prompt, s.stream.last())
	case prompt == 0 || prompt != s.Prompt.Number:
		return Question{}, game.Errorf(wirepb.Code_PROMPT_GONE, "prompt %d is closed", prompt)
	}
	return Question{t.rules, t.play.View(i), t.play.Prompt(i).Payload}, nil
}
