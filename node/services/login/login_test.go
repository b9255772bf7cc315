package login

import (
	"context"
	"fmt"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/alexedwards/argon2id"
	"google.golang.org/protobuf/proto"

	"teahouse/pkg/cluster/token"
	"teahouse/pkg/game"
	"teahouse/pkg/store"
	"teahouse/pkg/wire/wirepb"
)

// cheap returns hash parameters with minimal cost.
func cheap() argon2id.Params {
	c, _ := Cost{}.params()
	c.Memory, c.Iterations = 8, 1
	return c
}

const secret = "correct horse"

func register(name string) *wirepb.RegisterRequest {
	return &wirepb.RegisterRequest{Name: name, Password: secret, Device: "Chrome\n on \x1b[31mLinux"}
}

func TestRegisterAndLogin(t *testing.T) {
	w := newWorld(t)
	in := w.enter("auth.register", register("张三"), 1)
	if in.Name != "张三" || in.EndsUnix != w.now.Add(token.AccountLifetime).Unix() {
		t.Errorf("registered as %+v", in)
	}
	again := w.enter("auth.register", register("张三"), 1)
	back := w.enter("auth.login", &wirepb.LoginRequest{Name: " 张三", Password: secret}, 2)
	if again.Player != in.Player || back.Player != in.Player || back.Epoch == in.Epoch {
		t.Errorf("came back as %+v and %+v, who was %+v", again, back, in)
	}
	for what, c := range map[string]struct {
		method string
		want   proto.Message
		code   wirepb.Code
	}{
		"a taken name":      {"auth.register", &wirepb.RegisterRequest{Name: "张三", Password: "another one"}, wirepb.Code_NAME_TAKEN},
		"a bad name":        {"auth.register", register("a\u202eb"), wirepb.Code_NAME_INVALID},
		"a short password":  {"auth.register", &wirepb.RegisterRequest{Name: "Bo", Password: "1234567"}, wirepb.Code_PASSWORD_WEAK},
		"the name itself":   {"auth.register", &wirepb.RegisterRequest{Name: "Bartholomew", Password: "bartholomew"}, wirepb.Code_PASSWORD_WEAK},
		"a wrong password":  {"auth.login", &wirepb.LoginRequest{Name: "张三", Password: "another one"}, wirepb.Code_LOGIN_WRONG},
		"no password":       {"auth.login", &wirepb.LoginRequest{Name: "张三"}, wirepb.Code_LOGIN_WRONG},
		"nobody":            {"auth.login", &wirepb.LoginRequest{Name: "李四", Password: secret}, wirepb.Code_LOGIN_WRONG},
		"nobody's password": {"auth.login", &wirepb.LoginRequest{Name: "李四"}, wirepb.Code_LOGIN_WRONG},
		"nobody's code":     {"auth.recover", &wirepb.RecoverRequest{Name: "李四", Code: "AAAA", Password: secret}, wirepb.Code_LOGIN_WRONG},
	} {
		if code := w.call(c.method, nil, 3, c.want, nil); code != c.code {
			t.Errorf("%s: %v, want %v", what, code, c.code)
		}
	}
}

// A guest who registers keeps the player id, and the guest token is revoked.
func TestGuestBecomesAccount(t *testing.T) {
	w := newWorld(t)
	guest := &wirepb.LoginReply{Player: 7, Epoch: 9}
	w.sessions[9] = "guest-7"
	in := new(wirepb.LoginReply)
	if code := w.call("auth.register", guest, 1, register("Ann"), in); code != wirepb.Code_OK || in.Player != 7 {
		t.Fatalf("%v, %+v", code, in)
	}
	if _, left := w.sessions[9]; left || w.sessions[in.Epoch] != "Ann" {
		t.Errorf("log-ins are %v", w.sessions)
	}
	if code := w.call("auth.register", in, 1, register("Bo"), nil); code != wirepb.Code_HAS_ACCOUNT {
		t.Errorf("a second account: %v", code)
	}
	if code := w.call("auth.register", &wirepb.LoginReply{Player: 7, Epoch: 9}, 1, register("Bo"), nil); code != wirepb.Code_HAS_ACCOUNT {
		t.Errorf("a second account by the old token: %v", code)
	}
	if code := w.call("auth.register", guest, 1, register("Ann"), in); code != wirepb.Code_OK || in.Player != 7 {
		t.Errorf("a retry after a lost answer: %v, %+v", code, in)
	}
	other := &wirepb.LoginReply{Player: 8, Epoch: 10}
	if code := w.call("auth.register", other, 1, register("Cy"), nil); code != wirepb.Code_LOGGED_OUT {
		t.Errorf("a revoked guest registers: %v", code)
	}
	w.sessions[10] = "guest-8"
	if code := w.call("auth.register", other, 1, register("Ann"), nil); code != wirepb.Code_NAME_TAKEN {
		t.Errorf("another guest with the password of Ann: %v, which would lose what he has won", code)
	}
}

// Password guessing does not lock out an owner who is logged in or uses a known address.
func TestAttempts(t *testing.T) {
	w := newWorld(t)
	const home, cafe, thief, office = 1, 2, 3, 4
	in := w.enter("auth.register", register("Ann"), home)
	guess := func(origin uint64) wirepb.Code {
		return w.call("auth.login", nil, origin, &wirepb.LoginRequest{Name: "Ann", Password: "a wrong one"}, nil)
	}
	right := &wirepb.LoginRequest{Name: "Ann", Password: secret}
	w.enter("auth.login", right, office)
	w.call("account.signout", in, 0, &wirepb.SignOutRequest{}, nil)
	for i := range freeAttempts {
		if code := guess(thief); code != wirepb.Code_LOGIN_WRONG {
			t.Fatalf("guess %d: %v", i, code)
		}
	}
	for what, code := range map[string]wirepb.Code{
		"a guess":          guess(thief),
		"the thief, right": w.call("auth.login", nil, thief, right, nil),
		"a new address":    w.call("auth.login", nil, cafe, right, nil),
	} {
		if code != wirepb.Code_TOO_OFTEN {
			t.Errorf("%s: %v", what, code)
		}
	}
	w.enter("auth.login", right, home)
	w.enter("auth.login", right, office) // still a known address, although its login has ended
	if code := w.call("account.codes", in, 0, &wirepb.CodesRequest{Password: secret}, nil); code != wirepb.Code_OK {
		t.Errorf("who is in: %v", code)
	}
	w.now = w.now.Add(attemptsEvery)
	w.enter("auth.login", right, cafe)
	if code := guess(thief); code != wirepb.Code_LOGIN_WRONG {
		t.Errorf("after a success: %v", code)
	}
	for range 2 * freeAttempts { // successful logins do not use up the limit
		w.enter("auth.login", right, cafe)
	}
	for range freeAttempts {
		guess(home)
	}
	if code := guess(home); code != wirepb.Code_TOO_OFTEN {
		t.Errorf("guesses from a known address: %v", code)
	}
}

// Attempts are limited per address, so one client can neither occupy all CPUs nor try many names.
func TestAddressesAreBounded(t *testing.T) {
	w := newWorld(t)
	guess := func(origin uint64, i int) wirepb.Code {
		return w.call("auth.login", nil, origin, &wirepb.LoginRequest{Name: fmt.Sprint("player", i), Password: secret}, nil)
	}
	for i := range freeHashes {
		if code := guess(1, i); code != wirepb.Code_LOGIN_WRONG {
			t.Fatalf("guess %d: %v", i, code)
		}
	}
	if here, there, trusted := guess(1, 99), guess(2, 99), guess(0, 99); here != wirepb.Code_TOO_OFTEN || there != wirepb.Code_LOGIN_WRONG || trusted != wirepb.Code_LOGIN_WRONG {
		t.Errorf("%v, from another address %v, from a trusted one %v", here, there, trusted)
	}
	w.now = w.now.Add(hashesEvery)
	if code := guess(1, 99); code != wirepb.Code_LOGIN_WRONG {
		t.Errorf("later: %v", code)
	}
}

// A recovery code works once, and revokes the existing logins.
func TestRecover(t *testing.T) {
	w := newWorld(t)
	in := w.enter("auth.register", register("Ann"), 1)
	first, second := new(wirepb.CodesReply), new(wirepb.CodesReply)
	for _, out := range []*wirepb.CodesReply{first, second} {
		if code := w.call("account.codes", in, 0, &wirepb.CodesRequest{Password: secret}, out); code != wirepb.Code_OK || len(out.Codes) != codes {
			t.Fatalf("%v, %v", code, out)
		}
	}
	with := func(code string) *wirepb.RecoverRequest {
		return &wirepb.RecoverRequest{Name: "ann", Code: code, Password: "another secret"}
	}
	if code := w.call("auth.recover", nil, 1, with(first.Codes[0]), nil); code != wirepb.Code_LOGIN_WRONG {
		t.Errorf("an old code: %v", code)
	}
	now := w.enter("auth.recover", with(" "+strings.ToLower(strings.ReplaceAll(second.Codes[0], "-", " "))), 1)
	if code := w.call("auth.recover", nil, 1, with(second.Codes[0]), nil); code != wirepb.Code_LOGIN_WRONG {
		t.Errorf("a used code: %v", code)
	}
	if _, left := w.sessions[in.Epoch]; left || len(w.sessions) != 1 || w.sessions[now.Epoch] != "Ann" {
		t.Errorf("log-ins are %v", w.sessions)
	}
	if code := w.call("auth.login", nil, 1, &wirepb.LoginRequest{Name: "Ann", Password: secret}, nil); code != wirepb.Code_LOGIN_WRONG {
		t.Errorf("the old password: %v", code)
	}
	w.enter("auth.login", &wirepb.LoginRequest{Name: "Ann", Password: "another secret"}, 1)
}

func TestCodeMayBeMisread(t *testing.T) {
	if got := cleanCode("5052-l1８7－ｏｉ２ｂ\n"); got != "5O52LIB7OI2B" {
		t.Error(got)
	}
}

// The seventeenth login revokes the oldest. Expired logins are dropped from the list.
func TestLoginsAreBounded(t *testing.T) {
	w := newWorld(t)
	first := w.enter("auth.register", register("Ann"), 1)
	right := &wirepb.LoginRequest{Name: "Ann", Password: secret}
	for range maxLogins {
		w.enter("auth.login", right, 1)
	}
	if _, left := w.sessions[first.Epoch]; left || len(w.sessions) != maxLogins {
		t.Errorf("%d log-ins, the first is there: %v", len(w.sessions), left)
	}
	w.now = w.now.Add(token.AccountLifetime)
	last := w.enter("auth.login", right, 1)
	out := new(wirepb.SettingsReply)
	if code := w.call("account.settings", last, 0, &wirepb.SettingsRequest{}, out); code != wirepb.Code_OK || len(out.Devices) != 1 || !out.Devices[0].Here {
		t.Errorf("%v, %v", code, out)
	}
}

// A login that cannot be recorded in the account must not stay valid, because its owner could not revoke it.
func TestNothingIsLeftHalfDone(t *testing.T) {
	right := &wirepb.LoginRequest{Name: "Ann", Password: secret}
	for lose := 1; lose <= 3; lose++ {
		w := newWorld(t)
		in := w.enter("auth.register", register("Ann"), 1)
		w.db.lose = lose
		code := w.call("auth.login", nil, 1, right, nil)
		a, _ := w.db.Account(t.Context(), game.PlayerID(in.Player))
		if len(a.Logins) != len(w.sessions) || (code == wirepb.Code_OK) != (len(w.sessions) == 2) {
			t.Errorf("write %d lost: %v; %d log-ins are noted, %d are good", lose, code, len(a.Logins), len(w.sessions))
		}
	}
	w := newWorld(t)
	w.db.away = true
	for method, want := range map[string]proto.Message{"auth.login": right, "auth.register": register("Ann"), "auth.recover": &wirepb.RecoverRequest{Name: "Ann", Password: secret}} {
		if code := w.call(method, nil, 1, want, nil); code != wirepb.Code_UNAVAILABLE {
			t.Errorf("%s without a database: %v", method, code)
		}
	}
	w.db.away, w.down = false, true
	if code := w.call("auth.register", nil, 1, register("Ann"), nil); code != wirepb.Code_UNAVAILABLE || len(w.db.all) != 0 {
		t.Errorf("without a coordinator: %v, and %d accounts", code, len(w.db.all))
	}
}

// twice reports whether a call succeeds at the second attempt at the latest.
func twice(call func() wirepb.Code) bool {
	for range 2 {
		if call() == wirepb.Code_OK {
			return true
		}
	}
	return false
}

// A password change that an outage has interrupted can be retried, and then leaves no other login valid.
func TestNewPasswordAfterAnOutage(t *testing.T) {
	for lose := 1; lose <= 3; lose++ {
		w := newWorld(t)
		thief := w.enter("auth.register", register("Ann"), 1)
		in := w.enter("auth.login", &wirepb.LoginRequest{Name: "Ann", Password: secret}, 1)
		codes := new(wirepb.CodesReply)
		if code := w.call("account.codes", in, 0, &wirepb.CodesRequest{Password: secret}, codes); code != wirepb.Code_OK {
			t.Fatal(code)
		}
		w.db.lose = lose
		change := &wirepb.PasswordRequest{Password: secret, Next: "another secret"}
		if !twice(func() wirepb.Code { return w.call("account.password", in, 0, change, nil) }) {
			t.Errorf("write %d lost: the password cannot be changed", lose)
		}
		if _, left := w.sessions[thief.Epoch]; left || len(w.sessions) != 1 {
			t.Errorf("write %d lost: log-ins are %v", lose, w.sessions)
		}
		w.db.lose = lose
		recovers := &wirepb.RecoverRequest{Name: "Ann", Code: codes.Codes[0], Password: "a third secret"}
		if !twice(func() wirepb.Code { return w.call("auth.recover", nil, 1, recovers, nil) }) {
			// The code is consumed only together with the password change.
			w.enter("auth.login", &wirepb.LoginRequest{Name: "Ann", Password: "a third secret"}, 1)
		}
		if _, left := w.sessions[in.Epoch]; left {
			t.Errorf("write %d lost: who was inside still is", lose)
		}
	}
}

// A hash with an old cost is replaced at the next login, and a ban cannot be bypassed.
func TestOldHashesAndBans(t *testing.T) {
	w := newWorld(t)
	in := w.enter("auth.register", register("Ann"), 1)
	w.s.hasher.cost.Iterations++
	right := &wirepb.LoginRequest{Name: "Ann", Password: secret}
	w.enter("auth.login", right, 1)
	a, _ := w.db.Account(t.Context(), game.PlayerID(in.Player))
	if !strings.Contains(a.Password, "t=2") {
		t.Errorf("the hash is %s", a.Password)
	}
	w.db.all[a.Player] = func() store.Account { a.Banned = true; return a }()
	if code := w.call("auth.login", nil, 1, right, nil); code != wirepb.Code_BANNED {
		t.Errorf("banned: %v", code)
	}
	if code := w.call("auth.login", nil, 1, &wirepb.LoginRequest{Name: "Ann", Password: "a guess"}, nil); code != wirepb.Code_LOGIN_WRONG {
		t.Errorf("a stranger learns of the ban: %v", code)
	}
}

// The hashing slots bound the memory for hashes. A caller waits for a slot only until its context ends.
func TestHashesTakeTurns(t *testing.T) {
	h := newHasher(cheap())
	for range cap(h.slots) {
		if _, err := h.turn(t.Context()); err != nil {
			t.Fatal(err)
		}
	}
	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	for what, f := range map[string]func() error{
		"hash":  func() error { _, err := h.hash(ctx, secret); return err },
		"check": func() error { _, _, err := h.fits(ctx, secret, ""); return err },
	} {
		if err := f(); game.CodeOf(err, 0) != wirepb.Code_BUSY {
			t.Errorf("%s: %v", what, err)
		}
	}
}

// Concurrent registrations of one name give it to only one player.
func TestOneNameAtOnce(t *testing.T) { synctest.Test(t, testOneNameAtOnce) }

func testOneNameAtOnce(t *testing.T) {
	w := newWorld(t)
	var all sync.WaitGroup
	for i := range 1000 {
		all.Go(func() {
			want := &wirepb.RegisterRequest{Name: "Ann", Password: strings.Repeat("p", minPassword+i%2)}
			code := w.call("auth.register", nil, uint64(i+1), want, nil)
			if code != wirepb.Code_OK && code != wirepb.Code_NAME_TAKEN && code != wirepb.Code_TOO_OFTEN {
				t.Error(code)
			}
		})
	}
	all.Wait()
	if len(w.db.all) != 1 {
		t.Errorf("%d accounts", len(w.db.all))
	}
}

// BenchmarkLogin measures the CPU time of one login.
func BenchmarkLogin(b *testing.B) {
	w := newWorld(b)
	usual, _ := Cost{}.params()
	w.s.hasher = newHasher(usual)
	w.enter("auth.register", register("Ann"), 1)
	for b.Loop() {
		w.enter("auth.login", &wirepb.LoginRequest{Name: "Ann", Password: secret}, 1)
		w.now = w.now.Add(time.Minute)
	}
}

// overtaken simulates a concurrent request: it is a database that runs the hook `by` once, right after an account lookup.
type overtaken struct {
	*memory
	by func()
}

func (o *overtaken) Named(ctx context.Context, key string) (store.Account, error) {
	if o.by != nil {
		defer o.by()
		o.by = nil
	}
	return o.memory.Named(ctx, key)
}

func TestPasswordChangesWhileItIsHashedAnew(t *testing.T) {
	for next, want := range map[string]wirepb.Code{secret: wirepb.Code_OK, "another horse": wirepb.Code_LOGIN_WRONG} {
		w := newWorld(t)
		in := w.enter("auth.register", register("Ann"), 1)
		w.s.hasher.cost.Iterations++
		w.s.cfg.Accounts = &overtaken{w.db, func() { w.call("account.password", in, 1, &wirepb.PasswordRequest{Password: secret, Next: next}, nil) }}
		if code := w.call("auth.login", nil, 2, &wirepb.LoginRequest{Name: "Ann", Password: secret}, nil); code != want {
			t.Errorf("it has become %q: %v, want %v", next, code, want)
		}
	}
}

func TestOperatorsCodeEnds(t *testing.T) {
	w := newWorld(t)
	id := game.PlayerID(w.enter("auth.register", register("Ann"), 1).Player)
	for after, want := range map[time.Duration]wirepb.Code{resetLasts - 1: wirepb.Code_OK, resetLasts: wirepb.Code_LOGIN_WRONG} {
		code, err := w.s.Reset(t.Context(), id)
		if err != nil {
			t.Fatal(err)
		}
		w.now = w.now.Add(after)
		with := &wirepb.RecoverRequest{Name: "Ann", Code: code, Password: secret}
		if first, again := w.call("auth.recover", nil, 1, with, nil), w.call("auth.recover", nil, 1, with, nil); first != want || again != wirepb.Code_LOGIN_WRONG {
			t.Errorf("after %v: %v, and once more %v", after, first, again)
		}
	}
}

func TestOwnerEndsAnOperatorsCode(t *testing.T) {
	for method, want := range map[string]proto.Message{
		"account.codes":    &wirepb.CodesRequest{Password: secret},
		"account.password": &wirepb.PasswordRequest{Password: secret, Next: "another horse"},
	} {
		w := newWorld(t)
		in := w.enter("auth.register", register("Ann"), 1)
		code, err := w.s.Reset(t.Context(), game.PlayerID(in.Player))
		w.call(method, in, 1, want, nil)
		if got := w.call("auth.recover", nil, 2, &wirepb.RecoverRequest{Name: "Ann", Code: code, Password: secret}, nil); err != nil || got != wirepb.Code_LOGIN_WRONG {
			t.Errorf("after %s: %v, %v", method, got, err)
		}
	}
}

// registeredTwice is a database in which another attempt of the same request registers first.
type registeredTwice struct{ *memory }

func (o registeredTwice) Register(ctx context.Context, a store.Account) error {
	if err := o.memory.Register(ctx, a); err != nil {
		return err
	}
	return store.ErrNameTaken
}

// A gateway resends a call whose link has failed, while the first attempt may still be hashing the password.
func TestARetriedRegistrationMeetsItsFirstAttempt(t *testing.T) {
	w := newWorld(t)
	w.s.cfg.Accounts = registeredTwice{w.db}
	if code := w.call("auth.register", nil, 1, register("Ann"), nil); code != wirepb.Code_OK || len(w.db.all) != 1 {
		t.Errorf("got %v and %d accounts", code, len(w.db.all))
	}
}
