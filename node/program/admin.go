package program

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"

	"github.com/spf13/cobra"

	"teahouse/pkg/admin"
	"teahouse/pkg/admin/cli"
	"teahouse/pkg/admin/operator"
	"teahouse/pkg/cluster/peer"
	"teahouse/registry/connect"
)

// adminCommand returns the admin command. Without --server, it calls the nodes itself, with the operator's certificate in --keys.
func adminCommand(j *joining) *cobra.Command {
	cmd := cli.New(func(ctx context.Context) (admin.Cluster, error) {
		j.cfg.Data = cmp.Or(j.cfg.Data, os.Getenv("TEAHOUSE_DATA"))
		if err := j.loadStored(); err != nil {
			return nil, err
		}
		registry := j.registry()
		var err error
		registry.Credentials, err = peer.Load(j.cfg.Keys.Operator(), nil)
		if errors.Is(err, fs.ErrNotExist) {
			return nil, fmt.Errorf("no cluster specified, and %s has no operator's certificate. On the machine that was started with --init, give its --data and --keys, if it has those flags. "+
				"Elsewhere, give --keys with a copy of its keys and --join, or --server HOST:PORT with a gateway's admin listener (gateway --admin)", j.cfg.Keys)
		}
		if err != nil {
			return nil, fmt.Errorf("%w; renew it with: teahouse-local certificate --dir %s admin/operator", err, j.cfg.Keys)
		}
		transport, err := peer.New(peer.Config{Credentials: registry.Credentials, TimeoutMultiplier: j.cfg.TimeoutMultiplier})
		if err != nil {
			return nil, err
		}
		addresses, err := connect.FollowNodes(ctx, registry)
		return &operator.Links{Transport: transport, Addresses: addresses}, err
	})
	for _, name := range []string{"data", "keys", "join", "registry", "registry-token-file"} {
		cmd.PersistentFlags().AddFlag(j.flags.Lookup(name))
	}
	return cmd
}
