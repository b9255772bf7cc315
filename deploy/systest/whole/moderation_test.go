package whole

import (
	"fmt"
	"slices"
	"sync/atomic"
	"testing"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/bench/chaos"
	"teahouse/pkg/client"
	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/wire/wirepb"
)

// The readers are spread over all owner nodes, each of which caches what it has served.
func TestTakedownsReachEveryNode(t *testing.T) {
	slow(t)
	simulate(t, 1, 5, 2, nil, func(w *world) {
		t, ctx, clients := w.t, w.t.Context(), w.net.Start(chaos.Clients)
		defer clients.Kill()
		var removals atomic.Int64
		var players []*client.Client
		for i := range 32 {
			c, err := client.Dial(ctx, client.Config{
				Addr: w.addr(w.gateways[i%2], clientPort), Dial: clients.Dial, Name: fmt.Sprint("guest", i),
				Hooks: client.Hooks{Noticed: func(n *wirepb.Notice) {
					if i >= 2 && n.GetRemoved() != nil {
						removals.Add(1)
					}
				}},
			})
			w.must(err)
			defer c.Close()
			players = append(players, c)
		}
		banned, renamed, readers := players[0], players[1], players[2:]
		say := func(c *client.Client, key uint64, text string) uint64 {
			said := new(wirepb.SayReply)
			w.must(c.Call(ctx, "chat.say", 0, &wirepb.SayRequest{Text: text, Key: key}, said))
			return said.Line.Number
		}
		say(banned, 1, "spam")
		say(renamed, 1, "hello")
		rude := say(renamed, 2, "rude")
		news, err := w.operator.Announce(ctx, &linkpb.Announcement{En: "typo"})
		w.must(err)
		allSee := func(want ...string) {
			t.Helper()
			time.Sleep(10 * time.Millisecond) // long enough for the nodes to be notified, but too short for any cache to expire
			for _, c := range readers {
				lobby, list := new(wirepb.EnterChatReply), new(wirepb.NewsReply)
				w.must(c.Call(ctx, "chat.enter", 0, new(wirepb.EnterChatRequest), lobby))
				w.must(c.Call(ctx, "news.list", 0, new(wirepb.NewsRequest), list))
				var got []string
				for _, line := range lobby.Lines {
					got = append(got, line.Name+": "+line.Text)
				}
				for _, n := range list.News {
					got = append(got, n.En)
				}
				if !slices.Equal(got, want) {
					t.Fatalf("player %d sees %q, want %q", c.Player(), got, want)
				}
			}
		}
		profileShows := func(want string) {
			t.Helper()
			for _, c := range readers {
				person := new(wirepb.PersonReply)
				if w.must(c.Call(ctx, "player.profile", 0, &wirepb.PersonRequest{Player: uint64(renamed.Player())}, person)); person.Name != want {
					t.Fatalf("player %d sees the name %q, want %q", c.Player(), person.Name, want)
				}
			}
		}
		admin := func(method string, req, reply proto.Message) { w.must(w.operator.Ask(ctx, method, req, reply)) }
		allSee("guest0: spam", "guest1: hello", "guest1: rude", "typo")

		_, err = w.operator.Ban(ctx, banned.Player(), linkpb.Ban_BAN)
		w.must(err)
		allSee("guest1: hello", "guest1: rude", "typo")
		admin(link.MethodRemoveMessages, &linkpb.RemoveMessages{Number: rude}, new(linkpb.RemoveMessagesReply))
		allSee("guest1: hello", "typo")
		admin(link.MethodRemoveAnnouncement, &linkpb.RemoveAnnouncement{Id: news}, new(linkpb.RemoveAnnouncementReply))
		allSee("guest1: hello")
		profileShows("guest1")
		name := new(linkpb.RemoveNameReply)
		admin(link.MethodRemoveName, &linkpb.RemoveName{Player: uint64(renamed.Player())}, name)
		allSee(name.Name + ": hello")
		time.Sleep(600 * time.Millisecond) // until the followers of an idle coordinator have applied the change
		profileShows(name.Name)
		if got, want := removals.Load(), 3*int64(len(readers)); got != want {
			t.Errorf("the readers got %d notices of a removal, want %d", got, want)
		}
	})
}
