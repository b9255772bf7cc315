package gormstore_test

import (
	"testing"

	"teahouse/pkg/store"
)

func TestLoadTestsChangeNoInventory(t *testing.T) {
	s := inventories{t, open(t, sqliteDSN(t))}
	must(t, s.Schema.Migrate(t.Context()))
	s.seat(1, 2, 3, 4)
	for i, c := range []struct{ queue, want string }{{store.LoadTestQueue, noCoins}, {"standard", `{"coins":1}`}} {
		r := changing(uint64(i+1), 1, `{"add":{"coins":1}}`)
		r.Queue = c.queue
		must(t, s.Results.Settle(t.Context(), r))
		s.want(1, c.want)
	}
}
