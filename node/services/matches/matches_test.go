package matches

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/store"
	"teahouse/pkg/store/storetest"
	"teahouse/pkg/wire/wirepb"
)

type pool struct{}

func (pool) Submit(f func()) error { go f(); return nil }

type silentDatabase struct{ store.MatchResults }

func (silentDatabase) UnseenMatches(ctx context.Context, _ game.PlayerID, _ int) ([]store.MatchResult, error) {
	<-ctx.Done()
	return nil, ctx.Err()
}

func TestListDegrades(t *testing.T) {
	at := func(shard game.GroupID, id uint64) uint64 { return uint64(game.MakeTableID(shard, id)) }
	open := []*wirepb.Match{
		{Id: 1, Table: at(1, 1), State: wirepb.Match_OPEN, DeadlineUnixMs: 10},
		{Id: 2, Table: at(2, 2), State: wirepb.Match_OPEN, DeadlineUnixMs: 30, YourTurn: true},
		{Id: 3, Table: at(1, 3), State: wirepb.Match_OPEN, DeadlineUnixMs: 20, YourTurn: true},
		{Id: 4}, // no table: the match waits for a restore
		{Id: 5, Table: at(1, 5), State: wirepb.Match_OPEN}, // its result is stored, but the coordinator still lists it
	}
	db := storetest.NewMatches()
	summary, err := proto.Marshal(&wirepb.Match{Id: 5, State: wirepb.Match_FINISHED})
	if err := errors.Join(err, db.FinishMatch(t.Context(), "c", store.MatchResult{Match: 5, Players: []game.PlayerID{8, 7}, Summary: summary})); err != nil {
		t.Fatal(err)
	}
	const none = 99
	for _, c := range []struct {
		silent  game.GroupID
		results store.MatchResults
		want    string
	}{
		{none, db, "OK, 3 OPEN 0, 2 OPEN 0, 1 OPEN 0, 4 UNREACHABLE 0, 5 FINISHED 1"},
		{2, db, "OK, 3 OPEN 0, 1 OPEN 0, 2 UNREACHABLE 0, 4 UNREACHABLE 0, 5 FINISHED 1"},
		{2, silentDatabase{}, "OK, 3 OPEN 0, 1 OPEN 0, 2 UNREACHABLE 0, 4 UNREACHABLE 0, 5 OPEN 0, no results"},
		{game.Coordinator, db, "UNAVAILABLE"},
	} {
		synctest.Test(t, func(t *testing.T) {
			s, err := New(Config{
				Results: c.results, History: storetest.NoRestores{}, Pool: pool{},
				Call: func(ctx context.Context, group game.GroupID, _ string, _, reply proto.Message) error {
					if group == c.silent {
						<-ctx.Done()
					}
					for _, m := range open {
						if r, is := reply.(*linkpb.PlayerMatchesReply); is {
							r.Matches = append(r.Matches, &wirepb.Match{Id: m.Id, Table: m.Table})
						} else if r := reply.(*linkpb.ReadMatchesReply); game.TableID(m.Table).Shard() == group {
							r.Matches = append(r.Matches, m)
						}
					}
					return ctx.Err()
				},
			})
			if err != nil {
				t.Fatal(err)
			}
			answers := make(chan *linkpb.Response, 1)
			s.List("", &linkpb.Request{Player: 7}, func(r *linkpb.Response) { answers <- r })
			r, list := <-answers, new(wirepb.MatchListReply)
			if err := proto.Unmarshal(r.Payload, list); err != nil {
				t.Fatal(err)
			}
			lines := []string{r.Code.String()}
			for _, m := range list.Matches {
				lines = append(lines, fmt.Sprint(m.Id, m.State, m.Seat))
			}
			if list.ResultsUnavailable {
				lines = append(lines, "no results")
			}
			if got := strings.Join(lines, ", "); got != c.want {
				t.Errorf("%s, want %s", got, c.want)
			}
		})
	}
}

func TestNoticeReachesAPlayerWhoHasJustLoggedIn(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		began, told := time.Now(), make(chan game.PlayerID, 9)
		s, err := New(Config{
			History: storetest.NoRestores{}, Pool: pool{},
			Online: func(context.Context, []game.PlayerID) map[game.PlayerID]linkpb.Doing {
				online := map[game.PlayerID]linkpb.Doing{1: linkpb.Doing_PLAYING}
				for player, after := range map[game.PlayerID]time.Duration{2: 250 * time.Millisecond, 3: time.Second} {
					if time.Since(began) > after {
						online[player] = linkpb.Doing_IDLE
					}
				}
				return online
			},
			Tell: func(_ context.Context, players []game.PlayerID, _ *wirepb.Notice) []game.PlayerID {
				told <- players[0]
				return players
			},
		})
		if err != nil {
			t.Fatal(err)
		}
		for player := range game.PlayerID(3) {
			s.Notify(3-player, new(wirepb.MatchChanged))
		}
		if time.Sleep(time.Minute); len(told) != 2 || <-told != 1 || <-told != 2 {
			t.Error("want one notice for player 1, and then one for player 2")
		}
	})
}
