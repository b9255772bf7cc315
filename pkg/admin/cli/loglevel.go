package cli

import (
	"errors"
	"fmt"
	"io"
	"slices"
	"time"

	"github.com/spf13/cobra"

	"teahouse/pkg/admin/operator"
)

func logLevelCommand(t *target) *cobra.Command {
	var lasts time.Duration
	var asJSON bool
	cmd := &cobra.Command{
		Use: "log-level [LEVEL [PROCESS…]]", Short: "Show or temporarily change log levels",
		Long: `Shows the log level (debug, info, warn or error) of the nodes and of the gateway at --server. With LEVEL, sets it for all of them
or for the named processes. After --for, each process returns to its configured level.`,
		Example: "  admin log-level debug node-2 --for 5m",
		RunE: func(cmd *cobra.Command, args []string) error {
			w := operator.Verbosity{}
			if len(args) > 0 {
				w = operator.Verbosity{Level: args[0], Lasts: lasts, Processes: args[1:]}
			}
			if lasts < 0 {
				return errors.New("--for: want a positive duration, or 0 to keep the level until the processes exit")
			}
			asked, err := t.open(cmd.Context())
			if err != nil {
				return err
			}
			all, err := asked.LogLevels(cmd.Context(), w)
			if err != nil {
				return err
			}
			if asJSON {
				err = writeJSON(cmd.OutOrStdout(), all)
			} else {
				err = columns(cmd, func(w io.Writer) { printLogLevels(w, all) })
			}
			failed := slices.DeleteFunc(all, func(l operator.LogLevel) bool { return l.Failed == "" })
			if len(failed) > 0 && len(w.Processes) == 0 {
				nodes, _ := asked.Nodes(cmd.Context(), nil) // if this fails, no node is excused as dead below
				failed = slices.DeleteFunc(failed, func(l operator.LogLevel) bool { return deadAndEmpty(nodes, l.Process) })
			}
			if len(failed) > 0 && err == nil {
				err = errors.New("some processes did not respond")
			}
			return err
		},
	}
	cmd.Flags().DurationVar(&lasts, "for", 10*time.Minute, "how long the level applies; 0 = until the processes exit")
	jsonFlag(cmd, &asJSON)
	return cmd
}

// deadAndEmpty reports whether a member is unreachable and hosts no replica.
func deadAndEmpty(nodes operator.Nodes, name string) bool {
	node, member := nodes.Find(name)
	return member && node.Silent && !node.Votes && node.Keeps == 0
}

func printLogLevels(w io.Writer, all []operator.LogLevel) {
	for _, l := range all {
		text := l.Level
		switch {
		case l.Failed != "":
			text = l.Failed
		case l.LeftMS > 0:
			text += fmt.Sprintf(", for %v", (time.Duration(l.LeftMS) * time.Millisecond).Round(time.Second))
		}
		fmt.Fprintf(w, "%s\t%s\n", l.Process, text)
	}
}
