package link

import (
	"math"

	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/wire/wirepb"
)

// largePush is the payload size in bytes above which a congested link skips a table's push.
const largePush = 1 << 10

// SendPush, like the other senders, queues a frame. ErrFull, ErrClosed and ErrTooLong mean that nothing was sent. The
// message must not be changed until it returns.
//
// Large views must not fill a link that other tables share. While the queue is congested, a large event or snapshot is
// replaced by an empty event that is out of sequence. The gateway sees a gap, reattaches and gets the current view.
func (c *Conn) SendPush(m *linkpb.Push) error {
	if len(m.Payload) > largePush && m.Table != 0 && m.Kind != wirepb.Push_NOTICE && c.out.congested() {
		m = &linkpb.Push{Session: m.Session, Epoch: m.Epoch, Table: m.Table, Kind: wirepb.Push_EVENT, Number: math.MaxUint64}
	}
	return c.out.add(kindPush, m, 0)
}
