package game_test

import (
	"errors"
	"testing"

	"teahouse/pkg/game"
)

func TestOnlyAdds(t *testing.T) {
	declared := &game.Inventory{Initial: []byte(`{"a":0}`)}
	for _, c := range []struct {
		before, after string
		want          bool
	}{
		{`{"a":5}`, `{"a":5}`, true},
		{`{"a":5}`, `{"a":5.5,"b":[1]}`, true},
		{`{"a":5}`, `{"a":4}`, false},
		{`{"a":5}`, `{}`, false},
		{`{"a":5}`, `{"a":"5"}`, false},
		{`{"a":-5}`, `{"a":-4}`, true},
		{`{"a":[1,3]}`, `{"a":[1,2,3,1]}`, true},
		{`{"a":[1,1]}`, `{"a":[1,2,3]}`, false},
		{`{"a":[0,5]}`, `{"a":[5,0]}`, false},
		{`{"a":[{"x":1,"y":2}]}`, `{"a":[{"y":2,"x":1},7]}`, true},
		{`{"a":{"x":1}}`, `{"a":{"x":2,"y":1}}`, true},
		{`{"a":{"x":1,"y":1}}`, `{"a":{"x":9}}`, false},
		{`{"a":null}`, `{"a":"hat"}`, true},
		{`{"a":""}`, `{"a":"hat"}`, true},
		{`{"a":"hat"}`, `{"a":"cap"}`, false},
		{`{"a":true}`, `{"a":false}`, false},
		{`{"a":false}`, `{"a":true}`, false}, // it may mark an item as used
		{`{"order":"16"}`, `{"order":"17"}`, true},
		{`{"order":"16"}`, `{"order":""}`, false},
		{`{"order":"16"}`, `{}`, false},
		{`{"order":"16"}`, `{"order":17}`, false},
		{`{"gems":16}`, `{"gems":"none"}`, false},
	} {
		if got := declared.OnlyAdds([]byte(c.before), []byte(c.after)); got != c.want {
			t.Errorf("%s to %s: got %t", c.before, c.after, got)
		}
	}
}

func TestSpends(t *testing.T) {
	const read = `{"coins":5,"cards":["a"],"packs":{"gold":1},"title":"novice"}`
	for change, want := range map[string]bool{
		``:                              false,
		`junk`:                          false,
		`{"add":{"coins":3,"gems":0}}`:  false,
		`{"add":{"coins":3,"gems":-1}}`: true,
		`{"set":{"cards":["a","b"]}}`:   false,
		`{"set":{"cards":["b"]}}`:       true,
		`{"set":{"packs":{"gold":2}}}`:  false,
		`{"set":{"packs":{}}}`:          true,
		`{"set":{"coins":5}}`:           false,
		`{"set":{"coins":6}}`:           true,
		`{"set":{"hat":"straw"}}`:       false,
		`{"set":{"title":"master"}}`:    true,
	} {
		if got := game.Spends([]byte(read), []byte(change)); got != want {
			t.Errorf("%s: got %t", change, got)
		}
	}
}

func TestMergeKeepsBothWrites(t *testing.T) {
	const notOwned = ""
	for _, c := range []struct {
		read, stored, change, want string
		skips                      bool
	}{
		{`5`, `105`, `"add":{"a":-5}`, `100`, false},
		{`5`, `105`, `"set":{"a":8}`, `108`, false},
		{`5`, `105`, `"set":{"a":5}`, `105`, false},
		{`-5`, `5`, `"set":{"a":-7}`, `3`, false},
		{`null`, `4`, `"set":{"a":3}`, `7`, false},
		{`5`, `3`, `"add":{"a":-3}`, `0`, false},
		{`5`, `3`, `"add":{"a":-4}`, notOwned, false},
		{`5`, `3`, `"add":{"a":-5}`, notOwned, false},
		{`5`, `3`, `"set":{"a":1}`, notOwned, false},
		{`5`, `3`, `"set":{"a":3},"add":{"a":-2}`, notOwned, false},
		{`5`, `3`, `"add":{"a":-6}`, `-3`, false}, // the rules allow debts
		{`5`, `-9`, `"add":{"a":1}`, `-8`, false},
		{`5`, `5`, `"add":{"a":-6}`, `-1`, false},
		{`[1]`, `[1,2]`, `"set":{"a":[3,1]}`, `[3,1,2]`, false},
		{`[]`, `[7]`, `"set":{"a":[7]}`, `[7,7]`, false},
		{`[1,2]`, `[2]`, `"set":{"a":[1,2,3]}`, `[2,3]`, false},
		{`[1]`, `[1,2]`, `"set":{"a":null}`, `[2]`, false},
		{`[1,1]`, `[1]`, `"set":{"a":[1]}`, `[]`, false},
		{`[1,2]`, `[2]`, `"set":{"a":[2,3]}`, notOwned, false},
		{`{"x":1,"y":1}`, `{"x":1,"y":2,"z":1}`, `"set":{"a":{"y":3}}`, `{"y":4,"z":1}`, false},
		{`{"x":null}`, `{"x":null,"y":1}`, `"set":{"a":{"x":null,"z":1}}`, `{"x":null,"y":1,"z":1}`, false},
		{`{"x":1}`, `{"x":0}`, `"set":{"a":{}}`, notOwned, false},
		{`{"x":null,"y":1}`, `{"y":2}`, `"set":{"a":{"x":null,"y":1}}`, `{"y":2}`, false},
		{`{"x":"hat","y":1}`, `{"x":"hat","y":2}`, `"set":{"a":{"x":"cap","y":1}}`, `{"x":"cap","y":2}`, false},
		{`"hat"`, `"cap"`, `"set":{"a":"hat"}`, `"cap"`, false},
		{`true`, `false`, `"set":{"a":false}`, notOwned, false},
		{`"rocket"`, `""`, `"set":{"a":null}`, notOwned, false},
		{`"hat"`, `""`, `"set":{"a":"cap"}`, `"cap"`, false},
		{`null`, `"paid"`, `"set":{"a":""}`, `"paid"`, false},
		{`"novice"`, `"master"`, `"set":{"a":"master"}`, `"master"`, false},
		{`null`, `"paid"`, `"set":{"a":"won"}`, `"paid"`, true},
		{`0`, `1e308`, `"set":{"a":1.5e308}`, `1e308`, true},
	} {
		inventory := func(a string) []byte { return []byte(`{"a":` + a + `,"b":1}`) }
		got, misfit := new(game.Inventory).Merge(inventory(c.stored), inventory(c.read), []byte("{"+c.change+"}"))
		want := c.want
		if want == notOwned {
			want = c.stored
		}
		wanted, _ := game.CompactInventory(inventory(want))
		refused := errors.Is(misfit, game.ErrNotOwned)
		if string(got) != string(wanted) || refused != (c.want == notOwned) || (misfit != nil && !refused) != c.skips {
			t.Errorf("read %s, stored %s, change %s: got %s (%v), want %s", c.read, c.stored, c.change, got, misfit, wanted)
		}
	}
}

func TestMergeReportsAnInvalidChange(t *testing.T) {
	const own = `{"a":1}`
	for _, change := range []string{`junk`, `{"add":{"a":"one"}}`} {
		if got, misfit := new(game.Inventory).Merge([]byte(own), []byte(`{"a":2}`), []byte(change)); string(got) != own || misfit == nil {
			t.Errorf("%s: got %s, %v", change, got, misfit)
		}
	}
}
