package swarm

import (
	"sync"
	"sync/atomic"
	"testing"
)

func TestParkingLosesNoWakeUp(t *testing.T) {
	const senders, each = 4, 2000
	var p parking
	var pending atomic.Int64
	handled, done := int64(0), make(chan struct{}) // handled has no lock, so the race detector reports concurrent calls of resume
	p.resume = func() {
		for {
			handled += pending.Swap(0)
			if handled == senders*each {
				close(done)
				return
			}
			if p.park() {
				return
			}
		}
	}
	p.resume()
	var all sync.WaitGroup
	for range senders {
		all.Go(func() {
			for range each {
				pending.Add(1)
				p.wake()
			}
		})
	}
	all.Wait()
	<-done
}
