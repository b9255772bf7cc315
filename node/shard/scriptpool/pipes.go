package scriptpool

import (
	"errors"
	"io"
	"os"
	"time"

	"teahouse/pkg/base/rawio"
)

// intervals is the number of parts into which a time limit is divided.
const intervals = 20

// timedPipes limits the time of one exchange with a worker. It counts expired intervals instead of elapsed time, so a pause of
// the machine or the node costs the worker one interval, however long it lasts.
type timedPipes struct {
	requests, replies *os.File
	out               io.Writer // requests
	in                io.Reader // replies
	interval          time.Duration
	left              int // intervals after the current one
}

func newTimedPipes(requests, replies *os.File) timedPipes {
	return timedPipes{requests: requests, replies: replies, out: rawio.Pipe(requests), in: rawio.Pipe(replies)}
}

// allow starts the time limit of an exchange. The worker gets one extra interval, because a pause of the node costs it one.
func (p *timedPipes) allow(limit time.Duration) {
	p.interval, p.left = limit/intervals, intervals
	p.startInterval()
}

func (p *timedPipes) startInterval() {
	deadline := time.Now().Add(p.interval)
	p.requests.SetWriteDeadline(deadline)
	p.replies.SetReadDeadline(deadline)
}

// extend starts the next interval if err is the end of the current one, and reports whether it did.
func (p *timedPipes) extend(err error) bool {
	if p.left == 0 || !errors.Is(err, os.ErrDeadlineExceeded) {
		return false
	}
	p.left--
	p.startInterval()
	return true
}

func (p *timedPipes) Read(b []byte) (int, error) {
	for {
		if n, err := p.in.Read(b); n > 0 || !p.extend(err) {
			return n, err
		}
	}
}

func (p *timedPipes) write(b []byte) error {
	for {
		n, err := p.out.Write(b)
		if b = b[n:]; !p.extend(err) {
			return err
		}
	}
}
