package scripttest

import (
	"context"
	"encoding/binary"
	"encoding/json"
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"time"

	"teahouse/pkg/game"
	"teahouse/pkg/game/budget"
	"teahouse/pkg/game/script"
	"teahouse/pkg/gamecase"
	"teahouse/pkg/wire/wirepb"
)

// maxSteps is the number of steps after which a hand counts as endless.
const maxSteps = 4 * budget.IdleSteps

// style is how the seats behave in a hand.
type style int

const (
	attentive style = iota // they move whenever they must
	careless               // they often time out
	absent                 // they never move
	quitting               // one resigns
	styles
)

// player plays all seats at tables of one size, and counts what it has done.
type player struct {
	game  *script.Game
	cfg   Config
	seats int
	rng   *rand.Rand

	moves, timeouts, expiries, resignations int
}

func (p *player) setup(rules string) (s game.Setup, err error) {
	s = game.Setup{Seats: p.seats, Version: p.game.Version(), Data: []byte(p.cfg.Data)}
	for seat := range p.seats {
		s.Players = append(s.Players, game.Player{ID: game.PlayerID(seat + 1), Name: fmt.Sprint("Player ", seat+1)})
		if n := len(p.cfg.SeatData); n > 0 {
			s.Players[seat].Data = []byte(p.cfg.SeatData[seat%n])
		}
	}
	gamecase.Join(p.game, &s)
	s.Rules, err = p.game.Rules([]byte(rules))
	return s, err
}

// validate says why no table would start with these options.
func (p *player) validate(rules string) error {
	s, err := p.setup(rules)
	if err == nil {
		err = p.game.Validate(s)
	}
	if errors.Is(err, game.ErrNoValidation) {
		return nil
	}
	return err
}

// randomRules draws a value for each option.
func (p *player) randomRules() string {
	values := make(map[string]any)
	for _, group := range p.game.Options().Groups {
		for _, o := range group.Options {
			switch o.Kind {
			case game.OptionBool:
				values[o.Key] = p.rng.IntN(2) == 0
			case game.OptionChoice:
				values[o.Key] = o.Values[p.rng.IntN(len(o.Values))].Value
			default: // near the least, because larger numbers tend to make longer hands
				values[o.Key] = o.Range.Min + int64(p.rng.Uint64N(min(uint64(o.Range.Max-o.Range.Min), 20)+1))
			}
		}
	}
	text, _ := json.Marshal(values) // the catalogue is JSON
	return string(text)
}

// play plays hand n to its end.
func (p *player) play(ctx context.Context, n int) error {
	rules, style := p.cfg.Rules, style(n)%styles
	if drawn := p.randomRules(); rules == "" && n/int(styles)%2 == 1 && p.validate(drawn) == nil {
		rules = drawn
	}
	s, err := p.setup(rules)
	if err != nil {
		return err
	}
	s.Dealer = p.rng.IntN(p.seats)
	_, err = p.playHand(ctx, gamecase.NewRound(p.game, s), style)
	return err
}

// playRound plays a round until it ends or has had so many hands. It returns their number, and whether the rules have ended it.
func (p *player) playRound(ctx context.Context, most int) (hands int, ended bool, err error) {
	s, err := p.setup(p.cfg.Rules)
	if err != nil {
		return 0, false, err
	}
	round := gamecase.NewRound(p.game, s)
	for hands < min(most, round.Hands()) {
		hands++
		h, err := p.playHand(ctx, round, []style{attentive, attentive, careless}[hands%3])
		if err != nil {
			return hands, false, err
		}
		if continues, err := round.Next(h); !continues {
			return hands, true, err
		}
	}
	return hands, false, nil
}

// playHand plays the current hand of a round to its end.
func (p *player) playHand(ctx context.Context, round *gamecase.Round, style style) (*hand, error) {
	s := round.Setup
	binary.BigEndian.PutUint64(s.Seed[:], p.rng.Uint64())
	h, err := deal(ctx, p.game, s)
	resignAt, resigned := p.rng.IntN(2*p.seats), -1
	for step := 0; err == nil; step++ {
		if err := round.Observe(h); err != nil {
			return h, err
		}
		switch _, over := h.Result(); {
		case over, resigned >= 0 && p.seats <= 2: // a table forfeits the hand when one seat is left
			return h, nil
		case style == absent && step == budget.IdleSteps:
			return h, fmt.Errorf("%d timeouts do not end the hand, so a table without players would be voided", step)
		case step == maxSteps:
			return h, fmt.Errorf("the hand is not over after %d steps", step)
		case style == quitting && step == resignAt:
			resigned = p.rng.IntN(p.seats)
			p.resignations++
			_, err = h.Resign(resigned)
		default:
			err = p.step(h, style, resigned)
		}
	}
	return h, err
}

// step makes a move, or lets time run out.
func (p *player) step(h *hand, style style, resigned int) error {
	var active, required []int
	for seat := range p.seats {
		if prompt := h.Prompt(seat); prompt.Serial != 0 {
			if active = append(active, seat); !prompt.Optional {
				required = append(required, seat)
			}
		}
	}
	active = slices.DeleteFunc(active, func(seat int) bool { return seat == resigned })
	waits := style == absent || style == careless && p.rng.IntN(4) == 0 || len(required) == 0 && p.rng.IntN(4*p.seats) == 0
	for _, i := range p.rng.Perm(len(active)) {
		if waits {
			break
		}
		if moved, err := p.move(h, active[i]); moved || err != nil {
			p.moves++
			return err
		}
	}
	var err error
	if h.Phase().Serial != 0 && (len(required) == 0 || p.rng.IntN(2) == 0) {
		p.expiries++
		_, err = h.Expire()
	} else {
		p.timeouts += len(required)
		_, err = h.Timeouts(required)
	}
	return err
}

// move tries a listed move, the bot's or the configured ones, and reports whether one was accepted.
func (p *player) move(h *hand, seat int) (moved bool, err error) {
	var prompt struct{ Moves []json.RawMessage }
	if err := json.Unmarshal(h.Prompt(seat).Payload, &prompt); err != nil {
		return false, err
	}
	d, listed := h.worker.Describe(), len(prompt.Moves) > 0
	elapsed := time.Duration(p.rng.Int64N(int64(h.Prompt(seat).Limit) + 1))
	if d.Bot && (!listed && len(p.cfg.Moves) == 0 || p.rng.IntN(2) == 0) {
		h.Elapsed(elapsed)
		if _, err = h.perform(script.Action{Op: script.Bot, Seat: seat}, nil); rejected(err) {
			return false, fmt.Errorf("the bot of seat %d finds no legal move: %q", seat, err)
		}
		return true, err
	}
	candidates := prompt.Moves
	for _, move := range p.cfg.Moves {
		if !listed {
			candidates = append(candidates, []byte(move))
		}
	}
	for _, i := range p.rng.Perm(len(candidates)) {
		h.Elapsed(elapsed)
		if _, err = h.Move(seat, candidates[i]); !rejected(err) {
			return true, err
		} else if listed && !d.PartialMoves {
			return false, fmt.Errorf("a listed move of seat %d is rejected: %q", seat, err)
		}
	}
	return false, nil
}

func rejected(err error) bool { return game.CodeOf(err, 0) == wirepb.Code_NOT_OFFERED }
