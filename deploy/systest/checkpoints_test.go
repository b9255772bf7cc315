package systest

import (
	"bytes"
	"compress/gzip"
	"context"
	"fmt"
	"io"
	"log/slog"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"testing"
	"time"

	"google.golang.org/protobuf/encoding/protojson"
	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/types/dynamicpb"

	"teahouse/deploy/cluster"
	"teahouse/node/table"
	"teahouse/pkg/admin/operator"
	"teahouse/pkg/client"
	"teahouse/pkg/game"
	"teahouse/pkg/process/logging"
	"teahouse/pkg/store/gormstore"
	"teahouse/pkg/wire"
	"teahouse/pkg/wire/wirepb"
)

// fetch calls the players' HTTP API.
func (p *venue) fetch(t *testing.T, c *client.Client, verb, path, body string) (status int, text string) {
	t.Helper()
	req, err := http.NewRequestWithContext(p.ctx, verb, "http://"+p.state.Address+path, strings.NewReader(body))
	must(t, err)
	req.Header.Set("Authorization", "Bearer "+c.Token())
	req.Header.Set("Content-Type", "application/json")
	resp, err := http.DefaultClient.Do(req)
	must(t, err)
	defer resp.Body.Close()
	read, err := io.ReadAll(resp.Body)
	must(t, err)
	return resp.StatusCode, string(read)
}

func TestCorrespondenceMatchesInTheDatabase(t *testing.T) {
	slow(t)
	t.Parallel()
	p := startVenue(t, cluster.Config{Data: t.TempDir(), Log: logging.Config{Level: slog.LevelDebug}})
	store, err := gormstore.Open(p.ctx, gormstore.Config{DSN: p.state.Database})
	must(t, err)
	defer store.Close()
	t.Run("turns and results", func(t *testing.T) { testTurnsAndResults(t, p) })
	t.Run("checkpoints stay hidden", func(t *testing.T) { testCheckpointsStayHidden(t, p, store) })
}

func testTurnsAndResults(t *testing.T, p *venue) {
	var players [2]*client.Client
	var ids []string
	var heard sync.Map
	for i := range players {
		c, err := client.Dial(p.ctx, client.Config{Addr: p.state.Address, Hooks: client.Hooks{Noticed: func(n *wirepb.Notice) {
			heard.Store(fmt.Sprint(i, n.GetMatchChanged().GetKind()), true)
		}}})
		must(t, err)
		defer c.Close()
		players[i], ids = c, append(ids, fmt.Sprint(uint64(c.Player())))
	}
	hears := func(seat int, kind wirepb.MatchChanged_Kind) {
		eventually(t, fmt.Sprint("seat ", seat, " hears ", kind), func() bool { _, ok := heard.Load(fmt.Sprint(seat, kind)); return ok })
	}
	opened, err := p.shop.OpenTable(p.ctx, operator.TableOrder{Key: "cup-1", Game: "gomoku", Hands: 1, Players: ids, Rated: true, Correspondence: true})
	must(t, err)
	id := uint64(opened.Table)

	var event any
	eventually(t, "the first turn is announced", func() (ok bool) { event, ok = p.events.LoadAndDelete(fmt.Sprint(id)); return ok })
	turn := event.(map[string]any)
	first := int(turn["seat"].(float64))
	deadline, err := time.Parse(time.RFC3339, turn["deadline"].(string))
	if err != nil || turn["player"] != ids[first] || turn["idempotency_key"] != "cup-1" || time.Until(deadline).Round(time.Hour) != game.DefaultCorrespondenceTurn {
		t.Errorf("the event is %v", turn)
	}
	hears(first, wirepb.MatchChanged_YOUR_TURN)
	list, err := players[first].Matches(p.ctx)
	if m := append(list.GetMatches(), nil)[0]; err != nil || m.GetId() != id || !m.GetYourTurn() || deadline.Sub(time.UnixMilli(m.GetDeadlineUnixMs())).Abs() > time.Minute {
		t.Fatalf("the list is %v, %v", list, err)
	}

	loser, winner := players[first], players[1-first]
	at, err := loser.OpenMatch(p.ctx, id)
	must(t, err)
	_, err = at.Resign(p.ctx)
	must(t, err)
	hears(0, wirepb.MatchChanged_FINISHED)
	hears(1, wirepb.MatchChanged_FINISHED)
	if ending := p.result(t, opened.Table)["ending"]; ending != "resignation" {
		t.Errorf("the backend is told of %v", ending)
	}
	var profile wirepb.ProfileReply
	must(t, winner.Call(p.ctx, "account.profile", 0, new(wirepb.ProfileRequest), &profile))
	var beaten wirepb.ProfileReply
	must(t, loser.Call(p.ctx, "account.profile", 0, new(wirepb.ProfileRequest), &beaten))
	if profile.Points != game.StartPoints || beaten.Points != game.StartPoints || profile.Score <= 0 || profile.Rating <= beaten.Rating {
		t.Errorf("the profiles are %v and %v", &profile, &beaten)
	}

	view, err := winner.MatchResult(p.ctx, id)
	if err != nil || int(view.Seat) != 1-first || len(view.Places) != 2 || view.Places[first] != 2 || len(view.FinalView) == 0 || view.Opened.Seats[0].Name == "" {
		t.Errorf("the result is %v, %v", view, err)
	}
	must(t, winner.SeeMatch(p.ctx, id))
	for _, c := range []struct {
		by               *client.Client
		verb, path, body string
		status           int
		has              string
	}{
		{winner, "GET", fmt.Sprint("/result?id=", id), "", http.StatusOK, "ratingChange"},
		{winner, "GET", fmt.Sprint("/result?id=", id+1<<20), "", http.StatusNotFound, "NOT_FOUND"},
		{loser, "GET", "", "", http.StatusOK, "FINISHED"},
		{loser, "GET", fmt.Sprint("/result?id=", id), "", http.StatusOK, "ENDING_RESIGNATION"},
		{loser, "POST", "/seen", fmt.Sprintf(`{"id": "%d"}`, id), http.StatusOK, ""},
		{loser, "GET", fmt.Sprint("/result?id=", id), "", http.StatusOK, "finalView"},
		{loser, "GET", "?finished=true", "", http.StatusOK, "FINISHED"},
	} {
		if status, text := p.fetch(t, c.by, c.verb, "/api/v1/me/matches"+c.path, c.body); status != c.status || !strings.Contains(text, c.has) {
			t.Errorf("%s %s: %d %s", c.verb, c.path, status, text)
		}
	}
	if list, err := loser.Matches(p.ctx); err != nil || len(list.Matches) > 0 {
		t.Errorf("the list is %v, %v", list, err)
	}
	if past, err := loser.FinishedMatches(p.ctx, 0); err != nil || len(past) != 1 || past[0].GetRatingChange() >= 0 {
		t.Errorf("the loser's finished matches are %v, %v", past, err)
	}
	if past, err := loser.FinishedMatches(p.ctx, id); err != nil || len(past) > 0 {
		t.Errorf("the second page is %v, %v", past, err)
	}
}

// testCheckpointsStayHidden has a seated player call every method about an open mahjong match, and searches all that comes back.
func testCheckpointsStayHidden(t *testing.T, p *venue, store *gormstore.Store) {
	_, ids := p.guests(t, 3)
	var mu sync.Mutex
	var shown bytes.Buffer
	show := func(b []byte) {
		mu.Lock()
		defer mu.Unlock()
		shown.Write(b)
	}
	c, err := client.Dial(p.ctx, client.Config{Addr: p.state.Address, Hooks: client.Hooks{Received: func(e *wirepb.Envelope) {
		raw, _ := proto.Marshal(e)
		show(raw)
	}}})
	must(t, err)
	defer c.Close()
	opened, err := p.shop.OpenTable(p.ctx, operator.TableOrder{Key: "cup-2", Game: "mahjong", Players: append(ids, fmt.Sprint(uint64(c.Player()))), Correspondence: true})
	must(t, err)
	birth, err := store.History.Born(p.ctx)
	must(t, err)
	var secrets map[string][]byte
	eventually(t, "a checkpoint holds the first hand", func() bool {
		saved, _ := store.Matches.Checkpoint(p.ctx, birth.Cluster, opened.Table)
		m, err := table.ReadCheckpoint(saved.State, opened.Table)
		secrets = map[string][]byte{"checkpoint": saved.State, "secret": m.GetSecret(), "seed": m.GetSeed(), "hand": m.GetPlay()}
		return err == nil && len(m.GetPlay()) > 0
	})

	_, err = c.OpenMatch(p.ctx, uint64(opened.Table))
	must(t, err)
	for _, method := range wire.NewMethods().All() {
		if method.Login || method.Name == "auth.logout" || method.Name == wire.MethodApp {
			continue
		}
		request, query := dynamicpb.NewMessage(method.Request), ""
		for name, value := range map[string]uint64{"id": uint64(opened.Table), "table": uint64(opened.Table), "hand": 1} {
			if one := dynamicpb.NewMessage(method.Request); protojson.Unmarshal(fmt.Appendf(nil, `{%q: "%d"}`, name, value), one) == nil {
				proto.Merge(request, one)
				query += fmt.Sprintf("%s=%d&", name, value)
			}
		}
		var at game.TableID
		if method.Scope == wirepb.Scope_TABLE {
			at = opened.Table
		}
		eventually(t, method.Name+" is within the rate limit", func() bool {
			return game.CodeOf(c.Call(p.ctx, method.Name, at, request, nil), 0) != wirepb.Code_TOO_OFTEN
		})
		if method.HTTP.Verb == "GET" {
			_, text := p.fetch(t, c, "GET", method.HTTP.Path+"?"+query, "")
			show([]byte(text))
		}
	}
	event, _ := p.events.Load(fmt.Sprint(uint64(opened.Table)))
	show(fmt.Append(nil, event, p.read(t, opened.Table)))
	for _, from := range []interface {
		Bundle(context.Context, io.Writer) error
	}{p.operator, operate(t, p.state)} {
		var zipped bytes.Buffer
		must(t, from.Bundle(p.ctx, &zipped))
		unzipped, err := gzip.NewReader(&zipped)
		must(t, err)
		bundle, err := io.ReadAll(unzipped)
		must(t, err)
		show(bundle)
	}
	c.Close()
	logs := filepath.Join(p.state.Data, "logs")
	must(t, os.WriteFile(filepath.Join(logs, "shown"), shown.Bytes(), 0o600))
	if found, _ := leaks(t, logs, secrets); len(found) > 0 || !bytes.Contains(shown.Bytes(), []byte("mahjong")) {
		t.Errorf("found %q", found)
	}
	must(t, os.WriteFile(filepath.Join(logs, "planted"), secrets["checkpoint"], 0o600))
	if found, _ := leaks(t, logs, secrets); len(found) == 0 {
		t.Error("a planted checkpoint is not found")
	}
}
