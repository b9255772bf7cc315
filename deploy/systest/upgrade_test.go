package systest

import (
	"context"
	"fmt"
	"path/filepath"
	"slices"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"teahouse/bench/load/swarm"
	"teahouse/deploy/cluster"
	"teahouse/node/host"
	"teahouse/node/membership/bootstrap"
	"teahouse/pkg/client"
	"teahouse/pkg/cluster/token"
	"teahouse/pkg/cluster/versions"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// TestUpgrade starts this build on what each fixture's release left behind: it is the same
// cluster of the same servers at its own level or versions.BaseLevel, the hands that were in play end and are settled, whether
// their players come back or not, and new players play.
func TestUpgrade(t *testing.T) {
	slow(t)
	t.Parallel()
	const atOnce = 3 // a subtest mostly waits for the timers that are stored in its fixture
	eachFixture(t, atOnce, func(t *testing.T, file string) {
		before := unpackFixture(t, file) // inspect a separate copy, so that the cluster starts on untouched data
		store := before.store(t)
		birth, err := store.History.Born(t.Context())
		if err != nil {
			t.Fatal(err)
		}
		open := before.open(settlements(t, store, birth.Cluster))
		if len(open) < 2 {
			t.Fatalf("the hands in play are those of %v", open)
		}

		f := unpackFixture(t, file)
		state := filepath.Join(t.TempDir(), "state.json")
		cfg := cluster.Config{Nodes: 3, Data: f.data, Sync: true, KeepLog: 1 << 20, State: state, Executable: alias(t, withQuiz)}
		cfg.ArchiveAfter = 1 << 60 // archives stay where this test reads them
		l := lossy{t, start(t, cfg), f.data}
		same := func() {
			t.Helper()
			for _, server := range birth.Voters {
				s := l.status(server.Name)
				if s.Server != server.ID || s.Cluster != birth.Cluster {
					t.Errorf("%s of cluster %s is now %s of cluster %s", server.ID, birth.Cluster, s.Server, s.Cluster)
				}
				if s.Level != max(bootstrap.Level(birth), versions.BaseLevel) {
					t.Errorf("%s runs at level %d", server.ID, s.Level)
				}
				if bad := slices.IndexFunc(s.Replicas, func(g host.GroupStatus) bool { return g.Halted != "" || g.Voided+g.Conflicts > 0 }); bad >= 0 {
					t.Errorf("%s: %+v", server.ID, s.Replicas[bad])
				}
			}
		}
		same()
		crowd := startSwarm(t, swarm.Config{State: state, Players: 12, Pace: leisure})

		t.Log("all players but one come back to their tables; one seat is left to auto-play")
		ctx, cancel := context.WithTimeout(t.Context(), patience)
		defer cancel()
		signer, err := token.LoadSigner(filepath.Join(f.data, token.SecretFile))
		if err != nil {
			t.Fatal(err)
		}
		var answers atomic.Int64
		var wg sync.WaitGroup
		oldest := before.oldest(open)
		for id, players := range open {
			if id == oldest {
				players = players[1:]
			}
			for _, player := range players {
				wg.Go(func() {
					if err := l.comesBack(ctx, signer.For(birth.Cluster), player, id, &answers); err != nil {
						t.Errorf("table %v player %d: %v", id, player, err)
					}
				})
			}
		}
		wg.Wait()
		if answers.Load() == 0 {
			t.Error("the hands in play went on without a move")
		}

		crowd.plays(t)
		crowd.audited(t)
		now := f.store(t)
		eventually(t, "the settlement of all hands that were in play", func() bool {
			return len(f.open(settlements(t, now, birth.Cluster))) == 0
		})
		for _, s := range settlements(t, now, birth.Cluster) {
			if _, was := open[s.Key.Table]; was {
				if err := replays(t, now, s); err != nil {
					t.Errorf("%v, which was in play: %v", s.Key, err)
				}
			}
		}
		f.continuesExtras(t, l.Client, signer.For(birth.Cluster), birth.Cluster, store)
		same()

		if bootstrap.Level(birth) == versions.FirstLevel {
			l.hasChoices(ctx, t)
		}
		if err := l.Stop(t.Context()); err != nil {
			t.Fatal(err)
		}
		f.equalReplicas(t)
	})
}

// comesBack resumes the session of a player, who must still sit at the table, and plays there to
// the end.
func (l lossy) comesBack(ctx context.Context, signer *token.Signer, id game.PlayerID, seat game.TableID, answers *atomic.Int64) error {
	text, err := signer.Sign(token.Claims{Player: uint64(id), Guest: true}, time.Now())
	if err != nil {
		return err
	}
	games, err := games()
	if err != nil {
		return err
	}
	c, err := client.Dial(ctx, client.Config{Addr: l.state().Address, Token: text, Games: games})
	if err != nil {
		return err
	}
	defer c.Close()
	if c.Table() != seat {
		return fmt.Errorf("he sits at table %v", c.Table())
	}
	table, err := c.Attach(ctx, seat)
	if err != nil {
		return err
	}
	scores, err := player{c, answers}.play(ctx, table)
	if err == nil && len(scores) != 4 {
		err = fmt.Errorf("he was told the scores %v", scores)
	}
	return err
}

// hasChoices checks that the raise from level 1 has added the practice queue and restricted the stakes.
func (l lossy) hasChoices(ctx context.Context, t *testing.T) {
	t.Helper()
	var answers atomic.Int64
	p := join(t, l.state().Address, &answers)
	try := func(req *wirepb.JoinRequest) wirepb.Code {
		t.Helper()
		ticket, err := p.Join(ctx, req)
		if err == nil {
			err = p.Cancel(ctx, ticket)
		}
		return game.CodeOf(err, wirepb.Code_OK)
	}
	odd, practice := &wirepb.JoinRequest{Queue: "bench", Stake: 12_345}, &wirepb.JoinRequest{Queue: "practice"}
	if code := try(odd); code != wirepb.Code_STAKE_UNKNOWN {
		t.Errorf("an odd stake gets %v", code)
	}
	_, first := p.begin(t, ctx, practice)
	for _, limit := range first.Event.GetOpened().GetLimits() {
		if limit.LimitMs != 0 {
			t.Errorf("practice has the limit %v", limit)
		}
	}
	if len(first.Event.GetOpened().GetLimits()) == 0 {
		t.Errorf("opened without the limits of level 2: %v", first.Event.GetOpened())
	}
}
