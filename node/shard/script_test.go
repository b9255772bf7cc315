package shard

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/node/table"
	"teahouse/node/table/tablepb"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/game/script"
	"teahouse/pkg/store"
	"teahouse/pkg/wire/wirepb"
)

const hiddenState = "the-hidden-state"

// tally is a worker whose game asks all seats at once, twice each. Its public view lists what has happened, and a seat
// scores the sum of its moves.
type tally struct {
	d     atomic.Pointer[script.Description]
	delay time.Duration
	noise int // bytes of random text in each view

	mu       sync.Mutex
	err      error
	requests []script.Request
}

func newTally(version uint32) *tally {
	w := &tally{delay: 20 * time.Millisecond}
	w.d.Store(&script.Description{Protocol: 1, Name: "tiny", MinSeats: 2, MaxSeats: 12, Version: version, Moves: true, PartialMoves: true, Resign: true})
	return w
}

func (w *tally) Describe() *script.Description { return w.d.Load() }

func (w *tally) fail(err error) {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.err = err
}

func (w *tally) calls() []script.Request {
	w.mu.Lock()
	defer w.mu.Unlock()
	return slices.Clone(w.requests)
}

func (w *tally) Call(_ context.Context, r *script.Request) (*script.Reply, error) {
	w.mu.Lock()
	err := w.err
	w.requests = append(w.requests, *r)
	w.mu.Unlock()
	time.Sleep(w.delay)
	s := struct {
		Secret string
		Left   []int
		Sums   []int64
		Log    []string
	}{hiddenState + r.Seed, slices.Repeat([]int{2}, r.Seats), make([]int64, r.Seats), nil}
	var move int64
	_, _ = json.Unmarshal(r.State, &s), json.Unmarshal(r.Move, &move)
	switch {
	case r.Version > w.Describe().Version:
		return nil, script.ErrUnavailable
	case err != nil:
		return nil, err
	case string(r.Move) == `"throw"`:
		return nil, fmt.Errorf("%w: %s", script.ErrException, hiddenState)
	case string(r.Move) == `"hang"`:
		return nil, script.ErrFailed
	case string(r.Move) == `"wrong"`:
		return &script.Reply{Reject: new("not that")}, nil
	case r.Op == script.Resign:
		s.Left[r.Seat] = 0
	case r.Op == script.Move && w.noise == 0:
		s.Left[r.Seat]--
		s.Sums[r.Seat] += move
	}
	s.Log = append(s.Log, fmt.Sprint(r.Op, r.Seat))
	reply := new(script.Reply)
	reply.State, _ = json.Marshal(s)
	reply.Public, _ = json.Marshal(map[string]any{"log": strings.Join(s.Log, " ")})
	for seat, left := range s.Left {
		view := json.RawMessage(nil)
		if w.noise > 0 {
			text := make([]byte, w.noise)
			for i := range text {
				text[i] = 'a' + byte(rand.N(26))
			}
			view = fmt.Appendf(nil, `{"a":"%s"}`, text)
		}
		if reply.Views, reply.Moves = append(reply.Views, view), append(reply.Moves, []byte("[1]")); left > 0 {
			reply.Active = append(reply.Active, seat)
		}
	}
	if reply.Active == nil {
		reply.Result = s.Sums
	}
	return reply, w.Describe().Check(r, reply)
}

// scriptCluster starts a replica for each worker; one without a worker lacks the game. The first one leads.
func scriptCluster(t *testing.T, workers ...*tally) *cluster {
	c := newCluster(t, len(workers), func(cfg *Config) {
		w := workers[0]
		if workers = workers[1:]; w == nil {
			cfg.Games = map[string]game.Game{"other": cfg.Games["tiny"]}
			return
		}
		g, err := script.New(w)
		if err != nil {
			t.Fatal(err)
		}
		cfg.Games = map[string]game.Game{"tiny": g}
	})
	c.lead(0)
	return c
}

// seatScripted creates a table and waits for its first prompts.
func (c *cluster) seatScripted(m *linkpb.CreateTable) {
	c.create(m, false)
	for _, s := range m.Seats {
		if s.Player != 0 {
			c.want(c.call("table.attach", game.TableID(m.Table), s.Player, 1, &wirepb.AttachRequest{}), wirepb.Code_OK)
		}
	}
	time.Sleep(time.Second)
}

// scriptedMove returns a move for the newest prompt that a player was sent.
func (c *cluster) scriptedMove(player, number uint64, move string) *wirepb.MoveRequest {
	m := &wirepb.MoveRequest{Number: number, Move: []byte(move)}
	for _, p := range c.pushed(player*100 + 1) {
		var e wirepb.TableEvent
		if proto.Unmarshal(p.Payload, &e) == nil && e.GetPrompt() != nil {
			m.Prompt = p.Number
		}
	}
	return m
}

// wantLog checks the public view of table 1 on every replica.
func (c *cluster) wantLog(want string) {
	c.t.Helper()
	synctest.Wait()
	for n, s := range c.shards {
		s.mu.Lock()
		got := string(s.state.Table(tableID(1)).Hand().View(game.Public))
		s.mu.Unlock()
		if got != `{"log":"`+want+`"}` {
			c.t.Fatalf("replica %d shows %s, want %s", n, got, want)
		}
	}
}

func (c *cluster) wantScores(seq uint64, want ...int64) {
	c.t.Helper()
	if r := c.results.all()[store.HandKey{Cluster: "c", Table: tableID(seq), Hand: 1}]; !slices.Equal(r.Scores, want) {
		c.t.Errorf("table %d has the scores %v, want %v", seq, r.Scores, want)
	}
}

// A replica without the game follows the table, and the archive replays without it.
func TestScriptedRound(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		w := newTally(1)
		c := scriptCluster(t, w, nil)
		defer c.close()
		c.seatScripted(createTable(1, "bench", ``, 1, 1, 2, 3, 0))
		watcher := &gateway{c: c}
		watcher.ask(1)
		for number := uint64(1); number <= 2; number++ {
			entries := c.entryCount()
			var answers []<-chan *linkpb.Response
			for player := uint64(1); player <= 3; player++ { // all at once, and each twice
				m := c.scriptedMove(player, number, fmt.Sprint(player))
				answers = append(answers, c.send(0, "table.move", tableID(1), player, 1, m), c.send(0, "table.move", tableID(1), player, 1, m))
			}
			for _, answer := range answers {
				c.want(<-answer, wirepb.Code_OK)
			}
			if n := c.entryCount() - entries; number == 1 && n != 3 {
				t.Errorf("three moves took %d entries", n)
			}
			c.equal()
		}
		for !watcher.over {
			watcher.ask(1)
		}
		c.wantScores(1, 2, 4, 6, 2)
		archive := c.results.all()[store.HandKey{Cluster: "c", Table: tableID(1), Hand: 1}].Archive
		streams, err := table.Replay(archive, nil, nil)
		if err != nil {
			t.Fatal(err)
		}
		seen := fmt.Append(archive, watcher.items)
		for seat, stream := range streams[:3] {
			pushes := c.pushed(uint64(seat+1)*100 + 1)
			for _, e := range stream {
				if !bytes.Equal(pushes[e.Number-1].Payload, e.Payload) {
					t.Errorf("seat %d: event %d differs from the replay", seat, e.Number)
				}
			}
			for _, p := range pushes {
				seen = append(seen, p.Payload...)
			}
		}
		const log = "setup0 move3 move3 move0 move1 move2 move0 move1 move2"
		if !strings.Contains(fmt.Sprint(watcher.items), log) || len(w.calls()) != 9 {
			t.Errorf("after %d calls the spectator has %v", len(w.calls()), watcher.items)
		}
		for _, r := range w.calls() {
			if bytes.Contains(seen, []byte(r.Seed)) || bytes.Contains(seen, []byte(hiddenState)) {
				t.Fatal("a client can read the state or a seed")
			}
		}
		none := func(string) (game.Game, bool) { return nil, false }
		if told, err := table.Retell(archive, none); err != nil || len(told.Events) != 9 {
			t.Errorf("retold: %v, %v", told, err)
		}
		_, _, uploaded := table.Recorded(archive, none)
		_, resumed := table.HandAt(archive, none, 2)
		if game.CodeOf(uploaded, 0) != wirepb.Code_NOT_FOUND || game.CodeOf(resumed, 0) != wirepb.Code_NOT_FOUND {
			t.Errorf("upload: %v; play on: %v", uploaded, resumed)
		}
	})
}

func TestScriptedMoveCountsOnceAcrossLeaders(t *testing.T) {
	for name, f := range map[string]fate{"in the worker": commit, "lost": lose, "committed late": late, "committed twice": twice} {
		synctest.Test(t, func(t *testing.T) {
			c := scriptCluster(t, newTally(1), newTally(1))
			defer c.close()
			c.seatScripted(createTable(1, "bench", ``, 1, 1, 2))
			m, pushes := c.scriptedMove(1, 1, "5"), len(c.pushed(201))
			c.mu.Lock()
			c.fates = []fate{f}
			c.mu.Unlock()
			first := c.send(0, "table.move", tableID(1), 1, 1, m)
			queued := c.send(0, "table.move", tableID(1), 2, 1, c.scriptedMove(2, 1, "7"))
			if time.Sleep(10 * time.Millisecond); f != commit {
				time.Sleep(15 * time.Millisecond)
			}
			c.lead(1)
			if code := (<-first).Code; (code == wirepb.Code_OK) != (f == late || f == twice) {
				t.Errorf("%s: the old leader answered %v", name, code)
			}
			c.want(<-queued, wirepb.Code_NOT_LEADER)
			for _, p := range c.pushed(201)[pushes:] {
				if (f == commit || f == lose) && bytes.Contains(p.Payload, []byte("move0")) {
					t.Errorf("%s: an uncommitted move was pushed", name)
				}
			}
			time.Sleep(time.Second)
			c.want(c.call("table.move", tableID(1), 1, 1, m), wirepb.Code_OK)
			c.wantLog("setup0 move0")
			c.equal()
		})
	}
}

func TestStaleOutcomeIsNotInstalled(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		w := newTally(1)
		c := scriptCluster(t, w, nil)
		defer c.close()
		c.seatScripted(createTable(1, "bench", ``, 1, 1, 2))
		m := c.scriptedMove(2, 1, "7")
		stale := &tablepb.Command{Table: uint64(tableID(1)), Body: &tablepb.Command_Move{Move: &tablepb.Move{Player: 2, Epoch: 1, Number: 1, Prompt: m.Prompt, Move: m.Move}}}
		c.shards[0].mu.Lock()
		task, base := c.shards[0].state.Table(tableID(1)).Task(stale)
		c.shards[0].mu.Unlock()
		r, err := task.Run(t.Context(), w)
		if err != nil {
			t.Fatal(err)
		}
		c.want(c.call("table.move", tableID(1), 1, 1, c.scriptedMove(1, 1, "5")), wirepb.Code_OK)
		stale.Outcome = &tablepb.Outcome{Base: base, Delta: r.Delta, State: r.State}
		answer := make(chan *linkpb.Response, 1)
		if err := c.shards[0].propose(stale, &linkpb.Request{}, func(r *linkpb.Response) { answer <- r }); err != nil {
			t.Fatal(err)
		}
		c.want(<-answer, wirepb.Code_TABLE_UNAVAILABLE)
		c.want(c.call("table.move", tableID(1), 2, 1, m), wirepb.Code_OK)
		c.wantLog("setup0 move0 move1")
	})
}

func TestPendingStepsSurviveASnapshotAndALeader(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		workers := []*tally{newTally(1), newTally(1)}
		c := scriptCluster(t, workers...)
		defer c.close()
		failOver := func(to int) {
			if err := c.shards[to].Restore(bytes.NewReader(dump(t, c.shards[1-to]))); err != nil {
				t.Fatal(err)
			}
			c.equal()
			workers[to].fail(nil)
			c.lead(to)
			time.Sleep(400 * time.Millisecond)
		}
		workers[0].fail(script.ErrUnavailable)
		c.seatScripted(createTable(1, "bench", ``, 1, 1, 2, 3))
		failOver(1)
		c.wantLog("setup0")
		workers[1].fail(script.ErrUnavailable)
		c.want(c.call("table.move", tableID(1), 1, 1, c.scriptedMove(1, 1, "5")), wirepb.Code_TABLE_UNAVAILABLE)
		time.Sleep(40 * time.Second) // all three time out
		c.want(c.call("table.move", tableID(1), 3, 1, &wirepb.MoveRequest{Number: 1, Resign: true}), wirepb.Code_OK)
		failOver(0)
		calls := workers[0].calls()
		order := []int{calls[len(calls)-4].Seat, calls[len(calls)-3].Seat, calls[len(calls)-2].Seat} // simultaneous timeouts apply in random order
		if c.wantLog(fmt.Sprintf("setup0 move%d move%d move%d resign2", order[0], order[1], order[2])); !slices.Equal(slices.Sorted(slices.Values(order)), []int{0, 1, 2}) {
			t.Errorf("the timeouts are those of the seats %v", order)
		}
		time.Sleep(10 * time.Minute)
		c.wantScores(1, 2, 2, 1)
	})
}

func TestScriptFailuresVoidOnlyTheirTable(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		w := newTally(1)
		c := scriptCluster(t, w, nil)
		defer c.close()
		c.seatScripted(createTable(1, "bench", ``, 1, 1, 2))
		c.seatScripted(createTable(2, "bench", ``, 1, 3, 4))
		move := func(number uint64, move string, code game.Code, detail string) {
			t.Helper()
			r := c.call("table.move", tableID(1), 1, 1, c.scriptedMove(1, number, move))
			if r.Code != code || !strings.Contains(r.Detail, detail) || strings.Contains(r.Detail, hiddenState) {
				t.Fatalf("move %s: %v", move, r)
			}
		}
		for range 5 {
			move(1, `"throw"`, wirepb.Code_INTERNAL, "the table is unchanged")
			move(1, `"wrong"`, wirepb.Code_NOT_OFFERED, "not that")
			move(1, `{`, wirepb.Code_MOVE_MALFORMED, "JSON")
		}
		w.fail(script.ErrException) // a failure that passes
		move(1, "1", wirepb.Code_INTERNAL, "unchanged")
		move(1, "1", wirepb.Code_INTERNAL, "unchanged")
		w.fail(nil)
		move(1, "1", wirepb.Code_OK, "")
		c.wantLog("setup0 move0")
		move(2, `"hang"`, wirepb.Code_INTERNAL, "unchanged")
		move(2, `"hang"`, wirepb.Code_INTERNAL, "unchanged")
		c.equal()
		w.fail(script.ErrException)
		move(2, "1", wirepb.Code_INTERNAL, "unchanged")
		c.create(botTable(3, 1), false) // its setup fails
		time.Sleep(3 * time.Second)
		w.fail(nil)
		time.Sleep(time.Hour)
		wantOutcome(t, c, 1, 2)
		c.wantScores(2, 2, 2)
	})
}

func TestDeadlineWaitsForAMoveInTheWorker(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		w := newTally(1)
		w.delay = 900 * time.Millisecond
		c := scriptCluster(t, w)
		defer c.close()
		c.seatScripted(createTable(1, "bench", ``, 1, 1, 2))
		time.Sleep(29500 * time.Millisecond)
		c.want(c.call("table.move", tableID(1), 1, 1, c.scriptedMove(1, 1, "5")), wirepb.Code_OK)
		time.Sleep(time.Second)
		c.wantLog("setup0 move0 move1")
	})
}

func TestRejectedMovesGainNoTime(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := scriptCluster(t, newTally(1))
		defer c.close()
		c.seatScripted(createTable(1, "bench", ``, 1, 1, 2))
		time.Sleep(28500 * time.Millisecond)
		moves := []*wirepb.MoveRequest{c.scriptedMove(1, 1, `"wrong"`), c.scriptedMove(2, 1, `"wrong"`)}
		open := c.send(0, "table.move", tableID(1), 2, 1, moves[1])
		for i, began := 0, time.Now(); ; i++ { // one of the two always has a move at the leader
			next := c.send(0, "table.move", tableID(1), uint64(1+i%2), 1, moves[i%2])
			if r := <-open; r.Code == wirepb.Code_PROMPT_GONE {
				break
			} else if time.Since(began) > 2*time.Second {
				t.Fatalf("the prompt is still open: %v", r)
			}
			open = next
		}
	})
}

func TestScriptedResignationDecidesTheRound(t *testing.T) {
	for _, beforeTheDeal := range []bool{true, false} {
		synctest.Test(t, func(t *testing.T) {
			c := scriptCluster(t, newTally(1), nil)
			defer c.close()
			if m := createTable(1, "bench", ``, 3, 1, 2); beforeTheDeal {
				c.create(m, false)
			} else {
				c.seatScripted(m)
			}
			c.want(c.call("table.move", tableID(1), 1, 1, &wirepb.MoveRequest{Number: 1, Resign: true}), wirepb.Code_OK)
			time.Sleep(time.Second)
			c.wantScores(1, 0, 1)
			r := c.results.all()[store.HandKey{Cluster: "c", Table: tableID(1), Hand: 1}]
			if told, err := table.Retell(r.Archive, nil); err != nil || !r.Last || string(told.Info.Summary) != `{"log":"setup0 resign0"}` {
				t.Errorf("last %t: %v, %v", r.Last, told, err)
			}
		})
	}
}

// A table keeps its version and build on a leader with a newer script. A leader that cannot play it voids it.
func TestScriptVersions(t *testing.T) {
	for _, older := range []*tally{newTally(1), nil} {
		synctest.Test(t, func(t *testing.T) {
			old, upgraded := newTally(1), newTally(2)
			c := scriptCluster(t, old, upgraded, older)
			defer c.close()
			reloaded := *old.Describe()
			reloaded.Build = "saved"
			old.d.Store(&reloaded)
			c.seatScripted(createTable(1, "bench", ``, 1, 1, 2))
			c.lead(1)
			time.Sleep(10 * time.Minute)
			c.wantScores(1, 2, 2)
			for _, r := range upgraded.calls() {
				if r.Version != 1 || r.Build != "saved" {
					t.Fatalf("the request has version %d and the build %q", r.Version, r.Build)
				}
			}
			m := createTable(2, "bench", `{"withdrawn":true}`, 1, 3, 4) // an option of another version
			m.GameVersion, m.Untimed = 2, true
			c.seatScripted(m)
			if c.shards[1].LacksScript() || !c.shards[2].LacksScript() {
				t.Error("the replicas do not know which of them can lead")
			}
			c.lead(2)
			time.Sleep(10 * time.Millisecond)
			c.want(c.call("table.move", tableID(2), 3, 1, c.scriptedMove(3, 1, "5")), wirepb.Code_TABLE_UNAVAILABLE)
			m.Table = uint64(tableID(3))
			c.create(m, true)
			time.Sleep(withdrawnGrace + 10*time.Minute)
			wantOutcome(t, c, 1, 1)
			if c.shards[2].LacksScript() {
				t.Error("the replica still lacks a script without tables")
			}
		})
	}
}

// Idle players are notified for as long as the leader lacks their game.
func TestMissingGameIsAnnounced(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := scriptCluster(t, newTally(1), nil)
		defer c.close()
		m := createTable(1, "bench", ``, 1, 1, 2)
		m.Untimed = true
		c.seatScripted(m)
		noticesIn := func(d time.Duration) (n int) {
			before := len(c.pushed(101))
			time.Sleep(d)
			for _, p := range c.pushed(101)[before:] {
				var notice wirepb.Notice
				if p.Kind == wirepb.Push_NOTICE && proto.Unmarshal(p.Payload, &notice) == nil && notice.GetUnplayable().GetTable() == m.Table {
					n++
				}
			}
			return n
		}
		for i, step := range []struct{ leader, notices int }{{1, 2}, {0, 0}, {1, 2}} {
			c.lead(step.leader)
			c.want(c.call("table.attach", tableID(1), 1, 1, &wirepb.AttachRequest{}), wirepb.Code_OK)
			if n := noticesIn(5 * time.Second); n != step.notices {
				t.Errorf("step %d: %d notices, want %d", i, n, step.notices)
			}
		}
		time.Sleep(withdrawnGrace)
		if n := noticesIn(5 * time.Second); n != 0 {
			t.Errorf("%d notices after the void", n)
		}
	})
}

func TestEndlessScriptedHandIsVoided(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		w := newTally(1)
		w.noise = 30 << 10
		c := scriptCluster(t, w)
		defer c.close()
		c.create(botTable(1, 1), false)
		time.Sleep(10 * time.Minute)
		wantOutcome(t, c, 0, 1)
	})
}

func TestScriptedRoundsUnderLeaderChanges(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := scriptCluster(t, newTally(1), newTally(1), newTally(1))
		defer c.close()
		c.create(createTable(1, "bench", ``, 8, 1, 2, 0), false)
		c.create(createTable(2, "bench", ``, 8, 0, 0, 0, 0, 0, 0), false)
		draw := rand.New(rand.NewPCG(1, 2))
		for range 200 {
			time.Sleep(time.Duration(1+draw.IntN(60)) * time.Millisecond)
			c.mu.Lock()
			c.fates = []fate{commit, fate(draw.IntN(int(busy) + 1))}
			c.mu.Unlock()
			c.lead(draw.IntN(3))
			c.equal()
		}
		time.Sleep(time.Hour)
		wantOutcome(t, c, 16, 0)
		for key, r := range c.results.all() {
			if _, err := table.Replay(r.Archive, nil, nil); err != nil || slices.Min(r.Scores) != 2 || slices.Max(r.Scores) != 2 {
				t.Errorf("%v has the scores %v: %v", key, r.Scores, err)
			}
		}
	})
}
