package game

import (
	"bytes"
	"fmt"
	"slices"
)

// AfterRequest returns what is stored when the game's change function answers a player's request with a result, or says why that
// is refused. inventory is what the function was given. The error quotes no value.
func (i *Inventory) AfterRequest(inventory, request, result []byte) ([]byte, error) {
	before, after := membersOf(inventory), membersOf(result)
	if after == nil {
		return nil, errNoObject
	}
	for key, value := range i.initial() {
		switch { // a missing key would get its initial value, and bring back what the player has sold
		case after[key] != nil:
		case isNumber(value):
			after[key] = []byte("0")
		default:
			after[key] = []byte("null")
		}
	}
	rounded := append(roundings(inventory), roundings(request)...)
	for _, key := range after.bySize() {
		if err := checkExact(key, before[key], after[key], rounded); err != nil {
			return nil, err
		}
	}
	return i.replace(before, after)
}

// AfterWrite is like AfterRequest, for a backend that replaces an inventory with a text.
func (i *Inventory) AfterWrite(inventory, text []byte) ([]byte, error) {
	before, after := membersOf(inventory), membersOf(i.Complete(text))
	if after == nil {
		return nil, errNoObject
	}
	for _, key := range after.bySize() {
		kept := numbersIn(before[key])
		if slices.ContainsFunc(numbersIn(after[key]), func(n string) bool { return !isSafe([]byte(n)) && !slices.Contains(kept, n) }) {
			return nil, fmt.Errorf("%.64q has a number beyond ±(2^53-1), which JavaScript would round; write it as a string", key)
		}
	}
	return i.replace(before, after)
}

// replace encodes a new inventory, unless it would be in the way of a hand's change.
func (i *Inventory) replace(before, after members) ([]byte, error) {
	text, initial := after.text(), i.initial()
	for _, key := range after.bySize() {
		if isNumber(initial[key]) && !isNumber(after[key]) && !bytes.Equal(before[key], after[key]) {
			return nil, fmt.Errorf("%.64q must be a number, as in the initial inventory", key)
		}
		// Hands may have filled the inventory beyond the limit. Its owner can still trade, but takes none of their room.
		undeclared := initial[key] == nil && len(after[key]) > len(before[key])
		if undeclared || grows(before[key], after[key]) {
			if err := checkLength("the inventory", text, MaxInventory); err != nil {
				return nil, err
			}
		}
	}
	if err := checkDepth("the inventory", text, maxNesting); err != nil {
		return nil, err
	}
	return text, nil
}
