package script

import (
	"bytes"
	"cmp"
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strconv"

	"teahouse/pkg/game/internal/turns"
)

// views are those of a frame's seats. Each is a JSON object. The public view is not among them: no player needs it to go on, and a
// release must be free to hide more from spectators.
type views [][]byte

func viewsOf(f *turns.Frame) views {
	var all views
	for _, s := range f.Seats {
		all = append(all, s.View)
	}
	return all
}

// compare names a field whose value has changed or that another field has replaced. Failing that, it names one that is only missing.
func (v views) compare(now views) (changed, missing string) {
	for i := range v {
		switch d := turns.Compare(v[i], now[i]); {
		case d.Changed != "":
			return d.Changed, ""
		case d.Lost != "" && d.GainedValue:
			return d.Lost, ""
		}
		if reverse := turns.Compare(now[i], v[i]); reverse.GainedValue { // compare in reverse, because Lost omits missing fields that were zero
			missing = cmp.Or(missing, reverse.Gained)
		}
	}
	return "", missing
}

// differing returns the top-level fields that differ from the other views' in more than order.
func (v views) differing(other views) (names []string) {
	for i := range v {
		own, others := members(v[i]), members(other[i])
		for _, name := range slices.AppendSeq(slices.Collect(maps.Keys(own)), maps.Keys(others)) {
			if differs(own[name], others[name]) {
				names = append(names, name)
			}
		}
	}
	return names
}

// without returns the views without some top-level fields.
func (v views) without(names []string) (rest views) {
	for _, view := range v {
		fields := members(view)
		for _, name := range names {
			delete(fields, name)
		}
		text, _ := json.Marshal(fields) // cannot fail: they were decoded from JSON
		rest = append(rest, text)
	}
	return rest
}

func members(view []byte) (fields map[string]json.RawMessage) {
	_ = json.Unmarshal(view, &fields) // Description.Check accepts only objects
	return fields
}

// orderedLike returns the views with the order of the stored ones, wherever a value differs from those only in order.
func (v views) orderedLike(stored views) (ordered views) {
	for i := range v {
		text, _ := json.Marshal(orderLike(decoded(v[i]), decoded(stored[i]))) // cannot fail: it was decoded from JSON
		ordered = append(ordered, text)
	}
	return ordered
}

func orderLike(value, stored any) any {
	if unordered(value) == unordered(stored) {
		return stored
	}
	switch v := value.(type) {
	case map[string]any:
		was, _ := stored.(map[string]any)
		for key := range v {
			v[key] = orderLike(v[key], was[key])
		}
	case []any:
		was, _ := stored.([]any)
		for i := range min(len(v), len(was)) {
			v[i] = orderLike(v[i], was[i])
		}
	}
	return value
}

// differs reports whether two JSON values differ in more than order.
func differs(a, b []byte) bool {
	return !bytes.Equal(a, b) && unordered(decoded(a)) != unordered(decoded(b))
}

func decoded(text []byte) (value any) {
	_ = json.Unmarshal(text, &value) // text is valid JSON, or empty, which gives nil
	return value
}

// unordered returns a text that does not depend on the order of a value's members, items and characters. Characters are sorted too,
// because a script may build a string by joining the items of an unordered set.
func unordered(value any) string {
	var parts []string
	switch v := value.(type) {
	case map[string]any:
		for key, member := range v {
			parts = append(parts, strconv.Quote(key)+":"+unordered(member))
		}
	case []any:
		for _, item := range v {
			parts = append(parts, unordered(item))
		}
	case string:
		characters := []rune(v)
		slices.Sort(characters)
		return strconv.Quote(string(characters))
	default:
		return fmt.Sprint(v)
	}
	slices.Sort(parts)
	return fmt.Sprintf("%T%v", value, parts)
}
