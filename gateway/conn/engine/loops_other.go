//go:build !linux

package engine

import (
	"context"
	"errors"
	"net"
)

// Loops is implemented only on Linux.
type Loops struct{}

// New returns errors.ErrUnsupported.
func New(int) (*Loops, error) { return nil, errors.ErrUnsupported }

// Run returns at once.
func (*Loops) Run(context.Context) {}

// Take returns errors.ErrUnsupported.
func (*Loops) Take(net.Conn, Client) (Conn, error) { return nil, errors.ErrUnsupported }

// Own is never called: there are no Loops.
func (*Loops) Own(int, Client) Conn { panic("engine: there are no loops") }

// Around does nothing.
func (*Loops) Around(_, _ func()) {}

// Hold does nothing.
func (*Loops) Hold() {}

// Flush does nothing.
func (*Loops) Flush() {}

// Stats are all zero.
func (*Loops) Stats() Stats { return Stats{} }

// Pace does nothing.
func (*Loops) Pace() {}
