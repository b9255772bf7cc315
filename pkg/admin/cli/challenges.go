package cli

import (
	"errors"
	"fmt"
	"io"
	"strings"

	"github.com/spf13/cobra"
	"google.golang.org/protobuf/proto"

	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/link/linkpb"
)

func challengesCommand(t *target) *cobra.Command {
	var filter linkpb.ChallengeFilter
	request := func(args []string) (_ proto.Message, err error) {
		if len(args) > 0 {
			filter.Id, err = listedNumber(args[0], "challenges")
		}
		return &filter, err
	}
	cmd := calling(t, &cobra.Command{
		Use: "challenges", Short: "List and withdraw waiting challenges", Args: cobra.NoArgs,
		Long: "Lists the newest 100 challenges that wait, and the networks that have sent the most.\n" +
			"The row \"trusted\" counts addresses that have no limits; select their challenges by ID or with --from.",
	}, link.MethodChallenges, request, printChallenges)
	cmd.PersistentFlags().Uint64Var(&filter.Challenger, "from", 0, "only those that the player with this `ID` has sent")
	cmd.PersistentFlags().Uint64Var(&filter.Network, "network", 0, "only those from the network with this `NUMBER` in the list")
	cmd.AddCommand(withdrawCommand(t, &filter, request))
	return cmd
}

func withdrawCommand(t *target, filter *linkpb.ChallengeFilter, request func([]string) (proto.Message, error)) *cobra.Command {
	var dryRun bool
	cmd := &cobra.Command{
		Use: "withdraw [ID]", Short: "Withdraw a challenge, or all of a player or a network", Args: cobra.MaximumNArgs(1),
		RunE: func(cmd *cobra.Command, args []string) error {
			switch {
			case len(args) == 0 && filter.Challenger == 0 && filter.Network == 0:
				return errors.New("name a challenge, or use --from or --network")
			case dryRun:
				return runCall(t, link.MethodChallenges, request, func(w io.Writer, r *linkpb.ChallengesReply) {
					fmt.Fprintf(w, "dry run: %d would be withdrawn\n", r.Total)
					printChallenges(w, r)
				})(cmd, args)
			}
			return runCall(t, link.MethodWithdrawChallenges, request, func(w io.Writer, r *linkpb.WithdrawChallengesReply) {
				fmt.Fprintf(w, "challenges withdrawn: %d\n", r.Withdrawn)
			})(cmd, args)
		},
	}
	jsonFlag(cmd, new(bool))
	cmd.Flags().BoolVar(&dryRun, "dry-run", false, "only list the challenges that would be withdrawn")
	return cmd
}

func printChallenges(w io.Writer, r *linkpb.ChallengesReply) {
	if r.Total == 0 {
		fmt.Fprintln(w, "no challenges")
		return
	}
	fmt.Fprintln(w, "ID\tEXPIRES\tGAME\tCHALLENGER\tOPPONENTS")
	for _, c := range r.Challenges {
		var players []string
		for _, seat := range c.Seats {
			label := "(link)"
			if seat.Player != 0 {
				label = playerLabel(seat.Player, seat.Name)
			}
			players = append(players, label)
		}
		fmt.Fprintf(w, "%d\t%s\t%s\t%s\t%s\n", c.Id, dated(c.ExpiresUnixMs), inert(c.Play.GetGame()), players[0], strings.Join(players[1:], ", "))
	}
	fmt.Fprintf(w, "%d of %d shown\n\nNETWORK\tCHALLENGES\n", len(r.Challenges), r.Total)
	for _, n := range r.Networks {
		name := "trusted"
		if n.Network != 0 {
			name = fmt.Sprint(n.Network)
		}
		fmt.Fprintf(w, "%s\t%d\n", name, n.Challenges)
	}
}
