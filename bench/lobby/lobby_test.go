package lobby

import (
	"testing"
	"time"
)

func TestUndeliveredMessagesCount(t *testing.T) {
	sent := time.Unix(1000, 0)
	key := uint64(sent.UnixNano())
	d := deliveries{count: make(map[uint64]int)}
	d.add(key, sent.Add(time.Millisecond))
	if m := d.end([]uint64{key}, 2, sent.Add(time.Second)); m.P50 != 1 || m.P99 != 1000 {
		t.Errorf("one of two clients has the message: %v", m)
	}
}
