package systest

import (
	"cmp"
	"testing"
	"time"

	"teahouse/deploy/cluster"
	"teahouse/pkg/client"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// An account keeps its player on every device, with one session at a time, until an operator closes it. A recovery code restores access.
func TestAccounts(t *testing.T) {
	t.Parallel()
	running := start(t, cluster.Config{Nodes: 3, Gateways: 2})
	now, err := running.State(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	enter := func(cfg client.Config) (*client.Client, error) {
		cfg.Addr, cfg.Name = now.Address, cmp.Or(cfg.Name, "张三")
		c, err := client.Dial(t.Context(), cfg)
		if err == nil {
			t.Cleanup(func() { c.Close() })
		}
		return c, err
	}
	must := func(cfg client.Config) *client.Client {
		t.Helper()
		c, err := enter(cfg)
		if err != nil {
			t.Fatal(err)
		}
		return c
	}
	over := func(c *client.Client, want game.Code) {
		t.Helper()
		select {
		case <-c.Done():
		case <-time.After(patience):
			t.Fatal("the session goes on")
		}
		if code := game.CodeOf(c.Err(), 0); code != want {
			t.Errorf("the session ended by %v, want %v", c.Err(), want)
		}
	}
	first := must(client.Config{Password: "correct horse", Register: true})
	for range 4 { // several logins, so that both gateways are likely to be used
		next := must(client.Config{Password: "correct horse"})
		if next.Player() != first.Player() {
			t.Fatalf("player %d comes back as %d", first.Player(), next.Player())
		}
		over(first, wirepb.Code_SUPERSEDED)
		first = next
	}
	if _, err := enter(client.Config{Password: "a wrong one"}); game.CodeOf(err, 0) != wirepb.Code_LOGIN_WRONG {
		t.Errorf("a wrong password: %v", err)
	}
	do := func(what linkpb.Ban_What) string {
		t.Helper()
		code, err := operate(t, now).Ban(t.Context(), first.Player(), what)
		if err != nil {
			t.Fatalf("%v: %v", what, err)
		}
		return code
	}
	do(linkpb.Ban_BAN)
	over(first, wirepb.Code_LOGGED_OUT)
	if _, err := enter(client.Config{Password: "correct horse"}); game.CodeOf(err, 0) != wirepb.Code_BANNED {
		t.Errorf("a closed account: %v", err)
	}
	do(linkpb.Ban_UNBAN)
	again := must(client.Config{Password: "correct horse"})
	do(linkpb.Ban_KICK)
	over(again, wirepb.Code_LOGGED_OUT)
	for _, name := range []string{"张三", "admin"} {
		if _, err := enter(client.Config{Name: name}); game.CodeOf(err, 0) != wirepb.Code_BAD_REQUEST {
			t.Errorf("a guest named %s: %v", name, err)
		}
	}
	guest := must(client.Config{Name: "李\u3000四"})
	login := new(wirepb.LoginReply)
	if err := guest.Call(t.Context(), "auth.recover", 0, &wirepb.RecoverRequest{Name: "张三", Code: do(linkpb.Ban_RESET), Password: "another horse"}, login); game.CodeOf(err, 0) != wirepb.Code_ALREADY_LOGGED_IN {
		t.Errorf("a session changes its player: %v", err)
	}
	if back := must(client.Config{Password: "correct horse"}); back.Player() != first.Player() {
		t.Errorf("player %d comes back as %d", first.Player(), back.Player())
	}
}
