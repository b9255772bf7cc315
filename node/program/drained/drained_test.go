package drained

import (
	"context"
	"io"
	"log/slog"
	"net"
	"net/http"
	"strings"
	"testing"

	"teahouse/pkg/process/status"
)

func TestIdleIsLiveAndNotReady(t *testing.T) {
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	ctx, stop := context.WithCancel(t.Context())
	defer stop()
	ended := make(chan error, 1)
	go func() {
		ended <- Idle(ctx, status.Config{Listen: listener.Addr().String(), Listener: listener}, slog.New(slog.DiscardHandler))
	}()
	for _, c := range []struct {
		path, text string
		code       int
	}{
		{"/livez", "live", http.StatusOK},
		{"/readyz", "drained: ", http.StatusServiceUnavailable},
		{"/status", `"drained":true`, http.StatusOK},
		{"/metrics", "teahouse_drained 1", http.StatusOK},
	} {
		resp, err := http.Get("http://" + listener.Addr().String() + c.path)
		if err != nil {
			t.Fatal(err)
		}
		body, err := io.ReadAll(resp.Body)
		resp.Body.Close()
		if err != nil || resp.StatusCode != c.code || !strings.Contains(string(body), c.text) {
			t.Errorf("%s: %s, %v\n%s", c.path, resp.Status, err, body)
		}
	}
	stop()
	if err := <-ended; err != nil {
		t.Errorf("after a shutdown: %v", err)
	}
}
