package daily_test

import (
	"context"
	"errors"
	"log/slog"
	"maps"
	"slices"
	"sync"
	"testing"
	"testing/cryptotest"
	"testing/synctest"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/node/runtime/home"
	"teahouse/node/services/daily"
	"teahouse/node/table"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/game/fair"
	"teahouse/pkg/mahjong/tablegame"
	"teahouse/pkg/store"
	"teahouse/pkg/wire/wirepb"
	"teahouse/pkg/wire/wiretest"
)

type pool struct{}

func (pool) Submit(task func()) error { task(); return nil }

// shelf is an in-memory store.
type shelf struct {
	deals    map[int32]store.Daily
	attempts map[game.PlayerID]map[int32]store.Attempt
}

func (s *shelf) Daily(_ context.Context, d store.Daily) (store.Daily, error) {
	if _, ok := s.deals[d.Day]; !ok {
		s.deals[d.Day] = d
	}
	return s.deals[d.Day], nil
}

func (s *shelf) Dealt(_ context.Context, day int32) (store.Daily, error) {
	if d, ok := s.deals[day]; ok {
		return d, nil
	}
	return store.Daily{}, store.ErrNotFound
}

func (s *shelf) Begin(ctx context.Context, a store.Attempt) (store.Attempt, error) {
	if s.attempts[a.Player] == nil {
		s.attempts[a.Player] = map[int32]store.Attempt{}
	}
	if _, ok := s.attempts[a.Player][a.Day]; !ok {
		s.attempts[a.Player][a.Day] = a
	}
	return s.Attempt(ctx, a.Day, a.Player)
}

func (s *shelf) Attempt(_ context.Context, day int32, player game.PlayerID) (store.Attempt, error) {
	if a, ok := s.attempts[player][day]; ok {
		return a, nil
	}
	return store.Attempt{}, store.ErrNotFound
}

func (s *shelf) Answer(_ context.Context, a store.Attempt) (store.Attempt, error) {
	if old := s.attempts[a.Player][a.Day]; old.Done || old.Answers != a.Answers-1 {
		return a, store.ErrReplaced
	}
	s.attempts[a.Player][a.Day] = a
	return a, nil
}

func (s *shelf) Scores(_ context.Context, day int32) (all []store.Scored, _ error) {
	players := map[int64]int64{}
	for _, days := range s.attempts {
		if a := days[day]; a.Done {
			players[a.Points]++
		}
	}
	for _, points := range slices.Sorted(maps.Keys(players)) {
		all = append(all, store.Scored{Points: points, Players: players[points]})
	}
	return all, nil
}

func (s *shelf) Attempts(_ context.Context, player game.PlayerID, _ int) ([]store.Attempt, error) {
	return slices.Collect(maps.Values(s.attempts[player])), nil
}

// house is the service, with a clock that can be set.
type house struct {
	t     *testing.T
	s     *daily.Service
	shelf *shelf
	now   time.Time
	game  game.Game
}

func newHouse(t *testing.T) *house {
	t.Helper()
	cryptotest.SetGlobalRandom(t, 1) // fix the deals, because some random ones end before the player has a choice
	g, err := tablegame.New(tablegame.Config{})
	if err != nil {
		t.Fatal(err)
	}
	h := &house{t: t, shelf: &shelf{map[int32]store.Daily{}, map[game.PlayerID]map[int32]store.Attempt{}}, now: time.Date(2026, 12, 23, 9, 0, 0, 0, time.UTC), game: g}
	h.s, err = daily.New(daily.Config{
		Dailies: h.shelf, Games: map[string]game.Game{g.Name(): g}, Pool: pool{}, Now: func() time.Time { return h.now },
		Names: home.Names{Remembered: home.Each(func(game.PlayerID) string { return "Li Wei" }), Logger: slog.New(slog.DiscardHandler)}, Timeout: time.Minute,
	})
	if err != nil {
		t.Fatal(err)
	}
	return h
}

func (h *house) ask(method string, player uint64, want, got proto.Message) wirepb.Code {
	h.t.Helper()
	payload, err := proto.Marshal(want)
	if err != nil {
		h.t.Fatal(err)
	}
	handle := map[string]func(string, *linkpb.Request, func(*linkpb.Response)){"daily.get": h.s.Get, "daily.play": h.s.Play}[method]
	code, began := wirepb.Code_INTERNAL, time.Now()
	handle("gateway", &linkpb.Request{Method: method, Player: player, Payload: payload}, func(r *linkpb.Response) {
		if code = r.Code; code == wirepb.Code_OK {
			err = proto.Unmarshal(r.Payload, got)
		}
	})
	if err != nil {
		h.t.Fatal(err)
	}
	wiretest.Answered(h.t, method, code)
	if took := time.Since(began); method == "daily.play" && took != 50*time.Millisecond {
		h.t.Errorf("an answer takes %v: that tells for how long bots have thought", took)
	}
	return code
}

func (h *house) get(player uint64, day uint32) *wirepb.DailyReply {
	h.t.Helper()
	r := new(wirepb.DailyReply)
	if code := h.ask("daily.get", player, &wirepb.DailyRequest{Day: day}, r); code != wirepb.Code_OK {
		h.t.Fatalf("day %d: %v", day, code)
	}
	return r
}

// seat is a test player that tracks its hand from the events it receives.
type seat struct {
	h      *house
	player uint64
	day    uint32
	view   game.Follower
	rules  []byte
	last   uint64
	number uint64
	prompt uint64
	asked  []byte
	told   []string
	ended  *wirepb.HandEnded
	commit []byte
}

func (s *seat) hear(r *wirepb.DailyPlayReply) {
	s.h.t.Helper()
	s.number = r.NextNumber
	for _, e := range r.Events {
		var event wirepb.TableEvent
		if err := proto.Unmarshal(e.Event, &event); err != nil || e.Number != s.last+1 {
			s.h.t.Fatalf("event %d after %d: %v", e.Number, s.last, err)
		}
		s.last = e.Number
		s.told = append(s.told, string(e.Event))
		switch b := event.Body.(type) {
		case *wirepb.TableEvent_Opened:
			s.rules = b.Opened.Rules
		case *wirepb.TableEvent_Committed:
			s.commit = b.Committed.Commitment
		case *wirepb.TableEvent_HandStarted:
			var err error
			if s.view, err = s.h.game.Follow(0, s.rules, nil); err != nil {
				s.h.t.Fatal(err)
			}
		case *wirepb.TableEvent_Game:
			if err := s.view.Told(b.Game); err != nil {
				s.h.t.Fatal(err)
			}
		case *wirepb.TableEvent_Prompt:
			s.prompt, s.asked = e.Number, b.Prompt.Game
		case *wirepb.TableEvent_HandEnded:
			s.ended = b.HandEnded
		case *wirepb.TableEvent_RoundEnded:
			s.h.t.Error("the seed was told")
		}
	}
}

func (s *seat) send(want *wirepb.DailyPlayRequest) wirepb.Code {
	s.h.t.Helper()
	want.Day, want.Last = s.day, s.last
	r := new(wirepb.DailyPlayReply)
	code := s.h.ask("daily.play", s.player, want, r)
	if code == wirepb.Code_OK {
		s.hear(r)
	}
	return code
}

// answer returns the move that a bot of the given strength would make.
func (s *seat) answer(strength game.Strength) *wirepb.DailyPlayRequest {
	s.h.t.Helper()
	move, err := s.h.game.Think(s.rules, s.view.View(), s.asked, strength)
	if err != nil {
		s.h.t.Fatal(err)
	}
	return &wirepb.DailyPlayRequest{Number: s.number, Prompt: s.prompt, Move: move}
}

// Every player gets the same hand, once, and the wall (the tile order) stays secret until the day's hand is public.
func TestDay(t *testing.T) { synctest.Test(t, testDay) }

func testDay(t *testing.T) {
	h := newHouse(t)
	today := h.get(1, 0)
	if today.Mine != nil || today.Field != nil || today.Seed != nil || len(today.Commitment) != 32 || len(today.NextCommitment) != 32 {
		t.Fatalf("before anybody has played: %v", today)
	}
	play := func(player uint64, strength game.Strength) *seat {
		t.Helper()
		s := &seat{h: h, player: player, day: today.Day}
		if code := s.send(&wirepb.DailyPlayRequest{}); code != wirepb.Code_OK {
			t.Fatal(code)
		}
		ahead := &seat{h: h, player: player, day: today.Day, last: s.last + 1} // a client from before a restore
		if code := ahead.send(&wirepb.DailyPlayRequest{}); code != wirepb.Code_BAD_REQUEST {
			t.Errorf("resuming after an event that the hand lacks: %v", code)
		}
		if string(s.commit) != string(today.Commitment) {
			t.Error("the table commits to another deal than the day")
		}
		for s.ended == nil {
			if r := h.get(player, 0); r.Field != nil || r.Seed != nil || r.Mine.GetDone() {
				t.Fatalf("while he plays: %v", r)
			}
			want := s.answer(strength)
			if code := s.send(want); code != wirepb.Code_OK {
				t.Fatal(code)
			}
		}
		return s
	}
	first, other, third := play(1, game.Strong), play(2, game.Strong), play(3, game.Weak)
	if !slices.Equal(first.told[1:], other.told[1:]) { // skip the first event, which names the players
		t.Error("who answers alike is told something else")
	}
	if slices.Equal(first.told[1:], third.told[1:]) {
		t.Error("it makes no difference how somebody plays")
	}
	t.Logf("%d answers, %d events; the state takes %d bytes", first.number-1, first.last, len(h.shelf.attempts[1][int32(today.Day)].State))

	if code := first.send(&wirepb.DailyPlayRequest{Number: first.number, Prompt: first.prompt, Move: []byte{1}}); code != wirepb.Code_PROMPT_GONE {
		t.Errorf("an answer after the end: %v", code)
	}
	again := &seat{h: h, player: 1, day: today.Day}
	if again.send(&wirepb.DailyPlayRequest{}); !slices.Equal(again.told, first.told) {
		t.Error("who begins a second time gets another hand")
	}
	mine := h.get(1, 0)
	if f := mine.Field; f == nil || f.Players != 3 || f.Same < 2 || mine.Mine.Points != first.ended.Scores[0] || mine.Seed != nil {
		t.Errorf("%v after %v", mine, first.ended)
	}

	day := int32(today.Day)
	if _, err := h.s.Record(t.Context(), day, 1); !errors.Is(err, store.ErrNotOver) {
		t.Errorf("a record on the same day: %v", err)
	}
	h.now = time.Date(2026, 12, 24, 0, 29, 59, 0, time.UTC)
	if r := h.get(9, today.Day); r.Seed != nil || r.Field != nil {
		t.Errorf("while some still play: %v", r)
	}
	late := &seat{h: h, player: 9, day: today.Day}
	if code := late.send(&wirepb.DailyPlayRequest{}); code != wirepb.Code_NOT_FOUND {
		t.Errorf("who begins when the day is over: %v", code)
	}
	h.now = h.now.Add(time.Second)
	open := h.get(9, today.Day)
	if len(open.Seed) != fair.SeedLen || !fair.Check(today.Commitment, [fair.SeedLen]byte(open.Seed), uint64(today.Day), 1) || open.Field == nil {
		t.Errorf("the next day: %v", open)
	}
	if now := h.get(9, 0); string(now.Commitment) != string(today.NextCommitment) || now.Day != today.Day+1 {
		t.Error("the next day has another deal than was committed to")
	}
	record, err := h.s.Record(t.Context(), day, 1)
	if err != nil {
		t.Fatal(err)
	}
	told, err := table.Retell(record, func(string) (game.Game, bool) { return h.game, true })
	if err != nil || told.Info.Scores[0] != first.ended.Scores[0] || told.Players[0] != 1 {
		t.Errorf("%v, %v", told, err)
	}
	if code := h.ask("daily.get", 1, &wirepb.DailyRequest{Day: today.Day + 2}, &wirepb.DailyReply{}); code != wirepb.Code_NOT_FOUND {
		t.Errorf("a day to come: %v", code)
	}
}

// A move cannot be taken back, and a resent move gets the same reply.
func TestAnswers(t *testing.T) { synctest.Test(t, testAnswers) }

func testAnswers(t *testing.T) {
	h := newHouse(t)
	s := &seat{h: h, player: 1, day: h.get(1, 0).Day}
	s.send(&wirepb.DailyPlayRequest{})
	want := s.answer(game.Strong)
	before := s.last
	if code := s.send(want); code != wirepb.Code_OK {
		t.Fatal(code)
	}
	heard := slices.Clone(s.told)
	s.last, s.told = before, s.told[:before]
	if code := s.send(want); code != wirepb.Code_OK || !slices.Equal(s.told, heard) {
		t.Errorf("a repetition: %v, %d events after %d", code, len(s.told), len(heard))
	}
	for what, c := range map[string]struct {
		change func(*wirepb.DailyPlayRequest)
		code   wirepb.Code
	}{
		"another answer in its place": {func(w *wirepb.DailyPlayRequest) { w.Move = s.answer(game.Strong).Move }, wirepb.Code_NUMBER_REUSED},
		"another number":              {func(w *wirepb.DailyPlayRequest) { w.Number++ }, wirepb.Code_PROMPT_GONE},
		"a later number":              {func(w *wirepb.DailyPlayRequest) { w.Number += 2 }, wirepb.Code_NUMBER_GAP},
		"a question to come":          {func(w *wirepb.DailyPlayRequest) { w.Number++; w.Prompt = s.last + 9 }, wirepb.Code_PROMPT_UNKNOWN},
		"auto-play":                   {func(w *wirepb.DailyPlayRequest) { w.Number++; w.Prompt = 0 }, wirepb.Code_NOT_OFFERED},
	} {
		other := proto.CloneOf(want)
		c.change(other)
		if code := s.send(other); code != c.code {
			t.Errorf("%s: %v, want %v", what, code, c.code)
		}
	}
	stranger := &seat{h: h, player: 2, day: s.day}
	if code := stranger.send(want); code != wirepb.Code_NOT_FOUND {
		t.Errorf("an answer before the beginning: %v", code)
	}
}

// diary is an in-memory store (shelf) that is safe for concurrent use.
type diary struct {
	shelf
	mu sync.Mutex
}

func (d *diary) Daily(ctx context.Context, one store.Daily) (store.Daily, error) {
	d.mu.Lock()
	defer d.mu.Unlock()
	return d.shelf.Daily(ctx, one)
}

// Each day's hand is created the day before, even if no player asks for it.
func TestMadeTheDayBefore(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		mahjong, err := tablegame.New(tablegame.Config{})
		if err != nil {
			t.Fatal(err)
		}
		store := &diary{shelf: shelf{deals: map[int32]store.Daily{}}}
		s, err := daily.New(daily.Config{Dailies: store, Games: map[string]game.Game{mahjong.Name(): mahjong}, Pool: pool{}, Now: time.Now})
		if err != nil {
			t.Fatal(err)
		}
		ctx, cancel := context.WithCancel(t.Context())
		ended := make(chan error)
		go func() { ended <- s.Run(ctx) }()
		for range 3 {
			synctest.Wait()
			tomorrow := int32(time.Now().Add(24*time.Hour).Unix() / 86400)
			store.mu.Lock()
			if _, ok := store.deals[tomorrow]; !ok {
				t.Errorf("day %d has no hand the day before", tomorrow)
			}
			store.mu.Unlock()
			time.Sleep(24 * time.Hour)
		}
		cancel()
		if err := <-ended; err != nil {
			t.Error(err)
		}
	})
}
