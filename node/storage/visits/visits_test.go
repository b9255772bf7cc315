package visits

import (
	"context"
	"errors"
	"maps"
	"testing"
	"testing/synctest"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/store"
	"teahouse/pkg/wire/wirepb"
)

type inline struct{}

func (inline) Submit(job func()) error { job(); return nil }

type memory struct {
	names  map[game.PlayerID]string
	mark   int64
	writes int
	err    error
}

func (m *memory) Account(_ context.Context, p game.PlayerID) (store.Account, error) {
	return store.Account{Name: m.names[p]}, m.err
}
func (m *memory) Names(context.Context, []game.PlayerID) (map[game.PlayerID]string, error) {
	return m.names, m.err
}
func (m *memory) Mark(context.Context, string) (int64, error)          { return m.mark, m.err }
func (m *memory) RaiseMark(_ context.Context, _ string, v int64) error { m.mark = v; return m.err }
func (m *memory) SaveVisits(_ context.Context, names map[game.PlayerID]string, _ time.Time) error {
	if m.err == nil {
		maps.Copy(m.names, names)
		m.writes += len(names)
	}
	return m.err
}

func forgetful(db *memory) *Book {
	return New(Config{
		Accounts: db, Marks: db, Names: db.Names, Pool: inline{}, Remembered: func(game.PlayerID) (string, bool) { return "", false },
		Leads: func() bool { return true },
		Everybody: func(yield func(game.PlayerID, string) bool) {
			for id := game.PlayerID(1); id <= batch+1 && yield(id, "Old"); id++ {
			}
		},
	})
}

// resume returns the name that the coordinator is given, or the refusal.
func resume(b *Book, f *linkpb.Family) (outcome string) {
	b.Guard(func(_ string, req *linkpb.Request, reply func(*linkpb.Response)) {
		outcome = req.Family.Name
		payload, _ := proto.Marshal(&wirepb.LoginReply{Player: req.Player, Name: outcome})
		reply(&linkpb.Response{Payload: payload})
	})("", &linkpb.Request{Method: "auth.resume", Player: 1, Family: f}, func(r *linkpb.Response) {
		if r.Code != wirepb.Code_OK {
			outcome = r.Code.String()
		}
	})
	return outcome
}

func TestTheNameOfAForgottenPlayer(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		down := errors.New("down")
		for _, c := range []struct {
			token, stored, want string
			ends                int64
			err                 error
		}{
			{stored: "Mei", want: "Mei"},
			{token: "Mei", want: "Mei"},
			{token: "Rude", stored: "player-1", want: "player-1"},
			{token: "Before", stored: "After", want: "After", ends: 1},
			{token: "Mei", err: down, want: "Mei"},
			{err: down, want: "UNAVAILABLE"},
		} {
			b := forgetful(&memory{names: map[game.PlayerID]string{1: c.stored}, err: c.err})
			if got := resume(b, &linkpb.Family{Name: c.token, EndsUnix: c.ends}); got != c.want {
				t.Errorf("%+v: %q", c, got)
			}
		}
	})
}

func TestOneVisitADayIsSaved(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		db := &memory{names: map[game.PlayerID]string{}}
		b := forgetful(db)
		for _, step := range []struct {
			after  time.Duration
			err    error
			writes int
		}{{0, errors.New("down"), 0}, {0, nil, 1}, {time.Hour, nil, 1}, {24 * time.Hour, nil, 2}} {
			time.Sleep(step.after)
			db.err = step.err
			resume(b, &linkpb.Family{Name: "Mei"})
			if err := b.savePending(t.Context()); err != step.err || db.writes != step.writes {
				t.Errorf("%+v: %d writes, %v", step, db.writes, err)
			}
		}
	})
}

func TestGuestsFromBeforeTheUpgradeAreSavedOnce(t *testing.T) {
	db := &memory{names: map[game.PlayerID]string{}}
	for range 2 {
		if err := forgetful(db).listEverybody(t.Context()); err != nil || db.writes != batch+1 {
			t.Errorf("%d writes, %v", db.writes, err)
		}
	}
}

func TestRenewalIsAVisitThatSurvivesAShutdown(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		db := &memory{names: map[game.PlayerID]string{}, mark: 1, err: errors.New("down")}
		b := forgetful(db)
		for player, name := range map[uint64]string{1: "Mei", 2: ""} {
			b.Guard(func(_ string, _ *linkpb.Request, reply func(*linkpb.Response)) {
				payload, _ := proto.Marshal(&linkpb.RenewReply{Name: name})
				reply(&linkpb.Response{Payload: payload})
			})("", &linkpb.Request{Method: link.MethodRenew, Player: player, Family: &linkpb.Family{}}, func(r *linkpb.Response) {
				if r.Code != wirepb.Code_OK {
					t.Errorf("a renewal without the database: %v", r)
				}
			})
		}
		db.err = nil
		stopped, stop := context.WithCancel(t.Context())
		stop()
		if err := b.Run(stopped); err != nil || !maps.Equal(db.names, map[game.PlayerID]string{1: "Mei"}) {
			t.Errorf("the database has %v: %v", db.names, err)
		}
	})
}

func TestRememberedPlayerNeedsNoDatabase(t *testing.T) {
	b := forgetful(&memory{err: errors.New("down")})
	b.cfg.Remembered = func(game.PlayerID) (string, bool) { return "Mei", true }
	if got := resume(b, &linkpb.Family{}); got != "" {
		t.Errorf("the login gets %q", got)
	}
	b.cfg.Remembered = nil
	for _, req := range []*linkpb.Request{{Method: "queue.join", Player: 1}, {Method: "auth.resume", Player: 1}, {Method: "auth.resume", Family: &linkpb.Family{}}} {
		passed := false
		b.Guard(func(string, *linkpb.Request, func(*linkpb.Response)) { passed = true })("", req, nil)
		if !passed {
			t.Errorf("%v is not passed on", req)
		}
	}
}

func TestOnlyALeaderListsAllGuests(t *testing.T) {
	db := &memory{names: map[game.PlayerID]string{}}
	b := forgetful(db)
	b.cfg.Leads = func() bool { return false }
	if err := b.listEverybody(t.Context()); err != nil || db.writes != 0 {
		t.Errorf("%d writes, %v", db.writes, err)
	}
}
