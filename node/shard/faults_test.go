package shard

import (
	"bytes"
	"errors"
	"log/slog"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/node/shard/guard"
	"teahouse/node/table/tabletest"
	"teahouse/pkg/base/panics"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/versions"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// buggyGame calls bug with the name of each method that a test may break.
type buggyGame struct {
	tabletest.Game
	bug   func(method string)
	bonus int64 // points moved from seat 1 to seat 0 in every result
}

func (g buggyGame) Deal(s game.Setup) (game.Hand, error) {
	g.bug("Deal")
	h, err := g.Game.Deal(s)
	return buggyHand{h, g}, err
}

func (g buggyGame) Restore(snapshot []byte) (game.Hand, error) {
	g.bug("Restore")
	h, err := g.Game.Restore(snapshot)
	return buggyHand{h, g}, err
}

func (g buggyGame) Mode([]byte) string { g.bug("Mode"); return "tiny" }

type buggyHand struct {
	game.Hand
	g buggyGame
}

func (h buggyHand) Move(seat int, move []byte) (game.Step, error) {
	h.g.bug("Move")
	return h.Hand.Move(seat, move)
}

func (h buggyHand) View(seat int) []byte { h.g.bug("View"); return h.Hand.View(seat) }
func (h buggyHand) Snapshot() []byte     { h.g.bug("Snapshot"); return h.Hand.Snapshot() }

func (h buggyHand) Result() (game.Result, bool) {
	r, over := h.Hand.Result()
	if over {
		r.Scores = slices.Clone(r.Scores)
		r.Scores[0] += h.g.bonus
		r.Scores[1] -= h.g.bonus
	}
	return r, over
}

// failOnce panics with value at the first call of a method.
func failOnce(method string, value any) func(string) {
	var done atomic.Bool
	return func(called string) {
		if called == method && !done.Swap(true) {
			panic(value)
		}
	}
}

func noBug(string) {}

func guarded(t *testing.T, g game.Game) game.Game {
	w, err := guard.Wrap(g)
	if err != nil {
		t.Fatal(err)
	}
	return w
}

// faultCluster starts one replica for each game. The first one leads.
func faultCluster(t *testing.T, level *atomic.Uint32, games ...game.Game) (*cluster, *shownLog) {
	log := new(shownLog)
	var c *cluster
	c = newCluster(t, len(games), func(cfg *Config) {
		node := cfg.Node
		cfg.Voters = func() []Voter { return c.votersOf(node) }
		cfg.Games, games = map[string]game.Game{"tiny": games[0]}, games[1:]
		cfg.Logger = slog.New(slog.NewTextHandler(log, nil))
		if level != nil {
			cfg.Level = func() uint32 { return max(level.Load(), versions.BaseLevel) }
		}
	})
	c.oldLevel = level
	c.lead(0)
	return c, log
}

func botTable(seq uint64, hands uint32) *linkpb.CreateTable {
	return createTable(seq, "bench", ``, hands, 0, 0, 0, 0)
}

func wantOutcome(t *testing.T, c *cluster, settled, voided int) {
	t.Helper()
	if n, _ := c.results.count(); n != settled || len(c.results.voids()) != voided {
		t.Errorf("%d hands settled and %d tables voided, want %d and %d", n, len(c.results.voids()), settled, voided)
	}
	for n, s := range c.shards {
		if st := s.Status(); st.Tables != 0 || st.Unsettled != 0 {
			t.Errorf("replica %d: %+v", n, st)
		}
	}
	c.equal()
}

// The hang is simulated with the guard's panic value, because fake time stands still while goroutines wait for a mutex.
func TestHangIsVoidedOnlyByTheLeader(t *testing.T) {
	for _, method := range []string{"Deal", "Move"} {
		for hung, want := range []struct{ settled, voided int }{{1, 1}, {2, 0}} {
			synctest.Test(t, func(t *testing.T) {
				games := []game.Game{buggyGame{bug: noBug}, buggyGame{bug: noBug}}
				games[hung] = buggyGame{bug: failOnce(method, &panics.Hang{What: "the stack"})}
				c, log := faultCluster(t, nil, games...)
				defer c.close()
				c.create(botTable(1, 1), false)
				c.create(botTable(2, 1), false)
				time.Sleep(10 * time.Minute)
				wantOutcome(t, c, want.settled, want.voided)
				if !strings.Contains(log.String(), `quarantined" shard=7 game=tiny table=`+tableID(1).String()+` why="the stack"`) {
					t.Errorf("%s on replica %d: the log says %s", method, hung, log)
				}
			})
		}
	}
}

func TestPanicOutsideACommandVoidsTheTable(t *testing.T) {
	for _, method := range []string{"View", "Snapshot", "Mode"} {
		synctest.Test(t, func(t *testing.T) {
			always := func(called string) {
				if called == method {
					panic("a hidden card")
				}
			}
			c, log := faultCluster(t, nil, guarded(t, buggyGame{bug: always}), guarded(t, buggyGame{bug: always}))
			defer c.close()
			c.create(botTable(1, 1), false)
			time.Sleep(10 * time.Minute)
			wantOutcome(t, c, 0, 1)
			if text := log.String(); strings.Contains(text, "card") || !strings.Contains(text, "."+method) {
				t.Errorf("%s: the log says %s", method, text)
			}
		})
	}
}

func TestDivergenceRaisesAnAlarm(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		same := guarded(t, buggyGame{bug: noBug})
		c, log := faultCluster(t, nil, same, same, guarded(t, buggyGame{bug: noBug, bonus: 1}))
		defer c.close()
		c.create(botTable(1, 3), false)
		time.Sleep(10 * time.Minute)
		wantOutcome(t, c, 3, 0)
		for n, want := range []uint64{0, 0, 1} {
			if got := c.shards[n].Status().Diverged; got != want {
				t.Errorf("replica %d: %d tables diverged, want %d", n, got, want)
			}
		}
		if strings.Count(log.String(), "ALARM") != 1 {
			t.Errorf("the log says %s", log)
		}
	})
}

func TestDivergedReplicaNeverSettles(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c, _ := faultCluster(t, nil, guarded(t, buggyGame{bug: noBug}), guarded(t, buggyGame{bug: noBug, bonus: 1}))
		defer c.close()
		c.results.fail(errors.New("down"))
		c.create(botTable(1, 1), false)
		time.Sleep(time.Minute)
		if err := c.shards[1].Restore(bytes.NewReader(dump(t, c.shards[1]))); err != nil { // a restart forgets nothing
			t.Fatal(err)
		}
		c.lead(1)
		c.results.fail(nil)
		time.Sleep(10 * time.Minute)
		wantOutcome(t, c, 0, 1)
	})
}

func TestFailedRestoreCostsOneTable(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		bug := noBug
		c, _ := faultCluster(t, nil, guarded(t, buggyGame{bug: func(method string) { bug(method) }}))
		defer c.close()
		for seq := uint64(1); seq <= 2; seq++ {
			c.create(createTable(seq, "bench", ``, 1, seq, 0, 0, 0), false)
			c.want(c.call("table.attach", tableID(seq), seq, 1, &wirepb.AttachRequest{}), wirepb.Code_OK)
		}
		time.Sleep(500 * time.Millisecond)
		entries := c.entryCount()
		time.Sleep(400 * time.Millisecond)
		if c.entryCount() != entries {
			t.Error("unchanged tables were checked again")
		}
		bug = failOnce("Restore", "bug")
		if err := c.shards[0].Restore(bytes.NewReader(dump(t, c.shards[0]))); err != nil {
			t.Fatal(err)
		}
		c.lead(0)
		time.Sleep(time.Hour)
		wantOutcome(t, c, 1, 1)
	})
}

func TestStatusDoesNotWaitForAnEntry(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c, _ := faultCluster(t, nil, tabletest.Game{})
		defer c.close()
		c.create(createTable(1, "bench", ``, 1, 1, 2, 3, 4), false)
		s := c.shards[0]
		s.mu.Lock()
		defer s.mu.Unlock()
		if st := s.Status(); st.Tables != 1 {
			t.Errorf("%+v", st)
		}
	})
}

func TestImpossibleTableIsRefusedPermanently(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := newCluster(t, 1, func(cfg *Config) { cfg.MaxTables = 1 })
		defer c.close()
		c.lead(0)
		for i, step := range []struct {
			table              *linkpb.CreateTable
			refused, permanent bool
		}{
			{botTable(1, 20), true, true},
			{createTable(2, "bench", `{"unknown":1}`, 1, 0, 0, 0, 0), true, true},
			{botTable(3, 1), false, false},
			{botTable(4, 1), true, false},
		} {
			var reply linkpb.CreateTableReply
			err := proto.Unmarshal(c.call("cluster.create", 0, 0, 0, step.table).GetPayload(), &reply)
			if err != nil || reply.GetRefused() != step.refused || reply.GetPermanent() != step.permanent {
				t.Errorf("table %d: %v, %v", i+1, &reply, err)
			}
		}
	})
}
