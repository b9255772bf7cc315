package account_test

import (
	"context"
	"crypto/sha256"
	"errors"
	"log/slog"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/node/runtime/home"
	"teahouse/node/services/account"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/store"
	"teahouse/pkg/wire/wirepb"
	"teahouse/pkg/wire/wiretest"
)

// results answers for player 7; for others it fails with err.
type results struct {
	old    int64 // the points that Profile returns, which may be stale
	err    error
	hang   bool
	panics bool
	before uint64
	limit  int
}

func (r *results) Profile(ctx context.Context, p game.PlayerID) (store.Profile, error) {
	if r.panics {
		panic("secret")
	}
	if r.hang {
		<-ctx.Done()
		return store.Profile{}, ctx.Err()
	}
	return store.Profile{Player: p, Name: "Ping", Rating: 1600, Score: -5, Hands: 3, Points: r.old}, r.err
}

func (r *results) Points(ctx context.Context, _ game.PlayerID, least int64, _ time.Time) (int64, error) {
	if r.panics {
		panic("secret")
	}
	if r.hang {
		<-ctx.Done()
		return 0, ctx.Err()
	}
	return least + 1, r.err
}

func (r *results) History(_ context.Context, _ game.PlayerID, before uint64, limit int) ([]*wirepb.HandLine, error) {
	if r.panics {
		panic("secret")
	}
	r.before, r.limit = before, limit
	return []*wirepb.HandLine{{Id: 9, Table: 8, Hand: 7, Seat: 3, Score: -2, Queue: "practice", FinishedUnixMs: 5}}, r.err
}

// pool runs tasks at once, or refuses them all.
type pool struct{ full bool }

func (p pool) Submit(task func()) error {
	if p.full {
		return errors.New("full")
	}
	task()
	return nil
}

type handler func(*account.Service) func(string, *linkpb.Request, func(*linkpb.Response))

func profile(s *account.Service) func(string, *linkpb.Request, func(*linkpb.Response)) {
	return s.Profile
}

func hands(s *account.Service) func(string, *linkpb.Request, func(*linkpb.Response)) { return s.Hands }

// call calls a handler and checks that it replies exactly once.
func call(t *testing.T, r *results, p pool, h handler, player uint64, payload []byte) *linkpb.Response {
	t.Helper()
	var said strings.Builder
	s, err := account.New(account.Config{
		Results: r, Pool: p, Derive: derive, Logger: slog.New(slog.NewTextHandler(&said, nil)), Remembered: home.Each(func(game.PlayerID) string { return "Ann" }),
	})
	if err != nil {
		t.Fatal(err)
	}
	var replies []*linkpb.Response
	h(s)("gateway", &linkpb.Request{Player: player, Payload: payload}, func(r *linkpb.Response) { replies = append(replies, r) })
	if len(replies) != 1 {
		t.Fatalf("%d replies, want one", len(replies))
	}
	if r.panics && (strings.Contains(said.String(), "secret") || !strings.Contains(said.String(), "panicked with a string")) {
		t.Errorf("the log says: %s", &said)
	}
	wiretest.Answered(t, "account.profile", replies[0].Code)
	return replies[0]
}

func TestRefusals(t *testing.T) {
	const most = 100
	wiretest.Bounded(t, "account.hands", most)
	tooMany, _ := proto.Marshal(&wirepb.HandsRequest{Limit: most + 1})
	for name, c := range map[string]struct {
		results results
		pool    pool
		handler handler
		player  uint64
		payload []byte
		want    wirepb.Code
	}{
		"profile before login":   {handler: profile, want: wirepb.Code_NOT_LOGGED_IN},
		"hands before login":     {handler: hands, want: wirepb.Code_NOT_LOGGED_IN},
		"garbage":                {handler: hands, player: 7, payload: []byte{0xff}, want: wirepb.Code_BAD_REQUEST},
		"limit":                  {handler: hands, player: 7, payload: tooMany, want: wirepb.Code_BAD_REQUEST},
		"full pool":              {handler: profile, player: 7, pool: pool{full: true}, want: wirepb.Code_BUSY},
		"profile, broken store":  {handler: profile, player: 7, results: results{err: errors.New("secret")}, want: wirepb.Code_UNAVAILABLE},
		"hands, broken store":    {handler: hands, player: 7, results: results{err: errors.New("secret")}, want: wirepb.Code_UNAVAILABLE},
		"profile, panic":         {handler: profile, player: 7, results: results{panics: true}, want: wirepb.Code_INTERNAL},
		"hands, panic":           {handler: hands, player: 7, results: results{panics: true}, want: wirepb.Code_INTERNAL},
		"hands, not found store": {handler: hands, player: 7, results: results{err: store.ErrNotFound}, want: wirepb.Code_UNAVAILABLE},
	} {
		t.Run(name, func(t *testing.T) {
			got := call(t, &c.results, c.pool, c.handler, c.player, c.payload)
			if got.Code != c.want || got.Detail == "secret" || got.Payload != nil {
				t.Errorf("%v, want %v", got, c.want)
			}
		})
	}
}

func TestProfile(t *testing.T) {
	for name, c := range map[string]struct {
		err  error
		want *wirepb.ProfileReply
	}{
		"settled hands": {nil, &wirepb.ProfileReply{Player: 7, Name: "Ping", Rating: 1600, Score: -5, Hands: 3}},
		"none yet":      {store.ErrNotFound, &wirepb.ProfileReply{Player: 7, Name: "Ann", Rating: 1000, Points: game.StartPoints}},
	} {
		got := call(t, &results{err: c.err}, pool{}, profile, 7, nil)
		var reply wirepb.ProfileReply
		if err := proto.Unmarshal(got.Payload, &reply); err != nil || got.Code != wirepb.Code_OK || !proto.Equal(&reply, c.want) {
			t.Errorf("%s: %v %v, want %v", name, got, &reply, c.want)
		}
	}
}

func derive(purpose string) [32]byte { return sha256.Sum256([]byte(purpose)) }

// A hand's id is an encrypted cursor: it continues the list after that hand, and is invalid for any other player.
func TestHands(t *testing.T) {
	var first wirepb.HandsReply
	if err := proto.Unmarshal(call(t, &results{}, pool{}, hands, 7, nil).Payload, &first); err != nil {
		t.Fatal(err)
	}
	id := first.Hands[0].Id
	for player, before := range map[uint64]uint64{7: 9, 8: id} {
		payload, _ := proto.Marshal(&wirepb.HandsRequest{Before: before})
		if got := call(t, &results{}, pool{}, hands, player, payload); got.Code != wirepb.Code_BAD_REQUEST {
			t.Errorf("player %d before %d: %v", player, before, got)
		}
	}
	for limit, want := range map[uint32]int{0: 20, 1: 1, 100: 100} {
		r := &results{}
		payload, _ := proto.Marshal(&wirepb.HandsRequest{Limit: limit, Before: id})
		got := call(t, r, pool{}, hands, 7, payload)
		var reply wirepb.HandsReply
		if err := proto.Unmarshal(got.Payload, &reply); err != nil {
			t.Fatal(err)
		}
		line := &wirepb.HandLine{Id: id, Table: 8, Hand: 7, Seat: 3, Score: -2, Queue: "practice", FinishedUnixMs: 5}
		if r.limit != want || r.before != 9 || len(reply.Hands) != 1 || !proto.Equal(reply.Hands[0], line) {
			t.Errorf("limit %d: asked for %d below %d, got %v", limit, r.limit, r.before, &reply)
		}
	}
}

func TestTimeout(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		if got := call(t, &results{hang: true}, pool{}, profile, 7, nil); got.Code != wirepb.Code_UNAVAILABLE {
			t.Errorf("from a hanging store: %v", got)
		}
	})
}

func TestConfig(t *testing.T) {
	for _, c := range []account.Config{{}, {Results: &results{}, Derive: derive}, {Results: &results{}, Pool: pool{}}, {Results: &results{}, Pool: pool{}, Derive: derive, Timeout: -1}} {
		if _, err := account.New(c); err == nil {
			t.Errorf("%+v was taken", c)
		}
	}
}

func TestPoints(t *testing.T) {
	for name, c := range map[string]struct {
		results results
		pool    pool
		known   bool
	}{
		"known": {known: true}, "an old profile": {results: results{old: 1000}, known: true}, "full pool": {pool: pool{full: true}}, "broken": {results: results{err: errors.New("x")}},
		"hangs": {results: results{hang: true}}, "panics": {results: results{panics: true}},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				s, err := account.New(account.Config{Results: &c.results, Pool: c.pool, Derive: derive})
				if err != nil {
					t.Fatal(err)
				}
				answers := 0
				s.Points(7, 50, func(points, rating int64, known bool) {
					if answers++; known != c.known || known && (points != 51 || rating != 1600) {
						t.Errorf("%d points, known %v", points, known)
					}
				})
				if answers != 1 {
					t.Errorf("%d answers", answers)
				}
			})
		})
	}
}
