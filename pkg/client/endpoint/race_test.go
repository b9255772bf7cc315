package endpoint

import (
	"context"
	"errors"
	"net"
	"testing"
	"testing/synctest"
	"time"
)

// Dial uses the first of a name's IP addresses that answers, so an unresponsive one does not block it.
func TestSilentAddress(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		begun := time.Now()
		d := &Dialer{tcp: func(ctx context.Context, addr string) (net.Conn, error) {
			if addr == "192.0.2.1:7700" { // this address never answers
				<-ctx.Done()
				return nil, ctx.Err()
			}
			ours, _ := net.Pipe()
			return ours, nil
		}}
		conn, err := d.race(t.Context(), []string{"192.0.2.1", "192.0.2.2"}, "7700")
		if err != nil || time.Since(begun) != headStart {
			t.Errorf("%v after %v", err, time.Since(begun))
		} else {
			conn.Close()
		}
		d.tcp = func(context.Context, string) (net.Conn, error) { return nil, errors.New("refused") }
		begun = time.Now()
		if _, err := d.race(t.Context(), []string{"192.0.2.1", "192.0.2.2"}, "7700"); err == nil || time.Since(begun) > 0 {
			t.Errorf("two that refuse: %v after %v", err, time.Since(begun))
		}
		synctest.Wait()
	})
}
