package textfile

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"reflect"
	"slices"
	"strings"
	"unicode/utf8"

	"teahouse/pkg/base/jsonint"
)

// MaxDepth is how deeply lists and objects may be nested.
const MaxDepth = 64

// JSONOptions say what a document must satisfy beyond JSON syntax.
type JSONOptions struct {
	// Required lists fields that must be present and not null, as "win" or "melds[].tile". A nested
	// field is required only where its parent is present.
	Required []string
	// AllowUnknown ignores fields that the target lacks, for files that a later release may have written.
	AllowUnknown bool
	// RefuseTypos limits AllowUnknown, for files that people write: it refuses an unknown field that
	// resembles one that the object omits, whose default would otherwise be used silently.
	RefuseTypos bool
}

// JSON decodes one JSON value into v. It first decodes raw as Decode does. Unlike json.Unmarshal, it
// refuses duplicate, unknown and missing fields, deep nesting and trailing data, and names the line.
// If v is nil, it only checks the document.
func JSON(name string, raw []byte, v any, options JSONOptions) error {
	text, err := Decode(name, raw)
	if err != nil {
		return err
	}
	return decodeJSON(name, 1, text, v, options)
}

// ReadJSON is JSON for a file of at most max bytes.
func ReadJSON(path string, max int64, v any, options JSONOptions) error {
	raw, err := readRaw(path, max)
	if err != nil {
		return err
	}
	return JSON(path, raw, v, options)
}

func decodeJSON(name string, firstLine int, text []byte, v any, options JSONOptions) error {
	c := checker{name: name, firstLine: firstLine, text: text, options: options, in: json.NewDecoder(bytes.NewReader(text))}
	c.in.UseNumber()
	if err := c.syntax(); err != nil {
		return err
	}
	if _, err := c.value("", reflect.TypeOf(v), 0); err != nil || v == nil {
		return err
	}
	err := jsonint.Unmarshal(text, v)
	if wrong, ok := errors.AsType[*json.UnmarshalTypeError](err); ok {
		c.text = jsonint.Normalize(text) // to which the offset refers
		field := wrong.Field
		if field != "" {
			field += ": "
		}
		return c.errorf(wrong.Offset, "%sexpected %s, found %s", field, describe(wrong.Type), wrong.Value)
	}
	if err != nil && !bytes.Contains(text, []byte{'\n'}) {
		return c.errorf(0, "%w", err)
	}
	if err != nil { // from an Unmarshaler, which reports no offset
		return Errorf(name, 0, "%w", err)
	}
	return nil
}

func describe(t reflect.Type) string {
	switch zero := reflect.Zero(t); {
	case t.Kind() == reflect.String || reflect.PointerTo(t).Implements(textUnmarshaler):
		return "a string"
	case zero.CanInt():
		return fmt.Sprintf("a %d-bit integer", t.Bits())
	case zero.CanUint():
		return fmt.Sprintf("an integer from 0 to %d", ^uint64(0)>>(64-t.Bits()))
	case zero.CanFloat():
		return "a number"
	case t.Kind() == reflect.Bool:
		return "true or false"
	case t.Kind() == reflect.Slice || t.Kind() == reflect.Array:
		return "a list"
	}
	return "an object"
}

var (
	textUnmarshaler = reflect.TypeFor[interface{ UnmarshalText([]byte) error }]()
	jsonUnmarshaler = reflect.TypeFor[json.Unmarshaler]()
)

// checker walks a document together with its target type, and finds the mistakes that encoding/json accepts.
type checker struct {
	name      string
	firstLine int
	text      []byte
	options   JSONOptions
	in        *json.Decoder
	fields    map[reflect.Type][]field
}

func (c *checker) errorf(offset int64, format string, args ...any) error {
	return Errorf(c.name, c.firstLine+bytes.Count(c.text[:min(offset, int64(len(c.text)))], []byte{'\n'}), format, args...)
}

func (c *checker) syntax() error {
	if len(bytes.TrimSpace(c.text)) == 0 {
		return c.errorf(0, "expected JSON, but the input is empty")
	}
	if json.Valid(c.text) {
		return nil
	}
	err := json.Unmarshal(c.text, new(json.RawMessage))
	wrong, ok := errors.AsType[*json.SyntaxError](err)
	if !ok {
		return err
	}
	at := max(wrong.Offset-1, 0)
	switch text := err.Error(); {
	case strings.Contains(text, "exceeded max depth"):
		return c.tooDeep(at)
	case strings.Contains(text, "unexpected end"):
		return c.errorf(at, "invalid JSON: the input ends in the middle of a value")
	case strings.Contains(text, "after top-level value"):
		return c.errorf(at, "invalid JSON: unexpected data after the end of the value")
	case c.text[at] == '/' || c.text[at] == '#':
		return c.errorf(at, "invalid JSON: comments are not allowed")
	case (c.text[at] == '}' || c.text[at] == ']') && bytes.HasSuffix(bytes.TrimSpace(c.text[:at]), []byte{','}):
		return c.errorf(at, "invalid JSON: remove the comma before %q", c.text[at])
	case c.text[at] >= utf8.RuneSelf:
		character, _ := utf8.DecodeLastRune(c.text[:at+1])
		return c.errorf(at, "invalid JSON: unexpected character %q; use ASCII quotes, punctuation and spaces", character)
	}
	return c.errorf(at, "invalid JSON: %w", err)
}

func (c *checker) tooDeep(offset int64) error {
	return c.errorf(offset, "lists and objects are nested deeper than the limit of %d levels", MaxDepth)
}

// value checks the next value. Its path has no indexes, and t is nil where the type is unknown.
func (c *checker) value(path string, t reflect.Type, depth int) (null bool, err error) {
	token, err := c.in.Token()
	if err != nil {
		return false, err
	}
	start := c.in.InputOffset()
	if _, nested := token.(json.Delim); !nested {
		if token == nil && depth == 0 {
			return true, c.missing(start, path, nil)
		}
		return token == nil, nil
	}
	if depth == MaxDepth {
		return false, c.tooDeep(start)
	}
	for t != nil && t.Kind() == reflect.Pointer {
		t = t.Elem()
	}
	kind := reflect.Invalid
	if t != nil && !reflect.PointerTo(t).Implements(jsonUnmarshaler) && !reflect.PointerTo(t).Implements(textUnmarshaler) {
		kind = t.Kind()
	}
	if token == json.Delim('[') {
		err = c.list(path, t, kind, depth)
	} else {
		err = c.object(path, t, kind, depth)
	}
	if err == nil {
		_, err = c.in.Token() // the closing bracket
	}
	return false, err
}

func (c *checker) list(path string, t reflect.Type, kind reflect.Kind, depth int) error {
	var element reflect.Type
	if kind == reflect.Slice || kind == reflect.Array {
		element = t.Elem()
	}
	start, n := c.in.InputOffset(), 0
	for inner := path + "[]"; c.in.More(); n++ {
		null, err := c.value(inner, element, depth+1)
		if err != nil {
			return err
		}
		if null && element != nil && !nullable(element) {
			return c.errorf(c.in.InputOffset(), "%s[%d]: expected %s, found null", path, n, describe(element))
		}
	}
	if kind == reflect.Array && n != t.Len() {
		return c.errorf(start, "%s: expected %d items, found %d", path, t.Len(), n)
	}
	return nil
}

func nullable(t reflect.Type) bool {
	return slices.Contains([]reflect.Kind{reflect.Pointer, reflect.Interface, reflect.Slice, reflect.Map}, t.Kind()) ||
		reflect.PointerTo(t).Implements(jsonUnmarshaler)
}

func (c *checker) object(path string, t reflect.Type, kind reflect.Kind, depth int) error {
	if path != "" {
		path += "."
	}
	start, given := c.in.InputOffset(), make(map[string]bool) // given has the keys seen so far; the value is false for null
	var unknown []string
	for c.in.More() {
		token, err := c.in.Token()
		if err != nil {
			return err
		}
		key, _ := token.(string)
		var inner reflect.Type
		switch kind {
		case reflect.Map:
			inner = t.Elem()
		case reflect.Struct:
			known := c.fieldsOf(t)
			i := slices.IndexFunc(known, func(f field) bool { return f.name == key })
			if i < 0 { // encoding/json ignores case
				i = slices.IndexFunc(known, func(f field) bool { return strings.EqualFold(f.name, key) })
			}
			if i >= 0 {
				key, inner = known[i].name, known[i].typ
			} else if !c.options.AllowUnknown {
				return c.errorf(c.in.InputOffset(), "unknown field %.80q; the fields are %v", path+key, known)
			} else if c.options.RefuseTypos {
				unknown = append(unknown, key)
			}
		}
		if _, twice := given[key]; twice {
			return c.errorf(c.in.InputOffset(), "field %.80q is given twice; remove one", path+key)
		}
		null, err := c.value(fmt.Sprintf("%.200s", path+key), inner, depth+1)
		if err != nil {
			return err
		}
		given[key] = !null
	}
	if err := c.missing(start, path, given); err != nil {
		return err
	}
	for _, key := range unknown {
		for _, f := range c.fieldsOf(t) {
			if _, present := given[f.name]; !present && resembles(strings.ToLower(key), f.name) {
				return c.errorf(start, "unknown field %.80q; did you mean %q?", path+key, path+f.name)
			}
		}
	}
	return nil
}

// resembles reports whether key starts like name and has its letters in any order, with at most one
// missing and a few added: rule for rules, viod for void, context for ctx.
func resembles(key, name string) bool {
	if len(name) < 3 || len(key) < 3 || len(key) > len(name)+5 || key[0] != name[0] {
		return false
	}
	missing := 0
	for _, letter := range name {
		before, after, found := strings.Cut(key, string(letter))
		if key = before + after; !found {
			missing++
		}
	}
	return missing == 0 || missing == 1 && len(name) > 3 && len(key) <= 1
}

func (c *checker) missing(offset int64, prefix string, given map[string]bool) error {
	for _, required := range c.options.Required {
		if key, ok := strings.CutPrefix(required, prefix); ok && !strings.Contains(key, ".") && !given[key] {
			return c.errorf(offset, "required field %q is missing", required)
		}
	}
	return nil
}

type field struct {
	name string
	typ  reflect.Type
}

func (f field) String() string { return f.name }

// fieldsOf returns the JSON fields of a struct: its own, then those of embedded structs.
func (c *checker) fieldsOf(t reflect.Type) []field {
	if known, ok := c.fields[t]; ok {
		return known
	}
	if c.fields == nil {
		c.fields = make(map[reflect.Type][]field)
	}
	c.fields[t] = nil // ends the recursion for a struct that embeds itself
	var own, embedded []field
	for i := range t.NumField() {
		f := t.Field(i)
		name, _, _ := strings.Cut(f.Tag.Get("json"), ",")
		inner := f.Type
		if inner.Kind() == reflect.Pointer {
			inner = inner.Elem()
		}
		switch {
		case f.Tag.Get("json") == "-":
		case f.Anonymous && name == "" && inner.Kind() == reflect.Struct:
			embedded = append(embedded, c.fieldsOf(inner)...)
		case f.IsExported() && name == "":
			own = append(own, field{f.Name, f.Type})
		case f.IsExported():
			own = append(own, field{name, f.Type})
		}
	}
	c.fields[t] = append(own, embedded...)
	return c.fields[t]
}
