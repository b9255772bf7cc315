package script

import (
	"bytes"
	"fmt"
	"strings"
	"testing"
)

func TestMovesOfAShape(t *testing.T) {
	const bid = `{"bid":"integer","cards?":[{"rank":"string"}]}`
	for _, c := range []struct{ shape, move, want string }{
		{``, `[{}]`, ""},
		{`null`, `1`, ""},
		{`"integer"`, `9007199254740991`, ""},
		{`"integer"`, `-9007199254740991`, ""},
		{`"integer"`, `9007199254740992`, "move must be of the type integer"},
		{`"integer"`, `-9007199254740992`, "move must be of the type integer"},
		{`"integer"`, `1.0`, "move must be of the type integer"},
		{`"integer"`, `true`, "move must be of the type integer"},
		{`"number"`, `-1.5e3`, ""},
		{`"number"`, `1e999`, "move must be of the type number"},
		{`"number"`, `"1"`, "move must be of the type number"},
		{`"boolean"`, `false`, ""},
		{`"boolean"`, `0`, "move must be of the type boolean"},
		{`["any"]`, `[null,1]`, ""},
		{`["any"]`, `{}`, "move must be an array"},
		{bid, `{"bid":3}`, ""},
		{bid, `{"bid":3,"cards":[{"rank":"A"}]}`, ""},
		{bid, `{"bid":"3"}`, "move.bid must be of the type integer"},
		{bid, `{"bid":null}`, "move.bid must be of the type integer"},
		{bid, `{}`, "move.bid is missing"},
		{bid, `[]`, "move must be an object"},
		{bid, `{"bid":3,"cards":null}`, "move.cards must be an array"},
		{bid, `{"bid":3,"cards":[{"rank":"A"},{"rank":1}]}`, "move.cards[1].rank must be of the type string"},
		{bid, `{"bid":3,"cards?":[]}`, `move has the unknown key "cards?"`},
	} {
		if err := validateMoveShape(Shape(c.shape)); err != nil {
			t.Fatal(err)
		}
		got := ""
		if err := checkMoveShape(Shape(c.shape), []byte(c.move)); err != nil {
			got = err.Error()
		}
		if got != c.want {
			t.Errorf("%s for %s: got %q, want %q", c.move, c.shape, got, c.want)
		}
	}
}

func TestDeclaringAShape(t *testing.T) {
	for shape, want := range map[string]string{
		`"int"`: `"int" is no shape`, `[]`: "one item", `["any","any"]`: "one item", `{"a":[1]}`: `"a": "1" is no shape`, `{"a":null}`: "is no shape",
	} {
		d := Description{Protocol: 1, Name: "bids", MinSeats: 2, MoveShape: Shape(shape)}
		if got := fmt.Sprint(d.Validate()); !strings.Contains(got, want) {
			t.Errorf("%s: got %s, want %s", shape, got, want)
		}
	}
	g, err := build(Description{Protocol: 1, Name: "bids", MinSeats: 2, MoveShape: Shape(`"integer"`)})
	if err != nil || bytes.Contains(g.Encoded(), []byte("shape")) {
		t.Errorf("a table would store the shape, which an older replica drops: %v", err)
	}
}
