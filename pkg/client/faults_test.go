package client

import (
	"encoding/binary"
	"testing"

	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

func TestAnUndecodableEventIsSkippedOrEndsTheTable(t *testing.T) {
	damaged := &wirepb.Push{Kind: wirepb.Push_EVENT, Table: uint64(table), Number: 2, Coding: wirepb.Push_DELTA.Enum(), Payload: []byte{0xff}}
	for name, sendBad := range map[string]func(*peer){
		"garbage":  func(p *peer) { p.conn.Write(append(binary.BigEndian.AppendUint32(nil, 1), 0xff)) },
		"too long": func(p *peer) { p.conn.Write(binary.BigEndian.AppendUint32(nil, 1<<20)) },
		"delta":    func(p *peer) { p.send(&wirepb.Envelope{Body: &wirepb.Envelope_Push{Push: damaged}}) },
	} {
		t.Run(name, func(t *testing.T) {
			g := startGateway(t)
			c, p := g.dial(nil)
			ctx := testContext(t)
			attached := async(func() (*Table, error) { return c.Attach(ctx, table) })
			expectAttach := func(after uint64) {
				t.Helper()
				var want wirepb.AttachRequest
				call := g.next("table.attach", &want)
				if want.LastEvent != after {
					t.Fatalf("it attaches after event %d, want %d", want.LastEvent, after)
				}
				call.answer(wirepb.Code_OK, &wirepb.AttachReply{NextNumber: 1})
				p = call.from
			}
			expectAttach(0)
			seat := receive(t, attached).value
			const beyond = 1 << 63
			for _, after := range []uint64{0, beyond} {
				sendBad(p)
				expectAttach(after)
			}
			p.push(wirepb.Push_SNAPSHOT, 2, &wirepb.TableView{Hand: 1})
			if e, err := seat.Receive(ctx); err != nil || e.View.GetHand() != 1 {
				t.Fatalf("got %+v, %v; want the snapshot", e, err)
			}
			for _, after := range []uint64{2, beyond, beyond} {
				sendBad(p)
				expectAttach(after)
			}
			sendBad(p)
			if _, err := seat.Receive(ctx); game.CodeOf(err, wirepb.Code_OK) != wirepb.Code_BAD_FRAME {
				t.Fatalf("got %v, want BAD_FRAME", err)
			}
			listed := async(func() (*wirepb.MatchListReply, error) { return c.Matches(ctx) })
			g.next("match.list", new(wirepb.MatchListRequest)).answer(wirepb.Code_OK, nil) // no table.attach precedes this call
			if err := receive(t, listed).err; err != nil {
				t.Errorf("the session does not continue: %v", err)
			}
		})
	}
}
