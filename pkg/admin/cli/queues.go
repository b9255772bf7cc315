package cli

import (
	"errors"
	"fmt"

	"github.com/spf13/cobra"

	"teahouse/pkg/base/textfile"
)

// maxQueues is the size of the largest queues.json that nodes accept.
const maxQueues = 256 << 10

// queuesCommand shows the cluster's queues, or replaces them.
func queuesCommand(t *target) *cobra.Command {
	var dryRun bool
	cmd := &cobra.Command{
		Use: "queues [set FILE]", Short: "Show or replace the matchmaking queues",
		Long: `Prints the cluster's queues in the format of queues.json. "queues set FILE" replaces all of them, or changes
nothing and names the line with the error. Players waiting for a table that is no longer offered lose their
ticket and are notified. Running tables continue. FILE may be - for standard input.`,
		Args: func(_ *cobra.Command, args []string) error {
			if len(args) == 0 || len(args) == 2 && args[0] == "set" {
				return nil
			}
			return errors.New(`expected no arguments, or "set FILE"`)
		},
		RunE: func(cmd *cobra.Command, args []string) error {
			asked, err := t.open(cmd.Context())
			if err != nil {
				return err
			}
			var file []byte
			var name string
			if len(args) == 2 {
				if file, name, err = readText(cmd, args[1], maxQueues); err != nil {
					return err
				}
				if err := textfile.JSON(name, file, nil, textfile.JSONOptions{}); err != nil {
					return err
				}
			}
			inForce, err := asked.Queues(cmd.Context(), file, dryRun)
			if err != nil && file != nil {
				return fmt.Errorf("%s: %w", name, err)
			}
			if err != nil {
				return err
			}
			_, err = rawOutput(cmd).Write(inForce)
			return err
		},
	}
	dryRunFlag(cmd, &dryRun)
	return cmd
}
