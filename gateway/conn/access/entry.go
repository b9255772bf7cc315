package access

import (
	"net/netip"
	"slices"
	"time"

	"teahouse/pkg/cluster/link/linkpb"
)

// entry is the record of a connection in the access log and the history.
type entry struct {
	Cause
	Session
	client         netip.AddrPort
	closed         int64 // Unix nanoseconds; 0 = open
	duration       time.Duration
	in, out, calls uint64
	transport      Transport
	partial        bool
}

func (e *entry) address() string {
	switch {
	case !e.client.IsValid():
		return ""
	case e.client.Port() == 0:
		return e.client.Addr().String()
	}
	return e.client.String()
}

func (e *entry) message() *linkpb.ClientConnection {
	m := &linkpb.ClientConnection{
		Player: e.Player, Client: e.address(), Transport: e.transport.String(), DurationMs: e.duration.Milliseconds(),
		BytesIn: e.in, BytesOut: e.out, Calls: e.calls, Partial: e.partial,
		SilentMs: e.Silent.Milliseconds(), IdleMs: e.Idle.Milliseconds(), UnansweredMs: e.Unanswered.Milliseconds(),
	}
	if s := e.Signals; s != nil {
		m.SignalsSent, m.SignalsReceived, m.SignalsDropped = s.Sent, s.Received, s.Dropped
	}
	if e.closed != 0 {
		m.ClosedUnixMs = e.closed / int64(time.Millisecond)
		m.ClosedBy, m.Reason, m.Detail = e.closedBy(), e.Reason.String(), e.Detail
	}
	return m
}

// entryOf reverses entry.message. A reason or transport of a later release becomes Internal or Unknown.
func entryOf(m *linkpb.ClientConnection) entry {
	client, err := netip.ParseAddrPort(m.GetClient())
	if err != nil {
		addr, _ := netip.ParseAddr(m.GetClient()) // invalid if unknown
		client = netip.AddrPortFrom(addr, 0)
	}
	ms := func(n int64) time.Duration { return time.Duration(n) * time.Millisecond }
	var signals *Signals
	if m.GetSignalsSent()+m.GetSignalsReceived() > 0 {
		signals = &Signals{m.SignalsSent, m.SignalsReceived, m.SignalsDropped}
	}
	return entry{
		Cause:   Cause{Reason: reasonNamed(m.GetReason()), ByPeer: m.GetClosedBy() == byPeer, Detail: shorten(m.GetDetail())},
		Session: Session{Player: m.GetPlayer(), Silent: ms(m.GetSilentMs()), Idle: ms(m.GetIdleMs()), Unanswered: ms(m.GetUnansweredMs()), Signals: signals},
		client:  client, closed: int64(ms(m.GetClosedUnixMs())), duration: ms(m.GetDurationMs()), in: m.GetBytesIn(), out: m.GetBytesOut(), calls: m.GetCalls(),
		transport: Transport(max(0, slices.Index(transportNames, m.GetTransport()))), partial: m.GetPartial(),
	}
}

func reasonNamed(name string) Reason { return Reason(max(0, slices.Index(reasonNames[:], name))) }
