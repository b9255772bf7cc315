// Command terminal is bench play as a standalone program, for systems such as Windows where the other programs do not run:
//
//	teahouse-play wss://play.example
package main

import (
	"context"
	"fmt"
	"os"
	"os/signal"

	"github.com/spf13/cobra"

	"teahouse/bench/games/play"
)

func main() {
	var cfg play.Config
	cmd := &cobra.Command{
		Use: "teahouse-play ADDRESS", Short: "Sichuan mahjong and gomoku in a terminal", Args: cobra.ExactArgs(1), SilenceUsage: true,
		Long: `Plays Sichuan mahjong or gomoku against people or bots in a terminal of at least 80 x 24. ADDRESS is a Teahouse gateway: wss://play.example or HOST:PORT.
Press ? for the keys. If you quit, auto-play takes over your seat until you start the program again.`,
		RunE: func(cmd *cobra.Command, args []string) error {
			cfg.Addr = args[0]
			return play.Run(cmd.Context(), cfg)
		},
	}
	cfg.AddFlags(cmd.Flags())
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt)
	defer stop()
	if err := cmd.ExecuteContext(ctx); err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
}
