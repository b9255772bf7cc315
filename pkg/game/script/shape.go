package script

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
)

// Shape is the declared form of a game's free input, as JSON. It is the name of a type, an array with the shape of its items, or an
// object with the shapes of its members. A key that ends in a question mark may be absent.
type Shape = json.RawMessage

// maxInteger is the largest whole number that JavaScript holds exactly.
const maxInteger = 1<<53 - 1

// types has the test of a decoded value for each name of a type.
var types = map[string]func(value any) bool{
	"any":     func(any) bool { return true },
	"boolean": func(value any) bool { _, is := value.(bool); return is },
	"string":  func(value any) bool { _, is := value.(string); return is },
	"number": func(value any) bool {
		number, _ := value.(json.Number)
		_, err := number.Float64()
		return err == nil
	},
	"integer": func(value any) bool { // Python would read 1.0 as a float
		number, _ := value.(json.Number)
		n, err := number.Int64()
		return err == nil && -maxInteger <= n && n <= maxInteger
	},
}

// validateMoveShape reports why a shape, which may be absent, is not well formed.
func validateMoveShape(s Shape) error {
	if absent(s) {
		return nil
	}
	return validateShape(decodeNumbers(s))
}

func validateShape(shape any) error {
	switch s := shape.(type) {
	case string:
		if types[s] != nil {
			return nil
		}
	case []any:
		if len(s) != 1 {
			return errors.New("an array must have one item, which is the shape of all items")
		}
		return validateShape(s[0])
	case map[string]any:
		for _, key := range slices.Sorted(maps.Keys(s)) {
			if err := validateShape(s[key]); err != nil {
				return fmt.Errorf("%.64q: %w", key, err)
			}
		}
		return nil
	}
	return fmt.Errorf("%.64q is no shape; use integer, number, string, boolean, any, an array or an object", fmt.Sprint(shape))
}

// checkMoveShape reports why a move does not have a shape, which must have been validated.
func checkMoveShape(s Shape, move []byte) error {
	if absent(s) {
		return nil
	}
	return checkShape("move", decodeNumbers(s), decodeNumbers(move))
}

func checkShape(path string, shape, value any) error {
	switch s := shape.(type) {
	case string:
		if fits := types[s]; fits == nil || !fits(value) {
			return fmt.Errorf("%s must be of the type %s", path, s)
		}
	case []any:
		items, is := value.([]any)
		if !is {
			return fmt.Errorf("%s must be an array", path)
		}
		for i, item := range items {
			if err := checkShape(fmt.Sprintf("%s[%d]", path, i), s[0], item); err != nil {
				return err
			}
		}
	case map[string]any:
		members, is := value.(map[string]any)
		if !is {
			return fmt.Errorf("%s must be an object", path)
		}
		return checkMembers(path, s, members)
	}
	return nil
}

// checkMembers removes the members that it has checked.
func checkMembers(path string, shapes, members map[string]any) error {
	for _, declared := range slices.Sorted(maps.Keys(shapes)) {
		key, optional := strings.CutSuffix(declared, "?")
		member, present := members[key]
		if !present && optional {
			continue
		}
		if !present {
			return fmt.Errorf("%s.%s is missing", path, key)
		}
		if err := checkShape(path+"."+key, shapes[declared], member); err != nil {
			return err
		}
		delete(members, key)
	}
	if len(members) > 0 {
		return fmt.Errorf("%s has the unknown key %.64q", path, slices.Min(slices.Collect(maps.Keys(members))))
	}
	return nil
}

// decodeNumbers decodes JSON and keeps the text of its numbers. It returns nil for invalid JSON.
func decodeNumbers(text []byte) (value any) {
	in := json.NewDecoder(bytes.NewReader(text))
	in.UseNumber()
	if in.Decode(&value) != nil {
		return nil
	}
	return value
}
