package revocation

import (
	"context"
	"errors"
	"log/slog"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"teahouse/node/coordinator/state"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/token"
	"teahouse/pkg/game"
	"teahouse/pkg/store"
	"teahouse/pkg/store/gormstore"
	"teahouse/pkg/wire/wirepb"
)

type inline struct{}

func (inline) Submit(job func()) error { job(); return nil }

// flaky is a database that can fail.
type flaky struct {
	*gormstore.AccountStore
	down bool
}

func (f *flaky) Account(ctx context.Context, player game.PlayerID) (store.Account, error) {
	if f.down {
		return store.Account{}, errors.New("down")
	}
	return f.AccountStore.Account(ctx, player)
}

// node is a Gate and a Keeper with a real database. listed stands for the coordinator's memory.
type node struct {
	*testing.T
	store    *gormstore.Store
	accounts *flaky
	listed   []*linkpb.Revocation
	copy     *Copy
	gate     *Gate
	keeper   *Keeper
}

func newNode(t *testing.T) *node {
	store, err := gormstore.Open(t.Context(), gormstore.Config{DSN: "sqlite:" + filepath.Join(t.TempDir(), "db")})
	n := &node{T: t, store: store}
	n.must(err)
	n.accounts = &flaky{AccountStore: store.Accounts}
	t.Cleanup(func() { store.Close() })
	n.must(store.Schema.Migrate(t.Context()))
	n.start(0)
	return n
}

func (n *node) must(err error) {
	n.Helper()
	if err != nil {
		n.Fatal(err)
	}
}

// start begins a cluster without revocations.
func (n *node) start(renewed uint64) {
	n.listed, n.copy = nil, new(Copy)
	n.gate = NewGate(GateConfig{Accounts: n.accounts, Marks: n.store.Marks, Pool: inline{}, Copy: n.copy, Renewed: renewed, Replica: func(_, _ uint64) string { return "" }})
	n.gate.lookupWithin, n.gate.confirmWithin = time.Hour, time.Hour
	n.keeper = NewKeeper(KeeperConfig{Marks: n.store.Marks, Save: n.store.Accounts.SaveRevocations, Leads: func() bool { return true }, Logger: slog.New(slog.DiscardHandler),
		List: func(after uint64) *linkpb.RevokedReply {
			return &linkpb.RevokedReply{Revocations: n.listed[min(after, uint64(len(n.listed))):]}
		},
	})
	n.copy.Update(new(linkpb.RevokedReply))
	n.must(n.keeper.save(n.Context()))
}

func (n *node) revoke(r *linkpb.Revocation) {
	r.Number, r.LastsMs = uint64(len(n.listed)+1), 1e9
	n.listed = append(n.listed, r)
	n.copy.Update(&linkpb.RevokedReply{Revocations: []*linkpb.Revocation{r}})
}

// forget saves all revocations, and drops them from memory.
func (n *node) forget() {
	n.must(n.keeper.save(n.Context()))
	n.copy.Update(&linkpb.RevokedReply{Forgotten: n.keeper.Saved()})
}

func (n *node) register(player game.PlayerID, a store.Account, families ...uint64) {
	a.Player, a.Name, a.Key = player, string(rune('a'+player)), string(rune('a'+player))
	for _, f := range families {
		a.Logins = append(a.Logins, store.Login{Family: f, Since: time.Now()})
	}
	n.must(n.store.Accounts.Register(n.Context(), a))
}

// expect presents a token. want is "" for admission, or else part of the refusal. It returns the family of the next token.
func (n *node) expect(what, method string, player uint64, f *linkpb.Family, want string) (next *linkpb.Family) {
	n.Helper()
	n.copy.Update(new(linkpb.RevokedReply)) // the copy stays current on a slow machine
	req := &linkpb.Request{Method: method, Player: player, Family: f}
	var got *linkpb.Response
	n.gate.Guard(func(_ string, req *linkpb.Request, _ func(*linkpb.Response)) { next = req.Family })("", req, func(r *linkpb.Response) { got = r })
	if refusal := got.GetCode().String() + " " + got.GetDetail(); (next != nil) != (want == "") || !strings.Contains(refusal, want) {
		n.Errorf("%s, %s: %s, want %q", what, method, refusal, want)
	}
	return next
}

func account(number uint64, began time.Time) *linkpb.Family {
	return &linkpb.Family{Number: number, EndsUnix: began.Add(token.AccountLifetime).Unix(), Checked: 1}
}

func guest(number uint64) *linkpb.Family { return &linkpb.Family{Number: number, Checked: 1} }

var out, unavailable = wirepb.Code_LOGGED_OUT.String(), wirepb.Code_UNAVAILABLE.String()

func TestRevocationsOutliveMemory(t *testing.T) {
	n, now := newNode(t), time.Now()
	n.register(1, store.Account{}, 10, 11)
	n.register(2, store.Account{}, 20, 22)
	n.register(3, store.Account{Banned: true}, 30)
	n.register(4, store.Account{})
	n.register(5, store.Account{}, 50)
	n.must(n.store.Accounts.Delete(t.Context(), 5, "deleted"))
	n.must(n.store.Accounts.Ban(t.Context(), store.Ban{Player: 7, Guest: true, Until: time.Date(2100, 1, 1, 0, 0, 0, 0, time.UTC)}))
	n.revoke(&linkpb.Revocation{Player: 1, Family: 10})
	n.revoke(&linkpb.Revocation{Player: 2, Family: 21, All: true})
	n.revoke(&linkpb.Revocation{Player: 6, Family: 60})
	n.revoke(&linkpb.Revocation{Player: 8, Family: 80, All: true, Restorable: true, BanEndsUnixMs: token.Indefinite})
	n.revoke(&linkpb.Revocation{Player: 8, Lift: true})
	if s := n.gate.Stats(n.keeper); s.Unsaved != 4 || s.Usage != 4.0/state.MaxUnsaved { // the lifted ban is gone
		t.Errorf("%+v", s)
	}
	for _, lose := range []func(){n.forget, func() { n.start(1000) }} {
		lose()
		for _, method := range []string{"auth.resume", "cluster.renew", "account.profile", "auth.oidc"} {
			n.expect("logged out", method, 1, account(10, now), out)
			n.expect("another login", method, 1, account(11, now), "")
			n.expect("kicked", method, 2, account(20, now), out)
			n.expect("after the kick", method, 2, account(22, now), "")
			n.expect("banned", method, 3, account(30, now), "banned indefinitely")
			n.expect("deleted", method, 5, account(50, now), out)
			n.expect("guest, logged out", method, 6, guest(60), out)
			n.expect("guest, banned", method, 7, guest(70), "banned until 2100")
			n.expect("guest, unbanned", method, 8, guest(80), "")
		}
		n.expect("guest, registered", "auth.resume", 4, guest(40), out)
		n.expect("guest, retrying", "auth.register", 4, guest(40), "")
		n.expect("guest, lapsed", "auth.resume", 0, &linkpb.Family{Number: 60, Lapsed: 6, Checked: 1 << 40}, out)
	}
}

func TestOnlyOldTokensNeedTheDatabase(t *testing.T) {
	n := newNode(t)
	n.accounts.down = true
	if next := n.expect("of release 0.4.0", "auth.resume", 1, &linkpb.Family{Number: 10}, ""); next.GetChecked() != 0 {
		t.Errorf("a token that was not checked says %d", next.GetChecked())
	}
	n.accounts.down = false
	n.revoke(&linkpb.Revocation{Player: 2, Family: 20})
	n.forget()
	checked := n.expect("old", "auth.resume", 1, guest(10), "")
	n.accounts.down = true
	n.expect("old, without the database", "auth.resume", 1, guest(10), unavailable)
	n.expect("checked, without the database", "auth.resume", 1, checked, "")
	n.revoke(&linkpb.Revocation{Player: 1, Family: 10})
	n.expect("checked, then revoked", "auth.resume", 1, checked, out)
	n.accounts.down = false
	n.forget()
	n.expect("checked, revoked and forgotten", "auth.resume", 1, checked, out)
	if s := n.gate.Stats(n.keeper); s != (Stats{Lookups: 4, Unknown: 1}) {
		t.Errorf("%+v", s)
	}
}

func TestUnlistedLogins(t *testing.T) {
	n, later := newNode(t), time.Now().Add(time.Minute)
	n.register(1, store.Account{})
	n.register(2, store.Account{Revoked: later})
	n.start(1000)
	n.expect("revoked by release 0.4.0", "auth.resume", 1, account(10, later.Add(-time.Hour)), out)
	n.expect("begun after the backup", "auth.resume", 1, account(11, later), "")
	n.expect("begun after the backup, then a new password", "auth.resume", 2, account(20, later), out)
	if a, err := n.accounts.Account(t.Context(), 1); len(a.Logins) != 1 || a.Logins[0].Family != 11 {
		t.Errorf("the owner sees %+v, %v", a.Logins, err)
	}
}

// A list that was filled below cluster level 12 may have dropped revocations, so it cannot stand in for the database.
func TestAFullListAdmitsNoLogin(t *testing.T) {
	n, now := newNode(t), time.Now()
	n.register(1, store.Account{}, 10)
	old := account(10, now)
	old.Checked = 0 // as in a token from below that level
	n.accounts.down = true
	n.expect("with room", "auth.resume", 1, old, "")
	n.accounts.down = false
	for i := range uint64(nearlyFull) {
		n.revoke(&linkpb.Revocation{Player: 100 + i, Family: 1})
	}
	n.accounts.down = true
	n.expect("full", "auth.resume", 1, old, unavailable)
}

// A node that has just started knows only some revocations, so it cannot stand in for the database.
func TestAnUnfilledCopyAdmitsNoLogin(t *testing.T) {
	n := newNode(t)
	n.accounts.down = true
	*n.copy = Copy{}
	n.copy.Update(&linkpb.RevokedReply{More: true})
	var got *linkpb.Response
	admit := func(string, *linkpb.Request, func(*linkpb.Response)) {
		t.Error("the login is admitted")
	}
	request := &linkpb.Request{Method: "auth.resume", Player: 1, Family: guest(10)}
	n.gate.Guard(admit)("", request, func(r *linkpb.Response) { got = r })
	if got.GetCode() != wirepb.Code_UNAVAILABLE {
		t.Errorf("got %v", got)
	}
}

func TestAYoungTokenThatNeedsTheDatabaseIsReplaced(t *testing.T) {
	n := newNode(t)
	kept := func(f *linkpb.Family) (young bool) {
		n.copy.Update(new(linkpb.RevokedReply))
		req := &linkpb.Request{Method: "auth.resume", Player: 1, Family: f, YoungToken: f}
		n.gate.Guard(func(_ string, req *linkpb.Request, _ func(*linkpb.Response)) { young = req.YoungToken != nil })("", req, nil)
		return young
	}
	n.revoke(&linkpb.Revocation{Player: 2, Family: 20})
	if !kept(guest(10)) {
		t.Error("a token that memory covers is replaced")
	}
	n.forget()
	if kept(guest(10)) {
		t.Error("a token from before a forgotten revocation is kept")
	}
}
