//go:build race

package rawio

import (
	"syscall"

	"golang.org/x/sys/unix"
)

func Read(fd int, p []byte) (int, error) { return syscall.Read(fd, p) }

func Write(fd int, p []byte) (int, error) { return syscall.Write(fd, p) }

func Events(epoll int, into []unix.EpollEvent) (int, error) { return unix.EpollWait(epoll, into, 0) }
