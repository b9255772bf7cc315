// Package utf8json writes JSON with its text in UTF-8, so that a size limit does not depend on the encoder. By default,
// Go spends six bytes on "<", and Python six on "é".
//
//	text, err := utf8json.Marshal("<b>") // "<b>"
//
// The output is not safe inside an HTML script element. Any package may import this one.
package utf8json

import (
	"bytes"
	"encoding/json"
	"strconv"
	"unicode/utf16"
	"unicode/utf8"
)

// MaxGrowth is the largest factor by which optional escapes can lengthen JSON.
const MaxGrowth = 6

const escapeLen = len(`\u0000`)

// Marshal is json.Marshal followed by Unescape.
func Marshal(v any) ([]byte, error) {
	text, err := json.Marshal(v)
	return Unescape(text), err
}

// Unescape returns the same JSON value without optional escapes. Quotes, backslashes, control characters and unpaired
// surrogates stay escaped. The caller must have validated text, which is not modified and may be returned itself.
func Unescape(text []byte) []byte {
	var out []byte
	copied := 0
	for at := 0; at < len(text); {
		i := bytes.IndexByte(text[at:], '\\')
		if i < 0 {
			break
		}
		at += i
		r, n := escaped(text[at:])
		if r >= ' ' {
			if out = append(out, text[copied:at]...); r == '"' || r == '\\' {
				out = append(out, '\\')
			}
			out, copied = utf8.AppendRune(out, r), at+n
		}
		at += n
	}
	if copied == 0 {
		return text
	}
	return append(out, text[copied:]...)
}

// escaped returns the character of the escape at the start of b, or -1 if it cannot be shortened, and the escape's length.
func escaped(b []byte) (r rune, n int) {
	switch r = codeUnit(b); {
	case bytes.HasPrefix(b, []byte(`\/`)):
		return '/', 2
	case r < 0:
		return -1, 2
	case !utf16.IsSurrogate(r):
		return r, escapeLen
	}
	if r = utf16.DecodeRune(r, codeUnit(b[escapeLen:])); r == utf8.RuneError {
		return -1, escapeLen
	}
	return r, 2 * escapeLen
}

// codeUnit returns the value of the \u escape at the start of b, or -1.
func codeUnit(b []byte) rune {
	if len(b) < escapeLen || b[0] != '\\' || b[1] != 'u' {
		return -1
	}
	n, err := strconv.ParseUint(string(b[2:escapeLen]), 16, 16)
	if err != nil {
		return -1
	}
	return rune(n)
}
