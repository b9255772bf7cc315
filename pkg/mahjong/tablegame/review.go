package tablegame

import (
	"fmt"
	"math"
	"slices"

	"google.golang.org/protobuf/proto"

	"teahouse/pkg/game"
	"teahouse/pkg/mahjong/bot"
	"teahouse/pkg/mahjong/tablegame/mahjongpb"
)

// temperature is the softmax temperature: the lead in points, at a base of 1, that gives an answer e times the share of another.
const temperature = 0.5

// Review implements game.Reviewer. The payload is a mahjongpb.Review.
func (g *sichuan) Review(rules, view, prompt, move []byte) (game.Review, error) {
	player, seen, err := g.seated(rules, view, prompt, game.Strong)
	if err != nil {
		return game.Review{}, err
	}
	m := &mahjongpb.Review{Hint: encodeHint(player.Hint(seen)), Played: new(mahjongpb.Move)}
	if m.Hint.Move == nil {
		return game.Review{}, errNothingAsked
	}
	if err := proto.Unmarshal(move, m.Played); err != nil {
		return game.Review{}, fmt.Errorf("tablegame: move: %w", err)
	}
	if d, old := m.Played.Answer.(*mahjongpb.Move_DiscardId); old {
		m.Played.Answer = &mahjongpb.Move_Discard{Discard: d.DiscardId / 4}
	}
	options := player.Weigh(seen)
	shares := shares(options)
	played := -1
	for i, o := range options {
		m.Options = append(m.Options, &mahjongpb.Option{
			Move: encodeMove(o.Command), Value: hundredths(o.Value), Share: uint32(math.Round(1000 * shares[i])), Danger: hundredths(o.Danger),
		})
		if proto.Equal(m.Options[i].Move, m.Played) {
			played = i
		}
	}
	r := game.Review{Payload: marshal(m)}
	if played >= 0 && len(options) > 1 {
		r.Choice, r.Accuracy, r.Loss = true, shares[played]/slices.Max(shares), options[0].Value-options[played].Value
	}
	return r, nil
}

// shares returns the softmax of the options' values. The shares sum to 1.
func shares(options []bot.Option) []float64 {
	all, sum := make([]float64, len(options)), 0.0
	for i, o := range options {
		all[i] = math.Exp((o.Value - options[0].Value) / temperature)
		sum += all[i]
	}
	for i := range all {
		all[i] /= sum
	}
	return all
}
