package keyfile

import (
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
)

// open refuses a private file if other users might be able to read it.
func open(path string, flag int, others fs.FileMode) (*os.File, error) {
	if others&0o077 == 0o077 {
		if err := own(path); err != nil {
			return nil, err
		}
	}
	if info, err := os.Lstat(path); err == nil && !info.Mode().IsRegular() {
		return nil, fmt.Errorf("%w: %s is not a regular file", ErrUnsafe, path)
	}
	return os.OpenFile(path, flag, 0o600)
}

// closed implements Folder on Windows.
func closed(path string) error {
	if err := own(path); err != nil {
		return err
	}
	return os.MkdirAll(path, 0o700)
}

// own refuses a path outside the user's home directory.
func own(path string) error {
	home, err := os.UserHomeDir()
	if err != nil {
		return err
	}
	whole, err := filepath.Abs(path)
	if err != nil {
		return err
	}
	if in, err := filepath.Rel(home, whole); err != nil || in == ".." || strings.HasPrefix(in, `..\`) {
		return fmt.Errorf("%w: %s is outside %s, so other users may be able to read it", ErrUnsafe, path, home)
	}
	return nil
}

func restrict(string) bool { return false }
