package admin

import (
	"context"
	"net/http"

	"teahouse/pkg/admin/health"
)

// HealthChecker is a Cluster that can say what is wrong with it. operator.Links and Client implement it.
type HealthChecker interface {
	Health(ctx context.Context) (health.Result, error)
}

// Health is as in operator.Links.
func (c Client) Health(ctx context.Context) (out health.Result, err error) {
	err = c.do(ctx, http.MethodGet, "health", nil, &out)
	return out, err
}
