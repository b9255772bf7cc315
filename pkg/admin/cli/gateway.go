package cli

import (
	"context"
	"errors"
	"fmt"

	"github.com/spf13/cobra"

	"teahouse/pkg/process"
)

func gatewayCommand(t *target) *cobra.Command {
	cmd := &cobra.Command{
		Use: "gateway", Short: "List, check, drain, rebalance or hot-restart gateways", Args: process.NoArgs,
		RunE: func(*cobra.Command, []string) error {
			return errors.New("want list, check, drain, undrain, rebalance or restart")
		},
	}
	cmd.AddCommand(listGatewaysCommand(t), checkGatewayCommand(t), drainGatewayCommand(t), undrainGatewayCommand(t), rebalanceGatewaysCommand(t),
		restartGatewayCommand(t))
	return cmd
}

// restartGatewayCommand hot-restarts the gateway at --server.
func restartGatewayCommand(t *target) *cobra.Command {
	return &cobra.Command{
		Use: "restart", Short: "Hot-restart a gateway from the binary on its disk",
		Long: `Makes the gateway at --server start the binary now on its disk. The new process inherits the listening sockets and client connections.
Only TLS clients have to reconnect, within the gateway's --drain period. If the new process fails to start, the old one keeps serving
and this command reports the reason.`,
		Args: process.NoArgs,
		RunE: func(cmd *cobra.Command, _ []string) error {
			asked, err := t.open(cmd.Context())
			if err != nil {
				return err
			}
			gateway, ok := asked.(interface {
				RestartGateway(context.Context) (pid int, err error)
			})
			if !ok {
				return errors.New("no gateway specified: set --server HOST:PORT to its admin listener (gateway --admin)")
			}
			pid, err := gateway.RestartGateway(cmd.Context())
			if err != nil {
				return err
			}
			_, err = fmt.Fprintf(cmd.OutOrStdout(), "the gateway restarted as process %d\n", pid)
			return err
		},
	}
}
