package whole

import (
	"encoding/json"
	"fmt"
	"slices"
	"sync"
	"testing"
	"time"

	"teahouse/deploy/systest/internal/duel"
	"teahouse/pkg/admin/operator"
	"teahouse/pkg/client"
	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/simnet"
	"teahouse/pkg/game"
	"teahouse/pkg/store/gormstore"
	"teahouse/pkg/wire/wirepb"
)

// reader is a guest that records the spectator chat that is pushed to it.
type reader struct {
	*client.Client
	w *world

	mu     sync.Mutex
	pushed []string
}

// readers logs guests in at the gateways in turn. The caller calls leave.
func (w *world) readers(n int) (all []*reader, leave func()) {
	clients := w.net.Start("guests")
	for i := range n {
		r := &reader{w: w}
		var err error
		r.Client, err = client.Dial(w.t.Context(), client.Config{
			Addr: w.addr(w.gateways[i%len(w.gateways)], clientPort), Dial: clients.Dial, OpenTables: true,
			Hooks: client.Hooks{Noticed: func(n *wirepb.Notice) {
				r.mu.Lock()
				defer r.mu.Unlock()
				r.pushed = append(r.pushed, texts(n.GetWatched().GetSaid())...)
			}},
		})
		w.must(err)
		all = append(all, r)
	}
	return all, func() {
		for _, r := range all {
			r.Close()
		}
		clients.Kill()
	}
}

func texts(lines []*wirepb.ChatLine) (all []string) {
	for _, line := range lines {
		all = append(all, line.Text)
	}
	return all
}

func (r *reader) id() string { return fmt.Sprint(uint64(r.Player())) }

// watch starts watching a table, and returns its earlier spectator chat.
func (r *reader) watch(table game.TableID) []string {
	r.w.t.Helper()
	reply := new(wirepb.WatchReply)
	r.w.must(r.Call(r.w.t.Context(), wirepb.MethodTableWatch, table, new(wirepb.WatchRequest), reply))
	return texts(reply.Watched.Said)
}

// talk posts a text with a method, or without a text returns the earlier messages.
func (r *reader) talk(method string, table game.TableID, text string) []string {
	r.w.t.Helper()
	reply := new(wirepb.TalkReply)
	r.w.must(r.Call(r.w.t.Context(), method, table, &wirepb.TalkRequest{Text: text}, reply))
	time.Sleep(time.Second) // until it has reached the gateways
	return texts(reply.Lines)
}

// takePushed returns the spectator chat that has been pushed since the last call.
func (r *reader) takePushed() []string {
	r.mu.Lock()
	defer r.mu.Unlock()
	pushed := r.pushed
	r.pushed = nil
	return pushed
}

func (w *world) wantTexts(what string, got []string, want ...string) {
	w.t.Helper()
	if !slices.Equal(got, want) {
		w.t.Errorf("%s: %q, want %q", what, got, want)
	}
}

// openTable starts a table that admits spectators.
func (w *world) openTable(order operator.TableOrder, players ...*reader) game.TableID {
	w.t.Helper()
	order.Key, order.Spectators = "table of "+players[0].id(), new(true)
	for _, p := range players {
		order.Players = append(order.Players, p.id())
	}
	opened, err := w.operator.OpenTable(w.t.Context(), order)
	w.must(err)
	time.Sleep(time.Second) // until the shard has created it
	return opened.Table
}

func TestPlayersCannotReadSpectatorChat(t *testing.T) {
	simulate(t, 1, 1, 1, withDuel, func(w *world) {
		for kind, order := range map[string]operator.TableOrder{
			"a live table":  {Game: "duel"},
			"a match":       {Game: "duel", Correspondence: true},
			"an open table": {Game: "gomoku", OpenSeats: new(true)},
		} {
			all, leave := w.readers(4)
			defer leave()
			ann, bo, fan, other := all[0], all[1], all[2], all[3]
			players := []*reader{ann, bo}
			if order.OpenSeats != nil {
				players = players[:1]
			}
			table := w.openTable(order, players...)
			fan.talk(wirepb.MethodTableCheer, table, "first")
			w.wantTexts(kind+" shows its player", ann.watch(table))
			w.wantTexts(kind+" shows a spectator", other.watch(table), "first")
			if order.OpenSeats != nil {
				w.wantTexts(kind+" shows a future player", bo.watch(table), "first")
				_, err := w.operator.SeatPlayer(w.t.Context(), table, operator.Arrival{Key: "arrival", Player: bo.id()})
				w.must(err)
				w.sit(bo.Client)
			}
			fan.talk(wirepb.MethodTableCheer, table, "second")
			w.wantTexts(kind+" pushes to a spectator", other.takePushed(), "second")
			for _, p := range []*reader{ann, bo} {
				w.wantTexts(kind+" pushes to a player", p.takePushed())
				w.wantTexts(kind+" shows a player who watches again", p.watch(table))
			}
		}
	})
}

// The takedown goes straight into the database, as if every node and gateway had been paused while it was broadcast.
func TestMissedTakedownIsCaughtUp(t *testing.T) {
	simulate(t, 1, 1, 1, withDuel, func(w *world) {
		ctx := w.t.Context()
		all, leave := w.readers(5)
		defer leave()
		rude, polite, fan, other, late := all[0], all[1], all[2], all[3], all[4]
		room, err := rude.AskRoom(ctx, &wirepb.RoomCreateRequest{Play: &wirepb.RoomPlay{Game: "duel"}})
		w.must(err)
		_, err = polite.AskRoom(ctx, &wirepb.RoomEnterRequest{Code: room.Code})
		w.must(err)
		table := w.openTable(operator.TableOrder{Game: "duel", Untimed: true}, fan, other)
		w.sit(fan.Client)
		w.sit(other.Client)
		polite.watch(table)
		say := func(spectator, player *reader, text string) {
			spectator.talk(wirepb.MethodRoomTalk, 0, text)
			spectator.talk(wirepb.MethodTableCheer, table, text)
			player.talk(wirepb.MethodTableTalk, table, text)
		}
		shown := func(want ...string) {
			w.t.Helper()
			w.wantTexts("the room", polite.talk(wirepb.MethodRoomTalk, 0, ""), want...)
			w.wantTexts("the table", other.talk(wirepb.MethodTableTalk, table, ""), want...)
			w.wantTexts("the spectator chat", late.watch(table), want...)
		}
		say(rude, fan, "rude")
		say(polite, other, "polite")
		shown("rude", "polite")

		db, err := gormstore.Open(ctx, gormstore.Config{DSN: w.database()})
		w.must(err)
		defer db.Close()
		w.must(db.Chat.WithdrawMessages(ctx, rude.Player()))
		w.must(db.Chat.WithdrawMessages(ctx, fan.Player()))
		time.Sleep(time.Millisecond)
		say(rude, fan, "sorry")
		time.Sleep(4 * time.Second) // the gateway's long poll
		shown("polite", "sorry")
	})
}

// Without the database, a node serves the lobby and the news from its memory, which must not have what a missed takedown has removed.
func TestMissedTakedownStaysAwayInAnOutage(t *testing.T) {
	simulate(t, 1, 1, 1, nil, func(w *world) {
		ctx := w.t.Context()
		all, leave := w.readers(2)
		defer leave()
		rude, polite := all[0], all[1]
		say := func(r *reader, key uint64, text string) uint64 {
			said := new(wirepb.SayReply)
			w.must(r.Call(ctx, wirepb.MethodChatSay, 0, &wirepb.SayRequest{Text: text, Key: key}, said))
			return said.Line.Number
		}
		say(rude, 1, "rude")
		slip := say(polite, 1, "slip")
		say(polite, 2, "polite")
		typo, err := w.operator.Announce(ctx, &linkpb.Announcement{En: "typo"})
		w.must(err)
		news := new(wirepb.NewsReply)
		w.must(polite.Call(ctx, wirepb.MethodNewsList, 0, new(wirepb.NewsRequest), news))

		db, err := gormstore.Open(ctx, gormstore.Config{DSN: w.database()})
		w.must(err)
		defer db.Close()
		w.must(db.Chat.WithdrawMessages(ctx, rude.Player()))
		w.must(db.Chat.RemoveMessage(ctx, slip))
		w.must(db.People.RemoveAnnouncement(ctx, typo))
		time.Sleep(time.Millisecond)
		say(rude, 2, "sorry")
		time.Sleep(2100 * time.Millisecond) // the node's next read
		w.kill(databaseHost)
		w.must(polite.Call(ctx, wirepb.MethodNewsList, 0, new(wirepb.NewsRequest), news))
		if len(news.News) != 0 {
			w.t.Errorf("the news is %v", news.News)
		}
		lobby := new(wirepb.EnterChatReply)
		w.must(polite.Call(ctx, wirepb.MethodChatEnter, 0, new(wirepb.EnterChatRequest), lobby))
		w.wantTexts("the lobby", texts(lobby.Lines), "polite", "sorry")
	})
}

// A node that is cut off from all others during a takedown does not show the message when it leads the table again.
func TestTakedownOutlastsACut(t *testing.T) {
	slow(t)
	for _, lasts := range []time.Duration{300 * time.Millisecond, 20 * time.Second} {
		simulate(t, 1, 3, 1, withDuel, func(w *world) {
			all, leave := w.readers(2)
			defer leave()
			rude, polite := all[0], all[1]
			table := w.openTable(operator.TableOrder{Game: "duel", Untimed: true}, rude, polite)
			w.sit(rude.Client)
			w.sit(polite.Client)
			rude.talk(wirepb.MethodTableTalk, table, "rude")
			w.wantTexts("before the takedown", polite.talk(wirepb.MethodTableTalk, table, ""), "rude")
			w.between([]string{w.tableLeader()}, append(slices.Clone(w.nodes), databaseHost), simnet.Line{Break: simnet.Reset})
			time.Sleep(lasts)
			w.await(func() error {
				return w.operator.Ask(w.t.Context(), link.MethodRemoveMessages, &linkpb.RemoveMessages{Player: uint64(rude.Player())}, new(linkpb.RemoveMessagesReply))
			})
			w.net.Mend()
			w.rest()
			time.Sleep(4 * time.Second)
			w.wantTexts("after the takedown", polite.talk(wirepb.MethodTableTalk, table, ""))
		})
	}
}

// A player's records have the inventory, and a link to the player's hand stops opening at every gateway as soon as it is disabled.
func TestRecordsAndDisabledLink(t *testing.T) {
	simulate(t, 1, 1, 2, withDuel, func(w *world) {
		ctx := w.t.Context()
		all, leave := w.readers(2)
		defer leave()
		ann, bo := all[0], all[1]
		w.must(ann.ChangeInventory(ctx, "duel", duel.Request{Buy: 4}, nil))
		for player, want := range map[*reader]int{ann: 1, bo: 0} {
			records := new(wirepb.RecordsReply)
			w.must(player.Call(ctx, wirepb.MethodAccountRecords, 0, new(wirepb.RecordsRequest), records))
			if len(records.Inventories) != want {
				w.t.Fatalf("player %s has the records %v", player.id(), records)
			}
			for _, inventory := range records.Inventories {
				var wallet duel.Wallet
				w.must(json.Unmarshal([]byte(inventory.Json), &wallet))
				if inventory.Game != "duel" || wallet.Coins != 1 || !slices.Contains(wallet.Cards, 4) {
					w.t.Errorf("the records have the inventory %v", inventory)
				}
			}
		}

		table := w.openTable(operator.TableOrder{Game: "duel"}, ann, bo)
		own, other := w.sit(ann.Client), w.sit(bo.Client)
		time.Sleep(5 * time.Second) // until the hand is dealt
		_, err := other.Resign(ctx)
		w.must(err)
		w.until(own, func(e client.Event) bool { return e.Event.GetReleased() != nil })
		shared := new(wirepb.ShareReply)
		w.await(func() error {
			return ann.Call(ctx, wirepb.MethodArchiveShare, 0, &wirepb.ShareRequest{Table: uint64(table), Hand: 1}, shared)
		})
		opens := func(want wirepb.Code) {
			w.t.Helper()
			for _, r := range all {
				err := r.Call(ctx, wirepb.MethodArchiveShared, 0, &wirepb.SharedRequest{Link: shared.Link}, new(wirepb.EventsReply))
				if game.CodeOf(err, wirepb.Code_OK) != want {
					w.t.Errorf("player %s opens the link: %v, want %v", r.id(), err, want)
				}
			}
		}
		opens(wirepb.Code_OK)
		w.must(ann.Call(ctx, wirepb.MethodArchiveUnshare, 0, &wirepb.UnshareRequest{Link: shared.Link}, new(wirepb.UnshareReply)))
		opens(wirepb.Code_NOT_FOUND)
	})
}
