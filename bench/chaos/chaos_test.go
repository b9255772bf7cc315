package chaos

import (
	"context"
	"errors"
	"testing"
)

func TestFailureIsNoInterruption(t *testing.T) {
	step := errors.New("no such node")
	if err := failure(context.Canceled, step, nil); !errors.Is(err, step) || errors.Is(err, context.Canceled) {
		t.Errorf("a step has failed: %v", err)
	}
	if err := failure(nil, context.Canceled); !errors.Is(err, context.Canceled) {
		t.Errorf("interrupted: %v", err)
	}
	if err := failure(nil, nil); err != nil {
		t.Errorf("all went well: %v", err)
	}
}
