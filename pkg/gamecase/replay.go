package gamecase

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"runtime/debug"
	"slices"
	"strings"

	"teahouse/pkg/base/utf8json"
	"teahouse/pkg/game"
	"teahouse/pkg/game/ending"
)

// Replay plays the case with the current rules of g. The error names the step that fails or is rejected, or the first
// difference from the expected state or result.
func (c *Case) Replay(g game.Game) (err error) {
	at := "the setup"
	defer func() {
		if value := recover(); value != nil {
			err = fmt.Errorf("%s: panic: %v\n%s", at, value, debug.Stack())
		}
	}()
	round, err := c.Round(g)
	if err != nil {
		return err
	}
	h, err := round.Deal(g)
	if err != nil {
		return fmt.Errorf("%s: %w", at, err)
	}
	for i, s := range c.Steps {
		at = fmt.Sprintf("step %d, %v", i+1, s)
		if _, err := round.Apply(h, s); err != nil {
			return fmt.Errorf("%s: %w", at, err)
		}
	}
	if err := compareStates(State(h), c.State); err != nil {
		return err
	}
	at = "the end of the hand"
	if !round.Ended(h) {
		return c.expectNoOutcome()
	}
	o, err := round.End(h)
	if err != nil {
		return fmt.Errorf("%s: %w", at, err)
	}
	return c.compareOutcome(o)
}

func (c *Case) expectNoOutcome() error {
	if c.Scores != nil || c.Carry != nil || c.RoundOver != nil || c.Places != nil {
		return errors.New("the hand is not over, and the case expects scores, carry, round_over or places")
	}
	return nil
}

func (c *Case) compareOutcome(o ending.Outcome) error {
	switch {
	case c.Scores != nil && !slices.Equal(o.Scores, c.Scores):
		return fmt.Errorf("the scores are %v, and the case expects %v", o.Scores, c.Scores)
	case c.RoundOver != nil && o.Result.EndsRound != *c.RoundOver:
		return fmt.Errorf("round_over is %t, and the case expects %t", o.Result.EndsRound, *c.RoundOver)
	case c.Places != nil && !slices.Equal(o.Places, c.Places):
		return fmt.Errorf("the places are %v, and the case expects %v", o.Places, c.Places)
	case c.Carry != nil:
		return compare("carry", decode(o.Carried), decode(c.Carry))
	}
	return nil
}

// compareStates ignores the top-level keys that expected omits.
func compareStates(actual, expected json.RawMessage) error {
	if expected == nil {
		return nil
	}
	got, want := decode(actual), decode(expected)
	all, _ := got.(map[string]any)
	if named, is := want.(map[string]any); is {
		maps.DeleteFunc(all, func(key string, _ any) bool {
			_, compared := named[key]
			return !compared
		})
	}
	return compare("state", got, want)
}

func decode(text json.RawMessage) (value any) {
	in := json.NewDecoder(bytes.NewReader(text))
	in.UseNumber()
	_ = in.Decode(&value) // text is valid JSON, or empty, which gives nil
	return value
}

// absent stands for the value of a key that an object lacks.
type absent struct{}

// compare reports the first difference between two decoded values.
func compare(path string, got, want any) error {
	switch want := want.(type) {
	case map[string]any:
		if got, is := got.(map[string]any); is {
			return compareObjects(path, got, want)
		}
	case []any:
		if got, is := got.([]any); is && len(got) == len(want) {
			for i := range want {
				if err := compare(fmt.Sprintf("%s[%d]", path, i), got[i], want[i]); err != nil {
					return err
				}
			}
			return nil
		}
	case json.Number:
		if got, is := got.(json.Number); is && sameNumber(got, want) {
			return nil
		}
	default:
		if got == want {
			return nil
		}
	}
	return fmt.Errorf("%s is %s, and the case expects %s", path, show(got), show(want))
}

func compareObjects(path string, got, want map[string]any) error {
	member := func(object map[string]any, key string) any {
		if value, has := object[key]; has {
			return value
		}
		return absent{}
	}
	keys := slices.AppendSeq(slices.Collect(maps.Keys(got)), maps.Keys(want))
	slices.Sort(keys)
	for _, key := range slices.Compact(keys) {
		if err := compare(path+"."+key, member(got, key), member(want, key)); err != nil {
			return err
		}
	}
	return nil
}

// sameNumber treats 1.0 and 1 as equal, and compares integers exactly.
func sameNumber(a, b json.Number) bool {
	if a == b || !strings.ContainsAny(string(a+b), ".eE") {
		return a == b
	}
	x, errA := a.Float64()
	y, errB := b.Float64()
	return errA == nil && errB == nil && x == y
}

func show(value any) string {
	if _, is := value.(absent); is {
		return "absent"
	}
	text, _ := utf8json.Marshal(value) // cannot fail: it was decoded from JSON
	return fmt.Sprintf("%.300s", text)
}
