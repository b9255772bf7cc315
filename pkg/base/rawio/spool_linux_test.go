package rawio

import (
	"bytes"
	"crypto/rand"
	"errors"
	"io"
	"net"
	"slices"
	"testing"
)

func TestSpool(t *testing.T) {
	a, b := pair(t)
	a.SetWriteBuffer(16 << 10)
	if NewSpool(a) != nil {
		t.Error("a spool for a connection that does not come from Conn")
	}
	c := Conn(a)
	s := NewSpool(c)
	want := make([]byte, maxSpooled)
	rand.Read(want)
	var reused []byte
	for piece := range slices.Chunk(want, 100_000) {
		reused = append(reused[:0], piece...)
		if n, err := c.Write(reused); n != len(piece) || err != nil {
			t.Fatal(n, err)
		}
	}
	if s.Empty() {
		t.Fatal("the socket has taken everything")
	}
	drained := make(chan error)
	go func() { drained <- s.Drain() }()
	got := make([]byte, len(want))
	_, err := io.ReadFull(b, got)
	if err := errors.Join(err, <-drained); err != nil || !bytes.Equal(got, want) || !s.Empty() {
		t.Errorf("the bytes differ or remain: %v", err)
	}
	for err == nil {
		_, err = c.Write(want)
	}
	if !errors.Is(err, errSpoolFull) || s.Drain() == nil {
		t.Errorf("without a reader: %v", err)
	}
}

func TestSpoolReportsABrokenConnection(t *testing.T) {
	for _, local := range []bool{false, true} {
		a, b := pair(t)
		c := Conn(a)
		NewSpool(c)
		b.Close()
		if local {
			a.Close()
		}
		var err error
		for err == nil {
			_, err = c.Write([]byte{0})
		}
		if _, ok := errors.AsType[*net.OpError](err); !ok {
			t.Errorf("closed locally %v: %v", local, err)
		}
	}
}
