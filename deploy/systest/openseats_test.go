package systest

import (
	"encoding/json"
	"errors"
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

// newcomer logs in with a client that understands open tables.
func (p *venue) newcomer(t *testing.T, cfg client.Config) (player, string) {
	cfg.Addr, cfg.OpenTables = p.state.Address, true
	c, err := client.Dial(p.ctx, cfg)
	must(t, err)
	t.Cleanup(func() { c.Close() })
	return player{Client: c}, fmt.Sprint(uint64(c.Player()))
}

// takeSeat waits for a player's table, and until that lists the player.
func (p *venue) takeSeat(t *testing.T, one player) *client.Table {
	t.Helper()
	id, err := one.WaitMatched(p.ctx)
	must(t, err)
	table, err := one.Attach(p.ctx, id)
	must(t, err)
	isOwn := func(s *wirepb.SeatInfo) bool { return s.Player == uint64(one.Player()) }
	p.awaitEvent(t, table, func(e client.Event) bool {
		seating := e.Event.GetSeating()
		if e.View != nil {
			seating = e.View.Seating
		}
		return slices.ContainsFunc(seating.GetSeats(), isOwn) || slices.ContainsFunc(seating.GetBystanders(), func(b *wirepb.Bystander) bool { return isOwn(b.Info) })
	})
	return table
}

func (p *venue) awaitEvent(t *testing.T, table *client.Table, reached func(client.Event) bool) {
	t.Helper()
	for {
		e, err := table.Receive(p.ctx)
		must(t, err)
		if reached(e) {
			return
		}
	}
}

func freesPlayer(e client.Event) bool { return e.Event.GetReleased() != nil || e.View.GetReleased() }

func refusedWith(t *testing.T, err error, code game.Code, detail string) {
	t.Helper()
	if err == nil || !strings.Contains(fmt.Sprintf("%#v %[1]v", err), detail) || codeOfRefusal(err) != code {
		t.Errorf("got %v, want %v with %q", err, code, detail)
	}
}

func codeOfRefusal(err error) game.Code {
	if r, ok := errors.AsType[operator.Refusal](err); ok {
		return r.Code
	}
	return game.CodeOf(err, wirepb.Code_OK)
}

func TestWaysToAnOpenTable(t *testing.T) {
	t.Parallel()
	queues := filepath.Join(t.TempDir(), "queues.json")
	must(t, os.WriteFile(queues, []byte(`{"queues": [
		{"name": "cash", "open_seats": true, "bots_after": "1ms", "modes": [{"name": "m", "game": "mahjong"}]},
		{"name": "closed", "modes": [{"name": "g", "game": "gomoku"}]}]}`), 0o600))
	p := startVenue(t, cluster.Config{Queues: queues})
	old, oldIDs := p.guests(t, 1)

	t.Run("queue", func(t *testing.T) {
		ann, _ := p.newcomer(t, client.Config{})
		bo, _ := p.newcomer(t, client.Config{})
		p.queue(t, "cash", "", ann)
		first := p.takeSeat(t, ann)
		for range 2 {
			p.queue(t, "cash", "", bo)
			table := p.takeSeat(t, bo)
			if table.ID() != first.ID() {
				t.Fatalf("the queue starts table %v beside %v", table.ID(), first.ID())
			}
			must(t, table.Leave(p.ctx))
		}
		_, err := old[0].Join(p.ctx, &wirepb.JoinRequest{Queue: "cash"})
		refusedWith(t, err, wirepb.Code_VERSION_UNSUPPORTED, "update")
	})

	t.Run("room", func(t *testing.T) {
		ann, _ := p.newcomer(t, client.Config{})
		bo, _ := p.newcomer(t, client.Config{})
		p.room(t, &wirepb.RoomCreateRequest{Play: &wirepb.RoomPlay{Game: "mahjong", OpenSeats: new(true)}}, ann)
		first, link := p.takeSeat(t, ann), &wirepb.RoomEnterRequest{Code: ann.Room().Code}
		old[0].ask(t, p.ctx, link, wirepb.Code_VERSION_UNSUPPORTED)
		bo.ask(t, p.ctx, link, wirepb.Code_OK)
		must(t, p.takeSeat(t, bo).Leave(p.ctx))
		bo.ask(t, p.ctx, &wirepb.RoomSitRequest{}, wirepb.Code_OK)
		table := p.takeSeat(t, bo)
		if table.ID() != first.ID() {
			t.Errorf("the guest is at %v, and the host at %v", table.ID(), first.ID())
		}
		ann.ask(t, p.ctx, &wirepb.RoomKickRequest{Player: uint64(bo.Player())}, wirepb.Code_OK)
		p.awaitEvent(t, table, freesPlayer)
	})

	t.Run("backend", func(t *testing.T) {
		_, err := p.shop.OpenTable(p.ctx, operator.TableOrder{Key: "rated", Game: "gomoku", OpenSeats: new(true), Rated: true})
		refusedWith(t, err, wirepb.Code_RULES_INVALID, "rated")
		made, err := p.shop.OpenTable(p.ctx, operator.TableOrder{Key: "open", Game: "gomoku", OpenSeats: new(true)})
		must(t, err)
		seat := func(key, player string) (bool, error) {
			return p.shop.SeatPlayer(p.ctx, made.Table, operator.Arrival{Key: key, Player: player})
		}
		ann, annID := p.newcomer(t, client.Config{Name: "Annika", Password: "a long enough password", Register: true})
		_, boID := p.newcomer(t, client.Config{})
		_, err = p.rival.SeatPlayer(p.ctx, made.Table, operator.Arrival{Key: "theirs", Player: annID})
		refusedWith(t, err, wirepb.Code_NOT_FOUND, "no table")

		var table *client.Table
		for _, key := range []string{"first stay", "second stay"} {
			if table != nil {
				_, err = p.rival.RemovePlayer(p.ctx, made.Table, annID)
				refusedWith(t, err, wirepb.Code_NOT_FOUND, "no table")
				for _, want := range []bool{true, false} {
					if removed, err := p.shop.RemovePlayer(p.ctx, made.Table, annID); err != nil || removed != want {
						t.Fatalf("removed %v, %v; want %v", removed, err, want)
					}
				}
				p.awaitEvent(t, table, freesPlayer)
			}
			for _, want := range []bool{true, false} {
				if seated, err := seat(key, annID); err != nil || seated != want {
					t.Fatalf("%s: seated %v, %v; want %v", key, seated, err, want)
				}
			}
			eventually(t, "the player is told", func() bool { return ann.Table() == made.Table })
			table = p.takeSeat(t, ann)
		}
		if resumed, _ := p.newcomer(t, client.Config{Token: ann.Token()}); resumed.Table() != made.Table {
			t.Errorf("a new session finds table %v", resumed.Table())
		}
		if read, _ := json.Marshal(p.read(t, made.Table)["waiting"]); !strings.Contains(string(read), annID) {
			t.Errorf("the backend reads that %s wait", read)
		}
		p.wantOwnKeys(t, "open", "first stay", made.Table)
		_, err = seat("first stay", boID)
		refusedWith(t, err, wirepb.Code_NUMBER_REUSED, "different request")

		// A client without support for open tables is not notified of its seat, and gives it up by queueing.
		_, err = seat("old", oldIDs[0])
		must(t, err)
		_, err = seat("third", boID)
		refusedWith(t, err, wirepb.Code_TABLE_FULL, "no free seat")
		p.queue(t, "closed", "", old[0])
		if told := old[0].Table(); told != 0 {
			t.Errorf("the released client knows of table %v", told)
		}
		_, err = seat("third", boID)
		must(t, err)
		eventually(t, "the audit log has the removal", func() bool {
			deeds, _ := p.operator.Audit(p.ctx, 0, 100)
			return slices.ContainsFunc(deeds, func(d operator.Deed) bool { return strings.HasPrefix(d.What, `remove "`+annID) })
		})
	})

	t.Run("maintenance", func(t *testing.T) {
		ann, annID := p.newcomer(t, client.Config{})
		made, err := p.shop.OpenTable(p.ctx, operator.TableOrder{Key: "last", Game: "gomoku", OpenSeats: new(true), Players: []string{annID}})
		must(t, err)
		table := p.takeSeat(t, ann)
		_, err = p.operator.Maintenance(p.ctx, operator.Works{In: new(time.Duration(0))})
		must(t, err)
		p.awaitEvent(t, table, freesPlayer)
		_, err = p.shop.SeatPlayer(p.ctx, made.Table, operator.Arrival{Key: "late", Player: annID})
		refusedWith(t, err, wirepb.Code_MAINTENANCE, "maintenance")
	})
}

// buyInScript is a game that declares open seats, and rejects a player whose buy-in (seat data) is outside the table's limit.
const buyInScript = `
from teahouse_worker import Game, Reject, serve
class Cash(Game):
    name, min_seats, max_seats, open_seats = "cash", 2, 4, True
    def validate(self, table):
        if any(len(p.data or "") not in range(1, table.data or 9) for p in table.players): raise Reject("bad buy-in")
    def setup(self, table): return [p.data for p in table.players]
    def active(self, state, seat): return seat == 0
    def moves(self, state, seat): return [1]
    def move(self, table, state, seat, move): pass
    def view(self, state, seat): return {"buy_ins": state}
    def result(self, state): return None
serve(Cash())
`

func TestSeatDataAtAnOpenTable(t *testing.T) {
	slowOrRace(t)
	t.Parallel()
	script := filepath.Join(scriptExamples(t, "python3"), "cash.py")
	must(t, os.WriteFile(script, []byte(buyInScript), 0o600))
	p := startVenue(t, cluster.Config{Scripts: host.Scripts{Commands: []string{fmt.Sprintf("python3 '%s'", script)}, Workers: 1, Timeout: 30 * time.Second}})
	text := func(n int) json.RawMessage { return fmt.Appendf(nil, "%q", strings.Repeat("x", n)) }
	ann, annID := p.newcomer(t, client.Config{})
	bo, boID := p.newcomer(t, client.Config{})
	made, err := p.shop.OpenTable(p.ctx, operator.TableOrder{Key: "t", Game: "cash", Seats: 3, Data: []byte("5"), Players: []string{annID}, SeatData: []json.RawMessage{text(2)}})
	must(t, err)
	seat := func(data json.RawMessage) error {
		_, err := p.shop.SeatPlayer(p.ctx, made.Table, operator.Arrival{Key: "bo", Player: boID, SeatData: data})
		return err
	}
	refusedWith(t, seat(text(5)), wirepb.Code_RULES_INVALID, "bad buy-in")
	refusedWith(t, seat(text(budget.Setup/3)), wirepb.Code_RULES_INVALID, "the data of one seat")
	must(t, seat(text(4)))
	p.takeSeat(t, ann)
	p.awaitEvent(t, p.takeSeat(t, bo), func(e client.Event) bool { return strings.Contains(fmt.Sprint(e.Event, e.View), `xxxx`) })

	// The game's default queue has open seats too, but a rated table has fixed seats.
	list := new(wirepb.ListReply)
	must(t, ann.Call(p.ctx, "queue.list", 0, &wirepb.ListRequest{}, list))
	if m := list.Queues[len(list.Queues)-1].Modes[0]; !m.OpenSeats || m.Hands != game.MaxRoundHands {
		t.Errorf("the game is listed as %v", m)
	}
	_, err = p.shop.OpenTable(p.ctx, operator.TableOrder{Key: "rated", Game: "cash", Rated: true})
	refusedWith(t, err, wirepb.Code_BAD_REQUEST, "0 players are listed")
}

func TestAbortAndRematch(t *testing.T) {
	t.Parallel()
	p := startVenue(t, cluster.Config{})
	offers := make(chan *wirepb.RematchOffered, 1)
	ann, annID := p.newcomer(t, client.Config{})
	bo, boID := p.newcomer(t, client.Config{Hooks: client.Hooks{Noticed: func(n *wirepb.Notice) {
		if m := n.GetRematchOffered(); m != nil {
			offers <- m
		}
	}}})
	// abort plays a round that Ann aborts, and returns it with the player who was to begin.
	abort := func() (id game.TableID, begins uint64) {
		t.Helper()
		tables, opened := p.sit(t, ann, bo)
		p.awaitEvent(t, tables[0], func(e client.Event) bool {
			begins = opened.Seats[e.Event.GetHandStarted().GetDealer()].Player
			return e.Event.GetHandStarted() != nil
		})
		must(t, tables[0].Abort(p.ctx))
		for _, table := range tables {
			p.awaitEvent(t, table, freesPlayer)
			must(t, table.Leave(p.ctx))
		}
		return tables[0].ID(), begins
	}

	_, err := p.shop.OpenTable(p.ctx, operator.TableOrder{Key: "k", Game: "gomoku", Players: []string{annID, boID}, Aborts: new(true)})
	must(t, err)
	abort()
	var id game.TableID
	var first uint64
	for range 3 {
		p.queue(t, "standard", "gomoku", ann, bo)
		id, first = abort()
	}
	_, err = ann.Join(p.ctx, &wirepb.JoinRequest{Queue: "standard", Mode: "gomoku"})
	refusedWith(t, err, wirepb.Code_BARRED, "")

	p.room(t, &wirepb.RoomRematchRequest{Table: uint64(id)}, ann, bo)
	if _, second := abort(); second != first {
		t.Error("the abort has passed the first move on")
	}
	if m := <-offers; m.Table != uint64(id) || m.By.Player != uint64(ann.Player()) {
		t.Errorf("the offer is %v", m)
	}
}

// wantOwnKeys has other backends use the keys with which the shop has created a table and seated a player.
func (p *venue) wantOwnKeys(t *testing.T, creating, seating string, shops game.TableID) {
	tokens := cluster.Keys(p.state.Data).Operators()
	must(t, os.WriteFile(tokens, []byte(contents(tokens)+"site AAAABBBBCCCCDDDD3\nleague AAAABBBBCCCCDDDD4\nshop AAAABBBBCCCCDDDD5 scope=tables\n"), 0o600))
	order, backend := operator.TableOrder{Key: creating, Game: "gomoku", OpenSeats: new(true)}, p.rival
	for _, backend.Token = range []string{p.rival.Token, "AAAABBBBCCCCDDDD3", "AAAABBBBCCCCDDDD4"} {
		made, err := backend.OpenTable(p.ctx, order)
		if err != nil || !made.Created {
			t.Fatalf("another backend with the same key gets %+v, %v", made, err)
		}
		_, id := p.newcomer(t, client.Config{})
		if seated, err := backend.SeatPlayer(p.ctx, made.Table, operator.Arrival{Key: seating, Player: id}); err != nil || !seated {
			t.Fatalf("another backend with the same key seats a player: %v, %v", seated, err)
		}
		must(t, backend.CancelTable(p.ctx, made.Table, ""))
	}
	backend.Token = "AAAABBBBCCCCDDDD5"
	if again, err := backend.OpenTable(p.ctx, order); err != nil || again.Table != shops {
		t.Errorf("the shop's new token gets %+v, %v", again, err)
	}
}
