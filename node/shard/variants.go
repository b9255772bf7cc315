package shard

import (
	"encoding/json"
	"reflect"
)

// variants returns moves that differ from a JSON move only in their numbers.
func variants(move []byte) (all [][]byte) {
	var original any
	if json.Unmarshal(move, &original) != nil {
		return nil
	}
	for _, change := range []struct{ factor, summand float64 }{{0, 0}, {0, 1}, {0, 2}, {1, 1}, {1, -1}} {
		variant := mapNumbers(original, func(n float64) float64 { return n*change.factor + change.summand })
		if encoded, err := json.Marshal(variant); err == nil && !reflect.DeepEqual(variant, original) {
			all = append(all, encoded)
		}
	}
	return all
}

// mapNumbers returns a copy of a decoded JSON value with f applied to each number.
func mapNumbers(value any, f func(float64) float64) any {
	switch v := value.(type) {
	case float64:
		return f(v)
	case []any:
		mapped := make([]any, len(v))
		for i, item := range v {
			mapped[i] = mapNumbers(item, f)
		}
		return mapped
	case map[string]any:
		mapped := make(map[string]any, len(v))
		for key, member := range v {
			mapped[key] = mapNumbers(member, f)
		}
		return mapped
	}
	return value
}

// losesNumber reports whether other has something else in a place where a JSON move has a number. If a game takes either but fails
// on the mixture, it compares or computes there, so the number is what it expects.
func losesNumber(move, other []byte) bool {
	var a, b any
	return json.Unmarshal(move, &a) == nil && json.Unmarshal(other, &b) == nil && replacesNumber(a, b)
}

func replacesNumber(value, other any) (replaces bool) {
	switch v := value.(type) {
	case float64:
		_, isNumber := other.(float64)
		return !isNumber
	case []any:
		items, _ := other.([]any)
		for i := range min(len(v), len(items)) {
			replaces = replaces || replacesNumber(v[i], items[i])
		}
	case map[string]any:
		members, _ := other.(map[string]any)
		for key, member := range members {
			replaces = replaces || replacesNumber(v[key], member)
		}
	}
	return replaces
}
