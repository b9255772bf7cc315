package systest

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"testing"
	"time"

	"teahouse/deploy/cluster"
	"teahouse/node/host"
	"teahouse/pkg/admin/operator"
	"teahouse/pkg/client"
	"teahouse/pkg/game"
	"teahouse/pkg/game/typed"
	"teahouse/pkg/wire/wirepb"
)

// The sprint is a game for two that seat 0 wins with its only move. The variant "chess" declares a chess clock, and "ruled" has a
// timeout function that ends the hand in a draw.
var sprintVariants = []string{"plain", "chess", "ruled"}

// withSprints is the executable name under which the test binary includes the Go versions of the test game (see sprintVariants).
const withSprints = "sprints"

func sprints() (all []game.Game) {
	type state struct{ Scores []int64 }
	for _, variant := range sprintVariants {
		def := typed.Game[state, int, struct{}]{
			Name: "go-" + variant, MinSeats: 2,
			Setup:  func(typed.Table) state { return state{} },
			Active: func(_ *state, seat int) bool { return seat == 0 },
			Moves:  func(*state, int) []int { return []int{1} },
			Move:   func(_ typed.Table, s *state, _, _ int) error { s.Scores = []int64{1, 0}; return nil },
			View:   func(*state, int) struct{} { return struct{}{} },
			Result: func(s *state) ([]int64, bool) { return s.Scores, s.Scores != nil },
		}
		switch variant {
		case "chess":
			def.Reserve, def.Increment = 200*time.Millisecond, 50*time.Millisecond
		case "ruled":
			def.Timeout = func(_ typed.Table, s *state, _ int) { s.Scores = []int64{5, 5} }
		}
		all = append(all, typed.New(def))
	}
	return all
}

const pythonSprint = `
import sys
from teahouse_worker import Game, serve
class Sprint(Game):
    name, min_seats = "python-" + sys.argv[1], 2
    if sys.argv[1] == "chess": reserve_ms, increment_ms = 200, 50
    if sys.argv[1] == "ruled":
        def timeout(self, table, state, seat): state["scores"] = [5, 5]
    def setup(self, table): return {"scores": None}
    def active(self, state, seat): return seat == 0
    def moves(self, state, seat): return [1]
    def move(self, table, state, seat, move): state["scores"] = [1, 0]
    def view(self, state, seat): return {}
    def result(self, state): return state["scores"]
serve(Sprint())
`

const javascriptSprint = `
import { serve } from "teahouse-client/worker";
const variants = { chess: { reserveMs: 200, incrementMs: 50 }, ruled: { timeout(table, state) { state.scores = [5, 5]; } } };
serve({
  name: "javascript-" + process.argv[2], minSeats: 2, ...variants[process.argv[2]],
  setup: () => ({ scores: null }),
  active: (state, seat) => seat === 0,
  moves: () => [1],
  move(table, state) { state.scores = [1, 0]; },
  view: () => ({}),
  result: (state) => state.scores,
});
`

// sprintClock is a test case: a variant of the test game, its clock overrides, and the expected ending if seat 0 never moves.
type sprintClock struct {
	name, variant            string
	turn, reserve, increment *uint32 // milliseconds
	correspondence           bool
	want                     string
}

func (c sprintClock) times() (turn, reserve, increment string) {
	text := func(ms *uint32) string {
		if ms == nil {
			return ""
		}
		return fmt.Sprint(*ms, "ms")
	}
	return text(c.turn), text(c.reserve), text(c.increment)
}

func TestMissedDeadline(t *testing.T) {
	slow(t)
	t.Parallel()
	const botMoves, loses, resigns, draws = "ENDING_PLAYED [1 2]", "ENDING_TIMEOUT [2 1]", "ENDING_RESIGNATION [2 1]", "ENDING_PLAYED [1 1]"
	none, short, step := new(uint32(0)), new(uint32(200)), new(uint32(50))
	clocks := []sprintClock{
		{"turn-limit", "plain", short, nil, nil, false, botMoves},
		{"limit-and-bank", "plain", short, short, nil, false, botMoves},
		{"set-chess", "plain", none, short, step, false, loses},
		{"bank-only", "plain", none, short, nil, false, loses},
		{"declared-chess", "chess", nil, nil, nil, false, loses},
		{"delayed-chess", "chess", short, nil, nil, false, loses},
		{"replaced-chess", "chess", short, none, none, false, botMoves},
		{"ruled-chess", "ruled", none, short, step, false, draws},
		{"days", "plain", short, nil, nil, true, resigns},
		{"ruled-days", "ruled", short, nil, nil, true, draws},
	}
	languages := []string{"go", "javascript", "python"}
	var queues []string
	for _, c := range clocks {
		var modes []string
		for _, language := range languages {
			modes = append(modes, fmt.Sprintf(`{"name": %q, "game": "%[1]s-%s"}`, language, c.variant))
		}
		turn, reserve, increment := c.times()
		queues = append(queues, fmt.Sprintf(`{"name": %q, "modes": [%s], "hands": [1], "turn_limit": %q, "reserve": %q, "increment": %q, "correspondence": %t}`,
			c.name, strings.Join(modes, ","), turn, reserve, increment, c.correspondence))
	}
	p := startSprints(t, `{"queues": [`+strings.Join(queues, ",")+`]}`)

	var running sync.WaitGroup
	for _, c := range clocks {
		running.Go(func() { // these subtests mostly wait, so they bypass the -parallel limit
			t.Run(c.name, func(t *testing.T) {
				for _, language := range languages {
					for _, way := range []string{"queue", "room", "backend"} {
						all, ids := p.guests(t, 2)
						p.startSprint(t, way, language, c, all, ids)
						if c.correspondence {
							c.check(t, language, way, p.waitIdle(t, all[0]))
							continue
						}
						id, outcome := p.sitIdle(t, all)
						c.check(t, language, way, outcome)
						if way == "queue" { // only a queue's live table has a rematch
							p.room(t, &wirepb.RoomRematchRequest{Table: uint64(id)}, all...)
							_, outcome = p.sitIdle(t, all)
							c.check(t, language, "rematch", outcome)
						}
					}
				}
			})
		})
	}
	running.Wait()
}

func (c sprintClock) check(t *testing.T, language, way, outcome string) {
	if outcome != c.want {
		t.Errorf("%s-%s, started by a %s: %s, want %s", language, c.variant, way, outcome, c.want)
	}
}

func (p *venue) startSprint(t *testing.T, way, language string, c sprintClock, all []player, ids []string) {
	name := language + "-" + c.variant
	switch {
	case way == "backend":
		order := operator.TableOrder{Key: t.Name() + language, Game: name, Players: ids, Correspondence: c.correspondence}
		order.TurnLimit, order.Reserve, order.Increment = c.times()
		_, err := p.shop.OpenTable(p.ctx, order)
		must(t, err)
	case way == "room":
		room := all[0].ask(t, p.ctx, &wirepb.RoomCreateRequest{Play: &wirepb.RoomPlay{
			Game: name, Hands: 1, TurnMs: c.turn, ReserveMs: c.reserve, IncrementMs: c.increment, Correspondence: c.correspondence,
		}}, wirepb.Code_OK)
		all[1].ask(t, p.ctx, &wirepb.RoomEnterRequest{Code: room.Code}, wirepb.Code_OK)
		all[1].ask(t, p.ctx, &wirepb.RoomReadyRequest{PlayRevision: room.PlayRevision, Correspondence: c.correspondence}, wirepb.Code_OK)
		all[0].ask(t, p.ctx, &wirepb.RoomStartRequest{Correspondence: c.correspondence}, wirepb.Code_OK)
	case c.correspondence:
		for _, one := range all {
			_, err := one.JoinMatch(p.ctx, &wirepb.MatchJoinRequest{Queue: c.name, Mode: language})
			must(t, err)
		}
	default:
		p.queue(t, c.name, language, all...)
	}
}

// waitIdle waits, without moving, until the player's only correspondence match has finished, and describes how it ended.
func (p *venue) waitIdle(t *testing.T, one player) (outcome string) {
	eventually(t, "the end of the match", func() bool {
		list, err := one.Matches(p.ctx)
		must(t, err)
		for _, m := range list.Matches {
			if m.State == wirepb.Match_FINISHED {
				outcome = describeEnd(m.Ending, m.Places)
			}
		}
		return outcome != ""
	})
	return outcome
}

func describeEnd(ending wirepb.Ending, places []uint32) string {
	return fmt.Sprint(ending, " ", places)
}

// startSprints starts a cluster with every sprint in every language.
func startSprints(t *testing.T, queues string) *venue {
	python, javascript := filepath.Join(scriptExamples(t, "python3"), "sprint.py"), filepath.Join(scriptExamples(t, "node"), "sprint.js")
	cfg := cluster.Config{
		Executable: filepath.Join(t.TempDir(), withSprints), Queues: filepath.Join(t.TempDir(), "queues.json"),
		Scripts: host.Scripts{Workers: 1, Timeout: 30 * time.Second},
	}
	for path, text := range map[string]string{python: pythonSprint, javascript: javascriptSprint, cfg.Queues: queues} {
		must(t, os.WriteFile(path, []byte(text), 0o600))
	}
	for _, variant := range sprintVariants {
		cfg.Scripts.Commands = append(cfg.Scripts.Commands, fmt.Sprintf("python3 '%s' %s", python, variant), fmt.Sprintf("node '%s' %s", javascript, variant))
	}
	self, err := os.Executable()
	must(t, err)
	must(t, os.Symlink(self, cfg.Executable))
	return startVenue(t, cfg)
}

// sitIdle attaches the players, who never move, and returns the end of their round as they see it.
func (p *venue) sitIdle(t *testing.T, players []player) (id game.TableID, outcome string) {
	var tables []*client.Table
	for _, one := range players {
		var err error
		id, err = one.WaitMatched(p.ctx)
		must(t, err)
		table, err := one.Attach(p.ctx, id)
		must(t, err)
		tables = append(tables, table)
	}
	for _, table := range tables {
		for released := false; !released; {
			e, err := table.Receive(p.ctx)
			must(t, err)
			if end := e.Event.GetRoundEnded(); end != nil {
				outcome = describeEnd(end.Ending, end.Places)
			} else if e.View.GetRoundEnded() {
				outcome = describeEnd(e.View.Ending, e.View.Places)
			}
			released = e.Event.GetReleased() != nil || e.View.GetReleased()
		}
		must(t, table.Leave(p.ctx))
	}
	return id, outcome
}
