package cli

import (
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"google.golang.org/protobuf/proto"

	"teahouse/pkg/admin"
	"teahouse/pkg/admin/operator"
	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/peer"
	"teahouse/pkg/wire/wirepb"
)

func listGatewaysCommand(t *target) *cobra.Command {
	cmd := &cobra.Command{Use: "list", Short: "List the gateways with their clients, limits and states"}
	cmd.PostRun = func(cmd *cobra.Command, _ []string) { hintAtRebalance(cmd, t) }
	return showCommand(t, cmd, func(n operator.Nodes) any { return append([]operator.Gateway{}, n.Gateways...) }, printGateways)
}

func printGateways(w io.Writer, n operator.Nodes) {
	if len(n.Gateways) == 0 {
		fmt.Fprintln(w, "no gateway is linked to the coordinator's leader")
		return
	}
	fmt.Fprintln(w, "gateway\tclients\tlimit\tstate")
	for _, g := range n.Gateways {
		load := "-\t-"
		if g.Reported {
			load = fmt.Sprintf("%d\t%d", g.Clients, g.Limit)
		}
		drain := "drained"
		switch {
		case g.Stranded:
			drain = "drain suspended: its clients arrive at no other gateway"
		case g.Suspended:
			drain = "drain suspended: no other gateway has room"
		case g.Clients > 0:
			drain = "draining"
		}
		fmt.Fprintf(w, "%s\t%s\t%s\n", g.Name, load,
			marks("up", mark{g.Drained, drain}, mark{g.Forced, "forced"}, mark{!g.Reported && !g.Lost, "no report"},
				mark{gatewayTrouble(g) != "", gatewayTrouble(g)}, mark{g.Refusal != "", inert(g.Refusal)},
				mark{g.Signals > 0, fmt.Sprintf("%d signals/s", g.Signals)}))
	}
}

// gatewayTrouble says what is wrong with a gateway, or returns "".
func gatewayTrouble(g operator.Gateway) string {
	if !g.Lost {
		return inert(g.Problems)
	}
	last := strings.TrimSuffix(clientCount(g.LastClients)+"; "+inert(g.Problems), "; ")
	return "lost: the coordinator's leader does not hear it; its last report: " + last
}

// drainCall sends req for the gateway that the command's argument names.
func drainCall(t *target, req *linkpb.DrainGateway, show func(io.Writer, *linkpb.DrainGatewayReply)) func(*cobra.Command, []string) error {
	return runCall(t, link.MethodDrainGateway, func(args []string) (proto.Message, error) {
		req.Gateway = args[0]
		return req, nil
	}, show)
}

func checkGatewayCommand(t *target) *cobra.Command {
	req, room := &linkpb.DrainGateway{DryRun: true}, new(linkpb.DrainGatewayReply)
	checkRoom := drainCall(t, req, func(_ io.Writer, r *linkpb.DrainGatewayReply) { room = r })
	return &cobra.Command{
		Use: "check NAME", Short: "Check whether the other gateways have room for a gateway's clients", Args: oneGateway,
		Long: `Exits with status 0 if the gateways that take new clients have enough free connections for this gateway's clients,
and it could link to the nodes again after a restart.`,
		RunE: func(cmd *cobra.Command, args []string) error {
			if err := checkRoom(cmd, args); err != nil {
				return err
			}
			asked, err := t.open(cmd.Context())
			if err != nil {
				return err
			}
			check, err := asked.Check(cmd.Context(), peer.RoleGateway+"/"+req.Gateway)
			if err != nil {
				return err
			}
			if len(check.Stops) > 0 {
				return unsafeToStop(req.Gateway, check)
			}
			_, err = fmt.Fprintf(cmd.OutOrStdout(), "%s is safe to drain or stop: it has %s, and the other gateways have room for %d\n", req.Gateway, clientCount(room.Clients), room.Room)
			return err
		},
	}
}

func drainGatewayCommand(t *target) *cobra.Command {
	var wait bool
	req := new(linkpb.DrainGateway)
	drain := drainCall(t, req, func(w io.Writer, r *linkpb.DrainGatewayReply) {
		fmt.Fprintf(w, "%s is draining: it has %s, and the other gateways have room for %d\n", req.Gateway, clientCount(r.Clients), r.Room)
	})
	cmd := &cobra.Command{
		Use: "drain NAME", Short: "Take a gateway out of service while it keeps running", Args: oneGateway,
		Long: `The gateway refuses new clients and moves its own to the other gateways, up to 500 a second. It stays drained, also across
restarts, until "admin gateway undrain". The drain is refused if the others lack room, and is suspended while none has any.
It is also suspended, and --wait fails, if the clients that it refuses arrive at no other gateway.`,
		RunE: func(cmd *cobra.Command, args []string) error {
			err := drain(cmd, args)
			if refusal, _ := errors.AsType[operator.Refusal](err); refusal.Code == wirepb.Code_UNAVAILABLE && !req.Force {
				return fmt.Errorf("%w; --force drains it anyway", err)
			}
			if err != nil {
				return err
			}
			asked, err := t.open(cmd.Context())
			if err != nil {
				return err
			}
			if req.Force {
				fmt.Fprint(cmd.ErrOrStderr(), outageHint(cmd.Context(), asked))
			}
			if !wait {
				return nil
			}
			if _, err := await(cmd, asked, func(n operator.Nodes) (string, error) { return drainProgress(n, req.Gateway) }); err != nil {
				return err
			}
			_, err = fmt.Fprintf(cmd.OutOrStdout(), "%s is drained\n", req.Gateway)
			return err
		},
	}
	cmd.Flags().BoolVar(&req.Force, "force", false, "drain the gateway, and keep it drained, even if its clients have nowhere to go")
	cmd.Flags().BoolVar(&wait, "wait", false, "wait until the gateway has no clients; progress goes to standard error")
	return cmd
}

// drainProgress says what a drain waits for; "" = it is complete.
func drainProgress(n operator.Nodes, name string) (string, error) {
	i := slices.IndexFunc(n.Gateways, func(g operator.Gateway) bool { return g.Name == name && g.Drained })
	if i < 0 {
		return "", fmt.Errorf("the drain of %s was cancelled", name)
	}
	switch g := n.Gateways[i]; {
	case !g.Reported:
		return name + " does not report its load", nil
	case g.Stranded:
		return "", fmt.Errorf("the drain of %[1]s is suspended, because the clients that it refuses arrive at no other gateway; check that clients "+
			"reach another gateway, and that the load balancer checks /acceptz. The drain continues once another gateway admits a client. "+
			"To try again sooner, undrain %[1]s, wait two seconds, and drain it again", name)
	case g.Suspended:
		return "suspended: no other gateway is in service and has room", nil
	case g.Clients > 0:
		return fmt.Sprintf("%s has %s", name, clientCount(g.Clients)), nil
	case !g.Confirmed:
		return name + " has yet to confirm the drain", nil
	}
	return "", nil
}

func undrainGatewayCommand(t *target) *cobra.Command {
	req := &linkpb.DrainGateway{Undo: true}
	return &cobra.Command{
		Use: "undrain NAME", Short: "Put a drained gateway back in service", Args: oneGateway,
		Long: `The gateway takes new clients again. Clients that have moved stay where they are.`,
		RunE: func(cmd *cobra.Command, args []string) error {
			asked, err := t.open(cmd.Context())
			if err != nil {
				return err
			}
			before, err := asked.Nodes(cmd.Context(), nil)
			if err != nil {
				return err
			}
			result := "is not drained now"
			if slices.ContainsFunc(before.Gateways, func(g operator.Gateway) bool { return g.Name == args[0] && !g.Drained }) {
				result = "is not drained; nothing changed"
			}
			undrain := drainCall(t, req, func(w io.Writer, _ *linkpb.DrainGatewayReply) { fmt.Fprintln(w, req.Gateway, result) })
			return undrain(cmd, args)
		},
	}
}

// outageHint returns a line if drains leave no gateway for new clients. It returns "" if that is unknown, as with a moderator's token.
func outageHint(ctx context.Context, cluster admin.Cluster) string {
	n, err := cluster.Nodes(ctx, nil)
	if err != nil {
		return ""
	}
	drained := func(g operator.Gateway) bool {
		inEffect := g.Forced || !g.Suspended
		return g.Drained && inEffect
	}
	mayAccept := func(g operator.Gateway) bool { return !drained(g) && !g.Lost && g.Refusal == "" }
	if !slices.ContainsFunc(n.Gateways, drained) || slices.ContainsFunc(n.Gateways, mayAccept) {
		return ""
	}
	return "hint: no client can connect now: every gateway is drained or refuses new clients; see admin gateway list and admin gateway undrain\n"
}

func oneGateway(_ *cobra.Command, args []string) error {
	if len(args) != 1 {
		return errors.New("want the name of one gateway; admin gateway list shows the names")
	}
	return nil
}

func clientCount(n uint32) string {
	if n == 1 {
		return "1 client"
	}
	return fmt.Sprintf("%d clients", n)
}
