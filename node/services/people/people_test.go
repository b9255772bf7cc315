package people

import (
	"context"
	"errors"
	"fmt"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/node/runtime/home"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/store"
	"teahouse/pkg/store/gormstore"
	"teahouse/pkg/wire/wirepb"
	"teahouse/pkg/wire/wiretest"
)

// pool runs tasks immediately.
type pool struct{}

func (pool) Submit(task func()) error {
	task()
	return nil
}

type rig struct {
	*Service
	t     *testing.T
	store *gormstore.Store
	here  map[game.PlayerID]wirepb.Friend_Presence
	now   time.Time
	away  bool // the news cannot be read

	mu   sync.Mutex
	told []string
}

func (r *rig) News(ctx context.Context, now time.Time, limit int) ([]store.Announcement, error) {
	if r.away {
		return nil, errors.New("away")
	}
	return r.store.People.News(ctx, now, limit)
}

func (r *rig) Announce(ctx context.Context, a store.Announcement) (store.Announcement, error) {
	return r.store.People.Announce(ctx, a)
}

func newRig(t *testing.T) *rig {
	db, err := gormstore.Open(t.Context(), gormstore.Config{DSN: "sqlite:" + filepath.Join(t.TempDir(), "people.db")})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { db.Close() })
	if err := db.Schema.Migrate(t.Context()); err != nil {
		t.Fatal(err)
	}
	r := &rig{t: t, store: db, here: make(map[game.PlayerID]wirepb.Friend_Presence), now: time.Date(2026, 5, 4, 3, 2, 1, 0, time.UTC)}
	r.Service, err = New(Config{
		People: db.People, News: r, Results: db.Results, Standings: db.Standings.Standings, Pool: pool{}, Now: func() time.Time { return r.now },
		Names: home.Names{Stored: db.Standings.Names, Remembered: home.Each(func(p game.PlayerID) string {
			if p > 100 {
				return ""
			}
			return fmt.Sprint("player ", p)
		})},
		Find: func(_ context.Context, name string) (game.PlayerID, error) {
			if name == "zhou" {
				return 8, nil
			}
			if name == "outage" {
				return 0, errors.New("connection refused")
			}
			return 0, store.ErrNotFound
		},
		Public: func() []string { return []string{"standard"} },
		Tables: func(_ context.Context, players ...game.PlayerID) map[game.PlayerID]game.TableID {
			tables := make(map[game.PlayerID]game.TableID)
			for _, p := range players {
				tables[p] = game.TableID(p) + 900
			}
			return tables
		},
		Kicked: func(_ context.Context, member game.PlayerID, room uint32, other game.PlayerID) bool {
			return member == 7 && room == 666 && other == 8
		},
		Seated: func(_ context.Context, player game.PlayerID) bool { return player == 7 },
		Here: func(_ context.Context, players []game.PlayerID) map[game.PlayerID]wirepb.Friend_Presence {
			return r.here
		},
		Tell: func(_ context.Context, players []game.PlayerID, n *wirepb.Notice) (reached []game.PlayerID) {
			for _, p := range players {
				r.tell(fmt.Sprint(p), n)
				if r.here[p] != wirepb.Friend_AWAY {
					reached = append(reached, p)
				}
			}
			return reached
		},
		Publish: r.tell,
	})
	if err != nil {
		t.Fatal(err)
	}
	return r
}

func (r *rig) tell(to string, n *wirepb.Notice) {
	r.mu.Lock()
	defer r.mu.Unlock()
	var what string
	switch b := n.Body.(type) {
	case *wirepb.Notice_Friend:
		what = fmt.Sprint(b.Friend.Player, " ", b.Friend.Name, " ", b.Friend.State, " ", b.Friend.Presence, at(b.Friend))
	case *wirepb.Notice_Invited:
		what = fmt.Sprint(b.Invited.By.Name, " to ", b.Invited.Room)
	case *wirepb.Notice_News:
		what = b.News.En + b.News.Zh
	}
	r.told = append(r.told, to+": "+what)
}

func (r *rig) wantTold(want ...string) {
	r.t.Helper()
	r.mu.Lock()
	defer r.mu.Unlock()
	if !slices.Equal(r.told, want) {
		r.t.Errorf("told:\n%s\nwant:\n%s", strings.Join(r.told, "\n"), strings.Join(want, "\n"))
	}
	r.told = nil
}

func (r *rig) call(player uint64, method string, want, to proto.Message) wirepb.Code {
	r.t.Helper()
	payload, err := proto.Marshal(want)
	if err != nil {
		r.t.Fatal(err)
	}
	var answers []*linkpb.Response
	r.Handlers()[method]("gateway", &linkpb.Request{Method: method, Player: player, Payload: payload}, func(a *linkpb.Response) { answers = append(answers, a) })
	if len(answers) != 1 {
		r.t.Fatalf("%d answers, want one", len(answers))
	}
	wiretest.Answered(r.t, method, answers[0].Code)
	if to != nil {
		if err := proto.Unmarshal(answers[0].Payload, to); err != nil {
			r.t.Fatal(err)
		}
	}
	return answers[0].Code
}

func (r *rig) friends(player uint64) string {
	r.t.Helper()
	list := new(wirepb.FriendsReply)
	r.call(player, "friend.list", &wirepb.FriendsRequest{}, list)
	var all []string
	for _, f := range list.Friends {
		all = append(all, fmt.Sprint(f.Name, " ", f.State, " ", f.Presence, at(f)))
	}
	return strings.Join(all, ", ")
}

// at formats the table at which a friend can be watched, or returns "".
func at(f *wirepb.Friend) string {
	if f.Table == 0 {
		return ""
	}
	return fmt.Sprint(" at ", f.Table)
}

func TestFriends(t *testing.T) {
	r := newRig(t)
	r.here[8] = wirepb.Friend_PLAYING
	r.call(7, "friend.ask", &wirepb.AskFriendRequest{Name: "zhou"}, nil)
	r.wantTold("8: 7 player 7 ASKS AWAY")
	if got := r.friends(8); got != "player 7 ASKS AWAY" {
		t.Error(got)
	}
	if got := r.friends(7); got != "" {
		t.Errorf("who was asked is listed: %s", got)
	}
	r.call(8, "friend.ask", &wirepb.AskFriendRequest{Player: 7}, nil)
	r.wantTold("7: 8 player 8 FRIENDS PLAYING at 908", "8: 7 player 7 FRIENDS AWAY")
	if got := r.friends(7); got != "player 8 FRIENDS PLAYING at 908" {
		t.Error(got)
	}

	invite := new(wirepb.InviteReply)
	if code := r.call(7, "friend.invite", &wirepb.InviteRequest{Player: 8, Room: 12345}, invite); code != wirepb.Code_OK || !invite.There {
		t.Errorf("%v, %v", code, invite)
	}
	r.wantTold("8: player 7 to 12345")
	if r.call(8, "friend.invite", &wirepb.InviteRequest{Player: 7, Room: 12345}, invite); invite.There {
		t.Error("who is away was there")
	}
	r.told = nil
	for _, c := range []struct {
		want *wirepb.InviteRequest
		code wirepb.Code
	}{
		{&wirepb.InviteRequest{Player: 9, Room: 12345}, wirepb.Code_NOT_FOUND},
		{&wirepb.InviteRequest{Player: 8, Room: 666}, wirepb.Code_KICKED},
		{&wirepb.InviteRequest{Player: 8}, wirepb.Code_BAD_REQUEST},
		{&wirepb.InviteRequest{Player: 8, Room: 1_000_000}, wirepb.Code_BAD_REQUEST},
	} {
		if code := r.call(7, "friend.invite", c.want, nil); code != c.code {
			t.Errorf("%v: %v", c.want, code)
		}
	}

	r.Moved(7, wirepb.Friend_WAITING)
	r.wantTold("8: 7 player 7 FRIENDS WAITING")
	r.call(8, "friend.drop", &wirepb.DropFriendRequest{Player: 7}, nil)
	r.Moved(7, wirepb.Friend_ONLINE)
	r.wantTold()
	for _, bad := range []*wirepb.AskFriendRequest{{}, {Player: 7}, {Player: 8, Name: "zhou"}} {
		if code := r.call(7, "friend.ask", bad, nil); code != wirepb.Code_BAD_REQUEST {
			t.Errorf("%v: %v", bad, code)
		}
	}
}

// Replies reveal neither which names exist nor which players have blocked the caller, and a rate limit prevents trying all names.
func TestNobodyIsEnumerated(t *testing.T) {
	r := newRig(t)
	if err := r.store.People.Block(t.Context(), 9, 7, true, 9, r.now); err != nil {
		t.Fatal(err)
	}
	for _, want := range []*wirepb.AskFriendRequest{{Name: "zhou"}, {Name: "nobody"}, {Player: 9}, {Player: 1 << 60}} {
		reply := new(wirepb.AskFriendReply)
		if code := r.call(7, "friend.ask", want, reply); code != wirepb.Code_OK || !proto.Equal(reply, new(wirepb.AskFriendReply)) {
			t.Errorf("%v: %v, %v", want, code, reply)
		}
	}
	if got := r.friends(7) + r.friends(9); got != "" {
		t.Error(got)
	}
	for range freeAsks - 4 {
		r.call(7, "friend.ask", &wirepb.AskFriendRequest{Name: "nobody"}, nil)
	}
	if code := r.call(7, "friend.ask", &wirepb.AskFriendRequest{Name: "nobody"}, nil); code != wirepb.Code_TOO_OFTEN {
		t.Error(code)
	}
}

func TestNothingReachesABlockedPlayer(t *testing.T) {
	r := newRig(t)
	if err := r.store.People.Block(t.Context(), 7, 8, true, 9, r.now); err != nil {
		t.Fatal(err)
	}
	for _, want := range []*wirepb.AskFriendRequest{{Name: "zhou"}, {Player: 8}} {
		if code := r.call(7, "friend.ask", want, nil); code != wirepb.Code_BAD_REQUEST {
			t.Errorf("%v: %v", want, code)
		}
	}
	if code := r.call(7, "friend.invite", &wirepb.InviteRequest{Player: 8, Room: 1}, nil); code != wirepb.Code_BAD_REQUEST {
		t.Errorf("an invitation: %v", code)
	}
	r.wantTold()
	if got := r.friends(8); got != "" {
		t.Error(got)
	}
}

func TestAFriendRequestFailsWhileTheDatabaseIsDown(t *testing.T) {
	if code := newRig(t).call(7, "friend.ask", &wirepb.AskFriendRequest{Name: "outage"}, nil); code != wirepb.Code_UNAVAILABLE {
		t.Errorf("a request that was not stored gets %v", code)
	}
}

func TestPerson(t *testing.T) {
	r := newRig(t)
	for i, queue := range []string{"standard", "practice", "standard"} {
		err := r.store.Results.Settle(t.Context(), store.HandResult{
			Key: store.HandKey{Cluster: "c", Table: game.MakeTableID(1, uint64(i+1)), Hand: 1}, Game: "mahjong", Queue: queue, Mode: "xuezhan", Practice: queue == "practice",
			Players: []game.PlayerID{8, 0}, Names: []string{"zhou", "bot"}, Scores: []int64{int64(i + 1), -int64(i + 1)}, Totals: []int64{int64(i + 1), -int64(i + 1)},
			Last: true, Finished: r.now,
		})
		if err != nil {
			t.Fatal(err)
		}
	}
	p := new(wirepb.PersonReply)
	if code := r.call(7, "player.profile", &wirepb.PersonRequest{Player: 8}, p); code != wirepb.Code_OK || p.Name != "player 8" || p.Score != 4 || p.Hands != 2 || p.Friend.GetState() != wirepb.Friend_NONE {
		t.Errorf("%v, %v", code, p)
	}
	if len(p.Recent) != 2 || p.Recent[0].Score != 3 || p.Recent[1].Score != 1 {
		t.Errorf("recent: %v", p.Recent)
	}
	if len(p.Modes) != 1 || p.Modes[0].Mode != "xuezhan" || p.Modes[0].Score != 4 || p.Modes[0].Rating <= 1000 {
		t.Errorf("modes: %v", p.Modes)
	}
	p.Reset()
	if code := r.call(7, "player.profile", &wirepb.PersonRequest{Player: 9}, p); code != wirepb.Code_OK || p.Rating != 1000 || p.Hands != 0 {
		t.Errorf("a newcomer: %v, %v", code, p)
	}
	r.here[7] = wirepb.Friend_PLAYING
	for caller, want := range map[uint64]wirepb.Friend_Presence{7: wirepb.Friend_PLAYING, 8: wirepb.Friend_AWAY} {
		p.Reset()
		if code := r.call(caller, "player.profile", &wirepb.PersonRequest{Player: 7}, p); code != wirepb.Code_OK || p.Friend.GetPresence() != want {
			t.Errorf("player %d reads the presence of player 7: %v, %v, want %v", caller, code, p.Friend, want)
		}
	}
	for _, c := range []struct {
		player     game.PlayerID // only player 7 has a live seat
		here, want wirepb.Friend_Presence
	}{
		{7, wirepb.Friend_ONLINE, wirepb.Friend_PLAYING},
		{7, wirepb.Friend_AWAY, wirepb.Friend_AWAY},
		{9, wirepb.Friend_ONLINE, wirepb.Friend_ONLINE},
	} {
		r.here[c.player] = c.here
		p.Reset()
		code := r.call(uint64(c.player), "player.profile", &wirepb.PersonRequest{Player: uint64(c.player)}, p)
		if code != wirepb.Code_OK || p.Friend.GetPresence() != c.want {
			t.Errorf("the own profile of player %d, who is %v: %v, %v, want %v", c.player, c.here, code, p.Friend, c.want)
		}
	}
	if code := r.call(7, "player.profile", &wirepb.PersonRequest{Player: 101}, nil); code != wirepb.Code_NOT_FOUND {
		t.Errorf("nobody: %v", code)
	}
}

func TestNews(t *testing.T) {
	r := newRig(t)
	list := func() (wirepb.Code, string) {
		t.Helper()
		reply := new(wirepb.NewsReply)
		code := r.call(0, "news.list", &wirepb.NewsRequest{}, reply)
		var all []string
		for _, n := range reply.News {
			all = append(all, n.En)
		}
		return code, strings.Join(all, ",")
	}
	r.away = true
	if code, _ := list(); code != wirepb.Code_UNAVAILABLE {
		t.Errorf("never read: %v", code)
	}
	r.away = false
	if _, err := r.Service.Announce(t.Context(), store.Announcement{En: "tea\x07 is ready", AtLogin: true, Until: r.now.Add(time.Minute)}); err != nil {
		t.Fatal(err)
	}
	r.wantTold("news: tea is ready")
	if _, got := list(); got != "tea is ready" {
		t.Error(got)
	}
	r.away = true
	r.now = r.now.Add(newsEvery)
	if _, got := list(); got != "tea is ready" {
		t.Errorf("without the database: %q", got)
	}
	r.away = false
	r.now = r.now.Add(time.Hour)
	if _, got := list(); got != "" {
		t.Errorf("it is over: %q", got)
	}
	for _, bad := range []store.Announcement{{}, {En: "\u200b"}, {En: "late", Until: r.now}} {
		if _, err := r.Service.Announce(t.Context(), bad); game.CodeOf(err, 0) != wirepb.Code_BAD_REQUEST {
			t.Errorf("%+v: %v", bad, err)
		}
	}
}
