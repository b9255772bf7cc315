package login

import (
	"errors"
	"slices"
	"testing"

	"teahouse/pkg/game"
)

// An account keeps its name until that is recorded as withdrawn, so a repetition after a failure still knows it.
func TestAssignNameCanBeRepeated(t *testing.T) {
	w := newWorld(t)
	player := game.PlayerID(w.enter("auth.register", register("Rude"), 1).Player)
	for _, failure := range []error{errors.New("planned"), nil} {
		name, err := w.s.AssignName(t.Context(), player, func(_ string, oldKeys []string) error {
			if !slices.Contains(oldKeys, keyOf("Rude")) {
				t.Errorf("the withdrawn keys are %q", oldKeys)
			}
			return failure
		})
		if got := w.db.all[player]; err != failure || (got.Name == name && got.Key == keyOf(name)) != (failure == nil) {
			t.Errorf("%q, %v, and the account is %q", name, err, got.Name)
		}
	}
}
