package scripttest

import (
	"strings"
	"testing"

	"teahouse/node/shard/scriptpool"
	"teahouse/pkg/game/script"
)

// peek is an expression in a view, and what spectators get for it.
type peek struct {
	expression string
	want       string // "" = their whole view is empty
	warns      bool
}

var pythonPeeks = []peek{
	{"hands[seat]", "null", true},
	{"hands[seat % 2]", "null", true},
	{"hands[(seat + 1) % 2]", "null", true},
	{"hands[1 - seat]", "null", true},
	{"hands[seat - 1]", "null", true},
	{"hands[-seat]", "null", true},
	{"hands[copy.deepcopy(seat)]", "null", true},
	{"json.dumps(seat) and hands[seat]", "null", true},
	{"hands[seat:]", "", true},
	{"hands[:seat]", "", true},
	{"hands.pop(seat)", "", true},
	{"len(hands[seat])", "", true},
	{"tuple(hands)[seat]", "", true},
	{"sorted(hands)[seat]", "", true},
	{"'AK'[seat]", "", true},
	{"by[str(seat)]", "", true},
	{"by[str(seat % 2)]", "", true},
	{"by[f'{seat % 2}']", "", true},
	{"dict(enumerate(hands))[seat % 2]", "", true},
	{"[h for i, h in enumerate(hands) if i % 2 == seat % 2]", "[]", false},
	{"[seat == PUBLIC, seat is PUBLIC, seat == -1, -1 == seat, seat < 0, 0 > seat, seat in (-1,), seat in {-1}]", "[true,true,true,true,true,true,true,true]", false},
	{"[seat != PUBLIC, seat >= 0, seat in range(2), not seat, seat > -0.5]", "[false,false,false,false,false]", false},
	{"[seat, seat + 1, seat % 2, seat * 0.5, int(seat), max(seat, 0), isinstance(seat, int)]", "[-1,0,1,-0.5,-1,0,true]", false},
	{"[str(seat), f'{seat + 1:02}', '%d' % seat, by.get(str(seat))]", `["-1","00","-1",null]`, false},
	{"json.dumps(seat)", `"-1"`, false},
	{"[hands[seat], 'none'][seat < 0]", `"none"`, false},
	{"hands[-1]", `"king"`, false},
}

var javaScriptPeeks = []peek{
	{"hands.at(seat)", "null", true},
	{"hands.at(seat - 1)", "null", true},
	{"hands.map((h) => h.toUpperCase()).at(seat)", "null", true},
	{"['ace', 'ace'].at(seat)", "null", true},
	{"'AK'.at(seat)", "null", true},
	{"hands.slice(seat)", "[]", true},
	{"hands.splice(seat, 1)", "[]", true},
	{"[1, 2, 3, 4].slice(seat * 2).slice(0, 2)", "[]", true},
	{"[hands.at(seat) ?? null, [1, 2].at(-1)]", "[null,2]", true},
	{"hands[seat].length", "", true},
	{"hands[seat]", "null", false},
	{"[seat, seat === PUBLIC]", "[-1,true]", false},
	{"[hands.at(seat), 'none'][+(seat < 0)]", `"none"`, false},
	{"hands.at(-1)", `"king"`, false},
	{"seat < 0 ? hands.slice(-1) : hands.slice(0)", `["king"]`, false},
}

func TestSpectatorsAreNoSeat(t *testing.T) {
	for interpreter, c := range map[string]struct {
		file  string
		peeks []peek
	}{"python3": {"testdata/peek.py", pythonPeeks}, "node": {"./testdata/peek.js", javaScriptPeeks}} {
		t.Run(interpreter, func(t *testing.T) {
			pool, err := scriptpool.Start(t.Context(), worker(t, interpreter, c.file))
			if err != nil {
				t.Fatal(err)
			}
			defer pool.Close()
			for _, p := range c.peeks {
				reply, err := pool.Call(t.Context(), &script.Request{Op: script.Setup, Seats: 2, Version: 1, Data: encoded(p.expression)})
				if err != nil {
					t.Errorf("%s: %v", p.expression, err)
					continue
				}
				want := "{}"
				if p.want != "" {
					want = `{"pile":7,"own":` + p.want + "}"
				}
				warned := strings.Contains(strings.Join(reply.Warnings, ""), "PUBLIC")
				if string(reply.Public) != want || warned != p.warns {
					t.Errorf("%s: spectators get %s, want %s; the warnings are %q", p.expression, reply.Public, want, reply.Warnings)
				}
			}
		})
	}
}
