package buckets_test

import (
	"bufio"
	"encoding/json"
	"fmt"
	"io"
	"net"
	"net/http"
	"strings"
	"testing"

	"teahouse/pkg/cluster/passage"
	"teahouse/pkg/store"
)

const (
	mp4  = "\x00\x00\x00\x14ftypisom\x00\x00\x02\x00avc1"
	webm = "\x1a\x45\xdf\xa3\x87\x42\x82\x84webm"
)

// told is a decoded response to any clip request.
type told struct {
	ID, Title, Type, Code string
	Clips                 []told

	status int
	header http.Header
	body   string
}

// begin sends a request as a gateway would for a player. size is the announced length, of which only body is sent. answer reads the next
// response.
func (w *world) begin(player, verb, path string, size int, body, headers string) (conn *net.TCPConn, answer func() told) {
	w.Helper()
	c, err := net.Dial("tcp", w.addr)
	if err != nil {
		w.Fatal(err)
	}
	w.Cleanup(func() { c.Close() })
	fmt.Fprintf(c, "%s /clips/%s HTTP/1.1\r\nHost: x\r\n%s: %s\r\nContent-Type: text/html\r\nContent-Length: %d\r\n%s\r\n%s", verb, path, passage.Asker, player, size, headers, body)
	from := bufio.NewReader(c)
	return c.(*net.TCPConn), func() told {
		w.Helper()
		resp, err := http.ReadResponse(from, nil)
		if err != nil {
			w.Fatal(err)
		}
		text, err := io.ReadAll(resp.Body)
		got := told{status: resp.StatusCode, header: resp.Header, body: string(text)}
		if err == nil && strings.HasSuffix(resp.Header.Get("Content-Type"), "json") {
			err = json.Unmarshal(text, &got)
		}
		if err != nil {
			w.Fatal(err)
		}
		return got
	}
}

// clips sends a clip request and checks the status of the response.
func (w *world) clips(status int, player, verb, path, body string, headers ...string) told {
	w.Helper()
	_, answer := w.begin(player, verb, path, len(body), body, strings.Join(append(headers, ""), "\r\n"))
	got := answer()
	if got.status != status {
		w.Fatalf("%s %s by %q: %d %.200q, want %d", verb, path, player, got.status, got.body, status)
	}
	return got
}

func (w *world) sweepAfter(seconds int64) {
	w.Helper()
	w.ahead.Add(seconds)
	if err := w.server.Sweep(w.Context()); err != nil {
		w.Fatal(err)
	}
}

func TestClips(t *testing.T) {
	t.Parallel()
	w := newWorld(t, 0)
	film := mp4 + string(data(1, 4<<20))
	one := w.clips(201, "7", "POST", "?title=%E8%83%A1+100%25", film)
	other := w.clips(201, "77", "POST", "?title=a", webm)
	if all := w.clips(200, "7", "GET", "", "").Clips; len(all) != 1 || all[0].ID != one.ID || all[0].Title != "胡 100%" || other.Type != "video/webm" {
		t.Errorf("%+v, and somebody else's %+v", all, other)
	}
	if got := w.clips(206, "8", "GET", one.ID, "", "Range: bytes=4194300-"); got.body != film[4194300:] || got.header.Get("Content-Type") != "video/mp4" {
		t.Errorf("a range over two pieces: %+v", got)
	}
	w.clips(416, "8", "GET", one.ID, "", "Range: bytes=0-1,5-6")
	w.clips(403, "", "GET", one.ID, "")
	w.clips(404, "7", "DELETE", other.ID, "")
	w.clips(204, "7", "DELETE", one.ID, "")
	w.clips(404, "8", "GET", one.ID, "")

	w.clips(200, "8", "GET", other.ID, "")
	w.sweepAfter(7*24*3600 + 1)
	w.clips(404, "8", "GET", other.ID, "")
	w.sweepAfter(601)
	if all, err := w.names.Buckets.Buckets(t.Context()); err != nil || all[0].Used != 0 {
		t.Errorf("after a week: %+v, %v", all, err)
	}
}

func TestClipsRefused(t *testing.T) {
	t.Parallel()
	w := newWorld(t, 0)
	for _, file := range []string{"", "<html>" + mp4, mp4[:12], strings.Replace(mp4, "isom", "heic", 1), strings.Replace(webm, "\x84webm", "\x88matroska", 1)} {
		w.clips(415, "7", "POST", "?title=a", file)
	}
	for _, title := range []string{"", "a%0Ab", "%ff", strings.Repeat("a", 81)} {
		w.clips(400, "7", "POST", "?title="+title, mp4)
	}
	w.clips(411, "7", "POST", "?title=a", "0\r\n\r\n", "Transfer-Encoding: chunked")
	if _, answer := w.begin("7", "POST", "?title=a", 100_000_001, "", ""); answer().Code != "CLIP_TOO_LARGE" {
		t.Error("a clip of any size is taken")
	}

	// An interrupted upload does not count toward the player's limits.
	for range 12 {
		conn, answer := w.begin("7", "POST", "?title=a", 100_000_000, "", "Expect: 100-continue\r\n")
		answer() // 100 Continue: the node has started to read the body
		w.clips(503, "7", "POST", "?title=a", mp4)
		io.WriteString(conn, mp4+strings.Repeat("x", 200))
		conn.CloseWrite()
		if got := answer(); got.status < 400 {
			t.Fatalf("half a clip: %+v", got)
		}
	}
	var last told
	for range 10 {
		last = w.clips(201, "7", "POST", "?title=a", mp4)
	}
	w.clips(204, "7", "DELETE", last.ID, "")
	w.clips(409, "7", "POST", "?title=a", mp4)
	w.sweepAfter(61)
	w.clips(201, "7", "POST", "?title=a", mp4)

	w.bucket(store.ClipsBucket, "teahouse", `,"quota":1`)
	w.clips(507, "8", "POST", "?title=a", mp4)
}
