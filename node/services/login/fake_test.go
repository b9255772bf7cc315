package login

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/store"
	"teahouse/pkg/store/storetest"
	"teahouse/pkg/wire/wirepb"
	"teahouse/pkg/wire/wiretest"
)

// memory is a database with accounts. Names that were given up are free at once.
type memory struct {
	mu   sync.Mutex
	all  map[game.PlayerID]store.Account
	away bool
	lose int // the write that fails, counting from 1 for the next; 0 = none
}

var errAway = errors.New("secret of the database")

func (m *memory) find(f func(store.Account) bool) (store.Account, error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	if m.away {
		return store.Account{}, errAway
	}
	for _, a := range m.all {
		if f(a) {
			a.Logins = slices.Clone(a.Logins)
			return a, nil
		}
	}
	return store.Account{}, store.ErrNotFound
}

func (m *memory) Named(_ context.Context, key string) (store.Account, error) {
	return m.find(func(a store.Account) bool { return a.Key == key })
}

func (m *memory) Account(_ context.Context, player game.PlayerID) (store.Account, error) {
	return m.find(func(a store.Account) bool { return a.Player == player })
}

func (m *memory) NameHeld(_ context.Context, keys []string, _ time.Time) (bool, error) {
	_, err := m.find(func(a store.Account) bool { return slices.Contains(keys, a.Key) || slices.Contains(keys, a.Look) })
	if errors.Is(err, store.ErrNotFound) {
		return false, nil
	}
	return err == nil, err
}

func (*memory) BanOf(context.Context, game.PlayerID) (store.Ban, error) { return store.Ban{}, nil }

func (*memory) Departed(context.Context, []game.PlayerID) ([]game.PlayerID, error) { return nil, nil }

func (*memory) RevokedFamilies(context.Context, game.PlayerID, []uint64) ([]uint64, error) {
	return nil, nil
}

func (m *memory) write(a store.Account) error {
	if m.lose > 0 {
		if m.lose--; m.lose == 0 {
			return errAway
		}
	}
	for _, o := range m.all {
		if keys := []string{o.Key, cmp.Or(o.Look, o.Key)}; o.Player != a.Player && (slices.Contains(keys, a.Key) || slices.Contains(keys, a.Look)) {
			return store.ErrNameTaken
		}
	}
	m.all[a.Player] = a
	return nil
}

func (m *memory) Register(_ context.Context, a store.Account) error {
	m.mu.Lock()
	defer m.mu.Unlock()
	if _, has := m.all[a.Player]; has {
		return store.ErrHasAccount
	}
	return m.write(a)
}

func (m *memory) Change(_ context.Context, player game.PlayerID, _ time.Time, f func(*store.Account) error) (store.Account, error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	a, has := m.all[player]
	if !has {
		return store.Account{}, store.ErrNotFound
	}
	a.Logins = slices.Clone(a.Logins)
	if err := f(&a); err != nil {
		return store.Account{}, err
	}
	if err := m.write(a); err != nil {
		return store.Account{}, err
	}
	return a, nil
}

func (m *memory) Owned(_ context.Context, owner game.PlayerID) (bots []store.Account, _ error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	for _, a := range m.all {
		if a.Owner == owner {
			bots = append(bots, a)
		}
	}
	return bots, nil
}

func (m *memory) Delete(_ context.Context, player game.PlayerID, _ string) error {
	m.mu.Lock()
	defer m.mu.Unlock()
	delete(m.all, player)
	return nil
}

// world is a service with its database and a coordinator that gives out players and epochs.
type world struct {
	t        testing.TB
	db       *memory
	s        *Service
	now      time.Time
	mu       sync.Mutex
	last     uint64
	sessions map[uint64]string // player names by valid token family
	down     bool
}

// pool runs tasks immediately.
type pool struct{}

func (pool) Submit(task func()) error { task(); return nil }

func newWorld(t testing.TB) *world {
	w := &world{
		t: t, db: &memory{all: make(map[game.PlayerID]store.Account)}, sessions: make(map[uint64]string),
		now: time.Date(2026, 5, 4, 3, 2, 1, 0, time.UTC), last: 100,
	}
	var err error
	if w.s, err = New(Config{Accounts: w.db, History: storetest.NoRestores{}, Coordinator: w.ask, Pool: pool{}, Timeout: time.Minute, Now: func() time.Time { return w.now }, Ended: w.ended}); err != nil {
		t.Fatal(err)
	}
	w.s.hasher = newHasher(cheap())
	return w
}

func (w *world) ended(_, family uint64) bool {
	w.mu.Lock()
	defer w.mu.Unlock()
	return w.sessions[family] == ""
}

func (w *world) ask(_ context.Context, req *linkpb.Request) (*linkpb.Response, error) {
	w.mu.Lock()
	defer w.mu.Unlock()
	if w.down {
		return &linkpb.Response{Code: wirepb.Code_UNAVAILABLE, Detail: "no leader"}, nil
	}
	switch req.Method {
	case link.MethodEnter:
		w.last++
		in := &wirepb.LoginReply{Player: req.Player, Name: req.Family.Name, Epoch: w.last, EndsUnix: req.Family.EndsUnix, Token: fmt.Sprint("token ", w.last)}
		if in.Player == 0 {
			in.Player = w.last
		}
		w.sessions[in.Epoch] = in.Name
		payload, err := proto.Marshal(in)
		return &linkpb.Response{Payload: payload}, err
	case link.MethodLeave:
		if req.Player == 0 {
			return &linkpb.Response{Code: wirepb.Code_BAD_REQUEST, Detail: "no player"}, nil
		}
		delete(w.sessions, req.Family.GetNumber())
	case link.MethodRename:
		m := new(linkpb.Rename)
		return &linkpb.Response{}, proto.Unmarshal(req.Payload, m)
	}
	return &linkpb.Response{}, nil
}

// call sends a request and reads the answer into out, which may be nil. in is the session that asks, nil = none.
func (w *world) call(method string, in *wirepb.LoginReply, origin uint64, want, out proto.Message) wirepb.Code {
	w.t.Helper()
	payload, err := proto.Marshal(want)
	if err != nil {
		w.t.Fatal(err)
	}
	req := &linkpb.Request{Method: method, Player: in.GetPlayer(), Epoch: in.GetEpoch(), Session: 5, Origin: origin, Payload: payload}
	if in != nil {
		req.Family = &linkpb.Family{Number: in.Epoch, EndsUnix: in.EndsUnix, Name: in.Name}
	}
	var answers []*linkpb.Response
	w.s.Handlers()[method]("gateway-1", req, func(r *linkpb.Response) { answers = append(answers, r) })
	if len(answers) != 1 {
		w.t.Fatalf("%s: %d answers, want one", method, len(answers))
	}
	r := answers[0]
	wiretest.Answered(w.t, method, r.Code)
	if strings.Contains(r.Detail, "secret") {
		w.t.Errorf("%s tells %q", method, r.Detail)
	}
	if r.Code == wirepb.Code_OK && out != nil {
		if err := proto.Unmarshal(r.Payload, out); err != nil {
			w.t.Fatal(err)
		}
	}
	return r.Code
}

// enter logs in with the given method, and fails the test on a refusal.
func (w *world) enter(method string, want proto.Message, origin uint64) *wirepb.LoginReply {
	w.t.Helper()
	in := new(wirepb.LoginReply)
	if code := w.call(method, nil, origin, want, in); code != wirepb.Code_OK {
		w.t.Fatalf("%s: %v", method, code)
	}
	return in
}
