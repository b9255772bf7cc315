package admin

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"google.golang.org/protobuf/proto"

	"teahouse/node/runtime/workers"
	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/token"
	"teahouse/pkg/game"
	"teahouse/pkg/store"
	"teahouse/pkg/wire/wirepb"
)

type fake struct {
	Accounts
	AuditLog
	BanStore
	ChatStore
	NewsStore
	leads   bool
	closing error
	ended   int
	entries []string
}

func (f *fake) Close(context.Context, game.PlayerID, bool) error { return f.closing }

func (*fake) Ban(context.Context, store.Ban) error                          { return nil }
func (*fake) Owned(context.Context, game.PlayerID) ([]store.Account, error) { return nil, nil }
func (*fake) WithdrawMessages(context.Context, game.PlayerID) error         { return nil }
func (*fake) CleanUp(context.Context, game.PlayerID) (int, bool, error)     { return 0, false, nil }

func (f *fake) Note(_ context.Context, deeds ...store.Deed) error {
	for _, d := range deeds {
		f.entries = append(f.entries, strings.TrimSpace(d.What+": "+d.Outcome+" "+d.Detail))
	}
	return nil
}

func (f *fake) service(t *testing.T) *Service {
	m := new(moderated)
	log := slog.New(slog.DiscardHandler)
	pools, err := workers.New(nil, log)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { pools.Close() })
	return New(Config{
		Leads: func() bool { return f.leads }, Lookups: pools["lookups"], Writes: pools["tables"], Log: f, Spool: t.TempDir(), Accounts: f, Logger: log,
		Moderation: Moderation{Accounts: m, MutedUntil: m.MutedUntil, Names: func(context.Context, ...game.PlayerID) map[game.PlayerID]string {
			return map[game.PlayerID]string{7: "Ann"}
		}},
		Enforcement: Enforcement{
			Bans: f, Chat: f, News: f, Broadcast: func(*wirepb.Notice) {},
			Revoke: func(_ game.PlayerID, _ token.Ban, reply func(*linkpb.Response)) { f.ended++; reply(&linkpb.Response{}) },
		},
		EndLogins: func(_ *linkpb.Request, reply func(*linkpb.Response)) { f.ended++; reply(&linkpb.Response{}) },
	})
}

func TestBan(t *testing.T) {
	for name, c := range map[string]struct {
		fake
		code    wirepb.Code
		logins  int
		audited string
	}{
		"account":       {fake{leads: true}, wirepb.Code_OK, 1, "[ban 7: OK]"},
		"guest":         {fake{leads: true, closing: store.ErrNotFound}, wirepb.Code_OK, 1, "[ban 7: OK]"},
		"database down": {fake{leads: true, closing: errors.New("secret")}, wirepb.Code_UNAVAILABLE, 0, "[ban 7: UNAVAILABLE the database is unavailable]"},
		"follower":      {fake{}, wirepb.Code_NOT_LEADER, 0, "[]"},
	} {
		s := c.service(t)
		m, _ := link.LookupMethod(link.MethodBan)
		payload, _ := proto.Marshal(&linkpb.Ban{Player: 7})
		answer := make(chan *linkpb.Response, 1)
		s.Audited(m, s.Methods()[m.Name])("operator", &linkpb.Request{Payload: payload}, func(r *linkpb.Response) { answer <- r })
		if r := <-answer; r.Code != c.code || c.ended != c.logins || fmt.Sprint(c.entries) != c.audited {
			t.Errorf("%s: %v, logins ended %d times, audit log %v", name, r, c.ended, c.entries)
		}
	}
}

// A route is audited whether or not its handler knows about the audit log.
func TestAuditedHTTP(t *testing.T) {
	f := new(fake)
	h := f.service(t).AuditedHTTP(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.URL.Path == "/described" {
			Describe(r, "objects bucket drop a", errors.New("not empty"))
			http.Error(w, "no", http.StatusConflict)
		}
	}))
	for _, r := range [][2]string{{"GET", "/a/b"}, {"PUT", "/a/b"}, {"DELETE", "/described"}} {
		h.ServeHTTP(httptest.NewRecorder(), httptest.NewRequest(r[0], r[1], nil))
	}
	if got, want := fmt.Sprint(f.entries), "[objects PUT /a/b: OK objects bucket drop a: BAD_REQUEST not empty]"; got != want {
		t.Errorf("got %s, want %s", got, want)
	}
}

// slowLog reports the size of each batch, and commits it when the test says so.
type slowLog struct {
	AuditLog
	batches chan int
	commit  chan struct{}
}

func (l slowLog) Note(_ context.Context, deeds ...store.Deed) error {
	l.batches <- len(deeds)
	<-l.commit
	return nil
}

func TestBackendRequestsShareACommit(t *testing.T) {
	s, log := (&fake{leads: true}).service(t), slowLog{batches: make(chan int), commit: make(chan struct{})}
	s.cfg.Log = log
	m, _ := link.LookupMethod(link.MethodOpen)
	open := s.Audited(m, func(_ string, _ *linkpb.Request, reply func(*linkpb.Response)) { reply(&linkpb.Response{}) })
	const requests = 50
	answers := make(chan *linkpb.Response, requests)
	for i := range requests {
		open("backend", new(linkpb.Request), func(r *linkpb.Response) { answers <- r })
		if i == 0 {
			<-log.batches
		}
	}
	log.commit <- struct{}{}
	if size := <-log.batches; size != requests-1 || len(answers) != 1 {
		t.Fatalf("%d entries in the second commit, and %d answers before it", size, len(answers))
	}
	log.commit <- struct{}{}
	for range requests {
		<-answers
	}
}
