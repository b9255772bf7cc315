package logging

import (
	"bytes"
	"sync"
	"sync/atomic"
	"time"
)

// Limits of the queue. Config.Burst raises them, by burstLine bytes per line.
const (
	maxLines  = 4096
	maxBytes  = 4 << 20
	burstLine = 512
)

// reportEvery is the minimum interval between reports of lost lines, and the retry delay of a
// report that could not be written.
const reportEvery = time.Second

// target is where lines end up. It is used by one goroutine.
type target interface {
	write(line []byte) error // may block
	reopen() error
	close()
}

// queue is the io.Writer of the slog handler. It buffers lines for one goroutine that writes them out.
type queue struct {
	// immutable
	to     target
	report func(lost uint64) []byte // formats the report of lost lines
	lines  chan []byte
	limit  int64         // the most bytes that may be queued
	reopen chan struct{} // buffer of one
	ending chan struct{} // closed by close
	done   chan struct{} // closed when run has ended

	bytes   atomic.Int64  // size of the queued lines and of the one being written
	lost    atomic.Uint64 // lines that were dropped or could not be written
	closing sync.Once

	// owned by run
	reported uint64    // value of lost at the last report
	earliest time.Time // earliest time of the next report
}

func newQueue(to target, burst int, report func(lost uint64) []byte) *queue {
	q := &queue{
		to: to, report: report, lines: make(chan []byte, max(maxLines, burst)), limit: max(maxBytes, int64(burst)*burstLine),
		reopen: make(chan struct{}, 1), ending: make(chan struct{}), done: make(chan struct{}),
	}
	go q.run() // exits after close, once any blocked write returns
	return q
}

// Write queues or drops a line. It never blocks and never fails, since callers could do nothing about an error.
func (q *queue) Write(line []byte) (int, error) {
	size := int64(len(line))
	select {
	case <-q.ending:
		q.lost.Add(1)
		return len(line), nil
	default:
	}
	if q.bytes.Add(size) > q.limit {
		q.bytes.Add(-size)
		q.lost.Add(1)
		return len(line), nil
	}
	select {
	case q.lines <- bytes.Clone(line):
	default:
		q.bytes.Add(-size)
		q.lost.Add(1)
	}
	return len(line), nil
}

func (q *queue) run() {
	defer close(q.done)
	defer q.to.close()
	retry := time.NewTimer(0)
	defer retry.Stop()
	for {
		select {
		case line := <-q.lines:
			q.put(line)
		case <-q.reopen:
			q.to.reopen() // if it fails, the next line tries again
		case <-retry.C:
		case <-q.ending:
			for {
				select {
				case line := <-q.lines:
					q.put(line)
					continue
				default:
				}
				q.earliest = time.Time{}
				q.reportLost()
				return
			}
		}
		if pause := q.reportLost(); pause > 0 {
			retry.Reset(pause)
		}
	}
}

func (q *queue) put(line []byte) {
	if q.to.write(line) != nil {
		q.lost.Add(1)
	}
	q.bytes.Add(-int64(len(line)))
}

// reportLost logs the number of lines lost since the last report. It returns the delay before the
// next try, or 0 if nothing is left to report.
func (q *queue) reportLost() time.Duration {
	lost := q.lost.Load()
	if lost == q.reported {
		return 0
	}
	now := time.Now()
	if wait := q.earliest.Sub(now); wait > 0 {
		return wait
	}
	q.earliest = now.Add(reportEvery)
	if q.to.write(q.report(lost-q.reported)) != nil {
		return reportEvery
	}
	q.reported = lost
	return 0
}

// close makes run flush the queue and exit. It waits at most patience, and abandons a write that
// blocks for longer.
func (q *queue) close(patience time.Duration) {
	q.closing.Do(func() { close(q.ending) })
	timer := time.NewTimer(patience)
	defer timer.Stop()
	select {
	case <-q.done:
	case <-timer.C:
	}
}
