package httpapi

import (
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"strings"
	"sync"
	"testing"
	"testing/iotest"
	"time"
)

// store is a fake for Config.Objects that records the forwarded requests.
type store struct {
	mu     sync.Mutex
	asked  []*http.Request
	status int
	body   io.Reader
	length int64
	fails  error
}

func (s *store) RoundTrip(r *http.Request) (*http.Response, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.asked = append(s.asked, r)
	if s.fails != nil {
		return nil, s.fails
	}
	return &http.Response{StatusCode: s.status, Header: http.Header{"Content-Type": {"text/html"}}, Body: io.NopCloser(s.body), ContentLength: s.length, Request: r}, nil
}

const (
	authorization = "AWS4-HMAC-SHA256 Credential=KEY/20260101/us-east-1/s3/aws4_request, SignedHeaders=host, Signature=00"
	evil          = "<script>alert(1)</script>"
)

// Signed S3 requests are forwarded at any path, without the session cookie.
func TestObjects(t *testing.T) {
	s := &store{status: 200}
	w := newWorld(t, func(cfg *Config) { cfg.Objects = s })
	ask := func(path string, headers ...string) said {
		t.Helper()
		s.body, s.length, s.asked = strings.NewReader(evil), int64(len(evil)), nil
		return w.ask("GET", path, "", headers...)
	}
	for _, path := range []string{"/objects/clips/a%2Fb/../c?list-type=2&prefix=%2B", "/clips/a", "/api/v1/x"} {
		got := ask(path, "Authorization", authorization, "Cookie", w.login(), "X-Teahouse-Skip", "5", "X-Teahouse-Asker", "root", "Connection", "Upgrade", "Upgrade", "websocket")
		if got.status != 200 || got.body != evil || len(s.asked) != 1 {
			t.Fatalf("%s: %d %q, %d requests", path, got.status, got.body, len(s.asked))
		}
		if policy := got.header.Get("Content-Security-Policy"); !strings.Contains(policy, "sandbox") || got.header.Get("X-Content-Type-Options") != "nosniff" {
			t.Errorf("%s could be a page of this server: %q", path, policy)
		}
		r := s.asked[0]
		if r.URL.RequestURI() != path || r.Host != w.addr || r.Header.Get("Authorization") != authorization {
			t.Errorf("%s is passed on as %s of %s", path, r.URL.RequestURI(), r.Host)
		}
		for _, name := range []string{"Cookie", "X-Teahouse-Skip", "X-Teahouse-Asker", "Upgrade", "Connection"} {
			if r.Header.Get(name) != "" {
				t.Errorf("%s: nodes are told %s", path, name)
			}
		}
	}
	if got := ask("/objects/clips/a?X-Amz-Signature=00"); got.status != 200 {
		t.Errorf("a signed URL: %d", got.status)
	}
	// The memory is released shortly after the client has its response, so poll for it.
	held := func() (n int) {
		w.visit.set(func(v *visit) { n = v.held })
		return n
	}
	for deadline := time.Now().Add(time.Minute); held() != 0; time.Sleep(time.Millisecond) {
		if time.Now().After(deadline) {
			t.Fatalf("%d bytes are still counted", held())
		}
	}
	w.visit.set(func(v *visit) { v.asked = 1 })
	for range 3 { // validly signed requests are refunded, so a budget of one is enough
		if got := ask("/objects/clips/a", "Authorization", authorization); got.status != 200 {
			t.Errorf("a good request: %d", got.status)
		}
	}
	s.status = 403
	if first, then := ask("/objects/clips/a", "Authorization", authorization), ask("/objects/clips/a", "Authorization", authorization); first.status != 403 || then.status != 429 {
		t.Errorf("a stranger: %d, then %d", first.status, then.status)
	}
}

func TestObjectsRefused(t *testing.T) {
	s := &store{status: 200, body: strings.NewReader("")}
	w := newWorld(t, func(cfg *Config) { cfg.Objects = s })
	for what, c := range map[string]struct {
		head string
		want int
	}{
		"unsigned":           {"GET /objects/clips/a HTTP/1.1\r\n", 403},
		"by a login":         {"GET /objects/clips/a HTTP/1.1\r\nAuthorization: Bearer v4.public.x\r\n", 403},
		"without an end":     {"PUT /objects/clips/a HTTP/1.1\r\nAuthorization: " + authorization + "\r\nTransfer-Encoding: chunked\r\n", 411},
		"with two ends":      {"PUT /objects/clips/a HTTP/1.1\r\nAuthorization: " + authorization + "\r\nContent-Length: 3\r\nTransfer-Encoding: chunked\r\n", 411},
		"a very long header": {"PUT /objects/clips/a HTTP/1.1\r\nAuthorization: " + authorization + strings.Repeat("a", 2*maxHeader) + "\r\n", 431},
	} {
		if got := w.raw("GET", c.head+"Host: x\r\nConnection: close\r\n\r\n"); got.status != c.want || len(s.asked) != 0 {
			t.Errorf("%s: %d %s, want %d; %d requests are passed on", what, got.status, got.body, c.want, len(s.asked))
		}
	}
	w.visit.set(func(v *visit) { v.room = false })
	if got := w.ask("GET", "/readyz", ""); got.status != 503 {
		t.Errorf("without room: %d", got.status)
	}
	w.visit.set(func(v *visit) { v.room = true })
	s.fails = errors.New("the node is dead")
	if got := w.ask("GET", "/objects/clips/a", "", "Authorization", authorization); got.status != 503 || !strings.Contains(got.body, "<Code>ServiceUnavailable</Code>") {
		t.Errorf("without nodes: %d %s", got.status, got.body)
	}

	// A truncated object must not look like a complete response.
	s.fails, s.body, s.length = nil, io.MultiReader(strings.NewReader("half"), iotest.ErrReader(io.ErrUnexpectedEOF)), 8
	req, err := http.NewRequest("GET", "http://"+w.addr+"/objects/clips/a", nil)
	if err != nil {
		t.Fatal(err)
	}
	req.Header.Set("Authorization", authorization)
	resp, err := http.DefaultTransport.RoundTrip(req)
	if err != nil { // also correct: the response was aborted before its header was sent
		return
	}
	defer resp.Body.Close()
	if got, err := io.ReadAll(resp.Body); err == nil {
		t.Errorf("%q counts as 8 bytes", got)
	}
}

type roundTripper func(*http.Request) (*http.Response, error)

func (f roundTripper) RoundTrip(r *http.Request) (*http.Response, error) { return f(r) }

func TestS3Headers(t *testing.T) {
	const origin = "https://app.example.org"
	w := newWorld(t, func(cfg *Config) {
		cfg.Origins = []string{origin}
		cfg.Objects = roundTripper(func(r *http.Request) (*http.Response, error) {
			return &http.Response{StatusCode: 200, Body: http.NoBody, Request: r, Header: http.Header{
				"X-Amz-Meta-User-Id": {"7"}, "Access-Control-Allow-Origin": {origin}, "Cross-Origin-Resource-Policy": {"cross-origin"},
			}}, nil
		})
	})
	for _, got := range []said{w.ask("GET", "/one/a?AWSAccessKeyId=K&Expires=1&Signature=x", ""), w.ask("GET", "/", "", "Authorization", "AWS K:x")} {
		if got.status != 400 || !strings.Contains(got.body, "<Code>InvalidRequest</Code>") || !strings.Contains(got.body, "SigV4") {
			t.Errorf("Signature Version 2: %d %s", got.status, got.body)
		}
	}
	for _, path := range []string{"/objects/one/a", "/one/a?X-Amz-Signature=00"} {
		got := w.ask("OPTIONS", path, "", "Origin", origin, "Access-Control-Request-Method", "PUT")
		if got.status != 200 || strings.Join(got.header.Values("Access-Control-Allow-Origin"), ",") != origin || strings.Join(got.header.Values("Cross-Origin-Resource-Policy"), ",") != "cross-origin" {
			t.Errorf("preflight of %s: %d %v", path, got.status, got.header)
		}
	}
	// net/http's client would capitalize the name again, so read the response as it is sent.
	conn, err := net.Dial("tcp", w.addr)
	if err != nil {
		t.Fatal(err)
	}
	defer conn.Close()
	fmt.Fprintf(conn, "HEAD /one/a HTTP/1.1\r\nHost: x\r\nConnection: close\r\nAuthorization: %s\r\n\r\n", authorization)
	if head, err := io.ReadAll(conn); !strings.Contains(string(head), "\r\nx-amz-meta-user-id: 7\r\n") {
		t.Errorf("%q, %v", head, err)
	}
}

func TestEmptyUploadGetsContinue(t *testing.T) {
	conn, err := net.Dial("tcp", newWorld(t, nil).addr)
	if err != nil {
		t.Fatal(err)
	}
	defer conn.Close()
	io.WriteString(conn, "PUT /objects/b/k HTTP/1.1\r\nHost: x\r\nExpect: 100-continue\r\nContent-Length: 0\r\nConnection: close\r\n\r\n")
	got, _ := io.ReadAll(conn)
	if !strings.HasPrefix(string(got), "HTTP/1.1 100 Continue\r\n") || !strings.Contains(string(got), "<Error>") {
		t.Errorf("the client received %q", got)
	}
}
