package coordinator

import (
	"context"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/node/coordinator/coordpb"
	"teahouse/node/coordinator/state"
	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/token"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// matchBubble is bubble with a correspondence queue.
func matchBubble(t *testing.T, nodes int, edit func(*Config), run func(*testing.T, *cluster)) {
	bubble(t, nodes, func(c *Config) {
		if c.Queues = state.WithCorrespondence(state.DefaultQueues()); edit != nil {
			edit(c)
		}
	}, run)
}

func (r *replica) joinMatch(t *testing.T, p *wirepb.LoginReply, key uint64) {
	t.Helper()
	if code := r.do(t, requestOf("match.join", p, &wirepb.MatchJoinRequest{Key: key, Queue: "correspondence"}), nil); code != wirepb.Code_OK {
		t.Fatalf("match.join: %v", code)
	}
}

func (r *replica) matches(t *testing.T, p *wirepb.LoginReply) *linkpb.PlayerMatchesReply {
	t.Helper()
	out, a := new(linkpb.PlayerMatchesReply), <-r.ask(requestOf(link.MethodPlayerMatches, nil, &linkpb.PlayerMatches{Player: p.Player}))
	if a.Code != wirepb.Code_OK || proto.Unmarshal(a.Payload, out) != nil {
		t.Fatalf("player-matches: %v", a)
	}
	return out
}

// matchNews returns the kinds of the MatchChanged notices so far.
func (r *replica) matchNews() (kinds []wirepb.MatchChanged_Kind) {
	for _, p := range r.pushed() {
		if n := new(wirepb.Notice); proto.Unmarshal(p.Payload, n) == nil && n.GetMatchChanged() != nil {
			kinds = append(kinds, n.GetMatchChanged().Kind)
		}
	}
	return kinds
}

func TestMatchTicketWaitsWithoutWork(t *testing.T) {
	var clockReads atomic.Int64
	matchBubble(t, 2, func(c *Config) { c.Now = func() time.Time { clockReads.Add(1); return time.Now() } }, func(t *testing.T, cl *cluster) {
		first, second := cl.nodes[0], cl.nodes[1]
		cl.log.lead(first)
		synctest.Wait()
		p := first.guest(t)
		first.joinMatch(t, p, 1)
		pass(time.Second)
		entries, reads := len(cl.log.batches(t)), clockReads.Load()
		pass(7 * 24 * time.Hour)
		if n, woke := len(cl.log.batches(t))-entries, clockReads.Load()-reads; n != 0 || woke > 7*24*5 {
			t.Errorf("a week of waiting took %d entries and %d readings of the clock", n, woke)
		}
		cl.log.lead(second)
		pass(7*24*time.Hour - time.Minute)
		if got := second.matches(t, p).Tickets; len(got) != 1 || got[0].Game != "gomoku" || got[0].WaitedMs < 13*24*3600*1000 {
			t.Fatalf("tickets: %v", got)
		}
		pass(time.Minute)
		if got := second.matches(t, p).Tickets; len(got) != 0 || !slices.Equal(second.matchNews(), []wirepb.MatchChanged_Kind{wirepb.MatchChanged_UNQUEUED}) {
			t.Errorf("after 14 days: tickets %v, notices %v", got, second.matchNews())
		}
	})
}

func TestMatchWaitsForWindowAndShards(t *testing.T) {
	var rating atomic.Int64
	matchBubble(t, 1, func(c *Config) {
		c.Lookup = func(_ game.PlayerID, _ int64, done func(int64, int64, error)) { done(0, rating.Add(1200), nil) }
	}, func(t *testing.T, cl *cluster) {
		r := cl.nodes[0]
		refuse := func(on bool) {
			cl.shards.mu.Lock()
			defer cl.shards.mu.Unlock()
			for id := range game.GroupID(7) {
				cl.shards.refuse[id] = on
			}
		}
		calls := func() int {
			cl.shards.mu.Lock()
			defer cl.shards.mu.Unlock()
			return cl.shards.calls
		}
		cl.log.lead(r)
		synctest.Wait()
		a, b := r.guest(t), r.guest(t)
		refuse(true)
		r.joinMatch(t, a, 1)
		r.joinMatch(t, b, 1)
		if pass(19 * time.Second); calls() != 0 {
			t.Fatal("ratings 1200 apart are matched before the window has widened")
		}
		if pass(3 * time.Second); calls() != 6 {
			t.Fatalf("%d creations, want one for each shard", calls())
		}
		refuse(false)
		pass(5 * time.Second)
		if got := r.matches(t, a); len(got.Matches) != 1 || len(got.Tickets) != 0 || len(r.matchNews()) != 2 {
			t.Errorf("got %v, notices %v", got, r.matchNews())
		}
	})
}

func TestBanResignsAcrossLeaders(t *testing.T) {
	var mu sync.Mutex
	var resigned []game.TableID
	matchBubble(t, 2, func(c *Config) {
		c.Forfeit = func(_ context.Context, table game.TableID, _ game.PlayerID, done func(error)) {
			if c.Node == "node-1" {
				done(errTest)
				return
			}
			mu.Lock()
			defer mu.Unlock()
			resigned = append(resigned, table)
			done(nil)
		}
	}, func(t *testing.T, cl *cluster) {
		r := cl.nodes[0]
		cl.log.lead(r)
		synctest.Wait()
		a, b := r.guest(t), r.guest(t)
		for key := range uint64(game.MaxMatches) {
			r.joinMatch(t, a, key+1)
			r.joinMatch(t, b, key+1)
			pass(11 * time.Second) // the queue waits for another opponent first
		}
		if code := r.do(t, requestOf("match.join", a, &wirepb.MatchJoinRequest{Key: 99, Queue: "correspondence"}), nil); code != wirepb.Code_MATCHES_FULL {
			t.Errorf("the 33rd join: %v", code)
		}
		r.c.Revoke(game.PlayerID(a.Player), token.Ban{EndsUnixMs: token.Indefinite}, func(*linkpb.Response) {})
		pass(time.Second)
		cl.log.lead(cl.nodes[1])
		pass(time.Minute)
		mu.Lock()
		defer mu.Unlock()
		if slices.Sort(resigned); len(resigned) != game.MaxMatches || len(slices.Compact(resigned)) != game.MaxMatches {
			t.Errorf("resigned %v, want each of %d tables once", resigned, game.MaxMatches)
		}
	})
}

func TestCorrespondenceSettings(t *testing.T) {
	day := uint32(24 * time.Hour / time.Millisecond)
	matchBubble(t, 1, withQuiz(newest), func(t *testing.T, cl *cluster) {
		r := cl.nodes[0]
		cl.log.lead(r)
		synctest.Wait()
		if code := r.do(t, requestOf("match.join", r.guest(t), &wirepb.MatchJoinRequest{Key: 1, Queue: "correspondence"}), nil); code != wirepb.Code_OK {
			t.Errorf("match.join: %v", code)
		}
		for m, want := range map[*linkpb.OpenTable]game.Code{
			{}: wirepb.Code_OK, {TurnMs: new(14 * day), ReserveMs: new(14 * day)}: wirepb.Code_OK, {TurnMs: new(14*day + 1)}: wirepb.Code_BAD_REQUEST,
			{Untimed: true}: wirepb.Code_RULES_INVALID, {AutoPlay: new(true)}: wirepb.Code_RULES_INVALID,
		} {
			m.Key, m.Game, m.Correspondence = "k", "quiz", true
			if play, err := r.c.readOrder(m, []uint64{1, 2}); (err == nil) != (want == wirepb.Code_OK) || err != nil && game.CodeOf(err, 0) != want || err == nil && !play.Timers.Correspondence {
				t.Errorf("%v: got %v, %v", m, play, err)
			}
		}
	})
}

// A correspondence match cannot be untimed, so the error for one without any time limit must not suggest that option.
func TestMatchWithoutTurnLimit(t *testing.T) {
	err := readOverrides(&coordpb.RoomPlay{}, &wirepb.RoomPlay{Correspondence: true, TurnMs: new(uint32(0))}, fromRoom, false)
	if game.CodeOf(err, 0) != wirepb.Code_RULES_INVALID || !strings.HasSuffix(err.Error(), "needs a reserve") {
		t.Errorf("got %v", err)
	}
}

func TestLapsedGuestReturnsToItsMatchOrCredit(t *testing.T) {
	var credited *wirepb.LoginReply
	withCredit := func(cfg *Config) {
		cfg.IsCreditedGuest = func(player game.PlayerID, done func(bool, error)) { go done(uint64(player) == credited.Player, nil) }
	}
	matchBubble(t, 1, withCredit, func(t *testing.T, cl *cluster) {
		r := cl.nodes[0]
		cl.log.lead(r)
		synctest.Wait()
		pinned, idle := r.guest(t), r.guest(t)
		credited = r.guest(t)
		r.joinMatch(t, pinned, 1)
		for p, want := range map[*wirepb.LoginReply]game.Code{pinned: wirepb.Code_OK, credited: wirepb.Code_OK, idle: wirepb.Code_TOKEN_EXPIRED} {
			req, back := requestOf("auth.resume", nil, &wirepb.ResumeRequest{}), new(wirepb.LoginReply)
			req.Family = &linkpb.Family{Number: p.Epoch, Lapsed: p.Player}
			if code := r.do(t, req, back); code != want || want == wirepb.Code_OK && back.Player != p.Player {
				t.Errorf("got %v as player %d, want %v", code, back.Player, want)
			}
		}
	})
}
