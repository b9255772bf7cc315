package store

import (
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"

	"github.com/cockroachdb/pebble/v2/vfs"

	"teahouse/pkg/durable"
)

// Used reports whether a process has ever opened a data directory.
func Used(dir string) (bool, error) {
	_, err := os.Stat(filepath.Join(dir, identityFile))
	if errors.Is(err, fs.ErrNotExist) {
		return false, nil
	}
	return err == nil, err
}

// Hold keeps all other processes from opening a data directory, until it is closed.
func Hold(dir string) (io.Closer, error) {
	lock, err := vfs.Default.Lock(filepath.Join(dir, lockFile))
	if err != nil {
		return nil, fmt.Errorf("cannot lock %s; stop its node first: %w", dir, err)
	}
	return lock, nil
}

// Vacate moves the entries of a held data directory into the directory to, except those that stay. The identity goes last, so the directory
// counts as Used until all have moved.
func Vacate(dir, to string, stays func(name string) bool) error {
	entries, err := os.ReadDir(dir)
	if err != nil {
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
