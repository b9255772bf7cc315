package game_test

import (
	"bytes"
	"fmt"
	"strings"
	"testing"

	"teahouse/pkg/game"
)

func outcome(text []byte, err error) string {
	if err != nil {
		return err.Error()
	}
	return string(text)
}

// filled returns a compact inventory of that many bytes.
func filled(size int) string { return `{"a":"` + strings.Repeat("x", size-8) + `"}` }

func nested(depth int) string {
	return strings.Repeat(`{"a":`, depth) + "1" + strings.Repeat("}", depth)
}

func TestCompactInventory(t *testing.T) {
	for text, want := range map[string]string{
		"{ \"b\": [1, 2],\n\"a\": \"\\u00e9<\" }": `{"a":"é<","b":[1,2]}`, `{"n":9007199254740993}`: `{"n":9007199254740993}`, "{}": "{}",
		`{"n":[505.0,9007199254740993.0,0.50]}`: `{"n":[505,9007199254740993,0.50]}`,
		" " + filled(4096):                      filled(4096), filled(4097): "the inventory has 4097 bytes, and the limit is 4096",
		nested(64): nested(64), nested(65): "the inventory is more than 64 levels deep",
	} {
		if got := outcome(game.CompactInventory([]byte(text))); got != want {
			t.Errorf("%.80s: got %.80s, want %.80s", text, got, want)
		}
	}
	for _, text := range []string{"", "null", "[]", "1", "{} {}", "{\"a\":\"\xff\"}"} {
		if got, err := game.CompactInventory([]byte(text)); err == nil {
			t.Errorf("%q is accepted as %s", text, got)
		}
	}
}

func TestCompactInventoryRequest(t *testing.T) {
	siblings := "[" + strings.Repeat("[],", 70) + "1]"
	for text, want := range map[string]string{
		"[1,\n\"\\u00e9\"]": `[1,"é"]`, siblings: siblings, filled(4097): "the request has 4097", nested(65): "the request is more than",
		"[1e999]": "the request has a number", `{"a":1,"a":2}`: "the request has a key twice",
		"": "the request is not JSON", " null": "a request is one", "1 2": "the request is not JSON", "\"\xff\"": "the request is not UTF-8",
	} {
		if got := outcome(game.CompactInventoryRequest([]byte(text))); !strings.HasPrefix(got, want) {
			t.Errorf("%.80q: got %.80s, want %.80s", text, got, want)
		}
	}
}

var wallet = &game.Inventory{Initial: []byte(`{"cards":[],"coins":5}`)}

// sized returns a wallet of that many bytes.
func sized(size int) string {
	return `{"a":"` + strings.Repeat("x", size-len(`{"a":"","cards":[],"coins":5}`)) + `","cards":[],"coins":5}`
}

func TestNoPlayerAvoidsAChange(t *testing.T) {
	const fee, large = `"add":{"coins":-10}`, "9007199254740993017"
	padded := func(size int) string { return "{" + strings.Repeat(" ", size-2) + "}" }
	for _, c := range []struct{ before, change, ends, misfit string }{
		{`{"coins":5.0}`, `{"add":{"coins":-7,"gems":2e1}}`, `{"coins":-2,"gems":20}`, ""},
		{`{"coins":5}`, `{"add":{"coins":1},"set":{"coins":9,"hat":null}}`, `{"coins":10,"hat":null}`, ""},
		{`{"coins":99.5}`, "{" + fee + "}", `{"coins":89.5}`, ""},
		{`{"coins":5}`, `{"add":{"coins":-0.5}}`, `{"coins":4.5}`, ""},
		{`{"coins":null}`, "{" + fee + "}", `{"coins":-10}`, ""},
		{`{"coins":"5"}`, "{" + fee + "}", `{"coins":-10}`, "counted as 0"},
		{`{"debt":[]}`, `{"add":{"debt":1}}`, `{"debt":1}`, "counted as 0"},
		{`{"cards":[1],"coins":5}`, `{"add":{"cards":1,"coins":1}}`, `{"cards":[1],"coins":6}`, `the value of "cards"`},
		{`{"coins":5}`, `{"add":{"a":"1","b":null,"c":1e999,"coins":1}}`, `{"coins":6}`, "the amount to add"},
		{`{"coins":5}`, `{"add":{"coins":9007199254740986}}`, `{"coins":9007199254740991}`, ""},
		{`{"coins":5,"xp":9007199254740991}`, `{"add":{"coins":-10,"xp":1}}`, `{"coins":-5,"xp":9007199254740991}`, "has stopped"},
		{`{"coins":5}`, `{"add":{"coins":-1e300}}`, `{"coins":-9007199254740991}`, "has stopped"},
		{`{"coins":` + large + "}", "{" + fee + "}", `{"coins":9007199254740993007}`, ""},
		{`{"a":[` + large + `],"coins":5}`, `{"set":{"a":[9007199254740993000,1]},` + fee + "}", large + `],"coins":-5}`, "rounded"},
		{sized(game.MaxInventory), `{"set":{"last":"lost"},` + fee + "}", `"coins":-5,"last":"lost"}`, ""},
		{sized(game.MaxSettledInventory - 8), `{"set":{"z":"lost"},"add":{"coins":-10,"w":1}}`, `"coins":-5,"w":1}`, `no room for "z"`},
		{sized(game.MaxSettledInventory), "{" + fee + "}", `"coins":-5}`, ""},
		{`{"coins":5}`, `{"set":{"z":` + filled(9000) + `,"last":1},` + fee + "}", `{"coins":-5,"last":1}`, "the change exceeds"},
		{`{"coins":5}`, `{"add":{"coins":-10,"` + strings.Repeat("k", 9000) + `":1}}`, `{"coins":-5}`, "the change exceeds"},
		{`{"coins":5}`, `{"set":{"z":` + nested(64) + "}," + fee + "}", `{"coins":-5}`, "levels deep"},
		{`{"coins":5}`, `{"set":{"z":` + nested(63) + "}}", nested(63) + "}", ""},
		{`{"coins":5}`, padded(2 * game.MaxInventoryChange), `{"coins":5}`, ""},
		{`{"coins":5}`, `{"coins":1}`, `{"coins":5}`, "a change must be"},
		{`{"coins":5}`, `{} {}`, `{"coins":5}`, "a change must be"},
		{`{"coins":5}`, filled(9000), `{"coins":5}`, "the change exceeds"},
	} {
		got, misfit := wallet.Apply([]byte(c.before), game.FitInventoryChange([]byte(c.change)))
		if !strings.HasSuffix(string(got), c.ends) || (misfit == nil) != (c.misfit == "") || !strings.Contains(fmt.Sprint(misfit), c.misfit) {
			t.Errorf("%.60s and %.60s: got …%s, %v", c.before, c.change, got[max(len(got)-60, 0):], misfit)
		}
	}
}

func TestWritesLeaveRoomForHands(t *testing.T) {
	const large = "9007199254740993017"
	overfull := sized(game.MaxInventory + 100)
	edited := func(from, to string) string { return strings.Replace(overfull, from, to, 1) }
	order := func(n string) string { return `{"cards":[],"coins":5,"order":[` + n + "]}" }
	for _, c := range []struct{ before, after, player, backend string }{
		{"{}", sized(game.MaxInventory), `{"a":`, `{"a":`},
		{"{}", sized(game.MaxInventory + 1), "the inventory has 4097", "the inventory has 4097"},
		{overfull, edited(":5", ":505"), `{"a":`, `{"a":`},
		{overfull, edited(`xxxx","cards":[]`, `","cards":[1]`), "the inventory has 4193", "the inventory has 4193"},
		{edited(":5", `:5,"n":1`), edited(":5", `:5,"n":10`), "the inventory has 4203", "the inventory has 4203"},
		{"{}", `{"coins":"5"}`, `"coins" must be a number`, `"coins" must be a number`},
		{`{"coins":null}`, `{"cards":[],"coins":null}`, `{"cards":[],"coins":null}`, `{"cards":[],"coins":null}`},
		{"{}", "{}", `{"cards":null,"coins":0}`, `{"cards":[],"coins":5}`},
		{"{}", "null", "an inventory must be", "an inventory must be"},
		{"{}", nested(65), "the inventory is more than", "the inventory is more than"},
		{"{}", order(large), order(large), `"order" has a number beyond`},
		{order(large), order(large + ",1"), order(large + ",1"), order(large + ",1")},
		{order(large), order("9007199254740993000"), "the rules have rounded", `"order" has a number beyond`},
		{order(large + "000"), order("9.007199254740993e+21"), "the rules have rounded", `"order" has a number beyond`},
	} {
		player := outcome(wallet.AfterRequest([]byte(c.before), []byte("1"), []byte(c.after)))
		backend := outcome(wallet.AfterWrite([]byte(c.before), []byte(c.after)))
		if !strings.HasPrefix(player, c.player) || !strings.HasPrefix(backend, c.backend) {
			t.Errorf("%.60s to %.60s: a player gets %.60s, and a backend %.60s", c.before, c.after, player, backend)
		}
	}
	if got, err := wallet.AfterRequest([]byte("{}"), []byte(large), []byte(order("9007199254740993000"))); err == nil {
		t.Errorf("a request's number is stored as %s", got)
	}
}

// Whatever a change leaves is an inventory in its stored form, and a change that was cut fits.
func FuzzApplyInventoryChange(f *testing.F) {
	f.Add([]byte(`{"coins":5}`), []byte(`{"add":{"coins":1e308},"set":{"a":["\u003c"]}}`))
	f.Add([]byte(`{"a":1e308}`), []byte(`{"add":{"a":1e308},"set":`+filled(9000)+"}"))
	f.Fuzz(func(t *testing.T, inventory, change []byte) {
		inventory, err := game.CompactInventory(inventory)
		if err != nil {
			return
		}
		change = game.FitInventoryChange(change)
		changed, _ := wallet.Apply(inventory, change)
		again, misfit := wallet.Apply(changed, []byte("{}"))
		if misfit != nil || !bytes.Equal(again, changed) || len(change) > game.MaxInventoryChange+1 {
			t.Errorf("%s is stored as %s, %v", changed, again, misfit)
		}
	})
}
