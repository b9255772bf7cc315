//go:build !unix

package durable

import (
	"errors"
	"io/fs"
)

// lock fails, so nothing is swept on this system.
func lock(string) (unlock func(), err error) { return nil, errors.ErrUnsupported }

func isOwn(fs.DirEntry) bool { return false }
