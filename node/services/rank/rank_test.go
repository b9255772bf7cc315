package rank

import (
	"context"
	"errors"
	"testing"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/store"
	"teahouse/pkg/wire/wirepb"
	"teahouse/pkg/wire/wiretest"
)

// pool runs tasks immediately, or refuses them all.
type pool struct{ full bool }

func (p pool) Submit(task func()) error {
	if p.full {
		return errors.New("full")
	}
	task()
	return nil
}

// show calls board.show, and fails the test unless there is exactly one answer.
func show(t *testing.T, cfg Config, player uint64, want *wirepb.BoardRequest) (*wirepb.BoardReply, wirepb.Code, Stats) {
	t.Helper()
	cfg.Leads = func() (uint64, bool) { return 0, false }
	cfg.Now = func() time.Time { return time.Date(2026, 12, 22, 18, 0, 0, 0, time.UTC) }
	s, err := New(cfg)
	if err != nil {
		t.Fatal(err)
	}
	payload, err := proto.Marshal(want)
	if err != nil {
		t.Fatal(err)
	}
	var answers []*linkpb.Response
	s.Show("gateway", &linkpb.Request{Player: player, Payload: payload}, func(r *linkpb.Response) { answers = append(answers, r) })
	if len(answers) != 1 {
		t.Fatalf("%d answers, want one", len(answers))
	}
	wiretest.Answered(t, "board.show", answers[0].Code)
	reply := new(wirepb.BoardReply)
	if err := proto.Unmarshal(answers[0].Payload, reply); err != nil {
		t.Fatal(err)
	}
	return reply, answers[0].Code, s.Stats()
}

func TestShow(t *testing.T) {
	db, boards := newRig(t).db, &memory{mark: "1.1.true"}
	cfg := Config{Standings: db, Boards: boards, Pool: pool{}}
	reply, code, stats := show(t, cfg, 7, &wirepb.BoardRequest{Board: "week", Mode: "a", From: 3, Limit: 9, Around: 4})
	if want := (&wirepb.BoardReply{
		Lines:   []*wirepb.BoardLine{{Place: 3, Player: 1, Name: "player 1", Value: 9}, {Place: 4, Player: 2, Name: "player 2", Value: 4}},
		Players: 2, Own: &wirepb.BoardLine{Place: 2, Player: 7, Name: "player 7", Value: 5}, Modes: []string{"a", "b"},
		UntilUnixMs: time.Date(2026, 12, 28, 0, 0, 0, 0, time.UTC).UnixMilli(), Earlier: maxSeasons, FirstDay: 20_808,
	}); code != wirepb.Code_OK || !proto.Equal(reply, want) || stats != (Stats{Shown: 1}) {
		t.Errorf("%v %v %+v, want %v", code, reply, stats, want)
	}
	db.fails, boards.mark = errors.New("away"), "1.1.false"
	if reply, code, _ = show(t, cfg, 7, &wirepb.BoardRequest{}); code != wirepb.Code_OK || len(reply.Lines) != 2 || reply.Lines[0].Name != "" || reply.Lines[0].Value != defaultLines || !reply.Partial || reply.UntilUnixMs != 0 {
		t.Errorf("without the database: %v %v", code, reply)
	}
}

// Weeks begin at midnight in the cluster's time zone.
func TestShowInAZone(t *testing.T) {
	shanghai := time.FixedZone("Shanghai", 8*60*60)
	reply, code, _ := show(t, Config{Standings: newRig(t).db, Boards: &memory{}, Pool: pool{}, TimeZone: shanghai}, 7, &wirepb.BoardRequest{Board: "week"})
	if want := time.Date(2026, 12, 28, 0, 0, 0, 0, shanghai).UnixMilli(); code != wirepb.Code_OK || reply.UntilUnixMs != want {
		t.Errorf("%v, the week ends at %d, want %d", code, reply.UntilUnixMs, want)
	}
	if got := store.DayClock(time.Date(2026, 12, 27, 17, 0, 0, 0, time.UTC), shanghai); week(got, 0).name != "week-2026-12-28" {
		t.Errorf("an hour after midnight there it is %v", week(got, 0))
	}
}

// The friends board includes the caller, but not players with only a pending friend request.
func TestFriendsBoard(t *testing.T) {
	cfg := Config{Standings: newRig(t).db, Boards: &memory{}, Pool: pool{}, Friends: func(context.Context, game.PlayerID) ([]store.Friendship, error) {
		return []store.Friendship{{Player: 3, State: store.AsksFriend}, {Player: 9, State: store.Friends}}, nil
	}}
	reply, code, _ := show(t, cfg, 7, &wirepb.BoardRequest{Among: "friends"})
	if code != wirepb.Code_OK || len(reply.Lines) != 2 || reply.Lines[0].Player != 7 || reply.Lines[1].Player != 9 || reply.Lines[1].Name != "player 9" {
		t.Errorf("%v %v", code, reply)
	}
}

func TestRefusals(t *testing.T) {
	wiretest.Bounded(t, "board.show", maxLines, maxAround)
	away := &memory{fails: errors.New("secret")}
	for name, c := range map[string]struct {
		boards store.Boards
		pool   pool
		player uint64
		want   *wirepb.BoardRequest
		code   wirepb.Code
		stats  Stats
	}{
		"no login":      {&memory{}, pool{}, 0, nil, wirepb.Code_NOT_LOGGED_IN, Stats{}},
		"lines":         {&memory{}, pool{}, 7, &wirepb.BoardRequest{Limit: maxLines + 1}, wirepb.Code_BAD_REQUEST, Stats{}},
		"around":        {&memory{}, pool{}, 7, &wirepb.BoardRequest{Around: maxAround + 1}, wirepb.Code_BAD_REQUEST, Stats{}},
		"no such board": {&memory{}, pool{}, 7, &wirepb.BoardRequest{Board: "year"}, wirepb.Code_NOT_FOUND, Stats{}},
		"too long ago":  {&memory{}, pool{}, 7, &wirepb.BoardRequest{Board: "last-month", Before: maxSeasons}, wirepb.Code_NOT_FOUND, Stats{}},
		"no seasons":    {&memory{}, pool{}, 7, &wirepb.BoardRequest{Before: 1}, wirepb.Code_NOT_FOUND, Stats{}},
		"among nobody":  {&memory{}, pool{}, 7, &wirepb.BoardRequest{Among: "foes"}, wirepb.Code_BAD_REQUEST, Stats{}},
		"no such mode":  {&memory{mark: "1.1.true"}, pool{}, 7, &wirepb.BoardRequest{Mode: "c"}, wirepb.Code_NOT_FOUND, Stats{}},
		"not rebuilt":   {&memory{}, pool{}, 7, &wirepb.BoardRequest{Mode: "c"}, wirepb.Code_OK, Stats{Shown: 1}},
		"no boards":     {nil, pool{}, 7, nil, wirepb.Code_UNAVAILABLE, Stats{}},
		"Redis is away": {away, pool{}, 7, nil, wirepb.Code_UNAVAILABLE, Stats{Failed: 1}},
		"too many look": {&memory{}, pool{full: true}, 7, nil, wirepb.Code_BUSY, Stats{Busy: 1}},
		"a panic":       {broken{}, pool{}, 7, nil, wirepb.Code_INTERNAL, Stats{}},
	} {
		_, code, stats := show(t, Config{Standings: newRig(t).db, Boards: c.boards, Pool: c.pool}, c.player, c.want)
		if code != c.code || stats != c.stats {
			t.Errorf("%s: %v %+v, want %v %+v", name, code, stats, c.code, c.stats)
		}
	}
}

// broken is a store.Boards whose Page panics.
type broken struct{ store.Boards }

func (broken) Page(context.Context, string, game.PlayerID, int64, int64, int64) (store.BoardPage, error) {
	panic("secret")
}
