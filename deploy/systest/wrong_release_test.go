package systest

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"teahouse/deploy/cluster"
	"teahouse/pkg/client"
	"teahouse/pkg/game"
	"teahouse/pkg/game/typed"
	"teahouse/pkg/wire/wirepb"
)

// Started under one of these names, the test binary has that release of the test game; see raceRelease.
const raceFirst, raceAdded, raceRenamed = "race-first", "race-added", "race-renamed"

// raceRelease returns a game in which two players add to a pile. The second release forgets to raise its version.
func raceRelease(name string) game.Game {
	type first struct{ Pile, Turn int }
	type added struct{ Pile, Turn, Undos int }
	type renamed struct{ Heap, Turn int }
	return map[string]game.Game{
		raceFirst:   race(1, func(s *first) (*int, *int) { return &s.Pile, &s.Turn }),
		raceAdded:   race(1, func(s *added) (*int, *int) { return &s.Pile, &s.Turn }),
		raceRenamed: race(2, func(s *renamed) (*int, *int) { return &s.Heap, &s.Turn }),
	}[name]
}

func race[S any](version uint32, fields func(*S) (pile, turn *int)) game.Game {
	pile := func(s *S) int { p, _ := fields(s); return *p }
	return typed.New(typed.Game[S, int, map[string]int]{
		Name: "race", Version: version, MinSeats: 2,
		Setup:  func(typed.Table) (s S) { return s },
		Active: func(s *S, seat int) bool { _, turn := fields(s); return seat == *turn },
		Move:   func(_ typed.Table, s *S, seat, _ int) error { p, turn := fields(s); *p++; *turn = 1 - seat; return nil },
		View:   func(s *S, _ int) map[string]int { return map[string]int{"pile": pile(s)} },
		Result: func(s *S) ([]int64, bool) { return []int64{1, 0}, pile(s) >= 6 },
	})
}

// TestWrongReleases deploys a release that adds a field under the same version, and one that renames a field. One match has its moves
// in the log, and one has come from another shard.
func TestWrongReleases(t *testing.T) {
	slow(t)
	t.Parallel()
	self, err := os.Executable()
	if err != nil {
		t.Fatal(err)
	}
	// Nodes tell builds apart by the executable's checksum. The release that keeps the game's version must therefore be a modified
	// copy of the test binary; the others can be links to it.
	first, renamed, added := alias(t, raceFirst), alias(t, raceRenamed), writeProgram(t, raceAdded, contents(self)+raceAdded)
	for _, nodes := range []int{1, 3} {
		t.Run(fmt.Sprint(nodes, " nodes"), func(t *testing.T) {
			t.Parallel()
			data := t.TempDir()
			r := newRestoring(t, cluster.Config{Nodes: nodes, Gateways: 1, Data: data, Executable: first})
			ada, gus := r.player("Ada", ""), r.player("Gus", "")
			moved := r.open("race", 1, ada, gus)
			r.play(moved, 2)
			r.admin("retire", fmt.Sprint(game.TableID(moved.id).Shard()))
			eventually(t, "the transfer", func() bool { return r.listed(ada, moved).GetTable() != moved.id })
			r.must(r.AwaitRest(r.ctx, nil))
			logged := r.open("race", 1, ada, gus)
			r.play(logged, 2)
			r.awaitCheckpoints()

			for binary, want := range map[string]string{added: "race: 2 passed, 0 failed", renamed: `lacks the state field "Pile"`} {
				out, err := exec.CommandContext(r.ctx, binary, "check-matches", "--db", "sqlite:"+filepath.Join(data, "teahouse.db")).CombinedOutput()
				if !strings.Contains(string(out), want) || (err == nil) != (binary == added) {
					t.Errorf("check-matches of %s: %v\n%s", filepath.Base(binary), err, out)
				}
			}

			upgrade := func(binary string) error {
				err := r.Upgrade(r.ctx, binary, func(string) {})
				_, r.state = ready(t, r.Client) // the nodes have new ports
				return err
			}
			wantPile := func(pile int) {
				t.Helper()
				for _, m := range []*pairing{moved, logged} {
					eventually(t, "an open match", func() bool { return r.listed(ada, m).GetState() == wirepb.Match_OPEN })
					if got := r.positions(m); slices.ContainsFunc(got, func(p string) bool { return !strings.Contains(p, fmt.Sprintf(":%d}", pile)) }) {
						t.Fatalf("after %d moves the players see %q", pile, got)
					}
				}
			}
			if err := upgrade(renamed); err == nil || !strings.Contains(err.Error(), "node-1 cannot continue") || !strings.Contains(err.Error(), "of race") {
				t.Fatalf("the rollout of the renamed field: %v", err)
			}
			if nodes == 1 {
				eventually(t, "the pause", func() bool { return r.state.Unhealthy(r.ctx) == "" })
				r.visit(ada, moved, wantPausedView(t))
				r.finish(r.open("gomoku", 1, ada, gus))
			} else if check, err := operate(t, r.state).Check(r.ctx, "node-2"); err != nil || !strings.Contains(fmt.Sprint(check.Stops), "the build on node-1") {
				t.Errorf("admin check of the next node: %v, %v", check, err)
			} else {
				wantPile(2)
			}
			r.must(upgrade(added)) // this release has the field's original name again
			wantPile(2)
			r.play(moved, 1)
			r.play(logged, 1)
			r.must(upgrade(first))
			wantPile(3)
			r.finish(moved)
			r.finish(logged)
		})
	}
}

func wantPausedView(t *testing.T) func(*client.Table, *wirepb.TableView) {
	return func(_ *client.Table, v *wirepb.TableView) {
		if !v.Paused || v.Reason == "" || v.Prompt != nil {
			t.Errorf("the paused match is %v", v)
		}
	}
}
