package shard

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"slices"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"google.golang.org/protobuf/encoding/protowire"
	"google.golang.org/protobuf/proto"

	"teahouse/node/table"
	"teahouse/node/table/tabletest"
	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/versions"
	"teahouse/pkg/game"
	"teahouse/pkg/game/budget"
	"teahouse/pkg/game/script"
	"teahouse/pkg/game/typed"
	"teahouse/pkg/wire/wirepb"
)

// counting is a game of four moves by two seats in turn.
func counting[S any](version uint32, n func(*S) *int, move func(typed.Table, *S), options ...game.Option) game.Game {
	return typed.New(typed.Game[S, int, S]{
		Name: "tiny", MinSeats: 2, Version: version, Options: options, Limit: time.Duration(version) * time.Hour,
		Setup:  func(typed.Table) (s S) { return s },
		Active: func(s *S, seat int) bool { return *n(s)%2 == seat },
		Moves:  func(*S, int) []int { return []int{1} },
		Move:   func(t typed.Table, s *S, _, _ int) error { *n(s)++; move(t, s); return nil },
		View:   func(s *S, _ int) S { return *s },
		Result: func(s *S) ([]int64, bool) { return []int64{1, 0}, *n(s) >= 4 },
	})
}

func firstRelease() game.Game {
	type state struct{ N int }
	return counting(1, func(s *state) *int { return &s.N }, func(typed.Table, *state) {})
}

type secondState struct{ N, Extra int }

// secondRelease adds a field and an option, and changes the time limit.
func secondRelease(move func(*secondState)) game.Game {
	return counting(2, func(s *secondState) *int { return &s.N }, func(t typed.Table, s *secondState) {
		if !t.Bool("double") {
			move(s)
		}
	}, typed.Bool("double", false))
}

func countMoves(s *secondState) { s.Extra++ }

// rollout is three replicas that restart with other builds.
type rollout struct {
	*cluster
	ctx        context.Context
	level      atomic.Uint32
	snapshots  int    // bit n: replica n restarts from a snapshot instead of the log
	executable string // of the next deploy; "" = unknown
}

// rollouts runs a test with restarts from the log, from snapshots, and from both.
func rollouts(t *testing.T, g game.Game, test func(*testing.T, *rollout)) {
	for _, snapshots := range []int{0b000, 0b111, 0b001, 0b110} {
		t.Run(fmt.Sprintf("snapshots=%03b", snapshots), func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				ctx, cancel := context.WithCancel(t.Context())
				r := &rollout{ctx: ctx, snapshots: snapshots}
				r.level.Store(versions.LevelBudgets)
				r.cluster, _ = faultCluster(t, &r.level, guarded(t, g), guarded(t, g), guarded(t, g))
				defer r.close()
				defer cancel()
				test(t, r)
			})
		})
	}
}

// deploy restarts replicas with a build (nil = without the game), and then elects leader.
func (r *rollout) deploy(g game.Game, leader int, nodes ...int) {
	r.t.Helper()
	r.lead(-1)
	time.Sleep(10 * time.Millisecond)
	for _, n := range nodes {
		s := r.newShard(n, func(cfg *Config) {
			*cfg = r.shards[n].cfg
			if cfg.Games = (map[string]game.Game{"other": tabletest.Game{}}); g != nil {
				cfg.Games["tiny"] = guarded(r.t, g)
			}
			if _, scripted := g.(*script.Game); scripted {
				cfg.Games["tiny"] = g
			}
			if executable := r.executable; executable != "" {
				cfg.Build = func() string { return executable }
			}
		})
		r.mu.Lock()
		if r.snapshots>>n&1 == 0 {
			for _, e := range r.entries {
				if halt := s.Apply(e); halt != nil {
					r.t.Error(halt)
				}
			}
		} else if err := s.Restore(bytes.NewReader(dump(r.t, r.shards[n]))); err != nil {
			r.t.Error(err)
		}
		r.shards[n] = s
		r.mu.Unlock()
		r.runs.Go(func() { _ = s.Run(r.ctx, nodeLog{r.cluster, n}.Propose) })
	}
	r.lead(leader)
	time.Sleep(time.Second)
}

// open seats the players 10*seq and 10*seq+1.
func (r *rollout) open(seq uint64, version, hands uint32, rules string) {
	r.t.Helper()
	m := createTable(seq, "bench", rules, hands, 10*seq, 10*seq+1)
	m.GameVersion = version
	r.create(m, false)
	r.view(seq, 0)
	r.view(seq, 1)
}

// view attaches a seat and returns its snapshot.
func (r *rollout) view(seq, seat uint64) *wirepb.TableView {
	r.t.Helper()
	r.want(r.call("table.attach", tableID(seq), 10*seq+seat, 1, &wirepb.AttachRequest{LastEvent: 1 << 60}), wirepb.Code_RESUME_INVALID)
	v := new(wirepb.TableView)
	for _, p := range r.pushed((10*seq+seat)*100 + 1) {
		if p.Kind == wirepb.Push_SNAPSHOT {
			if err := proto.Unmarshal(p.Payload, v); err != nil {
				r.t.Fatal(err)
			}
		}
	}
	return v
}

// play makes moves, and waits for the checksum after each.
func (r *rollout) play(seq uint64, moves int) {
	r.t.Helper()
	for range moves {
		v := r.view(seq, 0)
		if v.Prompt == nil {
			v = r.view(seq, 1)
		}
		move := &wirepb.MoveRequest{Number: v.NextNumber, Prompt: v.Prompt.GetNumber(), Move: []byte("1")}
		r.want(r.call("table.move", tableID(seq), 10*seq+uint64(v.Seat), 1, move), wirepb.Code_OK)
		time.Sleep(300 * time.Millisecond)
	}
}

// finish expects an outcome without alarms, and that g replays every hand.
func (r *rollout) finish(g game.Game, settled, voided int) {
	r.t.Helper()
	time.Sleep(5 * time.Minute)
	wantOutcome(r.t, r.cluster, settled, voided)
	for n, s := range r.shards {
		if st := s.Status(); st.Diverged+st.Voided+st.Conflicts != 0 || s.LacksScript() || len(s.Games()) != 0 {
			r.t.Errorf("replica %d: %+v, open tables %v", n, st, s.Games())
		}
	}
	for key, hand := range r.results.all() {
		if _, err := table.Replay(hand.Archive, g, nil); err != nil {
			r.t.Errorf("%v: %v", key, err)
		}
	}
}

func TestCompatibleReleaseKeepsTables(t *testing.T) {
	v1, v2 := firstRelease(), secondRelease(countMoves)
	rollouts(t, v1, func(t *testing.T, r *rollout) {
		r.open(1, 1, 2, ``)
		r.play(1, 1)
		r.deploy(v2, 0, 0)
		r.open(2, 1, 2, `{"double":false}`) // a room on the new build adds the new option to its rules
		r.play(2, 1)
		for step, g := range []game.Game{v2, v2, v2, v1, v1, v1} {
			r.deploy(g, step%3, step%3)
			r.play(1, 1)
			r.play(2, 1)
		}
		r.open(3, 1, 1, `{"double":false}`) // a queue that was set before the rollback
		r.play(3, 4)
		r.deploy(v2, 0, 1, 2)
		time.Sleep(3 * time.Hour) // the last moves time out
		r.finish(v1, 5, 0)
		r.finish(v2, 5, 0)
	})
}

func TestUpgradeKeepsLevel10Tables(t *testing.T) {
	v2 := secondRelease(func(*secondState) {})
	rollouts(t, firstRelease(), func(t *testing.T, r *rollout) {
		r.level.Store(versions.LevelOpen)
		r.open(1, 1, 1, ``)
		for n := range 3 {
			r.play(1, 1)
			r.level.Store(versions.LevelBudgets)
			r.deploy(v2, n, n)
		}
		r.play(1, 1)
		r.finish(v2, 1, 0)
	})
}

// plainRelease is a second version of a game.Game that is not typed. Its snapshots have other bytes.
type plainRelease struct{ tabletest.Game }

func (plainRelease) Version() uint32 { return 2 }

func (g plainRelease) Deal(s game.Setup) (game.Hand, error) {
	s.Version = 1
	h, err := g.Game.Deal(s)
	return paddedHand{h}, err
}

type paddedHand struct{ game.Hand }

func (h paddedHand) Snapshot() []byte { return append(h.Hand.Snapshot(), ' ') }

func TestPlainGameUpgradesAndRollsBack(t *testing.T) {
	rollouts(t, tabletest.Game{}, func(t *testing.T, r *rollout) {
		for i, next := range []game.Game{plainRelease{}, tabletest.Game{}} {
			m := createTable(uint64(i+1), "slow", ``, 4, uint64(i+1), 0, 0, 0)
			m.GameVersion = uint32(i + 1)
			r.create(m, false)
			r.want(r.call("table.attach", game.TableID(m.Table), uint64(i+1), 1, &wirepb.AttachRequest{}), wirepb.Code_OK)
			for n := range 3 {
				r.deploy(next, n, n)
			}
		}
		time.Sleep(10 * time.Minute)
		r.finish(tabletest.Game{}, 4, 1)
	})
}

// Replicas whose states differ are detected, even if all turns and scores are equal.
func TestHiddenNondeterminismIsCaught(t *testing.T) {
	var global atomic.Int32
	v2 := secondRelease(func(s *secondState) {
		if s.N == 3 {
			s.Extra = int(global.Add(1))
		}
	})
	rollouts(t, firstRelease(), func(t *testing.T, r *rollout) {
		r.open(1, 1, 1, ``)
		r.deploy(v2, 0, 0, 1, 2)
		r.open(2, 2, 1, ``)
		r.level.Store(versions.LevelOpen)
		r.open(3, 1, 1, ``)
		for seq := range uint64(3) {
			r.play(seq+1, 4)
		}
		time.Sleep(5 * time.Minute)
		wantOutcome(t, r.cluster, 0, 3)
	})
}

func TestIncompatibleReleaseIsReported(t *testing.T) {
	v1 := firstRelease()
	rollouts(t, v1, func(t *testing.T, r *rollout) {
		r.open(1, 1, 1, ``)
		r.deploy(secondRelease(func(s *secondState) { s.N++ }), 0, 2)
		r.play(1, 2)
		if s := r.shards[2]; s.Incompatible() != 1 || !s.LacksScript() {
			t.Errorf("%d incompatible tables on the new build", s.Incompatible())
		}
		if r.deploy(v1, 0, 2); r.shards[2].Incompatible() != 0 {
			t.Error("the old build is reported too")
		}
		r.play(1, 2)
		r.finish(v1, 1, 0)
	})
}

func TestRollbackCostsOnlyOpenHands(t *testing.T) {
	v2 := secondRelease(countMoves)
	for name, older := range map[string]game.Game{"older version": firstRelease(), "no game": nil} {
		t.Run(name, func(t *testing.T) {
			rollouts(t, v2, func(t *testing.T, r *rollout) {
				for seq, hands := range []uint32{1, 1, 1, 3} {
					r.open(uint64(seq+1), 2, hands, `{"double":true}`)
				}
				r.play(1, 4)
				r.deploy(older, 2, 0, 1)
				r.play(2, 4) // the last replica with the game settles alone
				if n, _ := r.results.count(); n != 2 || !r.shards[0].LacksScript() || r.shards[0].Games()[0].OpenTables != 2 {
					t.Errorf("%d hands settled, open tables %v", n, r.shards[0].Games())
				}
				r.results.fail(errors.New("down"))
				r.play(3, 4)
				r.play(4, 9)
				before, pushed := r.view(4, 0), r.pushed(4001)
				r.deploy(older, 0, 2)
				r.results.fail(nil)
				time.Sleep(time.Minute)
				if v := r.view(3, 0); v.Voided || !v.Released || v.Totals[0] != 1 {
					t.Errorf("the finished table: %v", v)
				}
				time.Sleep(withdrawnGrace - time.Minute + time.Second)
				r.want(r.call("table.attach", tableID(4), 40, 1, &wirepb.AttachRequest{LastEvent: pushed[len(pushed)-1].Number}), wirepb.Code_OK)
				if v := r.view(4, 0); !v.Voided || !v.Released || v.Reason != table.Withdrawn || v.Totals[0] != 2 || v.NextNumber != before.NextNumber {
					t.Errorf("the open table: %v", v)
				}
				r.deploy(v2, 1, 0, 1, 2)
				r.finish(v2, 5, 1)
				for _, hand := range r.results.all() {
					if _, err := table.Replay(hand.Archive, older, nil); game.CodeOf(err, wirepb.Code_OK) != wirepb.Code_NOT_FOUND {
						t.Errorf("a replay by the older build: %v", err)
					}
				}
			})
		})
	}
}

func TestRolledBackHandsReplay(t *testing.T) {
	v1, v2 := firstRelease(), secondRelease(countMoves)
	only := func(g game.Game) func(string) (game.Game, bool) {
		return func(string) (game.Game, bool) { return g, g != nil }
	}
	rollouts(t, v2, func(t *testing.T, r *rollout) {
		r.open(1, 2, 1, "")
		r.play(1, 4)
		r.deploy(v1, 0, 0, 1, 2)
		r.finish(v2, 1, 0)
		for _, stored := range r.results.all() {
			download, err := table.Withhold(stored.Archive)
			if err != nil {
				t.Fatal(err)
			}
			// The hash must not cover the transcript, or a retry by a leader without the version would conflict.
			bare := stored
			if bare.Archive = download; table.Hash(bare) != stored.Hash {
				t.Error("the download is not the archive that was hashed")
			}
			want, err := table.Retell(download, only(v2))
			if err != nil || len(want.Events) < 4 {
				t.Fatalf("the replay by the rules: %v, %v", want, err)
			}
			full := protowire.AppendBytes(protowire.AppendTag(slices.Clone(download), 999, protowire.BytesType), make([]byte, budget.Record-len(download)-20))
			if long, err := table.Transcribe(full, v2, t.Context().Err); err == nil {
				t.Errorf("a record of %d bytes", len(long))
			}
			// A later version may have dropped the code of the one that was rolled back.
			changed := secondRelease(func(s *secondState) { s.Extra += 7 })
			for name, g := range map[string]game.Game{"older version": v1, "no game": nil, "other rules": changed} {
				got, err := table.Retell(stored.Archive, only(g))
				if err != nil || !slices.Equal(got.Players, want.Players) ||
					!proto.Equal(&wirepb.EventsReply{Hand: got.Info, Events: got.Events}, &wirepb.EventsReply{Hand: want.Info, Events: want.Events}) {
					t.Errorf("%s: the replay is %v, %v; want %v", name, got, err, want)
				}
			}
		}
	})
}

// A replica that has quarantined a table does not see its unsettled hands, which delay the other tables.
func TestQuarantineDoesNotAffectOtherTables(t *testing.T) {
	rollouts(t, firstRelease(), func(t *testing.T, r *rollout) {
		r.shards[0].cfg.Unsettled = 1
		r.deploy(firstRelease(), 0, 0)
		r.deploy(secondRelease(func(s *secondState) { s.N++ }), 0, 2)
		r.results.fail(errors.New("down"))
		r.open(1, 1, 1, ``)
		r.play(1, 4)
		r.create(createTable(2, "bench", ``, 1, 20, 21), true)
		if st := r.shards[2].Status(); st.Refused != 1 {
			t.Errorf("%+v", st)
		}
	})
}

func TestOperatorEndsATable(t *testing.T) {
	rollouts(t, firstRelease(), func(t *testing.T, r *rollout) {
		end := func(reason string) *linkpb.Response {
			return r.call(link.MethodAbort, tableID(1), 0, 0, &linkpb.EndTable{Reason: reason})
		}
		r.level.Store(versions.LevelOpen)
		r.open(1, 1, 2, ``)
		r.play(1, 5)
		r.level.Store(versions.LevelBudgets)
		r.want(end("closing"), wirepb.Code_OK)
		r.want(end("closing"), wirepb.Code_OK)
		r.want(end("again"), wirepb.Code_TABLE_GONE)
		told := false
		for _, p := range r.pushed(1001) {
			var e wirepb.TableEvent
			told = told || p.Kind == wirepb.Push_EVENT && proto.Unmarshal(p.Payload, &e) == nil && e.GetRoundEnded().GetReason() == "closing"
		}
		r.deploy(firstRelease(), 0, 0)
		if v := r.view(1, 0); !told || !v.Voided || v.Reason != "closing" {
			t.Errorf("pushed: %t; view %v", told, v)
		}
		r.finish(firstRelease(), 1, 1)
	})
}
