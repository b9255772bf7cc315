package archive_test

import (
	"bytes"
	"crypto/sha256"
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/node/services/archive"
	"teahouse/node/table"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/game/budget"
	"teahouse/pkg/game/delta"
	"teahouse/pkg/gomoku"
	"teahouse/pkg/wire/wirepb"
)

// padded is gomoku with the largest events, which differ by seat, and with slow moves.
type padded struct{ game.Game }

type paddedHand struct{ game.Hand }

func (g padded) Traits() game.Traits { return game.TraitsOf(g.Game) }

func (g padded) Deal(s game.Setup) (game.Hand, error) {
	h, err := g.Game.Deal(s)
	return paddedHand{h}, err
}

func pad(events []game.Event) []game.Event {
	for _, e := range events {
		for seat, payload := range e.Seats {
			e.Seats[seat] = fmt.Append(make([]byte, 0, budget.View), seat, payload)[:budget.View]
		}
	}
	return events
}

func (h paddedHand) Opening() []game.Event { return pad(h.Hand.Opening()) }

func (h paddedHand) Move(seat int, move []byte) (game.Step, error) {
	time.Sleep(200 * time.Millisecond)
	step, err := h.Hand.Move(seat, move)
	pad(step.Events)
	return step, err
}

func (h paddedHand) Result() (game.Result, bool) {
	r, over := h.Hand.Result()
	r.Summary = make([]byte, budget.View)
	return r, over
}

// inAFrame calls a method, whose reply must fit a client's frame.
func inAFrame(t *testing.T, method func(string, *linkpb.Request, func(*linkpb.Response)), player uint64, want, reply proto.Message) (code game.Code) {
	payload, _ := proto.Marshal(want)
	method("gateway", &linkpb.Request{Player: player, Payload: payload}, func(r *linkpb.Response) {
		if code = r.Code; len(r.Payload) > budget.Frame-100 || proto.Unmarshal(r.Payload, reply) != nil {
			t.Fatalf("%v: a reply of %d bytes", want, len(r.Payload))
		}
	})
	return code
}

// The hand takes longer to replay than a call may, and its events exceed the window.
func TestEventsOfALargeHand(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		store, g := &shelf{record: played(t, 36)}, padded{gomoku.New()}
		s, err := archive.New(archive.Config{Cluster: "c", Results: store, Links: &links{}, Games: map[string]game.Game{gomoku.Name: g}, Pool: pool{}})
		if err != nil {
			t.Fatal(err)
		}
		whole, err := table.Retell(store.record, func(string) (game.Game, bool) { return g, true })
		if err != nil {
			t.Fatal(err)
		}
		var want []*wirepb.SeatsTold
		for _, e := range whole.Events {
			want = append(want, e.Told...)
		}
		for _, coding := range []uint32{0, 0, 1} {
			deltas := coding == 1
			var last [2][]byte
			left, busy, size := want, 0, 0
			for from, total := uint32(0), uint32(1); from < total; {
				var page wirepb.EventsReply
				code := inAFrame(t, s.Events, 7, &wirepb.EventsRequest{Table: 5, Hand: 1, From: from, Deltas: &coding}, &page)
				if code == wirepb.Code_BUSY && busy < 6 {
					busy++
					continue
				} else if len(page.Events) == 0 {
					t.Fatalf("no events from %d: %v", from, code)
				}
				from, total, size = from+uint32(len(page.Events)), page.Total, size+proto.Size(&page)
				for _, e := range page.Events {
					for _, told := range e.Told {
						if deltas {
							told.Game, _ = delta.Patch(last[told.Seats[0]], told.Delta, budget.View)
						}
						if !bytes.Equal(told.Game, left[0].Game) || !slices.Equal(told.Seats, left[0].Seats) {
							t.Fatalf("deltas %t: an event before %d differs", deltas, from)
						}
						last[told.Seats[0]], left = told.Game, left[1:]
					}
				}
			}
			if len(left) > 0 || deltas && (size > 2*budget.View || busy == 0) {
				t.Errorf("deltas %t: %d events are missing after %d bytes and %d retries", deltas, len(left), size, busy)
			}
		}
		if store.reads != 2 {
			t.Errorf("the record was read %d times", store.reads)
		}
	})
}

func TestLargestRecordIsDownloadedInParts(t *testing.T) {
	largest := &wirepb.HandArchive{Version: 2, Seed: make([]byte, budget.Record-7)} // the rest is the version, a tag and a length
	rand.NewChaCha8([32]byte{}).Read(largest.Seed)
	store := new(shelf)
	store.record, _ = proto.Marshal(largest)
	s, err := archive.New(archive.Config{Cluster: "c", Results: store, Links: &links{}, Games: games, Pool: pool{}})
	if err != nil {
		t.Fatal(err)
	}
	var got []byte
	var part wirepb.HandReply
	for len(got) < len(store.record) {
		want := &wirepb.HandRequest{Table: 5, Hand: 1, Offset: new(uint32(len(got)))}
		if len(got) == budget.View && inAFrame(t, s.Hand, 9, want, &part) != wirepb.Code_NOT_FOUND {
			t.Fatal("another player reads a part from the cache")
		}
		if code := inAFrame(t, s.Hand, 7, want, &part); len(part.Archive) == 0 || part.Size != budget.Record {
			t.Fatalf("at %d: %v, size %d", len(got), code, part.Size)
		}
		got = append(got, part.Archive...)
	}
	if !bytes.Equal(got, store.record) || sha256.Sum256(got) != [32]byte(part.Sha256) || store.reads != 2 {
		t.Errorf("the record or its hash differs, or it was read %d times", store.reads)
	}
	for _, offset := range []*uint32{nil, new(uint32(budget.Record + 1))} {
		if code := inAFrame(t, s.Hand, 7, &wirepb.HandRequest{Table: 5, Hand: 1, Offset: offset}, &part); code != wirepb.Code_BAD_REQUEST {
			t.Errorf("offset %v: %v", offset, code)
		}
	}
}
