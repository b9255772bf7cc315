package whole

import (
	"encoding/json"
	"errors"
	"fmt"
	"testing"
	"time"

	"teahouse/deploy/systest/internal/duel"
	"teahouse/node/host"
	"teahouse/pkg/admin/operator"
	"teahouse/pkg/client"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

func withDuel(c *host.Config) { c.Games, c.BotsAfter = []game.Game{duel.New()}, 2*time.Second }

// guests logs players in at the first gateway. The caller calls leave.
func (w *world) guests(n int) (all []*client.Client, leave func()) {
	clients := w.net.Start("guests")
	for range n {
		c, err := client.Dial(w.t.Context(), client.Config{Addr: w.addr(w.gateways[0], clientPort), Dial: clients.Dial, OpenTables: true})
		w.must(err)
		all = append(all, c)
	}
	return all, func() {
		for _, c := range all {
			c.Close()
		}
		clients.Kill()
	}
}

// sit attaches a player to the table that the player is given.
func (w *world) sit(c *client.Client) *client.Table {
	id, err := c.WaitMatched(w.t.Context())
	w.must(err)
	table, err := c.Attach(w.t.Context(), id)
	w.must(err)
	return table
}

// until returns a seat's next event for which found is true.
func (w *world) until(table *client.Table, found func(client.Event) bool) client.Event {
	for {
		e, err := table.Receive(w.t.Context())
		w.must(err)
		if found(e) {
			return e
		}
	}
}

func TestCoinsSurviveFaults(t *testing.T) {
	slow(t)
	queues := queuesFile(t, duel.Queues)
	simulate(t, 1, 3, 2, func(c *host.Config) { c.Games, c.Queues = []game.Game{duel.New()}, queues }, func(w *world) {
		crowd := duel.Start(w.t, 10, client.Config{Addr: w.front.addr, Dial: w.front.dialer(&w.front.moves), OpenTables: true})
		playOn := func() {
			before := crowd.Rounds()
			w.await(func() error {
				if crowd.Rounds() < before+2 && !w.t.Failed() {
					return errors.New("no rounds are played")
				}
				return nil
			})
		}
		for _, name := range []string{w.nodes[0], w.gateways[0], w.nodes[1], databaseHost, w.gateways[1], w.nodes[2]} {
			playOn()
			time.Sleep(time.Duration(w.rand.Int64N(int64(time.Second))))
			w.kill(name)
			time.Sleep(5 * time.Second)
			w.start(name)
		}
		for range 4 { // the request may also be for a new deck
			playOn()
			w.killDatabaseAfterCommit()
			time.Sleep(5 * time.Second)
			w.start(databaseHost)
		}
		playOn()
		if repeats := crowd.Audit(w.database()); repeats == 0 {
			w.t.Error("no player has had to repeat a purchase")
		}
	})
}

// Each way to start a table tells the rules its origin, and only those that no player hosts pay coins. Only a live table closes the
// shop. Without the database, a table says that it waits, and is voided after a minute.
func TestTablesReadInventories(t *testing.T) {
	simulate(t, 1, 1, 1, withDuel, func(w *world) {
		t, ctx := w.t, w.t.Context()
		players, leave := w.guests(2)
		defer leave()
		ann, bo := players[0], players[1]
		w.must(ann.ChangeInventory(ctx, "duel", duel.Request{Buy: 4}, nil))
		coins := int64(1)
		check := func(origin game.Origin, reward int64, own, other *client.Table) {
			t.Helper()
			var view duel.View
			w.until(own, func(e client.Event) bool {
				return json.Unmarshal(append(e.Event.GetGame(), e.View.GetGame()...), &view) == nil
			})
			if view.Origin != origin || view.Coins != coins {
				t.Errorf("a table from a %s shows %+v, want %d coins", origin, view, coins)
			}
			want := wirepb.Code_AT_TABLE
			if origin == game.FromChallenge { // a correspondence match
				want = wirepb.Code_OK
			}
			if err := ann.ChangeInventory(ctx, "duel", duel.Request{Deck: []int{2, 3, 4}}, nil); game.CodeOf(err, 0) != want {
				t.Errorf("at a table from a %s, the shop answers %v, want %v", origin, err, want)
			}
			_, err := other.Resign(ctx)
			w.must(err)
			for _, table := range []*client.Table{own, other} {
				w.until(table, func(e client.Event) bool { return e.Event.GetReleased() != nil })
				w.must(table.Leave(ctx))
			}
			var wallet duel.Wallet
			w.must(ann.ChangeInventory(ctx, "duel", duel.Request{Deck: []int{1, 2, 3}}, &wallet))
			coins += reward
			if wallet.Coins != coins {
				t.Errorf("%d coins after a win at a table from a %s, want %d", wallet.Coins, origin, coins)
			}
		}
		queue := func() {
			for _, c := range players {
				_, err := c.Join(ctx, &wirepb.JoinRequest{Queue: "duel"})
				w.must(err)
			}
		}
		queue()
		check(game.FromQueue, 5, w.sit(ann), w.sit(bo))

		ids := []string{fmt.Sprint(uint64(ann.Player())), fmt.Sprint(uint64(bo.Player()))}
		_, err := w.operator.OpenTable(ctx, operator.TableOrder{Key: "cup", Game: "duel", Players: ids})
		w.must(err)
		check(game.FromBackend, 5, w.sit(ann), w.sit(bo))

		play := &wirepb.RoomPlay{Game: "duel"}
		challenge, err := ann.SendChallenge(ctx, &wirepb.ChallengeSendRequest{Players: []uint64{uint64(bo.Player())}, Play: play})
		w.must(err)
		_, err = bo.AcceptChallenge(ctx, &wirepb.ChallengeRequest{Id: challenge.Id})
		w.must(err)
		time.Sleep(time.Second)
		open := func(c *client.Client) *client.Table {
			list, err := c.Matches(ctx)
			w.must(err)
			table, err := c.OpenMatch(ctx, list.Matches[0].Id)
			w.must(err)
			return table
		}
		check(game.FromChallenge, 0, open(ann), open(bo))

		room, err := ann.AskRoom(ctx, &wirepb.RoomCreateRequest{Play: play})
		w.must(err)
		_, entered := bo.AskRoom(ctx, &wirepb.RoomEnterRequest{Code: room.Code})
		_, ready := bo.AskRoom(ctx, &wirepb.RoomReadyRequest{PlayRevision: room.PlayRevision})
		_, started := ann.AskRoom(ctx, &wirepb.RoomStartRequest{})
		w.must(errors.Join(entered, ready, started))
		check(game.FromRoom, 0, w.sit(ann), w.sit(bo))
		for _, c := range players {
			_, err := c.AskRoom(ctx, &wirepb.RoomLeaveRequest{})
			w.must(err)
		}

		w.kill(databaseHost)
		queue()
		table, began := w.sit(ann), time.Now()
		delayed := w.until(table, func(e client.Event) bool { return e.Event.GetDelayed() != nil || e.Event.GetHandStarted() != nil })
		ended := w.until(table, func(e client.Event) bool { return e.Event.GetRoundEnded() != nil }).Event.GetRoundEnded()
		waited := time.Since(began).Round(10 * time.Second)
		if delayed.Event.GetDelayed().GetCode() != wirepb.Code_UNAVAILABLE || !ended.Voided || waited != time.Minute {
			t.Errorf("without the database: %v, and after %v: %v", delayed.Event, waited, ended)
		}
	})
}
