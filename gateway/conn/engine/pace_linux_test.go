package engine

import (
	"context"
	"sync"
	"testing"
)

func TestNewConnectionsWaitForALoopThatIsBehind(t *testing.T) {
	l, err := New(1)
	if err != nil {
		t.Fatal(err)
	}
	l.Pace() // an idle loop delays nothing
	step := make(chan struct{})
	for range 2*batch + 1 {
		ours, theirs := pair(t)
		ours.Close()
		theirs.Read(make([]byte, 1)) // waits until the close has arrived
		take(t, l, theirs, &client{input: func(c Conn) {
			<-step
			c.Close()
		}})
	}
	ctx, stop := context.WithCancel(t.Context())
	var running sync.WaitGroup
	defer running.Wait()
	defer stop()
	running.Go(func() { l.Run(ctx) })
	for range batch + 1 { // into the second batch
		step <- struct{}{}
	}
	for range newPerBatch {
		l.Pace()
	}
	if behind, credits := l.pace.behind.Load(), len(l.pace.credits); behind != 1 || credits != 0 {
		t.Errorf("%d loops are behind, with %d credits left; want the next connection to wait", behind, credits)
	}
	close(step)
	for range 10 * batch { // ends only if the loop no longer counts as behind
		l.Pace()
	}
}
