package whole

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"math/rand/v2"
	"os"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"teahouse/node/host"
	"teahouse/pkg/admin/operator"
	"teahouse/pkg/client"
	"teahouse/pkg/game"
	"teahouse/pkg/game/typed"
	"teahouse/pkg/wire/wirepb"
)

// race is a hand of a game whose inventory is its own audit. A player's rockets have serial numbers, and the key "next" names the first
// that is unused. Each hand adds 1 to a key of its own, and to that of each rocket that the player has used in it.
type race struct {
	Hand    string
	Players []game.PlayerID
	Moves   []int // by seat, like the rest
	Rocket  []int64
	Used    []bool
	Retired []bool
}

// raceCarry is by player.
type raceCarry struct {
	Next    map[game.PlayerID]int64
	Retired map[game.PlayerID]bool
}

func carriedTo(t typed.Table) raceCarry {
	c := raceCarry{make(map[game.PlayerID]int64), make(map[game.PlayerID]bool)}
	_ = json.Unmarshal(t.Carried, &c) // the first hand has none
	return c
}

func raceGame() game.Game {
	active := func(r *race, seat int) bool { return r.Moves[seat] < 2 && !r.Retired[seat] }
	return typed.New(typed.Game[race, string, race]{
		Name: "race", MinSeats: 2, MaxSeats: 3, Hands: 1, Limit: 4 * time.Second, DrawOffers: true, PerfectInformation: true,
		Inventory: &typed.Inventory{Initial: map[string]int64{"next": 1}, HostedChanges: true},
		Setup: func(t typed.Table) race {
			r, carried := race{Hand: fmt.Sprintf("hand %x", t.Rand.Uint32()), Moves: make([]int, t.Seats), Used: make([]bool, t.Seats)}, carriedTo(t)
			for _, p := range t.Players {
				var own map[string]int64
				_ = json.Unmarshal(p.Inventory, &own) // the table's own JSON
				r.Players, r.Retired = append(r.Players, p.ID), append(r.Retired, carried.Retired[p.ID])
				r.Rocket = append(r.Rocket, max(own["next"], carried.Next[p.ID]))
			}
			return r
		},
		Active: active,
		Move: func(_ typed.Table, r *race, seat int, move string) error {
			r.Moves[seat]++
			r.Used[seat], r.Retired[seat] = r.Used[seat] || move != "play", move == "retire"
			return nil
		},
		Bot:      func(race, []string, *rand.Rand) string { return "rocket" },
		Resign:   func(typed.Table, *race, int) {},
		View:     func(r *race, _ int) race { return *r },
		Finished: func(r *race, seat int) bool { return r.Retired[seat] },
		Result: func(r *race) ([]int64, bool) {
			over := true
			for seat := range r.Moves {
				over = over && !active(r, seat)
			}
			return make([]int64, len(r.Moves)), over
		},
		AfterHand: func(t typed.Table, r *race, _ game.Ending) typed.Outcome {
			carried, changes := carriedTo(t), make([]typed.InventoryChange, t.Seats)
			for seat, id := range r.Players {
				changes[seat].Add = map[string]int64{r.Hand: 1}
				if r.Used[seat] {
					changes[seat].Add["next"], changes[seat].Add[fmt.Sprint("rocket ", r.Rocket[seat])] = 1, 1
					carried.Next[id] = r.Rocket[seat] + 1
				}
				carried.Retired[id] = r.Retired[seat] && !t.OpenSeats
			}
			return typed.Outcome{Carry: carried, Changes: changes}
		},
	})
}

const raceQueues = `{"queues": [
	{"name": "rated", "hands": [1, 3], "window": 2000, "start_after": "2s", "bots_after": "3s", "modes": [{"name": "race", "game": "race"}]},
	{"name": "casual", "rated": false, "start_after": "1s", "bots_after": "1s", "modes": [{"name": "race", "game": "race"}]},
	{"name": "practice", "alone": true, "untimed": true, "modes": [{"name": "race", "game": "race"}]},
	{"name": "cash", "open_seats": true, "start_after": "1s", "bots_after": "1s", "modes": [{"name": "race", "game": "race"}]}]}`

var (
	waysToJoin = []string{
		"rated", "rated", "long", "casual", "practice", "cash", "cash", "party", "room", "rematch", "open room", "friend's open room", "backend",
		"backend's open table",
	}
	waysToAct = []string{"play", "rocket", "rocket", "rocket", "retire", "resign", "leave", "abort", "draw", "auto-play", "time out", "disconnect", "be removed"}
)

var raceRooms = map[string]*wirepb.RoomPlay{
	"party": {Queue: "rated"}, "room": {Game: "race", Bots: true, Hands: 2}, "open room": {Game: "race", Bots: true, OpenSeats: new(true)},
}

// races is what the players of a test share.
type races struct {
	w    *world
	open game.TableID // the backend's open table
	room uint32       // the code of a room with an open table

	mu    sync.Mutex
	owed  map[game.PlayerID][]string // the hands in which a move has been made, by their players
	drawn map[string]int             // how often each way to join or act has succeeded
}

func (r *races) count(way string) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.drawn[way]++
}

func (r *races) moved(in race) {
	r.mu.Lock()
	defer r.mu.Unlock()
	for _, id := range in.Players {
		r.owed[id] = append(r.owed[id], in.Hand)
	}
}

// racer goes from table to table as fast as the cluster allows.
type racer struct {
	*races
	*client.Client
	rand *rand.Rand
	last game.TableID
}

// persist repeats a request for as long as it is refused because the player is not ready for a table.
func persist(request func() error) error {
	for {
		err := request()
		if code := game.CodeOf(err, 0); code != wirepb.Code_AT_TABLE && code != wirepb.Code_ROOM_UNREADY {
			return err
		}
		time.Sleep(200 * time.Millisecond)
	}
}

func (p *racer) id() string { return fmt.Sprint(uint64(p.Player())) }

// join asks for a table. A refusal other than those of persist is possible, as for a rematch of a backend's table.
func (p *racer) join(ctx context.Context, way string) (err error) {
	key := fmt.Sprint(p.rand.Uint64())
	switch way {
	case "backend":
		_, err = p.w.operator.OpenTable(ctx, operator.TableOrder{Key: key, Game: "race", Players: []string{p.id(), "bot", "bot"}})
	case "backend's open table":
		_, err = p.w.operator.SeatPlayer(ctx, p.open, operator.Arrival{Key: key, Player: p.id()})
	case "return":
		_, err = p.AskRoom(ctx, &wirepb.RoomSitRequest{})
	case "friend's open room":
		_, err = p.AskRoom(ctx, &wirepb.RoomEnterRequest{Code: p.room})
	case "long":
		_, err = p.Join(ctx, &wirepb.JoinRequest{Queue: "rated", Hands: 3})
	case "rematch":
		_, entered := p.AskRoom(ctx, &wirepb.RoomRematchRequest{Table: uint64(p.last)})
		_, changed := p.AskRoom(ctx, &wirepb.RoomChangeRequest{Play: raceRooms["room"]})
		_, started := p.AskRoom(ctx, &wirepb.RoomStartRequest{})
		err = errors.Join(entered, changed, started)
	case "party", "room", "open room":
		_, created := p.AskRoom(ctx, &wirepb.RoomCreateRequest{Play: raceRooms[way]})
		_, started := p.AskRoom(ctx, &wirepb.RoomStartRequest{})
		err = errors.Join(created, started)
	default:
		_, err = p.Join(ctx, &wirepb.JoinRequest{Queue: way})
	}
	return err
}

func (p *racer) visit(ctx context.Context, way string) error {
	if way != "return" {
		_, _ = p.AskRoom(ctx, &wirepb.RoomLeaveRequest{}) // the player may be in none
	}
	if persist(func() error { return p.join(ctx, way) }) != nil {
		return nil
	}
	time.Sleep(50 * time.Millisecond) // until a backend's table is announced
	id, err := p.WaitMatched(ctx)
	if game.CodeOf(err, 0) == wirepb.Code_TABLE_FULL {
		return nil
	}
	if err != nil {
		return fmt.Errorf("%s: %w", way, err)
	}
	p.count(way)
	p.last = id
	if err := p.play(ctx, id); err != nil {
		return fmt.Errorf("%s, table %v: %w", way, id, err)
	}
	if way == "open room" {
		return p.visit(ctx, "return")
	}
	return nil
}

// play returns once the player is free.
func (p *racer) play(ctx context.Context, id game.TableID) error {
	table, err := p.Attach(ctx, id)
	var hand race
	for prompted := time.Now(); err == nil; {
		var e client.Event
		patience, cancel := context.WithDeadline(ctx, prompted.Add(10*time.Second))
		e, err = table.Receive(patience)
		cancel()
		if errors.Is(err, context.DeadlineExceeded) && ctx.Err() == nil { // as when the player sits out
			return p.tryToLeave(ctx, table)
		}
		if err != nil {
			break
		}
		if e.Event.GetReleased() != nil || e.View.GetReleased() {
			return table.Leave(ctx)
		}
		_ = json.Unmarshal(append(e.Event.GetGame(), e.View.GetGame()...), &hand) // most events have no view
		prompt := e.View.GetPrompt().GetNumber()
		if e.Event.GetPrompt() != nil {
			prompt = e.Number
		}
		if prompt == 0 {
			continue
		}
		prompted = time.Now()
		time.Sleep(time.Duration(p.rand.IntN(4)) * 400 * time.Millisecond)
		way := waysToAct[p.rand.IntN(len(waysToAct))]
		switch way {
		case "leave":
			return p.tryToLeave(ctx, table)
		case "disconnect":
			table.Detach()
			time.Sleep(time.Duration(p.rand.IntN(15)) * time.Second)
			p.count(way)
			return p.play(ctx, id)
		}
		refused := p.act(ctx, table, way, prompt, hand) != nil
		if way == "retire" && !refused {
			return p.tryToLeave(ctx, table)
		}
		if refused {
			_ = p.act(ctx, table, "rocket", prompt, hand) // the prompt may have closed
		}
	}
	if game.CodeOf(err, 0) == wirepb.Code_TABLE_GONE {
		return nil
	}
	return err
}

// tryToLeave plays on if the table refuses.
func (p *racer) tryToLeave(ctx context.Context, table *client.Table) error {
	if table.Leave(ctx) != nil {
		return p.play(ctx, table.ID())
	}
	p.count("leave")
	return nil
}

func (p *racer) act(ctx context.Context, table *client.Table, way string, prompt uint64, hand race) (err error) {
	switch way {
	case "resign":
		_, err = table.Resign(ctx)
	case "abort":
		err = table.Abort(ctx)
	case "draw":
		err = table.OfferDraw(ctx)
	case "auto-play":
		_, err = table.AutoPlay(ctx, true)
	case "be removed":
		_, err = p.w.operator.RemovePlayer(ctx, table.ID(), p.id())
	case "time out":
	default:
		_, err = table.Move(ctx, prompt, fmt.Appendf(nil, "%q", way))
		if err == nil {
			p.moved(hand)
		}
	}
	if err == nil {
		p.count(way)
	}
	return err
}

func (p *racer) audit() {
	var own map[string]int64
	p.w.must(p.Inventory(p.w.t.Context(), "race", &own))
	for _, key := range slices.Sorted(maps.Keys(own)) {
		if strings.HasPrefix(key, "rocket") && own[key] != 1 {
			p.w.t.Errorf("player %s has used %s %d times", p.id(), key, own[key])
		}
	}
	for _, hand := range slices.Compact(p.owed[p.Player()]) {
		if own[hand] != 1 {
			p.w.t.Errorf("player %s has received the changes of %s %d times", p.id(), hand, own[hand])
		}
	}
}

// race lets eight players visit a table of every kind, and returns how often each way has succeeded.
func (w *world) race(seed uint64) map[string]int {
	ctx, cancel := context.WithTimeout(w.t.Context(), 10*time.Minute)
	defer cancel()
	guests, leave := w.guests(9)
	defer leave()
	open, ordered := w.operator.OpenTable(ctx, operator.TableOrder{Key: "open", Game: "race", Players: []string{"bot", "bot"}, OpenSeats: new(true), CloseAfter: "1h"})
	room, created := guests[0].AskRoom(ctx, &wirepb.RoomCreateRequest{Play: raceRooms["open room"]})
	_, started := guests[0].AskRoom(ctx, &wirepb.RoomStartRequest{})
	_, seated := guests[0].WaitMatched(ctx)
	w.must(errors.Join(ordered, created, started, seated))
	shared := &races{w: w, open: open.Table, room: room.Code, owed: make(map[game.PlayerID][]string), drawn: make(map[string]int)}
	var racers []*racer
	var racing sync.WaitGroup
	for i, c := range guests[1:] {
		p := &racer{races: shared, Client: c, rand: rand.New(rand.NewPCG(seed, uint64(i)))}
		racers = append(racers, p)
		racing.Go(func() {
			for _, way := range p.rand.Perm(len(waysToJoin)) {
				if err := p.visit(ctx, waysToJoin[way]); err != nil {
					w.t.Errorf("seed %d, player %s: %v", seed, p.id(), err)
					return
				}
			}
		})
	}
	racing.Wait()
	time.Sleep(30 * time.Second) // for the rounds that the last players have left
	for _, p := range racers {
		p.audit()
	}
	return shared.drawn
}

// Players who buy nothing draw their tables and their actions. None uses a rocket twice, and each receives the changes of every hand in
// which a move has been made.
func TestEveryWayToLeaveATable(t *testing.T) {
	queues := queuesFile(t, raceQueues)
	seeds, required := uint64(1), []string{"rated", "cash", "return", "rocket", "resign", "leave"}
	if os.Getenv("TEAHOUSE_SLOW") != "" { // one seed may miss a rare way
		seeds, required = 5, slices.Concat(required, waysToJoin, waysToAct)
	}
	drawn := make(map[string]int)
	for seed := range seeds {
		simulate(t, seed, 1, 1, func(c *host.Config) { c.Games, c.Queues = []game.Game{raceGame()}, queues }, func(w *world) {
			maps.Copy(drawn, w.race(seed))
		})
	}
	for _, way := range required {
		if drawn[way] == 0 {
			t.Errorf("no player has succeeded with %q: %v", way, drawn)
		}
	}
}
