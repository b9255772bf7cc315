package httpapi

import (
	"bufio"
	"fmt"
	"io"
	"net"
	"net/http"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"teahouse/gateway/session"
	"teahouse/pkg/cluster/token"
)

// piped returns a connection to a server that has no nodes. Call it under fake time.
func piped(t *testing.T, from *visit) net.Conn {
	n := &nodes{}
	s, err := New(Config{Upstream: n, Logins: n, Verifier: &token.Verifier{}, Socket: func(net.Conn, Visitor, session.Via) {}})
	if err != nil {
		t.Fatal(err)
	}
	ours, theirs := net.Pipe()
	go s.Run(t.Context())
	go s.Serve(theirs, from)
	t.Cleanup(func() {
		ours.Close()
		time.Sleep(2 * grace)
		from.mu.Lock()
		defer from.mu.Unlock()
		if from.held != 0 {
			t.Errorf("%d bytes are still reserved", from.held)
		}
	})
	return ours
}

// throttled reads 32 kbit/s.
type throttled struct{ io.Reader }

func (r throttled) Read(p []byte) (int, error) {
	n, err := r.Reader.Read(p[:min(len(p), 1400)])
	time.Sleep(time.Duration(n) * time.Second / 4000)
	return n, err
}

func TestSlowDownload(t *testing.T) {
	for _, hasMemory := range []bool{true, false} {
		synctest.Test(t, func(t *testing.T) {
			from := &visit{asked: -1, room: true}
			conn := piped(t, from)
			synctest.Wait()
			from.mu.Lock()
			from.room = hasMemory
			from.mu.Unlock()
			io.WriteString(conn, "GET /api/v1/openapi.json HTTP/1.1\r\nHost: a\r\n\r\n")
			r, err := http.ReadResponse(bufio.NewReader(throttled{conn}), nil)
			if err != nil {
				t.Fatal(err)
			}
			n, err := io.Copy(io.Discard, r.Body)
			if arrived := err == nil && int(n) == len(description); arrived != hasMemory {
				t.Errorf("with memory %v: %d of %d bytes, %v", hasMemory, n, len(description), err)
			}
		})
	}
}

func TestSlowUpload(t *testing.T) {
	for name, c := range map[string]struct {
		perSecond, size int // bytes
		want            string
		within          time.Duration
	}{
		"32 kbit/s":     {4000, maxIDToken, "unknown field", 5 * time.Second},
		"a trickle":     {100, maxIDToken, "ended early", 6 * time.Second},
		"a sudden stop": {100_000, maxIDToken / 2, "ended early", 6 * time.Second},
	} {
		synctest.Test(t, func(t *testing.T) {
			conn := piped(t, &visit{logins: -1, asked: -1, room: true})
			body := []byte(`{"` + strings.Repeat("x", maxIDToken-6) + `":1}`)
			fmt.Fprintf(conn, "POST /api/v1/auth/oidc HTTP/1.1\r\nHost: a\r\nContent-Type: application/json\r\nContent-Length: %d\r\n\r\n", len(body))
			began := time.Now()
			go func() {
				time.Sleep(2 * time.Second) // with this delay the upload takes longer than patience
				for packet := range slices.Chunk(body[:min(len(body), c.size)], c.perSecond/10) {
					time.Sleep(100 * time.Millisecond)
					if _, err := conn.Write(packet); err != nil {
						return
					}
				}
			}()
			r, err := http.ReadResponse(bufio.NewReader(conn), nil)
			if err != nil {
				t.Fatal(err)
			}
			got, _ := io.ReadAll(r.Body)
			if took := time.Since(began) - 2*time.Second; !strings.Contains(string(got), c.want) || took > c.within {
				t.Errorf("%s: %.200s after %v", name, got, took)
			}
		})
	}
}
