//go:build !linux

package client

import (
	"net"
	"time"
)

// pathDead always returns false, because this system does not report TCP acknowledgements.
func pathDead(net.Conn, time.Duration) bool { return false }
