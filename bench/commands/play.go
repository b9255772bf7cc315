package commands

import (
	"github.com/spf13/cobra"

	"teahouse/bench/games/play"
	"teahouse/bench/harness/target"
)

func playCommand() *cobra.Command {
	var cfg play.Config
	var state string
	cmd := &cobra.Command{
		Use: "play", Short: "Play in this terminal", Args: cobra.NoArgs,
		Long: `Plays Sichuan mahjong or gomoku against people or bots in a terminal of at least 80 x 24. Press ? for the keys.
If you quit, auto-play takes over your seat until you start the command again.`,
		Example: `  bench play
  bench play --lang zh
  bench play --account Ting --register
  bench play --addr wss://play.example`,
		RunE: func(cmd *cobra.Command, _ []string) (err error) {
			if cmd.Flags().Changed("addr") && !cmd.Flags().Changed("state") {
				state = ""
			}
			at := target.Target{State: state, Addr: cfg.Addr}
			if err := at.Check("play"); err != nil {
				return err
			}
			if cfg.Addr, _, err = at.Find(); err != nil {
				return err
			}
			return play.Run(cmd.Context(), cfg)
		},
	}
	flags := cmd.Flags()
	stateFlag(cmd, &state)
	flags.StringVar(&cfg.Addr, "addr", "", "comma-separated gateway addresses: host:port, or URLs such as tls://play.example or wss://play.example")
	cfg.AddFlags(flags)
	return cmd
}
