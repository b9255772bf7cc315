package cluster

import (
	"bufio"
	"io"
	"testing"
	"testing/synctest"
	"time"
)

// A child is waited for as long as it reports a migration, and no longer.
func TestStartWaitsForMigration(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		const lasts = time.Hour
		r := &run{ready: make(chan struct{})}
		stdout, child := io.Pipe()
		defer child.Close()
		go r.readReadiness("node-1", bufio.NewReader(stdout), "")
		go func() {
			for range lasts / (10 * time.Second) {
				io.WriteString(child, `{"migrating":true}`+"\n")
				time.Sleep(10 * time.Second)
			}
		}()
		began := time.Now()
		if err, waited := r.awaitReady(t.Context()), time.Since(began); err == nil || waited < lasts || waited > lasts+2*readyTimeout {
			t.Errorf("after %v: %v", waited, err)
		}
	})
}
