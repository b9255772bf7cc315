package systest

import (
	"io"
	"net/http"
	"net/http/cookiejar"
	"net/url"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"teahouse/deploy/cluster"
	"teahouse/pkg/client"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// A logout or an operator's revocation invalidates all tokens of that login, and does not affect other logins.
func TestLoginsEnd(t *testing.T) {
	t.Parallel()
	state := filepath.Join(t.TempDir(), "state.json")
	running := start(t, cluster.Config{Nodes: 1, State: state})
	now, err := running.State(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	dial := func(token string) (*client.Client, error) {
		return client.Dial(t.Context(), client.Config{Addr: now.Address, Token: token})
	}
	guest := func() *client.Client {
		c, err := dial("")
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() { c.Close() })
		return c
	}
	leaves, banned, other := guest(), guest(), guest()
	ended := func(what string, c *client.Client) {
		t.Helper()
		began := time.Now()
		select {
		case <-c.Done():
		case <-time.After(patience):
			t.Fatalf("%s: the session goes on", what)
		}
		t.Logf("%s: the session ended after %v", what, time.Since(began))
		if code := game.CodeOf(c.Err(), 0); code != wirepb.Code_LOGGED_OUT {
			t.Errorf("%s: the session ended by %v", what, c.Err())
		}
		if _, err := dial(c.Token()); game.CodeOf(err, 0) != wirepb.Code_LOGGED_OUT {
			t.Errorf("%s: its token is answered %v", what, err)
		}
	}
	if err := leaves.Logout(t.Context()); err != nil {
		t.Fatal(err)
	}
	ended("logout", leaves)
	if _, err := operate(t, now).Ban(t.Context(), banned.Player(), linkpb.Ban_BAN); err != nil {
		t.Fatal(err)
	}
	ended("ban", banned)
	if _, err := dial(banned.Token()); err == nil || !strings.Contains(err.Error(), "banned indefinitely") {
		t.Errorf("a banned guest is told: %v", err)
	}
	if _, _, err := operate(t, now).BanFor(t.Context(), banned.Player(), time.Millisecond); err != nil {
		t.Fatal(err)
	}
	for deadline := time.Now().Add(patience); ; time.Sleep(200 * time.Millisecond) {
		if back, err := dial(banned.Token()); err == nil {
			back.Close()
			break
		} else if time.Now().After(deadline) {
			t.Fatalf("a guest whose ban has expired: %v", err)
		}
	}
	viaHTTP := overHTTP(t, now.Address, dial)
	ended("logout over HTTP", viaHTTP)
	if _, err := operate(t, now).Ban(t.Context(), 1<<40, linkpb.Ban_BAN); err == nil {
		t.Error("somebody who never was here is banned")
	}
	if err := other.Call(t.Context(), "account.profile", 0, &wirepb.ProfileRequest{}, nil); err != nil || other.Stats().Disconnects != 0 {
		t.Errorf("another player: %v, %+v", err, other.Stats())
	}
}

// overHTTP logs in as a browser does, uses the same login on a socket, and then logs out over HTTP, outside the socket's session.
func overHTTP(t *testing.T, addr string, dial func(token string) (*client.Client, error)) *client.Client {
	t.Helper()
	jar, err := cookiejar.New(nil)
	if err != nil {
		t.Fatal(err)
	}
	web := &http.Client{Jar: jar, Timeout: patience}
	defer web.CloseIdleConnections()
	ask := func(verb, path string, want int) {
		t.Helper()
		req, err := http.NewRequestWithContext(t.Context(), verb, "http://"+addr+"/api/v1/"+path, nil)
		if err != nil {
			t.Fatal(err)
		}
		r, err := web.Do(req)
		if err != nil {
			t.Fatal(err)
		}
		defer r.Body.Close()
		if text, err := io.ReadAll(r.Body); err != nil || r.StatusCode != want {
			t.Errorf("%s %s: %s %s, %v; want %d", verb, path, r.Status, text, err, want)
		}
	}
	ask("GET", "queues", 200)
	ask("GET", "me", 401)
	ask("POST", "auth/guest", 200)
	ask("GET", "me", 200)
	cookies := jar.Cookies(&url.URL{Scheme: "http", Host: addr, Path: "/"})
	if len(cookies) != 1 {
		t.Fatalf("cookies %v", cookies)
	}
	c, err := dial(cookies[0].Value)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { c.Close() })
	ask("POST", "auth/resume", 200) // a resume over HTTP does not supersede the socket's session
	if err := c.Call(t.Context(), "account.profile", 0, &wirepb.ProfileRequest{}, nil); err != nil || c.Stats().Disconnects != 0 {
		t.Errorf("the session after a resume over HTTP: %v, %+v", err, c.Stats())
	}
	ask("POST", "auth/logout", 200)
	ask("GET", "me", 401)
	jar.SetCookies(&url.URL{Scheme: "http", Host: addr, Path: "/"}, cookies) // replay the cookie from before the logout
	ask("GET", "me", 401)
	ask("POST", "auth/resume", 401)
	return c
}
