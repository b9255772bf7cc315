package cli

import (
	"errors"
	"fmt"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"teahouse/pkg/cluster/link/linkpb"
)

// playerCommands returns the commands ban, kick, unban, unmute and reset.
func playerCommands(t *target) (all []*cobra.Command) {
	all = append(all, banCommand(t))
	for _, c := range []struct {
		what              linkpb.Ban_What
		short, long, says string
	}{
		{linkpb.Ban_KICK, "Revoke all of a player's logins without locking the account", `Revokes all of a player's logins. An account can log in again. A guest cannot, so consider "ban --for" instead.`,
			"player %d is logged out everywhere\n"},
		{linkpb.Ban_UNBAN, "Lift a player's ban", "", "player %d may log in\n"},
		{linkpb.Ban_UNMUTE, "Allow a muted player to chat again", "", "player %d may chat\n"},
		{linkpb.Ban_RESET, "Create a recovery code for a player who has lost their password", `Creates and prints a single-use recovery code, valid for one day. The player enters it with the account name under "Forgotten the password?"
on the login screen. The code gives full access to the account, so verify the player's identity first.`, "single-use recovery code for player %d: %s\n"},
	} {
		name := strings.ToLower(c.what.String())
		all = append(all, &cobra.Command{
			Use: name + " PLAYER", Short: c.short, Long: c.long, Args: cobra.ExactArgs(1),
			RunE: func(cmd *cobra.Command, args []string) error {
				player, err := t.player(cmd.Context(), args[0])
				if err != nil {
					return err
				}
				asked, err := t.open(cmd.Context())
				if err != nil {
					return err
				}
				code, err := asked.Ban(cmd.Context(), player, c.what)
				if err != nil {
					return err
				}
				about := []any{player}
				if code != "" {
					about = append(about, code)
				}
				_, err = fmt.Fprintf(cmd.OutOrStdout(), c.says, about...)
				return err
			},
		})
	}
	return all
}

func banCommand(t *target) *cobra.Command {
	var lasts time.Duration
	cmd := &cobra.Command{
		Use: "ban PLAYER", Short: "Ban a player and take down their public content", Args: cobra.ExactArgs(1),
		Long: `Logs a guest or an account out, deletes its public messages and takes it off the leaderboards. Sessions close within a second, or as
soon as their gateway reaches the cluster again, and auto-play takes over the seat. The player is told when the ban ends.
Correspondence matches are resigned, except those in which the ban ends before the player's deadline.`,
		RunE: func(cmd *cobra.Command, args []string) error {
			if cmd.Flags().Changed("for") && lasts <= 0 {
				return errors.New("--for: want a positive duration")
			}
			player, err := t.player(cmd.Context(), args[0])
			if err != nil {
				return err
			}
			cluster, err := t.open(cmd.Context())
			if err != nil {
				return err
			}
			resigned, kept, err := cluster.BanFor(cmd.Context(), player, lasts)
			if err != nil {
				return err
			}
			length, matches := "", ""
			if lasts != 0 {
				length = fmt.Sprint(" for ", lasts)
			}
			if resigned+kept > 0 {
				matches = fmt.Sprintf("the ban resigns %d of %d correspondence matches\n", resigned, resigned+kept)
			}
			_, err = fmt.Fprintf(cmd.OutOrStdout(), "player %d is banned%s and logged out everywhere\n%s", player, length, matches)
			return err
		},
	}
	cmd.Flags().DurationVar(&lasts, "for", 0, "`TIME` until the ban expires, such as 24h (default: never)")
	return cmd
}

// whyCommand shows a player's ticket or table.
func whyCommand(t *target) *cobra.Command {
	var asJSON bool
	cmd := &cobra.Command{
		Use: "why PLAYER", Short: "Show a player's ticket or table, and recent disconnects", Args: cobra.ExactArgs(1),
		Long: `Shows a player's current state: the queue and what the ticket is waiting for, or the table, the node that runs it
and the player's gateway. Then it lists the player's open connection and last disconnects, with their close reasons,
from the memory of all gateways. It names any gateway that did not answer.`,
		RunE: func(cmd *cobra.Command, args []string) error {
			player, err := t.player(cmd.Context(), args[0])
			if err != nil {
				return err
			}
			asked, err := t.open(cmd.Context())
			if err != nil {
				return err
			}
			w, err := asked.Why(cmd.Context(), player)
			if err != nil {
				return err
			}
			if asJSON {
				return writeJSON(cmd.OutOrStdout(), w)
			}
			details := connectionsText(w.Connections) + outageHint(cmd.Context(), asked)
			_, err = fmt.Fprintf(cmd.OutOrStdout(), "%s %s\n%s", playerLabel(uint64(w.Player), w.Name), w.Says, details)
			return err
		},
	}
	jsonFlag(cmd, &asJSON)
	return cmd
}
