package archive_test

import (
	"bytes"
	"context"
	"errors"
	"strings"
	"testing"

	"google.golang.org/protobuf/proto"

	"teahouse/node/services/archive"
	"teahouse/node/table"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/store"
	"teahouse/pkg/wire/wirepb"
	"teahouse/pkg/wire/wiretest"
)

// links is a fake store.Links that stores one share link. Player 8 has a hidden name.
type links struct {
	link  store.Link
	had   int
	names map[game.PlayerID]string
	err   error
}

func (l *links) Share(_ context.Context, link store.Link, _ int) (store.Link, int, error) {
	if l.err == nil {
		l.link = link
	}
	return l.link, l.had, l.err
}

func (l *links) Links(context.Context, game.PlayerID) ([]store.Link, error) {
	return []store.Link{l.link}, l.err
}

func (l *links) Linked(_ context.Context, token string) (store.Link, error) {
	if l.err == nil && token != l.link.Token {
		return store.Link{}, store.ErrNotFound
	}
	return l.link, l.err
}

func (l *links) Unshare(context.Context, game.PlayerID, string) error {
	l.link = store.Link{}
	return l.err
}
func (l *links) Hide(context.Context, game.PlayerID, bool) error { return l.err }
func (l *links) Hidden(context.Context, []game.PlayerID) ([]game.PlayerID, error) {
	return []game.PlayerID{8}, l.err
}

func (l *links) Called(context.Context, store.HandKey) (map[game.PlayerID]string, error) {
	return l.names, l.err
}

func TestLinks(t *testing.T) {
	shared := &links{}
	record := played(t, 3)
	s, err := archive.New(archive.Config{Cluster: "c", Results: &shelf{record: record}, Links: shared, Games: games, Pool: pool{}})
	if err != nil {
		t.Fatal(err)
	}
	ask := func(method string, player uint64, want, reply proto.Message) wirepb.Code {
		t.Helper()
		payload, err := proto.Marshal(want)
		if err != nil {
			t.Fatal(err)
		}
		var got *linkpb.Response
		handler := map[string]func(string, *linkpb.Request, func(*linkpb.Response)){
			"archive.share": s.Share, "archive.unshare": s.Unshare, "archive.shared": s.Shared, "archive.hide": s.Hide, "archive.events": s.Events,
			"archive.links": s.Links, "archive.hand": s.Hand,
		}[method]
		handler("gateway", &linkpb.Request{Player: player, Payload: payload}, func(r *linkpb.Response) { got = r })
		wiretest.Answered(t, method, got.Code)
		if err := proto.Unmarshal(got.Payload, reply); err != nil {
			t.Fatal(err)
		}
		return got.Code
	}
	var made wirepb.ShareReply
	if code := ask("archive.share", 7, &wirepb.ShareRequest{Table: 5, Hand: 1}, &made); code != wirepb.Code_OK || len(made.Link) < 26 || !made.Hidden || shared.link.Player != 7 {
		t.Fatalf("%v: %v", code, &made)
	}
	for had, want := range map[int][2]bool{99: {}, 100: {true, false}, 101: {true, true}} {
		shared.had = had
		if ask("archive.share", 7, &wirepb.ShareRequest{Table: 5, Hand: 1}, &made); [2]bool{made.Full, made.Ended} != want {
			t.Errorf("with %d links he is told %v", had, &made)
		}
	}
	var all wirepb.LinksReply
	if ask("archive.links", 7, &wirepb.LinksRequest{}, &all); len(all.Links) != 1 || all.Links[0].Link != made.Link || all.Links[0].Table != 5 || !all.Hidden {
		t.Errorf("his links are %v", &all)
	}

	// The link shows the hand without a login. It reveals no player ids, and no hidden names.
	var seen, own wirepb.EventsReply
	if code := ask("archive.shared", 0, &wirepb.SharedRequest{Link: made.Link}, &seen); code != wirepb.Code_OK || len(seen.Events) != 5 || seen.Hand.Seat != 0 {
		t.Fatalf("%v: %v", code, &seen)
	}
	if seats := seen.Hand.Opened.Seats; seats[0].Name != "Ann" || seats[1].Name != "" || seats[0].Player != 0 || seats[1].Player != 0 {
		t.Errorf("the link shows %v", seats)
	}
	if ask("archive.events", 7, &wirepb.EventsRequest{Table: 5, Hand: 1}, &own); own.Hand.Opened.Seats[1].Name != "Li" || own.Hand.Opened.Seats[1].Player != 8 {
		t.Errorf("who sat there is shown %v", own.Hand.Opened.Seats)
	}
	var whole wirepb.HandReply
	shared.names = map[game.PlayerID]string{7: "Ann", 8: "Li"}
	if ask("archive.hand", 7, &wirepb.HandRequest{Table: 5, Hand: 1}, &whole); !bytes.Equal(whole.Archive, record) {
		t.Error("the record has changed though no name has")
	}
	shared.names = map[game.PlayerID]string{8: "deleted"}
	ask("archive.hand", 7, &wirepb.HandRequest{Table: 5, Hand: 1}, &whole)
	told, err := table.Retell(whole.Archive, func(name string) (game.Game, bool) { return games[name], true })
	if err != nil || told.Info.Opened.Seats[1].Name != "deleted" || bytes.Contains(whole.Archive, []byte("\x02Li")) {
		t.Errorf("after an account has gone its record tells %v, %v", told, err)
	}
	if ask("archive.events", 7, &wirepb.EventsRequest{Table: 5, Hand: 1}, &own); own.Hand.Opened.Seats[1].Name != "deleted" || own.Hand.Opened.Seats[0].Name != "Ann" {
		t.Errorf("after an account has gone he is shown %v", own.Hand.Opened.Seats)
	}
	nothing := new(wirepb.UnshareReply)
	for name, got := range map[string]wirepb.Code{
		"no link":    ask("archive.shared", 0, &wirepb.SharedRequest{}, nothing),
		"a long one": ask("archive.shared", 0, &wirepb.SharedRequest{Link: strings.Repeat("a", 65)}, nothing),
		"an unknown": ask("archive.shared", 0, &wirepb.SharedRequest{Link: "a"}, nothing),
	} {
		if got != wirepb.Code_NOT_FOUND {
			t.Errorf("%s: %v", name, got)
		}
	}
	for method, want := range map[string]proto.Message{"archive.share": &wirepb.ShareRequest{Table: 5, Hand: 1}, "archive.unshare": &wirepb.UnshareRequest{}, "archive.hide": &wirepb.HideRequest{}} {
		if code := ask(method, 0, want, nothing); code != wirepb.Code_NOT_LOGGED_IN {
			t.Errorf("%s without a login: %v", method, code)
		}
	}
	if code := ask("archive.unshare", 7, &wirepb.UnshareRequest{Link: made.Link}, nothing); code != wirepb.Code_OK {
		t.Error(code)
	}
	if code := ask("archive.shared", 0, &wirepb.SharedRequest{Link: made.Link}, nothing); code != wirepb.Code_NOT_FOUND {
		t.Errorf("an ended link: %v", code)
	}
	for _, c := range []struct {
		err  error
		want wirepb.Code
	}{{store.ErrNotOver, wirepb.Code_NOT_OVER}, {errors.New("away"), wirepb.Code_UNAVAILABLE}} {
		shared.err = c.err
		if code := ask("archive.share", 7, &wirepb.ShareRequest{Table: 5, Hand: 1}, nothing); code != c.want {
			t.Errorf("%v: %v, want %v", c.err, code, c.want)
		}
	}
}
