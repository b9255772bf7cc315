package scripttest

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"math/rand/v2"
	"time"

	"teahouse/node/shard/scriptpool"
	"teahouse/pkg/game"
	"teahouse/pkg/game/script"
	"teahouse/pkg/gamecase"
	"teahouse/pkg/wire/wirepb"
)

// styles is the number of ways in which gamecase.Trial.Hand plays.
const styles = 4

// checkedPositions is how many positions get the check that a node makes of a stored match.
const checkedPositions = 50

// player chooses the setups and the moves of a trial.
type player struct {
	gamecase.Trial
	cfg         Config
	inventories [][]byte // assigned to the seats round-robin

	second      script.Worker // another process of the script
	checked     int           // positions checked so far, in the way that a node checks a stored match
	viewFinding error         // the first error from such a check
	junkFinding string        // the warning of sendJunk
}

func newPlayer(g direct, second script.Worker, cfg Config) *player {
	p := &player{cfg: cfg, second: second}
	p.Trial = gamecase.Trial{Game: g, Move: p.move}
	return p
}

// setup returns the first hand of a table, or says why none would start.
func (p *player) setup(seats int, rules string) (game.Setup, error) {
	c := gamecase.Case{Game: p.Game.Name(), Seats: seats, Options: []byte(rules), Data: []byte(p.cfg.Data)}
	for seat := 0; seat < seats && len(p.cfg.SeatData) > 0; seat++ {
		c.SeatData = append(c.SeatData, []byte(p.cfg.SeatData[seat%len(p.cfg.SeatData)]))
	}
	s, err := c.Setup(p.Game)
	for seat := 0; seat < len(s.Players) && len(p.inventories) > 0; seat++ {
		s.Players[seat].Inventory = p.inventories[seat%len(p.inventories)]
	}
	return s, err
}

// randomRules draws a value for each option.
func (p *player) randomRules() string {
	values := make(map[string]any)
	for _, group := range p.Game.Options().Groups {
		for _, o := range group.Options {
			switch o.Kind {
			case game.OptionBool:
				values[o.Key] = p.Rand.IntN(2) == 0
			case game.OptionChoice:
				values[o.Key] = o.Values[p.Rand.IntN(len(o.Values))].Value
			default: // near the minimum, because larger numbers tend to make longer hands
				values[o.Key] = o.Range.Min + int64(p.Rand.Uint64N(min(uint64(o.Range.Max-o.Range.Min), 20)+1))
			}
		}
	}
	text, _ := json.Marshal(values) // cannot fail: all values are valid JSON
	return string(text)
}

// playHands plays single hands, some of them with random options.
func (p *player) playHands(usual game.Setup) error {
	for n := range p.cfg.Hands {
		p.Rand = rand.New(rand.NewPCG(p.cfg.Seed, uint64(n*game.MaxSeats+usual.Seats)))
		s := usual
		if p.cfg.Rules == "" && n/styles%2 == 1 {
			if drawn, err := p.setup(usual.Seats, p.randomRules()); err == nil {
				s = drawn
			}
		}
		s.Dealer = p.Rand.IntN(s.Seats)
		if err := p.Hand(s, n); err != nil {
			return fmt.Errorf("hand %d with %d seats: %w", n+1, s.Seats, err)
		}
	}
	return nil
}

// playTable plays hands, a round and every ending at one size of table, and prints what has happened.
func (p *player) playTable(s game.Setup, print func(string)) error {
	if err := p.playHands(s); err != nil {
		return err
	}
	if !p.Moved() && p.Game.(direct).Worker().Describe().Moves {
		return errors.New("no move was made, because moves returns an empty list on the first prompt, or only moves that are rejected. " +
			"List the legal moves, or for free input set partialMoves/partial_moves and pass some with --move")
	}
	if !p.Moved() {
		return errors.New("no move was accepted; if the game has neither moves nor bot, pass some legal moves with --move")
	}
	hands, ended, err := p.Round(s, 2*p.cfg.Hands)
	if err == nil {
		err = p.Endings(s)
	}
	if err != nil {
		return err
	}
	print(p.Summary())
	if ended {
		print(fmt.Sprint("the rules ended a round after hand ", hands))
	} else if policy := game.TraitsOf(p.Game).Policy; policy.EndsRound && !s.OpenSeats && hands != policy.Hands {
		print(fmt.Sprintf("a round was not over after hand %d; --hands plays more", hands))
	}
	return nil
}

// warn prints the trial's warnings, and reports whether there are any. They do not fail the test, because a game may intend them.
func (p *player) warn(print func(string)) bool {
	warnings := p.Warnings()
	if p.viewFinding != nil {
		warnings = append(warnings, fmt.Sprintf("%v; views and turns must follow from the state alone, or nodes cannot check a correspondence match and may pause it", p.viewFinding))
	}
	if p.junkFinding != "" {
		warnings = append(warnings, scriptpool.Printable(p.junkFinding))
	}
	for _, text := range warnings {
		print(p.Game.Name() + ": warning: " + text)
	}
	return len(warnings) > 0
}

// move tries a listed move, the bot's or the configured ones, and reports whether one was accepted.
func (p *player) move(played gamecase.Hand, seat int) (moved bool, err error) {
	h := played.(*hand)
	var prompt struct{ Moves []json.RawMessage }
	if err := json.Unmarshal(h.Prompt(seat).Payload, &prompt); err != nil {
		return false, err
	}
	d, listed := h.worker.Describe(), len(prompt.Moves) > 0
	if d.Checks && p.viewFinding == nil && p.checked < checkedPositions {
		p.checked++
		p.viewFinding = cmp.Or(h.check(h.worker), h.check(p.second))
	}
	elapsed := time.Duration(p.Rand.Int64N(int64(h.Prompt(seat).Limit) + 1))
	if d.Bot && (!listed && len(p.cfg.Moves) == 0 || p.Rand.IntN(2) == 0) {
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
	for _, i := range p.Rand.Perm(len(candidates)) {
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
