package systest

import (
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"teahouse/deploy/cluster"
	"teahouse/node/host"
	"teahouse/pkg/admin/operator"
	"teahouse/pkg/client"
	"teahouse/pkg/game"
	"teahouse/pkg/game/budget"
	"teahouse/pkg/wire/wirepb"
)

// pairsScript declares every part of a policy. The first team wins with seat 0's only move, and the last view shows the setup data.
const pairsScript = `
from teahouse_worker import Game, Reject, serve
class Pairs(Game):
    name, title, help = "pairs", "Pairs", "Seat 0 wins."
    min_seats, hands, teams = 4, 2, ((0, 2), (1, 3))
    limit_ms, reserve_ms, increment_ms = 70_000, 600_000, 3000
    def validate(self, table):
        if table.data == "bad" or any(p.data == "bad" for p in table.players): raise Reject("no such map")
    def setup(self, table): return {"over": False, "sizes": [len(d or "") for d in [table.data] + [p.data for p in table.players]]}
    def active(self, state, seat): return seat == 0
    def moves(self, state, seat): return [1]
    def move(self, table, state, seat, move): state["over"] = True
    def view(self, state, seat): return state
    def result(self, state): return [1, 0, 1, 0] if state["over"] else None
serve(Pairs())
`

func startPairs(t *testing.T) *venue {
	script := filepath.Join(scriptExamples(t, "python3"), "pairs.py")
	must(t, os.WriteFile(script, []byte(pairsScript), 0o600))
	return startVenue(t, cluster.Config{Scripts: host.Scripts{Commands: []string{fmt.Sprintf("python3 '%s'", script)}, Workers: 1, Timeout: 30 * time.Second}})
}

// finish plays a round of pairsScript to its release.
func (p *venue) finish(t *testing.T, tables []*client.Table) {
	slices.SortFunc(tables, func(a, b *client.Table) int { return a.Seat() - b.Seat() })
	for _, table := range tables {
		for e := (client.Event{}); e.Event.GetReleased() == nil; {
			var err error
			if e, err = table.Receive(p.ctx); e.Event.GetPrompt() != nil {
				_, err = table.Move(p.ctx, e.Number, []byte("1"))
			}
			must(t, err)
		}
		must(t, table.Leave(p.ctx))
	}
}

func TestTablePolicy(t *testing.T) {
	slowOrRace(t)
	t.Parallel()
	p := startPairs(t)
	const declared = "Pairs, 2 hands, 70000+600000+3000 ms, teams [1 2 1 2], waits true"
	const untimed = "Pairs, 2 hands, 0+0+0 ms, teams [1 2 1 2], waits true"
	const overridden = "Pairs, 1 hands, 9000+8000+0 ms, teams [1 2 1 2], waits true"
	room := func(play *wirepb.RoomPlay) func(*testing.T, []player, []string) {
		return func(t *testing.T, all []player, _ []string) { p.room(t, &wirepb.RoomCreateRequest{Play: play}, all...) }
	}
	order := func(o operator.TableOrder) func(*testing.T, []player, []string) {
		return func(t *testing.T, _ []player, ids []string) {
			o.Key, o.Game, o.Players = t.Name(), "pairs", ids
			_, err := p.shop.OpenTable(p.ctx, o)
			must(t, err)
		}
	}
	for _, way := range []struct {
		name    string
		players int
		start   func(t *testing.T, all []player, ids []string)
		want    string
	}{
		{"queue", 4, func(t *testing.T, all []player, _ []string) { p.queue(t, "pairs", "pairs", all...) }, declared},
		{"party", 4, func(t *testing.T, all []player, _ []string) {
			p.room(t, &wirepb.RoomCreateRequest{Play: &wirepb.RoomPlay{Queue: "pairs"}}, all[:2]...)
			p.queue(t, "pairs", "pairs", all[2:]...)
		}, declared},
		{"rematch", 4, func(t *testing.T, all []player, _ []string) {
			p.queue(t, "pairs", "pairs", all...)
			tables, _ := p.sit(t, all...)
			p.finish(t, tables)
			p.room(t, &wirepb.RoomRematchRequest{Table: uint64(tables[0].ID())}, all...)
		}, declared},
		{"room", 4, room(&wirepb.RoomPlay{Game: "pairs"}), declared},
		{"backend", 4, order(operator.TableOrder{}), declared},
		{"practice", 1, func(t *testing.T, all []player, _ []string) { p.queue(t, "practice", "pairs", all...) }, untimed},
		{"untimed room", 4, room(&wirepb.RoomPlay{Game: "pairs", Untimed: new(true)}), untimed},
		{"untimed backend", 4, order(operator.TableOrder{Untimed: true}), untimed},
		{"room with times", 4, room(&wirepb.RoomPlay{Game: "pairs", Hands: 1, TurnMs: new(uint32(9000)), ReserveMs: new(uint32(8000)), IncrementMs: new(uint32(0))}),
			strings.Replace(overridden, "true", "false", 1)}, // without an increment, a game with a bot uses auto-play
		{"backend with times", 4, order(operator.TableOrder{Hands: 1, TurnLimit: "9s", Reserve: "8s", Increment: "0s", AutoPlay: new(false)}), overridden},
	} {
		t.Run(way.name, func(t *testing.T) {
			all, ids := p.guests(t, way.players)
			way.start(t, all, ids)
			if _, opened := p.sit(t, all...); describePolicy(opened) != way.want {
				t.Errorf("got  %s\nwant %s", describePolicy(opened), way.want)
			}
		})
	}

	t.Run("list", func(t *testing.T) {
		all, _ := p.guests(t, 1)
		list := new(wirepb.ListReply)
		must(t, all[0].Call(p.ctx, "queue.list", 0, &wirepb.ListRequest{}, list))
		if m := list.Queues[len(list.Queues)-1].Modes[0]; m.Title != "Pairs" || m.Help != "Seat 0 wins." || m.Hands != 2 || len(m.Teams) != 4 || !m.TakesData {
			t.Errorf("the game is listed as %v", m)
		}
	})

	t.Run("a room's data and seats", func(t *testing.T) {
		all, _ := p.guests(t, 1)
		text := func(n int) []byte { return fmt.Appendf(nil, "%q", strings.Repeat("x", n-2)) }
		for want, play := range map[string]*wirepb.RoomPlay{
			"no such map":   {Game: "pairs", Data: []byte(`"bad"`)},
			"not JSON":      {Game: "pairs", Data: []byte(`{`)},
			"at most 8192":  {Game: "pairs", Data: text(8193)},
			"takes no data": {Game: "gomoku", Data: []byte(`1`)},
			"untimed":       {Game: "pairs", Untimed: new(true), TurnMs: new(uint32(1))},
		} {
			if _, err := all[0].AskRoom(p.ctx, &wirepb.RoomCreateRequest{Play: play}); game.CodeOf(err, 0) != wirepb.Code_RULES_INVALID || !strings.Contains(err.Error(), want) {
				t.Errorf("%v, want an error with %q", err, want)
			}
		}
		room := all[0].ask(t, p.ctx, &wirepb.RoomCreateRequest{Play: &wirepb.RoomPlay{Game: "pairs", Bots: true, Data: text(8192)}}, wirepb.Code_OK)
		if room.Play.Data != nil || !room.Play.HasData || room.Play.Title != "Pairs" {
			t.Errorf("the room shows %.200v", room.Play)
		}
		all[0].ask(t, p.ctx, &wirepb.RoomSeatRequest{Seat: new(uint32(3))}, wirepb.Code_OK)
		all[0].ask(t, p.ctx, &wirepb.RoomStartRequest{}, wirepb.Code_OK)
		if tables, _ := p.sit(t, all...); tables[0].Seat() != 3 {
			t.Errorf("the host has seat %d", tables[0].Seat())
		}
	})

	t.Run("a backend's data and results", func(t *testing.T) {
		all, ids := p.guests(t, 4)
		seatData := func(first string) []json.RawMessage {
			return []json.RawMessage{[]byte("null"), []byte(first), []byte("null"), []byte("null")}
		}
		const mapSize = budget.Setup - len(`"""deck"`)
		o := operator.TableOrder{Key: "final", Game: "pairs", Players: ids, Hands: 1, Rated: true, Data: fmt.Appendf(nil, "%q", strings.Repeat("x", mapSize))}
		for want, data := range map[string]string{"no such map": `"bad"`, "the limit is 65536": `"decks"`} {
			o.SeatData = seatData(data)
			if _, err := p.shop.OpenTable(p.ctx, o); err == nil || !strings.Contains(err.Error(), want) {
				t.Errorf("%v, want an error with %q", err, want)
			}
		}
		o.SeatData = seatData(`"deck"`)
		opened, err := p.shop.OpenTable(p.ctx, o)
		must(t, err)
		tables, _ := p.sit(t, all...)
		if read := p.read(t, opened.Table); read["state"] != "running" || read["idempotency_key"] != "final" || len(read["seats"].([]any)) != 4 {
			t.Errorf("the backend reads %v", read)
		}
		p.finish(t, tables)
		r := p.result(t, opened.Table)
		if want := fmt.Sprintf("final played map[over:true sizes:[%d 0 4 0 0]] 2", mapSize); fmt.Sprint(r["idempotency_key"], " ", r["ending"], " ", r["view"], " ", r["seats"].([]any)[3].(map[string]any)["team"]) != want {
			t.Errorf("the result is %v, want %s", r, want)
		}

		opened, err = p.shop.OpenTable(p.ctx, operator.TableOrder{Key: "second", Game: "pairs", Players: ids})
		must(t, err)
		tables, second := p.sit(t, all...)
		if s := second.Seats; s[0].Rating != s[2].Rating || s[0].Rating <= s[1].Rating {
			t.Errorf("after a win of the first team: %v", s)
		}
		if _, err := p.rival.ReadTable(p.ctx, opened.Table); err == nil || p.rival.CancelTable(p.ctx, opened.Table, "") == nil {
			t.Error("another backend can read or cancel the table")
		}
		must(t, p.shop.CancelTable(p.ctx, opened.Table, "rain"))
		if r := p.result(t, opened.Table); r["idempotency_key"] != "second" || r["ending"] != "voided" || r["reason"] != "rain" {
			t.Errorf("the cancelled table: %v", r)
		}
		entries, err := p.operator.Audit(p.ctx, 0, 1)
		if err != nil || !strings.HasPrefix(entries[0].What, "cancel table") || !strings.Contains(entries[0].From, "shop") {
			t.Errorf("the audit log has %+v, %v", entries, err)
		}

		_, err = p.shop.OpenTable(p.ctx, operator.TableOrder{Key: "third", Game: "gomoku", Players: ids[:2]})
		must(t, err)
		for _, table := range tables {
			must(t, table.Leave(p.ctx))
		}
		if _, other := p.sit(t, all[0]); other.Seats[0].Rating != 1000 {
			t.Errorf("the winner is no newcomer in another game: %v", other.Seats)
		}
	})
}
