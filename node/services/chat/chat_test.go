package chat

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/node/runtime/home"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/store"
	"teahouse/pkg/store/gormstore"
	"teahouse/pkg/wire/chat"
	"teahouse/pkg/wire/wirepb"
	"teahouse/pkg/wire/wiretest"
)

// pool runs each task in a goroutine of its own.
type pool struct{}

func (pool) Submit(task func()) error {
	go task()
	return nil
}

const nobody = 1 << 40

// rig is a node with a database that can be paused.
type rig struct {
	*Service
	t     *testing.T
	store *paused
	db    *gormstore.Store

	mu     sync.Mutex
	pushed []*wirepb.Said
	told   map[game.PlayerID][]*wirepb.Said
}

// paused is a store that can be made to hang: while held is set, calls block until their context ends.
type paused struct {
	*gormstore.ChatStore
	mu    sync.Mutex
	held  bool
	reads int // number of message history reads
}

func (p *paused) hold(held bool) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.held = held
}

func (p *paused) wait(ctx context.Context) error {
	p.mu.Lock()
	held := p.held
	p.mu.Unlock()
	if !held {
		return nil
	}
	<-ctx.Done()
	return ctx.Err()
}

func (p *paused) Say(ctx context.Context, lines []store.Line) ([]store.Line, error) {
	if err := p.wait(ctx); err != nil {
		return nil, err
	}
	return p.ChatStore.Say(ctx, lines)
}

func (p *paused) Whisper(ctx context.Context, l store.Line) (store.Line, bool, error) {
	if err := p.wait(ctx); err != nil {
		return l, false, err
	}
	return p.ChatStore.Whisper(ctx, l)
}

func (p *paused) Lines(ctx context.Context, player, with game.PlayerID, after, before uint64, limit int) ([]store.Line, uint64, error) {
	if err := p.wait(ctx); err != nil {
		return nil, 0, err
	}
	p.mu.Lock()
	p.reads++
	p.mu.Unlock()
	return p.ChatStore.Lines(ctx, player, with, after, before, limit)
}

func (p *paused) MutedAfter(ctx context.Context, now time.Time, after game.PlayerID, limit int) ([]game.PlayerID, game.PlayerID, error) {
	if err := p.wait(ctx); err != nil {
		return nil, 0, err
	}
	return p.ChatStore.MutedAfter(ctx, now, after, limit)
}

func newRig(t *testing.T, now func() time.Time) *rig {
	store, err := gormstore.Open(t.Context(), gormstore.Config{DSN: "sqlite:" + filepath.Join(t.TempDir(), "chat.db")})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { store.Close() })
	if err := store.Schema.Migrate(t.Context()); err != nil {
		t.Fatal(err)
	}
	words, err := chat.Parse(strings.NewReader("darn"))
	if err != nil {
		t.Fatal(err)
	}
	r := &rig{t: t, store: &paused{ChatStore: store.Chat}, db: store, told: make(map[game.PlayerID][]*wirepb.Said)}
	r.Service, err = New(Config{
		Talks: r.store, Restrictions: store.Chat, Blocks: store.People, Pool: pool{}, Now: now,
		Names: home.Names{Stored: store.Standings.Names, Remembered: home.Each(func(p game.PlayerID) string {
			if p == nobody {
				return ""
			}
			return fmt.Sprint("player ", p)
		})},
		Words: func() *chat.Words { return words },
		Tell: func(_ context.Context, players []game.PlayerID, n *wirepb.Notice) []game.PlayerID {
			r.mu.Lock()
			defer r.mu.Unlock()
			for _, p := range players {
				r.told[p] = append(r.told[p], n.GetSaid())
			}
			return players
		},
		Publish: func(topic string, n *wirepb.Notice) {
			if topic != "lobby" {
				t.Errorf("published to %q", topic)
			}
			r.mu.Lock()
			defer r.mu.Unlock()
			r.pushed = append(r.pushed, n.GetSaid())
		},
	})
	if err != nil {
		t.Fatal(err)
	}
	ctx, stop := context.WithCancel(context.Background())
	var running sync.WaitGroup
	running.Go(func() { r.Run(ctx) })
	t.Cleanup(func() { stop(); running.Wait() })
	return r
}

// call invokes a method and requires exactly one reply.
func (r *rig) call(player uint64, method string, want, to proto.Message) wirepb.Code {
	r.t.Helper()
	payload, err := proto.Marshal(want)
	if err != nil {
		r.t.Fatal(err)
	}
	answers := make(chan *linkpb.Response, 2)
	r.Handlers()[method]("gateway", &linkpb.Request{Method: method, Player: player, Payload: payload}, func(a *linkpb.Response) { answers <- a })
	a := <-answers
	wiretest.Answered(r.t, method, a.Code)
	if to != nil && a.Code == wirepb.Code_OK {
		if err := proto.Unmarshal(a.Payload, to); err != nil {
			r.t.Fatal(err)
		}
	}
	return a.Code
}

func (r *rig) say(player uint64, want *wirepb.SayRequest) (*wirepb.ChatLine, wirepb.Code) {
	r.t.Helper()
	reply := new(wirepb.SayReply)
	code := r.call(player, "chat.say", want, reply)
	return reply.Line, code
}

func (r *rig) lobbyPushes() []*wirepb.Said {
	r.mu.Lock()
	defer r.mu.Unlock()
	return slices.Clone(r.pushed)
}

func (r *rig) heard(player game.PlayerID) []*wirepb.Said {
	r.mu.Lock()
	defer r.mu.Unlock()
	return slices.Clone(r.told[player])
}

// Clients that enter at the same time, as after a gateway failure, share one database read.
func TestCrowdEnters(t *testing.T) {
	now := time.Unix(1_800_000_000, 0)
	r := newRig(t, func() time.Time { return now })
	r.say(7, &wirepb.SayRequest{Text: "tea?", Key: 1})
	enter := func() {
		t.Helper()
		entered := new(wirepb.EnterChatReply)
		if code := r.call(9, "chat.enter", &wirepb.EnterChatRequest{}, entered); code != wirepb.Code_OK || len(entered.Lines) != 1 || entered.Last != 1 {
			t.Fatalf("%v, %v", code, entered)
		}
	}
	for range 1000 {
		enter()
	}
	if r.store.reads != 1 {
		t.Errorf("1000 cost %d looks", r.store.reads)
	}
	now = now.Add(newestFor)
	if enter(); r.store.reads != 2 {
		t.Errorf("later, lines are %d looks old", r.store.reads)
	}
}

func TestLobby(t *testing.T) {
	r := newRig(t, nil)
	line, code := r.say(7, &wirepb.SayRequest{Text: "\x1b[31mDarn\u202e tea", Key: 1})
	if code != wirepb.Code_OK || line.Text != "**** tea" || line.Number != 1 || line.Player != 7 || line.Name != "player 7" {
		t.Fatalf("%v, %v", code, line)
	}
	again, _ := r.say(7, &wirepb.SayRequest{Text: "Darn tea", Key: 1})
	if !proto.Equal(line, again) {
		t.Errorf("sent again: %v", again)
	}
	r.say(8, &wirepb.SayRequest{Emote: wirepb.ChatLine_TEA, Key: 1})
	entered := new(wirepb.EnterChatReply)
	if code := r.call(9, "chat.enter", &wirepb.EnterChatRequest{}, entered); code != wirepb.Code_OK || len(entered.Lines) != 2 || entered.Last != 2 || entered.Forgetful {
		t.Errorf("%v, %v", code, entered)
	}
	pushed := r.lobbyPushes()
	if len(pushed) != 3 || !proto.Equal(pushed[0].Line, line) || !pushed[0].GetLobby() || pushed[2].Line.Emote != wirepb.ChatLine_TEA {
		t.Errorf("pushed: %v", pushed)
	}
	for _, bad := range []*wirepb.SayRequest{
		{Text: "no key"}, {Key: 2}, {Key: 2, Text: "\u200b"}, {Key: 2, Text: strings.Repeat("x", chat.MaxText+1)}, {Key: 2, Text: "x", Emote: 1}, {Key: 2, To: 5, Text: "to himself"},
	} {
		if _, code := r.say(5, bad); code != wirepb.Code_BAD_REQUEST {
			t.Errorf("%v: %v", bad, code)
		}
	}
	if code := r.call(0, "chat.enter", &wirepb.EnterChatRequest{}, nil); code != wirepb.Code_NOT_LOGGED_IN {
		t.Errorf("nobody enters: %v", code)
	}
}

// One player floods the lobby with 1,000 messages. Six are accepted, and other players can still post.
func TestFlood(t *testing.T) {
	now := time.Now()
	r := newRig(t, func() time.Time { return now })
	codes := make(map[wirepb.Code]int)
	for i := range uint64(1000) {
		_, code := r.say(7, &wirepb.SayRequest{Text: "buy tea", Key: i + 1})
		codes[code]++
	}
	if codes[wirepb.Code_OK] != freeLines || codes[wirepb.Code_TOO_OFTEN] != 1000-freeLines || len(r.lobbyPushes()) != freeLines {
		t.Errorf("%v, %d pushed", codes, len(r.lobbyPushes()))
	}
	if _, code := r.say(8, &wirepb.SayRequest{Text: "hello", Key: 1}); code != wirepb.Code_OK {
		t.Errorf("another one: %v", code)
	}
	// Many players together exhaust the node's rate limit.
	codes = make(map[wirepb.Code]int)
	for i := range uint64(1000) {
		_, code := r.say(100+i, &wirepb.SayRequest{Text: "hello", Key: 1})
		codes[code]++
	}
	if codes[wirepb.Code_OK] != loudLines-freeLines-1 || codes[wirepb.Code_BUSY] != 1000-codes[wirepb.Code_OK] || r.Stats().Refused != 2000-loudLines+1 {
		t.Errorf("many: %v, %+v", codes, r.Stats())
	}
}

func TestWhispers(t *testing.T) {
	r := newRig(t, nil)
	line, code := r.say(7, &wirepb.SayRequest{To: 8, Text: "hi", Key: 1})
	if heard := r.heard(8); code != wirepb.Code_OK || len(heard) != 1 || !proto.Equal(heard[0].Line, line) || heard[0].GetPrivate() != 7 || len(r.lobbyPushes()) != 0 {
		t.Fatalf("%v, %v, heard %v", code, line, heard)
	}
	talks := new(wirepb.TalksReply)
	if r.call(8, "chat.talks", &wirepb.TalksRequest{}, talks); len(talks.Talks) != 1 || talks.Talks[0].With != 7 || talks.Talks[0].Name != "player 7" || talks.Talks[0].Unread != 1 {
		t.Errorf("%v", talks)
	}
	r.call(8, "chat.read", &wirepb.ReadTalkRequest{With: 7}, nil)
	if r.call(8, "chat.talks", &wirepb.TalksRequest{}, talks); talks.Talks[0].Unread != 0 {
		t.Errorf("%v", talks)
	}

	if _, code := r.say(7, &wirepb.SayRequest{To: nobody, Text: "hi", Key: 1}); code != wirepb.Code_BAD_REQUEST {
		t.Errorf("to nobody: %v", code)
	}

	// A blocked sender gets the same reply as before the block.
	if code := r.call(8, "chat.block", &wirepb.BlockRequest{Player: 7}, nil); code != wirepb.Code_OK {
		t.Fatal(code)
	}
	line, code = r.say(7, &wirepb.SayRequest{To: 8, Text: "hello?", Key: 2})
	if code != wirepb.Code_OK || line.Number != 2 || len(r.heard(8)) != 1 {
		t.Errorf("blocked: %v, %v", code, line)
	}
	before := len(r.heard(7))
	if _, code := r.say(8, &wirepb.SayRequest{To: 7, Text: "the last word", Key: 2}); code != wirepb.Code_BAD_REQUEST || len(r.heard(7)) > before {
		t.Errorf("to a blocked player: %v, %v", code, r.heard(7))
	}
	blocked := new(wirepb.BlockedReply)
	if r.call(8, "chat.blocked", &wirepb.BlockedRequest{}, blocked); len(blocked.Players) != 1 || blocked.Players[0].Name != "player 7" {
		t.Errorf("%v", blocked)
	}
	r.call(8, "chat.block", &wirepb.BlockRequest{Player: 7, Undo: true}, nil)
	r.say(7, &wirepb.SayRequest{To: 8, Text: "there you are", Key: 3})
	lines := new(wirepb.LinesReply)
	if r.call(8, "chat.lines", &wirepb.LinesRequest{With: 7, After: 1}, lines); len(lines.Lines) != 1 || lines.Lines[0].Number != 3 || lines.Until != 3 {
		t.Errorf("%v", lines)
	}

	if err := r.Mute(t.Context(), 7, time.Now().Add(time.Hour)); err != nil {
		t.Fatal(err)
	}
	for _, to := range []uint64{0, 8} {
		if _, code := r.say(7, &wirepb.SayRequest{To: to, Text: "x", Key: 4 + to}); code != wirepb.Code_MUTED {
			t.Errorf("to %d: %v", to, code)
		}
	}
	if code := r.call(8, "chat.report", &wirepb.ReportLineRequest{With: 7, Number: 3, Text: "rude"}, nil); code != wirepb.Code_OK {
		t.Errorf("report: %v", code)
	}
	if all, _, err := r.db.Moderation.Cases(t.Context(), store.CaseQuery{About: 7, Limit: 9}); err != nil || len(all) != 1 || len(all[0].Lines) != 2 {
		t.Errorf("%v, %v", all, err)
	}
	if code := r.call(8, "chat.report", &wirepb.ReportLineRequest{With: 7, Number: 2}, nil); code != wirepb.Code_NOT_FOUND {
		t.Errorf("report of what was not heard: %v", code)
	}
	if _, err := r.report(t.Context(), 8, &wirepb.ReportLineRequest{With: 8, Number: 3}); err == nil || !strings.Contains(err.Error(), "must name another player") {
		t.Errorf("report of a conversation with oneself: %v", err)
	}
	if code := r.call(8, "chat.report", &wirepb.ReportLineRequest{With: 7, Number: 3, Text: strings.Repeat("x", maxReason+1)}, nil); code != wirepb.Code_BAD_REQUEST {
		t.Errorf("report that is too long: %v", code)
	}
}

// Table and room messages over the rate limit are refused before the blocklist check, and a panic in that check is recovered.
func TestLinesOfFew(t *testing.T) {
	now := time.Now()
	r := newRig(t, func() time.Time { return now })
	looks := 0
	r.cfg.Words = func() *chat.Words { looks++; return nil }
	codes := make(map[wirepb.Code]int)
	for range 1000 {
		_, err := r.Line(7, "hello", 0)
		codes[game.CodeOf(err, wirepb.Code_OK)]++
	}
	if looks != freeLooks || codes[wirepb.Code_OK] != freeLooks || codes[wirepb.Code_TOO_OFTEN] != 1000-freeLooks {
		t.Errorf("%d looks, %v", looks, codes)
	}
	r.cfg.Words = func() *chat.Words { panic("of a library") }
	if _, err := r.Line(8, "a trap", 0); game.CodeOf(err, 0) != wirepb.Code_INTERNAL {
		t.Errorf("a trap: %v", err)
	}
}

// A client that loses every second push asks for what it lacks, and has everything once and in order.
func TestPushLost(t *testing.T) {
	r := newRig(t, nil)
	for i := range uint64(30) {
		if _, code := r.say(i+1, &wirepb.SayRequest{Text: fmt.Sprint("line ", i+1), Key: 1}); code != wirepb.Code_OK {
			t.Fatal(code)
		}
	}
	var seen []string
	last := uint64(0)
	for i, p := range r.lobbyPushes() {
		if i%2 == 1 {
			continue // simulate a lost push
		}
		for last+1 < p.Line.Number {
			missed := new(wirepb.LinesReply)
			r.call(99, "chat.lines", &wirepb.LinesRequest{After: last, Limit: 3}, missed)
			for _, l := range missed.Lines {
				seen = append(seen, l.Text)
			}
			last = missed.Until
		}
		if p.Line.Number == last+1 {
			seen, last = append(seen, p.Line.Text), p.Line.Number
		}
	}
	rest := new(wirepb.LinesReply)
	r.call(99, "chat.lines", &wirepb.LinesRequest{After: last}, rest)
	for _, l := range rest.Lines {
		seen = append(seen, l.Text)
	}
	for i, text := range seen {
		if text != fmt.Sprint("line ", i+1) {
			t.Fatalf("%d is %q", i, text)
		}
	}
	if len(seen) != 30 {
		t.Errorf("%d lines", len(seen))
	}
}

// While the database hangs, lobby chat continues from memory without being stored, and private messages are refused. Both recover afterwards.
func TestDatabasePaused(t *testing.T) {
	if os.Getenv("TEAHOUSE_SLOW") == "" {
		t.Skip("TEAHOUSE_SLOW is not set")
	}
	r := newRig(t, nil)
	if err := r.Mute(t.Context(), 6, time.Now().Add(time.Hour)); err != nil {
		t.Fatal(err)
	}
	r.say(6, &wirepb.SayRequest{Text: "muted", Key: 1})
	r.say(7, &wirepb.SayRequest{Text: "kept", Key: 1})
	r.store.hold(true)
	for key := range uint64(3) {
		if line, code := r.say(7, &wirepb.SayRequest{Text: "not kept", Key: key + 2}); code != wirepb.Code_OK || line.Number != 0 {
			t.Fatalf("%v, %v", code, line)
		}
	}
	r.say(7, &wirepb.SayRequest{Text: "not kept", Key: 4}) // sent again
	if _, code := r.say(6, &wirepb.SayRequest{Text: "still muted", Key: 2}); code != wirepb.Code_MUTED {
		t.Errorf("muted: %v", code)
	}
	if _, code := r.say(7, &wirepb.SayRequest{To: 8, Text: "private", Key: 9}); code != wirepb.Code_UNAVAILABLE {
		t.Errorf("private: %v", code)
	}
	entered := new(wirepb.EnterChatReply)
	if r.call(9, "chat.enter", &wirepb.EnterChatRequest{}, entered); !entered.Forgetful || len(entered.Lines) != 4 || entered.Last != 1 {
		t.Errorf("%v", entered)
	}
	r.store.hold(false)
	for deadline := time.Now().Add(time.Minute); r.lobby.databaseDown.Load(); time.Sleep(10 * time.Millisecond) {
		if time.Now().After(deadline) {
			t.Fatal("the lobby does not find its database again")
		}
	}
	if line, code := r.say(8, &wirepb.SayRequest{Text: "kept again", Key: 1}); code != wirepb.Code_OK || line.Number != 2 {
		t.Errorf("%v, %v", code, line)
	}
}

// refusing is a database that is down.
type refusing struct{ talks }

type talks = store.Talks

func (refusing) Say(context.Context, []store.Line) ([]store.Line, error) {
	return nil, errors.New("gone")
}
func (refusing) Lines(context.Context, game.PlayerID, game.PlayerID, uint64, uint64, int) ([]store.Line, uint64, error) {
	return nil, 0, errors.New("gone")
}

func (refusing) MutedAfter(context.Context, time.Time, game.PlayerID, int) ([]game.PlayerID, game.PlayerID, error) {
	return nil, 0, errors.New("gone")
}

// Lobby messages are not delayed by a database that is down.
func TestAwayCostsNothing(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s, err := New(Config{
			Talks: refusing{}, Blocks: &gormstore.PeopleStore{}, Pool: pool{},
			Names: home.Names{Remembered: home.Each(func(game.PlayerID) string { return "x" }), Stored: new(gormstore.StandingStore).Names},
		})
		if err != nil {
			t.Fatal(err)
		}
		ctx, stop := context.WithCancel(t.Context())
		var running sync.WaitGroup
		running.Go(func() { s.Run(ctx) })
		began := time.Now()
		r := &rig{t: t, Service: s}
		for i := range uint64(10) {
			if line, code := r.say(i+1, &wirepb.SayRequest{Text: "x", Key: 1}); code != wirepb.Code_OK || line.Number != 0 {
				t.Fatalf("%v, %v", code, line)
			}
		}
		if spent := time.Since(began); spent != 0 {
			t.Errorf("ten lines took %v", spent)
		}
		stop()
		running.Wait()
	})
}

func TestRefusalsOfModeration(t *testing.T) { synctest.Test(t, testRefusalsOfModeration) }

func testRefusalsOfModeration(t *testing.T) {
	r := newRig(t, nil)
	post := func(player uint64, family *linkpb.Family, to uint64, want string) {
		t.Helper()
		payload, _ := proto.Marshal(&wirepb.SayRequest{To: to, Text: "hello", Key: 1})
		done := make(chan *linkpb.Response, 1)
		r.Handlers()["chat.say"]("gateway", &linkpb.Request{Player: player, Family: family, Payload: payload}, func(r *linkpb.Response) { done <- r })
		if got := <-done; got.Detail != want {
			t.Errorf("player %d: %v, want %q", player, got, want)
		}
	}
	end, account := time.Now().Add(time.Hour).UTC(), &linkpb.Family{EndsUnix: 1}
	if err := errors.Join(r.db.Chat.SetChatLimit(t.Context(), store.ChatForAccounts), r.Mute(t.Context(), 3, end)); err != nil {
		t.Fatal(err)
	}
	post(1, nil, 0, "public chat is limited to accounts")
	post(1, nil, 2, "")
	post(2, account, 0, "")
	post(3, account, 0, "muted until "+end.Format(time.RFC3339))
	for _, outage := range []bool{false, true} {
		r.lobby.databaseDown.Store(outage)
		spectator := make(chan error, 1)
		if r.MayPost(1, func(err error) { spectator <- err }); <-spectator == nil {
			t.Errorf("a guest may post to spectator chat; outage: %t", outage)
		}
	}
}
