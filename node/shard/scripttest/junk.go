package scripttest

import (
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"

	"teahouse/pkg/game"
	"teahouse/pkg/game/script"
	"teahouse/pkg/gamecase"
)

const (
	// junkHands is how many hands get a move with junk in it.
	junkHands = 12
	// maxJunk is how many such moves a seat sends, unless the game accepts one.
	maxJunk = 40
	// junkAdvice ends each message about junk.
	junkAdvice = "declare moveShape/move_shape, or let move reject what it does not expect"
)

// spoiler is a player who sends junk once in a hand: a legal move in which one value has another type or is missing.
type spoiler struct {
	*player
	skip     int    // the prompts with free input that it still answers properly; negative once it has sent junk
	accepted []byte // the junk that the game has accepted in this hand
	warning  string
}

// sendJunk plays hands of a game with free input. It fails if the game stores junk and breaks on it later, because an honest player then
// cannot move. Junk that is accepted without a failure, or that fails at once, yields a warning. g must have a silent worker.
func sendJunk(g direct, s game.Setup, cfg Config) (warning string, err error) {
	if d := g.Worker().Describe(); d.Moves && !d.PartialMoves {
		return "", nil
	}
	p := &spoiler{player: newPlayer(g, g.Worker(), cfg)}
	p.Move, p.checked = p.move, checkedPositions
	for n := range junkHands {
		p.Rand = rand.New(rand.NewPCG(cfg.Seed, uint64(n)))
		p.skip, p.accepted = n/2*p.Rand.IntN(2), nil
		err := p.Hand(s, 0)
		if err != nil && p.accepted != nil {
			return "", fmt.Errorf("the game accepts the junk %.200s, and fails later in that hand; %s: %w", p.accepted, junkAdvice, err)
		}
	}
	return p.warning, nil
}

func (p *spoiler) move(played gamecase.Hand, seat int) (moved bool, err error) {
	p.skip--
	if p.skip != -1 {
		return p.player.move(played, seat)
	}
	h := played.(*hand)
	all := p.junk(h, seat)
	for _, i := range p.Rand.Perm(len(all))[:min(len(all), maxJunk)] {
		_, err := h.Move(seat, all[i])
		if err == nil {
			p.accepted, p.warning = all[i], fmt.Sprintf("the game accepts the junk %.200s; %s", all[i], junkAdvice)
			return true, nil
		}
		if errors.Is(err, script.ErrFailed) && p.warning == "" {
			p.warning = fmt.Sprintf("the game fails on the junk %.200s; %s", all[i], junkAdvice)
		}
	}
	return p.player.move(played, seat)
}

// junk returns spoilt copies of a move that a seat might make.
func (p *spoiler) junk(h *hand, seat int) (all [][]byte) {
	var prompt struct{ Moves []json.RawMessage }
	_ = json.Unmarshal(h.Prompt(seat).Payload, &prompt) // the hand has encoded it
	samples := prompt.Moves
	for _, move := range p.cfg.Moves {
		samples = append(samples, []byte(move))
	}
	if h.worker.Describe().Bot {
		if move, err := h.BotMove(seat); err == nil {
			samples = append(samples, move)
		}
	}
	var sample any
	if len(samples) == 0 || json.Unmarshal(samples[p.Rand.IntN(len(samples))], &sample) != nil {
		return nil
	}
	for _, value := range spoilt(sample) {
		move, _ := json.Marshal(value) // cannot fail: it holds only decoded JSON
		if !slices.ContainsFunc(samples, func(s json.RawMessage) bool { return string(s) == string(move) }) {
			all = append(all, move)
		}
	}
	return all
}

// spoilt returns the copies of a decoded JSON value in which the value or one of its parts has another type, or a key is missing.
func spoilt(value any) (all []any) {
	text, _ := json.Marshal(value) // cannot fail: it was decoded from JSON
	for _, other := range []any{string(text), 1.0, true, nil, []any{}, map[string]any{}} {
		if fmt.Sprintf("%T", other) != fmt.Sprintf("%T", value) {
			all = append(all, other)
		}
	}
	switch v := value.(type) {
	case []any:
		for i := range v {
			for _, item := range spoilt(v[i]) {
				all = append(all, slices.Replace(slices.Clone(v), i, i+1, item))
			}
		}
	case map[string]any:
		for _, key := range slices.Sorted(maps.Keys(v)) {
			without := maps.Clone(v)
			delete(without, key)
			all = append(all, without)
			for _, member := range spoilt(v[key]) {
				copied := maps.Clone(v)
				copied[key] = member
				all = append(all, copied)
			}
		}
	}
	return all
}
