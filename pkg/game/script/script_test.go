package script

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"math/rand/v2"
	"reflect"
	"slices"
	"strings"
	"testing"

	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// canned is a worker that gives one reply to everything.
type canned struct {
	d        Description
	reply    string
	requests []Request
}

func (w *canned) Describe() *Description { return &w.d }

func (w *canned) Call(_ context.Context, r *Request) (*Reply, error) {
	w.requests = append(w.requests, *r)
	reply := new(Reply)
	if err := json.Unmarshal([]byte(w.reply), reply); err != nil {
		return nil, err
	}
	return reply, w.d.Check(r, reply)
}

func (w *canned) play(t testing.TB, h *Hand, a Action, reply string) {
	t.Helper()
	w.reply = reply
	r, err := h.Task("", a, []byte("1")).Run(t.Context(), w)
	if err == nil {
		_, err = h.Install(a, r.Delta, r.State)
	}
	if err != nil {
		t.Fatal(err)
	}
}

func dealt(t testing.TB, setup string) (*canned, *Hand) {
	t.Helper()
	w := &canned{d: Description{Protocol: 1, Name: "g", MinSeats: 3, Moves: true}}
	g, err := New(w)
	if err != nil {
		t.Fatal(err)
	}
	h, err := g.Deal(game.Setup{Rules: []byte("{}")})
	if err != nil {
		t.Fatal(err)
	}
	w.play(t, h.(*Hand), Action{Op: Setup}, setup)
	return w, h.(*Hand)
}

func TestDescription(t *testing.T) {
	for fields, want := range map[string]string{
		`"options":[{"key":"n","default":3,"min":0,"max":5},{"key":"b","default":true},{"key":"c","default":"y","choices":["x","y"]}]`: "",
		`"protocol":5`: "protocol 5", `"inventory":{"initial":{}}`: "protocol 2", `"name":"a b"`: "Name", `"max_seats":17`: "17 seats", `"scoring":"x"`: "scoring", `"limit_ms":-1`: "limit_ms",
		`"options":[{"key":"n","default":9,"min":0,"max":5}]`: `"n"`, `"options":[{"key":"n","default":1.5,"min":0,"max":5}]`: "whole number",
		`"options":[{"key":"c","default":"z","choices":["x"]}]`: "choices", `"options":[{"key":"c"}]`: "required",
	} {
		g, err := Decode([]byte(`{"protocol":1,"name":"g","min_seats":2,` + fields + `}`))
		if want != "" {
			if err == nil || !strings.Contains(err.Error(), want) {
				t.Errorf("%s: %v, want %q", fields, err, want)
			}
			continue
		}
		if err != nil {
			t.Fatal(err)
		}
		var got map[string]any
		rules, _ := g.Rules([]byte(`{"n":0}`))
		if _ = json.Unmarshal(rules, &got); !reflect.DeepEqual(got, map[string]any{"n": 0.0, "b": true, "c": "y"}) {
			t.Errorf("the rules are %s", rules)
		}
	}
}

func TestCheck(t *testing.T) {
	for fields, want := range map[string]string{
		`"views":[null,{}],"moves":[[1],null]`: "", `"active":[],"result":[1,0]`: "",
		`"public":[]`: "public view", `"public":{"a":"` + "\xff" + `"}`: "public view", `"views":[{}]`: "1 views", `"views":[{},3]`: "seat 1",
		`"moves":[{},null]`: "seat 0", `"active":[]`: "no seat", `"active":[2]`: "seat 2", `"result":[]`: "0 scores", `"result":[1,2000000000]`: "limit",
		`"state":"` + strings.Repeat("x", 256<<10) + `"`: "state has", `"reject":""`: "cannot be rejected",
	} {
		w := canned{reply: `{"state":0,"public":{},"active":[0],` + fields + `}`}
		_, err := w.Call(t.Context(), &Request{Op: Timeout, Seats: 2})
		if (err == nil) != (want == "") || !strings.Contains(fmt.Sprint(err), want) {
			t.Errorf("%.60s: %v, want %q", fields, err, want)
		}
	}
}

func TestMovesAreCheckedAndSentOnOneLine(t *testing.T) {
	w, h := dealt(t, `{"state":0,"public":{},"active":[0,1],"moves":[[{"a":1,"b":"é"},7],[ ],null]}`)
	for _, c := range []struct {
		seat       int
		move, sent string
		code       game.Code
	}{
		{0, "{\"b\":\"\\u00e9\",\n\"a\":1.0}", `{"a":1,"b":"é"}`, 0}, {0, " 7", "7", 0}, {1, "[1,\n2]", "[1,2]", 0},
		{0, `"7"`, "", wirepb.Code_NOT_OFFERED}, {1, `1,"state":2`, "", wirepb.Code_MOVE_MALFORMED},
		{1, "null", "", wirepb.Code_MOVE_MALFORMED}, {1, "", "", wirepb.Code_MOVE_MALFORMED}, {1, "\"\xff\"", "", wirepb.Code_MOVE_MALFORMED},
	} {
		w.requests = nil
		_, err := h.Task("", Action{Move, c.seat}, []byte(c.move)).Run(t.Context(), w)
		sent := ""
		for _, r := range w.requests {
			sent += string(r.Move)
		}
		if game.CodeOf(err, 0) != c.code || sent != c.sent {
			t.Errorf("%q: %v, sent %q", c.move, err, sent)
		}
	}
}

func TestBotSeesNoState(t *testing.T) {
	w, h := dealt(t, `{"state":"secret","public":{},"views":[null,{"mine":1},null],"active":[1]}`)
	w.d.Bot, w.requests, w.reply = true, nil, `{"move":5,"reject":"no"}`
	_, err := h.Task("", Action{Bot, 1}, nil).Run(t.Context(), w)
	if r := w.requests; !rejected(err) || len(r) != 2*botTries || r[0].State != nil || string(r[0].View) != `{"mine":1}` || string(r[1].Move) != "5" || r[0].Seed == r[1].Seed {
		t.Errorf("%v after %+v", err, r)
	}
	if _, err := h.Task("", Action{Timeout, 1}, nil).Run(t.Context(), w); !errors.Is(err, ErrFailed) {
		t.Errorf("a timeout without a legal move: %v", err)
	}
}

func TestBotWithoutAMoveUsesTheTimeoutFunction(t *testing.T) {
	const unlisted = `{"state":0,"public":{},"active":[1]}`
	w, h := dealt(t, unlisted)
	w.d.Timeout, w.requests = true, nil
	w.play(t, h, Action{Bot, 1}, unlisted)
	if r := w.requests; len(r) != 1 || r[0].Op != Timeout || r[0].Seat != 1 {
		t.Errorf("the worker got %+v", r)
	}
}

func TestPendingTimeoutsEndWithTheirPrompts(t *testing.T) {
	const all = `{"state":0,"public":{},"active":[0,1,2],"moves":[[1],[1],[1]]`
	w, h := dealt(t, all+`}`)
	for seat := range 3 {
		if _, err := h.Timeout(seat); err != nil {
			t.Fatal(err)
		}
	}
	w.play(t, h, Action{Timeout, 0}, all+`}`)
	if a, _ := h.Pending(); a != (Action{Timeout, 1}) || h.Prompt(0).Serial != 4 || h.Prompt(2).Serial != 0 {
		t.Fatalf("pending %v with the prompts %v", h.pending, h.turn.Serials)
	}
	w.play(t, h, Action{Timeout, 1}, all+`,"stage":1}`)
	if _, waits := h.Pending(); waits || string(h.Prompt(2).Payload) != `{"seat":2,"moves":[1]}` {
		t.Fatalf("pending %v with the prompts %v", h.pending, h.turn.Serials)
	}
}

func TestTimeoutWithoutABotForfeits(t *testing.T) {
	w, h := dealt(t, `{"state":0,"public":{"a":1},"active":[1]}`)
	_, _ = h.Timeout(1)
	w.play(t, h, Action{Timeout, 1}, "the worker is not asked")
	if r, over := h.Result(); !over || !reflect.DeepEqual(r.Scores, []int64{1, 0, 1}) || string(r.Summary) != `{"a":1}` {
		t.Errorf("%+v, %t", r, over)
	}
}

func board(move int) []byte {
	var b []byte
	for seat := range 12 {
		b = fmt.Appendf(b, `{"G":{"cells":[%s],"mine":%d},"ctx":{"turn":%d,"playOrder":["0","1","2"],"phase":"play"}}`, strings.Repeat("null,", 40), seat, move)
	}
	return b
}

func TestDeltaIsSmall(t *testing.T) {
	if old, now := board(9), board(10); len(diff(old, now)) > len(now)/20 {
		t.Errorf("%d bytes for a frame of %d", len(diff(old, now)), len(now))
	}
}

// Unique ids give the encoder no repetition within a view, so it must find the same cards in the old frame.
func TestDeltaOfLargeViewsIsSmall(t *testing.T) {
	r := rand.New(rand.NewPCG(1, 2))
	var cards []string
	for range 1600 {
		cards = append(cards, fmt.Sprintf(`"%016x%016x"`, r.Uint64(), r.Uint64()))
	}
	frame := func() []byte {
		p := Position{Public: []byte("{}"), Active: []int{0}}
		for own := range slices.Chunk(cards, len(cards)/2) {
			p.Views = append(p.Views, fmt.Appendf(nil, `{"hand":[%s]}`, strings.Join(own, ",")))
		}
		return encodeFrame(new(p.frame(2)), 0)
	}
	old := frame()
	r.Shuffle(len(cards)/10, func(i, j int) { cards[i], cards[j] = cards[j], cards[i] })
	cards = slices.Delete(cards, 0, 2)
	if now := frame(); len(diff(old, now)) > len(now)/25 {
		t.Errorf("%d bytes for a frame of %d", len(diff(old, now)), len(now))
	}
}

func FuzzDelta(f *testing.F) {
	f.Add(board(9), board(10))
	f.Add([]byte(nil), board(1))
	f.Add([]byte("abcdefghij"), bytes.Repeat([]byte("abcdefghij"), 9))
	f.Add(board(1), []byte(nil))
	f.Add(board(1), diff(board(1), board(2)))
	f.Fuzz(func(t *testing.T, old, now []byte) {
		if got, err := patch(old, diff(old, now)); len(now) <= maxFrame && (err != nil || !bytes.Equal(got, now)) {
			t.Errorf("got %q, %v", got, err)
		}
		_, _ = patch(old, now) // damaged input must not panic
	})
}

func FuzzRestore(f *testing.F) {
	_, h := dealt(f, `{"state":[1],"public":{},"views":[{"a":1},null,null],"active":[0,1],"moves":[[1],null,null]}`)
	_, _ = h.Timeout(1)
	whole := h.Snapshot()
	f.Add(whole)
	f.Add(whole[:len(whole)-1])
	f.Fuzz(func(t *testing.T, snapshot []byte) {
		restored, err := h.g.Restore(snapshot)
		if bytes.Equal(snapshot, whole) && (err != nil || !bytes.Equal(restored.Snapshot(), whole)) {
			t.Fatalf("the snapshot is not exact: %v", err)
		}
		for seat := 0; err == nil && seat < 3; seat++ { // must not panic
			restored.Prompt(seat)
			restored.View(seat)
		}
	})
}

// Replicas of release 0.8.0 must decode a table's description, and encode it to the same bytes.
func TestFillStaysOutOfTheLog(t *testing.T) {
	declared := &Inventory{Initial: []byte(`{}`), Fill: true}
	g, err := build(Description{Protocol: 3, Name: "g", MinSeats: 1, Declaration: Declaration{Inventory: declared}})
	if err != nil {
		t.Fatal(err)
	}
	const want = `{"protocol":2,"name":"g","min_seats":1,"inventory":{"initial":{}}}`
	if string(g.Encoded()) != want || !declared.Fill {
		t.Errorf("got %s with %+v", g.Encoded(), g.Traits().Policy.Inventory)
	}
}
