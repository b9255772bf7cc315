package edge

import (
	"context"
	"io"
	"log/slog"
	"net/http"
	"strings"
	"testing"

	"teahouse/pkg/admin"
	"teahouse/pkg/cluster/peer"
	"teahouse/pkg/cluster/peer/peertest"
	"teahouse/pkg/process/status"
)

// The admin API has its own address and operator certificate, and is not reachable through the client port.
func TestAdmin(t *testing.T) {
	signer, reg := newSigner(t), newFakeRegistry()
	reg.show(startNode(t, "node-a", 1, signer))
	ready := make(chan map[string]string, 1)
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	dir := t.TempDir()
	var logged strings.Builder
	log := slog.New(slog.NewTextHandler(&logged, nil))
	tokens, err := defaultTokenFile(dir, log)
	if err != nil {
		t.Fatal(err)
	}
	token, err := admin.FirstToken(tokens)
	if err != nil {
		t.Fatal(err)
	}
	if again, err := defaultTokenFile(dir, log); again != tokens || err != nil { // a restart keeps the token
		t.Fatalf("%s, %v", again, err)
	}
	if strings.Count(logged.String(), tokens) != 1 || strings.Contains(logged.String(), token) {
		t.Errorf("the log must name the new file once, and not its token: %s", &logged)
	}
	if _, err := defaultTokenFile(tokens, log); err == nil || !strings.Contains(err.Error(), "--admin-token-file") {
		t.Errorf("where no file can be created: %v", err)
	}
	ended := make(chan error, 1)
	go func() {
		ended <- Run(ctx, Config{
			Transport: peertest.Transport(t, peer.RoleGateway, "gateway-1"), Listen: "127.0.0.1:0", Registry: reg, Verifier: signer.Verifier(),
			Drain: -1, Status: status.Config{Listen: "127.0.0.1:0"}, Ready: func(a map[string]string) { ready <- a },
			Admin: Admin{Listen: "127.0.0.1:0", TokenFile: tokens, Transport: peertest.Transport(t, peer.RoleAdmin, "operator")},
		})
	}()
	addresses := receive(t, ready)
	receive(t, reg.registered)
	if now, err := (admin.Client{Addr: addresses["admin"], Token: token}).Nodes(t.Context(), nil); err != nil || len(now.Nodes) != 1 || now.Nodes[0].Name != "node-a" {
		t.Errorf("%+v, %v", now, err)
	}
	if r, err := (admin.Client{Addr: addresses["admin"], Token: token}).Health(t.Context()); err != nil || r.Healthy || len(r.Problems)+len(r.Unchecked) == 0 {
		t.Errorf("beside a node that does not report its health: %+v, %v", r, err)
	}
	if _, err := (admin.Client{Addr: addresses["admin"]}).Nodes(t.Context(), nil); err == nil || !strings.Contains(err.Error(), admin.TokenFile) {
		t.Errorf("on loopback without a token: %v", err)
	}
	for _, other := range []string{"client", "status"} {
		if now, err := (admin.Client{Addr: addresses[other], Token: token}).Nodes(t.Context(), nil); err == nil {
			t.Errorf("the %s address says %+v", other, now)
		}
		resp, err := http.Post("http://"+addresses[other]+"/admin/api/v1/drain", "application/json", strings.NewReader(`{"node":"node-a"}`))
		if err != nil {
			t.Fatal(err)
		}
		io.Copy(io.Discard, resp.Body)
		if resp.Body.Close(); resp.StatusCode/100 != 4 {
			t.Errorf("the %s address answers %s", other, resp.Status)
		}
	}
	if s := askStatus(t, addresses["status"]); s.Admin == nil {
		t.Error("the status page says nothing of operators")
	}
	http.DefaultClient.CloseIdleConnections()
	cancel()
	if err := receive(t, ended); err != nil {
		t.Error(err)
	}
}
