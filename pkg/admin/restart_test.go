package admin

import (
	"context"
	"log/slog"
	"net"
	"net/http"
	"os"
	"path/filepath"
	"testing"
	"testing/synctest"
	"time"

	"teahouse/pkg/cluster/simnet"
)

func TestHotRestartMayTakeTwoMinutes(t *testing.T) {
	tokenFile := filepath.Join(t.TempDir(), "tokens")
	if err := os.WriteFile(tokenFile, []byte(token), 0o600); err != nil {
		t.Fatal(err)
	}
	for takes, want := range map[time.Duration]int{119 * time.Second: 7, 121 * time.Second: 0} {
		synctest.Test(t, func(t *testing.T) {
			network := simnet.New(1)
			gateway, laptop := network.Start("gateway"), network.Start("laptop")
			ln, err := gateway.Listen(gateway.Addr(7000))
			if err != nil {
				t.Fatal(err)
			}
			restart := func(ctx context.Context) (int, error) {
				select {
				case <-time.After(takes):
					return 7, nil
				case <-ctx.Done():
					return 0, ctx.Err()
				}
			}
			s, err := New(t.Context(), Config{Listener: ln, TokenFile: tokenFile, Cluster: new(fake), Restart: restart, Logger: slog.New(slog.DiscardHandler)})
			if err != nil {
				t.Fatal(err)
			}
			done := make(chan error)
			go func() { done <- s.Run(t.Context()) }()
			t.Cleanup(func() { <-done })

			dial := func(ctx context.Context, _, addr string) (net.Conn, error) { return laptop.Dial(ctx, addr) }
			http.DefaultClient.Transport = &http.Transport{DialContext: dial}
			defer func() { http.DefaultClient.Transport = nil }()
			pid, err := Client{Addr: s.Addr(), Token: token}.RestartGateway(t.Context())
			if pid != want || (err == nil) != (want != 0) {
				t.Errorf("a restart of %v: process %d, %v", takes, pid, err)
			}
		})
	}
}
