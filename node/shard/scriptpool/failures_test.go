package scriptpool

import (
	"slices"
	"testing"
	"time"
)

func TestEachFunctionKeepsItsNewestFailure(t *testing.T) {
	all := []Failure{
		{time.Unix(1, 0), "setup", "expired"}, {time.Unix(2, 0), "move", "replaced"},
		{time.Unix(3, 0), "move", "kept"}, {time.Unix(4, 0), "inventory.change", "kept too"},
	}
	var p Pool
	for _, f := range all {
		p.remember(f)
	}
	if got := p.FailuresSince(time.Unix(2, 0)); !slices.Equal(got, all[2:]) {
		t.Error(got)
	}
}
