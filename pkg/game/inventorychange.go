package game

import (
	"bytes"
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"math"
	"math/big"
	"slices"
	"strconv"
	"unicode/utf8"

	"teahouse/pkg/base/jsonint"
	"teahouse/pkg/base/utf8json"
)

// A player decides much of what a hand's change meets, and often part of what it contains. So each key of a change applies by
// itself, and an addition to a number never fails.

const (
	// MaxInventoryChange limits one hand's change to one inventory, in bytes.
	MaxInventoryChange = 2 * MaxInventory
	// MaxSettledInventory limits an inventory after a hand, in bytes. It has room for the keys that a full inventory gains from a
	// later version of the game, and for the largest change.
	MaxSettledInventory = 2*MaxInventory + MaxInventoryChange
)

// inventoryChange is a hand's change, such as {"set": {"title": "champion"}, "add": {"coins": 10}}.
type inventoryChange struct {
	Set members `json:"set,omitempty"`
	Add members `json:"add,omitempty"`
	Cut bool    `json:"cut,omitempty"` // FitInventoryChange has dropped keys
}

var errLargeChange = fmt.Errorf("the change exceeds %d bytes", MaxInventoryChange)

func parseChange(text []byte) (c inventoryChange, err error) {
	in := json.NewDecoder(bytes.NewReader(jsonint.Normalize(text)))
	in.DisallowUnknownFields()
	if !utf8.Valid(text) || !json.Valid(text) || in.Decode(&c) != nil {
		return c, errors.New(`a change must be an object with the objects "set" and "add", or one of them`)
	}
	return c, nil
}

// FitInventoryChange drops the longest entries of a change that exceeds MaxInventoryChange, and marks it, so that the settlement
// applies the rest and reports the loss. Of a text that is no change, it keeps just enough bytes for that report.
func FitInventoryChange(text []byte) []byte {
	if len(text) <= MaxInventoryChange {
		return text
	}
	c, err := parseChange(text)
	if err != nil {
		return text[:MaxInventoryChange+1]
	}
	room := MaxInventoryChange - len(`{"set":{},"add":{},"cut":true}`)
	for _, part := range []members{c.Add, c.Set} {
		for _, key := range part.bySize() {
			size := len(members{key: part[key]}.text()) - 1 // without the braces, and with a comma
			if size > room {
				c.Cut = true
				delete(part, key)
			} else {
				room -= size
			}
		}
	}
	text, _ = utf8json.Marshal(c) // cannot fail: the values were decoded from JSON
	return text
}

// bySize returns the keys in the order of their entries' lengths.
func (m members) bySize() []string {
	return slices.SortedFunc(maps.Keys(m), func(a, b string) int {
		return cmp.Or(cmp.Compare(len(a)+len(m[a]), len(b)+len(m[b])), cmp.Compare(a, b))
	})
}

// Apply returns an inventory after a hand's change. It sets the values first. If a part of the change does not apply as written,
// the rest still does, and misfit says why without quoting a value. i may be nil.
//
// Tables run Apply on every replica and in replays, so another result for the same input needs a cluster level.
func (i *Inventory) Apply(inventory, change []byte) (changed []byte, misfit error) {
	c, err := parseFitted(change)
	if err != nil {
		return inventory, err
	}
	return i.apply(inventory, c)
}

func parseFitted(change []byte) (inventoryChange, error) {
	if len(change) > MaxInventoryChange {
		return inventoryChange{}, errLargeChange
	}
	return parseChange(change)
}

func (i *Inventory) apply(inventory []byte, c inventoryChange) (changed []byte, misfit error) {
	before := membersOf(inventory)
	if before == nil {
		return inventory, errNoObject
	}
	if c.Cut {
		misfit = errLargeChange
	}
	after, rounded := maps.Clone(before), roundings(inventory)
	for _, key := range c.Set.bySize() {
		err := cmp.Or(checkDepth(fmt.Sprintf("the value of %.64q", key), c.Set[key], maxNesting-1), checkExact(key, before[key], c.Set[key], rounded))
		if err == nil {
			after[key] = c.Set[key]
		}
		misfit = cmp.Or(misfit, err)
	}
	initial := i.initial()
	for _, key := range c.Add.bySize() {
		misfit = cmp.Or(misfit, after.add(key, c.Add[key], initial[key]))
	}
	misfit = cmp.Or(misfit, after.fit(before))
	changed = after.text()
	if len(changed) > 2*MaxSettledInventory { // thousands of numbers have grown
		return inventory, checkLength("the inventory", changed, MaxSettledInventory)
	}
	return changed, misfit
}

// add adds an amount to the value of a key, whose value in the initial inventory is given.
func (m members) add(key string, amount, initial json.RawMessage) (misfit error) {
	held := m[key]
	switch {
	case !isNumber(amount):
		return fmt.Errorf("the amount to add to %.64q is not a number", key)
	case isNumber(held):
	case isNull(held):
		held = []byte("0")
	case isNumber(initial), isNull(initial):
		held, misfit = []byte("0"), fmt.Errorf("the value of %.64q was not a number, and has counted as 0", key)
	default: // the rules' own mistake, which must not cost the player a list of cards
		return fmt.Errorf("the value of %.64q is not a number", key)
	}
	total := sum(held, amount)
	if overflows := !isSafe(total) && isSafe(held); overflows || !isNumber(total) {
		total = strconv.AppendInt(nil, int64(math.Copysign(maxSafe, floatOf(total))), 10)
		misfit = fmt.Errorf("the sum of %.64q has stopped at ±(2^53-1)", key)
	}
	m[key] = total
	return misfit
}

// sum adds two JSON numbers, and integers exactly.
func sum(a, b []byte) []byte {
	x, whole := new(big.Int).SetString(string(a), 10)
	y, wholeToo := new(big.Int).SetString(string(b), 10)
	if whole && wholeToo {
		return x.Add(x, y).Append(nil, 10)
	}
	return strconv.AppendFloat(nil, floatOf(a)+floatOf(b), 'g', -1, 64)
}

// fit gives keys their earlier values back, the longest first, until the inventory is within MaxSettledInventory.
func (m members) fit(before members) (misfit error) {
	for _, key := range slices.Backward(m.bySize()) {
		if !grows(before[key], m[key]) {
			continue
		}
		err := checkLength("the inventory", m.text(), MaxSettledInventory)
		if err == nil {
			break
		}
		misfit = cmp.Or(misfit, fmt.Errorf("there is no room for %.64q: %w", key, err))
		m[key] = before[key]
		if before[key] == nil {
			delete(m, key)
		}
	}
	return misfit
}
