package state

import (
	"bytes"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"pgregory.net/rapid"

	"teahouse/node/coordinator/coordpb"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/token"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

const (
	today = 1_800_000_000_000 // Unix ms
	dayMs = 24 * 3600 * 1000
)

func matchQueues() []Queue { return WithCorrespondence(Settings{}.WithDefaults().Queues) }

func newMatchWorld(t testing.TB, edit func(*coordpb.Settings)) *world {
	return newWorld(t, func(s *coordpb.Settings) {
		if s.Queues = QueueMessages(matchQueues(), newest); edit != nil {
			edit(s)
		}
	})
}

func matchJoin(p Result, key uint64) *coordpb.Command {
	return &coordpb.Command{Body: &coordpb.Command_MatchJoin{MatchJoin: &coordpb.MatchJoin{
		Player: uint64(p.Player), Epoch: p.Epoch, Key: key, Queue: "correspondence", UnixMs: today,
	}}}
}

func matchCancel(p Result, ticket uint64) *coordpb.Command {
	return &coordpb.Command{Body: &coordpb.Command_MatchCancel{MatchCancel: &coordpb.MatchCancel{Player: uint64(p.Player), Epoch: p.Epoch, Ticket: ticket}}}
}

func matchTicketsAt(unixMs uint64) *coordpb.Command {
	return &coordpb.Command{Body: &coordpb.Command_MatchTickets{MatchTickets: &coordpb.MatchTickets{Seed: make([]byte, SeedLen), UnixMs: unixMs}}}
}

func overDays(seats uint32, bots bool) *coordpb.RoomPlay {
	play := playing(seats, bots)
	play.Timers = &linkpb.Timers{Correspondence: true}
	return play
}

func matchOrder(key string, seats ...game.PlayerID) *coordpb.Command {
	c := order(key, seats...)
	play := c.GetOpen().Play
	play.Timers, play.Order.Key, play.Order.KeyText, play.Order.Owner = &linkpb.Timers{Correspondence: true}, KeyHash(key), key, "studio"
	return c
}

func accepting(what func(*coordpb.RoomAct)) func(*coordpb.RoomAct) {
	return func(a *coordpb.RoomAct) { what(a); a.Correspondence, a.UnixMs = true, today }
}

func revoking(p Result, r *coordpb.Revoke) *coordpb.Command {
	r.Player, r.LastsMs = uint64(p.Player), dayMs
	return &coordpb.Command{Body: &coordpb.Command_Revoke{Revoke: r}}
}

func guestAt(origin uint64) *coordpb.Command {
	c := guest("")
	c.GetGuest().Place.Origin = origin
	return c
}

// expect applies a command, and continues from a snapshot.
func (w *world) expect(c *coordpb.Command, want game.Code) *Effects {
	w.t.Helper()
	e := w.do(0, c)
	if got := e.Results[0].Code; got != want {
		w.t.Fatalf("%v: got %v, want %v", c, got, want)
	}
	restored, err := Restore(w.bytes())
	if err != nil || !bytes.Equal(restored.bytes(), w.bytes()) {
		w.t.Fatalf("%v: the snapshot differs after a restore: %v", c, err)
	}
	w.State = restored
	return e
}

// confirm confirms the only table that is being made.
func (w *world) confirm() (*linkpb.CreateTable, *Effects) {
	w.t.Helper()
	all := w.unconfirmed()
	if len(all) != 1 {
		w.t.Fatalf("%d tables are being made", len(all))
	}
	return all[0].Create, w.expect(created(all[0].ID(), false), wirepb.Code_OK)
}

func (w *world) ordered(key string, seats ...game.PlayerID) game.TableID {
	w.t.Helper()
	w.expect(matchOrder(key, seats...), wirepb.Code_OK)
	create, _ := w.confirm()
	return game.TableID(create.Table)
}

func (w *world) holds(p Result, matches, tickets int) {
	w.t.Helper()
	if got := w.PlayerMatches(p.Player, today); len(got.Matches) != matches || len(got.Tickets) != tickets {
		w.t.Fatalf("the player has %v, want %d matches and %d tickets", got, matches, tickets)
	}
}

func TestMatchFromQueue(t *testing.T) {
	w := newMatchWorld(t, nil)
	a, b := w.one(guest("")), w.one(guest(""))
	w.expect(join(a, 1, "correspondence"), wirepb.Code_QUEUE_UNKNOWN)
	w.expect(roomAct(a, 2, create(&coordpb.RoomPlay{Queue: "correspondence"})), wirepb.Code_QUEUE_UNKNOWN)
	live := matchJoin(a, 1)
	live.GetMatchJoin().Queue = "standard"
	w.expect(live, wirepb.Code_QUEUE_UNKNOWN)

	ticket := w.expect(matchJoin(a, 1), wirepb.Code_OK).Results[0].Ticket
	if got := w.expect(matchJoin(a, 2), wirepb.Code_ALREADY_QUEUED).Results[0].Ticket; got != ticket {
		t.Errorf("a second join names ticket %d, want %d", got, ticket)
	}
	if agenda := w.Agenda(); agenda.Timed || agenda.Waiting {
		t.Errorf("a correspondence ticket keeps the leader awake: %+v", agenda)
	}
	if due, next := w.TicketsDue(w.now, today); due || next != today+14*dayMs {
		t.Errorf("due %v, next after %d ms", due, next-today)
	}
	w.expect(join(a, 3, "bench"), wirepb.Code_OK)
	w.expect(matchJoin(b, 1), wirepb.Code_OK)
	w.expect(matchTicketsAt(today), wirepb.Code_OK)
	w.holds(a, 0, 1)
	w.expect(matchCancel(a, ticket), wirepb.Code_NO_TICKET)
	table, e := w.confirm()
	if !table.Timers.GetCorrespondence() || table.Stake != 1 || table.Unrated || table.Game != "gomoku" {
		t.Errorf("the table is %v", table)
	}
	if len(e.notices) != 0 || len(e.matchNews) != 2 || e.matchNews[0].news.GetMatchChanged().Ticket != ticket || e.matchNews[0].news.GetMatchChanged().Id != table.Table {
		t.Errorf("notices: %v and %v", e.notices, e.matchNews)
	}
	if a = w.one(resume(a.Player)); a.Table != 0 || w.Who(a.Player).Table != 0 || w.Maintenance().Playing != 0 || w.Counts().Tables != 0 {
		t.Errorf("the match counts as a live table: %+v, %+v", a, w.Counts())
	}
	if got := w.expect(matchJoin(a, 1), wirepb.Code_OK).Results[0].Ticket; got != ticket {
		t.Errorf("a retry in a new session gets ticket %d, want %d", got, ticket)
	}
	w.holds(a, 1, 0)
	o := w.Overview(nil, time.Time{}, 0)
	o.Count()
	list := o.Reply()
	if q := list.Correspondence; len(q) != 1 || q[0].TurnMs != 3*dayMs || q[0].Modes[0].Playing != 2 || len(list.Queues) != 4 {
		t.Errorf("the list is %v", list)
	}
	w.expect(ended(game.TableID(table.Table), a.Player), wirepb.Code_OK)
	w.holds(a, 0, 0)
	w.holds(b, 1, 0)
}

func TestMatchTicketsEnd(t *testing.T) {
	live := QueueMessages(matchQueues(), newest)
	live[len(live)-1].Timers = nil
	for want, command := range map[game.Code]*coordpb.Command{
		wirepb.Code_WAS_AWAY:     matchTicketsAt(today + 14*dayMs),
		wirepb.Code_QUEUE_CLOSED: {Body: &coordpb.Command_Queues{Queues: &coordpb.Queues{Queues: live}}},
	} {
		w := newMatchWorld(t, nil)
		a := w.one(guest(""))
		w.expect(matchJoin(a, 1), wirepb.Code_OK)
		w.expect(matchTicketsAt(today+14*dayMs-1), wirepb.Code_OK)
		w.holds(a, 0, 1)
		if news := w.expect(command, wirepb.Code_OK).matchNews; len(news) != 1 || news[0].news.GetMatchChanged().Code != want || news[0].news.GetMatchChanged().Kind != wirepb.MatchChanged_UNQUEUED {
			t.Errorf("got %v, want %v", news, want)
		}
		w.holds(a, 0, 0)
	}
}

// A refusal returns tickets to a queue in which their players may be waiting again.
func TestNoMatchAgainstOneself(t *testing.T) {
	w := newMatchWorld(t, nil)
	a, b := w.one(guest("")), w.one(guest(""))
	first := w.do(0, matchJoin(a, 1), matchJoin(b, 1), matchTicketsAt(today), matchJoin(a, 2)).Results[1].Ticket
	refused := w.unconfirmed()[0].ID()
	w.expect(created(refused, true), wirepb.Code_OK)
	if w.capacity.LiveLoad(refused.Shard(), w.now).Refuses {
		t.Error("a shard that refused a match gets no live tables")
	}
	w.expect(matchCancel(b, first), wirepb.Code_OK)
	w.expect(matchTicketsAt(today+dayMs), wirepb.Code_OK)
	if len(w.unconfirmed()) != 0 {
		t.Fatal("a player was matched with itself")
	}
	w.holds(a, 0, 2)
}

func TestMatchFromRoom(t *testing.T) {
	p := newPeople(t, 2)
	p.expect(order("live", p.all[1].Player, 0), wirepb.Code_OK)
	p.confirm()
	p.ask(0, create(overDays(3, true)), wirepb.Code_OK)
	p.ask(1, enter(p.room(0).Code()), wirepb.Code_OK)
	p.ask(1, func(a *coordpb.RoomAct) { a.What = &coordpb.RoomAct_Seat{Seat: &coordpb.SeatChoice{Seat: 3}} }, wirepb.Code_OK)
	if shown := p.Room(p.all[0].Player).Play; !shown.Correspondence || shown.GetTurnMs() != 3*dayMs {
		t.Errorf("the room shows %v", shown)
	}
	p.ask(1, ready(p.room(0).PlayRevision()), wirepb.Code_BAD_REQUEST)
	p.ask(0, accepting(start), wirepb.Code_ROOM_UNREADY)
	p.ask(1, accepting(ready(p.room(0).PlayRevision())), wirepb.Code_OK)
	p.one(&coordpb.Command{Body: &coordpb.Command_Presence{Presence: &coordpb.Presence{Away: []*coordpb.Holder{{Player: uint64(p.all[1].Player), Epoch: p.all[1].Epoch}}}}})
	p.ask(0, start, wirepb.Code_BAD_REQUEST)
	p.ask(0, accepting(start), wirepb.Code_OK)
	p.ask(0, accepting(start), wirepb.Code_NO_ROOM)
	p.expect(join(p.all[0], 99, "bench"), wirepb.Code_OK)
	p.expect(matchTicketsAt(today), wirepb.Code_OK)
	table, e := p.confirm()
	if p.rooms.Len() != 0 || len(table.Seats) != 3 || table.Seats[2].Player != uint64(p.all[1].Player) || !table.Unrated || len(e.matchNews) != 2 {
		t.Errorf("%d rooms, notices %v, table %v", p.rooms.Len(), e.matchNews, table)
	}
}

func TestMatchFromBackend(t *testing.T) {
	w := newMatchWorld(t, func(s *coordpb.Settings) { s.MaxAbsenceS = 60 })
	gone := w.one(guest("Ann"))
	a := w.do(61_000, guest("")).Results[0]
	w.expect(matchOrder("k", gone.Player, a.Player), wirepb.Code_NOT_FOUND)
	named := matchOrder("k", gone.Player, a.Player)
	named.GetOpen().Play.Order.Names = []string{"Ann", ""}
	w.expect(named, wirepb.Code_OK)
	w.expect(named, wirepb.Code_ALREADY_DECIDED)
	table, _ := w.confirm()
	id := game.TableID(table.Table)
	if table.Seats[0].Name != "Ann" || table.Owner != "studio" || table.Key != "k" {
		t.Errorf("the table is %v", table)
	}
	w.expect(binding(gone), wirepb.Code_SESSION_FORGOTTEN)

	w.do(40*dayMs, guest(""), order("expires receipts", 0))
	w.holds(gone, 1, 0)
	if owner, running := w.Owner(id); owner != "studio" || !running || !w.MayReturn(a.Player, a.Epoch) || w.MayReturn(a.Player, a.Epoch+1) {
		t.Errorf("after 40 days: owner %q, running %v, or the guest's login is wrong", owner, running)
	}
	w.expect(named, wirepb.Code_ALREADY_DECIDED)
	w.expect(ended(id, gone.Player, a.Player), wirepb.Code_OK)
	w.expect(named, wirepb.Code_ALREADY_DECIDED)
	if owner, running := w.Owner(id); owner != "studio" || running || w.MayReturn(a.Player, a.Epoch) {
		t.Errorf("after the end: owner %q, running %v, or the guest may still return", owner, running)
	}
}

func TestMatchLimits(t *testing.T) {
	t.Run("player", func(t *testing.T) {
		w := newMatchWorld(t, func(s *coordpb.Settings) { s.MaxTables, s.SlackPercent = 1, 0 })
		a := w.one(guest(""))
		for i := range game.MaxMatches - 1 {
			w.ordered(fmt.Sprint(i), a.Player, 0)
		}
		w.expect(matchJoin(a, 1), wirepb.Code_OK)
		w.expect(matchOrder("more", a.Player, 0), wirepb.Code_MATCHES_FULL)
		w.expect(roomAct(a, 1, create(overDays(2, true))), wirepb.Code_OK)
		w.expect(roomAct(a, 2, accepting(start)), wirepb.Code_MATCHES_FULL)
		for _, sh := range w.topology.Shards() {
			l := w.capacity.LiveLoad(sh.ID(), w.now)
			if n := w.matches.OnShard(sh.ID()); l.Tables != 0 || n < 1 || n > 6 {
				t.Errorf("shard %d has %d of 31 matches, and a live load of %d", l.Shard, n, l.Tables)
			}
		}
		w.expect(order("live", a.Player, 0), wirepb.Code_OK)
	})
	t.Run("address", func(t *testing.T) {
		w := newMatchWorld(t, func(s *coordpb.Settings) { s.MaxOriginMatches, s.MaxOriginBusy = 2, 1 })
		a, b, c := w.one(guestAt(5)), w.one(guestAt(5)), w.one(guestAt(5))
		w.do(0, matchJoin(a, 1), matchJoin(b, 1), matchTicketsAt(today), resume(b.Player))
		table, _ := w.confirm()
		w.expect(matchJoin(c, 1), wirepb.Code_MATCHES_ADDRESS_FULL)
		w.expect(matchJoin(w.one(guestAt(6)), 1), wirepb.Code_OK)
		w.expect(join(c, 1, "bench"), wirepb.Code_OK)
		w.expect(ended(game.TableID(table.Table), b.Player), wirepb.Code_OK)
		w.expect(matchJoin(c, 1), wirepb.Code_OK)
	})
	t.Run("bytes", func(t *testing.T) {
		w := newMatchWorld(t, nil)
		a := w.one(guest(""))
		for i := range w.topology.Shards() {
			w.expect(matchOrder(fmt.Sprint(i), a.Player, 0), wirepb.Code_OK)
			table := w.Outbox(w.Outboxes()[0])[0].Table
			w.expect(&coordpb.Command{Body: &coordpb.Command_Created{Created: &coordpb.Created{Table: table, Refused: true, Full: true}}}, wirepb.Code_OK)
		}
		w.expect(matchOrder("more", a.Player, 0), wirepb.Code_MATCHES_CLUSTER_FULL)
		w.expect(matchJoin(a, 1), wirepb.Code_MATCHES_CLUSTER_FULL)
		w.expect(order("live", a.Player, 0), wirepb.Code_OK)
		w.do(w.config.Settings().PassOverMs)
		w.expect(matchOrder("more", a.Player, 0), wirepb.Code_OK)
	})
	for name, edit := range map[string]func(*coordpb.Settings){
		"cluster": func(s *coordpb.Settings) { s.MaxMatches = 6 },
		"shards":  func(s *coordpb.Settings) { s.MaxShardMatches = 1 },
	} {
		t.Run(name, func(t *testing.T) {
			w := newMatchWorld(t, edit)
			a := w.one(guest(""))
			var last game.TableID
			for i := range 6 {
				last = w.ordered(fmt.Sprint(i), a.Player, 0)
			}
			w.expect(matchOrder("more", a.Player, 0), wirepb.Code_MATCHES_CLUSTER_FULL)
			w.expect(matchJoin(a, 1), wirepb.Code_MATCHES_CLUSTER_FULL)
			w.expect(ended(last, a.Player), wirepb.Code_OK)
			w.expect(matchJoin(a, 1), wirepb.Code_OK)
		})
	}
}

// Below LevelPolicy a revocation leaves no mark on the player, and its own record expires.
func TestMatchDoesNotReviveARevokedLogin(t *testing.T) {
	w := newWorldAt(t, LevelPolicy-1, nil)
	out, other := w.one(guest("")), w.one(guest(""))
	w.expect(revoking(out, &coordpb.Revoke{Family: out.Epoch}), wirepb.Code_OK)
	for _, n := range []string{"node-1", "node-2", "node-3"} {
		w.one(reports(n, n+".disk", able()))
	}
	w.expect(raise(LevelPolicy), wirepb.Code_OK)
	w.ordered("k", out.Player, other.Player)
	w.do(40 * dayMs)
	if w.MayReturn(out.Player, out.Epoch) || !w.MayReturn(other.Player, other.Epoch) {
		t.Error("the revoked login may return, or the other may not")
	}
}

func TestWhatResignsMatches(t *testing.T) {
	for name, c := range map[string]struct {
		command func(Result) *coordpb.Command
		resigns bool
	}{
		"ban": {func(p Result) *coordpb.Command { return revoking(p, &coordpb.Revoke{BanEndsUnixMs: token.Indefinite}) }, true},
		"deletion": {func(p Result) *coordpb.Command {
			return &coordpb.Command{Body: &coordpb.Command_Rename{Rename: &coordpb.Rename{Player: uint64(p.Player), Name: "deleted", Resign: true}}}
		}, true},
		"a guest's logout":         {func(p Result) *coordpb.Command { return revoking(p, &coordpb.Revoke{Family: p.Epoch, Guest: true}) }, true},
		"an earlier guest login's": {func(p Result) *coordpb.Command { return revoking(p, &coordpb.Revoke{Family: p.Epoch - 1, Guest: true}) }, false},
		"an account's logout":      {func(p Result) *coordpb.Command { return revoking(p, &coordpb.Revoke{Family: p.Epoch}) }, false},
		"kick":                     {func(p Result) *coordpb.Command { return revoking(p, &coordpb.Revoke{}) }, false},
	} {
		t.Run(name, func(t *testing.T) {
			w := newMatchWorld(t, nil)
			b, a := w.one(guest("")), w.one(guest(""))
			open := w.ordered("open", a.Player, b.Player)
			w.do(0, matchOrder("starting", a.Player, b.Player), matchJoin(a, 1))
			w.expect(c.command(a), wirepb.Code_OK)
			if !c.resigns {
				if w.holds(a, 1, 1); len(w.Forfeits()) != 0 || w.MayReturn(a.Player, a.Epoch) != strings.HasPrefix(name, "an earlier") {
					t.Errorf("forfeits %v, or a revoked login may return", w.Forfeits())
				}
				return
			}
			if w.holds(a, 1, 0); !slices.Equal(w.Forfeits(), []Forfeit{{Table: open, Player: a.Player}}) {
				t.Errorf("forfeits %v", w.Forfeits())
			}
			late, _ := w.confirm()
			w.expect(ended(open, a.Player), wirepb.Code_OK)
			if !slices.Equal(w.Forfeits(), []Forfeit{{Table: game.TableID(late.Table), Player: a.Player}}) {
				t.Errorf("forfeits %v", w.Forfeits())
			}
		})
	}
}

func TestMatchesAndOperators(t *testing.T) {
	w := newMatchWorld(t, nil)
	a, b, c := w.one(guest("")), w.one(guest("")), w.one(guest(""))
	id := w.ordered("k", a.Player, b.Player)
	maintenance := func(from int64) *coordpb.Command {
		return &coordpb.Command{Body: &coordpb.Command_Maintenance{Maintenance: &coordpb.Maintenance{FromUnixMs: from, Begun: from != 0}}}
	}
	w.do(0, matchJoin(a, 1), matchJoin(b, 1), maintenance(today), matchTicketsAt(today+repeatAfterMs))
	w.expect(matchJoin(c, 1), wirepb.Code_MAINTENANCE)
	w.holds(a, 1, 1)
	if due, _ := w.TicketsDue(w.now, today+repeatAfterMs); due || len(w.unconfirmed()) != 0 {
		t.Error("tickets are matched during maintenance")
	}
	w.one(maintenance(0))
	if due, _ := w.TicketsDue(w.now, today+repeatAfterMs); !due {
		t.Error("tickets are not matched after maintenance")
	}

	step := func(a *coordpb.Arrange) *coordpb.Command {
		a.Members = w.topology.Members().Number
		return &coordpb.Command{Body: &coordpb.Command_Arrange{Arrange: a}}
	}
	w.expect(step(&coordpb.Arrange{Retire: uint32(id.Shard())}), wirepb.Code_OK)
	if planned := w.Planned().Shards[id.Shard()-1]; planned.Tables != 1 || planned.Matches != 1 {
		t.Errorf("the planner sees %+v", planned)
	}
	w.expect(step(&coordpb.Arrange{Close: uint32(id.Shard())}), wirepb.Code_BAD_REQUEST)
	w.expect(ended(id, a.Player, b.Player), wirepb.Code_OK)
	w.expect(step(&coordpb.Arrange{Close: uint32(id.Shard())}), wirepb.Code_OK)
}

func TestCorrespondenceQueueFile(t *testing.T) {
	read := func(keys string) ([]Queue, error) {
		return ReadQueues([]byte(`{"queues": [{"name": "q", "modes": [{"name": "m", "game": "mahjong"}], `+keys+`}]}`), completed)
	}
	queues, err := read(`"correspondence": true, "turn_limit": "14d", "reserve": "2w"`)
	if err != nil {
		t.Fatal(err)
	}
	file, _ := QueuesFile(QueueMessages(queues, LevelPolicy))
	again, err := ReadQueues(file, completed)
	if err != nil || !again[0].Timers.Correspondence || again[0].Timers.TurnLimit != game.MaxCorrespondenceTurn || *again[0].Timers.Reserve != game.MaxCorrespondenceTurn {
		t.Errorf("%s reads as %+v, %v", file, again, err)
	}
	if len(QueueMessages(queues, LevelPolicy-1)) != 0 {
		t.Error("the queue is offered below its level")
	}
	if _, err := read(`"turn_limit": "2d"`); err == nil {
		t.Error("a live queue has a turn of 2 days")
	}
	for _, keys := range []string{
		`"turn_limit": "15d"`, `"turn_limit": "0s"`, `"increment": "50d"`, `"stakes": [1, 5]`, `"untimed": true`, `"alone": true`, `"auto_play": true`,
		`"auto_play_after": 1`, `"auto_play_delay": "1s"`, `"deserted_after": "1m"`, `"abandon_after": 1, "abandon_wait": "1m"`,
	} {
		if _, err := read(`"correspondence": true, ` + keys); err == nil || !strings.Contains(err.Error(), "queues[0]."+strings.Split(keys, `"`)[1]) {
			t.Errorf("%s: %v", keys, err)
		}
	}
}

// Whatever happens, the derived indexes equal those that a snapshot gives, and a restored replica continues alike.
func TestMatchesKeepTheirBooks(t *testing.T) {
	rapid.Check(t, func(rt *rapid.T) {
		w := newMatchWorld(t, func(s *coordpb.Settings) {
			s.MaxIdle, s.MaxOriginIdle, s.MaxMatches, s.MaxShardMatches, s.MaxOriginMatches = 4, 2, 8, 2, 6
			s.Queues = s.Queues[len(s.Queues)-2:] // fewer to copy at each step
		})
		w.t = rt
		players, seen := []Result{w.one(guestAt(1)), w.one(guestAt(2))}, make(map[uint64]uint64)
		twin, err := Restore(w.bytes())
		if err != nil {
			rt.Fatal(err)
		}
		for n := range uint64(40) {
			i := rapid.IntRange(0, len(players)-1).Draw(rt, "player")
			p, other := players[i], rapid.SampledFrom(players).Draw(rt, "other")
			table := rapid.SampledFrom(append(w.matchTables(), 1)).Draw(rt, "table")
			permanent := created(table, true)
			permanent.GetCreated().Permanent = true
			commands := rapid.SampledFrom([][]*coordpb.Command{
				{guestAt(n % 3)}, {resume(p.Player)}, {matchJoin(p, n%7)}, {matchJoin(p, n), matchJoin(other, n), matchTicketsAt(today)},
				{matchCancel(p, w.lastID)}, {matchTicketsAt(today + n*dayMs/3)}, {matchOrder(fmt.Sprint(n%9), p.Player, other.Player, 0)},
				{roomAct(p, 2*n+1, create(overDays(2, true))), roomAct(p, 2*n+2, accepting(start))}, {join(p, 2*n+1, "bench")},
				{created(table, false)}, {created(table, true)}, {permanent}, {ended(table, p.Player)}, {w.Ending(table)},
				{revoking(p, &coordpb.Revoke{Family: p.Epoch, Guest: true})}, nil,
			}).Draw(rt, "commands")
			if commands == nil {
				spec := &linkpb.CreateTable{Restores: uint64(w.MatchOf(table)) + n%2, Key: fmt.Sprint(n % 9), Owner: "studio", Seats: []*linkpb.Seat{{Player: uint64(p.Player), Name: "Ann"}}}
				for _, step := range [][]*coordpb.RestoreMatch{
					{{Match: spec.Restores, LostTable: uint64(table)}}, {{Match: spec.Restores}}, {{Match: spec.Restores, Finished: true}},
					{{Match: spec.Restores, LostTable: uint64(table)}, {Match: spec.Restores, Spec: spec, Gone: []uint64{uint64(other.Player)}}},
					{{Match: spec.Restores, Spec: spec}},
				}[rapid.IntRange(0, 4).Draw(rt, "restore")] {
					commands = append(commands, &coordpb.Command{Body: &coordpb.Command_Restore{Restore: step}})
				}
			}
			e := w.do(700, commands...)
			twin.Apply(w.log[len(w.log)-1])
			if len(commands) == 1 && e.Results[0].Epoch != 0 {
				players = append(slices.DeleteFunc(players, func(o Result) bool { return o.Player == e.Results[0].Player }), e.Results[0])
			}
			for _, told := range e.matchNews {
				if m := told.news.GetMatchChanged(); m.Ticket != 0 && m.Id != 0 {
					if seen[m.Ticket] != 0 {
						rt.Fatalf("ticket %d has matched twice", m.Ticket)
					}
					seen[m.Ticket] = m.Id
				}
			}
			image := w.bytes()
			if !bytes.Equal(twin.bytes(), image) {
				rt.Fatal("the restored replica has diverged")
			}
			if twin, err = Restore(image); err != nil || twin.books() != w.books() {
				rt.Fatalf("%v\nlive:     %s\nrestored: %s", err, w.books(), twin.books())
			}
		}
	})
}

// books prints the indexes and counts that are derived from matches and their tickets.
func (s *State) books() string {
	if s == nil {
		return ""
	}
	text := indexes(s.matches, s.matchTickets, s.players) + fmt.Sprint(s.Counts())
	for _, sh := range s.topology.Shards() {
		text += fmt.Sprint(" ", s.outboxes.Of(sh.ID()).Counts())
	}
	for id, p := range s.allPlayers {
		text += fmt.Sprint(id, p.Matches, p.MatchTickets)
	}
	return text
}
