package raftstore

import (
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"syscall"

	"github.com/cockroachdb/pebble/v2/vfs"
	"golang.org/x/sys/unix"

	"teahouse/pkg/base/invocation"
)

// inaccessible reports whether the system has refused an operation on a file: for its permissions, an I/O error or a limit. That says
// nothing about the file's content, so it is never a reason to give up data.
func inaccessible(err error) bool {
	errno, is := errors.AsType[syscall.Errno](err)
	return is && errno != syscall.ENOENT
}

// withUser adds what an operator needs to know to an error for which inaccessible is true.
func withUser(err error, dir string) error {
	if !inaccessible(err) {
		return err
	}
	err = fmt.Errorf("raftgroup: user %d cannot use the data directory %s, whose data stays in place: %w", os.Geteuid(), dir, err)
	if errors.Is(err, fs.ErrPermission) {
		return fmt.Errorf("%w; run chown -R %d %s and chmod -R u+rwX %[3]s", err, os.Geteuid(), invocation.Quote(dir))
	}
	return err
}

// lock keeps other processes out of a data directory.
func lock(dir string) (io.Closer, error) {
	name := filepath.Join(dir, lockFile)
	held, err := vfs.Default.Lock(name)
	_, cannotOpen := errors.AsType[*fs.PathError](err)
	taken := errors.Is(err, syscall.EAGAIN) || errors.Is(err, syscall.EACCES) || !inaccessible(err) // the last: by this process
	switch {
	case err == nil:
		return held, nil
	case cannotOpen:
		return nil, err
	case taken:
		return nil, fmt.Errorf("raftgroup: data directory %s is in use by another process", dir)
	}
	return nil, &fs.PathError{Op: "lock", Path: name, Err: err}
}

// checkAccess returns an error unless this process can read the files in dir that match the patterns, and in the matching directories
// may read every file and change every directory.
func checkAccess(dir string, patterns ...string) error {
	tree := os.DirFS(dir)
	check := func(name string, entry fs.DirEntry, err error) error {
		path := filepath.Join(dir, name)
		switch {
		case err != nil:
		case entry.IsDir():
			err = access(path, unix.R_OK|unix.W_OK|unix.X_OK)
		case entry.Type().IsRegular() && filepath.Dir(name) == ".": // these are small
			_, err = os.ReadFile(path)
		default:
			err = access(path, unix.R_OK)
		}
		if inaccessible(err) {
			return err
		}
		return nil
	}
	for _, pattern := range patterns {
		names, err := fs.Glob(tree, pattern)
		if err != nil {
			return err
		}
		for _, name := range names {
			if err := fs.WalkDir(tree, name, check); err != nil {
				return err
			}
		}
	}
	return nil
}

func access(path string, mode uint32) error {
	if err := unix.Faccessat(unix.AT_FDCWD, path, mode, unix.AT_EACCESS); err != nil {
		return &fs.PathError{Op: "access", Path: path, Err: err}
	}
	return nil
}
