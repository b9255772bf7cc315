package cli

import (
	"errors"
	"fmt"
	"time"

	"github.com/spf13/cobra"

	"teahouse/pkg/base/value"
	"teahouse/pkg/cluster/link/linkpb"
)

func muteCommand(t *target) *cobra.Command {
	var lasts time.Duration
	cmd := &cobra.Command{
		Use: "mute PLAYER", Short: "Mute a player in chat", Args: cobra.ExactArgs(1),
		Long: `Stops a player from posting in any chat and sending direct messages. The player is told why and can still play.
"unmute" lifts it.`,
		RunE: func(cmd *cobra.Command, args []string) error {
			player, err := t.player(cmd.Context(), args[0])
			if err != nil {
				return err
			}
			if lasts < 0 {
				return errors.New("--for: want a positive duration")
			}
			asked, err := t.open(cmd.Context())
			if err != nil {
				return err
			}
			if err := asked.Mute(cmd.Context(), player, lasts); err != nil {
				return err
			}
			until := "until unmuted"
			if lasts > 0 {
				until = fmt.Sprint("for ", lasts)
			}
			_, err = fmt.Fprintf(cmd.OutOrStdout(), "player %d is muted %s\n", player, until)
			return err
		},
	}
	cmd.Flags().DurationVar(&lasts, "for", 0, "`TIME` until the mute expires, such as 24h (default: never)")
	return cmd
}

func announceCommand(t *target) *cobra.Command {
	var what linkpb.Announcement
	var until string
	cmd := &cobra.Command{
		Use: "announce TEXT", Short: "Send an announcement to all players", Args: cobra.MaximumNArgs(1),
		Long: `Shows a text of at most 200 characters to all connected players and adds it to the news. With --at-login, players who log in later
also see it once. Players see it in their chosen language, or in the other one if only that is given.`,
		Example: `  admin announce "The tea house closes at midnight for an hour." --zh "茶馆午夜休息一小时。" --at-login --until 2027-01-31T00:00:00Z`,
		RunE: func(cmd *cobra.Command, args []string) error {
			if len(args) > 0 {
				what.En = args[0]
			}
			if until != "" {
				end, err := endOf(until, time.Now())
				if err != nil {
					return err
				}
				what.UntilUnixMs = end.UnixMilli()
			}
			asked, err := t.open(cmd.Context())
			if err != nil {
				return err
			}
			id, err := asked.Announce(cmd.Context(), &what)
			if err != nil {
				return err
			}
			_, err = fmt.Fprintf(cmd.OutOrStdout(), "announced as news item %d\n", id)
			return err
		},
	}
	cmd.Flags().StringVar(&what.Zh, "zh", "", "the `TEXT` in Chinese")
	cmd.Flags().BoolVar(&what.AtLogin, "at-login", false, "also show it to players who log in later")
	cmd.Flags().StringVar(&until, "until", "", "`WHEN` it expires: a time such as 2027-01-31T00:00:00Z, or a duration such as 12h (default: never)")
	return cmd
}

// endOf parses an RFC 3339 time in the future, or a duration from now.
func endOf(text string, now time.Time) (time.Time, error) {
	if lasts, err := value.Duration(text); err == nil && lasts > 0 {
		return now.Add(lasts), nil
	}
	end, err := time.Parse(time.RFC3339, text)
	if err != nil || !end.After(now) {
		return end, fmt.Errorf("--until %s: expected a future time such as 2027-01-31T00:00:00Z, or a duration such as 12h or 7d", text)
	}
	return end, nil
}
