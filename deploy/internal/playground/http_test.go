package playground

import (
	"encoding/json"
	"fmt"
	"io"
	"log/slog"
	"net"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/gobwas/ws"
	"github.com/gobwas/ws/wsutil"

	"teahouse/gateway/conn/websocket"
	"teahouse/pkg/game"
)

func start(t *testing.T, web string) *Playground {
	p, err := Start(t.Context(), Config{Web: web, Scripts: func(_ *slog.Logger, add func(Source)) error {
		add(original())
		return nil
	}})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { p.Close() })
	return p
}

// request sends a request such as "GET /" with pairs of header names and values.
func request(t *testing.T, p *Playground, line, body string, headers ...string) (int, string) {
	t.Helper()
	method, path, _ := strings.Cut(line, " ")
	r, err := http.NewRequest(method, "http://"+p.address+path, strings.NewReader(body))
	if err != nil {
		t.Fatal(err)
	}
	for i := 0; i < len(headers); i += 2 {
		r.Header.Set(headers[i], headers[i+1])
	}
	r.Host, r.Close = r.Header.Get("Host"), true
	reply, err := http.DefaultClient.Do(r)
	if err != nil {
		t.Fatal(err)
	}
	defer reply.Body.Close()
	text, err := io.ReadAll(reply.Body)
	if err != nil {
		t.Fatal(err)
	}
	return reply.StatusCode, string(text)
}

func TestOnlyTheAuthorGetsIn(t *testing.T) {
	p, other := start(t, ""), start(t, "")
	if !strings.HasPrefix(p.URL(), "http://127.0.0.1:") {
		t.Errorf("the address is %s", p.URL())
	}
	const auth, body = "Authorization", `{"do": "enforce"}`
	bearer := "Bearer " + p.token
	for route, admitted := range map[string]int{"GET /_playground/overview": 200, "POST /_playground/command": 200, "GET /_playground/ws": 400} {
		for _, c := range []struct {
			want    int
			headers []string
		}{
			{admitted, []string{auth, bearer, "Origin", "http://" + p.address}},
			{admitted, []string{auth, bearer, "Host", "localhost:9", "Origin", "http://localhost:9"}},
			{401, nil},
			{401, []string{auth, "Bearer " + other.token}},
			{403, []string{auth, bearer, "Origin", "http://" + other.address}},
			{403, []string{auth, bearer, "Origin", "null"}},
			{403, []string{auth, bearer, "Host", "rebound.example:80", "Origin", "http://rebound.example:80"}},
		} {
			if code, text := request(t, p, route, body, c.headers...); code != c.want || code != 200 && strings.Contains(text, "Secrets") {
				t.Errorf("%s with %q: got %d %s, want %d", route, c.headers, code, text, c.want)
			}
		}
	}
	for body, want := range map[string]string{
		`{"do": "go", "position": 1}`:                             "there is no move 1",
		`{"do": "bot", "seat": -1}`:                               "there is no seat -1",
		`{"do": "save", "name": ".."}`:                            "a name has",
		`{"do": "new", "setup": {"game": "mahjong", "seats": 4}}`: "no typed or scripted game",
		`{"do": "open", "table": "1-1"}`:                          "unknown field",
	} {
		if code, text := request(t, p, "POST /_playground/command", body, auth, bearer); code != 400 || !strings.Contains(text, want) {
			t.Errorf("%s: got %d %s", body, code, text)
		}
	}
}

func TestFramesGetTheScriptAndBothSites(t *testing.T) {
	dir := t.TempDir()
	if err := os.Mkdir(filepath.Join(dir, "assets"), 0o700); err != nil {
		t.Fatal(err)
	}
	for name, content := range map[string]string{"index.html": "<!DOCTYPE html>mine", "assets/a.js": "a()"} {
		if err := os.WriteFile(filepath.Join(dir, name), []byte(content), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	p := start(t, dir)
	const script = `<script src="/_playground/seat.js"></script>`
	for path, want := range map[string]string{
		"/": "<!DOCTYPE html>" + script + "mine", "/_playground/table": "<!doctype html>" + script, "/assets/a.js": "a()", "/icon.svg": "<svg", "/b.js": "404",
	} {
		if _, text := request(t, p, "GET "+path, "", "Accept", "text/html"); !strings.HasPrefix(text, want) {
			t.Errorf("%s: got %.100s, want %s", path, text, want)
		}
	}
}

// frame is a client of the JSON subprotocol.
type frame struct {
	*testing.T
	conn     net.Conn
	received string
}

func connect(t *testing.T, p *Playground, seat int) *frame {
	url := fmt.Sprintf("ws://%s/_playground/ws?seat=%d&token=%s", p.address, seat, p.token)
	conn, _, _, err := ws.Dialer{Protocols: []string{websocket.JSON}}.Dial(t.Context(), url)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { conn.Close() })
	return &frame{T: t, conn: conn}
}

// call fails unless the reply contains want. It collects all messages up to the reply.
func (f *frame) call(method string, table game.TableID, payload, want string) {
	f.Helper()
	err := wsutil.WriteClientText(f.conn, fmt.Appendf(nil, `{"call": {"id": 1, "method": %q, "table": "%d", "payload": %s}}`, method, table, payload))
	var message []byte
	for err == nil && !strings.HasPrefix(string(message), `{"reply"`) {
		message, err = wsutil.ReadServerText(f.conn)
		f.received += string(message) + "\n"
	}
	if err != nil || !strings.Contains(string(message), want) {
		f.Fatalf("%s: got %s, %v, want %s", method, message, err, want)
	}
}

func TestEachFrameGetsOnlyItsOwnView(t *testing.T) {
	p := start(t, "")
	table, foreign := game.MakeTableID(1, 1), game.MakeTableID(2, 1)
	frames := []*frame{connect(t, p, 0), connect(t, p, 1), connect(t, p, game.Public)}
	for seat, f := range frames[:2] {
		f.call("auth.guest", 0, "{}", fmt.Sprintf(`"table":"%d"`, table))
		f.call("table.attach", foreign, "{}", "TABLE_GONE")
		f.call("table.attach", table, "{}", fmt.Sprintf(`"seat":%d`, seat))
	}
	frames[2].call("table.attach", table, "{}", "NOT_SEATED")
	frames[2].call("table.watch", foreign, "{}", "TABLE_GONE")
	frames[2].call("table.watch", anyTable, "{}", `"totals":[0,0]`)
	frames[0].call("queue.list", 0, "{}", "bidding")

	var prompt struct{ Push struct{ Number string } }
	for message := range strings.Lines(frames[0].received) {
		if strings.Contains(message, `"prompt":{`) {
			_ = json.Unmarshal([]byte(message), &prompt)
		}
	}
	move := fmt.Sprintf(`{"number": 1, "prompt": %s, "move": 3}`, prompt.Push.Number)
	frames[1].call("table.move", table, move, "PROMPT_GONE")
	frames[0].call("table.move", table, move, `"OK"`)
	frames[0].call("table.move", table, move, "PROMPT_GONE")

	secrets := author{t, p.session}.state().Secrets
	for i, f := range frames {
		f.call("report", table, "{}", "UNKNOWN_METHOD")
		if !strings.Contains(f.received, `"totals":[3,0]`) {
			t.Errorf("frame %d has not seen the move:\n%s", i, f.received)
		}
		for seat, secret := range secrets {
			if sees := strings.Contains(f.received, fmt.Sprintf(`"%d"`, secret)); sees != (seat == i) {
				t.Errorf("frame %d sees the secret of seat %d: %v", i, seat, sees)
			}
		}
	}
}

// seated returns a frame that asks for signals and is attached.
func seated(t *testing.T, p *Playground, seat int) *frame {
	f := connect(t, p, seat)
	f.send(`{"hello": {"version": 1, "signals": true}}`)
	f.call("auth.guest", 0, "{}", `"OK"`)
	f.call("table.attach", game.MakeTableID(1, 1), "{}", `"OK"`)
	return f
}

func (f *frame) send(message string) {
	if err := wsutil.WriteClientText(f.conn, []byte(message)); err != nil {
		f.Fatal(err)
	}
}

// signals returns the signals and the notices of drops that the frame has received since the last call.
func (f *frame) signals() (all string) {
	f.call("report", 0, "{}", "UNKNOWN_METHOD")
	for message := range strings.Lines(f.received) {
		if strings.HasPrefix(message, `{"signal`) {
			all += message
		}
	}
	f.received = ""
	return all
}

func TestFramesExchangeSignalsByTheRules(t *testing.T) {
	p := start(t, "")
	sender, listener, older := seated(t, p, 0), seated(t, p, 1), connect(t, p, 1)
	older.call("table.attach", game.MakeTableID(1, 1), "{}", `"OK"`)
	expect := func(f *frame, count int, text string) {
		t.Helper()
		if got := f.signals(); strings.Count(got, "\n") != count || !strings.Contains(got, text) {
			t.Errorf("got %q, want %d messages with %q", got, count, text)
		}
	}
	watcher := connect(t, p, game.Public)
	watcher.send(`{"hello": {"version": 1, "signals": true}}`)
	watcher.call("table.watch", anyTable, "{}", `"OK"`)
	sender.send(`{"signal": {"value": 111, "keep": true}}`)
	sender.send(`{"signal": {"value": 111}}`)
	expect(sender, 0, "")
	expect(listener, 2, `"number":"1"`)
	expect(older, 0, "")
	if watcher.call("report", 0, "{}", "UNKNOWN_METHOD"); strings.Count(watcher.received, `"signals"`) < 2 {
		t.Errorf("the spectator has received %s", watcher.received)
	}
	expect(seated(t, p, 1), 1, `"number":"1"`)
	listener.send(`{"signal": {"value": 111}}`)
	expect(listener, 1, "NOT_ALLOWED")

	a := author{t, p.session}
	for signal, want := range map[string]string{"{": "not JSON", strings.Repeat("1", maxSignal+1): "more than 1024 bytes"} {
		if _, err := a.s.do(t.Context(), command{Do: "signal", Signal: signal}); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("got %v, want %q", err, want)
		}
	}
	a.do(command{Do: "signal", Signal: strings.Repeat("1", maxSignal)})
	expect(listener, 1, "")
	if seats := a.s.overview().Seats; seats[0].SignalTo != "seat 1, spectators" || seats[1].SignalTo != "nobody" || seats[0].ChatTo != "" {
		t.Errorf("the page shows %+v", seats)
	}

	a.s.mu.Lock()
	err := a.try(0, 1)
	a.s.mu.Unlock()
	if err != nil {
		t.Fatal(err)
	}
	expect(seated(t, p, 1), 0, "")
	expect(seated(t, p, 0), 1, `"number":"1"`)
	sender.send(`{"signal": {"clear": true}}`)
	expect(sender, 0, "")
	expect(listener, 0, "")
	expect(seated(t, p, 0), 1, `"clear":true`)
}
