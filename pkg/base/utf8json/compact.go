package utf8json

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"strconv"
	"unicode/utf16"
	"unicode/utf8"
)

const (
	// MaxDepth is how deeply Compact lets arrays and objects nest.
	MaxDepth = 64
	// MaxNumber is the length of the longest number that Compact accepts.
	MaxNumber = 100
)

// Compact returns untrusted JSON without white space and optional escapes. It refuses what Go, JavaScript and Python would read
// differently, or could not read and write again. The error completes a sentence such as "the move ...", and quotes nothing of text.
func Compact(text []byte) ([]byte, error) {
	var compact bytes.Buffer
	if !utf8.Valid(text) {
		return nil, errors.New("is not UTF-8")
	}
	if json.Compact(&compact, text) != nil {
		return nil, errors.New("is not JSON")
	}
	text = Unescape(compact.Bytes())
	if err := checkTokens(text); err != nil {
		return nil, err
	}
	return text, nil
}

// member is a key of the object that starts at an offset.
type member struct {
	object int
	key    string
}

// checkTokens checks valid JSON that has neither white space nor optional escapes.
func checkTokens(text []byte) error {
	open := make([]int, 0, MaxDepth) // the offsets of the enclosing arrays and objects
	seen := make(map[member]bool)
	for at := 0; at < len(text); {
		rest, n := text[at:], 1
		var err error
		switch b := rest[0]; {
		case b == '[' || b == '{':
			if len(open) == MaxDepth {
				return fmt.Errorf("is more than %d levels deep", MaxDepth)
			}
			open = append(open, at)
		case b == ']' || b == '}':
			open = open[:len(open)-1]
		case b == '"':
			n, err = stringLen(rest)
			if err == nil && bytes.HasPrefix(rest[n:], []byte(":")) {
				err = addKey(seen, open[len(open)-1], rest[:n])
			}
		case b == '-' || '0' <= b && b <= '9':
			n = len(rest) - len(bytes.TrimLeft(rest, "0123456789.eE+-"))
			err = checkNumber(rest[:n])
		}
		if err != nil {
			return err
		}
		at += n
	}
	return nil
}

// stringLen returns the length of the string at the start of text, with its quotes.
func stringLen(text []byte) (int, error) {
	n := 1
	for ; text[n] != '"'; n++ {
		if text[n] != '\\' {
			continue
		}
		if utf16.IsSurrogate(codeUnit(text[n:])) { // Unescape has replaced the pairs
			return 0, errors.New("has an unpaired surrogate")
		}
		n++
	}
	return n + 1, nil
}

func addKey(seen map[member]bool, object int, quoted []byte) error {
	m := member{object, string(quoted[1 : len(quoted)-1])}
	if bytes.ContainsRune(quoted, '\\') { // a control character has several escapes
		var key string
		_ = json.Unmarshal(quoted, &key) // cannot fail for a valid string
		m.key = key
	}
	switch {
	case m.key == "__proto__": // JavaScript that copies the object would replace the copy's prototype
		return errors.New(`has the key "__proto__"`)
	case seen[m]:
		return errors.New("has a key twice in one object")
	}
	seen[m] = true
	return nil
}

func checkNumber(number []byte) error {
	if len(number) > MaxNumber {
		return fmt.Errorf("has a number of more than %d characters", MaxNumber)
	}
	_, err := strconv.ParseFloat(string(number), 64)
	if err != nil {
		return errors.New("has a number beyond the range of a 64-bit float")
	}
	return nil
}
