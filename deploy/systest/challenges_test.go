package systest

import (
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"syscall"
	"testing"

	"teahouse/deploy/cluster"
	"teahouse/node/services/backend"
	"teahouse/pkg/client"
	"teahouse/pkg/game"
	"teahouse/pkg/store"
	"teahouse/pkg/wire/wirepb"
)

// A challenge link survives a restart and starts its match while the challenger is offline. The match has a rematch after its result
// was dismissed. Then accounts challenge each other by name, also for a rated match and when one has blocked the other.
func TestChallenges(t *testing.T) {
	t.Parallel()
	var events sync.Map // webhook bodies, by type and challenge
	receiver := httptest.NewServer(http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) {
		var e struct {
			Type string
			Data struct{ Challenge string }
		}
		if body, _ := io.ReadAll(r.Body); json.Unmarshal(body, &e) == nil {
			events.Store(e.Type+e.Data.Challenge, string(body))
		}
	}))
	t.Cleanup(receiver.Close)
	secret, queues := filepath.Join(t.TempDir(), "secret"), filepath.Join(t.TempDir(), "queues.json")
	must(t, os.WriteFile(secret, []byte("whsec_"+strings.Repeat("AbCd", 11)), 0o600))
	must(t, os.WriteFile(queues, []byte(`{"queues": [{"name": "daily", "correspondence": true, "rated_challenges": 2, "modes": [{"name": "g", "game": "gomoku"}]}]}`), 0o600))
	running := start(t, cluster.Config{Nodes: 1, Queues: queues, Backend: backend.Config{WebhookURL: receiver.URL, SecretFile: secret}})
	ctx, now := ready(t, running)

	dial := func(cfg client.Config) *client.Client {
		t.Helper()
		cfg.Addr = now.Address
		c, err := client.Dial(ctx, cfg)
		must(t, err)
		t.Cleanup(func() { c.Close() })
		return c
	}
	got := func(c *wirepb.Challenge, err error) *wirepb.Challenge {
		t.Helper()
		must(t, err)
		return c
	}
	announces := func(kind string, c *wirepb.Challenge, parts ...string) {
		t.Helper()
		var body any
		eventually(t, kind+" arrives", func() (ok bool) { body, ok = events.Load(fmt.Sprint(kind, c.Id)); return ok })
		for _, part := range parts {
			if text := body.(string); !strings.Contains(text, part) || c.Link != "" && strings.Contains(text, c.Link) {
				t.Errorf("%s lacks %s, or has the link", body, part)
			}
		}
	}
	only := func(c *client.Client, state wirepb.Match_State) (m *wirepb.Match) {
		t.Helper()
		eventually(t, fmt.Sprint("one match is ", state), func() bool {
			list, err := c.Matches(ctx)
			if err != nil || len(list.Matches) != 1 {
				return false
			}
			m = list.Matches[0]
			return m.State == state && (state == wirepb.Match_FINISHED || len(m.Turn) > 0)
		})
		return m
	}
	// finish resigns the players' match, dismisses its result, and returns it as the first player saw it at the start.
	finish := func(players ...*client.Client) *wirepb.Match {
		t.Helper()
		m := only(players[0], wirepb.Match_OPEN)
		table, err := players[0].OpenMatch(ctx, m.Id)
		must(t, err)
		_, err = table.Resign(ctx)
		must(t, err)
		for _, c := range players {
			only(c, wirepb.Match_FINISHED)
			must(t, c.SeeMatch(ctx, m.Id))
		}
		eventually(t, "the match has left the list", func() bool {
			list, err := players[0].Matches(ctx)
			return err == nil && len(list.Matches) == 0
		})
		return m
	}

	ann := dial(client.Config{Name: "Ann"})
	play := &wirepb.RoomPlay{Game: "gomoku", Hands: 1, TurnMs: new(uint32(86_400_000))}
	sent := got(ann.SendChallenge(ctx, &wirepb.ChallengeSendRequest{LinkSeats: 1, Play: play}))
	ann.Close()
	must(t, running.Kill(ctx, "node-1", syscall.SIGKILL))
	eventually(t, "the node starts again", func() bool { return running.Start(ctx, "node-1") == nil })
	must(t, running.AwaitHealthy(ctx))

	bob, link := dial(client.Config{}), &wirepb.ChallengeRequest{Link: sent.Link}
	if shown := got(bob.ShowChallenge(ctx, link)); shown.Seats[0].Name != "Ann" || shown.Play.GetTurnMs() != play.GetTurnMs() {
		t.Errorf("the link shows %v", shown)
	}
	for range 2 {
		if state := got(bob.AcceptChallenge(ctx, link)).State; state != wirepb.Challenge_STARTED {
			t.Fatalf("the challenge is %v", state)
		}
	}
	announces(store.ChallengeCreated, sent, fmt.Sprintf(`"challenger":{"player":"%d"}`, ann.Player()), `"free_seats":1`)
	announces(store.ChallengeEnded, sent, `"outcome":"started"`, fmt.Sprintf(`"table":"%d"`, only(bob, wirepb.Match_OPEN).Id))

	ann = dial(client.Config{Token: ann.Token()})
	first := finish(bob, ann)
	asked := got(bob.ChallengeRematch(ctx, first.Id))
	if list, err := ann.Matches(ctx); err != nil || len(list.Challenges) != 1 || list.Challenges[0].Rematch != first.Id {
		t.Fatalf("the opponent's list: %v, %v", list, err)
	}
	if crossing := got(ann.ChallengeRematch(ctx, first.Id)); crossing.Id != asked.Id || crossing.Play.GetTurnMs() != play.GetTurnMs() {
		t.Errorf("the second call gets %v after %v", crossing, asked)
	}
	if second := only(bob, wirepb.Match_OPEN); second.YourTurn == first.YourTurn || second.Hands != 1 {
		t.Errorf("the rematch of %v is %v", first, second)
	}

	const password = "correct horse"
	cat, dan := dial(client.Config{Name: "Cat", Password: password, Register: true}), dial(client.Config{Name: "Dan", Password: password, Register: true})
	rated := &wirepb.ChallengeSendRequest{Names: []string{"dan"}, Play: &wirepb.RoomPlay{Queue: "daily"}, Rated: true}
	if _, err := bob.SendChallenge(ctx, rated); game.CodeOf(err, 0) != wirepb.Code_NO_ACCOUNT {
		t.Errorf("a guest's rated challenge: %v", err)
	}
	named := got(cat.SendChallenge(ctx, rated))
	announces(store.ChallengeCreated, named, fmt.Sprintf(`"opponents":[{"player":"%d"}]`, dan.Player()))
	got(dan.AcceptChallenge(ctx, &wirepb.ChallengeRequest{Id: named.Id}))
	again := got(cat.ChallengeRematch(ctx, finish(cat, dan).Id))
	history := new(wirepb.HandsReply)
	must(t, dan.Call(ctx, "account.hands", 0, &wirepb.HandsRequest{}, history))
	if !again.Rated || len(history.Hands) != 1 || history.Hands[0].GetRatingChange() <= 0 {
		t.Errorf("after a rated match, the rematch is %v and the winner has %v", again, history)
	}
	must(t, dan.Call(ctx, "chat.block", 0, &wirepb.BlockRequest{Player: uint64(cat.Player())}, nil))
	if list, err := dan.Matches(ctx); err != nil || len(list.Challenges) > 0 {
		t.Errorf("the list after a block: %v, %v", list, err)
	}
	if _, err := dan.AcceptChallenge(ctx, &wirepb.ChallengeRequest{Id: again.Id}); game.CodeOf(err, 0) != wirepb.Code_CHALLENGE_GONE {
		t.Errorf("accepting after a block: %v", err)
	}
	announces(store.ChallengeCreated, got(cat.SendChallenge(ctx, rated)), `"opponents":[]`)
	if list, err := dan.Matches(ctx); err != nil || len(list.Challenges) > 0 {
		t.Errorf("the list of the player that has blocked the challenger: %v, %v", list, err)
	}

	_, restarted := ready(t, running) // the node has another port
	admin := (&restoring{T: t, ctx: ctx, state: restarted}).admin
	if listed := admin("challenges", "--from", fmt.Sprint(uint64(cat.Player()))); !strings.Contains(listed, fmt.Sprint(again.Id)) || !strings.Contains(listed, "2 of 2") {
		t.Errorf("the operator sees %s", listed)
	}
	admin("challenges", "withdraw", fmt.Sprint(again.Id))
	for _, want := range []int{1, 0} {
		if list, err := cat.Matches(ctx); err != nil || len(list.Challenges) != 1 || len(list.EndedChallenges) != want {
			t.Errorf("the challenger's list: %v, %v; want %d ended", list, err, want)
		}
		must(t, cat.DismissChallenge(ctx, again.Id))
	}
}
