//go:build csharp

package csharp

import (
	"bufio"
	"bytes"
	"encoding/binary"
	"io"
	"net"
	"sync"
	"testing"
)

// relay forwards one client's WebSockets to a gateway, and lets a filter withhold the gateway's messages.
type relay struct {
	url    string
	filter func(r *relay, message []byte) (deliver bool) // called with mu held

	mu        sync.Mutex
	delivered []byte
}

func newRelay(t *testing.T, gateway string, filter func(*relay, []byte) bool) *relay {
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	must(t, err)
	r := &relay{url: "http://" + listener.Addr().String(), filter: filter}
	var all sync.WaitGroup
	t.Cleanup(func() { listener.Close(); all.Wait() })
	all.Go(func() {
		for {
			client, err := listener.Accept()
			if err != nil {
				return
			}
			server, err := net.Dial("tcp", gateway)
			if err != nil {
				client.Close()
				continue
			}
			all.Go(func() { io.Copy(server, client); server.Close() })
			all.Go(func() { r.forward(client, bufio.NewReader(server)); client.Close() })
		}
	})
	return r
}

func (r *relay) transcript() []byte {
	r.mu.Lock()
	defer r.mu.Unlock()
	return bytes.Clone(r.delivered)
}

// forward copies the upgrade response, and then frames, none of which exceeds 64 KiB in the quiz.
func (r *relay) forward(client io.Writer, server *bufio.Reader) {
	for line := ""; line != "\r\n"; {
		var err error
		if line, err = server.ReadString('\n'); err != nil {
			return
		}
		io.WriteString(client, line)
	}
	for {
		head, err := server.Peek(4) // cannot read past the frame: the header and the message each have at least 2 bytes
		if err != nil {
			return
		}
		start, size := 2, int(head[1])
		if size == 126 {
			start, size = 4, int(binary.BigEndian.Uint16(head[2:]))
		}
		frame := make([]byte, start+size)
		if _, err := io.ReadFull(server, frame); err != nil {
			return
		}
		r.mu.Lock()
		if r.filter(r, frame[start:]) {
			r.delivered = append(r.delivered, frame[start:]...)
			client.Write(frame)
		}
		r.mu.Unlock()
	}
}
