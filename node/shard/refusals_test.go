package shard

import (
	"context"
	"encoding/json"
	"errors"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"teahouse/node/table"
	"teahouse/pkg/game"
	"teahouse/pkg/game/budget"
	"teahouse/pkg/game/script"
	"teahouse/pkg/game/typed"
	"teahouse/pkg/store"
	"teahouse/pkg/wire/wirepb"
)

// brittle is a game in which both seats may always move. "lose" ends the hand, and any other text is kept in the state. Some texts
// make a function fail. It runs as a typed game, as a plain one and as a script.
type brittle struct {
	list     []string     // nil = free input
	failing  atomic.Value // the name of a function that fails on every call, or "large" if every move makes the views too large
	optional bool         // no seat must move; only as a typed game
	hangs    atomic.Int32
	over     chan struct{}
	d        *script.Description
}

type said struct {
	Text  string
	Loser int // from 1
}

func (b *brittle) enter(function string, s *said) {
	if b.failing.Load() == function || strings.HasSuffix(s.Text, "!"+function) {
		panic(hiddenState)
	}
}

func (b *brittle) move(s *said, seat int, move string) {
	s.Text += move
	b.enter("move", s)
	switch {
	case move == "lose", move == "!afterHand":
		s.Loser = seat + 1
	case strings.HasPrefix(move, "hang"):
		b.hangs.Add(1)
		<-b.over
	}
}

func (b *brittle) result(s *said) ([]int64, bool) {
	b.enter("result", s)
	return [][]int64{nil, {0, 1}, {1, 0}}[s.Loser], s.Loser != 0
}

func (b *brittle) view(s *said, _ int) map[string]any {
	b.enter("view", s)
	if strings.HasSuffix(s.Text, "!large") || s.Text != "" && b.failing.Load() == "large" {
		return map[string]any{"text": strings.Repeat("x", budget.View)}
	}
	return map[string]any{"said": len(s.Text)}
}

func (b *brittle) typed() game.Game {
	def := typed.Game[said, string, map[string]any]{
		Name: "tiny", MinSeats: 2, Limit: time.Minute,
		Setup:  func(typed.Table) said { return said{} },
		Active: func(s *said, _ int) bool { b.enter("active", s); return true },
		Move: func(t typed.Table, s *said, seat int, move string) error {
			if strings.HasPrefix(move, "at once") && t.Elapsed < 30*time.Second {
				return errors.New("too early")
			}
			b.move(s, seat, move)
			return nil
		},
		View: b.view, Result: b.result,
		Timeout: func(_ typed.Table, s *said, seat int) { b.enter("timeout", s); s.Loser = seat + 1 },
		Resign:  func(_ typed.Table, s *said, _ int) { b.enter("resign", s) },
		AfterHand: func(_ typed.Table, s *said, _ game.Ending) typed.Outcome {
			b.enter("afterHand", s)
			return typed.Outcome{}
		},
	}
	if b.optional {
		def.Prompt = func(*said, int) typed.Prompt { return typed.Prompt{Optional: true} }
		def.Phase = func(*said) typed.Phase { return typed.Phase{Key: "talk", Limit: time.Minute} }
		def.Expire = func(_ typed.Table, s *said) { s.Loser = 2 }
	}
	if b.list != nil {
		def.Moves, def.PartialMoves = func(*said, int) []string { return b.list }, true
	}
	return typed.New(def)
}

// plainly hides that a game is typed, and damages its hand before a move that panics.
type plainly struct{ game.Game }

type plainHand struct{ game.Hand }

func (g plainly) Traits() game.Traits { return game.TraitsOf(g.Game) }

func (g plainly) Deal(s game.Setup) (game.Hand, error) {
	h, err := g.Game.Deal(s)
	return &plainHand{h}, err
}

func (g plainly) Restore(snapshot []byte) (game.Hand, error) {
	h, err := g.Game.Restore(snapshot)
	return &plainHand{h}, err
}

func (h *plainHand) Move(seat int, move []byte) (game.Step, error) {
	inner := h.Hand
	h.Hand = nil
	step, err := inner.Move(seat, move)
	h.Hand = inner
	return step, err
}

// View exceeds its limit after "!wide", where the typed game does not notice.
func (h *plainHand) View(seat int) []byte {
	if strings.Contains(string(h.Snapshot()), "!wide") {
		return make([]byte, budget.View+1)
	}
	return h.Hand.View(seat)
}

func (h *plainHand) Conclude(e game.Ending) (game.Conclusion, error) { return game.Conclude(h.Hand, e) }

func (b *brittle) Describe() *script.Description { return b.d }

func (b *brittle) Call(_ context.Context, r *script.Request) (reply *script.Reply, err error) {
	defer func() {
		if recover() != nil {
			reply, err = nil, script.ErrException
		}
	}()
	var s said
	var move string
	_ = json.Unmarshal(r.State, &s)
	switch r.Op {
	case script.Move:
		if json.Unmarshal(r.Move, &move) != nil {
			panic("no text")
		}
		if strings.HasPrefix(move, "hang") {
			b.hangs.Add(1)
			time.Sleep(20 * time.Second)
			return nil, script.ErrFailed
		}
		b.move(&s, r.Seat, move)
	case script.Timeout:
		b.enter("timeout", &s)
		s.Loser = r.Seat + 1
	case script.Resign:
		b.enter("resign", &s)
	case script.Conclude:
		b.enter("afterHand", &s)
		return new(script.Reply), nil
	}
	b.enter("active", &s)
	reply = new(script.Reply)
	reply.State, _ = json.Marshal(s)
	reply.Public, _ = json.Marshal(b.view(&s, 0))
	reply.Result, _ = b.result(&s)
	list, _ := json.Marshal(b.list)
	reply.Active, reply.Moves = []int{0, 1}, []json.RawMessage{list, list}
	if err := b.d.Check(r, reply); err != nil {
		return nil, errors.Join(script.ErrFailed, err)
	}
	return reply, nil
}

// brittleTable is table 1 of the players 1 and 2, who have a minute for a move.
type brittleTable struct {
	*cluster
	*brittle
	log   *shownLog
	kind  string
	match bool
}

// eachBrittle runs f for each kind of game, at a live table and at a match.
func eachBrittle(t *testing.T, list []string, f func(*testing.T, brittleTable)) {
	for _, kind := range []string{"typed", "plain", "script"} {
		for _, form := range []string{"live", "match"} {
			t.Run(kind+"/"+form, func(t *testing.T) {
				synctest.Test(t, func(t *testing.T) {
					b := &brittle{list: list, over: make(chan struct{})}
					defer close(b.over)
					b.d = &script.Description{
						Protocol: 2, Name: "tiny", MinSeats: 2, MaxSeats: 2, LimitMS: 60_000, Moves: list != nil, PartialMoves: list != nil,
						Timeout: true, Resign: true, Checks: true, Declaration: script.Declaration{AfterHand: true},
					}
					g := guarded(t, b.typed())
					switch kind {
					case "plain":
						g = guarded(t, plainly{b.typed()})
					case "script":
						scripted, err := script.New(b)
						if err != nil {
							t.Fatal(err)
						}
						g = scripted
					}
					c, log := faultCluster(t, nil, g, g)
					defer c.close()
					if form == "match" {
						c.create(matchSpec(1, time.Minute, 1, 2), false)
						time.Sleep(time.Second)
					} else {
						c.seatScripted(createTable(1, "bench", ``, 1, 1, 2))
					}
					f(t, brittleTable{c, b, log, kind, form == "match"})
				})
			})
		}
	}
}

func (b brittleTable) request(player uint64, text string) *wirepb.MoveRequest {
	v := b.visit(1, player)
	move, _ := json.Marshal(text)
	return &wirepb.MoveRequest{Number: v.NextNumber, Prompt: v.GetPrompt().GetNumber(), Move: move}
}

func (b brittleTable) say(player uint64, text string, want game.Code) {
	b.t.Helper()
	r := b.call("table.move", tableID(1), player, 1, b.request(player, text))
	if r.Code != want || strings.Contains(r.Detail, hiddenState) {
		b.t.Fatalf("player %d says %.20q: %v, want %v", player, text, r, want)
	}
	synctest.Wait() // for the follower
}

// wantLoser checks that the round ends with a result that replays.
func (b brittleTable) wantLoser(seat int) {
	b.t.Helper()
	time.Sleep(5 * time.Second)
	r, settled := b.results.all()[store.HandKey{Cluster: "c", Table: tableID(1), Hand: 1}]
	if !settled || r.Scores[seat] >= r.Scores[1-seat] || len(b.results.voids()) > 0 {
		b.t.Fatalf("scores %v, voids %v, want a loss of seat %d\n%s", r.Scores, b.results.voids(), seat, b.log)
	}
	if _, err := table.Replay(r.Archive, b.shards[0].cfg.Games["tiny"], nil); err != nil {
		b.t.Error(err)
	}
	b.equal()
}

func (b brittleTable) wantVoid() {
	b.t.Helper()
	time.Sleep(5 * time.Second)
	if n, _ := b.results.count(); n != 0 || len(b.results.voids()) != 1 || b.shards[0].Status().Voided != 1 {
		b.t.Fatalf("%d hands settled, voids %v\n%s", n, b.results.voids(), b.log)
	}
	b.equal()
}

func TestFailingMovesAreRefusedAndTheClockRuns(t *testing.T) {
	bad := []string{"!move", "!view", "!result", "!active", "!large", "!afterHand"}
	for _, list := range [][]string{nil, append([]string{"pass"}, bad...)} {
		eachBrittle(t, list, func(t *testing.T, b brittleTable) {
			for range 4 { // the first move of the hand
				for _, move := range bad {
					b.say(1, move, wirepb.Code_INTERNAL)
				}
			}
			if b.kind == "plain" {
				b.say(1, "!wide", wirepb.Code_INTERNAL)
			}
			time.Sleep(30 * time.Second)
			b.say(2, "pass", wirepb.Code_OK)
			b.say(1, "!move", wirepb.Code_INTERNAL)
			time.Sleep(20 * time.Second)
			b.wantLeft(1, 1, false, 9*time.Second, time.Second)
			if view := string(b.visit(1, 1).Game); view != `{"said":4}` {
				t.Errorf("the view is %s", view)
			}
			time.Sleep(10 * time.Second)
			b.wantLoser(0)
			reported := strings.Contains(b.log.String(), "brittle).move") && b.shards[0].LastGameFailure() != nil
			if reported == (b.kind == "script") || strings.Contains(b.log.String(), hiddenState) { // a script's pool reports for it
				t.Errorf("the log says %s", b.log)
			}
		})
	}
}

func TestFailingMoveOnAnOptionalPrompt(t *testing.T) {
	b := &brittle{optional: true}
	synctest.Test(t, func(t *testing.T) {
		g := guarded(t, b.typed())
		c, log := faultCluster(t, nil, g, g)
		defer c.close()
		c.seatScripted(createTable(1, "bench", ``, 1, 1, 2))
		at := brittleTable{cluster: c, brittle: b, log: log}
		at.say(1, "!move", wirepb.Code_INTERNAL)
		time.Sleep(5 * time.Second)
		at.say(1, "lose", wirepb.Code_OK)
		at.wantLoser(0)
	})
}

func TestHangingMovesHoldUpNoOtherSeat(t *testing.T) {
	eachBrittle(t, nil, func(t *testing.T, b brittleTable) {
		b.say(1, "hang", wirepb.Code_INTERNAL)
		hanging := b.send(0, "table.move", tableID(1), 1, 1, b.request(1, "hang again"))
		began := time.Now()
		b.say(2, "pass", wirepb.Code_OK)
		if waited := time.Since(began); waited > time.Second {
			t.Errorf("the other seat has waited %v", waited)
		}
		<-hanging
		for n := 0; b.visit(1, 1).GetPrompt() != nil && time.Since(began) < 2*time.Minute; n++ {
			b.call("table.move", tableID(1), 1, 1, b.request(1, "hang"+strings.Repeat(".", n)))
			time.Sleep(100 * time.Millisecond)
			if settled, _ := b.results.count(); settled > 0 {
				break
			}
		}
		b.wantLoser(0)
		if n := b.hangs.Load(); n > maxHangs {
			t.Errorf("%d calls have hung", n)
		}
	})
}

// A player logs in again and again, and resends a move that hangs.
func TestResendsRepeatNoHang(t *testing.T) {
	eachBrittle(t, nil, func(t *testing.T, b brittleTable) {
		request, pass := b.request(1, "hang"), b.request(2, "pass")
		for epoch := range uint64(2 * maxQueued) {
			b.send(0, "table.move", tableID(1), 1, 1+epoch, request)
			synctest.Wait()
		}
		b.want(b.call("table.move", tableID(1), 2, 1, pass), wirepb.Code_OK)
		if n := b.hangs.Load(); n > 2 {
			t.Errorf("%d calls have hung", n)
		}
	})
}

// A Go game rejects a move as too early in the trial, and would fail on it when the entry is applied.
func TestMoveThatTheTrialRejectsIsNotMade(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		b := &brittle{over: make(chan struct{})}
		defer close(b.over)
		g := guarded(t, b.typed())
		c, log := faultCluster(t, nil, g, g)
		defer c.close()
		c.seatScripted(createTable(1, "bench", ``, 1, 1, 2))
		at := brittleTable{cluster: c, brittle: b, log: log}
		time.Sleep(time.Duration(at.visit(1, 1).GetPrompt().GetPrompt().GetLimitMs())*time.Millisecond - 31*time.Second)
		early := at.request(1, "at once, or !move")
		hanging := at.send(0, "table.move", tableID(1), 2, 1, at.request(2, "hang"))
		synctest.Wait()
		r := at.call("table.move", tableID(1), 1, 1, early)
		if r.Code != wirepb.Code_NOT_OFFERED || r.Detail != "NOT_OFFERED: too early" {
			t.Errorf("the reply is %v\n%s", r, log)
		}
		<-hanging
		at.say(1, "lose", wirepb.Code_OK)
		at.wantLoser(0)
	})
}

func TestTimelyMoveSurvivesAnotherSeatsHang(t *testing.T) {
	eachBrittle(t, nil, func(t *testing.T, b brittleTable) {
		b.say(2, "pass", wirepb.Code_OK)
		time.Sleep(30 * time.Second)
		b.say(1, "pass", wirepb.Code_OK)
		time.Sleep(29 * time.Second)
		hanging := b.send(0, "table.move", tableID(1), 1, 1, b.request(1, "hang"))
		synctest.Wait()
		b.say(2, "pass", wirepb.Code_OK)
		<-hanging
		b.say(1, "lose", wirepb.Code_OK)
		b.wantLoser(0)
	})
}

func TestNoSeatFillsTheState(t *testing.T) {
	eachBrittle(t, []string{"pass"}, func(t *testing.T, b brittleTable) {
		if b.kind == "plain" { // its snapshot may be larger than the typed game inside allows
			return
		}
		fill := func() {
			for _, size := range []int{16000, 2000, 200, 20, 4, 1} {
				for b.call("table.move", tableID(1), 1, 1, b.request(1, strings.Repeat("x", size))).Code == wirepb.Code_OK {
				}
			}
		}
		fill()
		b.lead(1)
		time.Sleep(time.Second)
		fill()
		b.say(1, "x", wirepb.Code_NOT_OFFERED)
		b.say(1, "pass", wirepb.Code_OK)
		b.say(2, strings.Repeat("y", budget.Move-2), wirepb.Code_OK)
		b.say(1, "lose", wirepb.Code_OK)
		b.wantLoser(0)
	})
}

func TestGameWithoutAWorkingMoveBlamesNoPlayer(t *testing.T) {
	eachBrittle(t, []string{"pass", "lose"}, func(t *testing.T, b brittleTable) {
		b.say(2, "pass", wirepb.Code_OK)
		b.failing.Store("move")
		b.say(1, "pass", wirepb.Code_INTERNAL)
		if !b.match {
			b.wantVoid()
			return
		}
		time.Sleep(10 * time.Minute)
		b.wantLeft(1, 1, true, 59*time.Second, 2*time.Second)
		b.failing.Store("")
		b.lead(1) // as after a deploy
		time.Sleep(40 * time.Second)
		b.wantPaused(0)
		b.say(1, "lose", wirepb.Code_OK)
		b.wantLoser(0)
	})
}

// Without a declared shape, only a script that has never accepted a move can be told from a player who sends nothing but bad ones.
func TestGameThatFailsOnAllFreeInputIsVoidedAtTheDeadline(t *testing.T) {
	for _, proven := range []bool{false, true} {
		eachBrittle(t, nil, func(t *testing.T, b brittleTable) {
			if proven {
				time.Sleep(10 * time.Second)
				b.say(2, "pass", wirepb.Code_OK)
			}
			b.failing.Store("move")
			b.say(1, "pass", wirepb.Code_INTERNAL)
			time.Sleep(30 * time.Second)
			if len(b.results.voids()) > 0 {
				t.Fatal("the player has not kept its time")
			}
			time.Sleep(30 * time.Second)
			switch {
			case proven && b.kind == "script":
				b.wantLoser(0)
			case b.match:
				b.wantPaused(1)
			default:
				b.wantVoid()
			}
		})
	}
}

func TestFailingTimeoutVoidsNoRound(t *testing.T) {
	for _, list := range [][]string{nil, {"!move", "!view", "lose"}} {
		eachBrittle(t, list, func(t *testing.T, b brittleTable) {
			b.failing.Store("timeout")
			time.Sleep(30 * time.Second)
			b.say(2, "pass", wirepb.Code_OK)
			time.Sleep(30 * time.Second)
			b.wantLoser(0)
		})
	}
}

func TestFailingResignationVoidsNoRound(t *testing.T) {
	for _, function := range []string{"resign", "afterHand"} {
		eachBrittle(t, nil, func(t *testing.T, b brittleTable) {
			b.failing.Store(function)
			b.want(b.call("table.move", tableID(1), 1, 1, &wirepb.MoveRequest{Number: 1, Resign: true}), wirepb.Code_OK)
			b.wantLoser(0)
		})
	}
}
