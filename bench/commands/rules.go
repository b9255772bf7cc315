package commands

import (
	"io"

	"github.com/spf13/cobra"

	"teahouse/bench/games/rules"
	"teahouse/bench/report"
	"teahouse/pkg/game"
	"teahouse/pkg/game/rulebook"
)

func rulesCommand() *cobra.Command {
	cfg := rules.Config{Game: "mahjong"}
	var lang, file string
	cmd := &cobra.Command{
		Use: "rules [GAME]", Short: "Describe a game's rule options or a rule set", Args: cobra.MaximumNArgs(1),
		Long: `Without --rules or --preset, lists every option of the game (mahjong or gomoku) with its values, default and effect.
With either flag, describes that rule set, non-default options first. An invalid rule set is rejected with the name
of the offending option.`,
		Example: `  bench rules
  bench rules --rules '{"cap":6,"menqing":true}' --lang zh
  bench rules gomoku --json options.json`,
		RunE: func(cmd *cobra.Command, args []string) (err error) {
			if cfg.Language, err = game.ParseLanguage(lang); err != nil {
				return err
			}
			if len(args) > 0 {
				cfg.Game = args[0]
			}
			if file != "" {
				if err := rules.Print(io.Discard, cfg); err != nil { // an invalid rule set must fail here too
					return err
				}
				g, err := rules.Find(cfg.Game)
				if err != nil {
					return err
				}
				text, err := rulebook.JSON(g)
				if err != nil {
					return err
				}
				return report.WriteFile(file, text)
			}
			return rules.Print(cmd.OutOrStdout(), cfg)
		},
	}
	flags := cmd.Flags()
	flags.StringVar(&cfg.Overrides, "rules", "", "JSON options that override the default rule set")
	flags.StringVar(&cfg.Preset, "preset", "", "name of a preset rule set")
	flags.StringVar(&lang, "lang", string(game.English), "language: en or zh")
	flags.StringVar(&file, "json", "", "write the options to this file as JSON, for clients in other languages, instead of printing them")
	return cmd
}
