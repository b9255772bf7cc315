package matches

import (
	"context"
	"slices"
	"testing"

	"google.golang.org/protobuf/proto"

	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/store"
	"teahouse/pkg/store/storetest"
	"teahouse/pkg/wire/wirepb"
)

// pastStore has one result that its players have seen, with two unread messages.
type pastStore struct {
	Store
	result store.MatchResult
}

func (s pastStore) PastMatch(_ context.Context, player game.PlayerID, id game.TableID) (store.MatchResult, error) {
	if id != s.result.Match || !slices.Contains(s.result.Players, player) {
		return store.MatchResult{}, store.ErrNotFound
	}
	return s.result, nil
}

func (s pastStore) PastMatches(_ context.Context, _ game.PlayerID, before game.TableID, _ int) ([]store.MatchResult, error) {
	if before != 0 {
		return nil, game.Errorf(wirepb.Code_UNAVAILABLE, "the database is down")
	}
	return []store.MatchResult{s.result}, nil
}

func (s pastStore) UnreadInMatches(context.Context, game.PlayerID, []game.TableID) (map[game.TableID]uint32, error) {
	return map[game.TableID]uint32{s.result.Match: 2}, nil
}

func TestFinishedMatchStaysReadable(t *testing.T) {
	encode := func(m proto.Message) []byte {
		data, err := proto.Marshal(m)
		if err != nil {
			t.Fatal(err)
		}
		return data
	}
	summary := encode(&wirepb.Match{Id: 5, Game: "gomoku", Places: []uint32{1, 2}, RatingChange: proto.Int64(-9)})
	store := &pastStore{result: store.MatchResult{Match: 5, Players: []game.PlayerID{8, 7}, Summary: summary}}
	s, err := New(Config{Store: store, History: storetest.NoRestores{}, Pool: pool{}})
	if err != nil {
		t.Fatal(err)
	}
	call := func(handle func(string, *linkpb.Request, func(*linkpb.Response)), player uint64, req, reply proto.Message) wirepb.Code {
		answers := make(chan *linkpb.Response, 1)
		handle("", &linkpb.Request{Player: player, Payload: encode(req)}, func(r *linkpb.Response) { answers <- r })
		r := <-answers
		if err := proto.Unmarshal(r.Payload, reply); err != nil {
			t.Fatal(err)
		}
		return r.Code
	}

	var result wirepb.MatchResultReply
	for _, board := range []string{"", "the board"} { // "" = an earlier release has deleted the view
		if board != "" {
			store.result.View = encode(&wirepb.TableView{Places: []uint32{1, 2}, FinalView: []byte(board)})
		}
		code := call(s.Result, 7, &wirepb.MatchResultRequest{Id: 5}, &result)
		view := result.GetView()
		if code != wirepb.Code_OK || view.Seat != 1 || len(view.Places) != 2 || string(view.FinalView) != board || result.Match.GetRatingChange() != -9 {
			t.Errorf("the result is %v, %v", &result, code)
		}
	}
	if code := call(s.Result, 9, &wirepb.MatchResultRequest{Id: 5}, &result); code != wirepb.Code_NOT_FOUND {
		t.Errorf("another player gets %v", code)
	}

	var list wirepb.MatchListReply
	call(s.List, 7, &wirepb.MatchListRequest{Finished: true}, &list)
	if len(list.Matches) != 1 || list.Matches[0].Seat != 1 || list.Matches[0].Unread != 2 {
		t.Errorf("the finished matches are %v", &list)
	}
	if code := call(s.List, 7, &wirepb.MatchListRequest{Finished: true, Before: 5}, &list); code != wirepb.Code_UNAVAILABLE {
		t.Errorf("a page that cannot be read gets %v", code)
	}
}
