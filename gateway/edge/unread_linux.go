package edge

import (
	"time"

	"golang.org/x/sys/unix"
)

// cutUnread sets TCP_USER_TIMEOUT. A listener's connections inherit it.
func cutUnread(fd int, after time.Duration) error {
	return unix.SetsockoptInt(fd, unix.IPPROTO_TCP, unix.TCP_USER_TIMEOUT, int(after.Milliseconds()))
}
