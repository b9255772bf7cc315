package cli

import (
	"fmt"
	"strings"

	"github.com/spf13/cobra"
	"google.golang.org/protobuf/encoding/protojson"

	"teahouse/pkg/cluster/link"
)

// rpcCommand calls any published method, so that a new one needs no command of its own.
func rpcCommand(t *target) *cobra.Command {
	var names []string
	for _, m := range link.Methods() {
		if m.Request != nil {
			names = append(names, strings.TrimPrefix(m.Name, "cluster."))
		}
	}
	return &cobra.Command{
		Use: "rpc METHOD [JSON]", Short: "Call an admin method with a JSON request", Args: cobra.RangeArgs(1, 2),
		Long: "Calls an admin method and prints the reply as JSON. The methods are: " + strings.Join(names, ", ") + ".",
		RunE: func(cmd *cobra.Command, args []string) error {
			m, _ := link.LookupMethod("cluster." + args[0])
			if m.Request == nil {
				return fmt.Errorf("unknown method %q: want one of %s", args[0], strings.Join(names, ", "))
			}
			req, reply := m.Request.ProtoReflect().New().Interface(), m.Reply.ProtoReflect().New().Interface()
			if len(args) == 2 {
				if err := protojson.Unmarshal([]byte(args[1]), req); err != nil {
					return err
				}
			}
			cluster, err := t.open(cmd.Context())
			if err != nil {
				return err
			}
			if err := cluster.Ask(cmd.Context(), m.Name, req, reply); err != nil {
				return err
			}
			_, err = fmt.Fprintln(cmd.OutOrStdout(), protojson.MarshalOptions{Multiline: true, UseProtoNames: true, EmitDefaultValues: true}.Format(reply))
			return err
		},
	}
}
