package game

import (
	"bytes"
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"slices"

	"teahouse/pkg/base/jsonint"
	"teahouse/pkg/base/utf8json"
)

// A value holds items: a number its amount, a list its elements, and an object those of its members. Any other value is one item, except
// null and "". Writes that only add items never conflict, so they need not wait for a table.

// ErrNotOwned is the misfit of a change that spends what another write has taken since the hand read the inventory.
var ErrNotOwned = errors.New("the player no longer owns what the hand spends")

// OnlyAdds reports whether a player's or a backend's write keeps every item of an inventory. A string under a key that Initial lacks
// is the writer's own note, such as the id of an order, and another one may replace it.
func (i *Inventory) OnlyAdds(inventory, changed []byte) bool {
	after, initial := valuesOf(changed), i.initial()
	for key, before := range valuesOf(inventory) {
		note := initial[key] == nil && is[string](before) && is[string](after[key]) && after[key] != ""
		if !note && !keeps(before, after[key]) {
			return false
		}
	}
	return true
}

// Spends reports whether a hand's change depends on no other table changing the inventory that the hand has read: it takes an item
// away, or sets a number, which may be a total or a record.
func Spends(read, change []byte) bool {
	c, _ := parseFitted(change) // an invalid change has no effect
	before := valuesOf(read)
	for key, text := range c.Set {
		value := valueOf(text)
		setsNumber := is[json.Number](value) && identity(value) != identity(before[key])
		if setsNumber || !keeps(before[key], value) {
			return true
		}
	}
	for _, amount := range c.Add {
		if floatOf(amount) < 0 {
			return true
		}
	}
	return false
}

// Merge is Apply for an inventory that may have changed since the hand read it. A value that the hand sets keeps the items that
// others have added, and regains none that they have taken. With the misfit ErrNotOwned, no part of the change applies.
func (i *Inventory) Merge(inventory, read, change []byte) (changed []byte, misfit error) {
	c, err := parseFitted(change)
	if err != nil {
		return inventory, err
	}
	before, now, own := valuesOf(read), valuesOf(inventory), members{}
	maps.Copy(own, membersOf(read))
	maps.Copy(own, c.Set)
	for key, amount := range c.Add {
		if own.add(key, amount, nil) == nil && new(merger).takesTwice(before[key], valueOf(own[key]), now[key]) {
			return inventory, ErrNotOwned
		}
	}
	for _, key := range c.Set.bySize() {
		if identity(before[key]) == identity(now[key]) {
			continue
		}
		var m merger
		c.Set[key], _ = utf8json.Marshal(m.merge(before[key], valueOf(c.Set[key]), now[key])) // cannot fail: it was decoded from JSON
		if m.twice {
			return inventory, ErrNotOwned
		}
		if m.skipped {
			misfit = cmp.Or(misfit, fmt.Errorf("another write has replaced a value in %.64q since the hand read it", key))
		}
	}
	changed, err = i.apply(inventory, c)
	return changed, cmp.Or(err, misfit)
}

// merger combines two values that descend from a base: the hand's, and the stored one.
type merger struct {
	twice   bool // both have taken an item that the base has only once
	skipped bool // both have replaced an item, and the stored one has stayed
}

func (m *merger) takesTwice(base, hand, stored any) bool {
	m.merge(base, hand, stored)
	return m.twice
}

func (m *merger) merge(base, hand, stored any) any {
	switch {
	case identity(stored) == identity(base):
		return hand
	case identity(hand) == identity(base):
		return stored
	case all[json.Number](base, hand, stored):
		return m.numbers(numberOf(base), numberOf(hand), numberOf(stored))
	case all[[]any](base, hand, stored):
		return m.lists(as[[]any](base), as[[]any](hand), as[[]any](stored))
	case all[map[string]any](base, hand, stored):
		return m.objects(as[map[string]any](base), as[map[string]any](hand), as[map[string]any](stored))
	case isEmpty(hand) || hand == false:
		m.twice = m.twice || !isEmpty(base)
	case isEmpty(stored):
		return hand
	default:
		m.skipped = m.skipped || identity(hand) != identity(stored)
	}
	return stored
}

func (m *merger) numbers(base, hand, stored []byte) json.Number {
	negated, negative := bytes.CutPrefix(base, []byte("-"))
	if !negative {
		negated = append([]byte("-"), base...)
	}
	total := sum(stored, sum(hand, negated))
	if !isNumber(total) {
		m.skipped = true
		return json.Number(stored)
	}
	spentFromCredit := floatOf(hand) < floatOf(base) && floatOf(hand) >= 0 // otherwise the rules allow the debt
	m.twice = m.twice || spentFromCredit && floatOf(total) < 0
	return json.Number(total)
}

// lists keeps the hand's order, and appends the elements that the stored list has gained.
func (m *merger) lists(base, hand, stored []any) []any {
	gained := make(map[string]int)
	for _, element := range stored {
		gained[identity(element)]++
	}
	for _, element := range base {
		gained[identity(element)]--
	}
	merged := []any{}
	for _, element := range hand {
		if id := identity(element); gained[id] < 0 {
			gained[id]++
		} else {
			merged = append(merged, element)
		}
	}
	for _, element := range stored {
		if id := identity(element); gained[id] > 0 {
			gained[id]--
			merged = append(merged, element)
		}
	}
	for _, n := range gained {
		m.twice = m.twice || n < 0
	}
	return merged
}

func (m *merger) objects(base, hand, stored map[string]any) map[string]any {
	merged := make(map[string]any)
	for _, object := range []map[string]any{base, hand, stored} {
		maps.Copy(merged, object)
	}
	for key := range merged {
		_, inHand := hand[key]
		_, inStored := stored[key]
		merged[key] = m.merge(base[key], hand[key], stored[key])
		if merged[key] == nil && !(inHand && inStored) {
			delete(merged, key)
		}
	}
	return merged
}

// keeps reports whether a value has all items of an earlier one, and a list has them in the same order.
func keeps(before, after any) bool {
	switch {
	case all[json.Number](before, after):
		return floatOf(numberOf(after)) >= floatOf(numberOf(before))
	case all[[]any](before, after):
		missing := as[[]any](before)
		for _, element := range as[[]any](after) {
			if len(missing) > 0 && identity(element) == identity(missing[0]) {
				missing = missing[1:]
			}
		}
		return len(missing) == 0
	case all[map[string]any](before, after):
		for key, value := range as[map[string]any](before) {
			if !keeps(value, as[map[string]any](after)[key]) {
				return false
			}
		}
		return true
	}
	return isEmpty(before) || identity(before) == identity(after)
}

// valueOf decodes JSON and keeps the digits of its numbers. An invalid text counts as null.
func valueOf(text []byte) (value any) {
	in := json.NewDecoder(bytes.NewReader(jsonint.Normalize(text)))
	in.UseNumber()
	if in.Decode(&value) != nil {
		return nil
	}
	return value
}

func valuesOf(inventory []byte) map[string]any { return as[map[string]any](valueOf(inventory)) }

// identity is equal for values that differ only in the order of their keys.
func identity(value any) string {
	text, _ := json.Marshal(value) // cannot fail: it was decoded from JSON
	return string(text)
}

func isEmpty(value any) bool { return value == nil || value == "" }

func numberOf(value any) []byte { return []byte(cmp.Or(as[json.Number](value), "0")) }

// as returns the zero value for a value of another type.
func as[T any](value any) T {
	typed, _ := value.(T)
	return typed
}

func is[T any](value any) bool {
	_, has := value.(T)
	return has
}

// all reports whether some of the values have a type, and the others are null.
func all[T any](values ...any) bool {
	return slices.ContainsFunc(values, is[T]) && !slices.ContainsFunc(values, func(v any) bool { return v != nil && !is[T](v) })
}
