package cli

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/pkg/admin"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/peer"
)

// withTokens is a fake cluster that records what it is asked.
type withTokens struct {
	admin.Cluster
	asked []string
}

func (c *withTokens) Ask(_ context.Context, _ string, req, reply proto.Message) error {
	m := req.(*linkpb.JoinTokens)
	c.asked = append(c.asked, fmt.Sprintf("%s|%s|%s|%d", m.Create, m.Expire, m.Revoke, m.LastsMs))
	if m.Create == "admin" {
		return errors.New("no such role")
	}
	out := reply.(*linkpb.JoinTokensReply)
	out.Secret = "the-secret"
	out.Tokens = []*linkpb.JoinToken{{Id: "a"}, {Id: "b", ExpiresUnixMs: 1}, {Id: "c", ExpiresUnixMs: 4102444800000}, {Id: "d", ExpiresUnixMs: 1, RevokedUnixMs: 1}}
	return nil
}

func (c *withTokens) Revoke(_ context.Context, serial string, until time.Time) error {
	c.asked = append(c.asked, fmt.Sprint(serial, " ", time.Until(until) > peer.Life))
	return nil
}

func TestTokensAndKeys(t *testing.T) {
	t.Chdir(t.TempDir())
	root, _ := peer.NewAuthority("c")
	issuer, _ := root.NewIssuer()
	if err := errors.Join(os.WriteFile("issuer.pem", issuer.PEM(), 0o600), root.Create(".")); err != nil {
		t.Fatal(err)
	}
	key := strings.Repeat("ab", 15)
	for _, c := range []struct{ line, asks, says string }{
		{"tokens", "|||0", "valid\nb         1970-01-01T00:00:00Z  expired at 1970"},
		{"tokens list", "|||0", "valid until 2100-01-01T00:00:00Z\nd         1970-01-01T00:00:00Z  revoked at"},
		{"tokens list --json", "|||0", `"revoked_unix_ms"`},
		{"tokens expire a --in 1h", "|a||3600000", "state"},
		{"tokens revoke a", "||a|0", "state"},
		{"tokens revoke teahouse-node:c:the-secret", "", "want a token's id"},
		{"tokens create node new --for 1ns", "node|||1", "state"},
		{"tokens create node new", "", "file exists"},
		{"tokens create admin failed", "admin|||0", "no such role"},
		{"tokens create gateway -", "gateway|||0", "the-secret\n"},
		{"revoke issuer.pem", issuer.Serial() + " true", "the issuer " + issuer.Serial() + " is revoked"},
		{"revoke authority.pem", "", "not the certificate of a process"},
		{"revoke --key 00" + strings.ToUpper(key), key + " true", "the key " + key + " is revoked"},
		{"revoke --key abcdef0123", "", "want the whole id"},
		{"revoke --key " + key + " issuer.pem", "", "name either"},
		{"revoke", "", "name either"},
	} {
		cluster := new(withTokens)
		cmd := New(func(context.Context) (admin.Cluster, error) { return cluster, nil })
		var out strings.Builder
		cmd.SetOut(&out)
		cmd.SetErr(&out)
		cmd.SetArgs(strings.Fields(c.line))
		cmd.SilenceUsage = true
		cmd.Execute()
		showsSecret := strings.Contains(out.String(), "the-secret")
		if strings.Join(cluster.asked, " ") != c.asks || !strings.Contains(out.String(), c.says) || showsSecret != strings.HasSuffix(c.line, " -") {
			t.Errorf("%s: asked %q, and said %s", c.line, cluster.asked, &out)
		}
	}
	info, err := os.Stat("new")
	text, _ := os.ReadFile("new")
	if left, _ := filepath.Glob("failed"); err != nil || info.Mode().Perm() != 0o600 || string(text) != "the-secret\n" || left != nil {
		t.Errorf("the token's file: %v, %q, %v; left behind: %v", info, text, err, left)
	}
}
