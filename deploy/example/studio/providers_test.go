package main

import (
	"encoding/json"
	"fmt"
	"io"
	"maps"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/golang-jwt/jwt/v5"

	"teahouse/deploy/cluster"
	"teahouse/pkg/admin/operator"
	"teahouse/pkg/client"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// TestPeculiarServices runs one node with a provider that has pairwise subjects and anonymous users, and a backend that refuses views.
func TestPeculiarServices(t *testing.T) {
	var issuer string
	var withoutView sync.Map // webhook id by table
	s := start(t, func(s *studio, cfg *cluster.Config) {
		server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			body, _ := io.ReadAll(r.Body)
			var m struct{ Data map[string]any }
			switch json.Unmarshal(body, &m); {
			case r.Method == http.MethodGet:
				w.Header().Set("Content-Type", "application/json")
				fmt.Fprintf(w, `{"issuer": "http://%s", "jwks_uri": %q, "subject_types_supported": ["pairwise"]}`, r.Host, s.provider.JWKSEndpoint())
			case m.Data["view_base64"] != nil:
				w.WriteHeader(http.StatusRequestEntityTooLarge)
			case m.Data["view_omitted"] == true:
				withoutView.Store(m.Data["table"], r.Header.Get("Webhook-Id"))
			default:
				json.NewEncoder(w).Encode(m.Data)
			}
		}))
		t.Cleanup(server.Close)
		issuer, cfg.Nodes = server.URL, 1
		cfg.Backend.Issuer, cfg.Backend.Audiences, cfg.Backend.WebhookURL, cfg.Backend.AppURL = issuer, []string{"web", "app"}, issuer, issuer
	})
	login := func(subject, link string, more jwt.MapClaims) (*client.Client, error) {
		claims := jwt.MapClaims{"iss": issuer, "aud": "app", "sub": subject, "iat": time.Now().Unix(), "exp": time.Now().Add(time.Hour).Unix()}
		maps.Copy(claims, more)
		token, err := s.provider.Keypair.SignJWT(claims)
		s.must(err)
		c, err := client.Dial(s.ctx, client.Config{Addr: s.address, IDToken: token, Guest: link})
		if err == nil {
			t.Cleanup(func() { c.Close() })
		}
		return c, err
	}
	enter := func(subject, link string, more jwt.MapClaims) *client.Client {
		t.Helper()
		c, err := login(subject, link, more)
		s.must(err)
		return c
	}
	check := func(what string, c *client.Client, player game.PlayerID, want string) {
		t.Helper()
		var who struct {
			Guest        bool
			Subject, OID string
		}
		s.must(c.App(s.ctx, "who", nil, &who))
		if got := fmt.Sprint(who); c.Player() != player || got != want {
			t.Errorf("%s: player %d is %s to the backend, want player %d and %s", what, c.Player(), got, player, want)
		}
	}
	ban := func(player game.PlayerID) {
		_, err := s.operator.Ban(s.ctx, player, linkpb.Ban_BAN)
		s.must(err)
	}
	refused := func(subject string, more jwt.MapClaims, code wirepb.Code, detail string) {
		t.Helper()
		_, err := login(subject, "", more)
		s.expect(subject, err, code, detail)
	}

	// Microsoft Entra. A token without the tid and oid claims identifies its account by subject only.
	entra := func(oid string) jwt.MapClaims { return jwt.MapClaims{"tid": "tenant", "oid": oid} }
	ann := enter("ann-web", "", entra("ann")).Player()
	check("another client", enter("ann-app", "", entra("ann")), ann, "{false ann-web ann}")
	check("a known subject without oid", enter("ann-web", "", entra("")), ann, "{false ann-web ann}")
	refused("ann-app", entra(""), wirepb.Code_TOKEN_INVALID, "profile")
	boWeb, boApp := enter("bo-web", "", nil).Player(), enter("bo-app", "", nil).Player()
	check("an old account", enter("bo-web", "", entra("bo")), boWeb, "{false bo-web bo}")
	check("its twin", enter("bo-app", "", entra("bo")), boApp, "{false bo-app }")
	check("a third client", enter("bo-tv", "", entra("bo")), boWeb, "{false bo-web bo}")
	ban(boWeb)
	ban(enter("cy-web", "", nil).Player())
	for _, subject := range []string{"bo-app", "bo-tv", "cy-web", "cy-app"} {
		refused(subject, entra(subject[:2]), wirepb.Code_BANNED, "")
	}

	// Anonymous users.
	anonymous := jwt.MapClaims{"is_anonymous": true}
	dee := enter("dee", "", anonymous)
	again := enter("dee", "", anonymous)
	check("an anonymous user", again, dee.Player(), "{true dee }")
	s.expect("a guest's settings", again.Call(s.ctx, "account.settings", 0, new(wirepb.SettingsRequest), new(wirepb.SettingsReply)), wirepb.Code_NO_ACCOUNT, "")
	check("no longer anonymous", enter("dee", "", nil), dee.Player(), "{false dee }")
	_, err := client.Dial(s.ctx, client.Config{Addr: s.address, Token: dee.Token()})
	s.expect("the former guest's token", err, wirepb.Code_LOGGED_OUT, "")
	guest, err := client.Dial(s.ctx, client.Config{Addr: s.address, Name: "Eli"})
	s.must(err)
	defer guest.Close()
	eli := enter("eli", guest.Token(), anonymous)
	check("a linked guest", eli, guest.Player(), "{true eli }")
	_, err = login("dee", eli.Token(), nil)
	s.expect("linking another player's user", err, wirepb.Code_HAS_ACCOUNT, "")
	check("linked to a permanent user", enter("elias", eli.Token(), nil), guest.Player(), "{false elias }")
	ban(enter("fay", "", anonymous).Player())
	refused("fay", anonymous, wirepb.Code_BANNED, "")
	refused("fay", nil, wirepb.Code_BANNED, "")

	// The backend seats one player by the oid claim and one by an anonymous subject, and fetches the view of a table that is not its own.
	enter("gil", "", anonymous)
	opened, err := s.operator.OpenTable(s.ctx, operator.TableOrder{Key: "k", Game: "gomoku", Players: []string{"sub:ann", "sub:gil"}})
	s.must(err)
	table, err := enter("gil", "", anonymous).Attach(s.ctx, opened.Table)
	for next := (client.Event{}); err == nil && next.Event.GetHandStarted() == nil; {
		next, err = table.Receive(s.ctx)
	}
	s.must(err)
	_, err = table.Resign(s.ctx)
	s.must(err)
	var event any
	s.await("the event without its view", func() (ok bool) {
		event, ok = withoutView.Load(fmt.Sprint(uint64(opened.Table)))
		return ok
	})
	for id, want := range map[any]string{event: `"view_base64"`, "": "NOT_FOUND", "evt_1": "NOT_FOUND"} {
		r, err := http.NewRequestWithContext(s.ctx, http.MethodGet, fmt.Sprintf("%s/admin/api/v1/tables/%d?event=%s", s.backend.Admin, uint64(opened.Table), id), nil)
		s.must(err)
		r.Header.Set("Authorization", "Bearer "+s.backend.Token)
		resp, err := http.DefaultClient.Do(r)
		s.must(err)
		body, _ := io.ReadAll(resp.Body)
		resp.Body.Close()
		if !strings.Contains(string(body), want) {
			t.Errorf("event %q: got %s, want %s", id, body, want)
		}
	}
}
