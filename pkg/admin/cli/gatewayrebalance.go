package cli

import (
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"time"

	"github.com/spf13/cobra"

	"teahouse/pkg/admin"
	"teahouse/pkg/admin/operator"
	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/process"
)

const (
	// roundTimeout limits the wait for one round of rebalancing. The coordinator's leader ends a round after five minutes.
	roundTimeout = 6 * time.Minute
	// detourRounds is how many rounds may gain little among three or more gateways. A client with a list of addresses moves to the
	// next one, so it may reach the empty gateway only through another.
	detourRounds = 3
	// hintPercent is how far a gateway must be from its share for a hint. Smaller differences arise by chance.
	hintPercent = 25
)

func rebalanceGatewaysCommand(t *target) *cobra.Command {
	var dryRun bool
	cmd := &cobra.Command{
		Use: "rebalance", Short: "Spread the clients evenly over the gateways", Args: process.NoArgs,
		Long: `Each gateway with more than its share asks its surplus to move, as in a drain, starting with the clients that have no table.
It fails /acceptz meanwhile, but refuses no client. The command waits until the gateways are even, and fails if the clients
only come back. If it is interrupted, the current round of moves still ends by itself.`,
		RunE: func(cmd *cobra.Command, _ []string) error {
			cluster, err := t.open(cmd.Context())
			if err != nil {
				return err
			}
			state, err := askRebalance(cmd.Context(), cluster, dryRun)
			if err != nil {
				return err
			}
			result := "nothing to move"
			switch {
			case dryRun && state.Surplus > 0:
				result = "dry run: " + clientCount(state.Surplus) + " would move; nothing was changed"
			case !dryRun && state.Running:
				result = "the gateways are even"
				state, err = followRebalance(cmd, cluster, state)
			}
			if errors.Is(err, context.Canceled) {
				return errors.New("interrupted; the current round of moves ends by itself, and no other follows")
			}
			if err != nil {
				return err
			}
			return columns(cmd, func(w io.Writer) {
				printShares(w, state.Gateways)
				fmt.Fprintln(w, result)
			})
		},
	}
	cmd.Flags().BoolVar(&dryRun, "dry-run", false, "show each gateway's share, without moving a client")
	return cmd
}

func askRebalance(ctx context.Context, cluster admin.Cluster, dryRun bool) (*linkpb.RebalanceGatewaysReply, error) {
	state := new(linkpb.RebalanceGatewaysReply)
	err := cluster.Ask(ctx, link.MethodRebalanceGateways, &linkpb.RebalanceGateways{DryRun: dryRun}, state)
	return state, err
}

// followRebalance waits for the running round, and starts another while each removes at least a quarter of the surplus. One round may
// not be enough, because the load balancer decides where a client arrives.
func followRebalance(cmd *cobra.Command, cluster admin.Cluster, state *linkpb.RebalanceGatewaysReply) (*linkpb.RebalanceGatewaysReply, error) {
	detours := 0
	if len(state.Gateways) > 2 {
		detours = detourRounds
	}
	for state.Running {
		after, err := awaitRound(cmd, cluster, state.Round)
		switch {
		case err != nil:
			return nil, err
		case after.Failure != "":
			return nil, errors.New("rebalancing has stopped: " + inert(after.Failure))
		case after.Surplus == 0:
			return after, nil
		case 4*after.Surplus <= 3*state.Surplus:
		case detours > 0:
			detours--
		default:
			return nil, fmt.Errorf("rebalancing has stopped: the clients only come back to gateways that have enough, and the surplus is still %d; "+
				"check that clients can reach every gateway, and that the load balancer checks /acceptz", after.Surplus)
		}
		state, err = askRebalance(cmd.Context(), cluster, false)
		if err != nil {
			return nil, err
		}
	}
	return state, nil
}

func awaitRound(cmd *cobra.Command, cluster admin.Cluster, round uint64) (state *linkpb.RebalanceGatewaysReply, err error) {
	ctx, cancel := context.WithTimeout(cmd.Context(), roundTimeout)
	defer cancel()
	say := func(what string) { fmt.Fprintln(cmd.ErrOrStderr(), "…", what) }
	err = operator.Await(ctx, say, func(ctx context.Context) (string, error) {
		state, err = askRebalance(ctx, cluster, true)
		switch {
		case err != nil:
			return "", err
		case state.Round != round:
			return "", errors.New("rebalancing has stopped: the coordinator's leader has changed, or another command has taken over")
		case !state.Running:
			return "", nil
		case state.Surplus == 0:
			return "waiting for the last clients", nil
		}
		return clientCount(state.Surplus) + " to move", nil
	})
	return state, err
}

func printShares(w io.Writer, gateways []*linkpb.GatewayShare) {
	fmt.Fprintln(w, "gateway\tclients\tshare")
	for _, g := range gateways {
		if g.Excluded != "" {
			fmt.Fprintf(w, "%s\t-\tnone: %s\n", g.Gateway, inert(g.Excluded))
		} else {
			fmt.Fprintf(w, "%s\t%d\t%d\n", g.Gateway, g.Clients, g.Share)
		}
	}
}

// hintAtRebalance prints a line if the gateways are clearly uneven. It prints none if that is unknown.
func hintAtRebalance(cmd *cobra.Command, t *target) {
	if asJSON, _ := cmd.Flags().GetBool("json"); asJSON {
		return
	}
	cluster, err := t.open(cmd.Context())
	if err != nil {
		return
	}
	state, err := askRebalance(cmd.Context(), cluster, true)
	farOff := func(g *linkpb.GatewayShare) bool {
		return g.Excluded == "" && 100*(max(g.Clients, g.Share)-min(g.Clients, g.Share)) > hintPercent*g.Share
	}
	switch {
	case err != nil:
	case state.Running:
		fmt.Fprintln(cmd.ErrOrStderr(), "hint: admin gateway rebalance is moving clients")
	case state.Surplus > 0 && slices.ContainsFunc(state.Gateways, farOff):
		fmt.Fprintf(cmd.ErrOrStderr(), "hint: the gateways are uneven; unless one is a standby, run admin gateway rebalance to move %s\n", clientCount(state.Surplus))
	}
}
