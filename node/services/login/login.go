package login

import (
	"cmp"
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"log/slog"
	"slices"
	"strings"
	"time"

	"golang.org/x/sync/errgroup"
	"google.golang.org/protobuf/proto"

	"teahouse/node/runtime/home"
	"teahouse/pkg/base/panics"
	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/token"
	"teahouse/pkg/game"
	"teahouse/pkg/store"
	"teahouse/pkg/wire/wirepb"
)

// maxLogins limits the logins of an account. A new one revokes the oldest.
const maxLogins = 16

// maxOrigins is how many addresses an account remembers after their logins have ended.
const maxOrigins = 4

type Config struct {
	Accounts store.Accounts // required
	History  store.History  // required
	Pool     home.Pool      // required
	// Coordinator asks the coordinator's leader, and waits for its answer. Required.
	Coordinator func(context.Context, *linkpb.Request) (*linkpb.Response, error)
	// Disabled names the features that are switched off, for auth.options.
	Disabled []string
	// Ended reports whether a login is known to be revoked. Default: none is. It must not block.
	Ended func(player, family uint64) bool
	// Blocked reports whether a name contains a word from the blocklist. Default: none does. It must not block.
	Blocked func(name string) bool
	// Names returns the names that the coordinator has for players, so that a guest who links an external login can keep the name. It may be
	// nil.
	Names   func(context.Context, ...game.PlayerID) map[game.PlayerID]string
	Ways    Ways             // the enabled login methods
	Cost    Cost             // the cost of hashing a password
	Tries   Tries            // counts failures across all nodes; nil = each node counts its own
	Timeout time.Duration    // limit for one call; default 5 s
	Now     func() time.Time // default time.Now
	Logger  *slog.Logger     // default none
}

// Service is safe for concurrent use.
type Service struct {
	cfg      Config
	calls    *home.Calls
	hasher   *hasher
	attempts attempts
}

// New validates cfg and returns a Service.
func New(cfg Config) (*Service, error) {
	if cfg.Accounts == nil || cfg.History == nil || cfg.Coordinator == nil {
		return nil, errors.New("login: accounts, history and coordinator are required")
	}
	if cfg.Timeout == 0 {
		cfg.Timeout = 5 * time.Second
	}
	if cfg.Ended == nil {
		cfg.Ended = func(uint64, uint64) bool { return false }
	}
	if cfg.Blocked == nil {
		cfg.Blocked = func(string) bool { return false }
	}
	if cfg.Now == nil {
		cfg.Now = time.Now
	}
	if cfg.Logger == nil {
		cfg.Logger = slog.New(slog.DiscardHandler)
	}
	calls, err := home.New(home.Config{Pool: cfg.Pool, Timeout: cfg.Timeout, Logger: cfg.Logger})
	if err != nil {
		return nil, fmt.Errorf("login: %w", err)
	}
	cost, err := cfg.Cost.params()
	if err != nil {
		return nil, err
	}
	return &Service{cfg: cfg, calls: calls, hasher: newHasher(cost), attempts: newAttempts(cfg.Tries)}, nil
}

// Handler answers a request from a gateway once, from any goroutine.
type Handler = func(gateway string, req *linkpb.Request, reply func(*linkpb.Response))

// Handlers returns the handlers by method name.
func (s *Service) Handlers() map[string]Handler {
	return map[string]Handler{
		wirepb.MethodAuthRegister:    entry(s, s.register),
		wirepb.MethodAuthLogin:       entry(s, s.login),
		wirepb.MethodAuthRecover:     entry(s, s.recover),
		wirepb.MethodAuthOidc:        s.oidc,
		wirepb.MethodAuthOptions:     s.options,
		wirepb.MethodAccountSettings: setting(s, s.settings),
		wirepb.MethodAccountRename:   setting(s, s.rename),
		wirepb.MethodAccountPassword: setting(s, s.password),
		wirepb.MethodAccountCodes:    setting(s, s.codes),
		wirepb.MethodAccountSignout:  setting(s, s.signOut),
		wirepb.MethodAccountDelete:   setting(s, s.delete),
		wirepb.MethodBotList:         setting(s, s.bots),
		wirepb.MethodBotMake:         setting(s, s.makeBot),
		wirepb.MethodBotDrop:         setting(s, s.dropBot),
	}
}

// visit is a client's request to log in.
type visit struct {
	*linkpb.Request
	gateway string
	device  string
	idToken store.TokenTimes // zero = the request has no ID token
}

// errLoadTest keeps the standing of a load test's guest, which only its name hides, off the leaderboards.
var errLoadTest = game.Errorf(wirepb.Code_BAD_REQUEST, "the guest of a load test cannot get an account; log out first")

// isLoadTest reports whether the request comes from the guest of a load test.
func (v visit) isLoadTest() bool { return v.Player != 0 && store.IsLoadTest(v.Family.GetName()) }

// entry makes the handler of a method that logs in.
func entry[Q any, P interface {
	*Q
	proto.Message
	GetDevice() string
}](s *Service, f func(context.Context, visit, P) (*wirepb.LoginReply, error)) Handler {
	return func(gateway string, req *linkpb.Request, reply func(*linkpb.Response)) {
		want := P(new(Q))
		s.calls.Login(req, want, reply, func(ctx context.Context) (proto.Message, error) {
			if req.Origin != 0 && !req.OriginLimited && !s.attempts.take(ctx, address(req.Origin), s.cfg.Now()) {
				return nil, game.Errorf(wirepb.Code_TOO_OFTEN, "too many registrations and password logins from this address: wait a moment")
			}
			if err := s.checkGuest(ctx, req); err != nil {
				return nil, err
			}
			req, err := s.asGuest(ctx, req)
			if err != nil {
				return nil, err
			}
			return f(ctx, visit{Request: req, gateway: gateway, device: cleanDevice(want.GetDevice())}, want)
		})
	}
}

// checkGuest refuses a revoked guest token that the gateway has not yet learned of. Registering also revokes the token,
// so a guest with an account passes: the client may be retrying after a lost answer, and must still present credentials.
func (s *Service) checkGuest(ctx context.Context, req *linkpb.Request) error {
	if req.Player == 0 || req.Family.GetEndsUnix() != 0 || !s.cfg.Ended(req.Player, req.Family.GetNumber()) {
		return nil
	}
	_, err := s.cfg.Accounts.Account(ctx, game.PlayerID(req.Player))
	if errors.Is(err, store.ErrNotFound) {
		return game.Errorf(wirepb.Code_LOGGED_OUT, "this login was revoked: log in again")
	}
	return err
}

// register creates an account for the guest whose token the gateway has seen, or for a new player.
func (s *Service) register(ctx context.Context, v visit, want *wirepb.RegisterRequest) (*wirepb.LoginReply, error) {
	if s.cfg.Ways.NoPasswords {
		return nil, disabled("password")
	}
	name, key, err := s.personName(want.Name)
	if err != nil {
		return nil, err
	}
	password, err := cleanPassword(want.Password, name)
	if err != nil {
		return nil, err
	}
	if v.Player != 0 && v.Family.GetEndsUnix() != 0 {
		return nil, game.Errorf(wirepb.Code_HAS_ACCOUNT, "already logged in to an account; log out first")
	}
	if v.isLoadTest() {
		return nil, errLoadTest
	}
	switch _, err := s.named(ctx, name); {
	case err == nil:
		return s.again(ctx, v, name, password)
	case !errors.Is(err, store.ErrNotFound):
		return nil, err
	}
	hash, err := s.hasher.hash(ctx, password)
	if err != nil {
		return nil, err
	}
	// A new player is created by its first login. If the name is taken meanwhile, the player is forgotten like a guest who left.
	a := store.Account{Player: game.PlayerID(v.Player), Name: name, Key: key, Look: lookOf(name), Password: hash, Created: s.cfg.Now()}
	var in *wirepb.LoginReply
	if v.Player == 0 {
		if in, err = s.enter(ctx, v, a); err != nil {
			return nil, err
		}
		a.Player = game.PlayerID(in.Player)
		s.begin(&a, v, in)
	}
	switch err := s.cfg.Accounts.Register(ctx, a); {
	case errors.Is(err, store.ErrNameTaken): // perhaps by an earlier attempt of this request
		return s.again(ctx, v, name, password)
	case errors.Is(err, store.ErrHasAccount):
		return nil, game.Errorf(wirepb.Code_HAS_ACCOUNT, "this guest has already registered; log in instead")
	case err != nil:
		return nil, err
	}
	if in != nil {
		return in, nil
	}
	if in, err = s.admit(ctx, v, a); err != nil {
		return nil, err
	}
	return in, s.leave(ctx, a.Player, v.Family.GetNumber()) // revokes the guest's token
}

func taken() error {
	return game.Errorf(wirepb.Code_NAME_TAKEN, "a registered player has this name or one that looks like it; choose another name")
}

// again handles the registration of a name that exists. With the right password it logs in, because the client may be retrying after
// a lost reply.
func (s *Service) again(ctx context.Context, v visit, name, password string) (*wirepb.LoginReply, error) {
	a, err := s.verifyPassword(ctx, v, name, password)
	switch {
	case game.CodeOf(err, wirepb.Code_OK) == wirepb.Code_LOGIN_WRONG:
		return nil, taken()
	case err != nil:
		return nil, err
	case v.Player != 0 && a.Player != game.PlayerID(v.Player): // another account of this user: logging in would silently lose the guest's progress
		return nil, taken()
	}
	return s.admit(ctx, v, a)
}

// login handles auth.login.
func (s *Service) login(ctx context.Context, v visit, want *wirepb.LoginRequest) (*wirepb.LoginReply, error) {
	if strings.HasPrefix(strings.TrimSpace(want.Name), store.BotName) {
		return s.bot(ctx, v, want)
	}
	if s.cfg.Ways.NoPasswords {
		return nil, disabled("password")
	}
	password, err := cleanPassword(want.Password, "")
	if err != nil {
		password = "" // matches no account, and takes as long as any other wrong password
	}
	a, err := s.verifyPassword(ctx, v, typed(want.Name), password)
	if err != nil {
		return nil, s.explainWrong(ctx, err)
	}
	return s.admit(ctx, v, a)
}

// verifyPassword returns the account if the password is right. An unknown name takes as long as a wrong password, and gives the same error.
func (s *Service) verifyPassword(ctx context.Context, v visit, name, password string) (store.Account, error) {
	a, err := s.named(ctx, name)
	if err != nil && !errors.Is(err, store.ErrNotFound) {
		return a, err
	}
	w := from(v, keyOf(name), a)
	if !s.attempts.take(ctx, w, s.cfg.Now()) {
		return a, game.Errorf(wirepb.Code_TOO_OFTEN, "too many wrong passwords for this name: wait a minute")
	}
	ok, old, err := s.hasher.fits(ctx, password, a.Password)
	switch {
	case err != nil:
		return a, err
	case !ok:
		return a, wrong()
	}
	s.attempts.succeeded(ctx, w)
	if a.Banned {
		return a, s.banned(ctx, a)
	}
	if !old {
		return a, nil
	}
	hash, err := s.hasher.hash(ctx, password)
	if err != nil {
		return a, err
	}
	before := a.Password
	a, err = s.change(ctx, a.Player, func(a *store.Account) error {
		if a.Password == before {
			a.Password = hash
		}
		return nil
	})
	if err == nil && a.Password != hash { // a concurrent change won, and may have set another password
		return s.verifyPassword(ctx, v, name, password)
	}
	return a, err
}

func wrong() error {
	return game.Errorf(wirepb.Code_LOGIN_WRONG, "wrong name or password")
}

// from returns the rate-limit key of an attempt: the logged-in player, an address that the account knows, or any other client.
func from(v visit, key string, a store.Account) limitKey {
	key = cmp.Or(a.Key, key) // prefer the stored key: several name keys can find an older account, and must share one limit
	if v.Player != 0 && game.PlayerID(v.Player) == a.Player {
		return limitKey{key, v.Player}
	}
	if v.Origin != 0 && (slices.Contains(a.Origins, v.Origin) || slices.ContainsFunc(a.Logins, func(l store.Login) bool { return l.Origin == v.Origin })) {
		return limitKey{key, v.Origin}
	}
	return limitKey{key, 0}
}

// recover sets a new password and logs in with a recovery code. The code is consumed, and all other logins are revoked.
func (s *Service) recover(ctx context.Context, v visit, want *wirepb.RecoverRequest) (*wirepb.LoginReply, error) {
	if s.cfg.Ways.NoPasswords {
		return nil, disabled("password")
	}
	name := typed(want.Name)
	password, err := cleanPassword(want.Password, want.Name)
	if err != nil {
		return nil, err
	}
	a, err := s.named(ctx, name)
	if err != nil && !errors.Is(err, store.ErrNotFound) {
		return nil, err
	}
	w := from(v, keyOf(name), a)
	if !s.attempts.take(ctx, w, s.cfg.Now()) {
		return nil, game.Errorf(wirepb.Code_TOO_OFTEN, "too many wrong codes for this name: wait a minute")
	}
	hash, err := s.hasher.hash(ctx, password) // also without an account, so that it takes as long
	if err != nil {
		return nil, err
	}
	if a.Player == 0 {
		return nil, wrong()
	}
	code := sha256.Sum256([]byte(cleanCode(want.Code)))
	use := func(a *store.Account) error {
		if string(a.Reset.Code) == string(code[:]) && s.cfg.Now().Before(a.Reset.Until) {
			a.Password, a.Reset = hash, store.Reset{}
			return nil
		}
		i := slices.IndexFunc(a.Codes, func(c []byte) bool { return string(c) == string(code[:]) }) // compares hashes, so timing reveals nothing
		if i < 0 {
			return wrong()
		}
		a.Password, a.Codes, a.Reset = hash, slices.Delete(slices.Clone(a.Codes), i, i+1), store.Reset{}
		return nil
	}
	if tried := a; use(&tried) != nil {
		return nil, wrong()
	}
	s.attempts.succeeded(ctx, w)
	if a.Banned {
		return nil, s.banned(ctx, a)
	}
	if a, err = s.secure(ctx, a, a.Logins, use); err != nil {
		return nil, err
	}
	return s.admit(ctx, v, a)
}

// secure revokes logins and then lets f change the password. In that order, a failure leaves the old password or code valid for a retry.
// A revoked client may log in again at once with the old password, so the logins that began meanwhile are revoked too.
func (s *Service) secure(ctx context.Context, a store.Account, out []store.Login, f func(*store.Account) error) (store.Account, error) {
	if err := s.expel(ctx, a.Player, out...); err != nil {
		return a, err
	}
	now, err := s.change(ctx, a.Player, f)
	if err != nil {
		return a, err
	}
	return now, s.end(ctx, a.Player, slices.DeleteFunc(slices.Clone(now.Logins), func(l store.Login) bool {
		return slices.ContainsFunc(a.Logins, func(before store.Login) bool { return before.Family == l.Family })
	})...)
}

// admit starts a session for an account, and records the login in the account.
func (s *Service) admit(ctx context.Context, v visit, a store.Account) (*wirepb.LoginReply, error) {
	revoked, err := s.revokedLogins(ctx, a)
	if err != nil {
		return nil, err
	}
	in, err := s.enter(ctx, v, a)
	if err != nil {
		return nil, err
	}
	now, err := s.change(ctx, a.Player, func(now *store.Account) error {
		if now.Password != a.Password { // the password has changed since it was checked
			return wrong()
		}
		now.Logins = without(now.Logins, revoked)
		s.begin(now, v, in)
		return v.checkRevoked(*now)
	})
	if errors.Is(err, store.ErrNotFound) { // the account was deleted meanwhile, but s.enter has put its name back into the coordinator
		err = errors.Join(wrong(), s.setName(ctx, a.Player, deleted))
	}
	if err != nil { // revoke the new login, or the owner could neither see nor revoke it
		return nil, errors.Join(err, s.leave(ctx, a.Player, in.Epoch))
	}
	return in, s.end(ctx, a.Player, now.Logins[:max(0, len(now.Logins)-maxLogins)]...)
}

// good lists the logins of an account that have neither expired nor been revoked.
func (s *Service) good(a store.Account) []store.Login {
	return slices.DeleteFunc(slices.Clone(a.Logins), func(l store.Login) bool {
		return s.cfg.Now().Sub(l.Since) >= token.AccountLifetime || s.cfg.Ended(uint64(a.Player), l.Family)
	})
}

// begin records a login in its account.
func (s *Service) begin(a *store.Account, v visit, in *wirepb.LoginReply) {
	a.Logins = append(s.good(*a), store.Login{Family: in.Epoch, Device: v.device, Origin: v.Origin, Since: s.cfg.Now(), TokenTimes: v.idToken})
	others := slices.DeleteFunc(slices.Clone(a.Origins), func(o uint64) bool { return o == v.Origin })
	a.Origins = append(others[max(0, len(others)+1-maxOrigins):], v.Origin)
}

// enter has the coordinator start a session. If a.Player is 0, the coordinator creates a player.
func (s *Service) enter(ctx context.Context, v visit, a store.Account) (*wirepb.LoginReply, error) {
	in := new(wirepb.LoginReply)
	return in, s.ask(ctx, &linkpb.Request{
		Method: link.MethodEnter, Player: uint64(a.Player), Session: v.Session, Origin: v.Origin, Trace: v.Trace, OpenTables: v.OpenTables,
		Family: &linkpb.Family{Name: a.Name, EndsUnix: s.cfg.Now().Add(token.AccountLifetime).Unix()},
	}, &linkpb.Enter{Gateway: v.gateway}, in)
}

// leave has the coordinator revoke a login.
func (s *Service) leave(ctx context.Context, player game.PlayerID, family uint64) error {
	return s.ask(ctx, &linkpb.Request{
		Method: link.MethodLeave, Player: uint64(player),
		Family: &linkpb.Family{Number: family, EndsUnix: s.cfg.Now().Add(token.AccountLifetime).Unix()},
	}, &linkpb.Leave{}, nil)
}

// end revokes logins of an account. It removes them from the list last, so that a retry after a failure finds them.
func (s *Service) end(ctx context.Context, player game.PlayerID, logins ...store.Login) error {
	if len(logins) == 0 {
		return nil
	}
	var leaving errgroup.Group // concurrently, because each revocation waits for a write to the database
	leaving.SetLimit(2 * maxLogins)
	for _, l := range logins {
		leaving.Go(func() error { return panics.Try(func() error { return s.leave(ctx, player, l.Family) }) })
	}
	if err := leaving.Wait(); err != nil {
		return err
	}
	_, err := s.change(ctx, player, func(a *store.Account) error {
		a.Logins = slices.DeleteFunc(a.Logins, func(l store.Login) bool {
			return slices.ContainsFunc(logins, func(e store.Login) bool { return e.Family == l.Family })
		})
		return nil
	})
	return err
}

// ask calls the coordinator's leader. A refusal is returned as an error for the player.
func (s *Service) ask(ctx context.Context, req *linkpb.Request, what, answer proto.Message) (err error) {
	if req.Payload, err = proto.Marshal(what); err != nil {
		return err
	}
	r, err := s.cfg.Coordinator(ctx, req)
	switch {
	case err != nil:
		return err
	case r.Code != wirepb.Code_OK:
		return game.Errorf(r.Code, "%s", r.Detail)
	case answer == nil:
		return nil
	}
	return proto.Unmarshal(r.Payload, answer)
}

func (s *Service) change(ctx context.Context, player game.PlayerID, f func(*store.Account) error) (store.Account, error) {
	return s.cfg.Accounts.Change(ctx, player, s.cfg.Now(), f)
}
