package tablegame

import (
	"encoding/json"
	"errors"
	"fmt"

	"teahouse/pkg/base/jsonint"
	"teahouse/pkg/game"
	"teahouse/pkg/mahjong"
	"teahouse/pkg/mahjong/notation"
)

// wall is what game.Setup.Wall holds.
type wall struct {
	Tiles   []mahjong.Tile `json:"wall"`
	SwapDir int            `json:"swap_dir"`
}

func decodeWall(data []byte, dealer int) (mahjong.Deal, error) {
	var w wall
	d := mahjong.Deal{Dealer: dealer}
	if err := json.Unmarshal(data, &w); err != nil {
		return d, fmt.Errorf("tablegame: wall: %w", err)
	}
	if len(w.Tiles) != len(d.Wall) {
		return d, fmt.Errorf("tablegame: a wall of %d tiles", len(w.Tiles))
	}
	copy(d.Wall[:], w.Tiles)
	d.SwapDir = w.SwapDir
	return d, nil // the engine checks the rest
}

// Read implements game.Reader for records in the format of notation.Game.
func (g *sichuan) Read(record []byte) (game.Recorded, error) {
	var none game.Recorded
	var rec notation.Game
	if err := jsonint.Unmarshal(record, &rec); err != nil {
		return none, err
	}
	rules, deal, err := rec.Start()
	if err != nil {
		return none, err
	}
	played, err := mahjong.New(rules, deal)
	if err != nil {
		return none, err
	}
	out := game.Recorded{Setup: game.Setup{Dealer: rec.Dealer, Version: newest}, Stake: 1}
	if out.Setup.Rules, err = json.Marshal(rules); err != nil {
		return none, err
	}
	if out.Setup.Wall, err = json.Marshal(wall{deal.Wall[:], deal.SwapDir}); err != nil {
		return none, err
	}
	h := g.wrap(played, newest)
	for i, in := range rec.Inputs {
		call, err := h.read(in, i > 0 && in.Follows(rec.Inputs[i-1]))
		if err != nil {
			return none, fmt.Errorf("input %d: %w", i, err)
		}
		if call.What != 0 {
			out.Calls = append(out.Calls, call)
		}
		for h.played.Holding() { // a record has no timing, so end each of the hand's pauses at once
			if _, err := h.Release(); err != nil {
				return none, fmt.Errorf("input %d: %w", i, err)
			}
			out.Calls = append(out.Calls, game.Call{What: game.Released})
		}
	}
	if !h.played.Finished() {
		return none, errors.New("the inputs end before the hand does")
	}
	return out, nil
}

// read plays a recorded input and returns the equivalent game.Call, or a zero Call if the hand has already moved past it.
// later says that the input answers the same claim window as the previous one.
func (h *hand) read(in notation.Input, later bool) (game.Call, error) {
	prompt := h.played.Prompt(in.Seat)
	if prompt.Tile.Kind() == in.Tile.Kind() {
		prompt.Tile = in.Tile // players name kinds, so the record may have another copy of the tile
	}
	if !in.Answers(prompt) {
		if in.Unasked(h.played) || later {
			return game.Call{}, nil
		}
		return game.Call{}, fmt.Errorf("seat %d is not asked this (%s)", in.Seat, in.Kind)
	}
	c, err := in.Command()
	if err != nil {
		return game.Call{}, err
	}
	if h.played.Forced() == in.Seat { // a forced discard of the drawn tile, which has no prompt
		if c.Action != mahjong.ActDiscard || c.Tile.Kind() != prompt.Discard[0].Kind() {
			return game.Call{}, fmt.Errorf("seat %d can only discard what it drew", in.Seat)
		}
		_, err := h.Release()
		return game.Call{What: game.Released}, err
	}
	move := marshal(encodeMove(c))
	_, err = h.Move(in.Seat, move)
	return game.Call{What: game.Moved, Seat: in.Seat, Move: move}, err
}
