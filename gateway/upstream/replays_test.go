package upstream

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/wire/wirepb"
)

// Identical replay requests share one call to a node, but no player gets an answer that was meant for another.
func TestAllShareAReplay(t *testing.T) {
	one := &wireOf{}
	d := inMemory(t, silent{"node-1": one, "node-2": one})
	now := time.Unix(1000, 0)
	got := map[string]int{}
	ask := func(player uint64, payload string) {
		d.Call(now, &linkpb.Request{Method: wirepb.MethodArchiveEvents, Player: player, Payload: []byte(payload)}, wirepb.Scope_SESSION, func(r *linkpb.Response) {
			got[r.Code.String()+" "+string(r.Payload)]++
		})
		d.Answer()()
	}
	answer := func(n int, r *linkpb.Response) {
		one.done[n](r, nil)
		d.Answer()()
	}
	for range 5 {
		ask(7, "hand")
	}
	if len(one.asked) != 1 || got["NOT_SENT "] != 1 { // only maxParked (3) callers may wait for the shared answer
		t.Fatalf("%d asked, %v", len(one.asked), got)
	}
	answer(0, &linkpb.Response{Payload: []byte("his")})
	for range 996 {
		ask(7, "hand")
	}
	if len(one.asked) != 1 || got["OK his"] != 1000 {
		t.Errorf("1000 viewers: %d asked, %v", len(one.asked), got)
	}
	ask(8, "hand")
	ask(7, "next part")
	if len(one.asked) != 3 {
		t.Fatalf("another player and another part: %d asked, want 3", len(one.asked))
	}
	answer(1, &linkpb.Response{Code: wirepb.Code_NOT_FOUND})
	if ask(8, "hand"); len(one.asked) != 4 || got["NOT_FOUND "] != 1 {
		t.Errorf("a refusal was kept: %d asked, %v", len(one.asked), got)
	}
	// The answer for a share link is shared between players.
	shared := 0
	for player := range uint64(3) {
		d.Call(now, &linkpb.Request{Method: wirepb.MethodArchiveShared, Player: player, Payload: []byte("link")}, wirepb.Scope_SESSION, func(*linkpb.Response) { shared++ })
	}
	if len(one.asked) != 5 {
		t.Fatalf("by a link: %d asked, want 5", len(one.asked))
	}
	if answer(4, &linkpb.Response{}); shared != 3 {
		t.Errorf("%d of 3 were answered", shared)
	}
	now = now.Add(replayFor)
	if ask(7, "hand"); len(one.asked) != 6 {
		t.Errorf("after %v: %d asked, want 6", replayFor, len(one.asked))
	}
}

// The cache stays within its limit, and callers that wait for an evicted entry still get their answer.
func TestReplaysAreBounded(t *testing.T) {
	one := &wireOf{}
	d := inMemory(t, silent{"node-1": one, "node-2": one})
	now := time.Unix(1000, 0)
	answers := 0
	ask := func(payload string) {
		d.Call(now, &linkpb.Request{Method: wirepb.MethodArchiveEvents, Player: 7, Payload: []byte(payload)}, wirepb.Scope_SESSION, func(*linkpb.Response) { answers++ })
		d.Answer()()
	}
	long := []byte(strings.Repeat("x", replayBytes/8))
	for n := range 100 {
		ask(strings.Repeat("a", n))
		one.done[n](&linkpb.Response{Payload: long}, nil)
		d.Answer()()
		if d.replays.bytes > replayBytes+len(long)+1000 || len(d.replays.known) > 9 {
			t.Fatalf("%d bytes in %d answers are kept", d.replays.bytes, len(d.replays.known))
		}
	}
	ask("late")
	ask("late")
	now = now.Add(replayFor)
	ask("another")
	one.done[100](&linkpb.Response{Payload: long}, nil)
	d.Answer()()
	if answers != 102 || d.replays.parked != 0 || len(d.replays.known) != 1 {
		t.Errorf("%d answers, %d wait, %d known", answers, d.replays.parked, len(d.replays.known))
	}
	now = now.Add(replayFor)
	if d.replays.forget(now); d.replays.bytes != 0 || len(d.replays.known)+len(d.replays.order) != 0 {
		t.Errorf("%d bytes are left, %d known", d.replays.bytes, len(d.replays.known))
	}
}

// Refused requests must not grow the cache beyond its limit: an unauthenticated client can send long requests for links that do not exist.
func TestRefusedReplaysAreBounded(t *testing.T) {
	one := &wireOf{}
	d := inMemory(t, silent{"node-1": one, "node-2": one})
	now := time.Unix(1000, 0)
	long := strings.Repeat("x", 64<<10)
	for n := range 1000 {
		d.Call(now, &linkpb.Request{Method: wirepb.MethodArchiveShared, Payload: []byte(fmt.Sprint(n, long))}, wirepb.Scope_SESSION, func(*linkpb.Response) {})
		d.Answer()()
		one.done[n](&linkpb.Response{Code: wirepb.Code_NOT_FOUND}, nil)
		d.Answer()()
	}
	held := 0
	for _, r := range d.replays.order {
		held += len(r.key)
	}
	if held > replayBytes+len(long)+100 || held > d.replays.bytes {
		t.Errorf("%d bytes of refused questions are kept, %d are counted", held, d.replays.bytes)
	}
	if d.replays.forget(now.Add(replayFor)); d.replays.bytes != 0 || len(d.replays.order) != 0 {
		t.Errorf("%d bytes are left", d.replays.bytes)
	}
}
