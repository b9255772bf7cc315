package textfile

import (
	"bytes"
	"cmp"
	jsonv1 "encoding/json"
	"encoding/json/jsontext"
	"encoding/json/v2"
	"errors"
	"io"
	"maps"
	"reflect"
	"regexp"
	"slices"
	"strconv"
	"strings"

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

// strict reads values as encoding/json does, but refuses duplicate names and arrays of the wrong length.
var strict = json.JoinOptions(
	jsonv1.DefaultOptionsV1(),
	jsontext.AllowDuplicateNames(false),
	jsonv1.UnmarshalArrayFromAnyLength(false),
	jsonv1.ReportErrorsWithLegacySemantics(false),
)

// jsonText is a JSON value and its place in a file.
type jsonText struct {
	name      string
	firstLine int
	text      []byte
	options   JSONOptions
	missing   error // the first error of checkMembers; a decoding error, such as an unknown field, says more
}

func decodeJSON(name string, firstLine int, text []byte, v any, options JSONOptions) error {
	j := &jsonText{name: name, firstLine: firstLine, text: text, options: options}
	if err := j.checkSyntax(); err != nil || v == nil {
		return err
	}
	checkValues := json.WithUnmarshalers(json.UnmarshalFromFunc(j.checkValue))
	checks := json.JoinOptions(strict, checkValues, json.RejectUnknownMembers(!options.AllowUnknown))
	err := json.Unmarshal(text, v, checks)
	if err != nil {
		j.text = jsonint.Normalize(text) // an integer may be written as 5.0
		err = json.Unmarshal(j.text, v, checks)
	}
	return cmp.Or(j.explain(err), j.missing)
}

// checkSyntax checks that the text is one JSON value within MaxDepth.
func (j *jsonText) checkSyntax() error {
	in := jsontext.NewDecoder(bytes.NewBuffer(j.text), strict)
	for first := true; first || in.StackDepth() > 0; first = false {
		switch _, err := in.ReadToken(); {
		case err == io.EOF:
			return j.errorf(0, "expected JSON, but the input is empty")
		case err != nil:
			return j.explain(err)
		case in.StackDepth() > MaxDepth:
			return j.errorf(in.InputOffset(), "lists and objects are nested deeper than the limit of %d levels", MaxDepth)
		}
	}
	if rest := bytes.TrimLeft(j.text[in.InputOffset():], " \t\n"); len(rest) > 0 {
		return j.errorf(int64(len(j.text)-len(rest)), "invalid JSON: unexpected data after the end of the value")
	}
	return nil
}

var nullable = []reflect.Kind{reflect.Pointer, reflect.Interface, reflect.Slice, reflect.Map}

// checkValue runs before each value is decoded into its target. It returns errors.ErrUnsupported to let the decoding proceed.
func (j *jsonText) checkValue(in *jsontext.Decoder, target any) error {
	t := reflect.TypeOf(target).Elem()
	_, decodesItself := target.(json.Unmarshaler)
	parent, _ := in.StackIndex(in.StackDepth())
	switch kind := in.PeekKind(); {
	case kind == jsontext.KindNull && parent == jsontext.KindBeginArray:
		if !decodesItself && !slices.Contains(nullable, t.Kind()) {
			return &json.SemanticError{JSONKind: kind, GoType: t}
		}
	case j.missing != nil, len(j.options.Required) == 0 && !j.options.RefuseTypos:
	case kind == jsontext.KindBeginObject, kind == jsontext.KindNull && in.StackDepth() == 0:
		var known []string
		if j.options.RefuseTypos && !decodesItself {
			known = fieldNames(t)
		}
		j.missing = j.checkMembers(in, known)
	}
	return errors.ErrUnsupported
}

var listIndex = regexp.MustCompile(`\[\d+\]`)

// checkMembers looks ahead at the next object. It refuses a missing required field, and a misspelling of a known field.
func (j *jsonText) checkMembers(in *jsontext.Decoder, known []string) error {
	rest := bytes.TrimLeft(j.text[in.InputOffset():], " \t\n:,")
	start := int64(len(j.text) - len(rest))
	var members map[string]jsontext.Value
	if err := json.UnmarshalDecode(jsontext.NewDecoder(bytes.NewBuffer(rest), strict), &members); err != nil {
		return err
	}
	keys := slices.Sorted(maps.Keys(members))
	prefix := fieldPath(nextPointer(in))
	if prefix != "" {
		prefix += "."
	}
	pattern := listIndex.ReplaceAllString(prefix, "[]")
	for _, required := range j.options.Required {
		name, inside := strings.CutPrefix(required, pattern)
		if !inside || strings.Contains(name, ".") {
			continue
		}
		if i := indexFold(keys, name); i < 0 || members[keys[i]].Kind() == jsontext.KindNull {
			return j.errorf(start, "required field %q is missing", required)
		}
	}
	for _, key := range keys {
		if indexFold(known, key) >= 0 {
			continue
		}
		for _, name := range known {
			if indexFold(keys, name) < 0 && resembles(strings.ToLower(key), name) {
				return j.errorf(start, "unknown field %.80q; did you mean %q?", prefix+key, prefix+name)
			}
		}
	}
	return nil
}

// nextPointer returns the pointer to the value that in reads next.
func nextPointer(in *jsontext.Decoder) jsontext.Pointer {
	pointer := in.StackPointer()
	parent, read := in.StackIndex(in.StackDepth())
	if parent != jsontext.KindBeginArray {
		return pointer
	}
	if read > 0 {
		pointer = pointer.Parent()
	}
	return pointer.AppendToken(strconv.FormatInt(read, 10))
}

// indexFold finds a name regardless of case, as the decoding does.
func indexFold(names []string, name string) int {
	return slices.IndexFunc(names, func(other string) bool { return strings.EqualFold(other, name) })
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

// fieldNames returns the JSON names of a struct's fields, and nil for any other type.
func fieldNames(t reflect.Type) (names []string) {
	if t.Kind() != reflect.Struct {
		return nil
	}
	for _, f := range reflect.VisibleFields(t) {
		name, _, _ := strings.Cut(f.Tag.Get("json"), ",")
		inlined := f.Anonymous && name == ""
		if f.IsExported() && name != "-" && !inlined {
			names = append(names, cmp.Or(name, f.Name))
		}
	}
	return names
}
