package mesh

import (
	"bufio"
	"context"
	"encoding/json"
	"maps"
	"net"
	"time"
)

// Each side of a connection sends the changes to its entries, as one line of JSON each. An empty line completes a batch of changes, and
// alone is a heartbeat.

const (
	heartbeatEvery = 2 * time.Second
	// silenceLimit ends a connection, and with it the entries of a process that is frozen or cut off.
	silenceLimit = 3 * heartbeatEvery
	// maxLine limits a change, in bytes. The largest valid instance fits.
	maxLine = 128 << 10
)

// change has either an entry that is new or replaces one, or the key of an entry that is gone.
type change struct {
	Put    *entry `json:",omitempty"`
	Remove string `json:",omitempty"`
}

// send writes the changes to what current returns, until ctx ends or a write fails.
func send(ctx context.Context, conn net.Conn, current func() (entries, <-chan struct{})) {
	w := bufio.NewWriter(conn) // Flush reports the errors of all writes
	out := json.NewEncoder(w)
	heartbeat := time.NewTicker(heartbeatEvery)
	defer heartbeat.Stop()
	var sent entries
	for due := true; ; {
		conn.SetWriteDeadline(time.Now().Add(silenceLimit))
		now, changed := current()
		for key := range sent {
			if _, stays := now[key]; !stays {
				out.Encode(change{Remove: key})
				due = true
			}
		}
		for key, e := range now {
			if old := sent[key]; old.Written != e.Written || !old.Instance.Equal(e.Instance) {
				out.Encode(change{Put: &e})
				due = true
			}
		}
		if due {
			w.WriteByte('\n')
		}
		if w.Flush() != nil {
			return
		}
		sent = now
		select {
		case <-ctx.Done():
			return
		case <-heartbeat.C:
			due = true
		case <-changed:
			due = false
		}
	}
}

// receive calls deliver with all the peer's entries after its first batch, and after each that has changed them. It returns when the
// connection fails, or the peer sends an entry that allowed refuses. That function gets the number of the peer's other entries.
func receive(conn net.Conn, allowed func(e entry, others int) bool, deliver func(entries)) {
	lines := bufio.NewScanner(conn)
	lines.Buffer(nil, maxLine)
	all := make(entries)
	for changed := true; conn.SetReadDeadline(time.Now().Add(silenceLimit)) == nil && lines.Scan(); {
		if len(lines.Bytes()) == 0 {
			if changed {
				deliver(maps.Clone(all))
			}
			changed = false
			continue
		}
		var c change
		if json.Unmarshal(lines.Bytes(), &c) != nil {
			return
		}
		changed = true
		delete(all, c.Remove)
		if c.Put == nil {
			continue
		}
		delete(all, c.Put.key())
		if !allowed(*c.Put, len(all)) {
			return
		}
		all[c.Put.key()] = *c.Put
	}
}
