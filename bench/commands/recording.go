package commands

import (
	"cmp"
	"errors"
	"io/fs"
	"os"
	"sync"
)

// recording is a file that a run writes as it goes. An earlier file keeps its content until the first write, or until a run that has
// started finishes. A nil recording stands for no file.
type recording struct {
	file     *os.File
	truncate func() error // takes effect once
	failed   error        // of the first failed write, for writers that ignore errors, such as the profiler
}

// record opens a recording, so that a bad path fails before the run. An empty name gives nil.
func record(name string, perm fs.FileMode) (*recording, error) {
	if name == "" {
		return nil, nil
	}
	file, err := os.OpenFile(name, os.O_CREATE|os.O_WRONLY, perm)
	if err != nil {
		return nil, err
	}
	return &recording{file: file, truncate: sync.OnceValue(func() error {
		info, err := file.Stat()
		if err != nil || !info.Mode().IsRegular() {
			return err
		}
		return file.Truncate(0)
	})}, nil
}

func (r *recording) Write(p []byte) (int, error) {
	if err := r.truncate(); err != nil {
		return 0, err
	}
	n, err := r.file.Write(p)
	r.failed = cmp.Or(r.failed, err)
	return n, err
}

func (r *recording) finish(started bool) error {
	switch {
	case r == nil:
		return nil
	case started:
		return errors.Join(r.truncate(), r.failed, r.file.Close())
	}
	return r.file.Close()
}
