// Package keyfile opens key files, and directories that hold hidden game state, only if no other
// user can have read or changed them:
//
//	secret, err := keyfile.ReadPrivate("/etc/teahouse/session.key", 4096)
//	cert, err := keyfile.ReadPublic("/etc/teahouse/ca.pem", 1<<16)
//	err := keyfile.Folder("/var/lib/teahouse") // makes it, if need be
//
// It checks the owner and mode of the opened file, so the file cannot be swapped between check and use.
// The last path element must not be a symbolic link, which a user with write access to the directory
// could redirect; parent directories may be links. (Kubernetes mounts a secret's files as links, so name
// them through its ..data directory.) A file must belong to this process's user or to root. A file of
// root's may also be group-readable if the process is not root, which is how a non-root container gets its keys.
//
// On Windows, a file or directory counts as private only if it is inside the user's home directory, which
// Windows closes to other users. That is enough for a player's login; gateways and nodes do not run there.
//
// Errors name the path, say what to do, and never show a file's content. Parent directories and access
// control lists are not checked. Any package may import this one.
package keyfile

import (
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"

	"teahouse/pkg/base/invocation"
)

// ErrUnsafe means that other users may have read or changed a file. Errors that wrap it say what to do.
var ErrUnsafe = errors.New("unsafe file")

// ReadPrivate returns the content of a file that only its owner may read. One of more than max bytes
// is refused.
func ReadPrivate(path string, max int64) ([]byte, error) { return read(path, max, 0o077) }

// ReadPublic returns the content of a file that everybody may read and only its owner may change, such
// as a certificate that decides whom to trust.
func ReadPublic(path string, max int64) ([]byte, error) { return read(path, max, 0o022) }

// OpenPrivate is os.OpenFile for a file that only its owner may read. With O_CREATE, the mode is 0600.
func OpenPrivate(path string, flag int) (*os.File, error) { return open(path, flag, 0o077) }

func read(path string, max int64, others fs.FileMode) ([]byte, error) {
	file, err := open(path, os.O_RDONLY, others)
	if err != nil {
		return nil, err
	}
	defer file.Close()
	content, err := io.ReadAll(io.LimitReader(file, max+1))
	if err != nil {
		return nil, err
	}
	if int64(len(content)) > max {
		return nil, fmt.Errorf("%s is larger than the limit of %d bytes; check that it is the right file", path, max)
	}
	return content, nil
}

func checkFile(path string, mode fs.FileMode, owner, me int, others fs.FileMode) error {
	if !mode.IsRegular() {
		return fmt.Errorf("%w: %s is not a regular file", ErrUnsafe, path)
	}
	if owner != me && owner != 0 {
		return fmt.Errorf("%w: %s belongs to user %d but this process runs as user %d: chown %[4]d %[2]s", ErrUnsafe, invocation.Quote(path), owner, me)
	}
	if owner != me {
		others &^= 0o040
	}
	if mode&others != 0 {
		return fmt.Errorf("%w: %s has mode %04o, which gives other users access: chmod %o %[2]s", ErrUnsafe, invocation.Quote(path), mode.Perm(), mode.Perm()&^others)
	}
	return nil
}

// Folder creates a directory and its parents with mode 0700, or checks an existing one, which must belong to
// this process's user and be closed to others. An empty directory that others can read or write, as mkdir usually leaves
// it, is changed to 0700. A non-empty one is refused, because others may have changed its contents or rely on their access.
func Folder(path string) error { return closed(path) }

// Restrict takes read access to a file or directory from other users, and reports whether it did. It is for restored data, not for keys,
// which must be replaced once exposed. It changes nothing that is a link, belongs to another user or is writable by others.
func Restrict(path string) bool { return restrict(path) }

// checkFolder rejects a directory that another user owns or can access.
func checkFolder(path string, mode fs.FileMode, owner, me int) error {
	switch {
	case owner != me:
		return fmt.Errorf("%w: directory %s belongs to user %d but this process runs as user %d: chown %[4]d %[2]s, or use a subdirectory that this user owns", ErrUnsafe, invocation.Quote(path), owner, me)
	case isShared(mode):
		return fmt.Errorf("%w: directory %s is shared with other users: use a subdirectory", ErrUnsafe, path)
	case mode&0o022 != 0:
		return fmt.Errorf("%w: other users can write to directory %s (mode %04o): use a new one, or inspect its contents and chmod 700 %[2]s", ErrUnsafe, invocation.Quote(path), mode.Perm())
	case mode&0o077 != 0:
		return fmt.Errorf("%w: other users can read directory %s (mode %04o): chmod 700 %[2]s", ErrUnsafe, invocation.Quote(path), mode.Perm())
	}
	return nil
}

// isShared reports whether a directory is meant for several users, like /tmp. No umask sets the sticky bit.
func isShared(mode fs.FileMode) bool { return mode&fs.ModeSticky != 0 && mode&0o022 != 0 }
