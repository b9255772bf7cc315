package link

import (
	"fmt"
	"slices"

	"google.golang.org/protobuf/encoding/protowire"
	"google.golang.org/protobuf/proto"

	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/wire/flat"
)

// spareBytes is the length of a link's queue from which signals are dropped. It bounds how long they can delay a move.
const spareBytes = 256 << 10

// SendSignal queues a signal if the link has room to spare, and otherwise returns ErrFull.
func (c *Conn) SendSignal(m *linkpb.Signal) error {
	if !c.out.spare() {
		return ErrFull
	}
	return c.out.add(kindSignal, m, 0)
}

// SendSignalNotice queues a notice. A mere report of dropped signals needs room to spare, like a signal.
func (c *Conn) SendSignalNotice(m *linkpb.SignalNotice) error {
	if m.Dropped != nil && !c.out.spare() {
		return ErrFull
	}
	return c.out.add(kindSignalNotice, m, 0)
}

// Relay is to.SendSignal for the Handler.Signal of an accepted link. The signals of one read share a write, which needs no other goroutine.
func (c *Conn) Relay(to *Conn, m *linkpb.Signal) error {
	if to != c && !slices.Contains(c.relayed, to) {
		c.relayed = append(c.relayed, to)
		to.Hold()
	}
	return to.SendSignal(m)
}

func (c *Conn) flushRelayed() {
	for _, to := range c.relayed {
		to.Flush()
	}
	clear(c.relayed)
	c.relayed = c.relayed[:0]
}

func (c *Conn) receiveSignal(inner []byte) error {
	if c.handler.Signal == nil {
		c.ignored.Add(1)
		return nil
	}
	if err := readSignal(inner, &c.signal); err != nil {
		return fmt.Errorf("link: signal: %w", err)
	}
	c.handler.Signal(c, &c.signal)
	return nil
}

func appendSignal(b []byte, m *linkpb.Signal) []byte {
	b = flat.AppendUint(b, 1, m.Table)
	b = flat.AppendUint(b, 2, uint64(m.Hand))
	b = flat.AppendUint(b, 3, uint64(m.Seat))
	b = flat.AppendUint(b, 4, m.Series)
	b = flat.AppendUint(b, 5, m.Number)
	b = flat.AppendBytes(b, 6, m.Value)
	b = flat.AppendUint(b, 7, uint64(m.Audience))
	b = flat.AppendUint(b, 8, m.Session)
	b = flat.AppendUint(b, 9, m.PreviousSeries)
	b = flat.AppendUint(b, 10, m.PreviousNumber)
	if len(m.Listeners) == 0 {
		return b
	}
	size := 0
	for _, n := range m.Listeners {
		size += protowire.SizeVarint(n)
	}
	b = flat.AppendHead(b, 11, size)
	for _, n := range m.Listeners {
		b = protowire.AppendVarint(b, n)
	}
	return b
}

// readSignal decodes b into m, whose list of listeners it reuses. m.Value may share memory with b.
func readSignal(b []byte, m *linkpb.Signal) error {
	var f flat.Fields
	if !f.Read(b, 1<<1|1<<2|1<<3|1<<4|1<<5|1<<7|1<<8|1<<9|1<<10, 1<<6|1<<11) {
		return proto.Unmarshal(b, m)
	}
	*m = linkpb.Signal{
		Table: f.Uint[1], Hand: uint32(f.Uint[2]), Seat: uint32(f.Uint[3]), Series: f.Uint[4], Number: f.Uint[5], Value: f.Bytes[6],
		Audience: uint32(f.Uint[7]), Session: f.Uint[8], PreviousSeries: f.Uint[9], PreviousNumber: f.Uint[10], Listeners: m.Listeners[:0],
	}
	for packed := f.Bytes[11]; len(packed) > 0; {
		number, n := protowire.ConsumeVarint(packed)
		if n < 0 {
			return protowire.ParseError(n)
		}
		m.Listeners, packed = append(m.Listeners, number), packed[n:]
	}
	return nil
}
