package shard

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"log/slog"
	"os/exec"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"teahouse/node/shard/scriptpool"
	"teahouse/node/table/tablepb"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/versions"
	"teahouse/pkg/game"
	"teahouse/pkg/game/script"
	"teahouse/pkg/game/typed"
	"teahouse/pkg/wire/wirepb"
)

// sealedBids is a game that stores any JSON as a bid, and compares the two as Python would. It rejects 0, and fails on 13.
type sealedBids struct {
	unscorable bool // the second bid always fails
	words      bool // the game expects words, and fails on different numbers
	passes     bool // the game lists the bid "pass"
	// check replaces the check for 0. It gets the other seat's bid, or nil.
	check      func(first, bid any) error
	talks      bool   // the first seat stays active, and may repeat its bid
	bot, shape string // only as a script: the move of its bot, and the declared shape
}

type bids struct{ Bids [2]any }

func (g sealedBids) bid(s *bids, seat int, move map[string]any) error {
	bid, present := move["bid"]
	if !present || bid == 13.0 {
		panic(hiddenState)
	}
	if g.check != nil {
		if err := g.check(s.Bids[1-seat], bid); err != nil {
			return err
		}
	} else if bid == 0.0 {
		return errors.New("too low")
	}
	s.Bids[seat] = bid
	return nil
}

func (g sealedBids) active(s *bids, seat int) bool {
	return s.Bids[seat] == nil || g.talks && seat == 0
}

func (g sealedBids) result(s *bids) ([]int64, bool) {
	if s.Bids[0] == nil || s.Bids[1] == nil {
		return nil, false
	}
	if _, isWord := s.Bids[0].(string); g.unscorable || g.words && !isWord && s.Bids[0] != s.Bids[1] {
		panic(hiddenState)
	}
	if list, is := s.Bids[0].([]any); is {
		return []int64{int64(len(list) - len(s.Bids[1].([]any))), 0}, true
	}
	if text, is := s.Bids[0].(string); is {
		return []int64{int64(cmp.Compare(text, s.Bids[1].(string))), 0}, true
	}
	return []int64{int64(cmp.Compare(s.Bids[0].(float64), s.Bids[1].(float64))), 0}, true
}

func (g sealedBids) typed() game.Game {
	def := typed.Game[bids, map[string]any, struct{}]{
		Name: "tiny", MinSeats: 2, Limit: time.Minute, Active: g.active, Result: g.result,
		Setup:   func(typed.Table) bids { return bids{} },
		Move:    func(_ typed.Table, s *bids, seat int, move map[string]any) error { return g.bid(s, seat, move) },
		View:    func(*bids, int) struct{} { return struct{}{} },
		Timeout: func(t typed.Table, _ *bids, _ int) { t.Forfeit() },
	}
	if g.passes {
		def.Moves, def.PartialMoves = func(*bids, int) []map[string]any { return []map[string]any{{"bid": "pass"}} }, true
	}
	return typed.New(def)
}

func (g sealedBids) Describe() *script.Description {
	return &script.Description{
		Protocol: 2, Name: "tiny", MinSeats: 2, MaxSeats: 2, LimitMS: 60_000, Timeout: true, Checks: true, Bot: g.bot != "", MoveShape: script.Shape(g.shape),
	}
}

func (g sealedBids) Call(_ context.Context, r *script.Request) (reply *script.Reply, err error) {
	defer func() {
		if recover() != nil {
			reply, err = nil, script.ErrException
		}
	}()
	if r.Op == script.Bot {
		return &script.Reply{Move: []byte(g.bot)}, nil
	}
	var s bids
	var move map[string]any
	_ = json.Unmarshal(r.State, &s)
	_ = json.Unmarshal(r.Move, &move)
	if r.Op == script.Move && g.bid(&s, r.Seat, move) != nil {
		return &script.Reply{Reject: new("too low")}, nil
	}
	reply = &script.Reply{Forfeit: r.Op == script.Timeout}
	reply.State, _ = json.Marshal(s)
	reply.Public = []byte("{}")
	reply.Result, _ = g.result(&s)
	reply.Active = slices.DeleteFunc([]int{0, 1}, func(seat int) bool { return !g.active(&s, seat) })
	return reply, nil
}

func (b brittleTable) bid(player uint64, bid string, want game.Code) {
	b.t.Helper()
	request := b.request(player, "")
	request.Move = []byte(`{"bid":` + bid + `}`)
	reply := b.call("table.move", tableID(1), player, 1, request)
	// The examination of a failed move runs beside its refusal, and can void the round first.
	if overtaken := want == wirepb.Code_INTERNAL && reply.Code == wirepb.Code_PROMPT_GONE; !overtaken {
		b.want(reply, want)
	}
}

// unbubbled is a real worker for a test in simulated time. A goroutine outside the bubble makes its calls.
type unbubbled struct {
	script.Worker
	calls chan func()
	done  chan struct{}
}

func (w unbubbled) Call(_ context.Context, r *script.Request) (reply *script.Reply, err error) {
	w.calls <- func() { reply, err = w.Worker.Call(context.Background(), r) }
	<-w.done
	return reply, err
}

// realBids starts sealedBids as a script.
func realBids(t *testing.T, command ...string) script.Worker {
	if _, err := exec.LookPath(command[0]); err != nil {
		t.Skipf("SKIPPED: this library is NOT tested: %v", err)
	}
	c := scriptpool.Command{Env: []string{"PYTHONPATH=../../deploy/example/scripts", "PYTHONDONTWRITEBYTECODE=1"}, Args: command}
	pool, err := scriptpool.Start(t.Context(), scriptpool.Config{Command: c, Workers: 1, Timeout: time.Minute, Memory: 1 << 30, Logger: slog.New(slog.DiscardHandler)})
	if err != nil {
		t.Fatal(err)
	}
	w := unbubbled{pool, make(chan func()), make(chan struct{})}
	t.Cleanup(func() { close(w.calls); pool.Close() })
	go func() {
		for call := range w.calls {
			call()
			w.done <- struct{}{}
		}
	}()
	return w
}

func openBids(t *testing.T, g game.Game, match bool) brittleTable {
	cluster, log := faultCluster(t, nil, g, g)
	b := brittleTable{cluster: cluster, log: log}
	if match {
		b.create(matchSpec(1, time.Minute, 1, 2), false)
	} else {
		b.seatScripted(createTable(1, "bench", ``, 1, 1, 2))
	}
	time.Sleep(10 * time.Second)
	return b
}

const noLoser = -1

// wantBlamed lets the second of two bids fail, changes the leader, and lets the deadline pass. Without a worker the game is in Go.
func wantBlamed(t *testing.T, rules sealedBids, w script.Worker, first, second string, loser int) {
	for _, match := range []bool{false, true} {
		t.Run(fmt.Sprintf("%s,%s,match=%t", first, second, match), func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				g := guarded(t, rules.typed())
				if w != nil {
					g, _ = script.New(w)
				}
				b := openBids(t, g, match)
				defer b.close()
				b.bid(1, first, wirepb.Code_OK)
				b.bid(2, second, wirepb.Code_INTERNAL)
				time.Sleep(30 * time.Second)
				if len(b.results.voids()) > 0 {
					t.Fatal("the player has not kept its time")
				}
				b.lead(1)
				time.Sleep(2 * time.Minute)
				if loser == noLoser {
					b.wantNoLoser(match)
				} else {
					b.wantLoser(loser)
				}
			})
		})
	}
}

// wantNoLoser checks that a match is paused, and that a live table is voided.
func (b brittleTable) wantNoLoser(match bool) {
	b.t.Helper()
	if match {
		b.wantPaused(1)
		return
	}
	time.Sleep(5 * time.Second)
	if settled, _ := b.results.count(); settled != 0 || len(b.results.voids()) != 1 {
		b.t.Errorf("%d hands settled, voids %v", settled, b.results.voids())
	}
}

func TestWhoIsBlamedForAFailingBid(t *testing.T) {
	for _, c := range []struct {
		name          string
		game          sealedBids
		first, second string
		loser         int
	}{
		{"an array is stored", sealedBids{}, `[]`, `5`, noLoser},
		{"the sender of junk can still move", sealedBids{talks: true}, `"3"`, `5`, noLoser},
		{"the game cannot score", sealedBids{unscorable: true}, `3`, `5`, noLoser},
		{"an array follows a number", sealedBids{}, `5`, `[]`, 1},
		{"a text is stored in a game of lists", sealedBids{}, `"3"`, `[5]`, noLoser},
		{"a game of numbers also orders lists", sealedBids{}, `3`, `[5]`, noLoser},
		{"only this number fails", sealedBids{}, `5`, `13`, 1},
		{"a number follows a word", sealedBids{words: true}, `"rock"`, `5`, 1},
		{"a game of words also orders numbers", sealedBids{}, `"rock"`, `5`, noLoser},
	} {
		t.Run(c.name+"/Go", func(t *testing.T) { wantBlamed(t, c.game, nil, c.first, c.second, c.loser) })
		t.Run(c.name+"/script", func(t *testing.T) { wantBlamed(t, c.game, c.game, c.first, c.second, c.loser) })
	}
}

// The first bid is 3, and the script fails on the second, which is 7. What it does with other bids decides whether 7 is well formed.
func TestWhichFailingBidIsWellFormed(t *testing.T) {
	for _, c := range []struct {
		name           string
		fails, rejects string // pairs of the other seat's bid and the new one; * = all that follow 3
		loser          int
	}{
		{"nothing is rejected", "* 7,8", "", noLoser},
		{"a new hand rejects it", "*", "<nil>,7", noLoser},
		{"a new hand fails on it", "* <nil>,7", "", 1},
		{"others are rejected, and it is harmless", "3,7", "*", noLoser},
		{"others are rejected, and it breaks a new hand", "3,7 7,8", "*", 1},
		{"another fails too, and it breaks a new hand", "3,7 3,8 7,8", "*", noLoser},
		{"another fails too, and a new hand fails on it", "3,7 3,8 <nil>,7", "*", 1},
	} {
		g := sealedBids{check: func(first, bid any) error {
			has := func(pairs string) bool {
				return slices.ContainsFunc(strings.Fields(pairs), func(pair string) bool {
					return pair == fmt.Sprint(first, ",", bid) || pair == "*" && first == 3.0
				})
			}
			if has(c.fails) {
				panic(hiddenState)
			}
			if has(c.rejects) {
				return errors.New("no")
			}
			return nil
		}}
		t.Run(c.name, func(t *testing.T) { wantBlamed(t, g, g, `3`, `7`, c.loser) })
	}
}

// The game fails on a number after a pass. It has offered the pass, which the second player could have chosen too.
func TestListedMoveIsNoJunk(t *testing.T) {
	wantBlamed(t, sealedBids{passes: true}, nil, `"pass"`, `5`, 1)
}

// A node of the previous release does not know the command Stuck.
func TestOldTableGetsNoStuckCommand(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		g, level := guarded(t, sealedBids{}.typed()), new(atomic.Uint32)
		level.Store(versions.TrueResults.Level() - 1)
		cluster, log := faultCluster(t, level, g, g)
		defer cluster.close()
		b := brittleTable{cluster: cluster, log: log}
		b.seatScripted(createTable(1, "bench", ``, 1, 1, 2))
		time.Sleep(10 * time.Second)
		b.bid(1, `"3"`, wirepb.Code_OK)
		b.bid(2, `5`, wirepb.Code_INTERNAL)
		time.Sleep(time.Minute)
		b.wantLoser(1)
	})
}

// The leader examines a paused match again and again, and resumes it only once the player can move.
func TestStuckMatchStaysPaused(t *testing.T) {
	eachBrittle(t, []string{"pass"}, func(t *testing.T, b brittleTable) {
		if !b.match {
			return
		}
		b.failing.Store("move")
		b.say(1, "pass", wirepb.Code_INTERNAL)
		time.Sleep(time.Minute)
		b.wantPaused(1)
		b.failing.Store("")
		time.Sleep(2 * maxProbePause)
		b.wantPaused(0)
	})
}

func TestStoredJunkInEachLanguage(t *testing.T) {
	for language, command := range map[string][]string{"Go": nil, "JavaScript": {"node", "testdata/bids.mjs"}, "Python": {"python3", "testdata/bids.py"}} {
		t.Run(language, func(t *testing.T) {
			var w script.Worker
			if command != nil {
				w = realBids(t, command...)
			}
			wantBlamed(t, sealedBids{}, w, `"3"`, `5`, noLoser)
			wantBlamed(t, sealedBids{}, w, `5`, `"3"`, 1)
		})
	}
}

// The scripts compare the bids only at the end of a phase, so no move fails, and nothing shows which bid is junk.
func TestStoredJunkFailsTheEndOfAPhase(t *testing.T) {
	for _, command := range [][]string{{"node", "testdata/bids.mjs", "phased"}, {"python3", "testdata/bids.py", "phased"}} {
		w := realBids(t, command...)
		for _, bids := range [][]string{{`"9"`, `5`}, {`5`, `"9"`}} {
			for _, match := range []bool{false, true} {
				synctest.Test(t, func(t *testing.T) {
					g, _ := script.New(w)
					b := openBids(t, g, match)
					defer b.close()
					b.bid(1, bids[0], wirepb.Code_OK)
					b.bid(2, bids[1], wirepb.Code_OK)
					time.Sleep(time.Minute)
					b.wantNoLoser(match)
				})
			}
		}
	}
}

// The sender of junk causes an examination, which delays that of the other seat, and moves on meanwhile.
func TestAnotherSeatsMovesHideNoStuckPlayer(t *testing.T) {
	scripted, _ := script.New(sealedBids{talks: true})
	for _, g := range []game.Game{guarded(t, sealedBids{talks: true}.typed()), scripted} {
		synctest.Test(t, func(t *testing.T) {
			b := openBids(t, g, false)
			defer b.close()
			b.bid(1, `"3"`, wirepb.Code_OK)
			b.bid(1, `13`, wirepb.Code_INTERNAL)
			b.bid(2, `5`, wirepb.Code_INTERNAL)
			b.bid(1, `"5"`, wirepb.Code_OK)
			time.Sleep(2 * time.Minute)
			b.wantNoLoser(false)
		})
	}
}

func TestStuckPlayerMayStillFindAMove(t *testing.T) {
	eachBrittle(t, nil, func(t *testing.T, b brittleTable) {
		b.say(2, "pass", wirepb.Code_OK)
		b.failing.Store("move")
		b.say(1, "pass", wirepb.Code_INTERNAL)
		time.Sleep(20 * time.Second)
		b.failing.Store("")
		time.Sleep(20 * time.Second)
		b.say(1, "pass", wirepb.Code_OK)
		time.Sleep(time.Minute)
		b.wantLoser(1)
	})
}

// A bot has no move that the game takes, so it loses on time like a player who does not move.
func TestFailingBotLosesOnTime(t *testing.T) {
	b := &brittle{list: []string{"!move"}}
	b.d = &script.Description{Protocol: 2, Name: "tiny", MinSeats: 2, MaxSeats: 2, LimitMS: 60_000, Moves: true, Checks: true}
	scripted, _ := script.New(b)
	for _, g := range []game.Game{guarded(t, b.typed()), scripted} {
		synctest.Test(t, func(t *testing.T) {
			cluster, log := faultCluster(t, nil, g, g)
			defer cluster.close()
			at := brittleTable{cluster: cluster, log: log}
			at.create(matchSpec(1, time.Minute, 1, 0), false)
			time.Sleep(30 * time.Second)
			if g != scripted {
				at.say(1, "pass", wirepb.Code_OK)
				time.Sleep(35 * time.Second)
			}
			at.wantLoser(1)
		})
	}
}

func TestFailureAtADeadline(t *testing.T) {
	eachBrittle(t, nil, func(t *testing.T, b brittleTable) {
		time.Sleep(30 * time.Second)
		b.say(2, "pass", wirepb.Code_OK)
		b.failing.Store("afterHand")
		time.Sleep(30 * time.Second)
		b.wantLoser(0)
	})
}

// A script that fails to compute the views of its unchanged state is broken, so the table does not blame the seat that missed its deadline.
func TestBrokenScriptMakesNoLateSeatForfeit(t *testing.T) {
	eachBrittle(t, nil, func(t *testing.T, b brittleTable) {
		if b.kind != "script" {
			return
		}
		time.Sleep(30 * time.Second)
		b.say(2, "pass", wirepb.Code_OK)
		b.failing.Store("view")
		time.Sleep(35 * time.Second)
		if b.match {
			b.wantPaused(1)
		} else {
			b.wantVoid()
		}
	})
}

func TestDetachNamesAServerFailure(t *testing.T) {
	for _, c := range []struct {
		lose func(*disruption)
		want bool
	}{
		{(*disruption).kill, true},
		{func(o *disruption) { o.closeSession(true) }, true},
		{func(o *disruption) { o.closeSession(false) }, false},
		{func(o *disruption) { o.closeSession(false); o.kill() }, false},
	} {
		testDisruption(t, &linkpb.Timers{NoTimeCredit: true}, func(o *disruption) {
			c.lose(o)
			time.Sleep(time.Minute)
			i := slices.IndexFunc(o.logged(0), func(c *tablepb.Command) bool { return c.GetDetach() != nil && c.GetDetach().GetSeat() == 0 })
			if i < 0 || o.logged(0)[i].GetDetach().GetServerFailure() != c.want {
				o.t.Errorf("want a Detach with server_failure = %t in %v", c.want, o.logged(0))
			}
		})
	}
}

// After the bid 3 the script fails on all but 50, and a new hand fails on 13.
func TestScriptsBotAndShapeInAnExamination(t *testing.T) {
	g := sealedBids{check: func(first, bid any) error {
		if first == 3.0 && bid != 50.0 {
			panic(hiddenState)
		}
		return nil
	}}
	wantBlamed(t, g, g, `3`, `13`, 1)
	g.shape = `{"bid":"integer"}`
	wantBlamed(t, g, g, `3`, `13`, noLoser)
	g.bot = `{"bid":50}`
	wantBlamed(t, g, g, `3`, `13`, 1)
}

// The player cannot make the leader examine a table more than once a second, or hold the deadline back. A later failure is examined too.
func TestExaminationsArePaced(t *testing.T) {
	for _, last := range []string{`13`, `7`} {
		synctest.Test(t, func(t *testing.T) {
			var examinations atomic.Int32
			var broken atomic.Bool
			g, _ := script.New(sealedBids{check: func(first, bid any) error {
				if bid == 0.0 { // the first variant
					examinations.Add(1)
				}
				if first != nil && broken.Load() {
					panic(hiddenState)
				}
				return nil
			}})
			b := openBids(t, g, false)
			defer b.close()
			b.bid(1, `3`, wirepb.Code_OK)
			deadline := time.Now().Add(time.Duration(b.visit(1, 2).GetPrompt().GetPrompt().GetLimitMs()) * time.Millisecond)
			for range 15 {
				b.bid(2, `13`, wirepb.Code_INTERNAL)
				time.Sleep(examineEvery / 10)
			}
			if time.Sleep(10 * time.Second); examinations.Load() != 3 {
				t.Errorf("%d examinations", examinations.Load())
			}
			broken.Store(last == `7`)
			b.bid(2, last, wirepb.Code_INTERNAL)
			time.Sleep(time.Until(deadline) + time.Second)
			if settled, _ := b.results.count(); (settled == 1) == broken.Load() || settled+len(b.results.voids()) != 1 {
				t.Errorf("after the bid %s: %d hands settled, voids %v", last, settled, b.results.voids())
			}
		})
	}
}

func TestScriptThatRecoversAtOnceIsNotVoided(t *testing.T) {
	eachBrittle(t, []string{"lose"}, func(t *testing.T, b brittleTable) {
		if b.kind != "script" {
			return
		}
		b.failing.Store("move")
		b.say(1, "lose", wirepb.Code_INTERNAL)
		b.failing.Store("")
		time.Sleep(2 * confirmAfter)
		b.wantPaused(0)
		b.say(1, "lose", wirepb.Code_OK)
		b.wantLoser(0)
	})
}

func TestBrokenTableNamesTheLimitAndTheFault(t *testing.T) {
	eachBrittle(t, []string{"pass"}, func(t *testing.T, b brittleTable) {
		if b.match {
			return
		}
		b.failing.Store("large")
		b.call("table.move", tableID(1), 1, 1, b.request(1, "pass"))
		b.wantVoid()
		if failure := b.shards[0].LastVoided(); failure == nil || !strings.Contains(failure.What, "no player can move") {
			t.Errorf("the operator is told %+v", failure)
		}
		if !slices.ContainsFunc(b.pushed(101), func(p *linkpb.Push) bool { return strings.Contains(string(p.Payload), "exceeded a limit") }) {
			t.Error("the player is not told of the limit")
		}
	})
}

// Each hang of a Go game uses a core for good, so the leader tries only a few moves, and examines that position only once.
func TestExaminationHangsAGoGameOnlyAFewTimes(t *testing.T) {
	eachBrittle(t, strings.Fields("hang1 hang2 hang3 hang4 hang5 hang6 hang7 hang8"), func(t *testing.T, b brittleTable) {
		if b.kind == "script" || !b.match {
			return
		}
		b.say(1, "!move", wirepb.Code_INTERNAL)
		time.Sleep(5 * time.Minute)
		b.wantPaused(1)
		if n := b.hangs.Load(); n != maxCostly {
			t.Errorf("%d calls have hung", n)
		}
	})
}

// No input is involved if a script cannot show its unchanged state, so the table does not wait for its deadline.
func TestScriptThatCannotShowItsStateIsVoidedAtOnce(t *testing.T) {
	eachBrittle(t, nil, func(t *testing.T, b brittleTable) {
		if b.kind != "script" || b.match {
			return
		}
		b.say(2, "pass", wirepb.Code_OK)
		b.failing.Store("view")
		b.say(1, "pass", wirepb.Code_INTERNAL)
		b.wantVoid()
	})
}
