package roster

import (
	"context"
	"errors"
	"log/slog"
	"maps"
	"os"
	"path/filepath"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/node/coordinator"
	"teahouse/node/coordinator/coordpb"
	"teahouse/node/coordinator/state"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/versions"
	"teahouse/pkg/game"
)

func view(number uint64, voters ...string) *coordpb.View {
	return &coordpb.View{Cluster: "c", Members: &linkpb.Members{Number: number, Level: versions.BaseLevel}, Voters: voters}
}

// replica is a fake Replica that returns the same name for every player.
type replica struct {
	view coordinator.View
	name string
}

func (r *replica) View() coordinator.View      { return r.view }
func (*replica) Ended(_, family uint64) bool   { return family == 99 }
func (r *replica) Who(game.PlayerID) state.Who { return state.Who{Name: r.name} }
func (*replica) PublicQueues() []string        { return nil }

// leader is a fake leader of the coordinator, which returns one revocation per call.
type leader struct {
	mu      sync.Mutex
	away    bool
	view    *coordpb.View
	revoked uint64 // number of player 1's revoked token families
	asked   *coordpb.Fetch
	lookups int
}

func (l *leader) set(change func()) {
	l.mu.Lock()
	defer l.mu.Unlock()
	change()
}

func (l *leader) call(_ context.Context, _ string, ask, answer proto.Message) error {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.away {
		return errors.New("away")
	}
	switch ask := ask.(type) {
	case *coordpb.Fetch:
		out := answer.(*coordpb.FetchReply)
		l.asked, out.View = ask, l.view
		if next := ask.Revoked + 1; next <= l.revoked {
			out.Revoked = &linkpb.RevokedReply{More: next < l.revoked, Revocations: []*linkpb.Revocation{{Number: next, Player: 1, Family: next, LastsMs: 60_000}}}
		}
	case *coordpb.Who:
		l.lookups++
		out := answer.(*coordpb.WhoReply)
		for _, p := range ask.Players {
			who := new(coordpb.WhoReply_Player)
			if p == 1 {
				who.Name, who.Table = "by the leader", 7
			}
			out.Players = append(out.Players, who)
		}
	}
	return nil
}

func config(t *testing.T, l *leader) Config {
	return Config{
		Node: "node-4", Server: "node-4-a", File: filepath.Join(t.TempDir(), "view.pb"), Level: versions.BaseLevel,
		Levels: versions.Range{Min: 1, Max: versions.BaseLevel}, Replica: new(replica), Call: l.call, Logger: slog.New(slog.DiscardHandler),
	}
}

// run starts a roster and waits until it is idle. Call it in a synctest bubble.
func run(t *testing.T, cfg Config) *Roster {
	r, err := Open(cfg)
	if err != nil {
		t.Fatal(err)
	}
	go r.Run(t.Context())
	synctest.Wait()
	return r
}

func pass(d time.Duration) {
	time.Sleep(d)
	synctest.Wait()
}

func number(r *Roster) uint64 { return r.View().Members.GetNumber() }

func TestViewsNeverGoBack(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		l := &leader{view: view(5)}
		cfg := config(t, l)
		r := run(t, cfg)
		if l.set(func() { l.view = view(4) }); number(r) != 5 { // a deposed leader's older view is ignored
			t.Fatalf("view %d, want 5", number(r))
		}
		r.Offer(coordinator.ViewOf(view(3))) // an old view, from a replica that replays its log
		if pass(fetchEvery); number(r) != 5 || l.asked.Members != 0 {
			t.Fatalf("view %d, want 5; it says that it follows %d, which is not on its disk", number(r), l.asked.Members)
		}
		<-r.Changed()
		if _, err := r.Take(); err != nil {
			t.Fatal(err)
		}
		if pass(fetchEvery); l.asked.Members != 5 {
			t.Errorf("it says that it follows %d, want 5", l.asked.Members)
		}

		l.set(func() { l.away = true })
		if again := run(t, cfg); number(again) != 5 || len(again.Changed()) == 0 {
			t.Errorf("view %d after a restart, want 5", number(again))
		}
		cfg.Server = "node-4-b"
		if other := run(t, cfg); other.View().Cluster != "" {
			t.Error("another server has taken the view")
		}
		if err := os.WriteFile(cfg.File, []byte{0xff}, 0o600); err != nil {
			t.Fatal(err)
		}
		if _, err := Open(cfg); err == nil {
			t.Error("a broken file is taken for none")
		}
	})
}

func TestNewerListIsFetchedAtOnce(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		l := &leader{view: view(1)}
		r := run(t, config(t, l))
		l.set(func() { l.view = view(2) })
		r.Heard(l.view.Members)
		if pass(0); number(r) != 2 {
			t.Errorf("view %d, want 2", number(r))
		}
	})
}

func TestNothingIsGuessed(t *testing.T) {
	higher, unknown := view(2), view(2)
	higher.Members.Level++
	unknown.ProtoReflect().SetUnknown([]byte{0xf8, 0x07, 1})
	for _, m := range []*coordpb.View{higher, unknown} {
		synctest.Test(t, func(t *testing.T) {
			if r := run(t, config(t, &leader{view: m})); r.View().Cluster != "" {
				t.Errorf("%v is taken", m)
			}
		})
	}
}

func TestEndedLogins(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		l := &leader{view: view(1), revoked: 3, away: true}
		r := run(t, config(t, l))
		if r.Informed() {
			t.Fatal("it is informed by nobody")
		}
		l.set(func() { l.away = false })
		if pass(fetchEvery); !r.Informed() || !r.Ended(1, 1) || !r.Ended(1, 3) || r.Ended(1, 4) || !r.Ended(1, 99) {
			t.Error("one turn has not brought all of them")
		}
		if pass(time.Minute + keepNames); r.Ended(1, 1) {
			t.Error("it is kept beyond its tokens")
		}
	})
}

func TestNames(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		l := &leader{view: view(1, "node-1")}
		cfg := config(t, l)
		r := run(t, cfg)
		expect := func(name string, lookups int) {
			t.Helper()
			if got := r.Names(t.Context(), 1)[1]; got != name || l.lookups != lookups {
				t.Fatalf("%q after %d look-ups, want %q after %d", got, l.lookups, name, lookups)
			}
		}
		expect("by the leader", 1)
		expect("by the leader", 1)
		if got := r.Tables(t.Context(), 1, 2); !maps.Equal(got, map[game.PlayerID]game.TableID{1: 7}) {
			t.Errorf("they sit at %v", got)
		}
		l.set(func() { l.away = true })
		pass(keepNames)
		expect("", 2)

		l.set(func() { l.away = false })
		voting := coordinator.ViewOf(view(2, "node-1", "node-4"))
		r.Offer(voting)
		own := cfg.Replica.(*replica)
		own.name = "by the replica"
		expect("by the leader", 3) // its replica is still being filled
		own.view = voting
		expect("by the replica", 3)
		if got := r.Tables(t.Context(), 1); got[1] != 7 {
			t.Errorf("while the replica lags, the player sits at %v", got)
		}
		own.name = ""
		expect("by the leader", 5) // a new player, whom the replica does not know yet
	})
}
