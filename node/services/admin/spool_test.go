package admin

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/node/runtime/service"
	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/store"
	"teahouse/pkg/store/gormstore"
)

// brokenLog is a database whose calls fail: before their commit, or after it if commits is set.
type brokenLog struct {
	AuditLog
	commits bool
}

func (l brokenLog) Note(ctx context.Context, deeds ...store.Deed) error {
	if l.commits {
		return errors.Join(l.AuditLog.Note(ctx, deeds...), context.DeadlineExceeded)
	}
	return context.DeadlineExceeded
}

// act makes an audited call, which succeeds unless the service has its own handler.
func act(s *Service, method string, body proto.Message) []byte {
	m, _ := link.LookupMethod(method)
	handle := s.Methods()[method]
	if handle == nil {
		handle = func(_ string, _ *linkpb.Request, reply service.Reply) { reply(&linkpb.Response{}) }
	}
	payload, _ := proto.Marshal(body)
	answer := make(chan *linkpb.Response, 1)
	s.Audited(m, handle)("operator", &linkpb.Request{Payload: payload}, func(r *linkpb.Response) { answer <- r })
	return (<-answer).Payload
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func TestMissedEntriesAreStoredOnceAfterARestart(t *testing.T) {
	ctx := t.Context()
	db, err := gormstore.Open(ctx, gormstore.Config{DSN: "sqlite:" + filepath.Join(t.TempDir(), "t.db")})
	must(t, err)
	defer db.Close()
	must(t, db.Schema.Migrate(ctx))
	s := (&fake{leads: true}).service(t)
	began := time.Now()
	s.cfg.Log = brokenLog{db.Audit, true}
	act(s, link.MethodBan, &linkpb.Ban{Player: 7})
	s.cfg.Log = brokenLog{db.Audit, false}
	act(s, link.MethodOpen, &linkpb.OpenTable{Key: "first"})
	act(s, link.MethodAudit, &linkpb.Audit{Done: "gateway restart a"})
	ended := time.Now()

	s.cfg.Log = db.Audit
	s = New(s.cfg)
	for _, log := range []AuditLog{brokenLog{db.Audit, false}, brokenLog{db.Audit, true}} {
		if err := s.spool.drain(ctx, log); err == nil {
			t.Error("a failed write is not reported")
		}
	}
	must(t, s.spool.drain(ctx, db.Audit))
	var got linkpb.AuditReply
	must(t, proto.Unmarshal(act(s, link.MethodAudit, &linkpb.Audit{}), &got))
	var entries []string
	for _, e := range got.Entries {
		entries = append(entries, e.What+": "+e.Outcome)
		if e.AtUnixMs < began.UnixMilli() || e.AtUnixMs > ended.UnixMilli() {
			t.Errorf("%v does not have the time of its action", e)
		}
	}
	if want := []string{"gateway restart a: OK", `create a table of "" for [], key "first": OK`, "ban 7: OK"}; !slices.Equal(entries, want) {
		t.Errorf("got %q, want %q", entries, want)
	}
	if left, _ := s.spool.numbers(); len(left) != 0 {
		t.Errorf("files %v are left", left)
	}
}

// noteFunc is an AuditLog that only stores.
type noteFunc struct {
	AuditLog
	note func([]store.Deed)
}

func (n noteFunc) Note(_ context.Context, deeds ...store.Deed) error { n.note(deeds); return nil }

func TestSpoolLosesNothingBelowItsLimit(t *testing.T) {
	s := spool{dir: t.TempDir()}
	next := int64(0)
	add := func(n, limit int) error {
		deeds := make([]store.Deed, n)
		for i := range deeds {
			next++
			deeds[i].Nonce = next
		}
		return s.add(deeds, limit)
	}
	must(t, os.WriteFile(s.path(9), []byte("[{"), 0o600))
	must(t, errors.Join(add(1, 3), add(2*fileEntries-1, 3)))
	if err := add(1, 3); !errors.Is(err, errSpoolFull) {
		t.Errorf("beyond the limit: %v", err)
	}
	next--
	must(t, add(1, 4))

	stored := make(map[int64]bool)
	log := noteFunc{note: func(deeds []store.Deed) {
		for _, d := range deeds {
			stored[d.Nonce] = true
		}
		if len(deeds) == 1 { // the last file grows while it is being stored
			must(t, add(1, 4))
		}
	}}
	for range 2 {
		if err := s.drain(t.Context(), log); !strings.Contains(fmt.Sprint(err), "9.json is damaged") {
			t.Errorf("the damaged file is not reported: %v", err)
		}
	}
	if want := 2*fileEntries + 2; len(stored) != want {
		t.Errorf("%d entries are stored, want %d", len(stored), want)
	}
}
