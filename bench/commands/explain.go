package commands

import (
	"github.com/spf13/cobra"

	"teahouse/bench/games/explain"
	"teahouse/pkg/game"
)

func explainCommand() *cobra.Command {
	var lang string
	cmd := &cobra.Command{
		Use: "explain HAND", Short: "Explain a mahjong hand", Args: cobra.ExactArgs(1),
		Long: `For a winning hand, shows how it decomposes, its fan and its score. For any other hand, shows how far it is from
ready, which tiles it waits for, and what to discard. Write the hand as one argument:

  1234m 22p    concealed tiles: ranks, then the suit: m wan 万, p tong 筒, s tiao 条
  [555s]       a pung; [5555s] a kong made from a discard, [555+5s] a kong added to a pung, (5555s) a concealed kong
  +3m          the winning tile, not counted among the concealed tiles
  void=p       the player's void suit
  zimo         a situation: zimo gangshanghua gangshangpao qiangganghu haidilaoyue haidipao tianhu dihu
  {"cap":6}    rule set options

Chinese notation (123万 45筒 6条, 缺条, 自摸), upper case and full-width characters are also accepted.`,
		Example: `  bench explain "123m 456m 789m 11p 23p +1p void=s zimo"`,
		RunE: func(cmd *cobra.Command, args []string) error {
			l, err := game.ParseLanguage(lang)
			if err != nil {
				return err
			}
			return explain.Explain(cmd.OutOrStdout(), args[0], l)
		},
	}
	cmd.Flags().StringVar(&lang, "lang", string(game.English), "language: en or zh")
	return cmd
}
