package httpapi

import (
	"bufio"
	"io"
	"net"
	"net/http"
	"strings"
	"testing"
	"time"

	"teahouse/pkg/wire"
)

// attack is a malformed request that must be rejected without effect.
type attack struct {
	query, body string
	want        int
}

// attacks lists malformed requests by method. Every HTTP method of the protocol needs an entry.
var attacks = map[string][]attack{
	"auth.guest": {
		{body: `{"name":7}`, want: 400}, {body: `{"player":"7"}`, want: 400}, {body: `{"name":"a"`, want: 400},
		{body: `{"name":"a"}{"name":"b"}`, want: 400}, {query: "?name=a", want: 400}, {body: strings.Repeat("[", 4000), want: 400},
		{body: `{"name":"` + strings.Repeat("a", maxBody) + `"}`, want: 413},
	},
	"auth.resume": {{body: `{"token":"v4.public.x"}`, want: 400}, {query: "?token=v4.public.x", want: 400}},
	"auth.logout": {{body: `{"player":"8"}`, want: 400}, {body: `null null`, want: 400}},
	"auth.register": {
		{body: `{"name":"Ann","password":["correct horse"]}`, want: 400}, {body: `{"name":"Ann","token":"v4.public.x"}`, want: 400},
		{query: "?name=Ann&password=correct+horse", want: 400}, {body: `{"password":"` + strings.Repeat("a", maxBody) + `"}`, want: 413},
	},
	"auth.login":       {{query: "?name=Ann&password=correct+horse", want: 400}, {body: `{"name":{"$ne":null}}`, want: 400}, {body: `{"player":"8"}`, want: 400}},
	"auth.recover":     {{query: "?name=Ann&code=AAAA", want: 400}, {body: `{"code":{"$gt":""}}`, want: 400}, {body: `{"player":"8"}`, want: 400}},
	"auth.oidc":        {{query: "?idToken=a.b.c", want: 400}, {body: `{"idToken":"a.b.c","token":"v4.public.x"}`, want: 400}, {body: `{"player":"8"}`, want: 400}},
	"auth.authorize":   {{query: "?issuer=a", want: 400}, {body: `{"clientId":"a"}`, want: 400}},
	"auth.exchange":    {{query: "?verifier=a", want: 400}, {body: `{"response":"` + strings.Repeat("a", maxIDToken) + `"}`, want: 413}},
	"app.*":            {{query: "?json=1", want: 400}, {body: `{"json":"1","player":"8"}`, want: 400}, {body: `{"json":"` + strings.Repeat("a", maxApp) + `"}`, want: 413}},
	"auth.options":     {{query: "?player=8", want: 400}},
	"account.settings": {{query: "?player=8", want: 400}},
	"account.rename":   {{body: `{"name":"Ann","player":"8"}`, want: 400}, {query: "?name=Ann", want: 400}},
	"account.password": {{body: `{"next":"correct horse","player":"8"}`, want: 400}, {query: "?next=correct+horse", want: 400}},
	"account.codes":    {{body: `{"player":"8"}`, want: 400}, {query: "?player=8", want: 400}},
	"account.signout":  {{body: `{"device":"-1"}`, want: 400}, {body: `{"player":"8"}`, want: 400}},
	"account.delete":   {{body: `{"player":"8"}`, want: 400}, {query: "?player=8", want: 400}},
	"bot.list":         {{query: "?player=8", want: 400}},
	"bot.make":         {{body: `{"name":"a","owner":"8"}`, want: 400}, {query: "?name=a", want: 400}},
	"bot.drop":         {{body: `{"player":-1}`, want: 400}, {query: "?player=8", want: 400}},
	"queue.list":       {{query: "?player=8", want: 400}, {query: "?%zz", want: 400}},
	"room.list":        {{query: "?offset=-1", want: 400}, {query: "?game=a&game=b", want: 400}, {query: "?player=8", want: 400}},
	"room.invitation":  {{query: "?code=-1", want: 400}, {query: "?code=4294967296", want: 400}, {query: "?code=1&code=2", want: 400}},
	"account.profile":  {{query: "?player=8", want: 400}, {query: "?a;b", want: 400}},
	"archive.events":   {{query: "?table=-1&hand=1", want: 400}, {query: "?table=1&hand=1&from=4294967296", want: 400}, {query: "?table=1&hand=1&player=8", want: 400}},
	"archive.analyse":  {{query: "?table=1&hand=1&seat=-1", want: 400}, {query: "?table=1&hand=1&player=8", want: 400}},
	"archive.share":    {{query: "?table=1&hand=1", want: 400}, {body: `{"table":"1","hand":1,"player":"8"}`, want: 400}, {body: `{"hand":-1}`, want: 400}},
	"archive.links":    {{query: "?player=8", want: 400}},
	"archive.unshare":  {{query: "?link=a", want: 400}, {body: `{"link":{"$ne":""}}`, want: 400}},
	"archive.shared":   {{query: "?link=a&link=b", want: 400}, {query: "?link=a&from=-1", want: 400}, {query: "?link=a&player=8", want: 400}},
	"archive.upload": {
		{query: "?file=AAAA", want: 400}, {body: `{"file":"AAAA","player":"8"}`, want: 400}, {body: `{"file":"not base64"}`, want: 400},
		{body: `{"file":"` + strings.Repeat("a", maxFile) + `"}`, want: 413},
	},
	"inventory.change": {
		{query: "?game=a", want: 400}, {body: `{"game":"a","json":"1","player":"8"}`, want: 400}, {body: `{"json":{"buy":4}}`, want: 400},
	},
	"inventory.get":   {{query: "?game=a&player=8", want: 400}, {query: "?game=a&game=b", want: 400}},
	"archive.hide":    {{query: "?hidden=true", want: 400}, {body: `{"hidden":true,"player":"8"}`, want: 400}, {body: `{"hidden":"yes"}`, want: 400}},
	"daily.get":       {{query: "?day=-1", want: 400}, {query: "?day=4294967296", want: 400}, {query: "?player=8", want: 400}},
	"daily.play":      {{query: "?day=1", want: 400}, {body: `{"day":1,"player":"8"}`, want: 400}, {body: `{"day":1,"number":"-1"}`, want: 400}, {body: `{"move":7}`, want: 400}},
	"ladder.show":     {{query: "?player=8", want: 400}},
	"ladder.play":     {{query: "?turn=1", want: 400}, {body: `{"turn":"1","player":"8"}`, want: 400}, {body: `{"turn":"-1"}`, want: 400}, {body: `{"move":7}`, want: 400}},
	"account.hands":   {{query: "?limit=-1", want: 400}, {query: "?limit=1&limit=2", want: 400}, {query: "?before=18446744073709551616", want: 400}, {query: "?player=8", want: 400}},
	"account.records": {{query: "?player=8", want: 400}},
	"match.list":      {{query: "?player=8", want: 400}},
	"match.result":    {{query: "?id=-1", want: 400}, {query: "?id=1&id=2", want: 400}, {query: "?id=1&player=8", want: 400}},
	"match.seen":      {{query: "?id=1", want: 400}, {body: `{"id":"1","player":"8"}`, want: 400}, {body: `{"id":"-1"}`, want: 400}},
	"chat.lines":      {{query: "?limit=-1", want: 400}, {query: "?player=8", want: 400}, {query: "?with=8&with=9", want: 400}},
	"chat.talks":      {{query: "?player=8", want: 400}},
	"chat.said":       {{query: "?player=8", want: 400}, {query: "?from=-1", want: 400}},
	"chat.blocked":    {{query: "?player=8", want: 400}},
	"friend.list":     {{query: "?player=8", want: 400}},
	"player.profile":  {{query: "?player=-1", want: 400}, {query: "?player=8&player=9", want: 400}, {query: "?player=8&name=x", want: 400}},
	"news.list":       {{query: "?player=8", want: 400}},
	"board.show":      {{query: "?limit=-1", want: 400}, {query: "?among=a&among=b", want: 400}, {query: "?limit=1&limit=2", want: 400}, {query: "?board=a&mode[]=b", want: 400}, {query: "?player=8", want: 400}},
}

func TestAttacks(t *testing.T) {
	w := newWorld(t, nil)
	cookie := w.login()
	before := w.nodes.count()
	posts := 0
	refused := func(what string, m wire.Method, want int, got said) {
		t.Helper()
		if got.status != want || w.nodes.count() != before {
			t.Errorf("%s, %s: %d %s, want %d; %d calls", m.Name, what, got.status, got.body, want, w.nodes.count()-before)
			before = w.nodes.count()
		}
		got.problem(t)
		if got.header.Get("Set-Cookie") != "" {
			t.Errorf("%s, %s: the browser forgets a token that may be good elsewhere", m.Name, what)
		}
	}
	for _, m := range wire.NewMethods().All() {
		if m.HTTP.Path == "" {
			continue
		}
		if len(attacks[m.Name]) == 0 {
			t.Errorf("%s has no row in the table of attacks", m.Name)
		}
		ask := func(verb, body string, headers ...string) said {
			return w.ask(verb, m.HTTP.Path, body, append(headers, "Cookie", cookie)...)
		}
		for _, a := range attacks[m.Name] {
			refused(a.query+a.body[:min(len(a.body), 40)], m, a.want, w.ask(m.HTTP.Verb, m.HTTP.Path+a.query, a.body, "Cookie", cookie))
		}
		if !m.HTTP.Anybody {
			refused("without a login", m, 401, w.ask(m.HTTP.Verb, m.HTTP.Path, ""))
			refused("with a made-up cookie", m, 401, w.ask(m.HTTP.Verb, m.HTTP.Path, "", "Cookie", plainCookie+"=v4.public.AAAA"))
			refused("with another scheme", m, 401, w.ask(m.HTTP.Verb, m.HTTP.Path, "", "Authorization", "Basic "+strings.SplitN(cookie, "=", 2)[1]))
		}
		refused("by another verb", m, 405, ask("DELETE", ""))
		refused("by a verb that no browser has", m, 405, ask("BREW", ""))
		if m.HTTP.Verb == "GET" {
			refused("with a body", m, 400, ask("GET", "{}"))
			continue
		}
		posts++
		refused("by a GET", m, 405, ask("GET", ""))
		refused("by a form", m, 415, w.raw("POST", "POST "+m.HTTP.Path+" HTTP/1.1\r\nHost: x\r\nCookie: "+cookie+"\r\nContent-Type: text/plain\r\nContent-Length: 2\r\n\r\n{}"))
		for what, headers := range map[string][]string{
			"from a page elsewhere":  {"Origin", "https://evil.example"},
			"from a sandboxed frame": {"Origin", "null"},
			"from a neighbour":       {"Sec-Fetch-Site", "same-site"},
			"across sites":           {"Sec-Fetch-Site", "cross-site", "Origin", "http://" + w.addr},
		} {
			refused(what, m, 403, ask("POST", "{}", headers...))
		}
	}
	if s := w.api.Stats(); int(s.Foreign) != 4*posts || int(s.Answers[403]) != 4*posts || s.Answers[405] == 0 {
		t.Errorf("counted %+v", s)
	}
}

// A proxy and the gateway must not disagree about where a request ends. An ambiguous request closes the connection, and the bytes after it
// are not served as another request.
func TestSmuggling(t *testing.T) {
	w := newWorld(t, nil)
	const hidden = "POST /api/v1/auth/guest HTTP/1.1\r\nHost: x\r\nContent-Length: 0\r\n\r\n"
	for name, head := range map[string]string{
		"length and chunks":       "Content-Length: 5\r\nTransfer-Encoding: chunked\r\n\r\n0\r\n\r\n",
		"chunks alone":            "Transfer-Encoding: chunked\r\n\r\n0\r\n\r\n",
		"chunks twice":            "Transfer-Encoding: chunked\r\nTransfer-Encoding: chunked\r\n\r\n0\r\n\r\n",
		"chunks of another name":  "Transfer-Encoding: xchunked\r\n\r\n0\r\n\r\n",
		"hidden chunks":           "Transfer-Encoding : chunked\r\n\r\n0\r\n\r\n",
		"two lengths":             "Content-Length: 0\r\nContent-Length: 5\r\n\r\n",
		"a signed length":         "Content-Length: +0\r\n\r\n",
		"a list of lengths":       "Content-Length: 0, 5\r\n\r\n",
		"a folded header":         "X: a\r\n b: c\r\nContent-Length : 0\r\n\r\n",
		"a null in a header":      "X: a\x00b\r\n\r\n",
		"a GET's body":            "Content-Length: 99999\r\n\r\n",
		"a header without a name": ": x\r\n\r\n",
		"two hosts":               "Host: y\r\n\r\n",
	} {
		verb := "POST"
		if name == "a GET's body" {
			verb = "GET"
		}
		conn, err := net.Dial("tcp", w.addr)
		if err != nil {
			t.Fatal(err)
		}
		conn.SetDeadline(time.Now().Add(time.Minute))
		if _, err := io.WriteString(conn, verb+" /api/v1/me HTTP/1.1\r\nHost: x\r\n"+head+hidden); err != nil {
			t.Fatal(err)
		}
		from := bufio.NewReader(conn)
		first := w.answer(verb, from)
		if first.status < 400 || first.status >= 500 && first.status != http.StatusNotImplemented {
			t.Errorf("%s: %d %s", name, first.status, first.body)
		}
		if rest, _ := io.ReadAll(from); len(rest) > 0 || w.nodes.count() > 0 {
			t.Errorf("%s: what was hidden is answered: %.200s", name, rest)
		}
		conn.Close()
	}
}

func TestBounds(t *testing.T) {
	w := newWorld(t, nil)
	if r := w.ask("GET", "/livez", "", "X-Long", strings.Repeat("a", 2*maxHeader)); r.status != http.StatusRequestHeaderFieldsTooLarge {
		t.Errorf("a long header: %d", r.status)
	}
	if r := w.ask("GET", "/livez?"+strings.Repeat("a", 2*maxHeader), ""); r.status != http.StatusRequestHeaderFieldsTooLarge {
		t.Errorf("a long URL: %d", r.status)
	}
	w.visit.set(func(v *visit) { v.asked = 1 })
	if r := w.ask("GET", "/livez", ""); r.status != 200 {
		t.Errorf("the last request: %d", r.status)
	}
	if r := w.ask("GET", "/livez", ""); r.status != 429 || r.problem(t).Code != "TOO_OFTEN" || r.header.Get("Retry-After") == "" {
		t.Errorf("one too many: %d %s", r.status, r.body)
	}
	w.visit.set(func(v *visit) { v.asked, v.logins, v.resumes = -1, 1, 1 })
	cookie := w.login()
	for path, want := range map[string]int{"/api/v1/auth/guest": 429, "/api/v1/me": 200} {
		verb := "POST"
		if want == 200 {
			verb = "GET"
		}
		if r := w.ask(verb, path, "", "Cookie", cookie); r.status != want {
			t.Errorf("%s without log-ins left: %d", path, r.status)
		}
	}
	if r := w.ask("POST", "/api/v1/auth/resume", "", "Cookie", cookie); r.status != 200 {
		t.Errorf("the last resume: %d", r.status)
	}
	if r := w.ask("POST", "/api/v1/auth/resume", "", "Cookie", cookie); r.status != 429 {
		t.Errorf("one resume too many: %d", r.status)
	}
	w.visit.set(func(v *visit) { v.resumes = -1 })
	w.ask("POST", "/api/v1/auth/resume", "", "Cookie", "teahouse=x")
	w.visit.set(func(v *visit) {
		if v.good != 1 || v.bad != 1 {
			t.Errorf("%d good and %d bad tokens were counted", v.good, v.bad)
		}
		v.room = false
	})
	if r := w.ask("GET", "/livez", ""); r.status != 503 {
		t.Errorf("without room: %d", r.status)
	}
	if s := w.api.Stats(); s.Full != 1 {
		t.Errorf("counted %+v", s)
	}
}

// Valid resumes on one connection refund only one new connection to the address's rate limit.
func TestOneConnectionMakesRoomForOne(t *testing.T) {
	w := newWorld(t, nil)
	cookie := w.login()
	conn, err := net.Dial("tcp", w.addr)
	if err != nil {
		t.Fatal(err)
	}
	defer conn.Close()
	from := bufio.NewReader(conn)
	for range 3 {
		io.WriteString(conn, "POST /api/v1/auth/resume HTTP/1.1\r\nHost: x\r\nContent-Length: 0\r\nCookie: "+cookie+"\r\n\r\n")
		if r := w.answer("POST", from); r.status != 200 {
			t.Fatalf("%d %s", r.status, r.body)
		}
	}
	w.visit.set(func(v *visit) {
		if v.good != 1 {
			t.Errorf("%d were counted", v.good)
		}
	})
}

// Idle connections are closed as soon as Run ends, and release what they held of the address's limits.
func TestFarewell(t *testing.T) {
	w := newWorld(t, nil)
	conn, err := net.Dial("tcp", w.addr)
	if err != nil {
		t.Fatal(err)
	}
	defer conn.Close()
	from := bufio.NewReader(conn)
	io.WriteString(conn, "GET /livez HTTP/1.1\r\nHost: x\r\n\r\n")
	if r := w.answer("GET", from); r.status != 200 {
		t.Fatal(r.status)
	}
	half, err := net.Dial("tcp", w.addr)
	if err != nil {
		t.Fatal(err)
	}
	defer half.Close()
	io.WriteString(half, "GET /livez HTTP/1.1\r\nHo")
	w.end()
	for _, c := range []io.Reader{from, half} {
		if _, err := io.ReadAll(c); err != nil && !strings.Contains(err.Error(), "reset") {
			t.Error(err)
		}
	}
	<-w.ended
	if late, err := net.Dial("tcp", w.addr); err == nil {
		if n, _ := io.Copy(io.Discard, late); n != 0 {
			t.Error("somebody came in after the end")
		}
		late.Close()
	}
}
