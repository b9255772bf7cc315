package rawio

import (
	"cmp"
	"io"
	"os"
)

// Pipe wraps an end of an os.Pipe to use raw system calls. The file must stay non-blocking, so nothing may call its Fd. Its deadlines
// and Close still apply. One goroutine at a time may use the result.
func Pipe(f *os.File) io.ReadWriter {
	raw, err := f.SyscallConn()
	if err != nil {
		return f
	}
	return pipe{in: newHalf("read", Read, raw.Read), out: newHalf("write", Write, raw.Write)}
}

// pipe needs no limit like longest: one call moves no more than the pipe holds.
type pipe struct{ in, out *half }

func (f pipe) Read(p []byte) (int, error) {
	n, err := f.in.transfer(p)
	if n == 0 && len(p) > 0 {
		return 0, cmp.Or(err, io.EOF)
	}
	return n, err
}

func (f pipe) Write(p []byte) (n int, err error) {
	for more := 0; n < len(p) && err == nil; n += more {
		more, err = f.out.transfer(p[n:])
	}
	return n, err
}
