package session

import (
	"strings"
	"testing"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/game"
	"teahouse/pkg/wire"
	"teahouse/pkg/wire/wirepb"
)

// In each script, lowercase words are what happens at the gateway, and uppercase words are what the client must receive at that point.
func TestReleasedOfAMoveWaitsForMatched(t *testing.T) {
	for _, script := range []string{
		"moved 30s matched MATCHED 1s attach 90s",
		"snapshot matched MATCHED 1s attach 90s",
		"moved matched MATCHED 1s 1s RELEASED 90s",
		"matched MATCHED moved 1s 1s RELEASED",
		"matched MATCHED attaching moved answer 90s",
		"play moved talk 59s 1s RELEASED",
		"moved detach 90s",
		"moved play RELEASED 90s",
		"moved leave RELEASED",
		"moved join RELEASED",
		"moved unqueued RELEASED UNQUEUED",
		"moved ticketGone RELEASED UNQUEUED",
		"moved tableGone RELEASED DETACHED",
		"moved matched MATCHED sweep sweep 1s 1s RELEASED",
		"closed RELEASED",
		"changeTable moved RELEASED",
		"declared moved RELEASED",
	} {
		t.Run(script, func(t *testing.T) {
			c := newMover(t, strings.HasPrefix(script, "declared"))
			var got []string
			for step := range strings.FieldsSeq(script) {
				if step != strings.ToUpper(step) {
					c.do(step)
					got = append(append(got, step), c.received()...)
				}
			}
			if strings.Join(got, " ") != script {
				t.Error(got)
			}
		})
	}
}

func TestHotRestartFetchesADeferredReleasedAgain(t *testing.T) {
	for declared, last := range map[bool]uint64{false: 4, true: 5} {
		c := newMover(t, declared)
		c.do("moved")
		image, err := c.session.imageLocked(*c.now)
		if err != nil {
			t.Fatal(err)
		}
		next, err := c.d.hub.adopted(nil, image, *c.now)
		if err != nil || next.stream.last != last || next.tableMoves != declared {
			t.Errorf("with table_moves %t: %v, %v", declared, image, err)
		}
	}
}

// mover is a client at an open table, after event 4.
type mover struct {
	*stepped
	session *session
}

func newMover(t *testing.T, declared bool) mover {
	now, conn := time.Unix(1_000_000, 0), &written{}
	d := newTestHub(t, func(c *Config) { c.Now = func() time.Time { return now } })
	d.up.revoked = make(chan upCall, 64)
	c := mover{stepped: &stepped{d.hub.Steps(conn), t, d, &now, conn}}
	c.say(&wirepb.Envelope{Body: &wirepb.Envelope_Hello{Hello: &wirepb.Hello{Version: wire.Version, OpenTables: new(true), TableMoves: &declared}}})
	c.next()
	c.login(7, 3)
	c.session = d.hub.all()[0]
	c.callAt(table, "table.attach", &wirepb.AttachRequest{LastEvent: 4})
	c.do("answer")
	return c
}

func (c mover) callAt(at game.TableID, method string, m proto.Message) {
	payload, _ := proto.Marshal(m)
	c.say(&wirepb.Envelope{Body: &wirepb.Envelope_Call{Call: &wirepb.Call{Id: 1, Method: method, Table: uint64(at), Payload: payload}}})
}

func (c mover) do(step string) {
	push := func(kind wirepb.Push_Kind, m proto.Message) {
		payload, _ := proto.Marshal(m)
		c.d.hub.Push(&linkpb.Push{Session: c.session.id, Epoch: 3, Kind: kind, Table: uint64(table), Number: 5, Payload: payload})
		clear(payload) // the session must copy the payload, because a link may reuse the buffer
	}
	switch step {
	case "moved", "closed":
		push(wirepb.Push_EVENT, &wirepb.TableEvent{Body: &wirepb.TableEvent_Released{Released: &wirepb.Released{Reason: step, Ticket: 9}}})
	case "snapshot":
		push(wirepb.Push_SNAPSHOT, &wirepb.TableView{Released: true, Release: &wirepb.Released{Reason: "moved", Ticket: 9}})
	case "matched":
		push(wirepb.Push_NOTICE, &wirepb.Notice{Body: &wirepb.Notice_Matched{Matched: &wirepb.Matched{Ticket: 9, Table: uint64(table + 1), Open: true}}})
	case "unqueued":
		push(wirepb.Push_NOTICE, &wirepb.Notice{Body: &wirepb.Notice_Unqueued{Unqueued: &wirepb.Unqueued{Ticket: 9}}})
	case "sweep":
		c.session.sweep(*c.now, 0)
	case "ticketGone":
		c.session.bindingRead(9, &linkpb.Response{})
	case "tableGone":
		c.session.reattached(table, 5, &linkpb.Response{Code: wirepb.Code_TABLE_GONE})
	case "attach", "attaching":
		c.callAt(table+1, "table.attach", &wirepb.AttachRequest{})
	case "answer":
		receive(c.t, c.d.up.calls).answer(wirepb.Code_OK, nil)
	case "detach", "leave", "talk":
		c.callAt(table, "table."+step, nil)
	case "play":
		c.callAt(table, "table.move", &wirepb.MoveRequest{Number: 7, Action: wirepb.TableAction_SIT_OUT})
	case "changeTable":
		c.callAt(table, "table.move", &wirepb.MoveRequest{Number: 1, Action: wirepb.TableAction_MOVE_TABLE})
	case "join":
		c.call("queue.join", nil)
	}
	for left, _ := time.ParseDuration(step); left > 0; left -= time.Second {
		c.pass(time.Second)
	}
}

func (c mover) received() (names []string) {
	for c.Flush(); len(c.conn.buf) > 0; {
		p, n := c.conn.next(c.t).GetPush(), &wirepb.Notice{}
		if p.GetKind() == wirepb.Push_NOTICE && proto.Unmarshal(p.Payload, n) == nil {
			body := n.ProtoReflect().WhichOneof(n.ProtoReflect().Descriptor().Oneofs().Get(0))
			names = append(names, strings.ToUpper(string(body.Name())))
		} else if releases(p.GetPayload()) && p.Number == 5 {
			names = append(names, "RELEASED")
		}
	}
	return names
}
