// Package drained keeps the process of a drained node running, for supervisors that restart whatever exits. Only node/program
// imports it.
package drained

import (
	"context"
	"log/slog"

	"teahouse/pkg/process/status"
)

const reason = "drained: this node has left the cluster; remove it, or start it with an empty data directory to add it again"

// Idle answers as live but not ready at the node's status address, until ctx ends.
func Idle(ctx context.Context, cfg status.Config, log *slog.Logger) error {
	cfg.Logger = log
	page, err := status.Open(ctx, cfg)
	if err != nil {
		return err
	}
	log.Info("the node is idle", "reason", reason)
	if page == nil {
		<-ctx.Done()
		return nil
	}
	return page.Serve(ctx, status.Source{
		Status:  func() any { return report{Drained: true} },
		Missing: func() []string { return []string{reason} },
	})
}

type report struct {
	Drained bool `json:"drained"`
}
