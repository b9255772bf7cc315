package main

import (
	"context"
	"crypto/rand"
	"encoding/base64"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"net/url"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"sync/atomic"
	"syscall"
	"testing"
	"time"

	"github.com/golang-jwt/jwt/v5"
	"github.com/oauth2-proxy/mockoidc"
	standardwebhooks "github.com/standard-webhooks/standard-webhooks/libraries/go"
	"google.golang.org/protobuf/proto"

	"teahouse/deploy/cluster"
	settings "teahouse/node/services/backend"
	"teahouse/pkg/admin"
	"teahouse/pkg/admin/operator"
	"teahouse/pkg/client"
	"teahouse/pkg/game"
	"teahouse/pkg/gomoku/gomokupb"
	"teahouse/pkg/wire/wirepb"

	"example.com/dice/studio/backend"
)

// The test binary is also every process of its cluster.
func TestMain(m *testing.M) {
	if len(os.Args) == 2 && os.Args[1] == cluster.RoleArgument {
		main()
		return
	}
	os.Exit(m.Run())
}

// studio is a cluster of three nodes with an identity provider and a backend.
type studio struct {
	*testing.T
	ctx      context.Context
	provider *mockoidc.MockOIDC
	backend  *backend.Server
	down     atomic.Bool // the backend drops every connection
	cluster  *cluster.Client
	address  string
	operator admin.Client
}

func (s *studio) must(err error) {
	s.Helper()
	if err != nil {
		s.Fatal(err)
	}
}

func (s *studio) await(what string, done func() bool) {
	s.Helper()
	for !done() {
		if s.ctx.Err() != nil {
			s.Fatalf("timed out waiting for %s", what)
		}
		time.Sleep(50 * time.Millisecond)
	}
}

func (s *studio) expect(what string, err error, code wirepb.Code, detail string) {
	s.Helper()
	if game.CodeOf(err, wirepb.Code_OK) != code || !strings.Contains(fmt.Sprint(err), detail) {
		s.Errorf("%s: got %v, want %v with %q", what, err, code, detail)
	}
}

func start(t *testing.T, changes ...func(*studio, *cluster.Config)) *studio {
	ctx, cancel := context.WithTimeout(t.Context(), 3*time.Minute)
	t.Cleanup(cancel)
	s, dir := &studio{T: t, ctx: ctx}, t.TempDir()
	var err error
	s.provider, err = mockoidc.Run()
	s.must(err)
	t.Cleanup(func() { s.provider.Shutdown() })

	secret := "whsec_" + base64.StdEncoding.EncodeToString([]byte(rand.Text()))
	s.must(os.WriteFile(filepath.Join(dir, "secret"), []byte(secret), 0o600))
	s.backend = &backend.Server{Token: rand.Text()}
	s.backend.Verifier, err = standardwebhooks.NewWebhook(secret)
	s.must(err)
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if s.down.Load() {
			panic(http.ErrAbortHandler)
		}
		s.backend.ServeHTTP(w, r)
	}))
	t.Cleanup(server.Close)

	cfg := cluster.Config{State: filepath.Join(dir, "state.json"), Listen: "127.0.0.1:0", Nodes: 3, Backend: settings.Config{
		NoPasswords: true, Issuer: s.provider.Issuer(), Audiences: []string{s.provider.ClientID}, NameClaim: "preferred_username",
		SecretFile: filepath.Join(dir, "secret"), WebhookURL: server.URL, AppURL: server.URL,
	}}
	for _, change := range changes {
		change(s, &cfg)
	}
	cfg.Executable, err = os.Executable()
	s.must(err)
	supervisor, err := cluster.New(cfg)
	s.must(err)
	ended := make(chan error, 1)
	go func() { ended <- supervisor.Run(ctx) }()
	t.Cleanup(func() { cancel(); <-ended })
	var state cluster.State
	s.await("the cluster", func() bool {
		if s.cluster, err = cluster.Open(cfg.State); err == nil && s.cluster.AwaitHealthy(ctx) == nil {
			state, err = s.cluster.State(ctx)
		}
		return err == nil && state.Address != ""
	})
	s.address = state.Address
	for _, p := range state.Processes {
		if address := p.Addresses["admin"]; address != "" {
			s.backend.Admin = "http://" + address
		}
	}
	tokens := cluster.Keys(state.Data).Operators()
	s.operator.Addr = s.backend.Admin
	s.operator.Token, err = admin.FirstToken(tokens)
	s.must(err)
	s.must(os.WriteFile(tokens, fmt.Appendf(nil, "%s\nbackend %s scope=tables\n", s.operator.Token, s.backend.Token), 0o600))
	return s
}

// idToken goes through the provider's authorization code flow, as a game's launcher would.
func (s *studio) idToken(subject string) string {
	s.provider.QueueUser(&mockoidc.MockUser{Subject: subject, PreferredUsername: subject})
	browser := http.Client{CheckRedirect: func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse }}
	resp, err := browser.Get(s.provider.AuthorizationEndpoint() + "?" + url.Values{
		"client_id": {s.provider.ClientID}, "response_type": {"code"}, "scope": {"openid profile"}, "state": {"1"}, "redirect_uri": {"http://127.0.0.1/"},
	}.Encode())
	s.must(err)
	resp.Body.Close()
	back, err := resp.Location()
	s.must(err)
	resp, err = http.PostForm(s.provider.TokenEndpoint(), url.Values{
		"client_id": {s.provider.ClientID}, "client_secret": {s.provider.ClientSecret}, "grant_type": {"authorization_code"}, "code": {back.Query().Get("code")},
	})
	s.must(err)
	defer resp.Body.Close()
	var tokens struct {
		ID string `json:"id_token"`
	}
	s.must(json.NewDecoder(resp.Body).Decode(&tokens))
	return tokens.ID
}

func (s *studio) try(cfg client.Config) (*client.Client, error) {
	cfg.Addr = s.address
	c, err := client.Dial(s.ctx, cfg)
	if err == nil {
		s.Cleanup(func() { c.Close() })
	}
	return c, err
}

func (s *studio) dial(cfg client.Config) *client.Client {
	s.Helper()
	c, err := s.try(cfg)
	s.must(err)
	return c
}

// play plays a round in which the loser resigns.
func (s *studio) play(table string, winner, loser *client.Client) {
	id, err := strconv.ParseUint(table, 10, 64)
	s.must(err)
	done := make(chan error, 2)
	for c, move := range map[*client.Client]*gomokupb.Move{
		winner: {Answer: &gomokupb.Move_Place{Place: &gomokupb.Point{X: 7, Y: 7}}},
		loser:  {Answer: &gomokupb.Move_Resign{Resign: &gomokupb.Resign{}}},
	} {
		s.await("the notice of the table", func() bool { return c.Table() == game.TableID(id) })
		go func() {
			answer, _ := proto.Marshal(move)
			seat, err := c.Attach(s.ctx, game.TableID(id))
			for e := (client.Event{}); err == nil && e.Event.GetReleased() == nil; {
				if e, err = seat.Receive(s.ctx); err == nil && e.Event.GetPrompt() != nil {
					_, err = seat.Move(s.ctx, e.Number, answer)
				}
			}
			done <- err
		}()
	}
	s.must(<-done)
	s.must(<-done)
}

func TestStudio(t *testing.T) {
	s := start(t)
	ctx := s.ctx

	// A subject keeps its player, and a guest can link to a subject.
	first := s.dial(client.Config{IDToken: s.idToken("ann")})
	first.Close()
	ann := s.dial(client.Config{IDToken: s.idToken("ann")})
	guest := s.dial(client.Config{})
	guest.Close()
	bo := s.dial(client.Config{IDToken: s.idToken("bo"), Guest: guest.Token()})
	if ann.Player() != first.Player() || bo.Player() != guest.Player() || ann.Player() == bo.Player() {
		t.Fatalf("ann is %d, then %d; the guest is %d, then %d", first.Player(), ann.Player(), guest.Player(), bo.Player())
	}

	// Bad tokens and disabled logins get a clear error.
	claims := func(audience string, expires time.Duration) jwt.MapClaims {
		return jwt.MapClaims{"iss": s.provider.Issuer(), "sub": "ann", "aud": audience, "exp": time.Now().Add(expires).Unix()}
	}
	expired, _ := s.provider.Keypair.SignJWT(claims(s.provider.ClientID, -time.Hour))
	foreign, _ := s.provider.Keypair.SignJWT(claims("another-game", time.Hour))
	unsigned, _ := jwt.NewWithClaims(jwt.SigningMethodNone, claims(s.provider.ClientID, time.Hour)).SignedString(jwt.UnsafeAllowNoneSignatureType)
	_, err := s.try(client.Config{IDToken: expired})
	s.expect("an expired token", err, wirepb.Code_TOKEN_EXPIRED, "expired at")
	_, err = s.try(client.Config{IDToken: foreign})
	s.expect("another audience", err, wirepb.Code_TOKEN_INVALID, "wrong audience")
	_, err = s.try(client.Config{IDToken: unsigned})
	s.expect("an unsigned token", err, wirepb.Code_TOKEN_INVALID, "unsigned")
	_, err = s.try(client.Config{Name: "Cy", Password: "correct horse", Register: true})
	s.expect("a password", err, wirepb.Code_BAD_REQUEST, "disabled")

	// A browser logs in over HTTP.
	resp, err := http.Post("http://"+s.address+"/api/v1/auth/oidc", "application/json", strings.NewReader(`{"idToken":"`+s.idToken("cy")+`"}`))
	s.must(err)
	body, _ := io.ReadAll(resp.Body)
	resp.Body.Close()
	if len(resp.Cookies()) != 1 || !strings.Contains(string(body), `"name":"cy"`) {
		t.Errorf("login over HTTP: %s %s", resp.Status, body)
	}

	// Custom RPCs: one in Go, and one at the backend, which creates a table.
	var text string
	s.must(ann.App(ctx, "greet", greeting{"Hello"}, &text))
	if want := fmt.Sprint("Hello, player ", ann.Player()); text != want {
		t.Errorf("app.greet: got %q, want %q", text, want)
	}
	s.expect("an empty greeting", ann.App(ctx, "greet", greeting{}, nil), wirepb.Code_APP_REFUSED, "say something first")
	s.expect("an unknown RPC", ann.App(ctx, "nothing", nil, nil), wirepb.Code_UNKNOWN_METHOD, "")
	challenge := func(opponent, match string) (string, error) {
		var answer struct{ Table string }
		err := ann.AppWithKey(ctx, "challenge", match, map[string]string{"opponent": opponent}, &answer)
		return answer.Table, err
	}
	table, err := challenge("bo", "final")
	s.must(err)
	_, err = challenge("bo", "another")
	s.expect("a second table at once", err, wirepb.Code_APP_REFUSED, "AT_TABLE")
	_, err = challenge("cy", "final")
	s.expect("a reused key", err, wirepb.Code_APP_REFUSED, "NUMBER_REUSED")
	s.play(table, ann, bo)
	s.await("the first result", func() bool { return len(s.backend.Rounds()) == 1 })
	if _, err := (admin.Client{Addr: s.backend.Admin, Token: s.backend.Token}).Nodes(ctx, nil); !strings.Contains(fmt.Sprint(err), "scope=tables") {
		t.Errorf("the backend's token lists the nodes: %v", err)
	}

	// The provider and the receiver go down, and the node that sends webhooks is killed. The games go on.
	s.must(s.provider.Shutdown())
	s.down.Store(true)
	tables := map[string]bool{table: true}
	for round := range 3 {
		var next string
		s.await("a table", func() bool {
			next, err = s.backend.CreateTable(ctx, fmt.Sprint("league-", round), "sub:ann", "sub:bo")
			return err == nil
		})
		if tables[next] = true; round == 1 {
			nodes, err := s.operator.Nodes(ctx, nil)
			s.must(err)
			s.must(s.cluster.Kill(ctx, nodes.Shards[0].Leader, syscall.SIGKILL))
		}
		s.play(next, ann, bo)
	}
	if again, err := s.backend.CreateTable(ctx, fmt.Sprint(ann.Player(), "/final"), fmt.Sprint(ann.Player()), "sub:bo"); again != table || err != nil {
		t.Errorf("the first key gives table %q, %v; want %s", again, err, table)
	}
	ann.Close()
	if back := s.dial(client.Config{Token: ann.Token()}); back.Player() != ann.Player() {
		t.Errorf("without the provider, ann resumes as %d", back.Player())
	}
	var outbox operator.Outbox
	s.await("failed attempts in the backlog", func() bool {
		outbox, err = s.operator.Webhooks(ctx, "", 0, 10)
		return err == nil && outbox.Pending >= 6 && outbox.Events[5].Error != "" // a hand and a round for each table
	})

	// The receiver returns and gets every result.
	s.down.Store(false)
	s.await("all results", func() bool { return len(s.backend.Rounds()) == 4 })
	for id, r := range s.backend.Rounds() {
		if !tables[r.Table] || len(r.Seats) != 2 || r.Seats[0].Subject != "ann" || r.Seats[1].Player != fmt.Sprint(bo.Player()) ||
			r.Seats[0].Score <= 0 || r.Seats[1].Score != -r.Seats[0].Score {
			t.Errorf("event %s: %+v", id, r)
		}
		delete(tables, r.Table)
	}

	// The operator can have delivered webhooks sent again.
	drained := func() bool {
		outbox, err = s.operator.Webhooks(ctx, "delivered", 0, 10)
		return err == nil && outbox.Pending == 0
	}
	s.await("an empty backlog", drained)
	before := outbox.Events[0]
	queued, err := s.operator.Redeliver(ctx, operator.Redelivery{Table: before.Table})
	s.must(err)
	s.await("the redelivery", drained)
	if queued.Events != 2 || !outbox.Events[0].Due.After(before.Due) || len(s.backend.Rounds()) != 4 {
		t.Errorf("redelivered %d events; the newest is %+v and was %+v", queued.Events, outbox.Events[0], before)
	}
}
