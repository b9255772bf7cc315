package main

import (
	"context"

	"teahouse/deploy/cluster"
	"teahouse/pkg/admin"
	"teahouse/pkg/admin/operator"
	"teahouse/pkg/cluster/link/linkpb"
)

// own connects the admin commands to the cluster of a state file.
func own(state *string) func(context.Context) (admin.Cluster, error) {
	return func(ctx context.Context) (admin.Cluster, error) {
		client, err := cluster.Open(*state)
		if err != nil {
			return nil, err
		}
		now, err := client.State(ctx)
		if err != nil {
			return nil, err
		}
		links, err := now.Operator()
		return ownCluster{links, client}, err
	}
}

// ownCluster is operator.Links, but a drain also cleans up the node's process and data.
type ownCluster struct {
	*operator.Links
	client *cluster.Client
}

func (c ownCluster) Nodes(ctx context.Context, change *linkpb.Nodes) (operator.Nodes, error) {
	if change.GetDrain() != "" {
		return c.client.Drain(ctx, change)
	}
	return c.Links.Nodes(ctx, change)
}
