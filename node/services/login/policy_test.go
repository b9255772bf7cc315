package login

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"

	"golang.org/x/text/secure/precis"
	"google.golang.org/protobuf/proto"

	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/store"
	"teahouse/pkg/wire/chat"
	"teahouse/pkg/wire/wirepb"
)

// guest returns the name that reaches the coordinator, or the refusal.
func (w *world) guest(name string) (admitted string, code wirepb.Code) {
	payload, err := proto.Marshal(&wirepb.GuestRequest{Name: name})
	if err != nil {
		w.t.Fatal(err)
	}
	w.s.Guest(pool{}, func(_ string, req *linkpb.Request, reply func(*linkpb.Response)) {
		got := new(wirepb.GuestRequest)
		if err := proto.Unmarshal(req.Payload, got); err != nil {
			w.t.Fatal(err)
		}
		admitted = got.Name
		reply(&linkpb.Response{})
	})("gateway-1", &linkpb.Request{Payload: payload}, func(r *linkpb.Response) { code = r.Code })
	return admitted, code
}

func (w *world) block(list string) {
	words, err := chat.Parse(strings.NewReader(list))
	if err != nil {
		w.t.Fatal(err)
	}
	w.s.cfg.Blocked = func(name string) bool { return words.Hide(name) != name }
}

func TestOnePolicyAtEveryEntryPoint(t *testing.T) {
	const refused = ""
	for name, want := range map[string]string{
		"阿依·买买提": "阿依·买买提", "Bamboo Flute": "Bamboo Flute", "Stafford": "Stafford", "张\u3000三": "张 三", " Ａnn  Lee ": "Ann Lee",
		"茶": "茶", "O'Brien": "O'Brien", "Mei❤\ufe0f": "Mei❤\ufe0f", "Badminton": "Badminton", "Systematic": "Systematic", "Ad Minh": "Ad Minh",
		"Solar System": "Solar System", "Darnell": "Darnell", "علی\u200cرضا": "علی\u200cرضا",
		"'; DROP TABLE accounts; --": "'; DROP TABLE accounts; --", `a" OR ""="`: `a" OR ""="`, "<script>alert(1)</script>": "<script>alert(1)</script>",
		"admin": refused, "Administrator": refused, "[ADM1N]": refused, "аdmin": refused, "ⓐⓓⓜⓘⓝ": refused, "a d m i n": refused, "The Admin": refused,
		"ad\ufe0fmin": refused, "管理员": refused, "Staff1": refused, "StaffBob": refused, "guest-12": refused, "bot-x": refused, "deleted": refused,
		"darn": refused, "Darn it": refused, "BigDarn99": refused, "大坏蛋": refused,
		"a\u202eb": refused, "a\u200db": refused, "a\nb": refused, "\u3164": refused, "\u2800": refused, "\u0301a": refused, strings.Repeat("茶", 33): refused,
	} {
		w := newWorld(t)
		w.block("darn\n坏蛋\n")
		guest, guestCode := w.guest(name)
		registered, renamed := new(wirepb.LoginReply), new(wirepb.RenameReply)
		registerCode := w.call("auth.register", nil, 0, register(name), registered)
		other := newWorld(t)
		other.s.cfg.Blocked = w.s.cfg.Blocked
		renameCode := other.call("account.rename", other.enter("auth.register", register("Cy"), 0), 0, &wirepb.RenameRequest{Name: name, Password: secret}, renamed)
		if guest != want || registered.Name != want || renamed.Name != want {
			t.Errorf("%q: guest %q, registered %q, renamed %q; want %q", name, guest, registered.Name, renamed.Name, want)
		} else if want != refused {
			w.enter("auth.login", &wirepb.LoginRequest{Name: name, Password: secret}, 0)
		} else if guestCode != wirepb.Code_BAD_REQUEST || registerCode != wirepb.Code_NAME_INVALID || renameCode != wirepb.Code_NAME_INVALID {
			t.Errorf("%q: %v, %v, %v", name, guestCode, registerCode, renameCode)
		}
	}
}

func TestGuestCannotPoseAsAccount(t *testing.T) {
	w := newWorld(t)
	w.enter("auth.register", register("Ann"), 0)
	for _, name := range []string{"Ann", " ANN", "Аnn", "Ann\ufe0f", "𝐀𝐧𝐧"} {
		if got, code := w.guest(name); code != wirepb.Code_BAD_REQUEST {
			t.Errorf("%q is admitted as %q", name, got)
		}
	}
	w.db.away = true
	for _, name := range []string{"Ann", "", "\u3000"} {
		if got, code := w.guest(name); code != wirepb.Code_OK || got != "" {
			t.Errorf("%q without the database: %q, %v; want a generated name", name, got, code)
		}
	}
}

// A name that the policy no longer gives out still logs in.
func TestExistingNamesKeepWorking(t *testing.T) {
	w := newWorld(t)
	in := w.enter("auth.register", register("Darn"), 0)
	w.block("darn")
	w.enter("auth.login", &wirepb.LoginRequest{Name: "darn", Password: secret}, 0)
	if code := w.call("bot.make", in, 0, &wirepb.MakeBotRequest{Name: "darn"}, nil); code != wirepb.Code_NAME_INVALID {
		t.Errorf("a bot with a blocked name: %v", code)
	}
	for _, name := range []string{"Moderator", "the_admin", strings.Repeat("किं", 16)} {
		a := w.db.all[game.PlayerID(in.Player)]
		a.Name, a.Key, a.Look = name, skeleton(strings.ToLower(strings.ToUpper(name))), skeleton(name)
		w.db.all[a.Player] = a
		w.enter("auth.login", &wirepb.LoginRequest{Name: name, Password: secret}, 0)
		if found, err := w.s.Find(t.Context(), name); err != nil || found != a.Player {
			t.Errorf("%q is not found: %v", name, err)
		}
	}
}

func TestEmojiPasswords(t *testing.T) {
	for password, same := range map[string]string{"i❤\ufe0fmahjong2026": "i❤mahjong2026", "👩\u200d👩\u200d👧 family\u3000night": "👩\u200d👩\u200d👧 family night"} {
		w := newWorld(t)
		w.enter("auth.register", &wirepb.RegisterRequest{Name: "Ann", Password: password}, 0)
		w.enter("auth.login", &wirepb.LoginRequest{Name: "Ann", Password: password}, 0)
		w.enter("auth.login", &wirepb.LoginRequest{Name: "Ann", Password: same}, 0)
	}
}

// Stored hashes and keys were made from the output of the RFC 8265 profiles.
func FuzzStoredCredentialsStillMatch(f *testing.F) {
	for _, s := range []string{"correct\u00a0horse", "e\u0301e\u0301ＡＢＣｄｅｆ", "ｶﾞｷﾞｸﾞｹﾞｺﾞ", "ΟΔΥΣΣΕΥΣ", "straße_ſ1", "i❤mahjong2026", "علی\u200cرضاخان"} {
		f.Add(s)
	}
	f.Fuzz(func(t *testing.T, text string) {
		if old, err := precis.OpaqueString.String(text); err == nil {
			if now, err := cleanPassword(text, ""); err == nil && now != old {
				t.Errorf("password %q was %q and is %q", text, old, now)
			}
		}
		if old, err := precis.UsernameCasePreserved.String(text); err == nil && (normalize(text) != old || plain(old) != old) {
			t.Errorf("name %q was %q and is %q", text, old, plain(normalize(text)))
		}
	})
}

// buckets is a shared limiter that reports what it is asked for.
type buckets struct {
	Tries
	asked []string
}

func (b *buckets) Take(_ context.Context, _ string, burst int, interval time.Duration) (bool, error) {
	b.asked = append(b.asked, fmt.Sprint(burst, interval))
	return len(b.asked) == 1, nil
}

func TestSharedLimitsRefillLikeLocalOnes(t *testing.T) {
	w, shared := newWorld(t), new(buckets)
	w.s.attempts = newAttempts(shared)
	code := w.call("auth.login", nil, 1, &wirepb.LoginRequest{Name: "Ann", Password: secret}, nil)
	if got := strings.Join(shared.asked, ", "); code != wirepb.Code_TOO_OFTEN || got != "30 2s, 10 1m0s" {
		t.Errorf("%v after asking for %s", code, got)
	}
}

func TestGatewayLimitReplacesAddressLimit(t *testing.T) {
	w := newWorld(t)
	for i := range freeHashes + 1 {
		payload, _ := proto.Marshal(register(fmt.Sprint("player", 'a'+i)))
		w.s.Handlers()["auth.register"]("gateway-1", &linkpb.Request{Origin: 1, OriginLimited: true, Payload: payload}, func(r *linkpb.Response) {
			if r.Code != wirepb.Code_OK {
				t.Errorf("registration %d: %v", i, r.Code)
			}
		})
	}
}

func TestLoginsConvergeAfterDatabaseGoesBack(t *testing.T) {
	w := newWorld(t)
	first := w.enter("auth.register", register("Ann"), 0)
	backup := w.db.all[game.PlayerID(first.Player)]
	lost := w.enter("auth.login", &wirepb.LoginRequest{Name: "Ann", Password: secret}, 0)
	w.db.all[backup.Player] = backup
	if next, code := w.renew(lost, shown{turn: 5, id: 9}); code != wirepb.Code_OK || next.turn != 6 {
		t.Fatalf("renewal of a login that the database has lost: %+v, %v", next, code)
	}
	w.call("account.signout", first, 0, &wirepb.SignOutRequest{}, nil)
	w.renew(lost, shown{turn: 6})
	if listed := w.db.all[backup.Player].Logins; !w.ended(0, lost.Epoch) || len(listed) != 1 {
		t.Errorf("the owner cannot end it: %v, listed %v", w.sessions, listed)
	}
	delete(w.db.all, backup.Player)
	if _, code := w.renew(first, shown{turn: 1}); code != wirepb.Code_LOGGED_OUT || !w.ended(0, first.Epoch) {
		t.Errorf("renewal without an account: %v", code)
	}
}

// lateBot makes a bot just before its owner's account is deleted.
type lateBot struct{ *memory }

func (m lateBot) Delete(ctx context.Context, player game.PlayerID, name string) error {
	if player == 999 {
		return m.memory.Delete(ctx, player, name)
	}
	return errors.Join(m.Register(ctx, store.Account{Player: 999, Name: "bot-late", Key: "bot-late", Owner: player}), m.memory.Delete(ctx, player, name))
}

func TestNoBotOutlivesItsOwner(t *testing.T) {
	w := newWorld(t)
	in := w.enter("auth.register", register("Ann"), 0)
	w.s.cfg.Accounts = lateBot{w.db}
	if code := w.call("account.delete", in, 0, &wirepb.DeleteRequest{Password: secret}, nil); code != wirepb.Code_OK || len(w.db.all) != 0 {
		t.Errorf("%v; accounts left: %v", code, w.db.all)
	}
}
