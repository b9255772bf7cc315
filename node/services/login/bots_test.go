package login

import (
	"context"
	"strings"
	"testing"

	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// A bot logs in with its own key until its owner replaces the key, drops the bot or deletes the account.
func TestBots(t *testing.T) {
	w := newWorld(t)
	ann, bo := w.enter("auth.register", register("Ann"), 1), w.enter("auth.register", register("Bo"), 1)
	make := func(name string) *wirepb.MakeBotReply {
		t.Helper()
		m := new(wirepb.MakeBotReply)
		if code := w.call("bot.make", ann, 1, &wirepb.MakeBotRequest{Name: name}, m); code != wirepb.Code_OK {
			t.Fatalf("%s: %v", name, code)
		}
		return m
	}
	login := func(name, key string) wirepb.Code {
		t.Helper()
		return w.call("auth.login", nil, 2, &wirepb.LoginRequest{Name: name, Password: key}, nil)
	}
	m := make("Deep ")
	if m.Name != "bot-Deep" || len(m.Key) < 20 || strings.Contains(w.db.all[game.PlayerID(ann.Player+2)].Password, m.Key) {
		t.Errorf("made %v", m)
	}
	in := w.enter("auth.login", &wirepb.LoginRequest{Name: "bot-deep", Password: m.Key}, 2)
	if in.Name != "bot-Deep" || in.Player == ann.Player {
		t.Errorf("logged in as %v", in)
	}
	for what, code := range map[string]wirepb.Code{
		"a wrong key":          login("bot-Deep", m.Key+"A"),
		"no key":               login("bot-Deep", ""),
		"nobody's bot":         login("bot-Nobody", m.Key),
		"an owner's password":  login("bot-Deep", secret),
		"the key as Ann's own": login("Ann", m.Key),
	} {
		if code != wirepb.Code_LOGIN_WRONG {
			t.Errorf("%s: %v", what, code)
		}
	}
	for what, c := range map[string]struct{ got, want wirepb.Code }{
		"another one's name":  {w.call("bot.make", bo, 1, &wirepb.MakeBotRequest{Name: "bot-deep"}, nil), wirepb.Code_NAME_TAKEN},
		"another one's bot":   {w.call("bot.drop", bo, 1, &wirepb.DropBotRequest{Player: in.Player}, nil), wirepb.Code_NOT_FOUND},
		"a person as a bot":   {w.call("bot.drop", ann, 1, &wirepb.DropBotRequest{Player: bo.Player}, nil), wirepb.Code_NOT_FOUND},
		"a bot's bot":         {w.call("bot.make", in, 1, &wirepb.MakeBotRequest{Name: "x1"}, nil), wirepb.Code_NO_ACCOUNT},
		"a bot's password":    {w.call("account.password", in, 1, &wirepb.PasswordRequest{Password: m.Key, Next: "another one"}, nil), wirepb.Code_NO_ACCOUNT},
		"registered as a bot": {w.call("auth.register", nil, 1, register("bot-x"), nil), wirepb.Code_NAME_INVALID},
		"a bad name":          {w.call("bot.make", ann, 1, &wirepb.MakeBotRequest{Name: "a\u202eb"}, nil), wirepb.Code_NAME_INVALID},
	} {
		if c.got != c.want {
			t.Errorf("%s: %v, want %v", what, c.got, c.want)
		}
	}

	next := make("bot-Deep")
	if w.sessions[in.Epoch] != "" || login("bot-Deep", m.Key) != wirepb.Code_LOGIN_WRONG || login("bot-Deep", next.Key) != wirepb.Code_OK {
		t.Error("with another key, the old one is good, or the new one is not")
	}
	for _, name := range []string{"b2", "b3", "b4", "b5"} {
		make(name)
	}
	if code := w.call("bot.make", ann, 1, &wirepb.MakeBotRequest{Name: "b6"}, nil); code != wirepb.Code_BOTS_FULL {
		t.Errorf("one more than there may be: %v", code)
	}

	if err := w.s.Close(t.Context(), game.PlayerID(ann.Player), true); err != nil {
		t.Fatal(err)
	}
	if code := login("bot-Deep", next.Key); code != wirepb.Code_BANNED {
		t.Errorf("a banned player's bot: %v", code)
	}
	if err := w.s.Close(t.Context(), game.PlayerID(ann.Player), false); err != nil {
		t.Fatal(err)
	}
	if code := w.call("account.delete", ann, 1, &wirepb.DeleteRequest{Password: secret}, nil); code != wirepb.Code_OK || len(w.db.all) != 1 {
		t.Errorf("deleting the owner: %v, %d accounts are left", code, len(w.db.all))
	}
}

// A client with a stolen key logs in again as soon as its login is revoked. Replacing the bot's key locks it out.
func TestStolenKey(t *testing.T) {
	w := newWorld(t)
	ann := w.enter("auth.register", register("Ann"), 1)
	stolen, next := new(wirepb.MakeBotReply), new(wirepb.MakeBotReply)
	w.call("bot.make", ann, 1, &wirepb.MakeBotRequest{Name: "deep"}, stolen)
	program := func() *wirepb.LoginReply {
		return w.enter("auth.login", &wirepb.LoginRequest{Name: stolen.Name, Password: stolen.Key}, 2)
	}
	first := program()
	var back *wirepb.LoginReply
	w.s.cfg.Coordinator = func(ctx context.Context, req *linkpb.Request) (*linkpb.Response, error) {
		r, err := w.ask(ctx, req)
		if req.Method == link.MethodLeave && back == nil {
			back = program()
		}
		return r, err
	}
	if code := w.call("bot.make", ann, 1, &wirepb.MakeBotRequest{Name: "deep"}, next); code != wirepb.Code_OK || back == nil {
		t.Fatalf("another key: %v, the program is back: %t", code, back != nil)
	}
	if !w.ended(0, first.Epoch) || !w.ended(0, back.Epoch) {
		t.Error("who has the old key is still there")
	}
}

// Creating bots is rate-limited, even if they are dropped again: each new player may displace another from the coordinator's memory.
func TestNewBotsAreBounded(t *testing.T) {
	w := newWorld(t)
	ann := w.enter("auth.register", register("Ann"), 1)
	for i := range freeAttempts + 1 {
		m := new(wirepb.MakeBotReply)
		if code := w.call("bot.make", ann, 1, &wirepb.MakeBotRequest{Name: "deep"}, m); i == freeAttempts {
			if code != wirepb.Code_TOO_OFTEN {
				t.Errorf("one more: %v", code)
			}
			return
		} else if code != wirepb.Code_OK {
			t.Fatalf("bot %d: %v", i, code)
		}
		bots := new(wirepb.BotsReply)
		w.call("bot.list", ann, 1, &wirepb.BotsRequest{}, bots)
		w.call("bot.drop", ann, 1, &wirepb.DropBotRequest{Player: bots.Bots[0].Player}, nil)
	}
}
