package admin

import (
	"context"
	"errors"
	"strings"
	"testing"

	"google.golang.org/protobuf/proto"

	"teahouse/node/coordinator"
	"teahouse/node/runtime/service"
	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// askShards calls a method of a cluster whose third shard is down.
func askShards(t *testing.T, f *fake, method string, body proto.Message) *linkpb.Response {
	s := f.service(t)
	s.cfg.Shards.View = func() coordinator.View {
		node := &linkpb.Member{Name: "a", Versions: &linkpb.Versions{Games: []*linkpb.GameVersion{{Name: "quiz", Newest: 1}}}}
		return coordinator.View{Members: &linkpb.Members{Members: []*linkpb.Member{node}}, Shards: []coordinator.Shard{{ID: 1}, {ID: 2}, {ID: 3}}}
	}
	s.cfg.Shards.Call = func(_ context.Context, shard game.GroupID, _ *linkpb.Request) (*linkpb.Response, error) {
		if shard == 3 {
			return nil, errors.New("down")
		}
		return service.OK(&linkpb.ListGamesReply{Games: []*linkpb.GameUse{{Game: "quiz", Version: 2, OpenTables: uint32(shard), PausedMatches: 1, Paused: []uint64{uint64(shard)}, PauseReasons: []string{"a bug"}}}}), nil
	}
	m, _ := link.LookupMethod(method)
	payload, _ := proto.Marshal(body)
	answer := make(chan *linkpb.Response, 1)
	s.Audited(m, s.Methods()[method])("operator", &linkpb.Request{Payload: payload}, func(r *linkpb.Response) { answer <- r })
	return <-answer
}

func TestEndTable(t *testing.T) {
	for _, c := range []struct {
		shard  game.GroupID
		reason string
		code   wirepb.Code
	}{
		{1, strings.Repeat("桌", maxEndReason), wirepb.Code_OK},
		{1, strings.Repeat("x", maxEndReason+1), wirepb.Code_BAD_REQUEST},
		{1, " ", wirepb.Code_BAD_REQUEST},
		{1, "a\x1b[2J", wirepb.Code_BAD_REQUEST},
		{3, "stuck", wirepb.Code_UNAVAILABLE},
		{4, "stuck", wirepb.Code_NOT_FOUND},
	} {
		f, id := &fake{leads: true}, game.MakeTableID(c.shard, 9)
		r := askShards(t, f, link.MethodEndTable, &linkpb.EndTable{Table: uint64(id), Reason: c.reason})
		if r.Code != c.code || len(f.entries) != 1 || !strings.HasPrefix(f.entries[0], "end-table "+id.String()) {
			t.Errorf("%+v: %v, audit log %q", c, r, f.entries)
		}
	}
}

func TestListGames(t *testing.T) {
	got, want := new(linkpb.ListGamesReply), &linkpb.ListGamesReply{
		Games:             []*linkpb.GameUse{{Game: "quiz", Version: 1, Nodes: []string{"a"}}, {Game: "quiz", Version: 2, OpenTables: 3, PausedMatches: 2, Paused: []uint64{1, 2}, PauseReasons: []string{"a bug"}}},
		UnreachableShards: []uint32{3},
	}
	if err := proto.Unmarshal(askShards(t, &fake{leads: true}, link.MethodGames, &linkpb.ListGames{}).Payload, got); err != nil || !proto.Equal(got, want) {
		t.Errorf("%v, %v", got, err)
	}
}

func TestPendingMatchesNeedAllShards(t *testing.T) {
	two := &linkpb.ListGamesReply{PendingMatches: new(uint32(2))}
	if got := pendingMatches([]*linkpb.ListGamesReply{two, two}); got == nil || *got != 4 {
		t.Errorf("the sum is %v", got)
	}
	if got := pendingMatches([]*linkpb.ListGamesReply{two, nil}); got != nil {
		t.Errorf("without one shard, the sum is %d", *got)
	}
}
