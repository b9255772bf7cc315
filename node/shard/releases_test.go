package shard

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/node/table"
	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/versions"
	"teahouse/pkg/game"
	"teahouse/pkg/game/typed"
	"teahouse/pkg/store"
	"teahouse/pkg/store/storetest"
	"teahouse/pkg/wire/wirepb"
)

const (
	raceGoal = 6
	raceTurn = 2 * time.Hour
)

type (
	raceMove  struct{ N int }
	raceView  = map[string]int
	raceState struct {
		Pile, Turn int
		Note       string
	}
	raceGame = typed.Game[raceState, raceMove, raceView]
)

// raceOf is a game in which two seats take turns to add 1 to a pile.
func raceOf[S, M any](fields func(*S) (pile, turn *int), move M) typed.Game[S, M, raceView] {
	pile := func(s *S) int { p, _ := fields(s); return *p }
	return typed.Game[S, M, raceView]{
		Name: "tiny", MinSeats: 2, MaxSeats: 3, Options: []game.Option{typed.Number("goal", raceGoal, 1, 9)},
		Setup:  func(typed.Table) (s S) { return s },
		Active: func(s *S, seat int) bool { _, turn := fields(s); return seat == *turn },
		Moves:  func(*S, int) []M { return []M{move} },
		Move: func(_ typed.Table, s *S, seat int, _ M) error {
			p, turn := fields(s)
			*p++
			*turn = 1 - seat
			return nil
		},
		View:   func(s *S, _ int) raceView { return raceView{"pile": pile(s)} },
		Result: func(s *S) ([]int64, bool) { return []int64{1, 0}, pile(s) >= raceGoal },
	}
}

func raceFields(s *raceState) (pile, turn *int) { return &s.Pile, &s.Turn }

// release builds a game with a version.
type release func(version uint32) game.Game

func releaseOf[S, M any](def typed.Game[S, M, raceView]) release {
	return func(version uint32) game.Game {
		def.Version = version
		return typed.New(def)
	}
}

func changedRace(change func(*raceGame)) release {
	def := raceOf(raceFields, raceMove{1})
	change(&def)
	return releaseOf(def)
}

// afterMove is the race with one more step in each move.
func afterMove[S, M any](def typed.Game[S, M, raceView], f func(typed.Table, *S)) release {
	move := def.Move
	def.Move = func(t typed.Table, s *S, seat int, m M) error {
		err := move(t, s, seat, m)
		f(t, s)
		return err
	}
	return releaseOf(def)
}

func firstRace() game.Game { return changedRace(func(*raceGame) {})(1) }

func addedRace() release {
	type state struct {
		raceState
		Undos int
	}
	return afterMove(raceOf(func(s *state) (*int, *int) { return &s.Pile, &s.Turn }, raceMove{1}), func(_ typed.Table, s *state) { s.Undos++ })
}

func renamedRace() release {
	type state struct {
		Heap int `json:",omitzero"`
		Turn int
		Note string
	}
	return releaseOf(raceOf(func(s *state) (*int, *int) { return &s.Heap, &s.Turn }, raceMove{1}))
}

// panickingRace panics on the move that brings the pile to the given height.
func panickingRace(pile int) release {
	return afterMove(raceOf(raceFields, raceMove{1}), func(_ typed.Table, s *raceState) {
		if s.Pile == pile {
			panic("a bug")
		}
	})
}

// deploying is a shard with one match of the race, whose replicas restart with other executables.
type deploying struct {
	*rollout
	seq uint64
	log *shownLog
}

// Where a match's state comes from when a release is deployed: the log, a snapshot, or a transfer from another shard.
const inLog, inSnapshot, moved = "log", "snapshot", "moved"

// deployments starts the first release, and makes two moves.
func deployments(t *testing.T, name string, level versions.Feature, replicas int, place string, test func(*testing.T, *deploying)) {
	t.Run(name, func(t *testing.T) {
		synctest.Test(t, func(t *testing.T) {
			ctx, cancel := context.WithCancel(t.Context())
			d := &deploying{rollout: &rollout{ctx: ctx}, seq: 1}
			d.level.Store(level.Level())
			d.cluster, d.log = faultCluster(t, &d.level, slices.Repeat([]game.Game{guarded(t, firstRace())}, replicas)...)
			defer d.close()
			defer cancel()
			d.everywhere("first", firstRace())
			home := d.cluster
			if place == moved {
				d.seq, home = arrivesAt, shardOn(t, storetest.NewMatches(), guarded(t, firstRace()))
				defer home.close()
			}
			home.create(matchSpec(1, raceTurn, 1, 2), false)
			time.Sleep(time.Second)
			home.race(1, 0, 2)
			home.lead(0) // the attachments end, and the match falls asleep
			time.Sleep(20 * time.Second)
			if place == moved {
				d.reserve(1)
				home.freeze(1)
				d.finishTransfer(home.copyTo(d.cluster, func() {})...)
			}
			if place == inSnapshot {
				d.snapshots = 0b111
			}
			test(t, d)
		})
	})
}

// race makes the moves from one height of the pile to another, and checks what each player sees.
func (c *cluster) race(seq uint64, from, to int) {
	c.t.Helper()
	for pile := from; pile < to; pile++ {
		player := uint64(1 + pile%2)
		var view raceView
		if v := c.visit(seq, player); json.Unmarshal(v.Game, &view) != nil || view["pile"] != pile || v.Paused {
			c.t.Fatalf("after %d moves the player sees %v", pile, v)
		}
		if code := c.answer(seq, player, `{"N":1}`); code != wirepb.Code_OK {
			c.t.Fatalf("move %d gets %v", pile+1, code)
		}
		time.Sleep(300 * time.Millisecond)
	}
}

func (d *deploying) onto(executable string, g game.Game, leader int, nodes ...int) {
	d.t.Helper()
	d.executable = executable
	d.deploy(g, leader, nodes...)
}

func (d *deploying) everywhere(executable string, g game.Game) {
	d.t.Helper()
	d.onto(executable, g, 0, []int{0, 1, 2}[:len(d.shards)]...)
}

// wantStop checks whether a replica stops the rollout.
func (d *deploying) wantStop(node int, want bool) {
	d.t.Helper()
	n, games := d.shards[node].Incompatible(), d.shards[node].IncompatibleGames()
	if stops := n > 0; stops != want || stops && (games != "tiny" || !d.shards[node].LacksScript()) {
		d.t.Fatalf("replica %d has %d incompatible tables of %v, want any: %t\n%s", node, n, games, want, d.log)
	}
}

// wantSuspended waits for the pause, and checks that nothing happens during it.
func (d *deploying) wantSuspended() {
	d.t.Helper()
	time.Sleep(versionGrace + 3*tendEvery)
	from, lines := d.entryCount(), len(d.log.String())
	if v := d.visit(d.seq, 1); !v.Paused || v.Reason == "" || v.Prompt != nil || v.Game != nil || v.Voided {
		d.t.Fatalf("the paused match is %v", v)
	}
	d.want(&linkpb.Response{Code: d.answer(d.seq, 1, `{"N":1}`)}, wirepb.Code_INTERNAL)
	time.Sleep(time.Minute)
	d.wantStop(d.leading(), false)
	settled, _ := d.results.count()
	if st := d.shards[d.leading()].Status(); st.Paused != 1 || settled != 0 || d.commandsSince(from) != 0 || len(d.log.String()) != lines {
		d.t.Fatalf("status %+v, %d hands settled, %d commands, log:\n%s", st, settled, d.commandsSince(from), d.log.String()[lines:])
	}
}

// wantFinished expects one settled hand with this many moves.
func (d *deploying) wantFinished(moves int) store.HandResult {
	d.t.Helper()
	time.Sleep(10 * time.Second)
	result := d.results.all()[store.HandKey{Cluster: "c", Table: tableID(1), Hand: 1}]
	var archive wirepb.HandArchive
	if err := proto.Unmarshal(result.Archive, &archive); err != nil {
		d.t.Fatal(err)
	}
	made := slices.DeleteFunc(archive.Entries, func(e *wirepb.ArchiveEntry) bool { return e.Kind != wirepb.ArchiveEntry_MOVE })
	if _, err := table.Replay(result.Archive, firstRace(), nil); err != nil || len(made) != moves || len(d.results.voids()) != 0 {
		d.t.Fatalf("%d moves are settled, want %d; voided %v; replay: %v\n%s", len(made), moves, d.results.voids(), err, d.log)
	}
	return result
}

// checkBeforeDeploy checks the match with g, as the command check-matches does.
func (d *deploying) checkBeforeDeploy(g game.Game) error {
	s := d.shards[0]
	s.mu.Lock()
	defer s.mu.Unlock()
	defer s.rest(tableID(d.seq))
	_, err := table.CheckCheckpoint(guarded(d.t, g), proto.CloneOf(s.state.Table(tableID(d.seq)).Message()))
	return err
}

// floatRace keeps the pile as a float64, and adds step in each move.
func floatRace(step float64) release {
	type state struct {
		Pile float64
		Turn int
		Note string
	}
	def := raceOf(func(s *state) (*int, *int) { return new(int(s.Pile)), &s.Turn }, raceMove{1})
	return afterMove(def, func(_ typed.Table, s *state) { s.Pile += step })
}

// A build that doubles a state value fails both check-matches and the replicas' own check, although its moves lead to the same turns.
func TestDoubledValuesFailBothChecks(t *testing.T) {
	deployments(t, "doubled", versions.Stalls, 1, inLog, func(t *testing.T, d *deploying) {
		const reason = `another value for the state field "Pile"`
		if err := d.checkBeforeDeploy(floatRace(2)(1)); !strings.Contains(fmt.Sprint(err), reason) || errors.Is(err, table.ErrSeveralBuilds) {
			t.Errorf("check-matches finds %v", err)
		}
		d.everywhere("next", floatRace(2)(1))
		d.wantVerdict(reason)
		d.everywhere("corrected", floatRace(1)(1))
		d.wantVerdict("")
		d.race(1, 2, raceGoal)
		d.wantFinished(raceGoal)
	})
}

// check-matches cannot verify a hand that several builds have played: a field added midway has counted only the later moves, so no
// replay gives its value.
func TestHandOfSeveralBuildsIsUnchecked(t *testing.T) {
	deployments(t, "added", versions.Stalls, 1, inLog, func(t *testing.T, d *deploying) {
		d.everywhere("next", addedRace()(2))
		d.race(1, 2, 3)
		if err := d.checkBeforeDeploy(addedRace()(2)); !errors.Is(err, table.ErrSeveralBuilds) {
			t.Errorf("check-matches finds %v", err)
		}
	})
}

func TestStateChangesKeepMatches(t *testing.T) {
	deployChanges(t, "new state field", "renamed state field", "rules for all tables", "other turns")
}

func TestEveryChangeKeepsMatches(t *testing.T) {
	if os.Getenv("TEAHOUSE_SLOW") == "" {
		t.Skip("TEAHOUSE_SLOW is not set")
	}
	deployChanges(t)
}

// deployChanges brings the named kinds of change from upgrading-a-game.md, or all, to one replica, then to all, and rolls them back.
func deployChanges(t *testing.T, only ...string) {
	type newMove struct {
		N    int
		Undo bool `json:",omitzero"`
	}
	type removed struct{ Pile, Turn int }
	type retyped struct{ Pile, Turn, Note int }
	noting := func(from uint32, note func(typed.Table) string) release {
		return afterMove(raceOf(raceFields, raceMove{1}), func(t typed.Table, s *raceState) {
			if t.Version >= from {
				s.Note = note(t)
			}
		})
	}
	constant, random := func(typed.Table) string { return "new" }, func(t typed.Table) string { return fmt.Sprint(t.Rand.Int()) }
	never, always := func(string, uint32) bool { return false }, func(string, uint32) bool { return true }
	sameVersionInLog := func(place string, version uint32) bool { return place == inLog && version == 1 }
	for name, change := range map[string]struct {
		release
		stops func(place string, version uint32) bool
	}{
		"new state field": {addedRace(), never},
		"new option":      {changedRace(func(g *raceGame) { g.Options = append(g.Options, typed.Bool("double", false)) }), never},
		"other settings": {changedRace(func(g *raceGame) {
			g.Options, g.Limit, g.Reserve, g.MaxSeats = []game.Option{typed.Number("goal", 9, 1, 9)}, time.Minute, time.Minute, 4
		}), never},
		"new view field": {changedRace(func(g *raceGame) {
			g.View = func(s *raceState, _ int) raceView { return raceView{"pile": s.Pile, "left": 9 - s.Pile} }
		}), never},
		"rules for new tables":    {noting(2, constant), never},
		"rules for all tables":    {noting(1, constant), sameVersionInLog},
		"Rand for new tables":     {noting(2, random), never},
		"Rand for all tables":     {noting(1, random), sameVersionInLog},
		"other turns":             {changedRace(func(g *raceGame) { g.Active = func(s *raceState, seat int) bool { return seat != s.Turn } }), always},
		"int to float64":          {floatRace(1), never},
		"new move field":          {releaseOf(raceOf(raceFields, newMove{N: 1})), never},
		"renamed state field":     {renamedRace(), always},
		"removed state field":     {releaseOf(raceOf(func(s *removed) (*int, *int) { return &s.Pile, &s.Turn }, raceMove{1})), always},
		"retyped state field":     {releaseOf(raceOf(func(s *retyped) (*int, *int) { return &s.Pile, &s.Turn }, raceMove{1})), always},
		"other scoring":           {changedRace(func(g *raceGame) { g.Scoring = game.Ranks }), always},
		"narrower range of seats": {changedRace(func(g *raceGame) { g.MinSeats = 3 }), always},
	} {
		if len(only) > 0 && !slices.Contains(only, name) {
			continue
		}
		for _, place := range []string{inLog, inSnapshot, moved} {
			for version := uint32(1); version <= 2; version++ {
				deployments(t, fmt.Sprintf("%s/%s/v%d", name, place, version), versions.Stalls, 3, place, func(t *testing.T, d *deploying) {
					next, stops := change.release(version), change.stops(place, version)
					if err := d.checkBeforeDeploy(next); stops && err == nil || err != nil && !change.stops(inLog, version) {
						t.Errorf("check-matches finds %v, and the node stops: %t", err, stops)
					}
					d.onto("next", next, 0, 2)
					d.wantStop(2, stops)
					d.race(d.seq, 2, 3)
					d.onto("next", next, 2, 0, 1)
					made := 3
					if stops {
						d.wantSuspended()
					} else {
						d.race(d.seq, 3, 5)
						made = 5
					}
					d.snapshots = 0b011 // two replicas restart from the next release's snapshots, and one from the log
					d.everywhere("first", firstRace())
					time.Sleep(2 * tendEvery)
					for node := range 3 {
						d.wantStop(node, false)
					}
					d.wantLeft(d.seq, 2, false, raceTurn, 20*time.Second)
					d.race(d.seq, made, raceGoal)
					d.wantFinished(raceGoal)
				})
			}
		}
	}
}

// Below level 13 the log names no executable, so another state under the same version stops the rollout.
func TestWrongReleaseBelowLevel13(t *testing.T) {
	deployments(t, "added", versions.Growth, 3, inLog, func(t *testing.T, d *deploying) {
		d.onto("next", addedRace()(1), 0, 2)
		d.wantStop(2, true)
		d.snapshots = 0b001
		d.everywhere("next", addedRace()(1))
		d.race(1, 2, 3) // the leader has the match from a snapshot
		d.snapshots = 0b111
		d.everywhere("corrected", addedRace()(2))
		d.race(1, 3, raceGoal)
		d.wantFinished(raceGoal)
	})
	deployments(t, "renamed", versions.Growth, 1, inLog, func(t *testing.T, d *deploying) {
		d.everywhere("next", renamedRace()(2))
		d.race(1, 2, 3)
		d.snapshots = 1
		d.everywhere("first", firstRace())
		d.race(1, 3, raceGoal)
		d.wantFinished(raceGoal)
	})
}

// A rollback continues even the matches that a wrong release has begun, and a corrected release those that it has paused.
func TestOneServerRecovers(t *testing.T) {
	for _, snapshots := range []int{0, 1} {
		deployments(t, fmt.Sprint("rollback ", snapshots), versions.Stalls, 1, inLog, func(t *testing.T, d *deploying) {
			d.everywhere("next", renamedRace()(1))
			d.wantStop(0, true)
			d.wantSuspended()
			d.create(matchSpec(2, raceTurn, 1, 2), false)
			time.Sleep(time.Second)
			d.race(2, 0, 3)
			d.snapshots = snapshots
			d.everywhere("first", firstRace())
			time.Sleep(2 * tendEvery)
			d.wantStop(0, false)
			d.race(2, 3, raceGoal)
			d.race(1, 2, raceGoal)
			d.wantFinished(raceGoal)
		})
		deployments(t, fmt.Sprint("corrected ", snapshots), versions.Stalls, 1, inSnapshot, func(t *testing.T, d *deploying) {
			d.everywhere("next", renamedRace()(2))
			d.wantSuspended()
			time.Sleep(raceTurn)
			d.everywhere("next", renamedRace()(2)) // a restart finds it paused
			d.wantStop(0, false)
			d.snapshots = snapshots
			d.everywhere("corrected", addedRace()(3))
			time.Sleep(2 * tendEvery)
			d.wantLeft(1, 1, false, raceTurn-20*time.Second, 15*time.Second)
			d.race(1, 2, raceGoal)
			d.wantFinished(raceGoal)
		})
	}
}

// The older build omits its own field when that is zero, so the state only seems to have one field more.
func TestRollbackToAnOmittedField(t *testing.T) {
	deployments(t, "snapshot", versions.Stalls, 1, inSnapshot, func(t *testing.T, d *deploying) {
		d.everywhere("older", renamedRace()(1))
		d.everywhere("newer", firstRace())
		d.create(matchSpec(2, raceTurn, 1, 2), false)
		time.Sleep(time.Second)
		d.race(2, 0, 3)
		d.everywhere("older", renamedRace()(1))
		d.race(2, 3, 4)
	})
}

// A checkpoint fails the check of a build in which its hand would be over, although neither build prompts a seat.
func TestCheckpointOfAHandThatWouldBeOver(t *testing.T) {
	resting := func(goal int) game.Game {
		return changedRace(func(g *raceGame) {
			g.Active = func(s *raceState, seat int) bool { return s.Pile < 3 && seat == s.Turn }
			g.Result = func(s *raceState) ([]int64, bool) { return []int64{1, 0}, s.Pile >= goal }
			g.Expire = func(typed.Table, *raceState) {}
			g.Phase = func(s *raceState) typed.Phase { return map[int]typed.Phase{3: {Key: "rest", Limit: time.Hour}}[s.Pile] }
		})(1)
	}
	deployments(t, "resting", versions.Stalls, 1, inLog, func(t *testing.T, d *deploying) {
		d.everywhere("next", resting(raceGoal))
		d.race(1, 2, 3)
		s := d.shards[0]
		s.mu.Lock()
		defer s.mu.Unlock()
		for _, goal := range []int{raceGoal, 3} {
			if _, err := table.CheckCheckpoint(resting(goal), s.state.Table(tableID(1)).Message()); (err == nil) != (goal == raceGoal) {
				t.Errorf("with a goal of %d: %v", goal, err)
			}
		}
	})
}

// A field that a rollback has dropped does not hold up the release after it.
func TestReleaseAfterARollback(t *testing.T) {
	deployments(t, "snapshot", versions.Stalls, 1, inSnapshot, func(t *testing.T, d *deploying) {
		d.everywhere("next", addedRace()(2))
		d.race(1, 2, 3)
		d.everywhere("first", firstRace())
		d.everywhere("third", changedRace(func(*raceGame) {})(3))
		d.wantStop(0, false)
		d.race(1, 3, raceGoal)
		d.wantFinished(raceGoal)
	})
}

// The move on which the game has failed is in the log, and the corrected release makes it.
func TestPanicPausesAMatch(t *testing.T) {
	crash := func(d *deploying) {
		d.everywhere("next", panickingRace(3)(1))
		d.want(&linkpb.Response{Code: d.answer(1, 1, `{"N":1}`)}, wirepb.Code_TABLE_UNAVAILABLE)
		d.wantSuspended()
		if !slices.ContainsFunc(d.pushed(101), func(p *linkpb.Push) bool { return p.Kind == wirepb.Push_NOTICE }) {
			d.t.Error("the attached player's gateway is not asked to attach again")
		}
		d.snapshots = 0b101
	}
	deployments(t, "corrected", versions.Stalls, 3, inLog, func(t *testing.T, d *deploying) {
		crash(d)
		d.everywhere("corrected", firstRace())
		time.Sleep(2 * tendEvery)
		d.wantLeft(1, 2, false, raceTurn, 15*time.Second)
		d.race(1, 3, raceGoal)
		d.wantFinished(raceGoal)
	})
	deployments(t, "resigned", versions.Stalls, 3, inLog, func(t *testing.T, d *deploying) {
		crash(d)
		for range 2 {
			d.want(d.call("table.move", tableID(1), 1, 1, &wirepb.MoveRequest{Number: d.visit(1, 1).NextNumber, Resign: true}), wirepb.Code_OK)
			pushes, v := d.pushed(101), new(wirepb.TableView)
			if err := proto.Unmarshal(pushes[len(pushes)-1].Payload, v); err != nil || !slices.Equal(v.Resigned, []bool{true, false}) {
				t.Errorf("the player sees %v, %v", v, err)
			}
		}
		if v := d.visit(1, 2); !slices.Equal(v.Resigned, []bool{true, false}) || !v.Paused {
			t.Errorf("the opponent sees %v", v)
		}
		d.everywhere("corrected", firstRace())
		if result := d.wantFinished(3); result.Ending != wirepb.Ending_ENDING_RESIGNATION || result.Scores[0] >= result.Scores[1] {
			t.Errorf("the result is %v, %v", result.Ending, result.Scores)
		}
	})
	deployments(t, "ended", versions.Stalls, 3, inLog, func(t *testing.T, d *deploying) {
		crash(d)
		d.want(d.call(link.MethodAbort, tableID(1), 0, 0, &linkpb.EndTable{Reason: "why"}), wirepb.Code_OK)
		time.Sleep(2 * time.Second)
		if v, st := d.visit(1, 1), d.shards[0].Status(); !v.Voided || !v.Released || v.Reason != "why" || st.Paused+int(st.Voided) != 0 {
			t.Errorf("after admin end-table: %v, %+v", v, st)
		}
	})
	deployments(t, "on a move in the log", versions.Stalls, 3, inLog, func(t *testing.T, d *deploying) {
		d.onto("next", panickingRace(2)(1), 0, 2)
		d.wantStop(2, true)
	})
	deployments(t, "below level 13", versions.Growth, 3, inLog, func(t *testing.T, d *deploying) {
		d.everywhere("next", panickingRace(3)(1))
		d.want(&linkpb.Response{Code: d.answer(1, 1, `{"N":1}`)}, wirepb.Code_INTERNAL)
		if v := d.visit(1, 1); !v.Voided {
			t.Errorf("a replica of release 0.5.0 voids the match, and here it is %v", v)
		}
	})
}

// A result that no majority has computed is not settled until a release computes it on all replicas.
func TestNondeterminismPausesAMatch(t *testing.T) {
	deployments(t, "hidden", versions.Stalls, 3, inLog, func(t *testing.T, d *deploying) {
		var global atomic.Int32
		d.everywhere("next", afterMove(raceOf(raceFields, raceMove{1}), func(_ typed.Table, s *raceState) {
			if s.Pile > 3 {
				s.Note = fmt.Sprint(global.Add(1))
			}
		})(1))
		d.race(1, 2, raceGoal)
		d.wantStop(1, false) // the same executable leads
		d.wantSuspended()
		d.snapshots = 0b011
		d.everywhere("corrected", changedRace(func(*raceGame) {})(2))
		d.wantFinished(raceGoal)
	})
}

func TestFaultsDoNotFillTheLog(t *testing.T) {
	deployments(t, "renamed", versions.Stalls, 1, inSnapshot, func(t *testing.T, d *deploying) {
		const matches = tendAtOnce + 2
		for seq := uint64(2); seq <= matches; seq++ {
			d.create(matchSpec(seq, raceTurn, 1, 2), false)
		}
		time.Sleep(time.Second)
		d.everywhere("next", renamedRace()(2))
		time.Sleep(time.Minute)
		log := d.log.String()
		if n := strings.Count(log, "level=ERROR"); n != faultsPerMinute || !strings.Contains(log, "game=tiny") || !strings.Contains(log, `Pile`) {
			t.Errorf("%d errors:\n%s", n, log)
		}
		d.wantPaused(matches)
	})
}

func TestPausedMatchesAreReported(t *testing.T) {
	deployments(t, "renamed", versions.Stalls, 1, inLog, func(t *testing.T, d *deploying) {
		d.everywhere("next", renamedRace()(1))
		d.wantSuspended()
		s := d.shards[0]
		if n := strings.Count(d.log.String(), "matches are paused"); n != 1 || s.Games()[0].PausedMatches != 1 || s.Status().Diverged != 0 {
			t.Errorf("games %v, status %+v, log:\n%s", s.Games(), s.Status(), d.log)
		}
	})
}

func TestGamesNamesTheOldestPausedMatches(t *testing.T) {
	scriptDeployments(t, "renamed", namedPaused+1, func(t *testing.T, d *deploying) {
		w := &racer{field: "pile"}
		w.failing.Store(true)
		d.everywhere("", d.script(w))
		time.Sleep(time.Minute)
		use := d.shards[0].Games()[0]
		if ids := use.Paused; len(ids) != namedPaused || ids[0] != uint64(tableID(1)) || ids[namedPaused-1] != uint64(tableID(namedPaused)) {
			t.Errorf("%v", use)
		}
	})
}

func TestEndedMatchIsNoFaultOfTheNextRelease(t *testing.T) {
	deployments(t, "renamed", versions.Stalls, 1, inLog, func(t *testing.T, d *deploying) {
		d.everywhere("next", renamedRace()(1))
		d.wantSuspended()
		if err := d.shards[0].propose(d.shards[0].aborting(tableID(1), "Sorry"), &linkpb.Request{}, func(*linkpb.Response) {}); err != nil {
			t.Fatal(err)
		}
		time.Sleep(time.Second)
		before := len(d.log.String())
		d.everywhere("later", renamedRace()(1))
		time.Sleep(time.Minute)
		if log := d.log.String()[before:]; strings.Contains(log, "cannot continue") || strings.Contains(log, "are paused") || d.shards[0].Status().Diverged != 0 {
			t.Errorf("status %+v, log:\n%s", d.shards[0].Status(), log)
		}
	})
}
