package coordinator

import (
	"testing"

	"teahouse/node/coordinator/state"
	"teahouse/pkg/wire/wiretest"
)

func TestLimitsAreSaid(t *testing.T) {
	wiretest.Bounded(t, "auth.guest", maxName)
	wiretest.Bounded(t, "queue.join", state.MaxQueueName, maxStake)
}
