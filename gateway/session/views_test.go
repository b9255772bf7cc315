package session

import (
	"bytes"
	"math/rand/v2"
	"slices"
	"testing"

	"google.golang.org/protobuf/proto"

	"teahouse/gateway/conn/websocket"
	"teahouse/pkg/game/budget"
	"teahouse/pkg/game/delta"
	"teahouse/pkg/wire"
	"teahouse/pkg/wire/wirepb"
)

func largeFrames(c *Config) { c.Limits.MaxFrame = budget.Frame }

func largestView(n uint64) *wirepb.TableEvent {
	view := make([]byte, budget.View)
	view[n*100] = 1
	return &wirepb.TableEvent{Body: &wirepb.TableEvent_Game{Game: view}}
}

func (d *testHub) pushView(session, n uint64) []byte {
	p := event(session, 1, table, n)
	p.Payload, _ = proto.Marshal(largestView(n))
	d.hub.Push(p)
	return p.Payload
}

func TestSlowReaderSkipsLargeViews(t *testing.T) {
	d := newTestHub(t, largeFrames).listen()
	c := d.client().login(1, 1)
	id := c.attach(table, 0)
	const sent = 60
	for n := range uint64(sent) {
		d.pushView(id, n+1)
	}
	queued := d.hub.Stats().Pushes
	if queued < viewsBehind || queued == sent || len(d.up.calls) > 0 {
		t.Fatalf("%d views are queued, and %d calls were made", queued, len(d.up.calls))
	}
	for n := range queued {
		if p := c.push(); p.Number != n+1 || p.Coding != nil {
			t.Fatalf("push %d has the number %d and the coding %v", n+1, p.Number, p.Coding)
		}
	}
	for len(d.up.calls) == 0 {
		now := d.hub.cfg.Now()
		d.hub.sweep(now, now)
	}
	var again wirepb.AttachRequest
	if err := proto.Unmarshal(receive(t, d.up.calls).Payload, &again); err != nil || again.LastEvent != queued {
		t.Errorf("reattached after %d, want %d: %v", again.LastEvent, queued, err)
	}
}

func TestViewDeltas(t *testing.T) {
	d := newTestHub(t, largeFrames).listen()
	c := d.client()
	c.send(&wirepb.Envelope{Body: &wirepb.Envelope_Hello{Hello: &wirepb.Hello{Version: 2, ViewDeltas: new(true)}}})
	c.next()
	c.call("auth.guest", 0, &wirepb.GuestRequest{})
	receive(t, d.up.calls).answer(wirepb.Code_OK, &wirepb.LoginReply{Player: 1, Epoch: 1})
	c.reply(wirepb.Code_OK)
	id := c.attach(table, 0)
	base := d.pushView(id, 1)
	if p := c.push(); p.GetCoding() != wirepb.Push_BASE || !bytes.Equal(p.Payload, base) {
		t.Fatalf("the first view has the coding %v", p.GetCoding())
	}
	prompt := event(id, 1, table, 2)
	prompt.Payload, _ = proto.Marshal(&wirepb.TableEvent{Body: &wirepb.TableEvent_Prompt{Prompt: &wirepb.Prompt{Game: make([]byte, budget.Prompt)}}})
	if d.hub.Push(prompt); c.push().Coding != nil {
		t.Fatal("a prompt replaces the base")
	}
	for n := uint64(3); n < 6; n++ {
		want, p := d.pushView(id, n), c.push()
		if base, _ = delta.Patch(base, p.Payload, budget.Frame); !bytes.Equal(base, want) || p.GetCoding() != wirepb.Push_DELTA || len(p.Payload) > 100 {
			t.Fatalf("view %d is wrong, or took %d bytes as %v", n, len(p.Payload), p.GetCoding())
		}
	}
}

func TestSpectatorGetsLargeViewsInPages(t *testing.T) {
	d := watching(t, largeFrames)
	c := d.client().login(9, 4)
	c.call(wirepb.MethodTableWatch, table, &wirepb.WatchRequest{})
	all := seen(1, 0, 4)
	all.Watched.Over = true
	for n, item := range all.Watched.Items[1:] {
		item.Body = &wirepb.WatchedItem_Event{Event: largestView(uint64(n))}
	}
	d.asked(table, 0, 0).answer(wirepb.Code_OK, all)
	page := c.watched(wirepb.Code_OK)
	items := page.Items
	for !page.Over {
		if page = c.notice().GetWatched(); int(page.From) != len(items) {
			t.Fatalf("a page from %d follows %d items", page.From, len(items))
		}
		items = append(items, page.Items...)
	}
	if !slices.EqualFunc(items, all.Watched.Items, func(a, b *wirepb.WatchedItem) bool { return proto.Equal(a, b) }) {
		t.Errorf("the spectator has %d items, or other ones", len(items))
	}
}

func TestDeltasAreUsedWhereTheySaveBytes(t *testing.T) {
	random := rand.NewChaCha8([32]byte{})
	noise := func(n int) []byte {
		b := make([]byte, n)
		random.Read(b)
		return b
	}
	fixed := noise(2 * largeView)
	view := func(first string, same, changed int) func() []byte {
		return func() []byte {
			payload, _ := proto.Marshal(&wirepb.TableEvent{Body: &wirepb.TableEvent_Game{Game: slices.Concat([]byte(first), fixed[:same], noise(changed))}})
			return payload
		}
	}
	for name, c := range map[string]struct {
		payload func() []byte
		want    string // the first letters of the codings
	}{
		"small JSON object":       {view("{", smallView-4, 1), "BDDD"},
		"small JSON array":        {view("[", 300, 9), "BDDD"},
		"tiny JSON":               {view("{", smallView-5, 1), "PPPP"},
		"event of protobuf":       {view("\n", largeView-5, 1), "PPPP"},
		"large event of protobuf": {view("\n", largeView-4, 1), "BDDD"},
		"nothing in common":       {view("{", 0, 300), "BBBP"},
		"next to nothing":         {view("{", 4, 300), "BBBP"},
	} {
		t.Run(name, func(t *testing.T) {
			d := newTestHub(t, largeFrames).listen()
			client := d.client()
			client.send(&wirepb.Envelope{Body: &wirepb.Envelope_Hello{Hello: &wirepb.Hello{Version: 2, ViewDeltas: new(true)}}})
			client.next()
			client.call("auth.guest", 0, &wirepb.GuestRequest{})
			receive(t, d.up.calls).answer(wirepb.Code_OK, &wirepb.LoginReply{Player: 1, Epoch: 1})
			client.reply(wirepb.Code_OK)
			id, got := client.attach(table, 0), ""
			for n := range uint64(len(c.want)) {
				p := event(id, 1, table, n+1)
				p.Payload = c.payload()
				d.hub.Push(p)
				got += client.push().GetCoding().String()[:1]
			}
			if got != c.want {
				t.Errorf("the codings are %s, want %s", got, c.want)
			}
		})
	}
}

func TestEachFramingHasOneStreamOfDeltas(t *testing.T) {
	for framer, own := range map[wire.Framer]bool{wire.Binary{}: true, websocket.New(""): true, websocket.New(websocket.JSON): false} {
		s := &session{framer: framer, caller: new(caller)}
		if got := s.viewsLocked(); got == nil || (got == &s.views) != own {
			t.Errorf("%T has the stream %p, and the session %p", framer, got, &s.views)
		}
	}
}
