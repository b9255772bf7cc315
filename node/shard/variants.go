package shard

import (
	"bytes"
	"encoding/json"
	"regexp"
	"slices"
	"strconv"
)

// variants returns moves that differ from a JSON move only in their numbers.
func variants(move []byte) [][]byte {
	all := [][]byte{withNumbers(move, 0, 0), withNumbers(move, 0, 1), withNumbers(move, 0, 2), withNumbers(move, 1, 1), withNumbers(move, 1, -1)}
	return slices.DeleteFunc(all, func(variant []byte) bool { return !json.Valid(move) || bytes.Equal(variant, move) })
}

// textOrNumber matches the strings and the numbers in JSON.
var textOrNumber = regexp.MustCompile(`"(?:[^"\\]|\\.)*"|-?\d[\d.eE+-]*`)

// withNumbers returns a JSON move in which each number n is replaced by n*factor + summand.
func withNumbers(move []byte, factor, summand float64) []byte {
	return textOrNumber.ReplaceAllFunc(move, func(token []byte) []byte {
		n, err := strconv.ParseFloat(string(token), 64)
		if err != nil {
			return token
		}
		return strconv.AppendFloat(nil, n*factor+summand, 'f', -1, 64)
	})
}

// losesNumber reports whether other has something else in a place where a JSON move has a number. If a game takes either but fails
// on the mixture, it compares or computes there, so the number is what it expects.
func losesNumber(move, other []byte) bool {
	var a, b any
	return json.Unmarshal(move, &a) == nil && json.Unmarshal(other, &b) == nil && replacesNumber(a, b)
}

func replacesNumber(value, other any) (replaces bool) {
	switch v := value.(type) {
	case float64:
		_, isNumber := other.(float64)
		return !isNumber
	case []any:
		items, _ := other.([]any)
		for i := range min(len(v), len(items)) {
			replaces = replaces || replacesNumber(v[i], items[i])
		}
	case map[string]any:
		members, _ := other.(map[string]any)
		for key, member := range members {
			replaces = replaces || replacesNumber(v[key], member)
		}
	}
	return replaces
}
