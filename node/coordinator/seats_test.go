package coordinator

import (
	"context"
	"fmt"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/game/budget"
	"teahouse/pkg/wire/wirepb"
)

const accepted, badRequest, rulesInvalid = wirepb.Code_OK, wirepb.Code_BAD_REQUEST, wirepb.Code_RULES_INVALID

// studio is a backend's view of a coordinator that offers poker, a game for 2 to 4 players with open seats.
type studio struct {
	*cluster
	*replica
	calls journal
}

// journal lists what the coordinator has asked of the node.
type journal struct {
	mu    sync.Mutex
	lines []string
}

func (j *journal) add(format string, args ...any) {
	j.mu.Lock()
	defer j.mu.Unlock()
	j.lines = append(j.lines, fmt.Sprintf(format, args...))
}

// want compares the lines since the last call.
func (j *journal) want(t *testing.T, want string) {
	t.Helper()
	synctest.Wait()
	j.mu.Lock()
	defer j.mu.Unlock()
	if got := strings.Join(j.lines, "; "); got != want {
		t.Errorf("the node was asked\n%s, want\n%s", got, want)
	}
	j.lines = nil
}

func studioBubble(t *testing.T, edit func(*studio, *Config), run func(*testing.T, *studio)) {
	s := new(studio)
	matchBubble(t, 1, func(c *Config) {
		c.Play = func(string, []byte) ([]byte, int, error) { return []byte("{}"), 4, nil }
		c.Traits = func(string) game.Traits {
			return game.Traits{MinSeats: 2, Scoring: game.ZeroSum, Policy: &game.Policy{OpenSeats: true, UntimedRooms: true}}
		}
		if edit != nil {
			edit(s, c)
		}
	}, func(t *testing.T, cl *cluster) {
		s.cluster, s.replica = cl, cl.nodes[0]
		cl.log.lead(s.replica)
		synctest.Wait()
		run(t, s)
	})
}

// open orders a table or a chair, and returns the table.
func (s *studio) open(m *linkpb.OpenTable, want game.Code, players ...uint64) game.TableID {
	s.t.Helper()
	ctx, cancel := context.WithTimeout(s.t.Context(), 3*time.Second)
	defer cancel()
	m.Game = "poker"
	reply, err := s.c.OpenTable(ctx, m, players)
	if game.CodeOf(err, accepted) != want || err != nil && want == accepted {
		s.t.Errorf("%v for %v: %v, want %v", m, players, err, want)
	}
	return game.TableID(reply.GetTable())
}

// wants makes a call that has no player.
func (s *studio) wants(method string, m proto.Message, want game.Code) *linkpb.Response {
	s.t.Helper()
	r := <-s.ask(requestOf(method, nil, m))
	if r.Code != want {
		s.t.Errorf("%s %.200v: %v, want %v", method, m, r, want)
	}
	return r
}

func TestSettingsOfAnOpenTable(t *testing.T) {
	studioBubble(t, nil, func(t *testing.T, s *studio) {
		a, b, closed := s.guest(t).Player, s.guest(t).Player, new(false)
		overShare := fmt.Appendf(nil, "%q", strings.Repeat("x", budget.Setup/4))
		s.open(&linkpb.OpenTable{Seats: 5}, badRequest, a)
		s.open(&linkpb.OpenTable{OpenSeats: closed, CloseAfterMs: 9}, badRequest, a, b)
		s.open(&linkpb.OpenTable{OpenSeats: closed}, badRequest, a, b, 0, 0, 0)
		s.open(&linkpb.OpenTable{OpenSeats: new(true), Rated: true}, rulesInvalid, a, b)
		s.open(&linkpb.OpenTable{SeatData: [][]byte{nil, []byte("1")}}, rulesInvalid, a, 0)
		s.open(&linkpb.OpenTable{SeatData: [][]byte{overShare}}, rulesInvalid, a)

		s.open(&linkpb.OpenTable{Key: "open", Seats: 3, SeatData: [][]byte{[]byte("1"), nil}}, accepted, a, 0)
		s.open(&linkpb.OpenTable{Key: "open", Seats: 4, SeatData: [][]byte{[]byte("1"), nil}}, wirepb.Code_NUMBER_REUSED, a, 0)
		rated := s.open(&linkpb.OpenTable{Key: "rated", Rated: true, Aborts: new(true), SeatData: [][]byte{overShare, nil}}, accepted, b, 0)
		if got := s.shards.tables[rated]; got.GetOpen() != nil || !proto.Equal(got.GetTimers(), &linkpb.Timers{OpenSeats: closed, Aborts: new(true)}) {
			t.Errorf("a rated table has %v and %v", got.GetOpen(), got.GetTimers())
		}
		s.open(&linkpb.OpenTable{Key: "late", Table: uint64(rated)}, badRequest, s.guest(t).Player)
	})
}

func TestBackendTurnsTheTimeCreditOff(t *testing.T) {
	studioBubble(t, nil, func(t *testing.T, s *studio) {
		for _, credit := range []bool{true, false} {
			key, player := fmt.Sprint(credit), s.guest(t).Player
			table := s.open(&linkpb.OpenTable{Key: key, TimeCredit: &credit}, accepted, player, 0)
			if got := s.shards.tables[table].GetTimers(); got.GetNoTimeCredit() == credit {
				t.Errorf("time_credit %t gives %v", credit, got)
			}
			s.open(&linkpb.OpenTable{Key: key, TimeCredit: new(!credit)}, wirepb.Code_NUMBER_REUSED, player, 0)
		}
		a, b := s.guest(t).Player, s.guest(t).Player
		s.open(&linkpb.OpenTable{Correspondence: true, TimeCredit: new(true)}, rulesInvalid, a, b)
	})
}

func TestBackendSeatsAndRemovesAPlayer(t *testing.T) {
	studioBubble(t, func(s *studio, c *Config) {
		c.Validate = func(_ string, setup game.Setup, done func(error)) {
			var chairs []string
			for _, p := range setup.Players {
				chairs = append(chairs, fmt.Sprintf("%d:%s", p.Chair, p.Data))
			}
			s.calls.add("validate %t %s %v", setup.OpenSeats, setup.Data, chairs)
			done(nil)
		}
		c.SendForfeit = func(_ context.Context, table game.TableID, m *linkpb.Forfeit, done func(*linkpb.ForfeitReply, error)) {
			s.calls.add("forfeit")
			done(nil, nil)
			left := &linkpb.TableEnded{Table: uint64(table), Players: []uint64{m.Player}, Tickets: []uint64{m.Ticket}, Continues: true}
			time.AfterFunc(time.Second, func() { s.wants(link.MethodEnded, left, accepted) })
		}
	}, func(t *testing.T, s *studio) {
		s.open(&linkpb.OpenTable{Key: "empty"}, accepted)
		s.calls.want(t, "")
		table := s.open(&linkpb.OpenTable{Key: "table", Owner: "studio", Data: []byte("5")}, accepted)
		s.calls.want(t, "validate true 5 []")

		p, other := s.guest(t), s.guest(t).Player
		chair := func(key, owner string) *linkpb.OpenTable {
			return &linkpb.OpenTable{Key: key, Owner: owner, Table: uint64(table), SeatData: [][]byte{[]byte("7")}}
		}
		s.open(chair("k", "rival"), wirepb.Code_NOT_FOUND, p.Player)
		s.open(chair("k", "studio"), badRequest, 0)
		s.open(chair("k", "studio"), badRequest)
		if got := s.open(chair("k", "studio"), accepted, p.Player); got != table || len(s.c.Seated(table)) != 1 {
			t.Errorf("the player is sent to %v, and table %v has %v", got, table, s.c.Seated(table))
		}
		s.calls.want(t, "validate true 5 [1:7 2:7]")
		s.open(chair("k", "studio"), wirepb.Code_NUMBER_REUSED, other)

		remove := func(owner string, player uint64, want bool, code game.Code) {
			t.Helper()
			ctx, cancel := context.WithTimeout(t.Context(), 3*time.Second)
			defer cancel()
			if removed, err := s.c.RemovePlayer(ctx, owner, table, game.PlayerID(player)); removed != want || game.CodeOf(err, accepted) != code {
				t.Errorf("%s removes player %d: %t, %v", owner, player, removed, err)
			}
		}
		remove("rival", p.Player, false, wirepb.Code_NOT_FOUND)
		remove("studio", other, false, accepted)
		remove("studio", p.Player, true, accepted)
		if got := s.c.Seated(table); len(got) != 0 {
			t.Errorf("after the removal, the table has %v", got)
		}
		s.calls.want(t, "forfeit")
		s.open(chair("again", "studio"), accepted, p.Player)
		s.log.lead(nil)
		synctest.Wait()
		remove("studio", p.Player, false, wirepb.Code_NOT_LEADER)
	})
}

func TestBackendLearnsWhyItsPlayerGotNoChair(t *testing.T) {
	for permanent, want := range map[bool]game.Code{false: wirepb.Code_TABLE_FULL, true: wirepb.Code_TABLE_GONE} {
		studioBubble(t, func(_ *studio, c *Config) {
			create := c.Create
			c.Create = func(ctx context.Context, item *linkpb.CreateTable, done func(*linkpb.CreateTableReply, error)) {
				if item.Arrival == nil {
					create(ctx, item, done)
					return
				}
				time.AfterFunc(time.Millisecond, func() { done(&linkpb.CreateTableReply{Refused: true, Permanent: permanent}, nil) })
			}
		}, func(t *testing.T, s *studio) {
			table := s.open(&linkpb.OpenTable{Key: "table"}, accepted)
			s.open(&linkpb.OpenTable{Key: "chair", Table: uint64(table)}, want, s.guest(t).Player)
		})
	}
}

func TestForgottenPlayerIsRecalled(t *testing.T) {
	const down = 1 << 50 // the database fails for this player
	forgetful := func(s *studio, c *Config) {
		c.Limits.Idle = 1
		c.Identify = func(_ context.Context, ids []game.PlayerID) (map[game.PlayerID]string, error) {
			s.calls.add("identify %d", len(ids))
			names := make(map[game.PlayerID]string)
			for _, id := range ids {
				names[id] = "stored"
			}
			if ids[0] == down {
				return nil, errTest
			}
			return names, nil
		}
		c.Tell = func(_ game.PlayerID, n *wirepb.Notice) { s.calls.add("tell %t", n.GetMatched() != nil) }
		c.Broadcast = func(p *linkpb.Push) {
			m := new(linkpb.StartedMatch)
			err := proto.Unmarshal(p.Payload, m)
			s.calls.add("witness %s %d %v", m.Key, len(m.Seats), err)
		}
	}
	studioBubble(t, forgetful, func(t *testing.T, s *studio) {
		forgotten, known := s.guest(t).Player, s.guest(t).Player
		s.open(&linkpb.OpenTable{Key: "k", OpenSeats: new(false)}, accepted, forgotten, known, 0)
		s.calls.want(t, "identify 1; tell true")
	})
	studioBubble(t, forgetful, func(t *testing.T, s *studio) {
		forgotten, known := s.guest(t).Player, s.guest(t).Player
		match := s.open(&linkpb.OpenTable{Key: "k", Correspondence: true}, accepted, forgotten, known)
		s.calls.want(t, "identify 2; witness k 2 <nil>")
		located := new(linkpb.PlayerMatchesReply)
		err := proto.Unmarshal(s.wants(link.MethodPlayerMatches, &linkpb.PlayerMatches{Ids: []uint64{uint64(match), 1}}, accepted).Payload, located)
		if err != nil || len(located.Matches) != 1 || len(s.c.Seated(match)) != 2 {
			t.Errorf("the match is found as %v with the players %v: %v", located, s.c.Seated(match), err)
		}
	})
	studioBubble(t, forgetful, func(t *testing.T, s *studio) {
		forgotten := s.guest(t).Player
		s.guest(t)
		s.wants(link.MethodPlace, &linkpb.Place{Queue: "standard", Players: []uint64{down}}, wirepb.Code_UNAVAILABLE)
		s.wants(link.MethodPlace, &linkpb.Place{Queue: "standard", Players: []uint64{forgotten}}, accepted)
		s.wants(link.MethodMaintain, &linkpb.Maintain{InS: new(uint32(60)), Testers: []uint64{forgotten, 0}}, wirepb.Code_NOT_FOUND)
		s.wants(link.MethodMaintain, &linkpb.Maintain{InS: new(uint32(60)), Testers: []uint64{forgotten}}, accepted)
	})
}

// An open table's report about its players reaches the state machine, and the leader sends the resulting regrouping plan to the table.
func TestStrandedTablesAreRegrouped(t *testing.T) {
	studioBubble(t, func(s *studio, c *Config) {
		q := &c.Queues[0]
		q.Stakes, q.Hands, q.BotsAfter, q.Timers.OpenSeats, q.Modes = nil, nil, 0, new(true), q.Modes[2:] // gomoku
		failed := false
		c.SendForfeit = func(_ context.Context, _ game.TableID, m *linkpb.Forfeit, done func(*linkpb.ForfeitReply, error)) {
			s.calls.add("offer %t", m.GetRegroup().GetOffers())
			if !failed {
				failed = true
				done(nil, errTest)
				return
			}
			done(nil, nil)
		}
	}, func(t *testing.T, s *studio) {
		for range 4 {
			join := requestOf("queue.join", s.guest(t), &wirepb.JoinRequest{Number: 1, Queue: "standard"})
			join.OpenTables = true
			s.do(t, join, nil)
		}
		pass(time.Second)
		for id, table := range s.shards.tables {
			gone := table.Seats[0]
			s.wants(link.MethodEnded, &linkpb.TableEnded{
				Table: uint64(id), Players: []uint64{gone.Player}, Tickets: []uint64{gone.Ticket}, Continues: true,
				Reasons: []string{game.LeftAbsent}, Attendance: &linkpb.Attendance{Revision: 1, Stranded: true},
			}, accepted)
		}
		pass(time.Minute)
		s.calls.want(t, "offer true; offer true; offer true") // one for each table, and a retry
	})
}

func TestArrivalDoesNotRepeatItsTablesDataInTheLog(t *testing.T) {
	studioBubble(t, nil, func(t *testing.T, s *studio) {
		const data = `"the story of the table"`
		table := s.open(&linkpb.OpenTable{Key: "table", Data: []byte(data)}, accepted)
		synctest.Wait()
		before := len(s.log.entries)
		s.open(&linkpb.OpenTable{Key: "chair", Table: uint64(table)}, accepted, s.guest(t).Player)
		synctest.Wait()
		for _, e := range s.log.entries[before:] {
			if strings.Contains(string(e.Data), data) {
				t.Errorf("the log has %q", e.Data)
			}
		}
	})
}
