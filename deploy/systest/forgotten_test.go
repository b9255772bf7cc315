package systest

import (
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"testing"

	"teahouse/deploy/cluster"
	"teahouse/pkg/admin/operator"
	"teahouse/pkg/client"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// TestARestoreForgetsNoPlayer restores a dump under a running gateway, and then restarts the gateway.
// Revoked tokens stay revoked on every route, and forgotten guests have their names and can be seated.
func TestARestoreForgetsNoPlayer(t *testing.T) {
	slow(t)
	t.Parallel()
	data := t.TempDir()
	db, dump := filepath.Join(data, "teahouse.db"), filepath.Join(t.TempDir(), "copy.db")
	r := newRestoring(t, cluster.Config{Nodes: 1, Data: data})
	dial := func(cfg client.Config) *client.Client {
		t.Helper()
		cfg.Addr = r.state.Address
		c, err := client.Dial(r.ctx, cfg)
		r.must(err)
		t.Cleanup(func() { c.Close() })
		return c
	}
	call := func(token, verb, path, body string) int {
		req, err := http.NewRequestWithContext(r.ctx, verb, "http://"+r.state.Address+path, strings.NewReader(body))
		r.must(err)
		req.Header = http.Header{"Authorization": {"Bearer " + token}, "Content-Type": {"application/json"}}
		resp, err := http.DefaultClient.Do(req)
		r.must(err)
		resp.Body.Close()
		return resp.StatusCode
	}
	const password = "a long secret"
	token := func(cfg client.Config) string {
		c := dial(cfg)
		defer c.Close()
		return c.Token()
	}
	changePassword := func(token string) {
		if status := call(token, "POST", "/api/v1/me/password", `{"password": "`+password+`", "next": "another long secret"}`); status != http.StatusOK {
			t.Fatalf("password change: %d", status)
		}
	}
	ada, bea := token(client.Config{Name: "Ada", Password: password, Register: true}), token(client.Config{Name: "Bea", Password: password, Register: true})
	revoked := map[string]string{"thief": token(client.Config{Name: "Ada", Password: password})}
	left, banned, kicked, rude := dial(client.Config{}), dial(client.Config{}), dial(client.Config{}), dial(client.Config{Name: "Rude"})
	mei, lin, stays := dial(client.Config{Name: "Mei"}), dial(client.Config{Name: "Lin"}), dial(client.Config{Name: "Stays"})
	eventually(t, "the guests in the database", func() bool {
		conn, guests := r.database(db), 0
		defer conn.Close()
		r.must(conn.QueryRowContext(r.ctx, "SELECT COUNT(*) FROM guests").Scan(&guests))
		return guests == 7
	})
	revoked["logout"], revoked["ban"], revoked["kick"] = left.Token(), banned.Token(), kicked.Token()
	r.admin("remove-name", fmt.Sprint(uint64(rude.Player())))
	r.admin("ban", fmt.Sprint(uint64(banned.Player())))
	r.admin("kick", fmt.Sprint(uint64(kicked.Player())))
	r.must(left.Logout(r.ctx))
	changePassword(ada)
	r.exec(db, "VACUUM INTO '"+dump+"'")
	r.must(os.Chmod(dump, 0o600))
	revoked["thief after the dump"] = token(client.Config{Name: "Bea", Password: password})
	late := token(client.Config{Name: "Late"})
	for _, c := range []*client.Client{rude, mei, lin} {
		c.Close()
	}

	r.must(r.Kill(r.ctx, "node-1", syscall.SIGKILL))
	files, _ := filepath.Glob(db + "*")
	for _, path := range slices.Concat(files, []string{filepath.Join(data, "node-1")}) {
		r.must(os.RemoveAll(path))
	}
	r.must(os.Rename(dump, db))
	r.node("database", "renew", "--db", "sqlite:"+db, "--all-nodes-have-ended")
	r.must(r.Start(r.ctx, "all"))
	r.ctx, r.state = ready(t, r.Client)

	order := operator.TableOrder{Key: "k", Game: "gomoku", Players: []string{fmt.Sprint(uint64(stays.Player())), fmt.Sprint(uint64(lin.Player()))}}
	eventually(t, "the gateway's report of its session", func() bool {
		for _, s := range r.state.Statuses(r.ctx) {
			return s.Topics.Players > 0
		}
		return false
	})
	opened, err := operate(t, r.state).OpenTable(r.ctx, order)
	r.must(err)
	if table, err := stays.WaitMatched(r.ctx); err != nil || uint64(table) != uint64(opened.Table) {
		t.Errorf("a connected guest is told of table %v, want %v: %v", table, opened.Table, err)
	}
	stays.Close()

	r.must(r.Kill(r.ctx, "gateway-1", syscall.SIGKILL)) // clear the gateway's memory of the revocations
	r.must(r.Start(r.ctx, "all"))
	r.ctx, r.state = ready(t, r.Client)
	changePassword(bea)
	for what, token := range revoked {
		for _, route := range []string{"GET /api/v1/me", "POST /api/v1/auth/resume", "GET /clips/1-A", "POST /api/v1/auth/logout"} {
			verb, path, _ := strings.Cut(route, " ")
			if status := call(token, verb, path, ""); status != http.StatusUnauthorized {
				t.Errorf("%s: %s answers %d", what, route, status)
			}
		}
		if _, err := client.Dial(r.ctx, client.Config{Addr: r.state.Address, Token: token}); game.CodeOf(err, 0) != wirepb.Code_LOGGED_OUT {
			t.Errorf("%s: a resume ends with %v", what, err)
		}
	}
	r.admin("unban", fmt.Sprint(uint64(banned.Player())))
	dial(client.Config{Token: revoked["ban"]})
	for want, token := range map[string]string{"Ada": ada, "Mei": mei.Token(), "Lin": lin.Token(), "Late": late, "player-": rude.Token()} {
		player := dial(client.Config{Token: token}).Player()
		if got := r.admin("why", fmt.Sprint(uint64(player))); !strings.Contains(got, want) {
			t.Errorf("%s returns as %s", want, got)
		}
	}
}
