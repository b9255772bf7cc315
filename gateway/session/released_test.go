package session

import (
	"testing"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/wire/wirepb"
)

// A player who stays on the result screen is no longer shown to friends as playing.
func TestReleasedPlayerIsIdle(t *testing.T) {
	for kind, m := range map[wirepb.Push_Kind]proto.Message{
		wirepb.Push_EVENT:    &wirepb.TableEvent{Body: &wirepb.TableEvent_Released{Released: &wirepb.Released{}}},
		wirepb.Push_SNAPSHOT: &wirepb.TableView{Hand: 1, RoundEnded: true, Released: true},
	} {
		d, nodes := following(t)
		one := d.client().login(9, 4)
		nodes.heard(t)
		id := one.attach(table, 0)
		if c := nodes.heard(t); c.Followers[0].Doing != linkpb.Doing_PLAYING {
			t.Fatalf("%v: a seated player is reported as %v", kind, c.Followers)
		}
		p := event(id, 4, table, 1)
		p.Kind = kind
		p.Payload, _ = proto.Marshal(m)
		d.hub.Push(p)
		if c := nodes.heard(t); c.Followers[0].Doing != linkpb.Doing_IDLE {
			t.Errorf("%v: a released player is reported as %v", kind, c.Followers)
		}
	}
}

func TestMoveGivesTheSessionATicket(t *testing.T) {
	released := &wirepb.Released{Reason: "moved", Ticket: 9}
	for kind, m := range map[wirepb.Push_Kind]proto.Message{
		wirepb.Push_EVENT:    &wirepb.TableEvent{Body: &wirepb.TableEvent_Released{Released: released}},
		wirepb.Push_SNAPSHOT: &wirepb.TableView{Released: true, Release: released},
	} {
		payload, _ := proto.Marshal(m)
		var lost, overtaken binding
		lost.matched(8, 1)
		lost.moved(releaseIn(kind, payload).GetTicket(), time.Time{})
		if !lost.waits(9) || !lost.read(9, 0, 1) {
			t.Errorf("%v: a lost Matched is not replaced: %+v", kind, lost)
		}
		overtaken.matched(9, 2)
		if overtaken.moved(9, time.Time{}); overtaken.waits(9) {
			t.Errorf("%v: the session waits although it has its table", kind)
		}
	}
}
