package front

import (
	"encoding/binary"
	"errors"
	"time"
)

// maxIdleRecords is the number of TLS records without data that a client may send per minute.
const maxIdleRecords = 3

var errIdleRecords = errors.New("front: too many TLS records without data")

// records limits the TLS records that carry no application data after the handshake, such as key updates and handshake
// messages that never end. They cost CPU and memory, and no limit above TLS sees them. A normal client sends one per
// several gigabytes.
type records struct {
	head [5]byte // header of the record being received
	got  int     // bytes received of that record
	idle int     // complete records since the last check, minus the reads that returned data

	lately int       // records without data in the current minute
	minute time.Time // when that minute began
}

// arrived counts the records in bytes read from the underlying connection.
func (r *records) arrived(p []byte) {
	for len(p) > 0 {
		if r.got < len(r.head) {
			n := copy(r.head[r.got:], p)
			if p, r.got = p[n:], r.got+n; r.got < len(r.head) {
				return
			}
		}
		missing := len(r.head) + int(binary.BigEndian.Uint16(r.head[3:])) - r.got
		if len(p) < missing {
			r.got += len(p)
			return
		}
		p, r.got = p[missing:], 0
		r.idle++
	}
}

// check enforces the limit. Call it when TLS reads more, because by then TLS has processed all complete records.
func (r *records) check() error {
	if r.idle > 0 {
		if time.Since(r.minute) > time.Minute {
			r.lately, r.minute = 0, time.Now()
		}
		r.lately += r.idle
	}
	if r.idle = 0; r.lately > maxIdleRecords {
		return errIdleRecords
	}
	return nil
}
