// Package engine drives many connections with a few epoll event loops, so that an idle connection costs a file descriptor
// and a few dozen bytes.
//
//	loops, err := engine.New(0)     // errors.ErrUnsupported where there is no epoll
//	go loops.Run(ctx)
//	c, err := loops.Take(conn, client) // conn must not be used again, unless there is an error
//	err = c.Watch()
//	fd := c.Release()                  // within Input; the new owner may call loops.Own(fd, client)
//
// A loop owns raw descriptors and notifies a Client when there is input. Code that has output for a client calls Wake, from
// any goroutine, and the Client is soon asked to write. Output that was added in the meantime goes out in the same write.
// Nothing in this package blocks on a connection.
//
// # Polling
//
// Each loop has an epoll descriptor, which Go's poller watches in turn. A goroutine that blocked in epoll_wait would hold
// one of the scheduler's Ps and delay other goroutines. Events are level-triggered, so a Client may read just once per
// event: remaining input is reported again after the other connections have had their turn.
//
// Each slot in a loop's table has a tag that changes with its owner, so a stale event of a closed connection is ignored.
//
// The package knows no protocol, and sees TLS only as a Layered connection. Only gateway/session and gateway/edge may import it.
package engine

import (
	"errors"
	"time"
)

// ErrNothing means that there is nothing to read now. Client.Input will be called again.
var ErrNothing = errors.New("engine: nothing to read now")

// Client handles the input and output of a connection.
type Client interface {
	// Input is called when there is input, when the connection has ended, and after Turn; never concurrently with itself.
	// One Read per call is enough. Input must close the connection after any error but ErrNothing.
	Input(Conn)
	// Output is called after Wake, and when the socket is writable again after a short Write. It may run on any goroutine,
	// concurrently with Input, or after Close.
	Output(Conn)
}

// Conn is a connection on a loop. No method blocks. Only Client.Input may call Read, Release and Close; any goroutine may call
// the others.
type Conn interface {
	// Watch starts the calls of Input. Until it succeeds, the caller may use the methods that are reserved for Input.
	Watch() error
	// Read reads the available input. The error is io.EOF, ErrNothing or the socket's.
	Read(p []byte) (int, error)
	// Write writes as much as the socket accepts. After a short write, Output is called once there is room again.
	Write(p []byte) (int, error)
	// Wake schedules a call of Output. It may be called under a lock that Output takes.
	Wake()
	// Turn schedules a call of Input, even if there is nothing to read. It may be called under a lock that Input takes.
	Turn()
	// CloseWrite closes the sending side.
	CloseWrite()
	// Linger aborts the connection after the duration.
	Linger(time.Duration)
	// Abort shuts down both directions. Input then sees the end, and closes the connection.
	Abort()
	// Release is Close without closing the descriptor, which it returns; -1 = the connection was closed before.
	Release() (fd int)
	// Close removes the connection from its loop and closes the descriptor.
	Close()
}

// Stats holds the totals of all loops.
type Stats struct {
	Conns  int    // connections open now
	Waits  uint64 // polls that returned events
	Events uint64 // epoll events: a connection was readable, or writable again
}
