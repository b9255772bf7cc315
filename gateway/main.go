// Command gateway is the process that clients connect to.
//
//	gateway --join 10.0.0.1 --join-token-file gateway.token --domain play.example.com
package main

import (
	"context"
	"sync"
	"syscall"

	"github.com/spf13/cobra"

	"teahouse/gateway/edge"
	"teahouse/pkg/cluster/peer"
	"teahouse/pkg/process"
)

func main() { process.Main(command) }

func command(p *process.Process) *cobra.Command {
	var flags edge.Flags
	p.Role, p.Changed = peer.RoleGateway, flags.Adjust
	cmd := &cobra.Command{
		Use:   "gateway --join HOST --join-token-file FILE",
		Short: "Accept Teahouse clients and route their calls to the nodes",
		Long: `Runs a gateway. It accepts client connections and routes their calls to the nodes of its cluster.
A cluster can have several gateways. Each joins with the gateway.token that "teahouse-node --init" has written, or has
--certs and --token-public-file from "teahouse-local keygen".

Signals:
  SIGTERM, SIGINT  shut down gracefully: notify clients and serve them for up to --drain; a second signal exits at once
  SIGHUP           reopen the log file, and reload the TLS certificates and the rate limits in --config
  SIGUSR2          hot restart: start the binary on disk and hand it the clear-text connections; TLS clients have --drain to reconnect. Refused when the gateway is a container's main process.`,
		Example: "  teahouse-gateway --join 10.0.0.1 --join-token-file gateway.token --domain play.example.com\n  teahouse-gateway --config teahouse.yaml --print-config",
		Args:    process.NoArgs,
		RunE: func(cmd *cobra.Command, _ []string) error {
			process.SetGatewayMemory()
			process.WatchMemory(cmd.Context(), p.Logger())
			keepRenewed, err := flags.Join(cmd.Context(), p.Logger())
			if cmd.Context().Err() != nil {
				return nil // stopped while it waited for the cluster
			}
			if err != nil {
				return err
			}
			renewing, stop := context.WithCancel(cmd.Context())
			var renewer sync.WaitGroup
			defer renewer.Wait()
			defer stop()
			renewer.Go(func() { keepRenewed(renewing) })
			cfg, registry, err := flags.Config(p.Logger())
			if err != nil {
				return err
			}
			defer registry.Close()
			cfg.LogFile, cfg.Restart, cfg.Reload = p.Log.File, process.Asked(cmd.Context(), syscall.SIGUSR2), process.Asked(cmd.Context(), syscall.SIGHUP)
			if cfg.Listener, err = process.Socket("client"); err != nil {
				return err
			}
			cfg.Notify, cfg.LogFormat = p.Notify, p.Log.Format
			return edge.Run(cmd.Context(), cfg)
		},
	}
	flags.Add(cmd.Flags())
	process.GroupFlags(cmd, flagGroups...)
	return cmd
}
