package systest

import (
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"syscall"
	"testing"
	"time"

	"teahouse/deploy/cluster"
	"teahouse/node/host"
	"teahouse/pkg/admin/operator"
	"teahouse/pkg/client"
	"teahouse/pkg/game"
	"teahouse/pkg/store"
	"teahouse/pkg/wire/wirepb"
)

// inbox is a player that keeps its notices.
type inbox struct {
	*client.Client
	mu      sync.Mutex
	notices []*wirepb.Notice
}

func (p *venue) inboxes(t *testing.T, n int) (all []*inbox, ids []string) {
	for range n {
		in := new(inbox)
		c, err := client.Dial(p.ctx, client.Config{Addr: p.state.Address, Hooks: client.Hooks{Noticed: func(n *wirepb.Notice) {
			in.mu.Lock()
			defer in.mu.Unlock()
			in.notices = append(in.notices, n)
		}}})
		must(t, err)
		t.Cleanup(func() { c.Close() })
		in.Client = c
		all, ids = append(all, in), append(ids, fmt.Sprint(uint64(c.Player())))
	}
	return all, ids
}

func (in *inbox) await(t *testing.T, what string, is func(*wirepb.Notice) bool) {
	t.Helper()
	eventually(t, what, func() bool {
		in.mu.Lock()
		defer in.mu.Unlock()
		return slices.ContainsFunc(in.notices, is)
	})
}

// row waits until a player's list has a row of the match in a state, and returns it.
func (p *venue) row(t *testing.T, in *inbox, id uint64, state wirepb.Match_State) (row *wirepb.Match) {
	t.Helper()
	eventually(t, fmt.Sprint("a row that is ", state), func() bool {
		list, _ := in.Matches(p.ctx)
		for _, m := range list.GetMatches() {
			if m.State == state && (id == 0 || m.Id == id) {
				row = m
			}
		}
		return row != nil
	})
	return row
}

func (p *venue) openMatch(t *testing.T, order operator.TableOrder) uint64 {
	t.Helper()
	order.Key, order.Correspondence = fmt.Sprint(time.Now().UnixNano()), true
	opened, err := p.shop.OpenTable(p.ctx, order)
	must(t, err)
	return uint64(opened.Table)
}

// visit opens a match, and returns the player's table and view.
func (p *venue) visit(t *testing.T, in *inbox, id uint64) (*client.Table, *wirepb.TableView) {
	t.Helper()
	at, err := in.OpenMatch(p.ctx, id)
	must(t, err)
	first, err := at.Receive(p.ctx)
	must(t, err)
	return at, first.View
}

// pythonRelay is a game of three moves in turn, from seat 0. The variant "skipping" takes a resigned seat out of play.
const pythonRelay = `
import sys
from teahouse_worker import Game, serve
class Relay(Game):
    name, min_seats, max_seats, scoring = sys.argv[1], 2, 3, "points"
    if sys.argv[1] == "skipping":
        def resign(self, table, state, seat): state["left"].remove(seat)
    def setup(self, table): return {"moved": [], "left": list(range(table.seats))}
    def active(self, state, seat): return seat == state["left"][len(state["moved"]) % len(state["left"])]
    def moves(self, state, seat): return [1, 2]
    def move(self, table, state, seat, move): state["moved"].append(seat)
    def view(self, state, seat): return {"moved": state["moved"], "me": seat}
    def result(self, state): return [0] * (max(state["left"]) + 1) if len(state["moved"]) == 3 else None
serve(Relay())
`

const unseenQueues = `{"queues": [
	{"name": "hasty", "correspondence": true, "turn_limit": "500ms", "hands": [1], "modes": [{"name": "gomoku", "game": "gomoku"}]}
]}`

func TestNothingHappensUnseen(t *testing.T) {
	slow(t)
	t.Parallel()
	script := filepath.Join(scriptExamples(t, "python3"), "relay.py")
	cfg := cluster.Config{
		Data: t.TempDir(), State: filepath.Join(t.TempDir(), "state.json"), Queues: filepath.Join(t.TempDir(), "queues.json"),
		Scripts: host.Scripts{Workers: 1, Timeout: 30 * time.Second, Commands: []string{fmt.Sprintf("python3 '%s' plain", script), fmt.Sprintf("python3 '%s' skipping", script)}},
	}
	must(t, os.WriteFile(script, []byte(pythonRelay), 0o600))
	must(t, os.WriteFile(cfg.Queues, []byte(unseenQueues), 0o600))
	p := startVenue(t, cfg)
	log := contents(filepath.Join(cfg.Data, "logs", "node-1.log"))
	if strings.Count(log, "neither a timeout nor a resign function") != 1 || !strings.Contains(log, " game=plain") {
		t.Errorf("the node does not advise the author of one game:\n%s", log)
	}
	t.Run("late seats", func(t *testing.T) { testLateSeats(t, p) })
	t.Run("missed hand", func(t *testing.T) { testMissedHand(t, p) })
	t.Run("abort", func(t *testing.T) { testNeverMoved(t, p) })
	t.Run("bans", func(t *testing.T) { testTimedBans(t, p) })
	t.Run("chat", func(t *testing.T) { testMatchChat(t, p, await(t, cfg.State)) })
}

func testLateSeats(t *testing.T, p *venue) {
	all, ids := p.inboxes(t, 3)
	id := p.openMatch(t, operator.TableOrder{Game: "plain", Hands: 2, Players: ids, Rated: true, TurnLimit: "300ms"})
	row := p.row(t, all[0], id, wirepb.Match_FINISHED)
	view, err := all[0].MatchResult(p.ctx, id)
	must(t, err)
	if row.Out != wirepb.Out_OUT_TIMEOUT || !slices.Equal(row.Places, []uint32{3, 1, 1}) || !strings.Contains(string(view.FinalView), `"moved":[]`) {
		t.Errorf("rules that cannot pass the seat end with %v and %s", row, view.FinalView)
	}
	hands := new(wirepb.HandsReply)
	must(t, all[0].Call(p.ctx, "account.hands", 0, new(wirepb.HandsRequest), hands))
	if h := hands.Hands[0]; !row.Rated || row.GetRatingChange() >= 0 || h.GetRatingChange() != row.GetRatingChange() || h.Place != 3 || h.Game != "plain" || len(h.Opponents) != 2 {
		t.Errorf("the row %v has the history %v", row, h)
	}

	id = p.openMatch(t, operator.TableOrder{Game: "skipping", Hands: 1, Players: ids})
	p.row(t, all[0], id, wirepb.Match_OPEN)
	at, _ := p.visit(t, all[0], id)
	_, err = at.Resign(p.ctx)
	must(t, err)
	all[0].await(t, "the notice", func(n *wirepb.Notice) bool {
		return n.GetMatchNews().GetId() == id && n.GetMatchNews().GetOut() == wirepb.Out_OUT_RESIGNED
	})
	eventually(t, "the webhook", func() bool {
		event, _ := p.events.Load(fmt.Sprint(store.PlayerLeft, " ", id))
		data, _ := event.(map[string]any)
		return data["reason"] == "resigned" && data["player"] == ids[0]
	})
	if why, err := operate(t, p.state).Why(p.ctx, all[0].Player()); err != nil || why.Correspondence != nil && len(why.Correspondence.Matches) > 0 {
		t.Errorf("the match still counts toward the player's limit: %+v, %v", why, err)
	}
	_, err = all[0].SayInMatch(p.ctx, id, "good luck")
	must(t, err)
	for i, mover := range []*inbox{all[1], all[2], all[1]} {
		if row := p.row(t, all[0], id, wirepb.Match_OPEN); row.Out != wirepb.Out_OUT_RESIGNED || row.YourTurn || len(row.Seats) != 3 {
			t.Fatalf("before move %d, the row is %v", i, row)
		}
		p.move(t, mover, id)
	}
	if row := p.row(t, all[0], id, wirepb.Match_FINISHED); row.Out != wirepb.Out_OUT_RESIGNED || row.Places[0] != 3 || row.Rated || row.RatingChange != nil {
		t.Errorf("the result is %v", row)
	}
}

// move waits for the player's turn in a match of the test game (pythonRelay), and moves.
func (p *venue) move(t *testing.T, in *inbox, id uint64) {
	t.Helper()
	eventually(t, "the turn", func() bool { return p.row(t, in, id, wirepb.Match_OPEN).YourTurn })
	at, view := p.visit(t, in, id)
	defer at.Detach()
	_, err := at.Move(p.ctx, view.GetPrompt().GetNumber(), []byte("1"))
	must(t, err)
}

func testMissedHand(t *testing.T, p *venue) {
	all, ids := p.inboxes(t, 2)
	id := p.openMatch(t, operator.TableOrder{Game: "plain", Hands: 2, Players: ids})
	for _, seat := range []int{0, 1, 0, 0} {
		p.move(t, all[seat], id)
	}
	if _, view := p.visit(t, all[1], id); view.Hand != 2 || view.Previous.GetEnded().GetHand() != 1 || !strings.Contains(string(view.Previous.GetView()), "[0,1,0]") {
		t.Errorf("the absent player sees %v", view)
	}
	if _, view := p.visit(t, all[0], id); view.Previous != nil {
		t.Errorf("after a move in the next hand: %v", view.Previous)
	}
	replay := new(wirepb.EventsReply)
	eventually(t, "the replay", func() bool {
		return all[1].Call(p.ctx, "archive.events", 0, &wirepb.EventsRequest{Table: id, Hand: 1, OwnSeat: true}, replay) == nil
	})
	if text := fmt.Sprint(replay.Events); !replay.Hand.Partial || len(replay.Events) != 4 || strings.Count(text, `me\":1`) != 4 || strings.Contains(text, `me\":0`) {
		t.Errorf("the replay is %v", replay)
	}
	if err := all[1].Call(p.ctx, "archive.events", 0, &wirepb.EventsRequest{Table: id, Hand: 1}, nil); game.CodeOf(err, 0) != wirepb.Code_NOT_OVER {
		t.Errorf("the whole replay: %v", err)
	}
}

func testNeverMoved(t *testing.T, p *venue) {
	all, ids := p.inboxes(t, 2)
	for _, in := range all {
		_, err := in.JoinMatch(p.ctx, &wirepb.MatchJoinRequest{Queue: "hasty"})
		must(t, err)
	}
	for _, in := range all {
		row, profile := p.row(t, in, 0, wirepb.Match_FINISHED), new(wirepb.ProfileReply)
		must(t, in.Call(p.ctx, "account.profile", 0, new(wirepb.ProfileRequest), profile))
		if !row.Aborted || row.Rated || row.RatingChange != nil || row.Places != nil || profile.Hands != 0 {
			t.Errorf("a queue's match without a move ends as %v, with %v", row, profile)
		}
	}
	id := p.openMatch(t, operator.TableOrder{Game: "gomoku", Hands: 1, Players: ids, Rated: true, TurnLimit: "300ms"})
	if row := p.row(t, all[0], id, wirepb.Match_FINISHED); row.Aborted || row.RatingChange == nil {
		t.Errorf("a backend's match without a move ends as %v", row)
	}
}

func testTimedBans(t *testing.T, p *venue) {
	all, ids := p.inboxes(t, 2)
	var matches []uint64
	for _, turn := range []string{"2h", "14d"} {
		for _, players := range [][]string{ids, {ids[1], ids[0]}} { // both seat orders, so that the ban comes in the player's turn and in the opponent's
			id := p.openMatch(t, operator.TableOrder{Game: "plain", Hands: 1, Players: players, TurnLimit: turn})
			eventually(t, "the first turn", func() bool { return len(p.row(t, all[1], id, wirepb.Match_OPEN).Turn) > 0 })
			matches = append(matches, id)
		}
	}
	for _, c := range []struct {
		lasts                    time.Duration
		resigned, kept, finished int
	}{{time.Hour, 0, 4, 0}, {3 * time.Hour, 2, 2, 2}, {0, 2, 0, 4}} {
		resigned, kept, err := p.operator.BanFor(p.ctx, all[0].Player(), c.lasts)
		if err != nil || resigned != c.resigned || kept != c.kept {
			t.Fatalf("a ban of %v resigns %d and keeps %d, %v", c.lasts, resigned, kept, err)
		}
		for _, id := range matches[:c.finished] {
			all[1].await(t, "the end", func(n *wirepb.Notice) bool {
				return n.GetMatchChanged().GetId() == id && n.GetMatchChanged().GetKind() == wirepb.MatchChanged_FINISHED
			})
		}
		for _, id := range matches[c.finished:] {
			if _, view := p.visit(t, all[1], id); view.Resigned != nil {
				t.Fatalf("a ban of %v has resigned %v", c.lasts, view)
			}
		}
	}
}

func testMatchChat(t *testing.T, p *venue, processes *cluster.Client) {
	all, ids := p.inboxes(t, 3)
	ann, bob, stranger := all[0], all[1], all[2]
	id := p.openMatch(t, operator.TableOrder{Game: "gomoku", Hands: 1, Players: ids[:2]})
	p.row(t, ann, id, wirepb.Match_OPEN)
	at, _ := p.visit(t, ann, id)
	for range 2 {
		must(t, ann.Call(p.ctx, "table.talk", at.ID(), &wirepb.TalkRequest{Text: "back on Monday", Key: 1}, nil))
	}
	bob.await(t, "news of the message", func(n *wirepb.Notice) bool { return n.GetMatchNews().GetSaid().GetText() == "back on Monday" })
	_, err := bob.SayInMatch(p.ctx, id, "fine")
	must(t, err)
	ann.await(t, "the message at the table", func(n *wirepb.Notice) bool {
		return n.GetSaid().GetTable() == id && n.GetSaid().GetLine().GetText() == "fine"
	})
	_, reading := stranger.MatchChat(p.ctx, id, 0)
	if _, sending := stranger.SayInMatch(p.ctx, id, "hi"); game.CodeOf(reading, 0) != wirepb.Code_NOT_FOUND || game.CodeOf(sending, 0) != wirepb.Code_NOT_FOUND {
		t.Errorf("a stranger gets %v and %v", reading, sending)
	}

	must(t, processes.Kill(p.ctx, "node-1", syscall.SIGKILL))
	must(t, processes.Start(p.ctx, "node-1"))
	must(t, processes.AwaitHealthy(p.ctx))
	eventually(t, "the unread mark", func() bool { return p.row(t, bob, id, wirepb.Match_OPEN).Unread == 1 })
	at, _ = p.visit(t, bob, id)
	history := new(wirepb.TalkReply)
	must(t, bob.Call(p.ctx, "table.talk", at.ID(), new(wirepb.TalkRequest), history))
	if row := p.row(t, bob, id, wirepb.Match_OPEN); len(history.Lines) != 2 || history.Lines[0].Name == "" || row.Unread != 0 {
		t.Errorf("after a restart, the chat is %v and the row %v", history, row)
	}

	_, err = at.Resign(p.ctx)
	must(t, err)
	for _, in := range all[:2] {
		p.row(t, in, id, wirepb.Match_FINISHED)
		must(t, in.SeeMatch(p.ctx, id))
	}
	rude, err := ann.SayInMatch(p.ctx, id, "too easy")
	must(t, err)
	view, err := bob.MatchResult(p.ctx, id)
	if row := p.row(t, bob, id, wirepb.Match_FINISHED); err != nil || row.Unread != 1 || len(view.Places) != 2 {
		t.Errorf("a message after the end gives %v and %v, %v", row, view, err)
	}
	must(t, bob.Call(p.ctx, "match.talk", 0, &wirepb.MatchTalkRequest{Id: id, Talk: &wirepb.TalkRequest{Report: rude.Number, Reason: "rude"}}, history))
	if status, text := p.fetch(t, ann.Client, "GET", "/api/v1/chat/said?inMatches=true", ""); !history.Reported || status != http.StatusOK || !strings.Contains(text, "too easy") {
		t.Errorf("the report gets %v, and the export %d %s", history, status, text)
	}
	must(t, p.operator.Mute(p.ctx, ann.Player(), time.Hour))
	if _, err := ann.SayInMatch(p.ctx, id, "again"); game.CodeOf(err, 0) != wirepb.Code_MUTED {
		t.Errorf("a muted player gets %v", err)
	}
	_, _, err = p.operator.BanFor(p.ctx, ann.Player(), 0)
	must(t, err)
	if lines, err := bob.MatchChat(p.ctx, id, 0); err != nil || len(lines) != 1 || lines[0].Text != "fine" {
		t.Errorf("after a ban, the chat is %v, %v", lines, err)
	}
}
