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
	info, err := folder.Stat()
	if err != nil {
		return err
	}
	if err := checkFolder(path, info.Mode().Perm(), ownerOf(info), os.Geteuid()); err != nil || info.Mode().Perm()&0o077 == 0 {
		return err
	}
	if _, err := folder.Readdirnames(1); err != io.EOF {
		return fmt.Errorf("%w: other users can read directory %s (mode %04o): chmod 700 %[2]s", ErrUnsafe, path, info.Mode().Perm())
	}
	return folder.Chmod(0o700)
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
