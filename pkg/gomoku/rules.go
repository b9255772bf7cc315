package gomoku

import (
	"encoding/json"
	"fmt"

	"teahouse/pkg/game"
	"teahouse/pkg/game/rulebook"
)

// rules holds the values of Options, in the same order.
type rules struct {
	Size  int   `json:"size"`
	Exact bool  `json:"exact"`
	Base  int64 `json:"base"`
}

const (
	minSize, maxSize = 9, 19
	maxBase          = 1_000_000
)

func (gomoku) Options() game.Catalogue {
	say := func(english, chinese string) game.Text { return game.Text{English: english, Chinese: chinese} }
	return game.Catalogue{Groups: []game.OptionGroup{
		{Name: "board", Label: say("Board", "棋盘"), Options: []game.Option{
			{
				Key: "size", Kind: game.OptionNumber, Default: json.RawMessage("15"), Range: game.Range{Min: minSize, Max: maxSize},
				Label: say("Board size", "棋盘大小"), Help: say("Number of rows and columns.", "棋盘的行数和列数。"),
			},
			{
				Key: "exact", Kind: game.OptionBool, Default: json.RawMessage("false"),
				Label: say("Exactly five", "长连不胜"), Help: say("Six or more stones in a row do not win.", "必须恰好五子连珠，六子及以上不算获胜。"),
			},
		}},
		{Name: "stake", Label: say("Scoring", "计分"), Options: []game.Option{
			{
				Key: "base", Kind: game.OptionNumber, Default: json.RawMessage("1"), Range: game.Range{Min: 1, Max: maxBase},
				Label: say("Points per hand", "每局分数"), Help: say("Points that the loser pays the winner.", "每局输家付给赢家的分数。"),
			},
		}},
	}}
}

func (g gomoku) Rules(overrides []byte) ([]byte, error) {
	return rulebook.Complete(g.Options(), overrides)
}

// parseRules applies overrides to the default rules; errors name what is wrong, with the code
// RULES_INVALID.
func parseRules(overrides []byte) (r rules, err error) {
	whole, err := gomoku{}.Rules(overrides)
	if err != nil {
		return r, fmt.Errorf("gomoku: %w", err)
	}
	return r, json.Unmarshal(whole, &r)
}
