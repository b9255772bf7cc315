package commands

import (
	"fmt"
	"os"
	"time"

	"github.com/spf13/cobra"

	"teahouse/bench/load/versus"
)

func edgeCommand() *cobra.Command {
	var cfg versus.Config
	var loads []string
	var file string
	cmd := &cobra.Command{
		Use: "edge", Short: "Compare the gateway with HAProxy, nginx and a minimal proxy", Args: cobra.NoArgs,
		Long: `Sends the same messages to an echo server (directly and through HAProxy, nginx and a minimal Go proxy) and through the gateway
to an echoing node (over every transport, with and without TLS between cluster processes). The setups run in alternation.
The main figure is the total CPU time of all processes per round trip.

The command starts and stops every process on free ports of 127.0.0.1, and lists the proxies that are not installed.`,
		Example: "  bench edge --load 1000 --pairs 5 --only direct,HAProxy,gateway\n  bench edge --gateway-flags '--engine=epoll' --gateway-flags '--engine=std'",
		RunE: func(cmd *cobra.Command, _ []string) (err error) {
			cfg.Began = func(what string) { fmt.Fprintln(os.Stderr, what) }
			if cfg.Executable, err = os.Executable(); err != nil {
				return err
			}
			for _, text := range loads {
				load, err := versus.ParseLoad(text)
				if err != nil {
					return err
				}
				cfg.Loads = append(cfg.Loads, load)
			}
			r, err := versus.New(cfg)
			if err != nil {
				return err
			}
			result, err := r.Run(cmd.Context())
			return showRuns(cmd, result, len(result.Runs), file, err)
		},
	}
	flags := cmd.Flags()
	flags.StringSliceVar(&loads, "load", []string{"100", "1000", "8000", "1000@10000"}, "number of connections (closed loop), or `CONNECTIONS@RATE` with RATE messages per second (open loop)")
	flags.IntVar(&cfg.Pairs, "pairs", 5, "number of rounds; each round runs every setup once")
	flags.IntVar(&cfg.Payload, "payload", 64, "message size in `BYTES`")
	flags.DurationVar(&cfg.Duration, "duration", 2*time.Second, "duration of each measurement")
	flags.DurationVar(&cfg.Warmup, "warmup", 500*time.Millisecond, "unmeasured warm-up before each measurement")
	flags.StringArrayVar(&cfg.GatewayFlags, "gateway-flags", nil, "flags of a gateway to compare, such as '--max-conns=20000'; repeatable (default: one gateway per engine)")
	flags.StringSliceVar(&cfg.Only, "only", nil, "run only setups whose names in the result table contain one of these `NAMES` (default: all)")
	flags.StringVar(&file, "json", "", "write the result and every measurement to this file as JSON")
	return cmd
}
