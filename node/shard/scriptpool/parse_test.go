package scriptpool

import (
	"bytes"
	"encoding/json"
	"errors"
	"reflect"
	"slices"
	"strings"
	"testing"

	"teahouse/pkg/base/utf8json"
	"teahouse/pkg/game/script"
)

func TestParseCommand(t *testing.T) {
	for text, want := range map[string][]string{
		"  node \t quiz.js\r\n":           {"node", "quiz.js"},
		`node "my game/a.js" '' b\ c`:     {"node", "my game/a.js", "", "b c"},
		`sh -c 'cd $HOME && "x"\'`:        {"sh", "-c", `cd $HOME && "x"\`},
		`a "\"\\\d" --b="c d"`:            {"a", `"\\d`, "--b=c d"},
		`KEY="a secret" python3 茶.py N=1`: {"python3", "茶.py", "N=1"},
		"":                                nil,
		"KEY=1":                           nil,
		`node "quiz.js`:                   nil,
		`node quiz.js\`:                   nil,
		"cd game && node quiz.js":         nil,
	} {
		c, err := ParseCommand(text)
		if !slices.Equal(c.Args, want) || (err != nil) != (want == nil) || strings.Contains(c.String(), "secret") {
			t.Errorf("%q: got %q and %v, want %q", text, c.Args, err, want)
		}
	}
}

func FuzzParseCommand(f *testing.F) {
	f.Add(`A=1 node "a b" 'c' d\ e`)
	f.Fuzz(func(t *testing.T, text string) {
		c, err := ParseCommand(text)
		if err != nil {
			return
		}
		var quoted string
		for _, word := range slices.Concat(c.Env, c.Args) {
			quoted += " '" + strings.ReplaceAll(word, "'", `'\''`) + "'"
		}
		if again, err := ParseCommand(quoted); err != nil || !reflect.DeepEqual(again, c) {
			t.Errorf("%q becomes %q (%v)", c.Args, again.Args, err)
		}
	})
}

func TestAppendRequest(t *testing.T) {
	want := script.Request{
		Op: script.Bot, Seats: 4, Dealer: 3, Version: 2, Seat: 1, Seed: "0f",
		Options: []byte(`{"a":1}`), Move: []byte(`7`), State: []byte(`[]`), View: []byte(`{}`), Moves: []byte(`[7]`),
	}
	var got script.Request
	if err := json.Unmarshal(appendRequest(nil, 9, &want), &got); err != nil || !reflect.DeepEqual(got, want) {
		t.Errorf("got %+v (%v)", got, err)
	}
}

// Whatever a worker writes, an accepted description makes a game, and an accepted reply is what encoding/json reads.
func FuzzWorkerOutput(f *testing.F) {
	f.Add([]byte(`{"protocol":1,"name":"quiz","min_seats":2,"options":[{"key":"n","default":3,"min":1,"max":20},{"key":"c","default":"a","choices":["a"]}]}`))
	f.Add([]byte(`{"id":1,"state":{"a":"\"}"},"public":{},"views":[{"b":1},null],"active":[1],"moves":[null,[1,2]],"stage":-3}`))
	f.Add([]byte(`{"id":1, "state": 0, "public": {}, "active": [], "result": [1, -1], "other": [{}]}`))
	f.Add([]byte(`{"id":1,"state":"\u8336","public":{"\u003c":1},"views":[{"\u00e9":1},null],"active":[1],"moves":[null,["\/"]],"move":"\u0026"}`))
	f.Add([]byte(`{"id":1,"reject":"taken"}`))
	f.Add([]byte(`{"id":1,"error":"TypeError"}`))
	f.Fuzz(func(t *testing.T, line []byte) {
		if d, err := parseDescription(line); err == nil {
			encoded, _ := json.Marshal(d)
			if _, err := script.Decode(encoded); err != nil {
				t.Errorf("a table could not restore the description: %v", err)
			}
		}
		buffer := bytes.Clone(line)
		got, err := parseReply(buffer, 1, &script.Description{}, &script.Request{Op: script.Move, Seats: 2})
		clear(buffer)
		var want script.Reply
		if err != nil {
			if !errors.As(err, new(violation)) && !errors.As(err, new(exception)) {
				t.Errorf("unclassified error %v", err)
			}
		} else if err := json.Unmarshal(utf8json.Unescape(line), &want); err != nil || !reflect.DeepEqual(*got, want) {
			t.Errorf("got %+v, want %+v (%v)", got, want, err)
		}
	})
}

func TestWorkersMayWriteIntegersAsFloats(t *testing.T) {
	d, err := parseDescription([]byte(`{"protocol":1.0,"name":"quiz","min_seats":1.0,"options":[{"key":"n","default":3.0,"min":1.0,"max":2e1}]}`))
	if err != nil || string(d.Options[0].Default) != "3" {
		t.Fatalf("got %+v, %v", d, err)
	}
	line := []byte(`{"id":7.0,"state":{},"public":{},"active":[],"result":[5e2]}`)
	if reply, err := parseReply(line, 7, d, &script.Request{Op: script.Move, Seats: 1}); err != nil || reply.Result[0] != 500 {
		t.Errorf("got %+v, %v", reply, err)
	}
}

// The texts are those of the libraries of release 0.9.0.
func TestWarningsOfAWrongResultAreErrors(t *testing.T) {
	for warning, refused := range map[string]bool{
		`"after_hand" is ignored. If it is a helper, rename it. If Teahouse should call it, call serve(game, api=2)`: true,
		`"roundOver" is ignored, because the game calls something of that name`:                                      true,
		`"carry" gets the table first; it needs a function carry(table, state)`:                                      true,
		`the game has no name, so it is called "default"`:                                                            false,
	} {
		line, _ := json.Marshal(script.Description{Protocol: 1, Name: "g", MinSeats: 2, Warnings: []string{warning}})
		if _, err := parseDescription(line); (err != nil) != refused || refused && err.Error() != warning {
			t.Errorf("%s: got %v", warning, err)
		}
	}
	for warning, refused := range map[string]bool{
		"move returned false, which is ignored: the move was accepted": true,
		"move returned a new state, which is ignored":                  true,
		"playerView failed for a spectator":                            false,
	} {
		line := `{"id":1,"state":{},"public":{},"active":[0],"warnings":["` + warning + `"]}`
		_, err := parseReply([]byte(line), 1, &script.Description{}, &script.Request{Op: script.Move, Seats: 2})
		if _, is := errors.AsType[exception](err); is != refused || !refused && err != nil {
			t.Errorf("%s: got %v", warning, err)
		}
	}
}
