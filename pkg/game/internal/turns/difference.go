package turns

import (
	"bytes"
	"cmp"
	"encoding/json"
	"maps"
	"slices"
	"strings"
)

// Difference says how a JSON value that one build of a game has computed differs from the one that another build has stored. Each
// string is the first top-level key under which there is such a difference, or is empty. It holds no value, which may be secret.
type Difference struct {
	Lost    string // a stored member is missing, and was not zero
	Gained  string // the computed value has a member that the stored one lacks
	Changed string // a stored value other than null has changed

	GainedValue bool // a gained member is not null
}

// Whole stands in for the key in a Difference if the value is not an object.
const Whole = "(all)"

// Compare compares two JSON values. The order and the case of keys do not matter, as for encoding/json.
func Compare(stored, computed []byte) (d Difference) {
	if bytes.Equal(stored, computed) {
		return d
	}
	var was, now any
	if json.Unmarshal(stored, &was) != nil || json.Unmarshal(computed, &now) != nil {
		return Difference{Changed: Whole}
	}
	d.compare("", was, now)
	return d
}

func (d *Difference) compare(field string, was, now any) {
	switch was := was.(type) {
	case nil:
		return
	case map[string]any:
		stillEmpty := len(was) == 0 && now == nil
		if members, is := now.(map[string]any); is || stillEmpty {
			d.compareMembers(field, was, members)
			return
		}
	case []any:
		stillEmpty := len(was) == 0 && now == nil
		if items, is := now.([]any); is || stillEmpty {
			d.compareItems(field, was, items)
			return
		}
	default:
		if was == now {
			return
		}
	}
	d.Changed = cmp.Or(d.Changed, field, Whole)
}

func (d *Difference) compareMembers(field string, was, now map[string]any) {
	for _, key := range slices.Sorted(maps.Keys(was)) {
		if value, has := member(now, key); has {
			d.compare(cmp.Or(field, key, Whole), was[key], value)
		} else if !zero(was[key]) {
			d.Lost = cmp.Or(d.Lost, field, key, Whole)
		}
	}
	for _, key := range slices.Sorted(maps.Keys(now)) {
		if _, had := member(was, key); !had {
			d.Gained, d.GainedValue = cmp.Or(d.Gained, field, key, Whole), d.GainedValue || now[key] != nil
		}
	}
}

func (d *Difference) compareItems(field string, was, now []any) {
	if len(now) < len(was) {
		d.Changed = cmp.Or(d.Changed, field, Whole)
		return
	}
	for i := range was {
		d.compare(cmp.Or(field, Whole), was[i], now[i])
	}
}

func member(object map[string]any, key string) (value any, has bool) {
	if value, has = object[key]; has {
		return value, true
	}
	for _, other := range slices.Sorted(maps.Keys(object)) {
		if strings.EqualFold(other, key) {
			return object[other], true
		}
	}
	return nil, false
}

// zero reports whether omitempty or omitzero may leave a value out.
func zero(value any) bool {
	var parts []any
	switch v := value.(type) {
	case map[string]any:
		for _, key := range slices.Sorted(maps.Keys(v)) {
			parts = append(parts, v[key])
		}
	case []any:
		parts = v
	default:
		return v == nil || v == false || v == 0.0 || v == ""
	}
	return !slices.ContainsFunc(parts, func(part any) bool { return !zero(part) })
}
