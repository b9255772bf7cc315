// Package poll lets one goroutine serve thousands of TCP connections, to keep a load generator's own cost low:
//
//	c := &poll.Conn{Conn: tcp}          // a blocking connection, for TLS or other handshakes
//	err := p.Take(c, func() { read(c) }) // non-blocking from here on
//	for { err = p.Wait(time.Now().Add(time.Second)) }
//
// It needs Linux. Only bench imports it: writes block, so it is unsuitable for a server whose clients may not read.
package poll

import "time"

// ErrNothing means that there is nothing to read now. It is a temporary net.Error, so a TLS connection stays usable after it.
var ErrNothing error = nothing{}

type nothing struct{}

func (nothing) Error() string   { return "poll: nothing to read now" }
func (nothing) Timeout() bool   { return true }
func (nothing) Temporary() bool { return true }

// Batch is the most connections that one Wait serves.
const Batch = 256

// patience is how long a write waits for the peer to read.
const patience = 5 * time.Second
