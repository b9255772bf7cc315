package rawio

import (
	"bytes"
	"crypto/rand"
	"errors"
	"io"
	"os"
	"syscall"
	"testing"
	"time"
)

func ends(t *testing.T) (r, w *os.File) {
	r, w, err := os.Pipe()
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { r.Close(); w.Close() })
	return r, w
}

func TestPipeCarriesMoreThanItHolds(t *testing.T) {
	want := make([]byte, 1<<20)
	rand.Read(want)
	r, w := ends(t)
	go func() {
		defer w.Close()
		if n, err := Pipe(w).Write(want); n != len(want) || err != nil {
			t.Errorf("wrote %d bytes: %v", n, err)
		}
	}()
	if got, err := io.ReadAll(Pipe(r)); err != nil || !bytes.Equal(got, want) {
		t.Errorf("%d bytes, %v", len(got), err)
	}
}

func TestPipeFails(t *testing.T) {
	r, w := ends(t)
	r.SetReadDeadline(time.Now().Add(time.Millisecond))
	if _, err := Pipe(r).Read(make([]byte, 1)); !errors.Is(err, os.ErrDeadlineExceeded) {
		t.Errorf("an empty pipe: %v", err)
	}
	w.SetWriteDeadline(time.Now().Add(10 * time.Millisecond))
	if n, err := Pipe(w).Write(make([]byte, 8<<20)); n == 8<<20 || !errors.Is(err, os.ErrDeadlineExceeded) {
		t.Errorf("a full pipe: %d bytes, %v", n, err)
	}
	r.Close()
	w.SetWriteDeadline(time.Time{})
	if _, err := Pipe(w).Write([]byte{1}); !errors.Is(err, syscall.EPIPE) {
		t.Errorf("without a reader: %v", err)
	}
}
