package cli

import (
	"context"
	"errors"
	"fmt"

	"github.com/spf13/cobra"
)

// gatewayCommand restarts the gateway that answers.
func gatewayCommand(t *target) *cobra.Command {
	return &cobra.Command{
		Use: "gateway restart", Short: "Hot-restart a gateway from the binary on its disk",
		Long: `Makes the gateway at --server start the binary now on its disk. The new process inherits the listening sockets and client connections.
Only TLS clients have to reconnect, within the gateway's --drain period. If the new process fails to start, the old one keeps serving
and this command reports the reason.`,
		Args: func(_ *cobra.Command, args []string) error {
			if len(args) == 1 && args[0] == "restart" {
				return nil
			}
			return errors.New(`want "restart"`)
		},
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
