package state

import (
	"bytes"
	"math/rand/v2"
	"slices"
	"testing"
	"time"

	"pgregory.net/rapid"

	"teahouse/node/coordinator/coordpb"
	"teahouse/pkg/cluster/ring"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

func TestMatchBecomesTableWhenItsShardConfirms(t *testing.T) {
	w := newWorld(t, nil)
	players := w.queued(5, "bench")
	e := w.do(10, matchWith(1))
	items := w.unconfirmed()
	if len(items) != 1 || len(e.Outbox) != 1 || w.live.Waiting() != 1 {
		t.Fatalf("%d tables, %v touched, %d waiting", len(items), e.Outbox, w.live.Waiting())
	}
	item := items[0]
	table := item.ID()
	c := item.Create
	if table.Seq() == 0 || table.Shard() != e.Outbox[0] || len(c.Secret) != 32 || len(c.Seats) != 4 || c.Dealer > 3 ||
		c.Game != "mahjong" || c.Hands != 1 || c.Stake != 1 || c.Queue != "bench" || string(c.Rules) != `{"min_claim_ms":0}` {
		t.Errorf("creation: %v", c)
	}
	for _, p := range players[:4] {
		if r := w.one(binding(p)); r.Ticket != p.Ticket || r.Table != 0 {
			t.Errorf("binding before the confirmation: %+v", r)
		}
		if r := w.one(cancel(p, 2, p.Ticket)); r.Code != wirepb.Code_AT_TABLE || r.Table != table {
			t.Errorf("cancel of a matched ticket: %+v", r)
		}
	}
	w.one(resume(players[0].Player)) // the notice goes to the newest session
	e = w.do(0, created(table, false))
	if len(e.notices) != 4 {
		t.Fatalf("%d notices", len(e.notices))
	}
	for i, n := range e.notices {
		if n.table != table || n.ticket != players[i].Ticket || (n.gateway == "gw-2") != (i == 0) {
			t.Errorf("notice %+v", n)
		}
	}
	if r := w.one(binding(players[1])); r.Ticket != 0 || r.Table != table {
		t.Errorf("binding after the confirmation: %+v", r)
	}
	if r := w.one(join(players[1], 3, "bench")); r.Code != wirepb.Code_AT_TABLE || r.Table != table {
		t.Errorf("join at a table: %+v", r)
	}
	if r := w.one(binding(players[4])); r.Ticket != players[4].Ticket {
		t.Errorf("who was left over: %+v", r)
	}
	before := w.bytes()
	if e := w.do(0, created(table, false), created(table, true), created(table+1, true)); len(e.notices) != 0 || !bytes.Equal(before, w.bytes()) {
		t.Error("a repeated or unknown confirmation changed something")
	}
}

func TestRefusedTicketsKeepTheirPlaces(t *testing.T) {
	w := newWorld(t, nil)
	first := w.queued(4, "bench")
	w.do(0, matchWith(1))
	late := w.queued(3, "bench")
	table := w.unconfirmed()[0].ID()
	w.do(0, created(table, true))
	if w.live.Waiting() != 7 || len(w.unconfirmed()) != 0 {
		t.Fatalf("%d waiting, %d unconfirmed", w.live.Waiting(), len(w.unconfirmed()))
	}
	for _, key := range w.live.Keys() {
		for i, tk := range w.live.Queue(key) {
			if tk.ID != uint64(i+1) {
				t.Errorf("ticket %d at place %d", tk.ID, i+1)
			}
		}
	}
	w.do(0, matchWith(2))
	item := w.unconfirmed()[0]
	for i, tk := range item.Tickets {
		if tk.Players[0] != first[i].Player {
			t.Errorf("seat %d went to player %d before player %d", i, tk.Players[0], first[i].Player)
		}
	}
	if item.ID().Shard() == table.Shard() {
		t.Error("the shard that refused got the next table")
	}
	if r := w.one(cancel(late[0], 2, late[0].Ticket)); r.Code != wirepb.Code_OK {
		t.Errorf("cancel: %v", r.Code)
	}
}

func TestPermanentRefusalEndsTheTickets(t *testing.T) {
	w := newWorld(t, nil)
	players := w.queued(4, "bench")
	w.do(0, matchWith(1))
	table := w.unconfirmed()[0].ID()
	refusal := created(table, true)
	refusal.GetCreated().Permanent = true
	w.do(0, refusal)
	if w.live.Waiting() != 0 || w.live.Len() != 0 || w.outboxes.Of(table.Shard()).Pauses().Live != 0 {
		t.Errorf("%d waiting, %d tickets, the shard is passed over until %d", w.live.Waiting(), w.live.Len(), w.outboxes.Of(table.Shard()).Pauses().Live)
	}
	for _, p := range players {
		if got := lostBy(w.players.Get(p.Player)); got != (lost{ticket: p.Ticket, code: wirepb.Code_QUEUE_CLOSED}) {
			t.Errorf("player %d: %+v", p.Player, got)
		}
	}
}

func TestCancelledTicketNeverMatches(t *testing.T) {
	w := newWorld(t, nil)
	p := w.queued(4, "bench")
	e := w.do(0, cancel(p[2], 2, p[2].Ticket), matchWith(1))
	if e.Results[0].Code != wirepb.Code_OK || len(w.unconfirmed()) != 0 {
		t.Fatalf("cancel %v, then %d tables", e.Results[0].Code, len(w.unconfirmed()))
	}
	e = w.do(0, join(p[2], 3, "bench"), matchWith(2), cancel(p[2], 4, 5))
	if len(w.unconfirmed()) != 1 || e.Results[2].Code != wirepb.Code_AT_TABLE {
		t.Errorf("match before cancel: %+v", e.Results[2])
	}
}

func TestEndedFreesPlayersOnce(t *testing.T) {
	w := newWorld(t, nil)
	p := w.queued(4, "bench")
	w.do(0, matchWith(1))
	table := w.unconfirmed()[0].ID()
	w.do(0, created(table, false))
	ids := []game.PlayerID{p[0].Player, p[1].Player, p[2].Player, p[3].Player}
	w.do(0, ended(table+1, ids...), ended(game.MakeTableID(99, 1), ids...))
	if r := w.one(binding(p[0])); r.Table != table {
		t.Fatalf("another table's end freed the player: %+v", r)
	}
	w.do(0, ended(table, ids[:2]...), ended(table, ids[0], 999))
	if r := w.one(binding(p[3])); r.Table != table {
		t.Fatalf("a player who was not named is free: %+v", r)
	}
	w.do(0, ended(table, ids...))
	before := w.bytes()
	if c := w.Counts(); c.Tables != 0 || c.Idle != 4 || w.tables.OnShard(table.Shard()) != 0 {
		t.Errorf("counts: %+v", c)
	}
	if w.do(0, ended(table, ids...)); !bytes.Equal(before, w.bytes()) {
		t.Error("a repeated end changed something")
	}
	// The player already sits at the next table when the end of the old one is repeated.
	for _, q := range p {
		w.one(join(q, 2, "bench"))
	}
	w.do(0, matchWith(2))
	next := w.unconfirmed()[0].ID()
	w.do(0, created(next, false), ended(table, ids...))
	if r := w.one(binding(p[0])); r.Table != next {
		t.Errorf("an old end freed the player: %+v", r)
	}
}

func TestEndBeforeTheConfirmation(t *testing.T) {
	w := newWorld(t, nil)
	p := w.queued(4, "bench")
	w.do(0, matchWith(1))
	table := w.unconfirmed()[0].ID()
	w.do(0, ended(table, p[0].Player, p[1].Player, p[2].Player, p[3].Player))
	if c := w.Counts(); c.Pending != 0 || c.Tables != 0 || c.Waiting != 0 || c.Idle != 4 {
		t.Errorf("counts: %+v", c)
	}
	before := w.bytes()
	if e := w.do(0, created(table, false), created(table, true)); len(e.notices) != 0 || !bytes.Equal(before, w.bytes()) {
		t.Error("the late confirmation changed something")
	}
}

func TestBotsFillAfterTheWait(t *testing.T) {
	w := newWorld(t, nil)
	w.queued(1, "standard")
	w.queued(1, "bench")
	if due, next := w.MatchDue(w.now); due || next != w.now+10_000 {
		t.Fatalf("due %v, next %d", due, next)
	}
	w.do(9_999, matchWith(1))
	if len(w.unconfirmed()) != 0 {
		t.Fatal("bots came too early")
	}
	if due, _ := w.MatchDue(w.now + 1); !due {
		t.Fatal("not due after the wait")
	}
	w.do(1, matchWith(1))
	items := w.unconfirmed()
	if len(items) != 1 || items[0].Create.Queue != "standard" {
		t.Fatalf("tables: %v", items)
	}
	bots := 0
	for _, s := range items[0].Create.Seats {
		if s.Player == 0 {
			bots++
		}
	}
	if bots != 3 || len(items[0].Tickets) != 1 {
		t.Errorf("%d bots with %d tickets", bots, len(items[0].Tickets))
	}
	if e := w.do(0, created(items[0].ID(), false)); len(e.notices) != 1 {
		t.Errorf("%d notices", len(e.notices))
	}
}

func TestDifferentStakesDoNotMeet(t *testing.T) {
	w := newWorld(t, nil)
	w.queued(3, "bench")
	p := w.one(guest(""))
	w.one(&coordpb.Command{Body: &coordpb.Command_Join{Join: &coordpb.Join{
		Player: uint64(p.Player), Epoch: p.Epoch, Number: 1, Queue: "bench", Stake: 2,
	}}})
	if w.do(0, matchWith(1)); len(w.unconfirmed()) != 0 {
		t.Error("players of different stakes met")
	}
}

func TestPlacementOfTablesIsBalancedAndBounded(t *testing.T) {
	w := newWorld(t, func(s *coordpb.Settings) { s.MaxTickets, s.MaxPending = 1000, 5 })
	w.queued(160, "bench")
	w.do(0, matchWith(1)) // enough tickets for 40 tables, but 6 shards accept 5 each
	for _, sh := range w.topology.Shards() {
		if len(w.pending(sh.ID())) != 5 {
			t.Errorf("shard %d has %d unconfirmed tables", sh.ID(), len(w.pending(sh.ID())))
		}
		last := uint64(0)
		for i, item := range w.pending(sh.ID()) {
			if seq := item.ID().Seq(); seq <= last || item.Create.GetAfter() != last {
				t.Errorf("shard %d: number %d at place %d, after %d", sh.ID(), seq, i, item.Create.GetAfter())
			}
			last = item.ID().Seq()
		}
	}
	if w.live.Waiting() != 40 {
		t.Errorf("%d wait", w.live.Waiting())
	}
	if due, next := w.MatchDue(w.now); due || next != 0 {
		t.Errorf("due %v, next %d though no shard takes a table", due, next)
	}
	w.do(0, created(w.pending(3)[4].ID(), false), created(w.pending(3)[0].ID(), false))
	if due, _ := w.MatchDue(w.now); !due {
		t.Error("not due though a shard takes tables again")
	}
}

func TestShardsThatDoNotAnswerArePassedOver(t *testing.T) {
	w := newWorld(t, nil)
	w.queued(4, "bench")
	w.do(0, matchWith(1))
	stuck := w.unconfirmed()[0].ID().Shard()
	w.do(1001)
	for range 12 {
		w.queued(4, "bench")
		w.do(0, matchWith(1))
		for _, item := range w.unconfirmed() {
			if item.ID().Shard() != stuck {
				w.do(0, created(item.ID(), false))
			}
		}
	}
	if n := len(w.pending(stuck)); n != 1 {
		t.Errorf("the silent shard was asked for %d tables", n)
	}
	if c := w.Counts(); c.Tables != 12 || c.Waiting != 0 {
		t.Errorf("counts: %+v", c)
	}
}

func TestSecretsDifferAndLeaveTheState(t *testing.T) {
	w := newWorld(t, nil)
	w.queued(8, "bench")
	w.do(0, matchWith(1))
	items := w.unconfirmed()
	if len(items) != 2 || bytes.Equal(items[0].Create.Secret, items[1].Create.Secret) {
		t.Fatalf("%d tables, or equal secrets", len(items))
	}
	secret := items[0].Create.Secret
	if !bytes.Contains(w.bytes(), secret) {
		t.Error("a replica could not repeat the creation")
	}
	w.do(0, created(items[0].ID(), false))
	if bytes.Contains(w.bytes(), secret) {
		t.Error("the secret stays in the state")
	}
	if r := w.one(&coordpb.Command{Body: &coordpb.Command_Match{Match: &coordpb.Match{Seed: []byte("short")}}}); r.Code != wirepb.Code_BAD_REQUEST {
		t.Errorf("short seed: %v", r.Code)
	}
}

func TestModesSayHowManyPlay(t *testing.T) {
	w := newWorld(t, nil)
	for range 5 {
		c := join(w.one(guest("")), 1, "bench")
		c.GetJoin().Mode = "gomoku"
		if r := w.one(c); r.Code != wirepb.Code_OK {
			t.Fatal(r.Code)
		}
	}
	w.one(matchWith(1))
	items := w.unconfirmed()
	for _, item := range items {
		if n := len(item.Create.Seats); n != 2 || item.Create.Game != "gomoku" || item.Create.Dealer > 1 {
			t.Errorf("%s for %d, dealer %d", item.Create.Game, n, item.Create.Dealer)
		}
	}
	if len(items) != 2 || w.live.Waiting() != 1 {
		t.Errorf("%d tables, %d wait", len(items), w.live.Waiting())
	}
}

// Up to cluster level 2, a new leader's settings may drop a queue or a mode. Tickets that wait for it then get no table.
func TestWhatIsNoLongerOfferedMakesNoTable(t *testing.T) {
	for name, edit := range map[string]func(*coordpb.Settings){
		"queue": func(s *coordpb.Settings) { s.Queues = s.Queues[:1] },
		"mode":  func(s *coordpb.Settings) { s.Queues[len(s.Queues)-1].Modes[0].Name = "another" },
	} {
		w := newWorldAt(t, 2, nil)
		all := w.queued(4, "bench")
		if due, _ := w.MatchDue(w.now); !due {
			t.Fatal("no match is due before")
		}
		w.one(tookOverAt(2, edit))
		if due, _ := w.MatchDue(w.now); due {
			t.Errorf("%s: a match is due", name)
		}
		w.one(matchWith(1))
		if n := len(w.unconfirmed()); n != 0 {
			t.Errorf("%s: %d tables", name, n)
		}
		if r := w.one(cancel(all[0], 2, all[0].Ticket)); r.Code != wirepb.Code_OK {
			t.Errorf("%s: cancel: %v", name, r.Code)
		}
	}
}

// In the practice queue, each player gets a separate untimed table at once. The tables of the standard and bench queues are timed.
func TestPractice(t *testing.T) {
	w := newWorld(t, nil)
	players := w.queued(5, "practice")
	if due, _ := w.MatchDue(w.now); !due {
		t.Fatal("nobody is matched at once")
	}
	w.do(0, matchWith(1))
	all := w.unconfirmed()
	if len(all) != len(players) {
		t.Fatalf("%d tables for %d players", len(all), len(players))
	}
	sat := make(map[uint64]bool)
	for _, item := range all {
		people := 0
		for _, seat := range item.Create.GetSeats() {
			if seat.GetPlayer() != 0 {
				people++
				sat[seat.GetPlayer()] = true
			}
		}
		if c := item.Create; people != 1 || len(c.GetSeats()) != 4 || !c.GetUntimed() || c.GetQueue() != "practice" {
			t.Errorf("%v", c)
		}
	}
	if len(sat) != len(players) {
		t.Errorf("%d players have tables", len(sat))
	}
	w = newWorld(t, nil)
	w.queued(4, "standard")
	w.queued(4, "bench")
	w.do(0, matchWith(1))
	for _, item := range w.unconfirmed() {
		if item.Create.GetUntimed() {
			t.Errorf("%v", item.Create)
		}
	}
}

// A queue that the format of level 1 cannot express is offered only once the level is raised.
func TestPracticeFromLevelTwo(t *testing.T) {
	cfg := Settings{}.WithDefaults()
	w := newWorldAt(t, 1, nil)
	listed := func() bool {
		o := w.Overview(cfg.Queues, time.Time{}, 0)
		return slices.ContainsFunc(o.Reply().Queues, func(q *wirepb.QueueInfo) bool {
			return q.Name == "practice" && q.Alone && q.Untimed && q.BotsAfterMs == 0
		})
	}
	if r := w.one(join(w.one(guest("")), 1, "practice")); r.Code != wirepb.Code_QUEUE_UNKNOWN || listed() {
		t.Errorf("at level 1: %v, listed %v", r.Code, listed())
	}
	for _, n := range []string{"node-1", "node-2", "node-3"} {
		w.one(reports(n, n+".disk", able()))
	}
	w.one(raise(newest))
	w.one(tookOver(nil))
	if r := w.one(join(w.one(guest("")), 1, "practice")); r.Code != wirepb.Code_OK || !listed() {
		t.Errorf("raised: %v, listed %v", r.Code, listed())
	}
}

// While tables end and start, no node leads more than 1.25 times the mean plus one, because each shard's limit is rounded up separately.
func TestNodesHaveEvenTables(t *testing.T) {
	settings := Settings{}.WithDefaults()
	rapid.Check(t, func(t *rapid.T) {
		nodes := rapid.IntRange(2, 12).Draw(t, "nodes")
		tables := rapid.IntRange(7*nodes, 60*nodes).Draw(t, "tables")
		random := rand.New(rand.NewPCG(rapid.Uint64().Draw(t, "seed"), 0))
		loads := make([]ring.Load, nodes*settings.LedShards)
		for i := range loads {
			loads[i].Shard = uint32(i)
		}
		at := make([]uint32, tables)
		for i := range 3 * tables {
			table := i
			if i >= tables {
				table = random.IntN(tables)
				loads[at[table]].Tables--
			}
			at[table], _ = ring.Place(random.Uint64(), loads, uint32(settings.Limits.SlackPercent))
			loads[at[table]].Tables++
			for led := range slices.Chunk(loads, settings.LedShards) {
				has := 0
				for _, l := range led {
					has += int(l.Tables)
				}
				if mean := float64(tables) / float64(nodes); float64(has) > 1.25*mean+1 {
					t.Fatalf("a node has %d tables, the mean is %.1f", has, mean)
				}
			}
		}
	})
}
