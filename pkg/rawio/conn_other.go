//go:build !linux

package rawio

import "net"

// Conn returns c.
func Conn(c net.Conn) net.Conn { return c }

// Readable always reports false on this system.
func Readable(net.Conn) bool { return false }
