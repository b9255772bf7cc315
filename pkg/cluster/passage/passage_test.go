package passage_test

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"net/http"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"go.uber.org/goleak"

	"teahouse/pkg/cluster/passage"
	"teahouse/pkg/cluster/peer"
	"teahouse/pkg/cluster/peer/peertest"
	"teahouse/pkg/game"
)

func TestMain(m *testing.M) { goleak.VerifyTestMain(m) }

// town is a set of test nodes that serve one file and accept uploads.
type town struct {
	*passage.Nodes
	mu        sync.Mutex
	addresses map[string]string
	asked     atomic.Int64
	dies      atomic.Int64 // number of upcoming responses that are aborted midway
	tag       atomic.Int64
	taken     []string
}

var file = bytes.Repeat([]byte("0123456789abcdef"), 200_000)

func newTown(t *testing.T, nodes ...string) *town {
	authority, err := peer.NewAuthority(peertest.Cluster)
	if err != nil {
		t.Fatal(err)
	}
	proven := func(role, name string) *peer.Transport {
		b, err := authority.Issue(role, name, time.Hour)
		if err != nil {
			t.Fatal(err)
		}
		creds, err := b.Credentials()
		if err != nil {
			t.Fatal(err)
		}
		tr, err := peer.New(peer.Config{Credentials: creds})
		if err != nil {
			t.Fatal(err)
		}
		return tr
	}
	w := &town{addresses: make(map[string]string)}
	for _, name := range nodes {
		tr := proven(peer.RoleNode, name)
		port := peertest.Port(t, tr, "127.0.0.1:0")
		w.addresses[name] = port.Addr().String()
		server := &http.Server{ConnContext: passage.Context, Handler: http.HandlerFunc(w.serve)}
		ended := make(chan struct{})
		go func() { defer close(ended); server.Serve(passage.Listen(port)) }()
		t.Cleanup(func() { server.Close(); <-ended })
	}
	w.Nodes = passage.New(proven(peer.RoleGateway, "gateway-1"), func() map[string]string { return w.addresses })
	t.Cleanup(w.Close)
	return w
}

// mortal is a reader that fails once it is past the middle of file.
type mortal struct{ io.ReadSeeker }

func (m mortal) Read(p []byte) (int, error) {
	if at, _ := m.Seek(0, io.SeekCurrent); at > int64(len(file)/2) {
		return 0, io.ErrUnexpectedEOF
	}
	return m.ReadSeeker.Read(p)
}

func (w *town) serve(out http.ResponseWriter, r *http.Request) {
	w.asked.Add(1)
	if who := passage.From(r.Context()); who.Role != peer.RoleGateway || who.Name != "gateway-1" {
		http.Error(out, "who is that?", http.StatusForbidden)
		return
	}
	if r.ContentLength < 0 {
		http.Error(out, "no length", http.StatusLengthRequired)
		return
	}
	if r.Method == http.MethodDelete {
		panic(http.ErrAbortHandler)
	}
	if r.Method == http.MethodPut {
		body, err := io.ReadAll(r.Body)
		if err == nil {
			w.mu.Lock()
			w.taken = append(w.taken, string(body))
			w.mu.Unlock()
		}
		return
	}
	var content io.ReadSeeker = bytes.NewReader(file)
	out.Header().Set("ETag", fmt.Sprintf(`"%d"`, w.tag.Load()))
	if w.dies.Add(-1) >= 0 {
		content = mortal{content}
	}
	http.ServeContent(passage.Rest(out, r), r, "", time.Unix(1e9, 0), content)
}

func (w *town) get(t *testing.T, ranges string) ([]byte, error) {
	t.Helper()
	r, err := http.NewRequestWithContext(t.Context(), http.MethodGet, "http://any/file", nil)
	if err != nil {
		t.Fatal(err)
	}
	if ranges != "" {
		r.Header.Set("Range", ranges)
	}
	resp, err := w.RoundTrip(r)
	if err != nil {
		return nil, err
	}
	defer resp.Body.Close()
	return io.ReadAll(resp.Body)
}

// A download resumes on another node if its node dies mid-response.
func TestGoesOn(t *testing.T) {
	w := newTown(t, "node-1", "node-2", "node-3")
	for _, c := range []struct {
		ranges string
		want   []byte
	}{{"", file}, {"bytes=1000000-2999999", file[1000000:3000000]}, {"bytes=0-1999999", file[:2000000]}} {
		w.dies.Store(1)
		before := w.Resumed()
		if got, err := w.get(t, c.ranges); err != nil || !bytes.Equal(got, c.want) || w.Resumed() != before+1 {
			t.Errorf("%s: %d bytes, %v; %d answers were gone on with", c.ranges, len(got), err, w.Resumed()-before)
		}
	}
	w.dies.Store(1) // a multipart response cannot resume, because its boundary differs each time
	if got, err := w.get(t, "bytes=0-99,1000000-2999999"); err == nil {
		t.Errorf("%d bytes of two answers count as one", len(got))
	}
	w.dies.Store(100) // every attempt to resume fails too
	if got, err := w.get(t, ""); err == nil {
		t.Errorf("%d bytes count as all", len(got))
	}
}

// A download does not resume if the file has changed since it began.
func TestAnother(t *testing.T) {
	w := newTown(t, "node-1", "node-2")
	r, err := http.NewRequestWithContext(t.Context(), http.MethodGet, "http://any/file", nil)
	if err != nil {
		t.Fatal(err)
	}
	w.dies.Store(1)
	resp, err := w.RoundTrip(r)
	if err != nil {
		t.Fatal(err)
	}
	defer resp.Body.Close()
	w.tag.Add(1)
	if got, err := io.ReadAll(resp.Body); err == nil {
		t.Errorf("%d bytes of two files count as one", len(got))
	}
}

// A request skips unreachable nodes, even if it has a body, and fails if no node is reachable.
func TestDeadNodes(t *testing.T) {
	w := newTown(t, "node-1")
	w.addresses["node-0"], w.addresses["node-2"] = "127.0.0.1:1", "127.0.0.1:1"
	put := func() error {
		r, err := http.NewRequestWithContext(t.Context(), http.MethodPut, "http://any/file", io.NopCloser(strings.NewReader("tea")))
		if err != nil {
			t.Fatal(err)
		}
		r.ContentLength = 3
		resp, err := w.RoundTrip(r)
		if err == nil {
			resp.Body.Close()
		}
		return err
	}
	for range 10 {
		if err := put(); err != nil {
			t.Fatal(err)
		}
	}
	if got := strings.Join(w.taken, ""); got != strings.Repeat("tea", 10) {
		t.Errorf("nodes were told %q", got)
	}
	delete(w.addresses, "node-1")
	w.Close()
	if err := put(); err == nil || errors.Is(err, game.ErrOutcomeUnknown) {
		t.Errorf("without a node: %v", err)
	}
}

func TestALostAnswerIsOutcomeUnknown(t *testing.T) {
	w := newTown(t, "node-1", "node-2")
	r, err := http.NewRequestWithContext(t.Context(), http.MethodDelete, "http://any/file", nil)
	if err == nil {
		_, err = w.RoundTrip(r)
	}
	if !errors.Is(err, game.ErrOutcomeUnknown) || w.asked.Load() != 1 {
		t.Errorf("after %d requests: %v", w.asked.Load(), err)
	}
}

func TestEmptyBodyKeepsItsLength(t *testing.T) {
	r, err := http.NewRequestWithContext(t.Context(), http.MethodPut, "http://teahouse/empty", http.NoBody)
	if err != nil {
		t.Fatal(err)
	}
	resp, err := newTown(t, "node-1").RoundTrip(r)
	if err != nil {
		t.Fatal(err)
	}
	defer resp.Body.Close()
	if resp.StatusCode != http.StatusOK {
		t.Error(resp.Status)
	}
}
