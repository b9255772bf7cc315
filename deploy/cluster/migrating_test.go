package cluster

import (
	"bufio"
	"io"
	"net/http"
	"os"
	"path/filepath"
	"strings"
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

// supervisorFunc answers a Client without a network, so that fake time can pass.
type supervisorFunc func(*http.Request) (time.Duration, bool)

func (f supervisorFunc) RoundTrip(r *http.Request) (*http.Response, error) {
	var answered <-chan time.Time
	if after, answers := f(r); answers {
		answered = time.After(after)
	}
	select {
	case <-answered:
		return &http.Response{StatusCode: http.StatusOK, Body: io.NopCloser(strings.NewReader("{}"))}, nil
	case <-r.Context().Done():
		return nil, r.Context().Err()
	}
}

// The client waits for a start as long as the supervisor responds, and no longer.
func TestClientWaitsForMigration(t *testing.T) {
	file := filepath.Join(t.TempDir(), "state.json")
	if err := os.WriteFile(file, []byte(`{"control":"127.0.0.1:1"}`), 0o600); err != nil {
		t.Fatal(err)
	}
	for _, responds := range []bool{true, false} {
		synctest.Test(t, func(t *testing.T) {
			c, err := Open(file)
			if err != nil {
				t.Fatal(err)
			}
			c.http.Transport = supervisorFunc(func(r *http.Request) (time.Duration, bool) {
				if r.URL.Path == "/start" {
					return time.Hour, true
				}
				return 0, responds
			})
			if err := c.Start(t.Context(), "node-1"); (err == nil) != responds {
				t.Errorf("the supervisor responds: %v, but the error is %v", responds, err)
			}
		})
	}
}
