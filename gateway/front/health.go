package front

import (
	"io"
	"net"
	"time"

	"teahouse/gateway/conn/access"
	"teahouse/gateway/conn/availability"
)

// watchedFor is how long after its last health check a proxy is assumed to be still polling.
const watchedFor = 10 * time.Second

// Availability returns Config.Availability together with the conditions that only the Door knows.
func (d *Door) Availability() availability.State { return d.availability(0) }

// availability is Availability with ownSlots connection slots counted as free, because the health check itself holds them.
func (d *Door) availability(ownSlots int) availability.State {
	var state availability.State
	if d.cfg.Availability != nil {
		state = d.cfg.Availability()
	}
	if d.reserve.spent.Load() {
		state |= availability.OutOfDescriptors
	}
	d.mu.Lock()
	used := d.addresses.Usage()
	d.mu.Unlock()
	if used.Conns-ownSlots >= d.cfg.MaxConns || d.cfg.Memory-used.Held < handshakeMemory {
		state |= availability.Full
	}
	return state
}

// Watched reports whether one of Config.Proxies polls /acceptz. Such a proxy takes a closed listener for a dead gateway.
func (d *Door) Watched() bool {
	now := d.cfg.Now()
	d.mu.Lock()
	defer d.mu.Unlock()
	return now.Before(d.watchedUntil)
}

// Check answers a health check that arrived on this connection. The caller then closes the connection.
func (v *Visit) Check(check availability.Check) (status int, body string) {
	v.record.End(access.Cause{Reason: access.HealthCheck, Detail: check.Path})
	d := v.door
	now := d.cfg.Now()
	ownSlots := 0
	d.mu.Lock()
	if v.visit != nil {
		ownSlots = 1
	}
	if check == availability.Accepting && among(d.cfg.Proxies, v.client) {
		d.watchedUntil = now.Add(watchedFor)
	}
	d.mu.Unlock()
	return check.Answer(d.availability(ownSlots))
}

// AnswerCheck reads the start of a request on an HTTP connection that is about to be refused. If it is a health check, AnswerCheck
// responds, closes the connection and returns true. It copies what it reads to read.
func (v *Visit) AnswerCheck(conn net.Conn, read io.Writer) bool {
	if v.door.cfg.Availability == nil {
		return false
	}
	conn.SetDeadline(time.Now().Add(refusalTimeout))
	check, method, ok := availability.ReadRequest(io.TeeReader(conn, read))
	if !ok {
		return false
	}
	status, body := v.Check(check)
	finish(conn, plainText(method, status, body))
	return true
}

// readyOnly adapts Config.Ready to Config.Availability.
func readyOnly(ready func() bool) func() availability.State {
	return func() availability.State {
		if ready() {
			return 0
		}
		return availability.Starting
	}
}
