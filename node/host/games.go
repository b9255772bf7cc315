package host

import (
	"fmt"

	"teahouse/pkg/game"
	"teahouse/pkg/gomoku"
	"teahouse/pkg/mahjong/tablegame"
)

// gamesWith returns the games that tables can run, by name: Teahouse's own and these. Programs that replay hands need the same games with
// the same settings.
func gamesWith(own []game.Game) (map[string]game.Game, error) {
	cfg, err := mahjongConfig()
	if err != nil {
		return nil, err
	}
	mahjong, err := tablegame.New(cfg)
	if err != nil {
		return nil, err
	}
	all := make(map[string]game.Game)
	for _, g := range append([]game.Game{mahjong, gomoku.New()}, own...) {
		if all[g.Name()] != nil {
			return nil, fmt.Errorf("host: two games are named %q", g.Name())
		}
		if err := game.CheckTraits(g); err != nil {
			return nil, fmt.Errorf("host: %w", err)
		}
		all[g.Name()] = g
	}
	return all, nil
}
