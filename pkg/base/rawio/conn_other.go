//go:build !linux

package rawio

import (
	"io"
	"net"
	"os"
)

// Conn returns c.
func Conn(c net.Conn) net.Conn { return c }

// Pipe returns f.
func Pipe(f *os.File) io.ReadWriter { return f }

// Readable always reports false on this system.
func Readable(net.Conn) bool { return false }

// Spool exists only on Linux.
type Spool struct{}

// NewSpool returns nil on this system, so writes may block.
func NewSpool(net.Conn) *Spool { return nil }

// Empty reports true.
func (*Spool) Empty() bool { return true }

// Drain does nothing.
func (*Spool) Drain() error { return nil }
