package cluster

import (
	"context"
	"errors"
	"log/slog"
	"os"
	"path/filepath"
	"slices"
	"sync"
	"time"

	"teahouse/pkg/process/status"
	"teahouse/registry/embedded"
)

// statusToken returns the token for the cluster's status endpoints, creating it if needed.
func statusToken(dir string) (string, error) {
	file := filepath.Join(dir, statusTokenFile)
	if err := status.MakeToken(file); err != nil && !errors.Is(err, os.ErrExist) {
		return "", err
	}
	return status.LoadToken(file)
}

const statusTokenFile = "status.token"

// page returns the configuration of a child's status endpoint.
func (r roleSpec) page() status.Config {
	return status.Config{Listen: r.at("0"), TokenFile: filepath.Join(r.Data, statusTokenFile)}
}

// Pages returns a client for the status endpoints of the cluster's processes.
func (s State) Pages() status.Client { return status.Client{Token: s.StatusToken} }

// RegistryStatus is what the embedded registry reports at /status.
type RegistryStatus struct {
	Registry string         `json:"registry"` // address
	Process  status.Process `json:"process" metric:"-"`
	Page     status.Stats   `json:"page"`
	embedded.Stats

	CertificateUntil time.Time `json:"certificate_until,omitzero"` // when a CA in its chain expires, or its certificate if that does not renew itself
}

// RunRegistry runs a registry and its status endpoint until ctx is done. ready is called once, with the
// endpoint's address under the key "status" if it has one.
func RunRegistry(ctx context.Context, server *embedded.Server, pages status.Config, logger *slog.Logger, ready func(map[string]string)) error {
	defer server.Close()
	pages.Logger = logger
	page, err := status.Open(ctx, pages)
	if err != nil {
		return err
	}
	addresses := make(map[string]string)
	var showing sync.WaitGroup
	defer showing.Wait()
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	if page != nil {
		addresses["status"] = page.Addr()
		showing.Go(func() {
			if err := page.Serve(ctx, status.Source{Status: func() any {
				own := server.CertificateStatus()
				until := slices.MinFunc([]time.Time{own.Until, own.IssuersUntil}, time.Time.Compare)
				if own.Issued {
					until = own.IssuersUntil
				}
				return RegistryStatus{Registry: server.Addr(), Process: status.Now(), Page: page.Stats(), Stats: server.Stats(), CertificateUntil: until}
			}}); err != nil {
				logger.Warn("the status endpoint stopped", slog.Any("error", err))
			}
		})
	}
	ready(addresses)
	return server.Run(ctx)
}
