package systest

import (
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/bench/chaos/failover"
	"teahouse/bench/load/swarm"
	"teahouse/deploy/cluster"
	"teahouse/node/host"
	"teahouse/pkg/admin/operator"
	"teahouse/pkg/client"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// examples are the games of guides/clocks-teams-secrets.md, with the policy that each declares.
var examples = []struct {
	game    string
	players int
	policy  string
}{
	{"four", 2, "Four in a row, 2 hands, 0+180000+2000 ms, teams [0 0], waits true"},
	{"werewolf", 4, "Werewolf, 1 hands, 30000+0+0 ms, teams [0 0 0 0], waits false"},
	{"skirmish", 4, "Skirmish, 2 hands, 15000+30000+0 ms, teams [1 2 1 2], waits false"},
}

// briefWerewolf are rules under which a hand takes seconds.
const briefWerewolf = `{"night": 1, "day": 1, "pause": 1}`

func TestExamples(t *testing.T) {
	slow(t)
	t.Parallel()
	cfg := examplesCluster(t)

	t.Run("script runner", func(t *testing.T) {
		test := host.ScriptTest{Hands: 8, Seed: 1}
		must(t, cfg.Scripts.Test(t.Context(), test, t.Output()))
		skirmish := cfg.Scripts
		skirmish.Commands = skirmish.Commands[1:]
		test.Data, test.SeatData = "[9,1,1,1,1]", []string{"[5,5,5,5,5]", "[9,9,5,1,1]"}
		must(t, skirmish.Test(t.Context(), test, t.Output()))
	})
	t.Run("one node", func(t *testing.T) {
		t.Parallel()
		p := startVenue(t, cfg)
		for _, e := range examples {
			t.Run(e.game, func(t *testing.T) { testWaysToStart(t, p, e.game, e.players, e.policy) })
		}
		t.Run("decks", func(t *testing.T) { testDecks(t, p) })
		t.Run("flag", func(t *testing.T) { testFlag(t, p) })
		t.Run("night chat", func(t *testing.T) { testNightChat(t, p) })
		t.Run("villager", func(t *testing.T) { testVillager(t, p) })
	})
	t.Run("failover", func(t *testing.T) { testExamplesFailover(t, cfg) })
}

// examplesCluster builds deploy/example, and returns a cluster of it with both scripts.
func examplesCluster(t *testing.T) cluster.Config {
	scriptExamples(t, "python3") // skips the test if python3 is missing
	dir := scriptExamples(t, "node")
	top, err := filepath.Abs("../..")
	must(t, err)
	// In a workspace, the build reuses the packages that were compiled for this test.
	work, binary := filepath.Join(dir, "go.work"), filepath.Join(dir, "example")
	for _, args := range [][]string{
		{"work", "init", top, top + "/deploy/example"},
		{"build", "-buildvcs=false", "-ldflags=-s", "-o", binary, "example.com/dice"},
	} {
		cmd := exec.Command("go", args...)
		cmd.Dir, cmd.Env = dir, append(os.Environ(), "GOWORK="+work)
		if out, err := cmd.CombinedOutput(); err != nil {
			t.Fatalf("go %v: %v\n%s", args, err, out)
		}
	}
	return cluster.Config{Executable: binary, BotsAfter: time.Hour, Scripts: host.Scripts{
		Commands: []string{fmt.Sprintf("node '%s/werewolf.js'", dir), fmt.Sprintf("python3 '%s/skirmish.py'", dir)},
		Workers:  1, Timeout: 30 * time.Second,
	}}
}

// testWaysToStart expects the same policy however a table starts.
func testWaysToStart(t *testing.T, p *venue, name string, players int, want string) {
	opens := func(t *testing.T, all []player) []*client.Table {
		tables, opened := p.sit(t, all...)
		if got := describePolicy(opened); got != want {
			t.Errorf("got  %s\nwant %s", got, want)
		}
		return tables
	}
	for way, start := range map[string]func(t *testing.T, all []player, ids []string){
		"queue": func(t *testing.T, all []player, _ []string) { p.queue(t, name, name, all...) },
		"room": func(t *testing.T, all []player, _ []string) {
			p.room(t, &wirepb.RoomCreateRequest{Play: &wirepb.RoomPlay{Game: name}}, all...)
		},
		"party": func(t *testing.T, all []player, _ []string) {
			p.room(t, &wirepb.RoomCreateRequest{Play: &wirepb.RoomPlay{Queue: name}}, all[:2]...)
			p.queue(t, name, name, all[2:]...)
		},
		"backend": func(t *testing.T, _ []player, ids []string) {
			_, err := p.shop.OpenTable(p.ctx, operator.TableOrder{Key: t.Name(), Game: name, Players: ids})
			must(t, err)
		},
	} {
		t.Run(way, func(t *testing.T) {
			all, ids := p.guests(t, players)
			start(t, all, ids)
			tables := opens(t, all)
			if way == "party" && name == "skirmish" && tables[0].Seat()%2 != tables[1].Seat()%2 {
				t.Errorf("the party has the seats %d and %d", tables[0].Seat(), tables[1].Seat())
			}
			switch id := tables[0].ID(); way {
			case "backend":
				p.until(t, tables[0], func(e *wirepb.TableEvent) bool { return e.GetTurn() != nil }) // there is no view before the deal
				if read := p.read(t, id); read["state"] != "running" || read["game"] != name {
					t.Errorf("the backend reads %v", read)
				}
				must(t, p.shop.CancelTable(p.ctx, id, "rain"))
				if r := p.result(t, id); r["idempotency_key"] != t.Name() || r["ending"] != "voided" || r["reason"] != "rain" || r["view"] == nil {
					t.Errorf("the cancelled table: %v", r)
				}
			case "queue":
				t.Run("rematch", func(t *testing.T) {
					p.resign(t, tables)
					p.room(t, &wirepb.RoomRematchRequest{Table: uint64(id)}, all...)
					opens(t, all)
				})
			}
		})
	}
}

// until returns a seat's next event for which found is true.
func (p *venue) until(t *testing.T, table *client.Table, found func(*wirepb.TableEvent) bool) client.Event {
	t.Helper()
	for {
		e, err := table.Receive(p.ctx)
		if must(t, err); found(e.Event) {
			return e
		}
	}
}

func isPrompt(e *wirepb.TableEvent) bool   { return e.GetPrompt() != nil }
func isReleased(e *wirepb.TableEvent) bool { return e.GetReleased() != nil }

// resign ends a round by resignations, and frees its players.
func (p *venue) resign(t *testing.T, tables []*client.Table) {
	for _, table := range tables {
		if _, err := table.Resign(p.ctx); game.CodeOf(err, 0) != wirepb.Code_PROMPT_GONE { // the round may be over already
			must(t, err)
		}
	}
	p.leave(t, tables)
}

// leave waits for the release of each seat, and leaves the table.
func (p *venue) leave(t *testing.T, tables []*client.Table) {
	for _, table := range tables {
		p.until(t, table, isReleased)
		must(t, table.Leave(p.ctx))
	}
}

func rawJSON(texts ...string) (values []json.RawMessage) {
	for _, text := range texts {
		values = append(values, []byte(text))
	}
	return values
}

// testDecks plays skirmish with decks that decide every trick.
func testDecks(t *testing.T, p *venue) {
	all, ids := p.guests(t, 4)
	order := operator.TableOrder{Key: "decks", Game: "skirmish", Players: ids, Hands: 1, Data: []byte("[9,8,7,6,5]"), AutoPlay: new(true)}
	order.SeatData = rawJSON("null", "[9,9,9,9,9]", "null", "null")
	if _, err := p.shop.OpenTable(p.ctx, order); err == nil || !strings.Contains(err.Error(), "the deck of seat 1 adds up to more than 25") {
		t.Errorf("a deck over the budget: %v", err)
	}
	order.SeatData = rawJSON("[1,1,1,1,1]", "[4,4,4,4,4]", "[5,5,5,5,5]", "[3,3,3,3,3]")
	_, err := p.shop.OpenTable(p.ctx, order)
	must(t, err)
	tables, _ := p.sit(t, all...)
	for _, table := range tables {
		_, err := table.AutoPlay(p.ctx, true)
		must(t, err)
	}
	r := p.result(t, tables[0].ID())
	const want = "decks played map[last_trick:[1 4 5 3] points:[0 35] prizes:[] trick:[0 0 0 0]]"
	if got := fmt.Sprintf("%v %v %v", r["idempotency_key"], r["ending"], r["view"]); got != want {
		t.Errorf("got  %s\nwant %s", got, want)
	}
}

// testFlag lets a chess clock run out.
func testFlag(t *testing.T, p *venue) {
	all, ids := p.guests(t, 2)
	_, err := p.shop.OpenTable(p.ctx, operator.TableOrder{Key: "flag", Game: "four", Players: ids, Hands: 1, Reserve: "1s"})
	must(t, err)
	tables, _ := p.sit(t, all...)
	late := p.until(t, tables[0], func(e *wirepb.TableEvent) bool { return e.GetHandStarted() != nil }).Event.GetHandStarted().Dealer
	r := p.result(t, tables[0].ID())
	score := func(seat uint32) float64 { return r["seats"].([]any)[seat].(map[string]any)["score"].(float64) }
	if r["ending"] != "timeout" || score(late) >= score(1-late) || strings.ContainsAny(fmt.Sprint(r["view"]), "XO") {
		t.Errorf("after seat %d has run out of time: %v", late, r)
	}
}

// testNightChat expects only the wolves to hear each other at night, and nobody to hear a villager.
func testNightChat(t *testing.T, p *venue) {
	all, ids := p.guests(t, 6)
	opened, err := p.shop.OpenTable(p.ctx, operator.TableOrder{
		Key: "night chat", Game: "werewolf", Players: ids, AutoPlay: new(false), Rules: []byte(`{"night": 600}`),
		SeatData: rawJSON(`"wolf"`, `"wolf"`, "null", "null", "null", "null"),
	})
	must(t, err)
	tables, _ := p.sit(t, all...)
	p.until(t, tables[0], isPrompt)
	talk := func(seat int, text string) *wirepb.TalkReply {
		reply := new(wirepb.TalkReply)
		must(t, all[seat].Call(p.ctx, "table.talk", tables[seat].ID(), &wirepb.TalkRequest{Text: text}, reply))
		return reply
	}
	if wolf, villager := talk(0, "take seat 2").Line, talk(2, "help").Line; wolf.Unheard || !villager.Unheard {
		t.Errorf("the wolf gets %v, and the villager %v", wolf, villager)
	}
	for seat, want := range []string{"take seat 2", "take seat 2", "help", ""} {
		got := ""
		for _, line := range talk(seat, "").Lines {
			got += line.Text
		}
		if got != want {
			t.Errorf("seat %d reads %q, want %q", seat, got, want)
		}
	}
	must(t, p.shop.CancelTable(p.ctx, opened.Table, ""))
	p.leave(t, tables)
}

// testVillager expects seat 0 to receive the same events whichever of the seats 1 to 3 is the wolf, and however often it
// changes its mind.
func testVillager(t *testing.T, p *venue) {
	all, ids := p.guests(t, 5)
	var want []string
	for wolf, seconds := 1, 1; wolf <= 3; wolf++ {
		got, inTime := villagerEvents(t, p, all, ids, wolf, seconds)
		switch {
		case !inTime:
			wolf, seconds, want = 0, 3*seconds, nil // the machine is too slow: start over with a longer night phase
		case want == nil:
			want = got
			if text := strings.Join(got, "\n"); !strings.Contains(text, "Seat 4 was attacked.") || !strings.Contains(text, "villager") {
				t.Fatalf("the villager receives\n%s", text)
			}
		case !slices.Equal(got, want):
			t.Errorf("with the wolf at seat 1:\n%s\nand at seat %d:\n%s", strings.Join(want, "\n"), wolf, strings.Join(got, "\n"))
		}
	}
}

// villagerEvents returns what seat 0 receives up to its first vote, or false if the night was too short for the wolf's moves.
func villagerEvents(t *testing.T, p *venue, all []player, ids []string, wolf, seconds int) (events []string, inTime bool) {
	roles := rawJSON("null", "null", "null", "null", "null")
	roles[wolf] = []byte(`"wolf"`)
	opened, err := p.shop.OpenTable(p.ctx, operator.TableOrder{
		Key: fmt.Sprint("wolf ", wolf, seconds), Game: "werewolf", Players: ids, SeatData: roles, AutoPlay: new(false),
		Rules: fmt.Appendf(nil, `{"night": %d, "pause": 1}`, seconds),
	})
	must(t, err)
	tables, opening := p.sit(t, all...)
	defer func() {
		must(t, p.shop.CancelTable(p.ctx, opened.Table, ""))
		p.leave(t, tables)
	}()
	events = append(events, opening.String())

	for _, victim := range slices.Concat(slices.Repeat([]int{0}, wolf-1), []int{4}) {
		e := p.until(t, tables[wolf], func(e *wirepb.TableEvent) bool { return isPrompt(e) || strings.Contains(string(e.GetGame()), "dawn") })
		if !isPrompt(e.Event) {
			return nil, false
		}
		if _, err := tables[wolf].Move(p.ctx, e.Number, fmt.Appendf(nil, `{"seat":%d}`, victim)); err != nil {
			t.Log(err)
			return nil, false
		}
	}
	p.until(t, tables[0], func(e *wirepb.TableEvent) bool {
		e = proto.CloneOf(e)
		switch body := e.Body.(type) { // these are random in every hand
		case *wirepb.TableEvent_Committed:
			body.Committed.Commitment = nil
		case *wirepb.TableEvent_HandStarted:
			body.HandStarted.Dealer = 0
		}
		if e.GetSeatChanged() == nil || e.Turn != nil { // skip players' arrivals, whose order relative to the deal varies
			events = append(events, e.String())
		}
		return isPrompt(e)
	})
	return events, true
}

// testExamplesFailover runs bench failover for each example.
func testExamplesFailover(t *testing.T, cfg cluster.Config) {
	t.Parallel()
	dir := t.TempDir()
	cfg.Nodes, cfg.State, cfg.Queues = 3, filepath.Join(dir, "state.json"), filepath.Join(dir, "queues.json")
	must(t, os.WriteFile(cfg.Queues, []byte(`{"queues": [{"name": "bench", "hands": [1], "start_after": "500ms", "modes": [
		{"name": "four", "game": "four"}, {"name": "skirmish", "game": "skirmish"},
		{"name": "werewolf", "game": "werewolf", "max_seats": 5, "rules": `+briefWerewolf+`}]}]}`), 0o600))
	start(t, cfg)
	for _, e := range examples {
		t.Run(e.game, func(t *testing.T) {
			f, err := failover.New(failover.Config{
				State: cfg.State, Role: failover.Leader, Tries: 1, Players: 40, Pace: 100 * time.Millisecond,
				Play: swarm.Play{Mode: e.game}, Heal: patience, Logger: warnings(t),
			})
			must(t, err)
			r, err := f.Run(t.Context())
			if err != nil || !r.Held() || len(r.Tries) != 1 || r.Tries[0].Hands == 0 {
				t.Fatalf("%+v, repeated: %+v, %v", r.Tries, r.Repeated, err)
			}
			t.Logf("%d moves, %d hands, %d repeated tries; not audited: %q", r.Tries[0].Moves, r.Tries[0].Hands, len(r.Repeated), r.Tries[0].NotAudited)
		})
	}
}
