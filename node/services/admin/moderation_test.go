package admin

import (
	"context"
	"fmt"
	"strings"
	"testing"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/store"
	"teahouse/pkg/wire/wirepb"
)

// moderated has the guest 7, who sits at table 2-99, and 21 clips.
type moderated struct {
	CaseStore
	AccountReader
	ResultReader
	ClipStore
	removed []string
}

func (*moderated) Account(context.Context, game.PlayerID) (store.Account, error) {
	return store.Account{}, store.ErrNotFound
}

func (*moderated) BanOf(context.Context, game.PlayerID) (store.Ban, error) { return store.Ban{}, nil }

func (*moderated) SearchPlayers(context.Context, string, string, int) ([]store.Listing, error) {
	return nil, nil
}

func (*moderated) TableResults(context.Context, string, game.TableID) ([]store.SeatResult, error) {
	return nil, nil
}

func (*moderated) Buckets(context.Context) ([]store.Bucket, error) {
	return []store.Bucket{{ID: 1, Name: "other"}, {ID: 2, Name: store.ClipsBucket}}, nil
}

func (*moderated) Objects(_ context.Context, bucket uint64, prefix, from string, limit int) (all []store.Object, err error) {
	for i := range pageSize + 1 {
		if name := fmt.Sprintf("7-%02d", i); bucket == 2 && strings.HasPrefix(name, prefix) && name >= from && len(all) < limit {
			all = append(all, store.Object{Name: name, Headers: map[string]string{clipTitle: "a%20b"}})
		}
	}
	return all, nil
}

func (m *moderated) Object(ctx context.Context, bucket uint64, name string) (store.Object, error) {
	if all, _ := m.Objects(ctx, bucket, name, "", 1); len(all) > 0 {
		return all[0], nil
	}
	return store.Object{}, store.ErrNotFound
}

func (m *moderated) Remove(_ context.Context, o store.Object, _ time.Time) error {
	m.removed = append(m.removed, o.Name)
	return nil
}

func (m *moderated) caller(t *testing.T) func(method string, req, reply proto.Message) game.Code {
	s := (&fake{leads: true}).service(t)
	s.cfg.Moderation = Moderation{
		Cases: m, Accounts: m, Results: m, Clips: m, MutedUntil: m.MutedUntil,
		NameKey: strings.ToLower,
		Named:   func(name string) []game.PlayerID { return map[string][]game.PlayerID{"Ann": {7}}[name] },
		Names: func(context.Context, ...game.PlayerID) map[game.PlayerID]string {
			return map[game.PlayerID]string{7: "Ann"}
		},
		Seated: func(id game.TableID) []game.PlayerID {
			return map[game.TableID][]game.PlayerID{game.MakeTableID(2, 99): {7}}[id]
		},
	}
	return func(method string, req, reply proto.Message) game.Code {
		payload, _ := proto.Marshal(req)
		answer := make(chan *linkpb.Response, 1)
		s.Methods()[method]("operator", &linkpb.Request{Payload: payload}, func(r *linkpb.Response) { answer <- r })
		r := <-answer
		if err := proto.Unmarshal(r.Payload, reply); err != nil {
			t.Fatal(err)
		}
		return r.Code
	}
}

func TestSearchByID(t *testing.T) {
	call, table := new(moderated).caller(t), uint64(game.MakeTableID(2, 99))
	ann := []*linkpb.PlayerMatch{{Player: 7, Name: "Ann"}}
	running := &linkpb.SearchReply{Table: &linkpb.TableMatch{Table: table, Seated: ann}}
	for query, want := range map[string]*linkpb.SearchReply{" 7 ": {Players: ann}, "Ann": {Players: ann}, "8": {}, "2-99": running, fmt.Sprint(table): running, "2-98": {}} {
		var got linkpb.SearchReply
		if code := call(link.MethodSearch, &linkpb.Search{Query: query}, &got); code != wirepb.Code_OK || !proto.Equal(&got, want) {
			t.Errorf("%q: %v, %v", query, code, &got)
		}
	}
	if code := call(link.MethodSearch, &linkpb.Search{Query: " "}, new(linkpb.SearchReply)); code != wirepb.Code_BAD_REQUEST {
		t.Errorf("an empty query: %v", code)
	}
}

func TestClips(t *testing.T) {
	store := new(moderated)
	call := store.caller(t)
	var first, second, other linkpb.ListClipsReply
	call(link.MethodClips, &linkpb.ListClips{}, &first)
	call(link.MethodClips, &linkpb.ListClips{From: first.Next}, &second)
	call(link.MethodClips, &linkpb.ListClips{Player: 8}, &other)
	last := &linkpb.ListClipsReply{Clips: []*linkpb.StoredClip{{Id: "7-20", Player: 7, Name: "Ann", Title: "a b"}}}
	if len(first.Clips) != pageSize || !proto.Equal(&second, last) || len(other.Clips) != 0 {
		t.Errorf("%d clips, then %v; of another player %v", len(first.Clips), &second, &other)
	}
	for id, want := range map[string]game.Code{"7-03": wirepb.Code_OK, "9-03": wirepb.Code_NOT_FOUND} {
		if code := call(link.MethodRemoveClip, &linkpb.RemoveClip{Id: id}, new(linkpb.RemoveClipReply)); code != want {
			t.Errorf("removing %s: %v", id, code)
		}
	}
	if fmt.Sprint(store.removed) != "[7-03]" {
		t.Errorf("removed %v", store.removed)
	}
}
