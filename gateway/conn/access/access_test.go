package access

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"io"
	"log/slog"
	"math/rand/v2"
	"net"
	"net/netip"
	"os"
	"regexp"
	"runtime"
	"slices"
	"strings"
	"syscall"
	"testing"
	"testing/synctest"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/process/logging"
)

func newRecorder(t *testing.T, log logging.Config) *Recorder {
	r, err := NewRecorder("g", log, slog.New(slog.DiscardHandler))
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(r.Close)
	return r
}

func ended(cause Cause, s Session) *Conn {
	c := new(Conn)
	c.Open(netip.MustParseAddrPort("192.0.2.1:5"))
	c.EndSession(cause, s)
	return c
}

func TestManualListsTheReasons(t *testing.T) {
	page, err := os.ReadFile("../../../deploy/docs/en/operating/troubleshooting.md")
	if err != nil {
		t.Fatal(err)
	}
	var listed []string
	for _, row := range regexp.MustCompile("(?m)^\\| `(\\w+)` \\| (?:peer|gateway|either) ").FindAllSubmatch(page, -1) {
		listed = append(listed, string(row[1]))
	}
	slices.Sort(listed)
	if want := slices.Sorted(slices.Values(reasonNames[:])); !slices.Equal(listed, want) {
		t.Errorf("the manual lists %v, want %v", listed, want)
	}
}

func TestCausesOfErrors(t *testing.T) {
	for _, c := range []struct {
		errs []error
		want string
	}{
		{[]error{io.ErrUnexpectedEOF, syscall.ECONNRESET}, "peer closed"},
		{[]error{syscall.EPIPE}, "peer closed"},
		{[]error{&net.OpError{Err: syscall.ECONNRESET}, os.ErrDeadlineExceeded}, "peer reset"},
		{[]error{io.EOF, syscall.ETIMEDOUT}, "gateway not_reading"},
		{[]error{os.ErrDeadlineExceeded, io.EOF}, "gateway not_reading"},
		{[]error{net.ErrClosed}, "gateway internal"},
		{[]error{&net.OpError{Op: "local error", Err: errors.New("tls: bad record MAC")}}, "gateway tls_failed"},
	} {
		var conn Conn
		for _, err := range c.errs {
			conn.End(OfError(err))
		}
		if m := conn.Describe(Session{}); m.ClosedBy+" "+m.Reason != c.want {
			t.Errorf("%v: got %v, want %s", c.errs, m, c.want)
		}
	}
}

func TestNamesStayText(t *testing.T) {
	const name = "a\" reason=full\n\x1b[2J\u2028"
	for _, format := range []string{logging.Text, logging.JSON} {
		var out bytes.Buffer
		r := newRecorder(t, logging.Config{Out: &out, Format: format})
		r.Record(ended(Cause{Reason: Silent}, Session{Player: 7, Name: name}))
		r.Close()
		line := strings.TrimSuffix(out.String(), "\n")
		var parsed struct{ Name string }
		json.Unmarshal(out.Bytes(), &parsed)
		intact := parsed.Name == name || strings.Contains(line, ` name="a\" reason=full\n\x1b[2J\u2028" `)
		if !intact || strings.ContainsAny(line, "\n\x1b\u2028") {
			t.Errorf("%s: %q", format, line)
		}
	}
}

// disk is a writer that blocks until thaw is closed, and then fails like a full disk.
type disk struct{ thaw chan struct{} }

func (d disk) Write([]byte) (int, error) {
	<-d.thaw
	return 0, syscall.ENOSPC
}

func TestFrozenAndFullDisk(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		d := disk{make(chan struct{})}
		r, c := newRecorder(t, logging.Config{Out: d}), ended(Cause{Reason: Drained}, Session{})
		r.Record(c)
		synctest.Wait() // the first line is being written
		for range logBurst + 3 {
			r.Record(c)
		}
		if s := r.Stats(); s.LogLinesLost != 3 || s.Closed["drained"] != logBurst+4 {
			t.Errorf("frozen: %+v", s)
		}
		close(d.thaw)
		synctest.Wait()
		if s := r.Stats(); s.LogLinesLost != logBurst+4 {
			t.Errorf("full: %+v", s)
		}
	})
}

func TestHistoryKeepsTheNewest(t *testing.T) {
	var h history
	var neighbours []uint64
	for player := uint64(1); len(neighbours) < 40; player++ {
		if h.bucket(player) == h.bucket(1) {
			neighbours = append(neighbours, player)
		}
	}
	kept := func() (times []int64) {
		for _, e := range *h.bucket(1) {
			times = append(times, e.closed)
		}
		return times
	}
	random := rand.New(rand.NewPCG(1, 1))
	h.add(entry{Session: Session{Player: neighbours[1]}, closed: -1})
	for _, at := range random.Perm(100) {
		h.add(entry{Session: Session{Player: 1}, closed: int64(at)})
	}
	if got := kept(); !slices.Equal(got, []int64{-1, 95, 96, 97, 98, 99}) {
		t.Errorf("after one player's loop: %v", got)
	}
	for _, i := range random.Perm(40) {
		h.add(entry{Session: Session{Player: neighbours[i]}, closed: int64(100 + i)})
	}
	if got := kept(); len(got) != 32 || got[0] != 108 || !slices.IsSorted(got) {
		t.Errorf("a full bucket: %v", got)
	}
}

func TestHistoryStaysWithinItsBytes(t *testing.T) {
	heap := func() int64 {
		var m runtime.MemStats
		runtime.GC()
		runtime.GC()
		runtime.ReadMemStats(&m)
		return int64(m.HeapAlloc)
	}
	before, r := heap(), newRecorder(t, logging.Config{})
	for player := range uint64(40_000) {
		long := strings.Repeat("é", 100)
		r.Record(ended(Cause{Detail: long}, Session{Player: player + 1, Name: long}))
	}
	used := heap() - before
	if all, _ := r.Export(Stats{}); used >= 9<<20 || len(all) != 32_768 {
		t.Errorf("%d entries take %d bytes", len(all), used)
	}
	recent := r.Recent(40_000)
	if _, err := proto.Marshal(recent); err != nil || len(recent.Connections) != 1 {
		t.Errorf("%v, %v", recent, err)
	}
}

func TestAcrossProcesses(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		old, next := newRecorder(t, logging.Config{}), newRecorder(t, logging.Config{})
		old.Record(ended(Cause{Reason: Reset}, Session{}))
		reported := old.Stats()
		var c Conn
		c.Resume(&linkpb.ClientConnection{Client: "2001:db8::1", Transport: "wss", DurationMs: 500, BytesIn: 1, BytesOut: 2, Calls: 3, Partial: true})
		time.Sleep(time.Second)
		c.EndSession(Cause{"why", Reset, true}, Session{7, "Ada", 4e6, 5e6, 6e6, nil})
		old.Record(&c)
		next.Import(old.Export(reported))
		want := &linkpb.GatewayConnections{Connections: []*linkpb.ClientConnection{{
			Player: 7, Client: "2001:db8::1", Transport: "wss", DurationMs: 1500, BytesIn: 1, BytesOut: 2, Calls: 3, Partial: true,
			ClosedUnixMs: time.Now().UnixMilli(), ClosedBy: "peer", Reason: "reset", Detail: "why", SilentMs: 4, IdleMs: 5, UnansweredMs: 6,
		}}}
		if got := next.Recent(7); !proto.Equal(got, want) || next.Stats().Closed["reset"] != 1 {
			t.Errorf("got %v and %v", got, next.Stats())
		}
	})
}

func TestLostLinesAreWarnedOfOnce(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
		defer cancel()
		var out strings.Builder
		warnOfLosses(ctx, func() uint64 { return 3 }, slog.New(slog.NewTextHandler(&out, nil)))
		if strings.Count(out.String(), "WARN") != 1 || !strings.Contains(out.String(), "lost=3") {
			t.Errorf("logged %q", &out)
		}
	})
}
