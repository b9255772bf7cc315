//go:build !linux

package poll

import (
	"errors"
	"net"
	"time"
)

// Poller is for Linux only.
type Poller struct{}

// Conn is a TCP connection.
type Conn struct{ net.Conn }

var errSystem = errors.New("poll: requires Linux")

func New() (*Poller, error)              { return nil, errSystem }
func (*Poller) Take(*Conn, func()) error { return errSystem }
func (*Poller) Wait(time.Time) error     { return errSystem }
func (*Poller) Close()                   {}
func Punctual() error                    { return errSystem }
