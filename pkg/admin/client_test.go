package admin

import (
	"context"
	"errors"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync/atomic"
	"testing"

	"teahouse/pkg/admin/operator"
	"teahouse/pkg/wire/wirepb"
)

// The server's idle timeout and a request can cross on the network. This server always loses that race.
func TestCommandsAvoidConnectionsThatTheServerMayBeClosing(t *testing.T) {
	type usedKey struct{}
	server := httptest.NewUnstartedServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.Context().Value(usedKey{}).(*atomic.Bool).Swap(true) {
			panic(http.ErrAbortHandler)
		}
		io.WriteString(w, "{}")
	}))
	server.Config.ConnContext = func(ctx context.Context, _ net.Conn) context.Context {
		return context.WithValue(ctx, usedKey{}, new(atomic.Bool))
	}
	server.Start()
	defer server.Close()
	for i := range 3 {
		if err := (Client{Addr: server.URL}).Rebuild(t.Context()); err != nil {
			t.Fatalf("command %d: %v", i+1, err)
		}
	}
}

func TestALostAnswerIsOutcomeUnknown(t *testing.T) {
	for name, answer := range map[string]func(http.ResponseWriter){
		"crash":   func(http.ResponseWriter) { panic(http.ErrAbortHandler) },
		"proxy":   func(w http.ResponseWriter) { w.WriteHeader(http.StatusBadGateway) },
		"cut off": func(w http.ResponseWriter) { w.Header().Set("Content-Length", "2") },
	} {
		server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) { answer(w) }))
		for _, sent := range []bool{true, false} {
			c := Client{Addr: server.URL}
			_, made := operator.Buckets{Ask: c.Objects}.MakeKey(t.Context(), "films", false)
			for _, err := range []error{c.Rebuild(t.Context()), made} {
				if err == nil || strings.HasPrefix(err.Error(), "OUTCOME_UNKNOWN") != sent {
					t.Errorf("%s, sent %t: %v", name, sent, err)
				}
			}
			server.Close()
		}
	}
}

func TestAnotherServerIsNamed(t *testing.T) {
	for name, answer := range map[string]http.HandlerFunc{
		"the game's page":  func(w http.ResponseWriter, _ *http.Request) { io.WriteString(w, "<!doctype html>") },
		"no such route":    http.NotFound,
		"only GET is open": func(w http.ResponseWriter, _ *http.Request) { problem{Status: http.StatusMethodNotAllowed}.write(w) },
	} {
		server := httptest.NewServer(answer)
		c := Client{Addr: server.URL}
		_, members := c.Nodes(t.Context(), nil)
		_, queues := c.Queues(t.Context(), nil, false)
		for _, err := range []error{members, queues, c.Rebuild(t.Context()), c.Bundle(t.Context(), io.Discard)} {
			if err == nil || !strings.Contains(err.Error(), "admin listener") {
				t.Errorf("%s: %v", name, err)
			}
		}
		server.Close()
	}
}

func TestOnlyAnObjectMayBeAPage(t *testing.T) {
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) { io.WriteString(w, "<html></html>") }))
	defer server.Close()
	for path, accepted := range map[string]bool{"/objects/films/index.html": true, "/objects/films?list-type=2": false, "/manage/buckets": false} {
		resp, err := Client{Addr: server.URL}.Objects(httptest.NewRequest(http.MethodGet, path, nil))
		if (err == nil) != accepted {
			t.Errorf("%s: %v", path, err)
		}
		if err == nil {
			resp.Body.Close()
		}
	}
}

func TestTheClustersNotFoundIsKept(t *testing.T) {
	want := operator.Refusal{Code: wirepb.Code_NOT_FOUND, Detail: "no such player"}
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) { answer(w, nil, want) }))
	defer server.Close()
	if _, err := (Client{Addr: server.URL}).Why(t.Context(), 1); err != error(want) {
		t.Errorf("got %v, want %v", err, want)
	}
}

func TestNoLeaderKeepsItsReasons(t *testing.T) {
	for _, sent := range []error{operator.ErrNoLeader, errors.Join(operator.ErrNoLeader, errors.New("node-1: the certificate is revoked"))} {
		answer := httptest.NewRecorder()
		problemOf(sent).write(answer)
		got := Client{}.refusal("503", answer.Body.Bytes())
		if !errors.Is(got, operator.ErrNoLeader) || got.Error() != sent.Error() {
			t.Errorf("sent %q, got %q", sent, got)
		}
	}
}
