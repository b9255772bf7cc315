package link

import (
	"encoding/binary"
	"fmt"
	"sync"

	"google.golang.org/protobuf/encoding/protowire"
	"google.golang.org/protobuf/proto"

	"teahouse/pkg/wire"
	"teahouse/pkg/wire/flat"
)

// keepBuffer is the largest write buffer that is reused; a larger one, from a burst, is left to the
// garbage collector.
const keepBuffer = 1 << 20

// queue holds the encoded frames to be written, one after the other in one buffer. It swaps that
// buffer with the writer's.
type queue struct {
	// Immutable.
	maxFrame, maxFrames, maxBytes int
	wake                          chan struct{} // capacity 1; signals the writer that frames are pending

	mu      sync.Mutex
	room    sync.Cond // wakes awaitRoom when the queue is emptied or closed
	stalled bool      // awaitRoom is blocked
	held    bool      // only a batch of frames wakes the writer; see Conn.Hold
	closed  bool
	buf     []byte // encoded frames that wait to be written
	scratch []byte // the message that is being added
	frames  int    // number of frames in buf
	counted QueueStats
}

// QueueStats counts what a link sent.
type QueueStats struct {
	Frames uint64 // frames queued for writing
	Bytes  uint64 // bytes queued for writing
	Writes uint64 // batches handed to the writer
	Full   uint64 // frames refused with ErrFull
	Stalls uint64 // times that reading requests paused until the peer had read its answers
}

func newQueue(cfg Config) *queue {
	q := &queue{
		maxFrame: cfg.MaxFrame, maxFrames: cfg.QueueFrames, maxBytes: cfg.QueueBytes,
		wake: make(chan struct{}, 1),
	}
	q.room.L = &q.mu
	return q
}

// add encodes the frame whose body is the one field kind with the message m. An id other than 0 is
// written after m as its field 1 (that of Request and Response), where it overrides m's own: so one
// message can be sent under many ids without being changed.
func (q *queue) add(kind protowire.Number, m proto.Message, id uint64) error {
	q.mu.Lock()
	err := q.addLocked(kind, m, id)
	wakeAt := 1
	if q.held {
		wakeAt = batchFrames
	}
	wakes := err == nil && q.frames == wakeAt
	q.mu.Unlock()
	if wakes {
		q.signal()
	}
	return err
}

// ping adds a frame if nothing is pending. It ignores a hold, whose owner may be waiting for a CPU.
func (q *queue) ping(kind protowire.Number, m proto.Message) {
	q.mu.Lock()
	due := len(q.buf) > 0 || q.addLocked(kind, m, 0) == nil
	q.mu.Unlock()
	if due {
		q.signal()
	}
}

func (q *queue) hold() {
	q.mu.Lock()
	defer q.mu.Unlock()
	q.held = true
}

// release ends a hold, and reports whether frames are pending.
func (q *queue) release() bool {
	q.mu.Lock()
	defer q.mu.Unlock()
	q.held = false
	return q.frames > 0
}

func (q *queue) signal() {
	select {
	case q.wake <- struct{}{}:
	default:
	}
}

// addLocked is add without waking the writer. The caller holds mu.
func (q *queue) addLocked(kind protowire.Number, m proto.Message, id uint64) error {
	if q.closed {
		return ErrClosed
	}
	inner, err := marshal(q.scratch[:0], m)
	if err != nil {
		return fmt.Errorf("link: encode: %w", err)
	}
	if inner = flat.AppendUint(inner, 1, id); cap(inner) <= keepBuffer {
		q.scratch = inner
	}
	body := flat.SizeMessage(len(inner))
	if body > q.maxFrame {
		return fmt.Errorf("%w: %d bytes, at most %d", ErrTooLong, body, q.maxFrame)
	}
	// One frame always fits into an empty queue, whatever the bounds.
	size := wire.HeaderLen + body
	if q.frames > 0 && (q.frames >= q.maxFrames || len(q.buf)+size > q.maxBytes) {
		q.counted.Full++
		return ErrFull
	}
	buf := binary.BigEndian.AppendUint32(q.buf, uint32(body))
	q.buf = append(flat.AppendHead(buf, kind, len(inner)), inner...)
	q.frames++
	q.counted.Frames++
	q.counted.Bytes += uint64(size)
	return nil
}

// take returns all pending frames, or an empty buffer. The queue reuses spare as its next buffer.
func (q *queue) take(spare []byte) []byte {
	q.mu.Lock()
	defer q.mu.Unlock()
	return q.takeLocked(spare)
}

// takeFew is take if the pending frames are too few for a batch and fit into one write. Otherwise it returns spare and false.
func (q *queue) takeFew(spare []byte) ([]byte, bool) {
	q.mu.Lock()
	defer q.mu.Unlock()
	if q.frames >= batchFrames || len(q.buf) > writePiece {
		return spare, false
	}
	return q.takeLocked(spare), true
}

func (q *queue) takeLocked(spare []byte) []byte {
	if cap(spare) > keepBuffer {
		spare = nil
	}
	if len(q.buf) == 0 {
		return spare[:0]
	}
	out := q.buf
	q.buf, q.frames = spare[:0], 0
	q.counted.Writes++
	q.room.Signal()
	return out
}

// pending returns the number of frames that wait to be written, and whether awaitRoom is blocked.
func (q *queue) pending() (frames int, stalled bool) {
	q.mu.Lock()
	defer q.mu.Unlock()
	return q.frames, q.stalled
}

// congested reports whether more than half of the queue's bytes are taken.
func (q *queue) congested() bool {
	q.mu.Lock()
	defer q.mu.Unlock()
	return 2*len(q.buf) > q.maxBytes
}

// spare reports whether the queue is short enough for a frame that may be dropped.
func (q *queue) spare() bool {
	q.mu.Lock()
	defer q.mu.Unlock()
	return len(q.buf) < min(spareBytes, q.maxBytes/4) && 4*q.frames < q.maxFrames
}

// awaitRoom waits while the queue is more than half full. The other half is for the answers to requests already read.
func (q *queue) awaitRoom() {
	q.mu.Lock()
	defer q.mu.Unlock()
	for 2*q.frames > q.maxFrames || 2*len(q.buf) > q.maxBytes {
		q.counted.Stalls++
		q.stalled = true
		q.signal() // the caller may hold the frames
		q.room.Wait()
		q.stalled = false
	}
}

func (q *queue) close() {
	q.mu.Lock()
	defer q.mu.Unlock()
	q.closed, q.buf, q.frames = true, nil, 0
	q.room.Signal()
}

func (q *queue) stats() QueueStats {
	q.mu.Lock()
	defer q.mu.Unlock()
	return q.counted
}
