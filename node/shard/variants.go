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
