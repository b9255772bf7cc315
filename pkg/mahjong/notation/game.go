package notation

import (
	"encoding/json"
	"errors"
	"fmt"

	"teahouse/pkg/mahjong"
)

// Game is a recorded hand, stored as one JSON object per line: the wall and the players' decisions.
type Game struct {
	Rules   json.RawMessage `json:"rules"`
	Dealer  int             `json:"dealer"`
	Wall    []mahjong.Tile  `json:"wall"`
	SwapDir *int            `json:"swap_dir"`
	Inputs  []Input         `json:"inputs"`
}

// Input is one decision of a player. For the actions "an" and "bu", Tile holds a kind.
type Input struct {
	Kind   string         `json:"i"`
	Seat   int            `json:"s"`
	Tiles  []mahjong.Tile `json:"tiles"`
	Suit   mahjong.Suit   `json:"suit"`
	Action string         `json:"a"`
	Tile   mahjong.Tile   `json:"t"`
}

// Start returns the game's rules and deal.
func (g *Game) Start() (mahjong.Rules, mahjong.Deal, error) {
	deal := mahjong.Deal{Dealer: g.Dealer, SwapDir: 1}
	rules, err := mahjong.ParseRules(g.Rules)
	if err != nil {
		return rules, deal, err
	}
	if g.SwapDir != nil {
		deal.SwapDir = *g.SwapDir
	} else if rules.Swap && rules.SwapDir == 0 {
		return rules, deal, errors.New("swap_dir is missing")
	}
	if len(g.Wall) != len(deal.Wall) {
		return rules, deal, fmt.Errorf("a wall of %d tiles", len(g.Wall))
	}
	copy(deal.Wall[:], g.Wall)
	return rules, deal, nil
}

// Follows reports whether in answers the same claim window as prev. That window may already have closed without it.
func (in Input) Follows(prev Input) bool {
	return in.Kind == "claim" && prev.Kind == "claim" && in.Tile == prev.Tile
}

// Unasked reports whether in is a forced win that the engine has already applied. Recorders may or
// may not include these.
func (in Input) Unasked(h *mahjong.Hand) bool {
	if !h.Rules().MustHuLast4 || in.Action != "hu" || in.Seat < 0 || in.Seat >= mahjong.Seats {
		return false
	}
	wins := h.View(mahjong.Spectator).Seats[in.Seat].Wins
	if len(wins) == 0 {
		return false
	}
	last := wins[len(wins)-1]
	return (last.How == mahjong.Zimo) == (in.Kind == "turn") && (last.How == mahjong.Zimo || last.Tile.Kind() == in.Tile.Kind())
}

// Answers reports whether the input answers this prompt.
func (in Input) Answers(p mahjong.Prompt) bool {
	switch p.Kind {
	case mahjong.PromptSwap:
		return in.Kind == "swap"
	case mahjong.PromptVoid:
		return in.Kind == "void"
	case mahjong.PromptTurn:
		return in.Kind == "turn"
	case mahjong.PromptClaim, mahjong.PromptRob:
		return in.Kind == "claim" && in.Tile == p.Tile
	}
	return false
}

// Command converts the input to an engine command.
func (in Input) Command() (mahjong.Command, error) {
	c := mahjong.Command{Seat: in.Seat}
	switch in.Kind {
	case "swap":
		if len(in.Tiles) != 3 {
			return c, fmt.Errorf("a swap of %d tiles", len(in.Tiles))
		}
		c.Action, c.Tiles = mahjong.ActSwap, [3]mahjong.Tile(in.Tiles)
		return c, nil
	case "void":
		c.Action, c.Suit = mahjong.ActVoid, in.Suit
		return c, nil
	}
	switch in.Action {
	case "hu":
		c.Action = mahjong.ActHu
	case "an":
		c.Action, c.Kind = mahjong.ActAnGang, mahjong.Kind(in.Tile)
	case "bu":
		c.Action, c.Kind = mahjong.ActBuGang, mahjong.Kind(in.Tile)
	case "discard":
		c.Action, c.Tile = mahjong.ActDiscard, in.Tile
	case "gang":
		c.Action = mahjong.ActGang
	case "peng":
		c.Action = mahjong.ActPeng
	case "pass":
		c.Action = mahjong.ActPass
	default:
		return c, fmt.Errorf("unknown action %q", in.Action)
	}
	return c, nil
}
