package systest

import (
	"context"
	"fmt"
	"slices"
	"sync"
	"sync/atomic"
	"syscall"
	"testing"

	"teahouse/deploy/cluster"
	"teahouse/pkg/client"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// TestTalk: players on two nodes chat and become friends, an operator moderates, and the database is paused in between.
func TestTalk(t *testing.T) {
	slow(t)
	t.Parallel()
	needMariaDB(t).Stop() // only an availability check; the cluster runs its own server
	c := start(t, cluster.Config{Nodes: 2, Database: cluster.MariaDB})
	now, err := c.State(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	ctx, cancel := context.WithTimeout(t.Context(), patience)
	defer cancel()
	var people []player
	for range 2 {
		people = append(people, join(t, now.Address, new(atomic.Int64)))
	}
	a, b := people[0], people[1]
	var mu sync.Mutex
	var told []*wirepb.Notice
	listener, err := client.Dial(ctx, client.Config{Addr: now.Address, Hooks: client.Hooks{Noticed: func(n *wirepb.Notice) {
		mu.Lock()
		defer mu.Unlock()
		told = append(told, n)
	}}})
	if err != nil {
		t.Fatal(err)
	}
	defer listener.Close()
	people = append(people, player{listener, new(atomic.Int64)})
	hears := func(what string, is func(*wirepb.Notice) bool) {
		t.Helper()
		eventually(t, what, func() bool {
			mu.Lock()
			defer mu.Unlock()
			return slices.ContainsFunc(told, is)
		})
	}
	if err := listener.Repeat(ctx, "chat.enter", 0, &wirepb.EnterChatRequest{}, nil); err != nil {
		t.Fatal(err)
	}
	key := uint64(0)
	say := func(p player, to game.PlayerID, text string) (*wirepb.ChatLine, wirepb.Code) {
		t.Helper()
		key++
		reply := new(wirepb.SayReply)
		if err := p.Call(ctx, "chat.say", 0, &wirepb.SayRequest{To: uint64(to), Text: text, Key: key}, reply); err != nil {
			return nil, game.CodeOf(err, wirepb.Code_INTERNAL)
		}
		return reply.Line, wirepb.Code_OK
	}
	for _, p := range people { // a guest's owner node learns of the guest shortly after the login
		eventually(t, "a player's name", func() bool {
			profile := new(wirepb.ProfileReply)
			return p.Repeat(ctx, "account.profile", 0, &wirepb.ProfileRequest{}, profile) == nil && profile.Name != ""
		})
	}
	for i, p := range people {
		line, code := say(p, 0, fmt.Sprint("hello ", i+1))
		if code != wirepb.Code_OK || line.Number != uint64(i+1) || line.Name == "" || line.Player != uint64(p.Player()) {
			t.Fatalf("%v, %v", code, line)
		}
	}
	// Retry, because a subscriber misses messages sent before the nodes know of the subscription. It sees only a gap in the numbers.
	eventually(t, "a line of the lobby", func() bool {
		say(b, 0, "is anybody there?")
		mu.Lock()
		defer mu.Unlock()
		return slices.ContainsFunc(told, func(n *wirepb.Notice) bool { return n.GetSaid().GetLobby() && n.GetSaid().Line.Number > 3 })
	})
	if _, code := say(a, listener.Player(), "psst"); code != wirepb.Code_OK {
		t.Fatal(code)
	}
	hears("a private word", func(n *wirepb.Notice) bool { return n.GetSaid().GetPrivate() == uint64(a.Player()) })
	friends := func(p player) []*wirepb.Friend {
		t.Helper()
		reply := new(wirepb.FriendsReply)
		if err := p.Repeat(ctx, "friend.list", 0, &wirepb.FriendsRequest{}, reply); err != nil {
			t.Fatal(err)
		}
		return reply.Friends
	}
	for _, pair := range [][2]player{{a, b}, {b, a}, {b, people[2]}, {people[2], b}} {
		if err := pair[0].Repeat(ctx, "friend.ask", 0, &wirepb.AskFriendRequest{Player: uint64(pair[1].Player())}, nil); err != nil {
			t.Fatal(err)
		}
	}
	if got := friends(a); len(got) != 1 || got[0].State != wirepb.Friend_FRIENDS || got[0].Name == "" || got[0].Player != uint64(b.Player()) {
		t.Errorf("friends: %v", got)
	}

	if err := b.Repeat(ctx, "friend.invite", 0, &wirepb.InviteRequest{Player: uint64(listener.Player()), Room: 48213}, nil); err != nil {
		t.Fatal(err)
	}
	hears("an invitation", func(n *wirepb.Notice) bool { return n.GetInvited().GetRoom() == 48213 })
	if _, err := b.Join(ctx, &wirepb.JoinRequest{Queue: "standard", Mode: "xuezhan"}); err != nil {
		t.Fatal(err)
	}
	hears("that a friend waits", func(n *wirepb.Notice) bool {
		return n.GetFriend().GetPlayer() == uint64(b.Player()) && n.GetFriend().Presence >= wirepb.Friend_WAITING
	})

	operator := operate(t, now)
	if err := operator.Mute(ctx, a.Player(), 0); err != nil {
		t.Fatal(err)
	}
	if _, code := say(a, 0, "buy my tea"); code != wirepb.Code_MUTED {
		t.Errorf("muted: %v", code)
	}
	if _, err := operator.Ban(ctx, a.Player(), linkpb.Ban_UNMUTE); err != nil {
		t.Fatal(err)
	}
	if _, code := say(a, 0, "sorry"); code != wirepb.Code_OK {
		t.Errorf("unmuted: %v", code)
	}
	if _, err := operator.Announce(ctx, &linkpb.Announcement{En: "tea is ready"}); err != nil {
		t.Fatal(err)
	}
	hears("news", func(n *wirepb.Notice) bool { return n.GetNews().GetEn() == "tea is ready" })
	eventually(t, "a list of news", func() bool {
		news := new(wirepb.NewsReply)
		return a.Repeat(ctx, "news.list", 0, &wirepb.NewsRequest{}, news) == nil && len(news.News) == 1
	})

	if err := c.Kill(ctx, "database", syscall.SIGSTOP); err != nil {
		t.Fatal(err)
	}
	if line, code := say(people[2], 0, "is anybody there?"); code != wirepb.Code_OK || line.Number != 0 {
		t.Errorf("the lobby without its database: %v, %v", code, line)
	}
	if _, code := say(people[2], a.Player(), "psst"); code != wirepb.Code_UNAVAILABLE {
		t.Errorf("a private word without the database: %v", code)
	}
	if err := c.Kill(ctx, "database", syscall.SIGCONT); err != nil {
		t.Fatal(err)
	}
	eventually(t, "a lobby that is kept again", func() bool {
		line, code := say(people[2], 0, "here I am")
		return code == wirepb.Code_OK && line.Number != 0
	})
	lines := new(wirepb.LinesReply)
	if err := a.Repeat(ctx, "chat.lines", 0, &wirepb.LinesRequest{After: 3, Limit: 100}, lines); err != nil || !slices.ContainsFunc(lines.Lines, func(l *wirepb.ChatLine) bool { return l.Text == "sorry" }) {
		t.Errorf("%v, %v", lines, err)
	}
}
