package textfile

import (
	"bytes"
	"encoding"
	"encoding/json/jsontext"
	"encoding/json/v2"
	"errors"
	"fmt"
	"io"
	"reflect"
	"strconv"
	"strings"
	"unicode/utf8"
)

// errorf returns an *Error about the line at an offset.
func (j *jsonText) errorf(offset int64, format string, args ...any) error {
	before := j.text[:min(offset, int64(len(j.text)))]
	return Errorf(j.name, j.firstLine+bytes.Count(before, []byte{'\n'}), format, args...)
}

// explain rewords an error of the JSON packages for the author of the file. It returns nil for nil.
func (j *jsonText) explain(err error) error {
	if wrong, ok := errors.AsType[*json.SemanticError](err); ok {
		return j.explainValue(wrong)
	}
	if wrong, ok := errors.AsType[*jsontext.SyntacticError](err); ok {
		return j.explainSyntax(wrong)
	}
	return err
}

func (j *jsonText) explainSyntax(wrong *jsontext.SyntacticError) error {
	at := min(wrong.ByteOffset, int64(len(j.text)-1))
	character, size := utf8.DecodeRune(j.text[at:])
	following, _ := utf8.DecodeRune(bytes.TrimSpace(j.text[at:][size:]))
	switch {
	case wrong.Err == jsontext.ErrDuplicateName:
		return j.errorf(at, "field %.80q is given twice; remove one", fieldPath(wrong.JSONPointer))
	case wrong.Err == io.ErrUnexpectedEOF:
		return j.errorf(int64(len(j.text)-1), "invalid JSON: the input ends in the middle of a value")
	case character == '/' || character == '#':
		return j.errorf(at, "invalid JSON: comments are not allowed")
	case character == ',' && (following == '}' || following == ']'):
		return j.errorf(at, "invalid JSON: remove the comma before %q", following)
	case character >= utf8.RuneSelf:
		return j.errorf(at, "invalid JSON: unexpected character %q; use ASCII quotes, punctuation and spaces", character)
	}
	return j.errorf(at, "invalid JSON: %w", wrong.Err)
}

var kindNames = map[jsontext.Kind]string{
	jsontext.KindNull: "null", jsontext.KindTrue: "true", jsontext.KindFalse: "false", jsontext.KindString: "a string",
	jsontext.KindNumber: "a number", jsontext.KindBeginArray: "a list", jsontext.KindBeginObject: "an object",
}

func (j *jsonText) explainValue(wrong *json.SemanticError) error {
	at, field := wrong.ByteOffset, fieldPath(wrong.JSONPointer)
	if wrong.Err == json.ErrUnknownName {
		return j.errorf(at, "unknown field %.80q; the fields are %v", field, fieldNames(wrong.GoType))
	}
	if field != "" {
		field = fmt.Sprintf("%.200s: ", field)
	}
	switch {
	case wrong.Err == nil:
		return j.errorf(at, "%sexpected %s, found %s", field, describe(wrong.GoType), kindNames[wrong.JSONKind])
	case wrong.Err == strconv.ErrRange, wrong.Err == strconv.ErrSyntax:
		return j.errorf(at, "%sexpected %s, found %.80s", field, describe(wrong.GoType), wrong.JSONValue)
	case wrong.GoType.Kind() == reflect.Array:
		return j.errorf(at, "%sexpected %s: %w", field, describe(wrong.GoType), wrong.Err)
	}
	return j.errorf(at, "%s%w", field, wrong.Err)
}

// fieldPath writes a pointer as melds[0].tile.
func fieldPath(pointer jsontext.Pointer) string {
	var path strings.Builder
	for token := range pointer.Tokens() {
		if _, err := strconv.ParseUint(token, 10, 64); err == nil {
			path.WriteString("[" + token + "]")
		} else {
			path.WriteString("." + token)
		}
	}
	return strings.TrimPrefix(path.String(), ".")
}

func describe(t reflect.Type) string {
	switch zero := reflect.Zero(t); {
	case t.Kind() == reflect.String || reflect.PointerTo(t).Implements(reflect.TypeFor[encoding.TextUnmarshaler]()):
		return "a string"
	case zero.CanInt():
		return fmt.Sprintf("a %d-bit integer", t.Bits())
	case zero.CanUint():
		return fmt.Sprintf("an integer from 0 to %d", ^uint64(0)>>(64-t.Bits()))
	case zero.CanFloat():
		return "a number"
	case t.Kind() == reflect.Bool:
		return "true or false"
	case t.Kind() == reflect.Slice:
		return "a list"
	case t.Kind() == reflect.Array:
		return fmt.Sprintf("a list of %d items", t.Len())
	}
	return "an object"
}
