//go:build unix

package keyfile

import (
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"syscall"
)

// open refuses a file for which others have one of the given permissions.
func open(path string, flag int, others fs.FileMode) (*os.File, error) {
	// O_NONBLOCK keeps a named pipe from blocking the open.
	file, err := os.OpenFile(path, flag|syscall.O_NOFOLLOW|syscall.O_NONBLOCK, 0o600)
	if err != nil {
		if target, linked := os.Readlink(path); linked == nil {
			return nil, fmt.Errorf("%w: %s is a symbolic link to %s: pass the target's path", ErrUnsafe, path, target)
		}
		return nil, err
	}
	info, err := file.Stat()
	if err == nil {
		err = checkFile(path, info.Mode(), ownerOf(info), os.Geteuid(), others)
	}
	if err != nil {
		file.Close()
		return nil, err
	}
	return file, nil
}

// closed implements Folder on Unix.
func closed(path string) error {
	if err := os.MkdirAll(path, 0o700); err != nil {
		return err
	}
	folder, err := os.OpenFile(path, os.O_RDONLY|syscall.O_DIRECTORY, 0)
	if errors.Is(err, fs.ErrPermission) {
		return fmt.Errorf("%w; use a directory owned by user %d", err, os.Geteuid())
	}
	if err != nil {
		return err
	}
	defer folder.Close()
	if err := claimEmpty(folder); err != nil {
		return err
	}
	info, err := folder.Stat()
	if err != nil {
		return err
	}
	return checkFolder(path, info.Mode(), ownerOf(info), os.Geteuid())
}

// directory is the part of *os.File that claimEmpty uses.
type directory interface {
	io.Seeker
	Readdirnames(n int) ([]string, error)
	Stat() (fs.FileInfo, error)
	Chmod(fs.FileMode) error
}

// claimEmpty makes the user's own empty directory private. Any other directory keeps its mode.
func claimEmpty(dir directory) error {
	if !isEmpty(dir) {
		return nil
	}
	before, err := dir.Stat()
	if err != nil {
		return err
	}
	if before.Mode()&0o077 == 0 || isShared(before.Mode()) || ownerOf(before) != os.Geteuid() {
		return nil
	}
	if before.Mode()&0o022 == 0 {
		return dir.Chmod(0o700)
	}

	// Others may have added an entry since the first check. This mode stops them, but is not yet one that Folder accepts,
	// so neither a crash nor a concurrent call can skip the second check.
	const unconfirmed = 0o710
	if err := dir.Chmod(unconfirmed); err != nil {
		return err
	}
	if isEmpty(dir) {
		return dir.Chmod(0o700)
	}
	after, err := dir.Stat()
	if err != nil {
		return err
	}
	if after.Mode().Perm() != unconfirmed {
		return nil // a concurrent call has decided
	}
	return dir.Chmod(before.Mode())
}

// isEmpty is false for a directory that cannot be listed.
func isEmpty(dir directory) bool {
	if _, err := dir.Seek(0, io.SeekStart); err != nil {
		return false
	}
	_, err := dir.Readdirnames(1)
	return err == io.EOF
}

func restrict(path string) bool {
	file, err := os.OpenFile(path, os.O_RDONLY|syscall.O_NOFOLLOW|syscall.O_NONBLOCK, 0)
	if err != nil {
		return false
	}
	defer file.Close()
	info, err := file.Stat()
	if err != nil || ownerOf(info) != os.Geteuid() || info.Mode()&0o022 != 0 || info.Mode()&0o077 == 0 {
		return false
	}
	return file.Chmod(info.Mode()&0o700) == nil
}

func ownerOf(info fs.FileInfo) int { return int(info.Sys().(*syscall.Stat_t).Uid) }
