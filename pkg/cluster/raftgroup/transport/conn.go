package transport

import (
	"bufio"
	"crypto/tls"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"net"
	"runtime"
	"sync"
	"sync/atomic"
	"time"

	"github.com/hashicorp/raft"

	"teahouse/pkg/cluster/peer"
)

const (
	// maxQueued bounds the bytes that wait for one connection. If there are more, a frame is
	// refused; raft will send it again.
	maxQueued = 16 << 20

	// keepBuffer is the largest send buffer that is kept for reuse.
	keepBuffer = 256 << 10

	// progressEvery is how often the sender of a long frame is told that it is still arriving.
	progressEvery = 50 * time.Millisecond
)

var (
	errConnClosed = errors.New("raftgroup: connection is closed")
	errQueueFull  = errors.New("raftgroup: send queue is full")
	errFrameSize  = errors.New("raftgroup: frame size out of bounds")
)

// conn is an authenticated connection. Any goroutine may queue frames; one goroutine writes all that is
// queued with one write.
type conn struct {
	nc   net.Conn
	br   *bufio.Reader
	peer ServerID
	head raft.RPCHeader // of the peer's requests
	done chan struct{}  // closed with the connection

	// drained is closed once an incoming connection's last request has been passed to its group.
	drained chan struct{}

	closing sync.Once

	mu     sync.Mutex
	queue  []byte
	spare  []byte
	closed bool
	wake   chan struct{} // capacity 1; signals writeLoop that frames are queued

	// owned by read
	scratch    []byte
	progressAt time.Time
}

func newConn(nc net.Conn, peer ServerID) *conn {
	return &conn{
		nc: nc, br: bufio.NewReaderSize(nc, 64<<10), peer: peer,
		head: raft.RPCHeader{ProtocolVersion: raft.ProtocolVersionMax, ID: []byte(peer), Addr: []byte(peer)},
		done: make(chan struct{}), drained: make(chan struct{}), wake: make(chan struct{}, 1),
	}
}

func (c *conn) close() {
	c.closing.Do(func() {
		c.mu.Lock()
		c.closed = true
		c.mu.Unlock()
		close(c.done)
		abort(c.nc)
	})
}

// abort closes a connection without TLS's close_notify, whose write would block on a dead network.
func abort(nc net.Conn) {
	if proven, is := nc.(*peer.Conn); is {
		if secured, is := proven.Conn.(*tls.Conn); is {
			secured.NetConn().Close()
		}
	}
	nc.Close()
}

// reply sends the answer to a request: the error text of failure if that is not nil, otherwise m.
func (c *conn) reply(f frame, m message, failure error) error {
	defer c.flush()
	if failure != nil {
		status := byte(statusError)
		if _, is := failure.(Final); is {
			status = statusFinal
		}
		return c.enqueue(f.kind|responseBit, f.group, f.id, []byte{status}, textMsg(failure.Error()))
	}
	return c.enqueue(f.kind|responseBit, f.group, f.id, []byte{statusOK}, m)
}

type textMsg string

func (m textMsg) append(b []byte) []byte { return append(b, m[:min(len(m), 1000)]...) }
func (m textMsg) decode(*bodyReader)     {}

func (c *conn) enqueue(kind byte, group uint32, id uint64, status []byte, m message) error {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.closed {
		return errConnClosed
	}
	if len(c.queue) > maxQueued {
		return errQueueFull
	}
	start := len(c.queue)
	b := append(c.queue, 0, 0, 0, 0, kind)
	b = binary.BigEndian.AppendUint32(b, uint32(group))
	b = binary.BigEndian.AppendUint64(b, id)
	b = append(b, status...)
	b = m.append(b)
	n := len(b) - start - 4
	if n > maxFrame {
		return fmt.Errorf("%w: %d bytes", errFrameSize, n) // the queue is unchanged
	}
	binary.BigEndian.PutUint32(b[start:], uint32(n))
	c.queue = b
	return nil
}

// flush has the queued frames written.
func (c *conn) flush() {
	c.mu.Lock()
	defer c.mu.Unlock()
	if len(c.queue) == 0 {
		return
	}
	select {
	case c.wake <- struct{}{}:
	default:
	}
}

// writeLoop writes the queued frames until the connection ends, and adds the bytes to sent. Writes have no deadline, so a slow
// network can take as long as it needs. A dead one is detected by the peer's silence.
func (c *conn) writeLoop(sent *atomic.Uint64) {
	defer c.close()
	for {
		select {
		case <-c.wake:
		case <-c.done:
			return
		}
		runtime.Gosched() // the groups that one sync has released answer one after the other
		c.mu.Lock()
		b := c.queue
		c.queue = c.spare[:0]
		c.spare = nil
		c.mu.Unlock()
		if len(b) == 0 {
			continue
		}
		n, err := c.nc.Write(b)
		sent.Add(uint64(n))
		if err != nil {
			return
		}
		if cap(b) <= keepBuffer {
			c.mu.Lock()
			c.spare = b
			c.mu.Unlock()
		}
	}
}

// read reads one frame. The receiver may keep the body of an append request or a snapshot chunk; any
// other is overwritten by the next read.
func (c *conn) read() (frame, error) {
	head, err := c.br.Peek(4 + headLen)
	if err != nil {
		return frame{}, err
	}
	n := binary.BigEndian.Uint32(head)
	if n < headLen || n > maxFrame {
		return frame{}, fmt.Errorf("%w: %d bytes", errFrameSize, n)
	}
	f := frame{
		kind:  head[4],
		group: uint32(binary.BigEndian.Uint32(head[5:])),
		id:    binary.BigEndian.Uint64(head[9:]),
	}
	c.br.Discard(4 + headLen)
	size := int(n) - headLen
	switch {
	case f.kind == kindAppend, f.kind == kindSnapshotChunk:
		f.body = make([]byte, size)
	case size <= cap(c.scratch):
		f.body = c.scratch[:size]
	default:
		f.body = make([]byte, size)
		if size <= keepBuffer {
			c.scratch = f.body
		}
	}
	if f.kind&responseBit == 0 && size > c.br.Buffered() {
		return f, c.readLong(f.body)
	}
	_, err = io.ReadFull(c.br, f.body)
	return f, err
}

// readLong reads the body of a request that has not fully arrived, and sends progress reports meanwhile. The sender cannot rely
// on TCP acknowledgements, because the kernel also sends those for a stalled process.
func (c *conn) readLong(body []byte) error {
	for len(body) > 0 {
		n, err := io.ReadAtLeast(c.br, body, 1)
		if err != nil {
			return err
		}
		if body = body[n:]; time.Since(c.progressAt) > progressEvery {
			c.progressAt = time.Now()
			_ = c.reply(frame{kind: kindProgress}, emptyMsg{}, nil) // if the connection has ended, the next read says so
		}
	}
	return nil
}
