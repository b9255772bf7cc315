package httpapi

import (
	"bufio"
	"context"
	"crypto/ed25519"
	"encoding/json"
	"io"
	"log/slog"
	"net"
	"net/http"
	"net/netip"
	"strings"
	"sync"
	"testing"
	"time"

	"go.uber.org/goleak"
	"google.golang.org/protobuf/proto"

	"teahouse/gateway/conn/availability"
	"teahouse/gateway/session"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/token"
	"teahouse/pkg/wire"
	"teahouse/pkg/wire/wirepb"
)

func TestMain(m *testing.M) { goleak.VerifyTestMain(m) }

// nodes is a fake Upstream that answers like real nodes, always for player 7.
type nodes struct {
	signer *token.Signer

	mu     sync.Mutex
	calls  []*linkpb.Request
	refuse *linkpb.Response // the response to every call; nil = answer normally
	ended  map[uint64]bool  // revoked logins, by token family
}

const player = 7

func (n *nodes) Call(req *linkpb.Request, scope wirepb.Scope, done func(*linkpb.Response)) {
	n.mu.Lock()
	defer n.mu.Unlock()
	n.calls = append(n.calls, req)
	if n.refuse != nil {
		done(n.refuse)
		return
	}
	sign := func(f func(token.Claims, time.Time) (string, error)) string {
		text, err := f(token.Claims{Player: player, Guest: true, Family: 9}, time.Now())
		if err != nil {
			panic(err)
		}
		return text
	}
	var m proto.Message
	switch req.Method {
	case "auth.guest":
		g := &wirepb.GuestRequest{}
		if err := proto.Unmarshal(req.Payload, g); err != nil {
			panic(err)
		}
		m = &wirepb.LoginReply{Player: player, Name: g.Name, Token: sign(n.signer.Sign), Epoch: 9}
	case "cluster.renew":
		m = &linkpb.RenewReply{Token: sign(n.signer.Sign), Access: sign(n.signer.SignAccess), Name: "Ann"}
	case "auth.logout":
		n.ended[req.Family.Number] = true
		m = &wirepb.LogoutReply{}
	case "account.profile":
		m = &wirepb.ProfileReply{Player: req.Player, Name: "Ann", Points: 1000, Rating: 1500}
	case "account.hands":
		m = &wirepb.HandsReply{Hands: []*wirepb.HandLine{{Id: 1, Score: -5, Queue: "standard"}}}
	case "board.show":
		m = &wirepb.BoardReply{Lines: []*wirepb.BoardLine{{Place: 1, Player: 7, Name: "Ann", Value: 1100}}, Players: 1}
	case "chat.lines":
		m = &wirepb.LinesReply{Lines: []*wirepb.ChatLine{{Number: 3, Player: 7, Name: "Ann", Text: "tea", Key: 5}}, Until: 3, Last: 3}
	case "chat.talks":
		m = &wirepb.TalksReply{Talks: []*wirepb.Talk{{With: 8, Name: "Bob", Last: 2, Unread: 1}}}
	case "chat.blocked":
		m = &wirepb.BlockedReply{Players: []*wirepb.Person{{Player: 8, Name: "Bob"}}}
	case "friend.list":
		m = &wirepb.FriendsReply{Friends: []*wirepb.Friend{{Player: 8, Name: "Bob", State: wirepb.Friend_FRIENDS}}}
	case "player.profile":
		m = &wirepb.PersonReply{Player: 8, Name: "Bob", Rating: 1000}
	case "news.list":
		m = &wirepb.NewsReply{News: []*wirepb.News{{Id: 1, En: "tea"}}}
	case "room.list":
		m = &wirepb.RoomListReply{Total: 1, Rooms: []*wirepb.ListedRoom{{Code: 1, Host: &wirepb.Person{Player: 8, Name: "Bob"}, Play: &wirepb.RoomPlay{Game: "gomoku"}}}}
	case "room.invitation":
		m = &wirepb.RoomInvitationReply{Host: "Bob", Game: "gomoku"}
	case "queue.list":
		m = &wirepb.ListReply{Queues: []*wirepb.QueueInfo{{Name: "standard", Modes: []*wirepb.ModeInfo{{Name: "xuezhan", Seats: 4, Rules: []byte("{}"), Forming: []*wirepb.Forming{{Stake: 1}}}}, Stakes: []uint32{1}, Hands: []uint32{8}}}}
	default:
		panic("nobody asks for " + req.Method)
	}
	payload, err := proto.Marshal(m)
	if err != nil {
		panic(err)
	}
	done(&linkpb.Response{Payload: payload})
}

// answer makes r the response to every call; nil restores the normal answers.
func (n *nodes) answer(r *linkpb.Response) {
	n.mu.Lock()
	defer n.mu.Unlock()
	n.refuse = r
}

// forgive clears the revoked logins.
func (n *nodes) forgive() {
	n.mu.Lock()
	defer n.mu.Unlock()
	clear(n.ended)
}

func (n *nodes) count() int {
	n.mu.Lock()
	defer n.mu.Unlock()
	return len(n.calls)
}

func (n *nodes) last() *linkpb.Request {
	n.mu.Lock()
	defer n.mu.Unlock()
	if len(n.calls) == 0 {
		return nil
	}
	return n.calls[len(n.calls)-1]
}

func (n *nodes) RevocationReason(_, family uint64) string {
	n.mu.Lock()
	defer n.mu.Unlock()
	if n.ended[family] {
		return "this login was revoked: log in again"
	}
	return ""
}

func (n *nodes) Number() uint64 { return 77 }

// visit is a fake Visitor that counts the use of an address's limits.
type visit struct {
	mu                     sync.Mutex
	left                   int // calls of Leave
	held, good, bad        int
	logins, resumes, asked int // remaining logins, resumes and requests; negative = unlimited
	room                   bool
	secure                 bool
}

func (v *visit) take(of *int) bool {
	v.mu.Lock()
	defer v.mu.Unlock()
	if *of == 0 {
		return false
	}
	*of--
	return true
}

func (v *visit) set(f func(*visit)) {
	v.mu.Lock()
	defer v.mu.Unlock()
	f(v)
}

func (v *visit) Trusted() bool { return false }
func (v *visit) Login() bool   { return v.take(&v.logins) }
func (v *visit) Resume() bool  { return v.take(&v.resumes) }
func (v *visit) Known()        { v.set(func(v *visit) { v.asked++ }) }
func (v *visit) Request() bool { return v.take(&v.asked) }

func (*visit) LoginsChosen() bool                        { return false }
func (*visit) Check(availability.Check) (int, string)    { return http.StatusOK, "ok" }
func (*visit) AnswerCheck(net.Conn, io.Writer) bool      { return false }
func (*visit) Proxy() (netip.Addr, bool)                 { return netip.Addr{}, false }
func (*visit) Assign(netip.Addr, bool, bool) *wirepb.Bye { return nil }
func (*visit) Release()                                  {}

func (v *visit) Secure() bool {
	v.mu.Lock()
	defer v.mu.Unlock()
	return v.secure
}

func (v *visit) Resumed(good bool) {
	v.mu.Lock()
	defer v.mu.Unlock()
	if good {
		v.good++
	} else {
		v.bad++
	}
}

func (v *visit) Leave() { v.set(func(v *visit) { v.left++ }) }

func (v *visit) Hold(n int) bool {
	v.mu.Lock()
	defer v.mu.Unlock()
	if !v.room && n > 0 {
		return false
	}
	v.held += n
	return true
}

// world is a running Server that tests reach over real TCP connections.
type world struct {
	t     *testing.T
	nodes *nodes
	visit *visit
	api   *Server
	addr  string
	log   *strings.Builder
	end   context.CancelFunc // ends Run
	ended chan struct{}
}

func newWorld(t *testing.T, edit func(*Config)) *world {
	t.Helper()
	_, secret, err := ed25519.GenerateKey(nil)
	if err != nil {
		t.Fatal(err)
	}
	signer, err := token.NewSigner(secret)
	if err != nil {
		t.Fatal(err)
	}
	w := &world{
		t: t, nodes: &nodes{signer: signer, ended: map[uint64]bool{}}, log: &strings.Builder{}, ended: make(chan struct{}),
		visit: &visit{logins: -1, resumes: -1, asked: -1, room: true},
	}
	cfg := Config{Upstream: w.nodes, Logins: w.nodes, Verifier: signer.Verifier(), Socket: func(_ net.Conn, from Visitor, _ session.Via) { from.Leave() }, Version: "test", Logger: slog.New(slog.NewTextHandler(w.log, &slog.HandlerOptions{Level: slog.LevelDebug}))}
	if edit != nil {
		edit(&cfg)
	}
	if w.api, err = New(cfg); err != nil {
		t.Fatal(err)
	}
	w.api.http.IdleTimeout, w.api.http.ReadHeaderTimeout = time.Hour, time.Hour // so that no test passes because of a timeout
	ln, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	w.addr = ln.Addr().String()
	ctx, end := context.WithCancel(context.Background())
	w.end = end
	var running sync.WaitGroup
	came := 0
	running.Go(func() { defer close(w.ended); w.api.Run(ctx) })
	running.Go(func() {
		for {
			conn, err := ln.Accept()
			if err != nil {
				return
			}
			came++
			running.Go(func() { w.api.Serve(conn, w.visit) })
		}
	})
	t.Cleanup(func() {
		ln.Close()
		end()
		running.Wait()
		if left := w.visit.left; left != came {
			t.Errorf("%d connections have left, of %d", left, came)
		}
	})
	return w
}

// said is an HTTP response whose body has been read.
type said struct {
	status int
	header http.Header
	body   string
}

func (s said) cookie(t *testing.T) *http.Cookie {
	t.Helper()
	all := (&http.Response{Header: s.header}).Cookies()
	if len(all) != 1 {
		t.Fatalf("%d cookies, want one: %v", len(all), s.header)
	}
	return all[0]
}

func (s said) problem(t *testing.T) (p problem) {
	t.Helper()
	if kind := s.header.Get("Content-Type"); kind != "application/problem+json" {
		t.Fatalf("%d is of kind %q", s.status, kind)
	}
	if err := json.Unmarshal([]byte(s.body), &p); err != nil {
		t.Fatal(err)
	}
	if p.Status != s.status || p.Title == "" || p.Request != s.header.Get("X-Request-Id") || p.Request == "" {
		t.Errorf("%d says %+v", s.status, p)
	}
	return p
}

// ask sends a request over a new connection. headers alternates names and values.
func (w *world) ask(verb, path, body string, headers ...string) said {
	w.t.Helper()
	var text strings.Builder
	text.WriteString(verb + " " + path + " HTTP/1.1\r\nHost: " + w.addr + "\r\nConnection: close\r\n")
	if body != "" {
		text.WriteString("Content-Length: " + itoa(len(body)) + "\r\n")
		headers = append([]string{"Content-Type", "application/json"}, headers...)
	}
	for i := 0; i < len(headers); i += 2 {
		text.WriteString(headers[i] + ": " + headers[i+1] + "\r\n")
	}
	text.WriteString("\r\n" + body)
	return w.raw(verb, text.String())
}

func itoa(n int) string { b, _ := json.Marshal(n); return string(b) }

func (w *world) raw(verb, text string) said {
	w.t.Helper()
	conn, err := net.Dial("tcp", w.addr)
	if err != nil {
		w.t.Fatal(err)
	}
	defer conn.Close()
	conn.SetDeadline(time.Now().Add(time.Minute))
	if _, err := io.WriteString(conn, text); err != nil {
		w.t.Fatal(err)
	}
	return w.answer(verb, bufio.NewReader(conn))
}

func (w *world) answer(verb string, from *bufio.Reader) said {
	w.t.Helper()
	r, err := http.ReadResponse(from, &http.Request{Method: verb})
	if err != nil {
		w.t.Fatal(err)
	}
	defer r.Body.Close()
	body, err := io.ReadAll(r.Body)
	if err != nil {
		w.t.Fatal(err)
	}
	return said{r.StatusCode, r.Header, string(body)}
}

// login returns the cookie of a new guest, as a header.
func (w *world) login() string {
	w.t.Helper()
	r := w.ask("POST", "/api/v1/auth/guest", `{"name":"Ann"}`)
	if r.status != http.StatusOK {
		w.t.Fatalf("%d %s", r.status, r.body)
	}
	c := r.cookie(w.t)
	return c.Name + "=" + c.Value
}

func (w *world) access() string {
	w.t.Helper()
	r := w.ask("POST", "/api/v1/auth/resume", "", "Cookie", w.login())
	var m struct{ Access string }
	if err := json.Unmarshal([]byte(r.body), &m); err != nil || m.Access == "" {
		w.t.Fatalf("%d %s: %v", r.status, r.body, err)
	}
	return m.Access
}

// Over TLS only the __Host- cookie is used, which neither another host nor a network attacker can set.
func TestCookiesOverTLS(t *testing.T) {
	w := newWorld(t, nil)
	w.visit.set(func(v *visit) { v.secure = true })
	c := w.ask("POST", "/api/v1/auth/guest", `{"name":"Ann"}`).cookie(t)
	if c.Name != secureCookie || !c.Secure || !c.HttpOnly || c.Path != "/" || c.Domain != "" {
		t.Errorf("cookie %+v", c)
	}
	for name, status := range map[string]int{secureCookie: 200, plainCookie: 401} {
		if r := w.ask("GET", "/api/v1/me", "", "Cookie", name+"="+c.Value); r.status != status {
			t.Errorf("by %s: %d %s", name, r.status, r.body)
		}
	}
}

func TestGuestResumesReadsAndLogsOut(t *testing.T) {
	w := newWorld(t, nil)
	guest := w.ask("POST", "/api/v1/auth/guest", `{"name":"Ann"}`)
	if guest.status != 200 || guest.body != `{"player":"7","name":"Ann","guest":true}` {
		t.Fatalf("%d %s", guest.status, guest.body)
	}
	c := guest.cookie(t)
	if c.Name != plainCookie || !c.HttpOnly || c.Secure || c.SameSite != http.SameSiteLaxMode || c.Path != "/" || c.Domain != "" || c.MaxAge < int((token.GuestAbsence-time.Hour).Seconds()) {
		t.Errorf("cookie %+v", c)
	}
	if req := w.nodes.last(); req.Origin == 0 || req.Session != 77 || req.Epoch != 0 {
		t.Errorf("the nodes heard %v", req)
	}
	cookie := c.Name + "=" + c.Value

	page := w.ask("POST", "/api/v1/auth/resume", "{}", "Cookie", cookie, "Origin", "http://"+w.addr)
	if page.status != 200 || page.body != `{"player":"7","name":"Ann","guest":true}` || page.cookie(t).Value == "" {
		t.Errorf("a page resumes: %d %s", page.status, page.body)
	}
	if req := w.nodes.last(); req.Method != "cluster.renew" || req.Player != 7 || req.Family.GetNumber() != 9 || req.Epoch != 0 {
		t.Errorf("the nodes heard %v", req)
	}
	access := w.access()

	for name, header := range map[string][2]string{"cookie": {"Cookie", cookie}, "access": {"Authorization", "Bearer " + access}, "token": {"Authorization", "bearer " + c.Value}} {
		me := w.ask("GET", "/api/v1/me", "", header[0], header[1])
		if me.status != 200 || !strings.Contains(me.body, `"player":"7","name":"Ann"`) || me.header.Get("Cache-Control") != "no-store" {
			t.Errorf("by %s: %d %s", name, me.status, me.body)
		}
		if req := w.nodes.last(); req.Method != "account.profile" || req.Player != 7 || req.Epoch != 0 || req.Family.GetNumber() != 9 {
			t.Errorf("the nodes heard %v", req)
		}
	}
	if r := w.ask("GET", "/api/v1/me/hands?limit=5&before=3", "", "Cookie", cookie); r.status != 200 {
		t.Errorf("hands: %d %s", r.status, r.body)
	}
	want := &wirepb.HandsRequest{Limit: 5, Before: 3}
	if got := (&wirepb.HandsRequest{}); proto.Unmarshal(w.nodes.last().Payload, got) != nil || !proto.Equal(got, want) {
		t.Errorf("the nodes were asked for %v", got)
	}

	// An access token is read-only, so it cannot log out.
	if r := w.ask("POST", "/api/v1/auth/logout", "", "Authorization", "Bearer "+access); r.status != 401 {
		t.Errorf("logout by an access token: %d", r.status)
	}
	out := w.ask("POST", "/api/v1/auth/logout", "", "Cookie", cookie)
	if out.status != 200 || out.cookie(t).MaxAge >= 0 {
		t.Errorf("logout: %d %s", out.status, out.body)
	}
	for _, path := range []string{"GET /api/v1/me", "POST /api/v1/auth/resume", "POST /api/v1/auth/logout"} {
		verb, path, _ := strings.Cut(path, " ")
		r := w.ask(verb, path, "", "Cookie", cookie)
		if r.status != 401 || r.problem(t).Code != "LOGGED_OUT" {
			t.Errorf("%s after that: %d %s", path, r.status, r.body)
		}
	}
	for _, secret := range []string{c.Value, access} {
		if strings.Contains(w.log.String(), secret) {
			t.Error("a token is in the log")
		}
	}
}

func TestOptionalResumeWithoutLoginIsNoError(t *testing.T) {
	w := newWorld(t, nil)
	const optional = "application/json; login=optional"
	for _, c := range []struct {
		accept, cookie string
		status         int
	}{{optional, "other=1", 204}, {"*/*", "other=1", 401}, {optional, "teahouse=x", 401}, {optional, w.login(), 200}} {
		if r := w.ask("POST", "/api/v1/auth/resume", "", "Accept", c.accept, "Cookie", c.cookie); r.status != c.status {
			t.Errorf("%+v: %d %s", c, r.status, r.body)
		}
	}
}

func TestWhoAcceptsMessagesOnlyGetsOne(t *testing.T) {
	w := newWorld(t, nil)
	r := w.ask("GET", "/api/v1/queues", "", "Accept", "application/protobuf")
	var list wirepb.ListReply
	if err := proto.Unmarshal([]byte(r.body), &list); err != nil || r.status != 200 || r.header.Get("Content-Type") != "application/protobuf" || len(list.Queues) != 1 {
		t.Errorf("%d %s: %v, %v", r.status, r.header.Get("Content-Type"), &list, err)
	}
	w.nodes.answer(&linkpb.Response{Code: wirepb.Code_UNAVAILABLE})
	if p := w.ask("GET", "/api/v1/queues", "", "Accept", "application/protobuf").problem(t); p.Code != "UNAVAILABLE" {
		t.Errorf("a refusal is %+v", p)
	}
}

func TestEveryRouteIsOfAMethodThatMayBeCalledSo(t *testing.T) {
	for _, m := range wire.NewMethods().All() {
		if m.HTTP == (wire.Route{}) {
			continue
		}
		if !strings.HasPrefix(m.HTTP.Path, "/api/v1/") {
			t.Errorf("%s is at %s", m.Name, m.HTTP.Path)
		}
		for _, service := range []string{"queue.join", "queue.cancel", "table."} {
			if strings.HasPrefix(m.Name, service) {
				t.Errorf("%s needs a session", m.Name)
			}
		}
	}
}

// An image or a frame on another site must not spend the limits of its visitor's address or login.
func TestForgedReadsReachNoNode(t *testing.T) {
	w := newWorld(t, func(c *Config) { c.Origins = []string{"https://play.example"} })
	const invitation = "/api/v1/rooms/invitation"
	for _, m := range wire.NewMethods().All() {
		isFree := m.HTTP.Anybody && m.HTTP.Path != invitation
		if m.HTTP.Verb != "GET" {
			continue
		}
		for _, c := range []struct {
			forged  bool
			headers []string
		}{
			{true, []string{"Sec-Fetch-Site", "cross-site", "Sec-Fetch-Dest", "image"}},
			{true, []string{"Sec-Fetch-Site", "same-site", "Sec-Fetch-Dest", "iframe"}},
			{true, []string{"Origin", "https://other.example"}},
			{false, []string{"Sec-Fetch-Site", "cross-site", "Sec-Fetch-Dest", "document"}},
			{false, []string{"Sec-Fetch-Site", "cross-site", "Origin", "https://play.example"}},
			{false, []string{"Sec-Fetch-Site", "same-origin"}},
			{m.HTTP.Path == invitation, []string{"Origin", "https://other.example", "Authorization", "Bearer " + tokenPrefix}},
		} {
			before := w.nodes.last()
			r := w.ask("GET", m.HTTP.Path, "", c.headers...)
			refused := r.status == 403 && w.nodes.last() == before
			if want := c.forged && !isFree; refused != want {
				t.Errorf("%s with %q: status %d", m.HTTP.Path, c.headers, r.status)
			}
		}
	}
}

func TestInvitationNeedsNoLogin(t *testing.T) {
	w := newWorld(t, nil)
	r, asked := w.ask("GET", "/api/v1/rooms/invitation?code=004213", ""), &wirepb.RoomInvitationRequest{}
	if err := proto.Unmarshal(w.nodes.last().GetPayload(), asked); err != nil || r.status != 200 || asked.Code != 4213 || w.nodes.last().Origin == 0 {
		t.Errorf("%d %s, and the node is asked %v", r.status, r.body, w.nodes.last())
	}
	for code, status := range map[wirepb.Code]int{wirepb.Code_ROOM_UNKNOWN: 404, wirepb.Code_ROOM_TRIES: 429} {
		w.nodes.answer(&linkpb.Response{Code: code})
		if r := w.ask("GET", "/api/v1/rooms/invitation?code=1", ""); r.status != status {
			t.Errorf("%v has the status %d", code, r.status)
		}
	}
	if r := w.ask("GET", "/api/v1/rooms", ""); r.status != 401 {
		t.Errorf("without a login, the list gives %d", r.status)
	}
}
