package commands

import (
	"errors"

	"github.com/spf13/cobra"

	"teahouse/bench/load/live"
	"teahouse/pkg/process"
)

var errInterrupted = errors.New("interrupted, so any result covers only a part of the run; for a verdict, let the command run to its end")

// openEndedKey is the annotation that openEnded sets.
const openEndedKey = "open-ended"

// openEnded marks a command that has no end of its own, so that Ctrl-C does not cut it short.
func openEnded(cmd *cobra.Command) *cobra.Command {
	if cmd.Annotations == nil {
		cmd.Annotations = make(map[string]string)
	}
	cmd.Annotations[openEndedKey] = "true"
	return cmd
}

// interrupted reports whether a signal, or Ctrl-C in the live view, has cut the command short.
func interrupted(cmd *cobra.Command) bool {
	asked := cmd.Context().Err() != nil || live.Interrupted()
	return asked && cmd.Annotations[openEndedKey] == ""
}

// failIfInterrupted keeps an interrupted command from passing. If the command has found nothing wrong until then, the exit status is
// process.Interrupted. A script that stops a swarm on purpose can tell that from a violation.
func failIfInterrupted(p *process.Process, cmd *cobra.Command) {
	run := cmd.RunE
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		err := run(cmd, args)
		if !interrupted(cmd) || errors.Is(err, errInterrupted) {
			return err
		}
		if err == nil {
			p.Exit(process.Interrupted, errInterrupted)
		}
		return errors.Join(errInterrupted, err)
	}
}
