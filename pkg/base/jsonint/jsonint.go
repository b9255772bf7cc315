// Package jsonint judges JSON numbers by their value. Python's division and Gson write the integer 505 as 505.0, which encoding/json
// refuses for an integer type.
//
//	var coins int
//	err := jsonint.Unmarshal([]byte("505.0"), &coins)
//
// No number passes through a float, so none is rounded. Any package may import this one.
package jsonint

import (
	"bytes"
	"encoding/json"
	"errors"
	"strconv"
	"strings"
)

// maxDigits is the length of the largest uint64.
const maxDigits = 20

// Unmarshal is json.Unmarshal, except that an integer type accepts every spelling of an integer.
func Unmarshal(text []byte, v any) error {
	err := json.Unmarshal(text, v)
	if _, misfit := errors.AsType[*json.UnmarshalTypeError](err); misfit {
		return json.Unmarshal(Normalize(text), v)
	}
	return err
}

// Normalize returns the same JSON value, with each integer of up to 20 digits in plain digits: 5.0 and 5e0 become 5. It does not modify
// text, and returns it if there is nothing to rewrite or it is not JSON.
func Normalize(text []byte) []byte {
	var out []byte
	copied := 0
	for at := 0; at < len(text); {
		end := tokenEnd(text, at)
		if digits := plain(text[at:end]); digits != "" {
			out = append(append(out, text[copied:at]...), digits...)
			copied = end
		}
		at = end
	}
	if copied == 0 || !json.Valid(text) {
		return text
	}
	return append(out, text[copied:]...)
}

func startsNumber(b byte) bool { return b == '-' || '0' <= b && b <= '9' }

// tokenEnd returns the end of the string, the number or the other byte that starts at an offset.
func tokenEnd(text []byte, at int) int {
	end := at + 1
	switch {
	case text[at] == '"':
		for ; end < len(text) && text[end] != '"'; end++ {
			if text[end] == '\\' {
				end++
			}
		}
		return min(end+1, len(text))
	case startsNumber(text[at]):
		return len(text) - len(bytes.TrimLeft(text[end:], "0123456789.eE+-"))
	}
	return end
}

// plain returns the digits of an integer that is written with a fraction or an exponent, and "" for any other token.
func plain(token []byte) string {
	if !startsNumber(token[0]) || !bytes.ContainsAny(token, ".eE") {
		return ""
	}
	unsigned, negative := strings.CutPrefix(strings.ToLower(string(token)), "-")
	mantissa, exponent, _ := strings.Cut(unsigned, "e")
	whole, fraction, _ := strings.Cut(mantissa, ".")
	digits := strings.TrimLeft(whole+fraction, "0")
	if digits == "" {
		return "0"
	}
	power, _ := strconv.ParseInt(exponent, 10, 32) // 0 if there is none, and the nearest limit if it is out of range
	significant := strings.TrimRight(digits, "0")
	zeros := power + int64(len(digits)-len(significant)-len(fraction))
	if zeros < 0 || zeros+int64(len(significant)) > maxDigits {
		return ""
	}
	if negative {
		significant = "-" + significant
	}
	return significant + strings.Repeat("0", int(zeros))
}
