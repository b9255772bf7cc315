// Package durable writes small files atomically: after a process crash or power failure, a file
// is either complete or absent.
//
//	err := durable.Replace(filepath.Join(dir, "disk.json"), text, 0o600)
//	err := durable.Create(filepath.Join(dir, "cluster.secret"), text, 0o600) // wraps fs.ErrExist if it is there
//
// It writes a temporary file, syncs it, moves it into place and syncs the directory. Every file in
// a data directory must be written this way, including format migrations, unless a library owns it
// (Pebble, Raft snapshots, SQLite); deploy/systest checks that.
//
// A crash may leave a temporary file ending in ".tmp", which is never read. Its writer holds a lock
// on it, so any process can tell whether it is abandoned. Replace and Create remove such leftovers
// of their own file, and a process calls Sweep for its directories when it starts. TempDir does the
// same for temporary directories.
//
// Any package may import it.
package durable

import (
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"runtime"
)

// Replace creates or overwrites a file with data. Of two concurrent calls, one wins.
func Replace(name string, data []byte, mode fs.FileMode) error {
	Sweep(filepath.Dir(name), filepath.Base(name))
	return Put(name, mode, os.Rename, all(data))
}

// Create creates a file that must not exist yet. Otherwise the error wraps fs.ErrExist, as it does
// for the loser of two concurrent calls.
func Create(name string, data []byte, mode fs.FileMode) error {
	Sweep(filepath.Dir(name), filepath.Base(name))
	// A link, unlike a rename, fails if the file exists.
	return Put(name, mode, os.Link, all(data))
}

func all(data []byte) func(io.Writer) error {
	return func(f io.Writer) error {
		_, err := f.Write(data)
		return err
	}
}

// Put streams a file that is too large for memory: write produces the content, and place moves the synced temporary file to
// its name. If either fails, Put wraps the error and removes the temporary file.
func Put(name string, mode fs.FileMode, place func(from, to string) error, write func(io.Writer) error) (err error) {
	dir := filepath.Dir(name)
	var temp *os.File
	_, unlock, err := createLocked(func() (path string, err error) {
		temp.Close()                                                   // that of the previous attempt, or nil
		temp, err = os.CreateTemp(dir, filepath.Base(name)+tempSuffix) // mode 0600
		if err != nil {
			return "", err
		}
		return temp.Name(), nil
	})
	if err != nil {
		temp.Close()
		return fmt.Errorf("durable: %w", err)
	}
	defer unlock()
	defer func() {
		if removed := os.Remove(temp.Name()); !errors.Is(removed, fs.ErrNotExist) {
			err = errors.Join(err, removed)
		}
	}()
	if err = write(temp); err == nil {
		err = temp.Chmod(mode)
	}
	if err == nil {
		err = temp.Sync()
	}
	if err = errors.Join(err, temp.Close()); err != nil {
		return fmt.Errorf("durable: %s: %w", name, err)
	}
	if err = place(temp.Name(), name); err != nil {
		return fmt.Errorf("durable: %w", err)
	}
	return SyncFile(dir)
}

// SyncFile flushes a file's content, or a directory's entries, to disk.
func SyncFile(name string) error {
	if info, err := os.Stat(name); runtime.GOOS == "windows" && err == nil && info.IsDir() {
		return nil // Windows persists directory entries itself and cannot sync a directory
	}
	f, err := os.Open(name)
	if err != nil {
		return err
	}
	return errors.Join(f.Sync(), f.Close())
}
