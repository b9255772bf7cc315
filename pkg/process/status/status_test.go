package status

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"os"
	"path/filepath"
	"runtime"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"go.uber.org/goleak"

	"teahouse/pkg/base/loopback"
)

func TestMain(m *testing.M) { goleak.VerifyTestMain(m) }

// tokenFile makes a token.
func tokenFile(t *testing.T) (file, token string) {
	t.Helper()
	file = filepath.Join(t.TempDir(), "token")
	err := MakeToken(file)
	if err == nil {
		token, err = LoadToken(file)
	}
	if err != nil {
		t.Fatal(err)
	}
	return file, token
}

// serve runs a status endpoint until stop is called or the test ends.
func serve(t *testing.T, cfg Config, s Source) (p *Page, stop func()) {
	t.Helper()
	if s.Status == nil {
		s.Status = func() any { return Now() }
	}
	ctx, cancel := context.WithCancel(t.Context())
	cfg.Listen = "127.0.0.1:0"
	p, err := Open(ctx, cfg)
	if err != nil {
		t.Fatal(err)
	}
	ended := make(chan error, 1)
	go func() { ended <- p.Serve(ctx, s) }()
	done := false
	stop = func() {
		if done {
			return
		}
		done = true
		cancel()
		if err := <-ended; err != nil {
			t.Error(err)
		}
		if err := p.Close(); err != nil {
			t.Error(err)
		}
	}
	t.Cleanup(stop)
	return p, stop
}

var once = &http.Client{Transport: &http.Transport{DisableKeepAlives: true}}

// TestWhoMayAsk checks the responses of endpoints with and without a token, to clients that send the right token, a wrong one or none.
func TestWhoMayAsk(t *testing.T) {
	file, token := tokenFile(t)
	more := map[string]http.HandlerFunc{"POST /more": func(w http.ResponseWriter, _ *http.Request) { w.WriteHeader(http.StatusNoContent) }}
	missing := func() []string { return []string{"no leader", "no link"} }
	closed, _ := serve(t, Config{TokenFile: file, Pprof: true}, Source{More: more, Missing: missing})
	plain, _ := serve(t, Config{TokenFile: file}, Source{More: more})
	open, _ := serve(t, Config{}, Source{More: more})
	right, wrong, none := "Bearer "+token, "Bearer "+token[1:]+"x", ""

	for _, c := range []struct {
		page          *Page
		ask, show     string
		code          int
		body, refused string
	}{
		{closed, "GET /livez", none, 200, "live\n", ""},
		{closed, "GET /readyz", none, 503, "no leader\nno link\n", ""},
		{plain, "GET /readyz", none, 200, "ready\n", ""},
		{closed, "GET /status", right, 200, "", ""},
		{closed, "GET /status", strings.Replace(right, "B", "b", 1), 200, "", ""},
		{closed, "GET /status", none, 401, "", "x"},
		{closed, "GET /status", wrong, 401, "", "x"},
		{closed, "GET /status", "Bearer ", 401, "", "x"},
		{closed, "GET /status", "Basic " + token, 401, "", "x"},
		{closed, "GET /status", token, 401, "", "x"},
		{closed, "GET /none", none, 401, "", "x"},
		{closed, "GET /none", right, 404, "", ""},
		{closed, "POST /gc", right, 200, "", ""},
		{closed, "POST /gc", wrong, 401, "", "x"},
		{closed, "GET /gc", right, 405, "", ""},
		{closed, "POST /more", right, 204, "", ""},
		{closed, "POST /more", none, 401, "", "x"},
		{closed, "GET /debug/pprof/heap", right, 200, "", ""},
		{closed, "GET /debug/pprof/profile?seconds=1", right, 200, "", ""},
		{closed, "GET /debug/pprof/heap", none, 401, "", "x"},
		{plain, "GET /debug/pprof/heap", right, 404, "", ""},
		{open, "GET /livez", none, 200, "live\n", ""},
		{open, "GET /status", none, 200, "", ""},
		{open, "GET /status", wrong, 200, "", ""},
		{open, "POST /gc", none, 404, "", ""},
		{open, "POST /more", none, 404, "", ""},
	} {
		method, path, _ := strings.Cut(c.ask, " ")
		req, err := http.NewRequestWithContext(t.Context(), method, "http://"+c.page.Addr()+path, nil)
		if err != nil {
			t.Fatal(err)
		}
		if c.show != none {
			req.Header.Set("Authorization", c.show)
		}
		before := c.page.Stats().Refused
		resp, err := once.Do(req)
		if err != nil {
			t.Errorf("%s: %v", c.ask, err)
			continue
		}
		body, err := io.ReadAll(resp.Body)
		resp.Body.Close()
		if resp.StatusCode != c.code || err != nil || c.body != "" && string(body) != c.body || strings.Contains(string(body), token) {
			t.Errorf("%s with %.9q…: %d %q, %v; want %d %q", c.ask, c.show, resp.StatusCode, body, err, c.code, c.body)
		}
		if counted := c.page.Stats().Refused > before; counted != (c.refused != "") {
			t.Errorf("%s with %.9q…: counted as refused: %v", c.ask, c.show, counted)
		}
	}
}

// Without a token, a Host other than localhost or a loopback address is refused, which prevents DNS rebinding.
func TestForeignNames(t *testing.T) {
	for host, ours := range map[string]bool{
		"localhost": true, "localhost:7800": true, "127.0.0.1:7800": true, "127.9.9.9": true, "[::1]:7800": true, "[::1]": true,
		"": false, "evil.example": false, "evil.example:7800": false, "10.0.0.1:7800": false, "127.0.0.1.evil.example": false,
	} {
		if loopback.Is(host) != ours {
			t.Errorf("%q is ours: %v", host, !ours)
		}
	}
	p, _ := serve(t, Config{}, Source{})
	for path, code := range map[string]int{"/status": http.StatusMisdirectedRequest, "/livez": http.StatusOK} {
		req, err := http.NewRequestWithContext(t.Context(), http.MethodGet, "http://"+p.Addr()+path, nil)
		if err != nil {
			t.Fatal(err)
		}
		req.Host = "evil.example"
		resp, err := once.Do(req)
		if err != nil {
			t.Fatal(err)
		}
		resp.Body.Close()
		if resp.StatusCode != code {
			t.Errorf("%s: %s", path, resp.Status)
		}
	}
}

func TestOpenRefuses(t *testing.T) {
	file, _ := tokenFile(t)
	short, loose := filepath.Join(t.TempDir(), "short"), filepath.Join(t.TempDir(), "loose")
	if err := errors.Join(os.WriteFile(short, []byte("secret"), 0o600), os.WriteFile(loose, []byte(strings.Repeat("s", 32)), 0o644)); err != nil {
		t.Fatal(err)
	}
	for _, c := range []struct {
		cfg  Config
		want string // text expected in the error; "" = no error
	}{
		{Config{Listen: "127.0.0.1:0"}, ""},
		{Config{Listen: "localhost:0"}, ""},
		{Config{Listen: "0.0.0.0:0", TokenFile: file}, ""},
		{Config{Listen: "0.0.0.0:0"}, "--status-token-file"},
		{Config{Listen: ":0"}, "--status-token-file"},
		{Config{Listen: "127.0.0.1:0", Pprof: true}, "--status-token-file"},
		{Config{Listen: "127.0.0.1:0", TokenFile: short}, "16 characters"},
		{Config{Listen: "127.0.0.1:0", TokenFile: loose}, "chmod 600"},
	} {
		p, err := Open(t.Context(), c.cfg)
		if c.want == "" && err != nil || c.want != "" && (err == nil || !strings.Contains(err.Error(), c.want) || strings.Contains(err.Error(), "secret")) {
			t.Errorf("%+v: %v, want %q", c.cfg, err, c.want)
		}
		if err == nil {
			p.Close()
		}
	}
	if p, err := Open(t.Context(), Config{}); p != nil || err != nil || p.Stats() != (Stats{}) {
		t.Errorf("no page: %v, %v", p, err)
	}
}

// A client that holds the maximum number of connections, idle or mid-request, cannot lock out others.
func TestHeldConnections(t *testing.T) {
	p, _ := serve(t, Config{}, Source{})
	for _, says := range []string{"", "GET /livez HTTP/1.1\r\n", "GET /livez HTTP/1.1\r\nHost: x\r\n\r\n", "POST /livez HTTP/1.1\r\nHost: x\r\nContent-Length: 9\r\n\r\n"} {
		var held []net.Conn
		for range 3 * maxConns {
			conn, err := net.Dial("tcp", p.Addr())
			if err != nil {
				t.Fatal(err)
			}
			held = append(held, conn)
			io.WriteString(conn, says)
		}
		if err := (Client{HTTP: once}).Read(t.Context(), p.Addr(), new(Process)); err != nil {
			t.Errorf("%.20q: %v", says, err)
		}
		if s := p.Stats(); s.Conns > maxConns || s.Dropped < 2*maxConns {
			t.Errorf("%.20q: %+v", says, s)
		}
		for _, conn := range held {
			conn.Close()
		}
	}
}

// At the connection limit, the address with the most connections loses its oldest one.
func TestWhoIsDropped(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var d Port
		come := func(from string) *visiting {
			time.Sleep(time.Second)
			v := &visiting{from: from}
			d.changed(v, http.StateNew)
			return v
		}
		operator := come("10.0.0.1:1")
		var greedy []*visiting
		for i := range maxConns + 9 {
			greedy = append(greedy, come(fmt.Sprintf("10.0.0.2:%d", i+1)))
		}
		for i, v := range greedy {
			if v.closed != (i < 10) {
				t.Errorf("greedy connection %d closed: %v", i, v.closed)
			}
		}
		d.changed(greedy[0], http.StateClosed) // net/http reports the close after the port has already dropped the connection
		d.changed(operator, http.StateClosed)
		if come("10.0.0.3:1"); operator.closed || greedy[10].closed || d.Stats() != (Stats{Conns: maxConns, Dropped: 10}) {
			t.Errorf("%+v, the operator's closed: %v", d.Stats(), operator.closed)
		}
	})
}

type visiting struct {
	net.Conn
	from   string
	closed bool
}

func (v *visiting) RemoteAddr() net.Addr { return address(v.from) }
func (v *visiting) Close() error         { v.closed = true; return nil }

type address string

func (address) Network() string  { return "tcp" }
func (a address) String() string { return string(a) }

func TestPace(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var p pace
		began := time.Now()
		for range 11 {
			p.wait(t.Context())
		}
		if took := time.Since(began); took != 10*answerEvery {
			t.Errorf("11 questions took %v", took)
		}
		time.Sleep(time.Minute)
		began = time.Now()
		if p.wait(t.Context()); time.Since(began) != 0 {
			t.Error("who comes alone waits")
		}
	})
}

func TestCollect(t *testing.T) {
	file, token := tokenFile(t)
	p, _ := serve(t, Config{TokenFile: file}, Source{})
	garbage := make([]byte, 64<<20)
	var before, after Process
	c := Client{Token: token, HTTP: once}
	if err := c.Read(t.Context(), p.Addr(), &before); err != nil || before.Goroutines < 2 || before.HeapBytes < uint64(len(garbage)) {
		t.Errorf("%+v, %v", before, err)
	}
	runtime.KeepAlive(garbage)
	if err := c.Post(t.Context(), "http://"+p.Addr()+"/status", "/gc", nil, &after); err != nil || after.HeapBytes > before.HeapBytes-32<<20 {
		t.Errorf("%d bytes after a collection, %d before, %v", after.HeapBytes, before.HeapBytes, err)
	}
	if err := c.Post(t.Context(), p.Addr(), "/none", nil, nil); !errors.Is(err, ErrNoSuch) {
		t.Error(err)
	}
}

// Serve finishes a response in progress before it returns, so the Source is never in use afterwards.
func TestServeFinishes(t *testing.T) {
	began, stopping, finished := make(chan struct{}), make(chan struct{}), false
	p, stop := serve(t, Config{}, Source{Status: func() any {
		close(began)
		<-stopping
		finished = true
		return Process{Goroutines: 7}
	}})
	answered := make(chan error, 1)
	var said Process
	go func() { answered <- Client{HTTP: once}.Read(t.Context(), p.Addr(), &said) }()
	<-began
	go func() {
		defer close(stopping)
		for { // wait until the listener refuses connections
			nc, err := net.Dial("tcp", p.Addr())
			if err != nil {
				return
			}
			nc.Close()
		}
	}()
	stop()
	if !finished {
		t.Error("it returned before the answer")
	}
	if err := <-answered; err != nil || said.Goroutines != 7 {
		t.Errorf("%+v, %v", said, err)
	}
}

// The allocation counters are cumulative, so that a benchmark can divide their growth by the number of moves.
func TestAllocationsCount(t *testing.T) {
	before := Now()
	var kept [][]byte
	for range 1000 {
		kept = append(kept, make([]byte, 1000))
	}
	after := Now()
	runtime.KeepAlive(kept)
	if after.Mallocs < before.Mallocs+1000 || after.AllocBytes < before.AllocBytes+1000*1000 {
		t.Errorf("%+v, before %+v", after, before)
	}
}
