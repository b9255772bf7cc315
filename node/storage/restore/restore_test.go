package restore

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"maps"
	"slices"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"google.golang.org/protobuf/encoding/protowire"
	"google.golang.org/protobuf/proto"

	"teahouse/node/coordinator/coordpb"
	"teahouse/node/coordinator/state"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/store"
	"teahouse/pkg/store/storetest"
	"teahouse/pkg/wire/wirepb"
)

// world is the database and the coordinator of a running Restorer. Match n has the players 10n and 10n+1.
// A test uses its fields only between calls of wait, while the Restorer sleeps.
type world struct {
	*storetest.Matches
	t        *testing.T
	restorer *Restorer

	mu        sync.Mutex
	follower  bool
	searching bool
	departed  []game.PlayerID
	fail      map[string]error                       // the error to return, by method name
	waiting   map[game.TableID]bool                  // matches that the coordinator knows, but that have no table
	ordered   map[game.TableID]*coordpb.RestoreMatch // matches for which a shard has been asked to create a table
	voided    []store.VoidedRound
}

func run(t *testing.T, test func(*testing.T, *world)) {
	synctest.Test(t, func(t *testing.T) {
		w := &world{
			Matches: storetest.NewMatches(), t: t, fail: make(map[string]error),
			waiting: make(map[game.TableID]bool), ordered: make(map[game.TableID]*coordpb.RestoreMatch),
		}
		leads := func() bool {
			defer w.lock()()
			return !w.follower
		}
		w.restorer = New(Config{Cluster: "c", Matches: w, Accounts: w, VoidRound: w.VoidRound, Coordinator: w, Leads: leads, Logger: slog.New(slog.DiscardHandler)})
		go w.restorer.Run(t.Context())
		synctest.Wait()
		test(t, w)
	})
}

func (w *world) lock() (unlock func()) {
	w.mu.Lock()
	return w.mu.Unlock
}

// wait lets the Restorer work for a while.
func (w *world) wait(d time.Duration) {
	w.lock()() // orders the test's writes before the Restorer's reads
	time.Sleep(d)
	synctest.Wait()
}

func specOf(match game.TableID) *linkpb.CreateTable {
	id := uint64(match)
	return &linkpb.CreateTable{Restores: id, Game: "gomoku", Seats: []*linkpb.Seat{{Player: 10 * id}, {Player: 10*id + 1}}}
}

func encode(spec *linkpb.CreateTable) []byte {
	b, _ := proto.Marshal(spec)
	return b
}

func (w *world) save(match game.TableID, spec []byte) {
	if _, err := w.SaveMatches(w.t.Context(), "c", []store.Checkpoint{{Match: match, Table: match, Changes: 1, Spec: spec}}, nil); err != nil {
		w.t.Fatal(err)
	}
}

// lose leaves matches without a table, and with a checkpoint.
func (w *world) lose(matches ...game.TableID) {
	for _, match := range matches {
		w.save(match, encode(specOf(match)))
		w.waiting[match] = true
	}
}

// refuse answers an order as a shard that cannot restore the match.
func (w *world) refuse(match game.TableID, why string) {
	delete(w.ordered, match)
	w.waiting[match] = true
	w.restorer.Refused(match, why)
}

func (w *world) wantOrdered(want ...game.TableID) {
	w.t.Helper()
	if _, got := w.Unrestored(); !slices.Equal(got, want) {
		w.t.Fatalf("tables are ordered for %d, want %d", got, want)
	}
}

// wantVoided checks what a player and the backend learn of a match that is given up.
func (w *world) wantVoided(match game.TableID, reason string) {
	w.t.Helper()
	result, err := w.UnseenMatch(w.t.Context(), game.PlayerID(10*match+1), match)
	var summary wirepb.Match
	var view wirepb.TableView
	if err := errors.Join(err, proto.Unmarshal(result.Summary, &summary), proto.Unmarshal(result.View, &view)); err != nil {
		w.t.Fatal(err)
	}
	if summary.Ending != wirepb.Ending_ENDING_VOIDED || summary.Reason != reason || summary.Game != "gomoku" || !view.Voided || view.Reason != reason {
		w.t.Errorf("the player sees %v and %v", &summary, &view)
	}
	if len(w.voided) == 0 || w.voided[0].Table != match || w.voided[0].BackendKey != "key" || w.voided[0].Reason != reason {
		w.t.Errorf("the backend hears of %+v", w.voided)
	}
	if w.waiting[match] {
		w.t.Error("the players are still bound")
	}
}

func (w *world) failure(method string) error {
	defer w.lock()()
	return w.fail[method]
}

func (w *world) OpenMatches(ctx context.Context, cluster string, after game.TableID, limit int) ([]store.Checkpoint, error) {
	if err := w.failure("OpenMatches"); err != nil {
		return nil, err
	}
	return w.Matches.OpenMatches(ctx, cluster, after, limit)
}

func (w *world) FinishMatch(ctx context.Context, cluster string, result store.MatchResult) error {
	if err := w.failure("FinishMatch"); err != nil {
		return err
	}
	return w.Matches.FinishMatch(ctx, cluster, result)
}

func (w *world) VoidRound(_ context.Context, r store.VoidedRound) error {
	defer w.lock()()
	if w.fail["VoidRound"] == nil {
		w.voided = append(w.voided, r)
	}
	return w.fail["VoidRound"]
}

func (w *world) Departed(context.Context, []game.PlayerID) ([]game.PlayerID, error) {
	defer w.lock()()
	return w.departed, w.fail["Departed"]
}

func (*world) Suspended(context.Context, []game.PlayerID) ([]game.PlayerID, error) { return nil, nil }

func (w *world) Searching() bool {
	defer w.lock()()
	return w.searching
}

func (w *world) Unrestored() (waiting, ordered []game.TableID) {
	defer w.lock()()
	return slices.Sorted(maps.Keys(w.waiting)), slices.Sorted(maps.Keys(w.ordered))
}

func (w *world) MatchesOn(shard game.GroupID) []game.TableID {
	return map[game.GroupID][]game.TableID{1: {2, 4, page + 1}}[shard]
}

func (w *world) Stranded(match game.TableID) (state.Stranded, bool) {
	defer w.lock()()
	seats := []*wirepb.SeatInfo{{Player: 10 * uint64(match)}, {Player: 10*uint64(match) + 1}}
	return state.Stranded{Game: "gomoku", Key: "key", Seats: seats}, w.waiting[match]
}

func (w *world) RestoreMatch(_ context.Context, step *coordpb.RestoreMatch) error {
	defer w.lock()()
	switch match := game.TableID(step.Match); {
	case match == 0:
		w.searching = !step.Finished
	case step.Finished:
		delete(w.waiting, match)
	case step.Spec == nil || w.fail["RestoreMatch"] != nil: // the coordinator registers the match even if it cannot request a table
		w.waiting[match] = true
		return w.fail["RestoreMatch"]
	default:
		delete(w.waiting, match)
		w.ordered[match] = step
	}
	return nil
}

func (w *world) MatchTable(match game.TableID) (table game.TableID, open bool) {
	defer w.lock()()
	return 0, w.waiting[match] || w.ordered[match] != nil
}

// A search for checkpoints that starts again, after an error or with a new leader, proposes nothing for the matches that the coordinator
// already knows.
func TestSearchSkipsBoundMatches(t *testing.T) {
	run(t, func(t *testing.T, w *world) {
		w.save(1, encode(specOf(1)))
		w.save(2, encode(specOf(2)))
		first := new(coordpb.RestoreMatch)
		w.searching, w.ordered[1] = true, first
		w.wait(time.Second)
		w.wantOrdered(1, 2)
		if w.ordered[1] != first {
			t.Error("the first match is ordered again")
		}
	})
}

func TestSearchFindsEveryCheckpoint(t *testing.T) {
	run(t, func(t *testing.T, w *world) {
		var all []game.TableID
		for match := game.TableID(1); match <= 2*page+1; match++ {
			all = append(all, match)
			w.save(match, encode(specOf(match)))
		}
		w.searching, w.departed = true, []game.PlayerID{71}
		w.wait(time.Second)
		w.wantOrdered(all...)
		if gone := w.ordered[7].Gone; !slices.Equal(gone, []uint64{71}) || w.ordered[8].Gone != nil || !proto.Equal(w.ordered[8].Spec, specOf(8)) {
			t.Errorf("the orders are %v and %v", w.ordered[7], w.ordered[8])
		}
		if s := w.restorer.Status(); s.GetSearching() || int(s.GetWaiting()) != len(all) {
			t.Errorf("while the shards work, the status is %v", s)
		}
		clear(w.ordered)
		if s := w.restorer.Status(); s != nil {
			t.Errorf("after the restore, the status is %v", s)
		}
	})
}

func TestOutageHoldsTheRestoreUp(t *testing.T) {
	for _, method := range []string{"OpenMatches", "Departed", "RestoreMatch"} {
		for _, searching := range []bool{true, false} {
			run(t, func(t *testing.T, w *world) {
				w.lose(1)
				w.searching, w.fail[method] = searching, errors.New("down \xff")
				w.wait(time.Minute)
				w.wantOrdered()
				stillSearching := searching && method != "RestoreMatch" // the search skips RestoreMatch for a match that the coordinator knows
				if s := w.restorer.Status(); s.GetProblem() != "down \ufffd" || s.GetSearching() != stillSearching || w.voided != nil {
					t.Errorf("without %s, the status is %v and %v are voided", method, s, w.voided)
				}
				clear(w.fail)
				w.wait(2 * time.Second)
				w.wantOrdered(1)
				if s := w.restorer.Status(); s.GetProblem() != "" || s.GetSearching() {
					t.Errorf("after the outage of %s, the status is %v", method, s)
				}
			})
		}
	}
}

func TestFullShardsDoNotStopTheSearch(t *testing.T) {
	run(t, func(t *testing.T, w *world) {
		w.save(1, encode(specOf(1)))
		w.searching, w.fail["RestoreMatch"] = true, game.Errorf(wirepb.Code_QUEUE_FULL, "full")
		w.wait(stepWithin + time.Second)
		if s := w.restorer.Status(); s.GetSearching() || s.GetWaiting() != 1 || s.GetProblem() != "no shard accepts a table" {
			t.Errorf("the status is %v", s)
		}
		clear(w.fail)
		w.wait(2 * time.Second)
		w.wantOrdered(1)
	})
}

func TestMatchWithoutACheckpointIsVoided(t *testing.T) {
	for _, method := range []string{"VoidRound", "FinishMatch"} {
		run(t, func(t *testing.T, w *world) {
			w.save(2, encode(specOf(2))) // the query for match 1 finds this checkpoint instead
			w.waiting[1], w.fail[method] = true, errors.New("down")
			w.wait(time.Minute)
			if !w.waiting[1] {
				t.Errorf("the players are free although %s has failed", method)
			}
			clear(w.fail)
			w.wait(2 * time.Second)
			w.wantVoided(1, Lost)
			w.wantOrdered()
		})
	}
}

func TestDamagedCheckpointWaitsForTheOperator(t *testing.T) {
	for name, spec := range map[string][]byte{
		"truncated":      encode(specOf(1))[:5],
		"another match":  encode(specOf(2)),
		"no seats":       encode(&linkpb.CreateTable{Restores: 1}),
		"too many seats": encode(&linkpb.CreateTable{Restores: 1, Seats: slices.Repeat([]*linkpb.Seat{{}}, game.MaxSeats+1)}),
	} {
		run(t, func(t *testing.T, w *world) {
			w.save(1, spec)
			w.save(3, encode(specOf(3)))
			w.searching = true
			w.wait(time.Minute)
			w.wantOrdered(3)
			if f := w.restorer.Status().GetFailures(); len(f) != 1 || f[0].Match != 1 || !strings.Contains(f[0].Why, "damaged") || w.voided != nil {
				t.Fatalf("%s: the failures are %v, and %v are voided", name, f, w.voided)
			}
			if err := w.restorer.GiveUp(t.Context(), 3, "Sorry."); game.CodeOf(err, wirepb.Code_OK) != wirepb.Code_UNAVAILABLE {
				t.Errorf("giving up a match that gets a table: %v", err)
			}
			if err := w.restorer.GiveUp(t.Context(), 1, "Sorry."); err != nil {
				t.Fatal(err)
			}
			w.wantVoided(1, "Sorry.")
			if got := w.restorer.Stats(); got != (Stats{Waiting: 1}) {
				t.Errorf("%s: %+v", name, got)
			}
		})
	}
}

func TestFieldsOfANewerReleaseDoNotReachTheLog(t *testing.T) {
	run(t, func(t *testing.T, w *world) {
		w.save(1, protowire.AppendVarint(protowire.AppendTag(encode(specOf(1)), 999, protowire.VarintType), 1))
		w.waiting[1] = true
		w.wait(time.Second)
		if got := w.ordered[1].GetSpec(); !proto.Equal(got, specOf(1)) {
			t.Errorf("the order has %v", got)
		}
	})
}

func TestRefusalsBackOff(t *testing.T) {
	run(t, func(t *testing.T, w *world) {
		w.lose(1)
		w.wait(time.Second)
		for _, seconds := range []time.Duration{1, 2, 4, 8, 16, 32, 60, 60} {
			w.refuse(1, "no such game")
			w.wait(seconds*time.Second - time.Millisecond)
			w.wantOrdered()
			w.wait(lookEvery + time.Millisecond)
			w.wantOrdered(1)
		}
	})
}

func TestStatusBelongsToTheLeader(t *testing.T) {
	run(t, func(t *testing.T, w *world) {
		const matches = shownFailures + 2
		for match := game.TableID(1); match <= matches; match++ {
			w.lose(match)
			w.refuse(match, fmt.Sprint("reason ", uint64(match)))
		}
		if s := w.restorer.Status(); s.GetFailed() != matches || len(s.Failures) != shownFailures || s.Failures[2].Why != "reason 3" {
			t.Errorf("the leader's status is %v", s)
		}
		w.follower = true
		w.wait(time.Minute)
		w.wantOrdered()
		if s := w.restorer.Status(); s != nil {
			t.Errorf("a follower's status is %v", s)
		}
		w.follower = false
		if got := w.restorer.Stats(); got != (Stats{Waiting: matches}) {
			t.Errorf("a new leadership begins with %+v", got)
		}
	})
}

func TestPreviewCountsTheShardsMatches(t *testing.T) {
	run(t, func(t *testing.T, w *world) {
		for match := game.TableID(3); match <= page+9; match++ {
			w.save(match, nil)
		}
		if saved, unsaved, err := w.restorer.Preview(t.Context(), 1); saved != 2 || unsaved != 1 || err != nil {
			t.Errorf("%d saved, %d unsaved, %v", saved, unsaved, err)
		}
		w.fail["OpenMatches"] = errors.New("down")
		if _, _, err := w.restorer.Preview(t.Context(), 1); err == nil {
			t.Error("no error without the database")
		}
		if _, _, err := w.restorer.Preview(t.Context(), 2); err != nil {
			t.Errorf("a shard without matches needs the database: %v", err)
		}
	})
}

func (w *world) CountUnrestored() int {
	waiting, ordered := w.Unrestored()
	return len(waiting) + len(ordered)
}
