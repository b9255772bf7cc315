package login

import (
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"

	"teahouse/pkg/wire/wirepb"
)

// Of a thousand concurrent logins with the same recovery code, exactly one succeeds.
func TestOneWinner(t *testing.T) { synctest.Test(t, testOneWinner) }

func testOneWinner(t *testing.T) {
	const many = 1000
	w := newWorld(t)
	ann := w.enter("auth.register", register("Ann"), 1)
	codes := new(wirepb.CodesReply)
	if code := w.call("account.codes", ann, 1, &wirepb.CodesRequest{Password: secret}, codes); code != wirepb.Code_OK {
		t.Fatal(code)
	}
	var all sync.WaitGroup
	var winners atomic.Int64
	for range many {
		all.Go(func() {
			if w.call("auth.recover", nil, 1, &wirepb.RecoverRequest{Name: "Ann", Code: codes.Codes[0], Password: "another horse"}, nil) == wirepb.Code_OK {
				winners.Add(1)
			}
		})
	}
	all.Wait()
	if won := winners.Load(); won != 1 {
		t.Errorf("one code let %d in", won)
	}
}
