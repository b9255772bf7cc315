package cli

import (
	"errors"
	"fmt"
	"strings"

	"github.com/spf13/cobra"

	"teahouse/pkg/admin/operator"
)

// checkCommand checks whether a node or gateway is safe to stop, for scripts that stop machines one at a time.
func checkCommand(t *target) *cobra.Command {
	var asJSON bool
	cmd := &cobra.Command{
		Use: "check NAME", Short: "Check whether a node or gateway can be stopped without an outage", Args: cobra.ExactArgs(1),
		Long: `Exits with status 0 if every group on the node could continue immediately without it, using the data the other replicas have now.
It also requires that the process and its peers could link again, as they cannot with an expired certificate,
and that no quorum would need a node that keeps being paused, unless this node is paused too.
Otherwise lists what would stall. The answer applies to one node at this moment: check again before stopping the next.
A node that the cluster needs for its zone passes too, but is called safe only to restart.
If NAME is a gateway and no node, this is "admin gateway check".`,
		Example: "  until admin check node-2; do sleep 1; done",
		RunE: func(cmd *cobra.Command, args []string) error {
			asked, err := t.open(cmd.Context())
			if err != nil {
				return err
			}
			check, err := asked.Check(cmd.Context(), args[0])
			if err != nil {
				return err
			}
			if asJSON {
				err = writeJSON(cmd.OutOrStdout(), check)
			} else if len(check.Stops) == 0 {
				_, err = fmt.Fprintln(cmd.OutOrStdout(), args[0], "is", safety(check))
			}
			if err == nil && len(check.Stops) > 0 {
				err = unsafeToStop(args[0], check)
			}
			return err
		},
	}
	jsonFlag(cmd, &asJSON)
	return cmd
}

// safety describes the result of a check that has found nothing that would stall.
func safety(check operator.Check) string {
	switch {
	case check.Gateway:
		return "safe to stop: the other gateways have room for its clients"
	case check.ZoneRisk != "":
		return "safe to restart, but not to remove: " + inert(check.ZoneRisk)
	}
	return "safe to stop: the other nodes can take over immediately"
}

func unsafeToStop(name string, check operator.Check) error {
	return errors.New(name + " is not safe to stop now: " + strings.Join(check.Stops, "; "))
}
