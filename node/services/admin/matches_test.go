package admin

import (
	"context"
	"errors"
	"fmt"
	"testing"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/node/coordinator"
	"teahouse/node/coordinator/coordpb"
	"teahouse/node/runtime/service"
	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/token"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// matchCluster has a match of the player on each of four shards. The first would miss a deadline during any ban, and the second
// would not. The third shard is unreachable, and the fourth refuses.
type matchCluster struct {
	*fake
	orders    *linkpb.MatchClocks
	suspended bool
	unbanned  bool
}

func (c *matchCluster) View() coordinator.View {
	return coordinator.View{
		Members: &linkpb.Members{}, Shards: []coordinator.Shard{{ID: 1}, {ID: 2}, {ID: 3}, {ID: 4}}, Message: &coordpb.View{MatchClocks: c.orders},
	}
}

func (c *matchCluster) OrderClocks(orders *linkpb.MatchClocks, done func(*linkpb.Response)) {
	c.orders = orders
	done(&linkpb.Response{})
}

func (c *matchCluster) Suspend(context.Context, game.PlayerID) error {
	c.suspended = true
	return nil
}

func (c *matchCluster) Unban(context.Context, game.PlayerID) error {
	c.unbanned = true
	return nil
}

func (c *matchCluster) call(_ context.Context, group game.GroupID, _ *linkpb.Request) (*linkpb.Response, error) {
	switch group {
	case game.Coordinator:
		bound := &linkpb.PlayerMatchesReply{Matches: []*wirepb.Match{{}}} // a match without a table, which waits for a restore
		for _, s := range c.View().Shards {
			bound.Matches = append(bound.Matches, &wirepb.Match{Table: uint64(game.MakeTableID(s.ID, 1))})
		}
		return service.OK(bound), nil
	case 3:
		return nil, errors.New("down")
	case 4:
		return service.Refuse(wirepb.Code_TABLE_GONE, ""), nil
	}
	return service.OK(&linkpb.ForfeitReply{Kept: group == 2}), nil
}

func newMatchCluster(t *testing.T) (*matchCluster, *Service) {
	c := &matchCluster{fake: &fake{leads: true}}
	s := c.service(t)
	s.cfg.Shards, s.cfg.Clocks, s.cfg.Accounts, s.cfg.Enforcement.Bans = Shards{View: c.View, Call: c.call}, c, c, c
	return c, s
}

func request(s *Service, method string, body, reply proto.Message) error {
	payload, _ := proto.Marshal(body)
	answer := make(chan *linkpb.Response, 1)
	s.Methods()[method]("operator", &linkpb.Request{Payload: payload}, func(r *linkpb.Response) { answer <- r })
	r := <-answer
	return errors.Join(service.Refusal(method, r), proto.Unmarshal(r.Payload, reply))
}

func TestTemporaryBanKeepsTheMatchesThatCanWait(t *testing.T) {
	for name, want := range map[string]struct {
		lasts          time.Duration
		resigned, kept uint32
	}{
		"temporary": {time.Hour, 1, 4},
		"permanent": {0, 5, 0},
	} {
		c, s := newMatchCluster(t)
		got := new(linkpb.BanReply)
		err := request(s, link.MethodBan, &linkpb.Ban{Player: 7, LastsMs: uint64(want.lasts.Milliseconds())}, got)
		if err != nil || got.MatchesResigned != want.resigned || got.MatchesKept != want.kept || c.suspended != (want.kept > 0) {
			t.Errorf("%s: %v, %v; the account is only suspended: %t", name, got, err, c.suspended)
		}
	}
}

func TestBanOfAnUnknownPlayerLeavesNothing(t *testing.T) {
	c, s := newMatchCluster(t)
	s.cfg.Enforcement.Revoke = func(_ game.PlayerID, _ token.Ban, reply service.Reply) {
		reply(service.Refuse(wirepb.Code_NOT_FOUND, ""))
	}
	err := request(s, link.MethodBan, &linkpb.Ban{Player: 7}, new(linkpb.BanReply))
	if game.CodeOf(err, wirepb.Code_OK) != wirepb.Code_NOT_FOUND || !c.unbanned {
		t.Errorf("%v; the stored ban is removed: %t", err, c.unbanned)
	}
}

func TestOperatorSetsTheMatchClocks(t *testing.T) {
	c, s := newMatchCluster(t)
	for _, step := range []struct {
		ask  *linkpb.SetMatchClocks
		want string
	}{
		{&linkpb.SetMatchClocks{}, "order 0: paused false, 0 ms added, unreachable []"},
		{&linkpb.SetMatchClocks{Paused: new(true)}, "order 1: paused true, 0 ms added, unreachable [3 4]"},
		{&linkpb.SetMatchClocks{AddMs: 500}, "order 2: paused true, 500 ms added, unreachable [3 4]"},
		{&linkpb.SetMatchClocks{}, "order 2: paused true, 500 ms added, unreachable []"},
		{&linkpb.SetMatchClocks{Paused: new(false), AddMs: 200}, "order 3: paused false, 700 ms added, unreachable [3 4]"},
	} {
		reply := new(linkpb.SetMatchClocksReply)
		err := request(s, link.MethodMatchClocks, step.ask, reply)
		got := fmt.Sprintf("order %d: paused %t, %d ms added, unreachable %v", c.orders.GetRevision(), reply.Paused, c.orders.GetAddedMs(), reply.UnreachableShards)
		if err != nil || got != step.want {
			t.Errorf("%v: %s, %v; want %s", step.ask, got, err, step.want)
		}
	}
}

func TestEndingAMatchThatHasLeftItsTable(t *testing.T) {
	match := game.MakeTableID(4, 1)
	for now, want := range map[game.TableID]wirepb.Code{match: wirepb.Code_NOT_FOUND, 0: wirepb.Code_NOT_FOUND, game.MakeTableID(1, 5): wirepb.Code_UNAVAILABLE} {
		_, s := newMatchCluster(t)
		tables := []game.TableID{match, now}
		s.cfg.Shards.MatchTable = func(game.TableID) (table game.TableID, open bool) {
			table, tables = tables[0], tables[1:]
			return table, table != 0
		}
		err := request(s, link.MethodEndTable, &linkpb.EndTable{Table: uint64(match), Reason: "stuck"}, new(linkpb.EndTableReply))
		if game.CodeOf(err, wirepb.Code_OK) != want {
			t.Errorf("the match is at table %v by now: %v, want %v", now, err, want)
		}
	}
}
