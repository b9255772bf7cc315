package cli

import (
	"errors"
	"fmt"
	"io"
	"slices"

	"github.com/spf13/cobra"
	"google.golang.org/protobuf/proto"

	"teahouse/pkg/link"
	"teahouse/pkg/link/linkpb"
	"teahouse/pkg/operator"
	"teahouse/pkg/wire/wirepb"
)

func listGatewaysCommand(t *target) *cobra.Command {
	cmd := &cobra.Command{Use: "list", Short: "List the gateways with their clients, limits and states"}
	return showCommand(t, cmd, func(n operator.Nodes) any { return append([]operator.Gateway{}, n.Gateways...) }, printGateways)
}

func printGateways(w io.Writer, n operator.Nodes) {
	if len(n.Gateways) == 0 {
		fmt.Fprintln(w, "no gateway is linked to the coordinator's leader, or that node runs release 0.6.0 or earlier")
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
		case g.Suspended:
			drain = "drain suspended: no other gateway has room"
		case g.Clients > 0:
			drain = "draining"
		}
		fmt.Fprintf(w, "%s\t%s\t%s\n", g.Name, load,
			marks("up", mark{g.Drained, drain}, mark{g.Forced, "forced"}, mark{!g.Reported, "no report"}, mark{g.Refusal != "", inert(g.Refusal)}))
	}
}

// drainCall sends req for the gateway that the command's argument names.
func drainCall(t *target, req *linkpb.DrainGateway, show func(io.Writer, *linkpb.DrainGatewayReply)) func(*cobra.Command, []string) error {
	return runCall(t, link.MethodDrainGateway, func(args []string) (proto.Message, error) {
		req.Gateway = args[0]
		return req, nil
	}, show)
}

func checkGatewayCommand(t *target) *cobra.Command {
	req := &linkpb.DrainGateway{DryRun: true}
	return &cobra.Command{
		Use: "check NAME", Short: "Check whether the other gateways have room for a gateway's clients", Args: cobra.ExactArgs(1),
		Long: `Exits with status 0 if the gateways that take new clients have enough free connections for this gateway's clients.`,
		RunE: drainCall(t, req, func(w io.Writer, r *linkpb.DrainGatewayReply) {
			fmt.Fprintf(w, "%s is safe to drain or stop: it has %d clients, and the other gateways have room for %d\n", req.Gateway, r.Clients, r.Room)
		}),
	}
}

func drainGatewayCommand(t *target) *cobra.Command {
	var wait bool
	req := new(linkpb.DrainGateway)
	drain := drainCall(t, req, func(w io.Writer, r *linkpb.DrainGatewayReply) {
		fmt.Fprintf(w, "%s is draining: it has %d clients, and the other gateways have room for %d\n", req.Gateway, r.Clients, r.Room)
	})
	cmd := &cobra.Command{
		Use: "drain NAME", Short: "Take a gateway out of service while it keeps running", Args: cobra.ExactArgs(1),
		Long: `The gateway refuses new clients and moves its own to the other gateways, up to 500 a second. It stays drained, also across
restarts, until "admin gateway undrain". The drain is refused if the others lack room, and is suspended while none has any.`,
		RunE: func(cmd *cobra.Command, args []string) error {
			err := drain(cmd, args)
			if refusal, _ := errors.AsType[operator.Refusal](err); refusal.Code == wirepb.Code_UNAVAILABLE && !req.Force {
				return fmt.Errorf("%w; --force drains it anyway", err)
			}
			if err != nil || !wait {
				return err
			}
			asked, err := t.open(cmd.Context())
			if err != nil {
				return err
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
	case g.Suspended:
		return "no other gateway has room", nil
	case g.Clients > 0:
		return fmt.Sprintf("%s has %d clients", name, g.Clients), nil
	case !g.Confirmed:
		return name + " has yet to confirm the drain", nil
	}
	return "", nil
}

func undrainGatewayCommand(t *target) *cobra.Command {
	req := &linkpb.DrainGateway{Undo: true}
	return &cobra.Command{
		Use: "undrain NAME", Short: "Put a drained gateway back in service", Args: cobra.ExactArgs(1),
		Long: `The gateway takes new clients again. Clients that have moved stay where they are.`,
		RunE: drainCall(t, req, func(w io.Writer, _ *linkpb.DrainGatewayReply) { fmt.Fprintf(w, "%s is not drained now\n", req.Gateway) }),
	}
}
