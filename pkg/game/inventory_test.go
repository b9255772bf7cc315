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
		"[1e999," + nested(64) + "]": "the request is more than",
		"":                           "a request is one", " null": "a request is one", "1 2": "a request is one", "\"\xff\"": "a request is one",
	} {
		if got := outcome(game.CompactInventoryRequest([]byte(text))); !strings.HasPrefix(got, want) {
			t.Errorf("%.80q: got %.80s, want %.80s", text, got, want)
		}
	}
}

func TestApplyInventoryChange(t *testing.T) {
	const before = `{"coins":5.0,"half":0.5,"hat":"cap"}`
	padded := func(size int) string { return "{" + strings.Repeat(" ", size-2) + "}" }
	for change, want := range map[string]string{
		`{"add":{"coins":-7,"gems":2}}`:                  `{"coins":-2,"gems":2,"half":0.5,"hat":"cap"}`,
		`{"add":{"coins":1},"set":{"coins":9,"hat":[]}}`: `{"coins":10,"half":0.5,"hat":[]}`,
		`{"add":{"coins":2e1}}`:                          `{"coins":25,`,
		`{"set":{"hat":null}}`:                           `{"coins":5,"half":0.5,"hat":null}`,
		`{"add":{"coins":9007199254740986}}`:             `{"coins":9007199254740991,`,
		`{"add":{"gems":-9007199254740991}}`:             `{"coins":5,"gems":-9007199254740991,`,
		`{"add":{"coins":9007199254740987}}`:             `the value of "coins", or its sum`,
		`{"add":{"coins":1,"hat":1}}`:                    `the value of "hat"`,
		`{"add":{"half":1}}`:                             `the value of "half"`,
		`{"add":{"coins":1.5}}`:                          `the amount to add to "coins"`,
		`{"add":{"coins":"1"}}`:                          `the amount to add to "coins"`,
		`{"add":{"coins":null}}`:                         `the amount to add to "coins"`,
		`{"coins":1}`:                                    "a change must be",
		`{"add":[1]}`:                                    "a change must be",
		`{} {}`:                                          "a change must be",
		fmt.Sprintf(`{"set":%s}`, filled(4090)):          "the inventory has 4123 bytes",
		padded(game.MaxInventoryChange):                  `{"coins":5,"half":0.5,"hat":"cap"}`,
		padded(game.MaxInventoryChange + 1):              "the change exceeds",
	} {
		if got := outcome(game.ApplyInventoryChange([]byte(before), []byte(change))); !strings.HasPrefix(got, want) {
			t.Errorf("%.80s: got %.80s, want %s", change, got, want)
		}
	}
}

// Whatever a change leaves is an inventory in its stored form.
func FuzzApplyInventoryChange(f *testing.F) {
	f.Add([]byte(`{"coins":5}`), []byte(`{"add":{"coins":1},"set":{"a":["\u003c"]}}`))
	f.Add([]byte(`null`), []byte(`{"add":{"a":1}}`))
	f.Fuzz(func(t *testing.T, inventory, change []byte) {
		inventory, _ = game.CompactInventory(inventory)
		changed, err := game.ApplyInventoryChange(inventory, change)
		if again, refused := game.CompactInventory(changed); err == nil && !bytes.Equal(again, changed) {
			t.Errorf("%s is stored as %s, %v", changed, again, refused)
		}
	})
}
