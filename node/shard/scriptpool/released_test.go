package scriptpool

import (
	"encoding/json"
	"reflect"
	"testing"

	"teahouse/pkg/game/script"
)

// The lines below use every key of the worker protocol of release 0.3.0. Released workers read and write them, so
// they must never be edited.
func TestReleasedProtocol(t *testing.T) {
	d, err := parseDescription([]byte(`{"protocol":1,"name":"quiz","min_seats":2,"max_seats":16,"version":3,"scoring":"ranks",` +
		`"limit_ms":5000,"reserve_ms":7000,"moves":true,"partial_moves":true,"bot":true,"timeout":true,"resign":true,"unknown":0,` +
		`"options":[{"key":"n","label":"N","default":3,"min":1,"max":20},{"key":"b","default":true},{"key":"c","default":"a","choices":["a","b"]}]}`))
	if want := (&script.Description{
		Protocol: 1, Name: "quiz", MinSeats: 2, MaxSeats: 16, Version: 3, Scoring: "ranks",
		LimitMS: 5000, ReserveMS: 7000, Moves: true, PartialMoves: true, Bot: true, Timeout: true, Resign: true,
		Options: []script.Option{
			{Key: "n", Label: "N", Default: []byte(`3`), Min: new(int64(1)), Max: new(int64(20))},
			{Key: "b", Default: []byte(`true`)},
			{Key: "c", Default: []byte(`"a"`), Choices: []string{"a", "b"}},
		},
	}); err != nil || !reflect.DeepEqual(d, want) {
		t.Fatalf("description: got %+v (%v), want %+v", d, err, want)
	}

	type raw = json.RawMessage
	over := script.Reply{Position: script.Position{State: raw(`0`), Public: raw(`{}`), Active: []int{}, Result: []int64{1, 2}}}
	for _, c := range []struct {
		request        script.Request
		sent, received string
		reply          script.Reply
	}{
		{
			script.Request{Op: script.Setup}, `"op":"setup"`,
			`"state":[0],"public":{"a":1},"views":[{"b":2},null],"active":[1],"moves":[null,[7]],"stage":4,"result":null,"unknown":0`,
			script.Reply{Position: script.Position{
				State: raw(`[0]`), Public: raw(`{"a":1}`), Views: []raw{raw(`{"b":2}`), raw(`null`)}, Active: []int{1}, Moves: []raw{raw(`null`), raw(`[7]`)}, Stage: 4,
			}},
		},
		{
			script.Request{Op: script.Move, Seat: 1, State: raw(`[0]`), Move: raw(`7`)}, `"op":"move","seat":1,"state":[0],"move":7`,
			`"reject":"taken"`, script.Reply{Reject: new("taken")},
		},
		{
			script.Request{Op: script.Timeout, Seat: 1, State: raw(`[0]`)}, `"op":"timeout","seat":1,"state":[0]`,
			`"state":0,"public":{},"active":[],"result":[1,2]`, over,
		},
		{
			script.Request{Op: script.Resign, State: raw(`[0]`)}, `"op":"resign","seat":0,"state":[0]`,
			`"state":0,"public":{},"active":[],"result":[1,2]`, over,
		},
		{
			script.Request{Op: script.Bot, Seat: 1, View: raw(`{"b":2}`), Moves: raw(`[7]`)}, `"op":"bot","seat":1,"view":{"b":2},"moves":[7]`,
			`"move":7`, script.Reply{Move: raw(`7`)},
		},
	} {
		r := &c.request
		r.Seats, r.Dealer, r.Version, r.Options, r.Seed = 2, 1, 3, raw(`{"n":5}`), "0f"
		got := decodeObject(t, string(appendRequest(nil, 9, r)))
		for key, want := range decodeObject(t, `{"id":9,"seats":2,"dealer":1,"version":3,"options":{"n":5},"seed":"0f",`+c.sent+`}`) {
			if !reflect.DeepEqual(got[key], want) {
				t.Errorf("%s request: %s is %v, want %v", r.Op, key, got[key], want)
			}
		}
		if got, err := parseReply([]byte(`{"id":9,`+c.received+`}`), 9, d, r); err != nil || !reflect.DeepEqual(*got, c.reply) {
			t.Errorf("%s reply: got %+v (%v), want %+v", r.Op, got, err, c.reply)
		}
		if _, err := parseReply([]byte(`{"id":9,"error":"TypeError"}`), 9, d, r); err != exception("TypeError") {
			t.Errorf("%s error: got %v", r.Op, err)
		}
	}
}

func decodeObject(t *testing.T, object string) (m map[string]any) {
	t.Helper()
	if err := json.Unmarshal([]byte(object), &m); err != nil {
		t.Fatal(err)
	}
	return m
}
