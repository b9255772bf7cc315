package raftstore

import (
	"errors"
	"io"
	"io/fs"
	"os"
	"path/filepath"

	"teahouse/pkg/base/durable"
)

// Used reports whether a process has ever opened a data directory.
func Used(dir string) (bool, error) {
	_, err := os.Stat(filepath.Join(dir, identityFile))
	if errors.Is(err, fs.ErrNotExist) {
		return false, nil
	}
	return err == nil, withUser(err, dir)
}

// Hold keeps all other processes from opening a data directory, until it is closed.
func Hold(dir string) (io.Closer, error) {
	held, err := lock(dir)
	return held, withUser(err, dir)
}

// Vacate moves the entries of a held data directory, except those that stay, into the directory to. That must not exist, so nothing is
// overwritten. The identity goes last, so the directory counts as Used until all have moved.
func Vacate(dir, to string, stays func(name string) bool) error {
	entries, err := os.ReadDir(dir)
	if err != nil {
		return err
	}
	if err := os.Mkdir(to, 0o700); err != nil {
		return err
	}
	move := func(name string) error { return os.Rename(filepath.Join(dir, name), filepath.Join(to, name)) }
	for _, e := range entries {
		name := e.Name()
		if name == lockFile || name == identityFile || stays(name) {
			continue
		}
		if err := move(name); err != nil {
			return err
		}
	}
	return errors.Join(move(identityFile), durable.SyncFile(to), durable.SyncFile(dir))
}
