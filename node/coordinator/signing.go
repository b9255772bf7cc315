package coordinator

import (
	"runtime"
	"sync"
)

// maxUnsigned limits the logins that wait for their token. Beyond it the leader's loop waits, and its mailbox refuses requests.
const maxUnsigned = 4096

// answerAll answers outcomes until the channel is closed. Logins go to a fixed set of workers, because each needs a signature;
// all other answers keep their order and do not wait for those.
func (c *Coordinator) answerAll(outcomes <-chan outcome) {
	logins := make(chan outcome, maxUnsigned)
	var signers sync.WaitGroup
	defer signers.Wait()
	defer close(logins)
	for range max(1, runtime.GOMAXPROCS(0)/2) {
		signers.Go(func() {
			for login := range logins {
				c.answer(login)
			}
		})
	}
	for o := range outcomes {
		if o.results == nil {
			c.answer(o)
			continue
		}
		for i, r := range o.requests {
			one := outcome{requests: o.requests[i : i+1], results: o.results[i : i+1]}
			if r.command.GetGuest() != nil || r.command.GetResume() != nil {
				logins <- one
			} else {
				c.answer(one)
			}
		}
	}
}
