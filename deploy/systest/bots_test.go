package systest

import (
	"testing"

	"teahouse/deploy/cluster"
	"teahouse/pkg/client"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// A program logs in as its owner's bot with its own key. It may play where bots are allowed, but not in queues for humans only.
func TestBotAccounts(t *testing.T) {
	t.Parallel()
	running := start(t, cluster.Config{Nodes: 1})
	now, err := running.State(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	enter := func(cfg client.Config) *client.Client {
		t.Helper()
		cfg.Addr = now.Address
		c, err := client.Dial(t.Context(), cfg)
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() { c.Close() })
		return c
	}
	owner := enter(client.Config{Name: "Ann", Password: "correct horse", Register: true})
	made := new(wirepb.MakeBotReply)
	if err := owner.Call(t.Context(), "bot.make", 0, &wirepb.MakeBotRequest{Name: "Deep"}, made); err != nil {
		t.Fatal(err)
	}
	bot := enter(client.Config{Name: made.Name, Password: made.Key})
	if _, err := bot.Join(t.Context(), &wirepb.JoinRequest{Queue: "standard"}); game.CodeOf(err, 0) != wirepb.Code_QUEUE_UNKNOWN {
		t.Errorf("a bot among people: %v", err)
	}
	for _, player := range []*client.Client{bot, owner} {
		if _, err := player.Join(t.Context(), &wirepb.JoinRequest{Queue: "arena", Mode: "gomoku"}); err != nil {
			t.Fatal(err)
		}
	}
	id, err := bot.WaitMatched(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	table, err := bot.Attach(t.Context(), id)
	if err != nil {
		t.Fatal(err)
	}
	e, err := table.Receive(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	names := make(map[string]uint64)
	for _, s := range e.Event.GetOpened().GetSeats() {
		names[s.Name] = s.Player
	}
	if names["bot-Deep"] != uint64(bot.Player()) || names["Ann"] != uint64(owner.Player()) {
		t.Errorf("at the table are %v", names)
	}
}
