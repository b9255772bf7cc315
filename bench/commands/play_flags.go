package commands

import (
	"os"
	"path/filepath"

	"github.com/spf13/cobra"

	"teahouse/bench/load/swarm"
	"teahouse/bench/report"
)

// playFlags adds the flags that choose what simulated players play. binaryUse is appended to the help of --binary.
func playFlags(cmd *cobra.Command, queue, mode, binary *string, binaryUse string) {
	flags := cmd.Flags()
	flags.StringVar(queue, "queue", "bench", "queue to join")
	flags.StringVar(mode, "mode", "", "mode to play, such as xuezhan, xueliu, gomoku or your own game's (default: the queue's first)")
	flags.StringVar(binary, "binary", "", "node binary `FILE` with your own game, whose rules choose moves and replay hands"+binaryUse)
}

// playerFlag adds --player.
func playerFlag(cmd *cobra.Command, command *string) {
	cmd.Flags().StringVar(command, "player", "", "`COMMAND` of a script that decides what the players do, such as \"node player.js\" (default: a listed move, or else that of the game's bot)")
}

// needingScript returns the figures that a run with this --player cannot measure.
func needingScript(command string) string {
	if command == "" {
		return report.SignalFigures
	}
	return ""
}

// Suffixes for the help text of --binary.
const (
	runningBinary = " (default: from the state file)"
	startedBinary = "; a cluster that this command starts runs it"
)

// queuesFlag adds --queues to a command that starts its own cluster.
func queuesFlag(cmd *cobra.Command, file *string) {
	cmd.Flags().StringVar(file, "queues", "", "queues.json `FILE` for a cluster that this command starts (default: the standard queues)")
}

// clusterBinary returns the executable for a cluster that a command starts.
func clusterBinary(play swarm.Play) (string, error) {
	if play.Binary == "" {
		return os.Executable()
	}
	return filepath.Abs(play.Binary)
}
