package shard

import (
	"fmt"
	"testing"

	"teahouse/node/table"
)

func TestQueuesBeyondTheLimitLearnTheirPadding(t *testing.T) {
	const slow = typicalOpen + 1000
	learned := make(responseTimes)
	for queue := range maxQueues + 1 {
		for range minTimes {
			learned.note(fmt.Sprint(queue), table.Answer{MS: slow})
		}
		if got := learned.cover(fmt.Sprint(queue), usual()).OpenMs; got != slow {
			t.Errorf("queue %d pads for %d ms, want %d", queue, got, slow)
		}
	}
}
