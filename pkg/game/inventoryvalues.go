package game

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"math"
	"slices"
	"strconv"
	"unicode/utf8"

	"teahouse/pkg/base/jsonint"
	"teahouse/pkg/base/utf8json"
)

const (
	// maxNesting keeps players' JSON within the recursion limits of the worker libraries.
	maxNesting = 64
	// maxSafe is the largest integer that rules in JavaScript can hold exactly.
	maxSafe = 1<<53 - 1
	// maxNumber is the most bytes that a float64 needs.
	maxNumber = 24
)

var errNoObject = errors.New("an inventory must be a JSON object")

// members is the top-level keys of a JSON object.
type members map[string]json.RawMessage

// membersOf returns the values in their stored form, or nil if the text is no object.
func membersOf(text []byte) (m members) {
	var compact bytes.Buffer
	if !utf8.Valid(text) || json.Compact(&compact, text) != nil || json.Unmarshal(jsonint.Normalize(utf8json.Unescape(compact.Bytes())), &m) != nil {
		return nil
	}
	return m
}

func (m members) text() []byte {
	text, _ := utf8json.Marshal(m) // cannot fail: the values were decoded from JSON
	return jsonint.Normalize(text)
}

func isNull(value []byte) bool { return value == nil || string(value) == "null" }

// isNumber reports whether a JSON value is a number within the range of a float64.
func isNumber(value []byte) bool {
	f, err := strconv.ParseFloat(string(value), 64)
	return err == nil && !math.IsInf(f, 0)
}

// floatOf returns an infinity for a number that is out of range.
func floatOf(number []byte) float64 {
	f, _ := strconv.ParseFloat(string(number), 64)
	return f
}

func isSafe(number []byte) bool { return math.Abs(floatOf(number)) <= maxSafe }

// grows reports whether a key's new value needs more room. A number may always become another.
func grows(before, after []byte) bool {
	counts := isNumber(before) && isNumber(after) && len(after) <= maxNumber
	return len(after) > len(before) && !counts
}

// numbersIn returns the numbers of a JSON value, at any depth.
func numbersIn(value []byte) (all []string) {
	in := json.NewDecoder(bytes.NewReader(jsonint.Normalize(value)))
	in.UseNumber()
	for {
		token, err := in.Token()
		if err != nil { // the end of the text
			return all
		}
		if n, is := token.(json.Number); is {
			all = append(all, string(n))
		}
	}
}

// roundings returns what JavaScript writes for those large numbers of a JSON value that it cannot hold.
func roundings(value []byte) (all []string) {
	for _, n := range numbersIn(value) {
		if isSafe([]byte(n)) {
			continue
		}
		written, _ := json.Marshal(floatOf([]byte(n))) // in the format of JavaScript
		if string(written) != n {
			all = append(all, string(written))
		}
	}
	return all
}

// checkExact fails if a key's new value has gained one of the roundings.
func checkExact(key string, before, after []byte, roundings []string) error {
	if len(roundings) == 0 {
		return nil
	}
	count := func(value []byte) int {
		return len(slices.DeleteFunc(numbersIn(value), func(n string) bool { return !slices.Contains(roundings, n) }))
	}
	if count(after) > count(before) {
		return fmt.Errorf("the rules have rounded an integer beyond ±(2^53-1) in %.64q; it must be a string", key)
	}
	return nil
}

func checkLength(what string, text []byte, limit int) error {
	if len(text) > limit {
		return fmt.Errorf("%s has %d bytes, and the limit is %d", what, len(text), limit)
	}
	return nil
}

// checkDepth checks the nesting of valid JSON.
func checkDepth(what string, text []byte, limit int) error {
	in := json.NewDecoder(bytes.NewReader(text))
	in.UseNumber()
	for depth := 0; depth <= limit; {
		token, err := in.Token()
		if err != nil { // the end of the text
			return nil
		}
		switch token {
		case json.Delim('{'), json.Delim('['):
			depth++
		case json.Delim('}'), json.Delim(']'):
			depth--
		}
	}
	return fmt.Errorf("%s is more than %d levels deep", what, limit)
}
