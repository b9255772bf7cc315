package durable

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"strings"
)

const (
	// tempSuffix follows the name of a temporary file or directory. Package os replaces the asterisk with digits.
	tempSuffix = ".*.tmp"
	// tempDirPrefix marks the directories of TempDir among those of other programs.
	tempDirPrefix = "teahouse-"
	// maxCreates limits the attempts to create a temporary file that other processes sweep away before it is locked.
	maxCreates = 100
)

// tempName matches a name with tempSuffix, and captures the part before it.
var tempName = regexp.MustCompile(`^(.+)\.\d+\.tmp$`)

// errLocked means that another open file holds the lock.
var errLocked = errors.New("in use")

// Sweep removes the temporary files that killed processes have left in dir while they wrote the file name, or any file if name
// is empty. Those of running processes stay, and so do those that it cannot remove.
func Sweep(dir, name string) {
	sweep(dir, func(target string, e fs.DirEntry) bool {
		wanted := name == "" || name == target
		return wanted && e.Type().IsRegular()
	})
}

// TempDir creates a private directory in os.TempDir, whose name includes purpose. The caller must call remove. If the process is
// killed first, the next call of TempDir in any process of the user removes the directory.
func TempDir(purpose string) (dir string, remove func() error, err error) {
	sweep(os.TempDir(), func(target string, e fs.DirEntry) bool {
		return strings.HasPrefix(target, tempDirPrefix) && e.IsDir() && isOwn(e)
	})
	dir, unlock, err := createLocked(func() (string, error) { return os.MkdirTemp("", tempDirPrefix+purpose+tempSuffix) })
	if err != nil {
		return "", nil, fmt.Errorf("durable: %w", err)
	}
	return dir, func() error {
		defer unlock()
		return os.RemoveAll(dir)
	}, nil
}

// sweep removes the temporary entries of dir that match and are not locked.
func sweep(dir string, matches func(target string, e fs.DirEntry) bool) {
	entries, _ := os.ReadDir(dir) // the next sweep finds what this one misses
	for _, e := range entries {
		parts := tempName.FindStringSubmatch(e.Name())
		if parts == nil || !matches(parts[1], e) {
			continue
		}
		path := filepath.Join(dir, e.Name())
		if unlock, err := lock(path); err == nil {
			os.RemoveAll(path)
			unlock()
		}
	}
}

// createLocked calls create, and locks its result against sweeps. On a file system without locks it succeeds too, because a
// sweep removes only what it has locked.
func createLocked(create func() (path string, err error)) (path string, unlock func(), err error) {
	for range maxCreates {
		path, err = create()
		if err != nil {
			return "", nil, err
		}
		unlock, err = lock(path)
		switch {
		case err == nil:
			return path, unlock, nil
		case !errors.Is(err, errLocked) && !errors.Is(err, fs.ErrNotExist):
			return path, func() {}, nil
		}
	}
	return "", nil, fmt.Errorf("%s: %w", path, err)
}
