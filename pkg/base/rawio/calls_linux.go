//go:build !race

package rawio

import (
	"unsafe"

	"golang.org/x/sys/unix"
)

// Read is unix.Read for a non-blocking descriptor.
func Read(fd int, p []byte) (int, error) { return call(unix.SYS_READ, fd, p) }

// Write is unix.Write for a non-blocking descriptor.
func Write(fd int, p []byte) (int, error) { return call(unix.SYS_WRITE, fd, p) }

// Events is unix.EpollWait without waiting.
func Events(epoll int, into []unix.EpollEvent) (int, error) {
	return call(unix.SYS_EPOLL_PWAIT, epoll, into)
}

func call[T any](number uintptr, fd int, p []T) (int, error) {
	n, _, errno := unix.RawSyscall6(number, uintptr(fd), uintptr(unsafe.Pointer(unsafe.SliceData(p))), uintptr(len(p)), 0, 0, 0)
	if errno != 0 {
		return -1, errno
	}
	return int(n), nil
}
