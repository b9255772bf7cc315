package coordinator

import (
	"context"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"teahouse/node/coordinator/coordpb"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/versions"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// withQuiz offers a game for 2 to 12 players, without bots, at a cluster level.
func withQuiz(level uint32) func(*Config) {
	return func(c *Config) {
		c.Birth = func() Birth { return Birth{Cluster: "c1", Members: members("node-1"), Level: level} }
		c.Play = func(string, []byte) ([]byte, int, error) { return []byte("{}"), 12, nil }
		c.Traits = func(string) game.Traits { return game.Traits{MinSeats: 2, Scoring: game.Points, NoBots: true} }
	}
}

func TestRoomSeatRange(t *testing.T) {
	bubble(t, 1, withQuiz(newest), func(t *testing.T, cl *cluster) {
		cl.log.lead(cl.nodes[0])
		synctest.Wait()
		for _, c := range []struct {
			asked       *wirepb.RoomPlay
			least, most uint32 // 0 = refused
		}{
			{&wirepb.RoomPlay{}, 2, 12}, {&wirepb.RoomPlay{MinSeats: 3}, 3, 12}, {&wirepb.RoomPlay{Seats: 2}, 2, 2},
			{&wirepb.RoomPlay{MinSeats: 1}, 0, 0}, {&wirepb.RoomPlay{Seats: 13}, 0, 0}, {&wirepb.RoomPlay{Seats: 1}, 0, 0},
			{&wirepb.RoomPlay{MinSeats: 5, Seats: 4}, 0, 0}, {&wirepb.RoomPlay{Bots: true}, 0, 0},
		} {
			want := wirepb.Code_OK
			if c.most == 0 {
				want = wirepb.Code_RULES_INVALID
			}
			play, err := cl.nodes[0].c.readPlay(c.asked)
			if (err == nil) != (want == wirepb.Code_OK) || err != nil && game.CodeOf(err, 0) != want || err == nil && (play.MinSeats != c.least || play.Seats != c.most) {
				t.Errorf("%v: got %v, %v; want %v", c.asked, play, err, want)
			}
		}
	})
}

func TestImpossibleTableIsOrderedOnce(t *testing.T) {
	var creations atomic.Int32
	bubble(t, 1, func(c *Config) {
		withQuiz(newest)(c)
		c.Create = func(_ context.Context, _ *linkpb.CreateTable, done func(*linkpb.CreateTableReply, error)) {
			creations.Add(1)
			go done(&linkpb.CreateTableReply{Refused: true, Permanent: true, Why: "the reason"}, nil)
		}
	}, func(t *testing.T, cl *cluster) {
		r := cl.nodes[0]
		cl.log.lead(r)
		synctest.Wait()
		players := []uint64{r.guest(t).Player, r.guest(t).Player}
		ctx, cancel := context.WithTimeout(t.Context(), time.Second)
		defer cancel()
		_, err := r.c.OpenTable(ctx, &linkpb.OpenTable{Key: "k", Game: "quiz"}, players)
		if game.CodeOf(err, 0) != wirepb.Code_RULES_INVALID || creations.Load() != 1 || !strings.Contains(err.Error(), "the reason") {
			t.Errorf("%v after %d creations", err, creations.Load())
		}
	})
}

func TestUntimedRoomsDoNotApplyToBackends(t *testing.T) {
	bubble(t, 1, func(c *Config) {
		withQuiz(newest)(c)
		c.Traits = func(string) game.Traits {
			return game.Traits{MinSeats: 2, Scoring: game.Points, Policy: &game.Policy{UntimedRooms: true}}
		}
	}, func(t *testing.T, cl *cluster) {
		c := cl.nodes[0].c
		cl.log.lead(cl.nodes[0])
		synctest.Wait()
		if play, err := c.readPlay(&wirepb.RoomPlay{Game: "quiz"}); err != nil || !play.Untimed {
			t.Errorf("a room gets %v, %v", play, err)
		}
		if play, err := c.readOrder(&linkpb.OpenTable{Key: "k", Game: "quiz"}, []uint64{1, 2}); err != nil || play.Untimed {
			t.Errorf("a backend gets %v, %v", play, err)
		}
	})
}

func TestOrderNeedsALeader(t *testing.T) {
	bubble(t, 1, withQuiz(newest), func(t *testing.T, cl *cluster) {
		_, err := cl.nodes[0].c.OpenTable(t.Context(), &linkpb.OpenTable{Key: "k", Game: "quiz"}, []uint64{1, 2})
		if game.CodeOf(err, wirepb.Code_OK) != wirepb.Code_NOT_LEADER {
			t.Errorf("a follower says %v", err)
		}
	})
}

func TestBackendsUseTheSameKey(t *testing.T) {
	below := versions.OwnKeys.Level() - 1
	bubble(t, 1, func(c *Config) {
		withQuiz(below)(c)
		c.Create = func(_ context.Context, _ *linkpb.CreateTable, done func(*linkpb.CreateTableReply, error)) {
			go done(&linkpb.CreateTableReply{}, nil)
		}
	}, func(t *testing.T, cl *cluster) {
		r := cl.nodes[0]
		cl.log.lead(r)
		synctest.Wait()
		players := []uint64{r.guest(t).Player, r.guest(t).Player}
		open := func(key, name, owner string) (*linkpb.OpenTableReply, error) {
			return r.c.OpenTable(t.Context(), &linkpb.OpenTable{Key: key, Game: "quiz", Correspondence: true, TokenName: name, Owner: owner}, players)
		}
		want := func(key, name, owner string, created bool) uint64 {
			t.Helper()
			reply, err := open(key, name, owner)
			if err != nil || reply.Created != created {
				t.Fatalf("%s orders %s: %v, %v", name, key, reply, err)
			}
			return reply.Table
		}
		shop, site := want("scoped", "shop", "token shop", true), want("full", "site", "", true)
		if reply, err := open("scoped", "cup", "token cup"); game.CodeOf(err, 0) != wirepb.Code_NUMBER_REUSED {
			t.Errorf("below the level, another backend's request gets %v, %v", reply, err)
		}
		raise := &coordpb.Level{Level: below + 1, Without: []string{"node-1"}}
		if err := r.c.await(t.Context(), &coordpb.Command{Body: &coordpb.Command_Level{Level: raise}}); err != nil {
			t.Fatal(err)
		}
		if want("scoped", "shop", "token shop", false) != shop || want("full", "site", "", false) != site {
			t.Error("a retry after the raise gets another table")
		}
		want("scoped", "cup", "token cup", true)
		want("new", "site", "", true)
		want("new", "league", "", true)
		want("new", "league", "", false)
	})
}

// Until a restored cluster has its tickets and challenges back, it cannot tell that one is gone.
func TestTicketsAndChallengesWaitForTheRestore(t *testing.T) {
	bubble(t, 1, func(c *Config) { c.Renewed = true }, func(t *testing.T, cl *cluster) {
		r := cl.nodes[0]
		cl.log.lead(r)
		synctest.Wait()
		p := r.guest(t)
		for _, method := range []string{wirepb.MethodMatchCancel, wirepb.MethodChallengeAccept} {
			answers := make(chan *linkpb.Response, 1)
			r.c.Handle("gw-1", &linkpb.Request{Method: method, Player: p.Player, Epoch: p.Epoch}, func(r *linkpb.Response) { answers <- r })
			if got := <-answers; got.Code != wirepb.Code_UNAVAILABLE || got.Detail != stillSearching {
				t.Errorf("%s: %v", method, got)
			}
		}
	})
}
