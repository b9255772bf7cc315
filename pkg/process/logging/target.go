package logging

import (
	"fmt"
	"io"
	"os"
	"syscall"
)

// lines starts each entry on a new line, even after a partial write.
type lines struct {
	torn bool // the output ends in half a line
}

func (l *lines) writeTo(w io.Writer, line []byte) (n int, err error) {
	if l.torn {
		line = append([]byte{'\n'}, line...)
	}
	n, err = w.Write(line)
	if n > 0 {
		l.torn = line[n-1] != '\n'
	}
	return n, err
}

// stream is a target that is already open, such as standard error.
type stream struct {
	lines
	out io.Writer
}

func (s *stream) write(line []byte) error {
	_, err := s.writeTo(s.out, line)
	return err
}

func (*stream) reopen() error { return nil }
func (*stream) close()        {}

// file is a target at a path. At any time, the file may be renamed, deleted or truncated, or the
// disk may fill up.
type file struct {
	lines
	path string
	open *os.File // nil = could not be opened
	size int64    // the size at which torn was last known
}

func (f *file) write(line []byte) error {
	size, named := f.named()
	if !named {
		if err := f.reopen(); err != nil {
			return err
		}
		size, _ = f.named()
	}
	if size != f.size { // another process has written or truncated it, such as the previous one of a restart
		f.torn = endsInHalfLine(f.path, size)
	}
	n, err := f.writeTo(f.open, line)
	f.size = size + int64(n)
	return err
}

// endsInHalfLine reports whether a file of this size lacks its final newline. It is false if the file cannot be read.
func endsInHalfLine(path string, size int64) bool {
	if size == 0 {
		return false
	}
	in, err := os.OpenFile(path, os.O_RDONLY|syscall.O_NONBLOCK, 0)
	if err != nil {
		return false
	}
	defer in.Close()
	var last [1]byte
	_, err = in.ReadAt(last[:], size-1)
	return err == nil && last[0] != '\n'
}

// named reports whether the path still refers to the open file, and its size. It runs before every line, because
// a line written to a deleted file would be lost silently, and the check costs far less than the
// write. Truncation needs no check, since all writes append.
func (f *file) named() (size int64, named bool) {
	if f.open == nil {
		return 0, false
	}
	there, err := os.Stat(f.path)
	if err != nil {
		return 0, false
	}
	mine, err := f.open.Stat()
	return there.Size(), err == nil && os.SameFile(there, mine)
}

func (f *file) reopen() error {
	f.close()
	// With O_NONBLOCK, a named pipe without a reader is an error instead of a hang.
	open, err := os.OpenFile(f.path, os.O_APPEND|os.O_CREATE|os.O_WRONLY|syscall.O_NONBLOCK, 0o600)
	if err != nil {
		return fmt.Errorf("logging: %w", err)
	}
	f.open, f.size, f.torn = open, 0, false
	return nil
}

func (f *file) close() {
	if f.open != nil {
		f.open.Close()
		f.open = nil
	}
}
