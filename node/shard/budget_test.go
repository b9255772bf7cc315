package shard

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"os"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/node/table"
	"teahouse/pkg/cluster/versions"
	"teahouse/pkg/game"
	"teahouse/pkg/game/budget"
	"teahouse/pkg/game/script"
	"teahouse/pkg/game/typed"
	"teahouse/pkg/store"
	"teahouse/pkg/wire/wirepb"
)

// bulky is a game whose seats take turns, and whose timeout skips one. The move "grow" adds a byte to the views. It is
// its own worker.
type bulky struct {
	state, view int // bytes
	moves       int // moves per hand
}

type bulkyState struct {
	Turn, Moves, Grown, Seats int
	Pad                       string
}

func (b bulky) setup(seats int) bulkyState {
	pad := make([]byte, max(b.state-64, 0)/2)
	rand.NewChaCha8([32]byte{}).Read(pad)
	return bulkyState{Seats: seats, Pad: fmt.Sprintf("%x", pad)}
}

func (s *bulkyState) move(move string) {
	if s.Turn, s.Moves = s.Turn+1, s.Moves+1; move == "grow" {
		s.Grown++
	}
}

// show includes a character that encoding/json escapes.
func (b bulky) show(s *bulkyState, seat int) json.RawMessage {
	head := fmt.Sprintf(`{"turn":%d,"seat":%d,"pad":"<`, s.Turn, seat)
	return []byte(head + strings.Repeat("x", max(b.view+s.Grown-len(head)-2, 0)) + `"}`)
}

func (b bulky) Describe() *script.Description {
	return &script.Description{Protocol: 1, Name: "tiny", MinSeats: 2, MaxSeats: 16, Timeout: true}
}

func (b bulky) Call(_ context.Context, r *script.Request) (*script.Reply, error) {
	var s bulkyState
	switch _ = json.Unmarshal(r.State, &s); r.Op {
	case script.Setup:
		s = b.setup(r.Seats)
	case script.Move:
		s.move(strings.Trim(string(r.Move), `"`))
	default:
		s.Turn++
	}
	reply := &script.Reply{Position: script.Position{Public: b.show(&s, game.Public), Active: []int{s.Turn % r.Seats}}}
	reply.State, _ = json.Marshal(s)
	for seat := range r.Seats {
		reply.Views = append(reply.Views, b.show(&s, seat))
	}
	if s.Moves == b.moves {
		reply.Result = make([]int64, r.Seats)
	}
	if err := b.Describe().Check(r, reply); err != nil {
		return nil, fmt.Errorf("%w: %w", script.ErrFailed, err)
	}
	return reply, nil
}

// opaque hides that a game's events are JSON views.
type opaque struct{ game.Game }

func (opaque) Traits() game.Traits { return game.Traits{MinSeats: 2, Scoring: game.Points} }

func (b bulky) game(kind string) game.Game {
	if kind == "scripted" {
		g, _ := script.New(b)
		return g
	}
	g := typed.New(typed.Game[bulkyState, string, json.RawMessage]{
		Name: "tiny", MinSeats: 2, MaxSeats: 16, View: b.show, Absence: game.AbsenceAutoPlay,
		Setup:   func(t typed.Table) bulkyState { return b.setup(t.Seats) },
		Active:  func(s *bulkyState, seat int) bool { return s.Turn%s.Seats == seat },
		Move:    func(_ typed.Table, s *bulkyState, _ int, move string) error { s.move(move); return nil },
		Timeout: func(_ typed.Table, s *bulkyState, _ int) { s.Turn++ },
		Result:  func(s *bulkyState) ([]int64, bool) { return make([]int64, s.Seats), s.Moves == b.moves },
	})
	if kind == "plain" {
		return opaque{g}
	}
	return g
}

// bulkyTable is table 1 on two replicas.
type bulkyTable struct {
	*cluster
	log          *shownLog
	level        atomic.Uint32
	seats, moved uint64
}

// run calls f with a table of each kind of game.
func (b bulky) run(t *testing.T, kinds string, level uint32, seats uint64, f func(*testing.T, *bulkyTable)) {
	for kind := range strings.FieldsSeq(kinds) {
		t.Run(kind, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				c := &bulkyTable{seats: seats}
				c.level.Store(level)
				c.cluster, c.log = faultCluster(t, &c.level, b.game(kind), b.game(kind))
				defer c.close()
				var players []uint64
				for i := range seats {
					players = append(players, i+1)
				}
				c.seatScripted(createTable(1, "people", ``, 1, players...))
				time.Sleep(time.Second) // the deal waits for nonces
				f(t, c)
			})
		})
	}
}

const allKinds = "typed scripted plain"

// move makes the next move. Only its pushes are kept.
func (c *bulkyTable) move(text string) game.Code {
	synctest.Wait()
	player := c.moved%c.seats + 1
	m := c.scriptedMove(player, c.moved/c.seats+1, `"`+text+`"`)
	c.pushMu.Lock()
	clear(c.pushes)
	c.pushMu.Unlock()
	c.moved++
	defer synctest.Wait()
	return c.call("table.move", tableID(1), player, 1, m).Code
}

func (c *bulkyTable) play(moves int, text string) {
	c.t.Helper()
	for range moves {
		if code := c.move(text); code != wirepb.Code_OK {
			c.t.Fatalf("move %d: %v", c.moved, code)
		}
	}
}

// wantReason checks what player 1 and the operator are told about the voided table.
func (c *bulkyTable) wantReason(reason string) {
	c.t.Helper()
	var ended *wirepb.RoundEnded
	for _, p := range c.pushed(101) {
		if e := new(wirepb.TableEvent); proto.Unmarshal(p.Payload, e) == nil && e.GetRoundEnded() != nil {
			ended = e.GetRoundEnded()
		}
	}
	if !ended.GetVoided() || !strings.Contains(ended.GetReason(), reason) || !strings.Contains(c.log.String(), reason) {
		c.t.Errorf("the round ended with %q, want %q; log: %s", ended.GetReason(), reason, c.log)
	}
	time.Sleep(10 * time.Minute)
	wantOutcome(c.t, c.cluster, 0, 1)
}

func TestLongHandKeepsAndResendsLittle(t *testing.T) {
	b := bulky{view: 10_000, moves: 100}
	b.run(t, allKinds, versions.LevelBudgets, 2, func(t *testing.T, c *bulkyTable) {
		c.play(40, "")
		if size := len(dump(t, c.shards[1])); size > 5*b.view {
			t.Errorf("the snapshot has %d bytes", size)
		}
		last := c.scriptedMove(1, 0, "").Prompt
		for after := range last {
			before, size := len(c.pushed(101)), 0
			c.want(c.call("table.attach", tableID(1), 1, 1, &wirepb.AttachRequest{LastEvent: after}), wirepb.Code_OK)
			synctest.Wait()
			pushes := c.pushed(101)[before:]
			for _, p := range pushes {
				size += len(p.Payload)
			}
			if size > 2*b.view || pushes[len(pushes)-1].Number != last {
				t.Fatalf("reattaching after event %d of %d took %d pushes and %d bytes", after, last, len(pushes), size)
			}
		}
		c.equal()
	})
}

func TestOldScriptedStreamsAreBounded(t *testing.T) {
	bulky{view: typed.MaxView, moves: 100}.run(t, "scripted", versions.LevelOpen, 16, func(t *testing.T, c *bulkyTable) {
		c.play(24, "")
		if size := len(dump(t, c.shards[1])); size > 10<<20 {
			t.Errorf("the snapshot has %d bytes", size)
		}
	})
}

func TestScriptedMoveLogsDeltas(t *testing.T) {
	bulky{state: 200_000, view: 20_000, moves: 12}.run(t, "scripted", versions.LevelBudgets, 2, func(t *testing.T, c *bulkyTable) {
		first := c.entryCount()
		c.play(11, "")
		for _, e := range c.entries[first:] {
			if len(e.Data) > 300 {
				t.Fatalf("an entry has %d bytes", len(e.Data))
			}
		}
		c.lead(1) // the new leader has built the state from the deltas
		time.Sleep(time.Second)
		c.play(1, "")
		c.wantScores(1, 0, 0)
	})
}

func TestHandAtTheLimits(t *testing.T) {
	b, seats := bulky{state: budget.State, view: budget.View, moves: 3}, uint64(2)
	if os.Getenv("TEAHOUSE_SLOW") != "" {
		b.moves, seats = 6, game.MaxSeats
	}
	b.run(t, allKinds, versions.LevelBudgets, seats, func(t *testing.T, c *bulkyTable) {
		watcher, move := &gateway{c: c.cluster}, strings.Repeat("m", budget.Move-2)
		watcher.ask(1)
		c.want(c.call("table.move", tableID(1), 1, 1, c.scriptedMove(1, 1, `"m`+move+`"`)), wirepb.Code_MOVE_MALFORMED)
		c.play(b.moves-1, move)
		if err := c.shards[1].Restore(bytes.NewReader(dump(t, c.shards[0]))); err != nil {
			t.Fatal(err)
		}
		c.play(1, move)
		c.equal()
		for !watcher.over {
			watcher.ask(1)
		}
		want := b.show(&bulkyState{Turn: b.moves}, game.Public)
		if size := proto.Size(&wirepb.Watched{Items: watcher.items}); size > 3*budget.View || !bytes.Equal(watcher.items[len(watcher.items)-1].GetView().GetGame(), want) {
			t.Errorf("the spectator got %d bytes, or not the last view", size)
		}
		record := c.results.all()[store.HandKey{Cluster: "c", Table: tableID(1), Hand: 1}].Archive
		told, err := table.Retell(record, func(name string) (game.Game, bool) { return c.shards[0].cfg.Games[name], true })
		if err != nil || !bytes.Equal(told.Info.Summary, want) {
			t.Errorf("the replay fails, or ends with another view: %v", err)
		}
	})
}

func TestTableBeyondALimitEndsWithAReason(t *testing.T) {
	bulky{view: budget.View, moves: 9}.run(t, "typed", versions.LevelBudgets, 2, func(t *testing.T, c *bulkyTable) { // below versions.Trials
		c.move("grow")
		c.wantReason("view has 262145 bytes, and the limit is 262144")
	})
	bulky{state: budget.State + 100, moves: 9}.run(t, "typed scripted", versions.LevelBudgets, 2, func(t *testing.T, c *bulkyTable) {
		c.wantReason("the state has")
	})
	bulky{moves: -1}.run(t, "typed", versions.LevelBudgets, 2, func(t *testing.T, c *bulkyTable) {
		for c.moved < 1000 && c.move(strings.Repeat("m", budget.Move-2)) == wirepb.Code_OK {
		}
		if c.wantReason("the hand's record has"); c.moved < 900 {
			t.Errorf("the table ended after %d moves", c.moved)
		}
	})
	bulky{moves: 9}.run(t, "typed", versions.LevelBudgets, 2, func(t *testing.T, c *bulkyTable) {
		time.Sleep(time.Hour) // the players stay connected, on auto-play
		c.wantReason("no player has moved for 5000 steps")
	})
}

func TestEndlessDesertedTableRestsAndEnds(t *testing.T) {
	bulky{moves: 9}.run(t, "typed scripted", versions.LevelOpen, 2, func(t *testing.T, c *bulkyTable) {
		c.level.Store(versions.LevelBudgets) // the table is older than the level
		c.lead(1)
		c.lead(0) // the first leader after the upgrade
		c.shards[0].GatewayDown("gw")
		time.Sleep(People().Deserted + 20*time.Second)
		before := c.entryCount()
		if time.Sleep(10 * time.Second); c.entryCount()-before > 50 || c.shards[0].Status().Tables != 1 {
			t.Fatalf("%d entries in 10 s: %+v", c.entryCount()-before, c.shards[0].Status())
		}
		time.Sleep(time.Hour)
		wantOutcome(t, c.cluster, 0, 1)
	})
}

func TestMoveLimitCountsUTF8(t *testing.T) {
	bulky{moves: 10}.run(t, "typed scripted", versions.LevelBudgets, 2, func(t *testing.T, c *bulkyTable) {
		largest := strings.Repeat(`\u00e9`, (budget.Move-2)/2)
		c.play(1, largest)
		if code := c.move(largest + "x"); code != wirepb.Code_MOVE_MALFORMED {
			t.Errorf("one byte more: %v", code)
		}
	})
}
