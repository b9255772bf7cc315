// Command gateway is the process that clients connect to.
//
//	gateway --listen 0.0.0.0:7700 --registry 127.0.0.1:8500 \
//	        --certs certs/gateway-1 --token-public-file session.pub
package main

import (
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
		Use:   "gateway --certs DIR --token-public-file FILE",
		Short: "Accept Teahouse clients and route their calls to the nodes",
		Long: `Runs a gateway. It accepts client connections and routes their calls to the nodes that it finds in the registry.
A cluster can have several gateways. Create keys and certificates with "teahouse-local keygen".

Signals:
  SIGTERM, SIGINT  shut down gracefully: notify clients and serve them for up to --drain; a second signal exits at once
  SIGHUP           reopen the log file, and reload the TLS certificates and the rate limits in --config
  SIGUSR2          hot restart: start the binary on disk and hand it the clear-text connections; TLS clients have --drain to reconnect. Refused when the gateway is a container's main process.`,
		Example: "  teahouse-gateway --config teahouse.yaml\n  teahouse-gateway --config teahouse.yaml --print-config",
		Args:    process.NoArgs,
		RunE: func(cmd *cobra.Command, _ []string) error {
			process.SetGatewayMemory()
			process.WatchMemory(cmd.Context(), p.Logger())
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
