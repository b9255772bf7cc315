package systest

import (
	"context"
	"errors"
	"slices"
	"strings"
	"testing"
	"time"

	"google.golang.org/protobuf/types/dynamicpb"

	"teahouse/bench/chaos/attack"
	"teahouse/deploy/cluster"
	"teahouse/pkg/client"
	"teahouse/pkg/game"
	"teahouse/pkg/wire"
	"teahouse/pkg/wire/wirepb"
)

// public lists the methods that may reveal something about a named or listed player to any caller. received lists those that show a
// player the messages and requests of others.
var (
	public   = []string{"board.show", "player.profile", "chat.say", "chat.talks", "chat.blocked"}
	received = []string{"chat.talks", "friend.list"}
)

// An attacker puts each of the victim's IDs into every field of every method. That must reveal nothing, and must not change the victim's
// data. Methods and fields come from the protocol definition, so new ones are covered automatically.
func TestOthersNumbers(t *testing.T) {
	slowOrRace(t)
	t.Parallel()
	running := start(t, cluster.Config{Nodes: 1})
	now, err := running.State(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	enter := func(name string) *client.Client {
		t.Helper()
		c, err := client.Dial(t.Context(), client.Config{Addr: now.Address, Name: name, Password: name + "'s secret", Register: true})
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() { c.Close() })
		return c
	}
	victim, thief := enter("Victoria"), enter("Thea")
	const botName = "DeepThought" // too long to appear in a hash by chance
	bot := new(wirepb.MakeBotReply)
	must(t, victim.Call(t.Context(), "bot.make", 0, &wirepb.MakeBotRequest{Name: botName}, bot))
	if _, err := victim.Join(t.Context(), &wirepb.JoinRequest{Queue: "practice", Mode: "gomoku"}); err != nil {
		t.Fatal(err)
	}
	table, err := victim.WaitMatched(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	if _, err := victim.Attach(t.Context(), table); err != nil {
		t.Fatal(err)
	}

	methods := wire.NewMethods().All()
	// read returns the victim's own data, as the victim reads it.
	read := func() map[string]string {
		all := make(map[string]string)
		for _, m := range methods {
			if m.HTTP.Verb != "GET" || m.HTTP.Anybody || slices.Contains(public, m.Name) {
				continue
			}
			answer := dynamicpb.NewMessage(m.Response)
			if err := victim.Call(t.Context(), m.Name, 0, dynamicpb.NewMessage(m.Request), answer); err != nil && game.CodeOf(err, 0) == 0 {
				t.Fatalf("%s: %v", m.Name, err)
			}
			all[m.Name] = answer.String()
		}
		return all
	}
	before := read()
	settings, bots := new(wirepb.SettingsReply), new(wirepb.BotsReply)
	must(t, victim.Call(t.Context(), "account.settings", 0, &wirepb.SettingsRequest{}, settings))
	must(t, victim.Call(t.Context(), "bot.list", 0, &wirepb.BotsRequest{}, bots))
	numbers := []uint64{uint64(victim.Player()), uint64(table), settings.Devices[0].Id, bots.Bots[0].Player}

	tried := 0
	for _, m := range methods {
		if m.Login || m.Name == "auth.logout" {
			continue
		}
		for _, number := range numbers {
			ctx, cancel := context.WithTimeout(t.Context(), 10*time.Second)
			answer := dynamicpb.NewMessage(m.Response)
			err := thief.Call(ctx, m.Name, table, attack.Named(m.Request, number, "Victoria"), answer)
			cancel()
			tried++
			if errors.Is(err, context.DeadlineExceeded) {
				t.Errorf("%s: no answer", m.Name)
			}
			tells := func(number uint64) bool { return attack.Tells(answer, number) }
			if err == nil && !slices.Contains(public, m.Name) && (slices.ContainsFunc(numbers, tells) || strings.Contains(answer.String(), botName)) {
				t.Errorf("%s tells %s", m.Name, answer)
			}
			if m.Scope == wirepb.Scope_TABLE && m.Name != "table.unwatch" && m.Name != "table.detach" && game.CodeOf(err, 0) != wirepb.Code_NOT_SEATED {
				t.Errorf("%s at another one's table: %v", m.Name, err)
			}
		}
	}
	if tried < 4*15 {
		t.Errorf("only %d calls were tried", tried)
	}
	for name, now := range read() {
		if now != before[name] && !slices.Contains(received, name) {
			t.Errorf("%s told the victim\n%s before, and now\n%s", name, before[name], now)
		}
	}
	select {
	case <-victim.Done():
		t.Errorf("the victim's session has ended: %v", victim.Err())
	default:
	}
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}
