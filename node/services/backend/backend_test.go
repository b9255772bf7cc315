package backend

import (
	"bufio"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"net"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"runtime"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/node/app"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
	"teahouse/pkg/wire/wiretest"
)

func newService(t *testing.T, cfg Config, rpcs app.Handlers) *Service {
	s, err := New(cfg, Node{RPCs: rpcs, Logger: slog.New(slog.DiscardHandler)})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(s.client.CloseIdleConnections)
	return s
}

func secretFile(t *testing.T) string {
	name := filepath.Join(t.TempDir(), "secret")
	if err := os.WriteFile(name, []byte("whsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw"), 0o600); err != nil {
		t.Fatal(err)
	}
	return name
}

func (s *Service) begin(player uint64, method, request string) <-chan *linkpb.Response {
	return s.beginWithKey(player, method, "", request)
}

func (s *Service) beginWithKey(player uint64, method, key, request string) <-chan *linkpb.Response {
	payload, _ := proto.Marshal(&wirepb.AppRequest{Json: request, IdempotencyKey: key})
	answers := make(chan *linkpb.Response, 1)
	s.rpcs.handle(&linkpb.Request{Method: method, Player: player, Payload: payload}, func(r *linkpb.Response) { answers <- r })
	return answers
}

// expect compares the reply's JSON, or a refusal's detail.
func expect(t *testing.T, answers <-chan *linkpb.Response, code wirepb.Code, text string) {
	t.Helper()
	r, reply := <-answers, new(wirepb.AppReply)
	wiretest.Answered(t, "app.*", r.Code)
	if err := proto.Unmarshal(r.Payload, reply); err != nil || r.Code != code || !strings.Contains(reply.Json+r.Detail, text) || strings.Contains(r.Detail, "secret") {
		t.Errorf("got %v %q %.80q, want %v with %q", r.Code, r.Detail, reply.Json, code, text)
	}
}

func TestAFailureCostsOneCall(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		release := make(chan struct{})
		defer close(release)
		does := func(f func() (any, error)) app.Handler {
			return func(context.Context, app.Caller, json.RawMessage) (any, error) { return f() }
		}
		s := newService(t, Config{}, app.Handlers{
			"app.add":    app.Func(func(_ context.Context, c app.Caller, n uint64) (uint64, error) { return uint64(c.Player) + n, nil }),
			"app.refuse": does(func() (any, error) { return nil, app.Refuse("sold out\xff") }),
			"app.fail":   does(func() (any, error) { return nil, game.Errorf(wirepb.Code_LOGGED_OUT, "secret") }),
			"app.panic":  does(func() (any, error) { panic("secret") }),
			"app.exit":   does(func() (any, error) { runtime.Goexit(); return nil, nil }),
			"app.long":   does(func() (any, error) { return strings.Repeat("a", maxJSON), nil }),
			"app.reset":  does(func() (any, error) { return nil, &net.OpError{Op: "read", Err: io.EOF} }),
			"app.hang":   does(func() (any, error) { <-release; return nil, errors.New("late") }),
		})
		expect(t, s.begin(1, "app.refuse", ""), wirepb.Code_APP_REFUSED, "sold out?")
		expect(t, s.begin(1, "app.fail", ""), wirepb.Code_INTERNAL, "")
		for _, method := range []string{"app.panic", "app.exit", "app.long", "app.reset"} {
			expect(t, s.begin(1, method, ""), wirepb.Code_OUTCOME_UNKNOWN, "")
		}
		expect(t, s.begin(1, "app.other", ""), wirepb.Code_UNKNOWN_METHOD, "")
		expect(t, s.begin(1, "app.add", "{"), wirepb.Code_BAD_REQUEST, "valid JSON")
		expect(t, s.begin(1, "app.add", `"2"`), wirepb.Code_BAD_REQUEST, "cannot unmarshal")

		var hanging []<-chan *linkpb.Response
		for i := range uint64(perHandler) {
			hanging = append(hanging, s.begin(100+i/perPlayer, "app.hang", ""))
		}
		expect(t, s.begin(100, "app.add", "2"), wirepb.Code_BUSY, "")
		expect(t, s.begin(1, "app.hang", ""), wirepb.Code_BUSY, "")
		expect(t, s.begin(1, "app.add", "2"), wirepb.Code_OK, "3")
		for _, answers := range hanging {
			expect(t, answers, wirepb.Code_OUTCOME_UNKNOWN, "timed out")
		}

		for range 2 * defaultAppRate {
			expect(t, s.begin(100, "app.add", "2"), wirepb.Code_OK, "102")
		}
		expect(t, s.begin(100, "app.add", "2"), wirepb.Code_TOO_OFTEN, "")
	})
}

func TestHTTPBackend(t *testing.T) {
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		body, _ := io.ReadAll(r.Body)
		var m struct {
			Data struct {
				Request struct {
					Status int
					Body   string
				}
			}
		}
		json.Unmarshal(body, &m)
		switch m.Data.Request.Body {
		case "CRASH":
			panic(http.ErrAbortHandler)
		case "1234": // a truncated body that is still valid JSON
			w.Header().Set("Content-Length", "5")
		}
		if want := m.Data.Request; want.Status != 0 {
			w.Header().Set("Location", "/elsewhere")
			w.WriteHeader(want.Status)
			body = []byte(strings.NewReplacer("LONG", strings.Repeat("1", maxJSON+1), "HTML", strings.Repeat(`\u003c`, maxJSON-2)).Replace(want.Body))
		}
		w.Write(body)
	}))
	defer server.Close()
	s := newService(t, Config{AppURL: server.URL, SecretFile: secretFile(t), AppTimeout: maxAppTimeout}, nil)
	expect(t, s.begin(7, "app.echo", `{"player":"8"}`), wirepb.Code_OK, `"data":{"player":"7","guest":true,"request":{"player":"8"}}`)
	expect(t, s.begin(7, "app.echo", `"`+strings.Repeat(`\u8336<`, 8000)+`"`), wirepb.Code_OK, strings.Repeat("茶<", 8000))
	expect(t, s.begin(7, "app.x", `{"status":200,"body":"\"HTML\""}`), wirepb.Code_OK, strings.Repeat("<", maxJSON-2))
	expect(t, s.begin(7, "app.x", `{"status":204}`), wirepb.Code_OK, "null")
	expect(t, s.begin(7, "app.x", `{"status":402,"body":"{\"error\":\"no gold\"}"}`), wirepb.Code_APP_REFUSED, "no gold")
	const unknown, refusal = wirepb.Code_OUTCOME_UNKNOWN, `{"error":"secret"}`
	for i, c := range []struct {
		status int
		body   string
		code   wirepb.Code
		logged string
	}{
		{200, "CRASH", unknown, "unknown"}, {200, "1234", unknown, "EOF"}, {200, "LONG", unknown, "32 KiB"}, {200, "<secret>", unknown, "not JSON"},
		{500, refusal, unknown, "500"}, {502, "", unknown, "502"}, {504, "", unknown, "504"}, {524, "", unknown, "524"},
		{503, "upstream reset", unknown, "503"}, {503, "", wirepb.Code_UNAVAILABLE, "503"}, {429, "", wirepb.Code_UNAVAILABLE, "429"},
		{401, refusal, wirepb.Code_INTERNAL, "--backend-secret-file"}, {403, `{"error":"Forbidden"}`, wirepb.Code_INTERNAL, "--backend-secret-file"},
		{404, "", wirepb.Code_UNKNOWN_METHOD, "--app-url"}, {404, refusal, wirepb.Code_UNKNOWN_METHOD, "--app-url"},
		{405, refusal, wirepb.Code_INTERNAL, "--app-url"}, {307, "", wirepb.Code_INTERNAL, "--app-url"},
	} {
		var log strings.Builder
		s.node.Logger = slog.New(slog.NewTextHandler(&log, nil))
		expect(t, s.begin(uint64(100+i), "app.x", fmt.Sprintf(`{"status":%d,"body":%q}`, c.status, c.body)), c.code, "")
		if !strings.Contains(log.String(), c.logged) || s.Stats().AppFailures != uint64(i+1) {
			t.Errorf("%+v: %d failures; the log has %q", c, s.Stats().AppFailures, &log)
		}
	}
	noTLS := newService(t, Config{AppURL: "https://" + server.Listener.Addr().String(), SecretFile: secretFile(t), AppTimeout: maxAppTimeout}, nil)
	expect(t, noTLS.begin(7, "app.x", ""), wirepb.Code_UNAVAILABLE, "")
	s.client.CloseIdleConnections()
	server.Close()
	expect(t, s.begin(7, "app.x", ""), wirepb.Code_UNAVAILABLE, "")
}

func TestARetryWithItsKeyBuysOnce(t *testing.T) {
	var bought sync.Map
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		body, _ := io.ReadAll(r.Body)
		if _, again := bought.LoadOrStore(r.Header.Get("Webhook-Id"), true); !again {
			panic(http.ErrAbortHandler)
		}
		w.Write(body)
	}))
	defer server.Close()
	s := newService(t, Config{AppURL: server.URL, SecretFile: secretFile(t), AppTimeout: maxAppTimeout}, app.Handlers{
		"app.key": app.Func(func(_ context.Context, c app.Caller, _ any) (string, error) { return c.IdempotencyKey, nil }),
	})
	for _, c := range []struct {
		player      uint64
		method, key string
	}{{7, "app.buy", "a"}, {8, "app.buy", "a"}, {7, "app.sell", "a"}, {7, "app.buy", "b"}} {
		expect(t, s.beginWithKey(c.player, c.method, c.key, ""), wirepb.Code_OUTCOME_UNKNOWN, "")
		expect(t, s.beginWithKey(c.player, c.method, c.key, ""), wirepb.Code_OK, `"idempotency_key":"`+c.key+`"`)
		expect(t, s.begin(c.player, c.method, ""), wirepb.Code_OUTCOME_UNKNOWN, "")
	}
	longest := strings.Repeat("k", maxKey)
	expect(t, s.beginWithKey(9, "app.key", longest, ""), wirepb.Code_OK, longest)
	expect(t, s.beginWithKey(9, "app.key", longest+"k", ""), wirepb.Code_BAD_REQUEST, "idempotency key")
	expect(t, s.beginWithKey(9, "app.key", "a\nb", ""), wirepb.Code_BAD_REQUEST, "idempotency key")
}

// A backend may close an idle connection just as a call is sent on it. This backend simulates that race every time.
func TestCallsAvoidConnectionsThatTheBackendMayBeClosing(t *testing.T) {
	const backendIdleTimeout = 2 * time.Second
	secret := secretFile(t)
	synctest.Test(t, func(t *testing.T) {
		s := newService(t, Config{AppURL: "http://127.0.0.1", SecretFile: secret}, nil)
		var dials atomic.Int32
		s.client.Transport.(*http.Transport).DialContext = func(context.Context, string, string) (net.Conn, error) {
			dials.Add(1)
			client, server := net.Pipe()
			go func() {
				defer server.Close()
				for in := bufio.NewReader(server); ; {
					idleSince := time.Now()
					r, err := http.ReadRequest(in)
					if err != nil || time.Since(idleSince) >= backendIdleTimeout {
						return
					}
					io.Copy(io.Discard, r.Body)
					io.WriteString(server, "HTTP/1.1 204 No Content\r\n\r\n")
				}
			}()
			return client, nil
		}
		for _, pause := range []time.Duration{0, 100 * time.Millisecond, backendIdleTimeout} {
			time.Sleep(pause)
			expect(t, s.begin(7, "app.x", ""), wirepb.Code_OK, "null")
		}
		if n := dials.Load(); n != 2 {
			t.Errorf("%d connections, want one before the long pause and one after it", n)
		}
	})
}

func TestInvalidSettings(t *testing.T) {
	for flag, cfg := range map[string]Config{
		"--oidc-audience":       {Issuer: "https://id.example"},
		"need --oidc-issuer":    {Audiences: []string{"game"}},
		"must use https":        {Issuer: "http://id.example", Audiences: []string{"game"}},
		"--oidc-login-url":      {Issuer: "https://id.example", Audiences: []string{"game"}, LoginURL: "javascript:alert(1)"},
		"no way to log in":      {NoGuests: true, NoPasswords: true},
		"--backend-secret-file": {WebhookURL: "https://backend.example"},
		"password":              {AppURL: "https://me:hidden@backend.example", SecretFile: "f"},
		"--app-timeout":         {AppTimeout: time.Minute},
	} {
		if err := cfg.Validate(); err == nil || !strings.Contains(err.Error(), flag) || strings.Contains(err.Error(), "hidden") {
			t.Errorf("%+v: got %v, want an error about %s", cfg, err, flag)
		}
	}
}
