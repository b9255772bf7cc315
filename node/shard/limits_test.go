package shard

import (
	"testing"

	"teahouse/pkg/game/budget"
	"teahouse/pkg/game/fair"
	"teahouse/pkg/wire/wiretest"
)

func TestLimitsAreSaid(t *testing.T) {
	wiretest.Bounded(t, "table.move", budget.Move, fair.MaxNonce)
}
