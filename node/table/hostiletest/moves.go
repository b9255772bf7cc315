package hostiletest

import (
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"

	"teahouse/pkg/game/budget"
)

// unreadable are texts that no JSON game may get, alone or as a part of a move.
var unreadable = []string{
	strings.Repeat("[", 7000) + strings.Repeat("]", 7000),
	strings.Repeat(`{"a":`, 2000) + "1" + strings.Repeat("}", 2000),
	strings.Repeat("9", 5000),
	"1e999", "NaN", `"\ud800"`, "\"\xff\"", "\"\x00\"", `{"seat":0,"seat":1}`, `{"__proto__":{"seat":0}}`,
}

// odd are values that a game gets, unless they are missing from its list of moves.
var odd = []string{
	"-1", "0", "-0", "0.5", "1e308", "1e-999", "9007199254740993", strings.Repeat("9", 100), "true", "false", "null", "[]", "{}", "[null]",
	`""`, `"\u0000"`, `"\n\r\u2028\u2029\u0085\ufeff"`, `"__proto__"`, `"constructor"`, `{"constructor":{"prototype":1},"toString":0}`,
	strings.Repeat("[", 60) + strings.Repeat("]", 60), `"` + strings.Repeat("é", 7000) + `"`,
}

// scalar matches a number in a move, or a simple string that is no key. The submatch is the value.
var scalar = regexp.MustCompile(`(?:^|[:\[,])(-?\d+|"\w*")(?:$|[,\]}])`)

// graft returns a value alone, or in place of a scalar of a legal move.
func graft(rng *rand.Rand, legal []byte, value string) []byte {
	found := scalar.FindAllSubmatchIndex(legal, -1)
	if len(found) == 0 || rng.IntN(2) == 0 {
		return []byte(value)
	}
	at := pick(rng, found)
	return slices.Concat(legal[:at[2]], []byte(value), legal[at[3]:])
}

// padded returns a move with as much white space as fits.
func padded(move []byte) []byte {
	return slices.Concat(move, []byte(strings.Repeat(" \n", (budget.Move-len(move))/2)))
}

func pick[T any](rng *rand.Rand, from []T) T { return from[rng.IntN(len(from))] }
