package host

import (
	"context"
	"errors"
	"testing"

	"teahouse/pkg/gormstore"
)

func TestCarryoverIsSavedAgainAfterALoss(t *testing.T) {
	down := errors.New("down")
	var written bool
	var failure error
	saver := carryoverSaver{write: func(context.Context, gormstore.Carryover) error {
		written = true
		return failure
	}}
	for _, step := range []struct {
		name    string
		level   uint32
		behind  string
		failure error
		writes  bool
	}{
		{"a new leader", 12, "", nil, true},
		{"no change", 12, "", nil, false},
		{"a change during an outage", 13, "", down, true},
		{"the retry", 13, "", nil, true},
		{"the database has lost writes", 13, "lost", nil, true},
		{"it stays behind", 13, "lost", nil, false},
		{"the newer database is back", 13, "", nil, true},
	} {
		written, failure = false, step.failure
		err := saver.save(t.Context(), gormstore.Carryover{Level: step.level}, step.behind)
		if written != step.writes || !errors.Is(err, step.failure) {
			t.Errorf("%s: written %t, %v", step.name, written, err)
		}
	}
}
