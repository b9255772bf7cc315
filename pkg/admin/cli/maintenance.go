package cli

import (
	"errors"
	"fmt"
	"io"
	"time"

	"github.com/spf13/cobra"

	"teahouse/pkg/admin/operator"
	"teahouse/pkg/game"
)

// maintenanceCommand schedules a period in which no new tables start.
func maintenanceCommand(t *target) *cobra.Command {
	var in time.Duration
	var testers []string
	var asJSON bool
	cmd := &cobra.Command{
		Use: "maintenance [on|off]", Short: "Schedule or end maintenance, during which no new tables start",
		Long: `Without an argument, shows whether maintenance is scheduled and how many players are still playing. "on" announces maintenance to all
players; once it starts, only --testers get new tables, and running rounds finish normally. "off" ends or cancels it.
"on" during a scheduled or running maintenance changes only what is given; --testers "" removes the testers.`,
		Args: cobra.MaximumNArgs(1),
		RunE: func(cmd *cobra.Command, args []string) error {
			var p operator.Works
			switch {
			case len(args) == 0:
			case args[0] == "on" && in < 0:
				return errors.New("--in must not be negative")
			case args[0] == "on":
				p.In = &in
			case args[0] == "off":
				p.End = true
			default:
				return errors.New(`want "on", "off" or no argument`)
			}
			if p.In == nil && (cmd.Flags().Changed("in") || cmd.Flags().Changed("testers")) {
				return errors.New(`--in and --testers need "on"`)
			}
			if cmd.Flags().Changed("testers") {
				p.Testers = []game.PlayerID{}
			}
			for _, text := range testers {
				id, err := t.player(cmd.Context(), text)
				if err != nil {
					return err
				}
				p.Testers = append(p.Testers, id)
			}
			asked, err := t.open(cmd.Context())
			if err != nil {
				return err
			}
			if p.In != nil && !cmd.Flags().Changed("in") {
				before, err := asked.Maintenance(cmd.Context(), operator.Works{})
				if err != nil {
					return err
				}
				if before.Begun {
					in = 0
				} else if !before.From.IsZero() {
					in = max(0, time.Until(before.From).Round(time.Second))
				}
			}
			m, err := asked.Maintenance(cmd.Context(), p)
			if err != nil {
				return err
			}
			if asJSON {
				return writeJSON(cmd.OutOrStdout(), m)
			}
			return printMaintenance(cmd.OutOrStdout(), m)
		},
	}
	cmd.Flags().DurationVar(&in, "in", 10*time.Minute, "with on: notice period before maintenance starts")
	cmd.Flags().StringSliceVar(&testers, "testers", nil, "with on: names or IDs (`PLAYER,…`) of players who still get tables")
	jsonFlag(cmd, &asJSON)
	return cmd
}

func printMaintenance(w io.Writer, m operator.Maintenance) (err error) {
	switch {
	case m.From.IsZero():
		_, err = fmt.Fprintln(w, "no maintenance is scheduled")
	case m.Begun:
		_, err = fmt.Fprintf(w, "no new tables since %s, except for %d testers; %d players are still playing\n", m.From.Format(time.DateTime), len(m.Testers), m.Playing)
	default:
		_, err = fmt.Fprintf(w, "no new tables from %s (UTC); %d players are playing and %d tickets are waiting\n", m.From.Format(time.DateTime), m.Playing, m.Waiting)
	}
	return err
}

// placeCommand queues players together on one ticket.
func placeCommand(t *target) *cobra.Command {
	var p operator.Placement
	cmd := &cobra.Command{
		Use: "place PLAYER...", Short: "Queue players together on one ticket", Args: cobra.MinimumNArgs(1),
		Long: `Creates one ticket for the given players and puts them in a room. They sit at the same table, and the queue fills the remaining
seats. Your own backend can do the same with POST /admin/api/v1/place.`,
		RunE: func(cmd *cobra.Command, args []string) error {
			p.Players = []game.PlayerID{}
			for _, text := range args {
				id, err := t.player(cmd.Context(), text)
				if err != nil {
					return err
				}
				p.Players = append(p.Players, id)
			}
			asked, err := t.open(cmd.Context())
			if err != nil {
				return err
			}
			placed, err := asked.Place(cmd.Context(), p)
			if err != nil {
				return err
			}
			_, err = fmt.Fprintf(cmd.OutOrStdout(), "ticket %d, in room %06d\n", placed.Ticket, placed.Room)
			return err
		},
	}
	flags := cmd.Flags()
	flags.StringVar(&p.Queue, "queue", "standard", "queue to join")
	flags.StringVar(&p.Mode, "mode", "", "game mode (default: the queue's first)")
	flags.Uint32Var(&p.Stake, "stake", 0, "stake (default: the queue's first)")
	flags.Uint32Var(&p.Hands, "hands", 0, "hands per round (default: the queue's first)")
	return cmd
}
