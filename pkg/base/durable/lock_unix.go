//go:build unix

package durable

import (
	"errors"
	"io/fs"
	"os"
	"syscall"
)

// lock takes the exclusive lock of a file or directory without waiting. The kernel releases it when the process ends.
func lock(path string) (unlock func(), err error) {
	const flags = syscall.O_NOFOLLOW | syscall.O_NONBLOCK
	f, err := os.OpenFile(path, os.O_RDWR|flags, 0) // NFS locks only a file that is open for writing
	if err != nil {
		f, err = os.OpenFile(path, os.O_RDONLY|flags, 0)
	}
	if err != nil {
		return nil, err
	}
	err = syscall.Flock(int(f.Fd()), syscall.LOCK_EX|syscall.LOCK_NB)
	if errors.Is(err, syscall.EWOULDBLOCK) {
		err = errLocked
	}
	if err == nil {
		_, err = os.Lstat(path) // the previous holder may have removed it
	}
	if err != nil {
		f.Close()
		return nil, err
	}
	return func() { f.Close() }, nil
}

// isOwn reports whether the process's user owns an entry.
func isOwn(e fs.DirEntry) bool {
	info, err := e.Info()
	return err == nil && int(info.Sys().(*syscall.Stat_t).Uid) == os.Geteuid()
}
