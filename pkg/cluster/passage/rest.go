package passage

import (
	"io"
	"net/http"
	"strconv"
	"sync"
)

// sent is the size of a node's writes of a response body, in bytes.
const sent = 256 << 10

var outgoing = sync.Pool{New: func() any { return new([sent]byte) }}

// rest is a ResponseWriter that drops the first skip bytes of the body.
type rest struct {
	http.ResponseWriter
	skip int64
}

// Rest wraps a node's ResponseWriter to honour the Skip header. If the body's source can seek, skipped bytes are not even read.
func Rest(w http.ResponseWriter, r *http.Request) http.ResponseWriter {
	skip, err := strconv.ParseInt(r.Header.Get(Skip), 10, 64)
	if err != nil || skip < 0 {
		skip = 0
	}
	return &rest{w, skip}
}

func (w *rest) WriteHeader(status int) {
	if size, err := strconv.ParseInt(w.Header().Get("Content-Length"), 10, 64); err == nil && w.skip > 0 {
		w.Header().Set("Content-Length", strconv.FormatInt(max(0, size-w.skip), 10))
	}
	w.ResponseWriter.WriteHeader(status)
}

func (w *rest) Write(p []byte) (int, error) {
	left := min(w.skip, int64(len(p)))
	w.skip -= left
	n, err := w.ResponseWriter.Write(p[left:])
	return int(left) + n, err
}

// ReadFrom implements io.ReaderFrom.
func (w *rest) ReadFrom(r io.Reader) (done int64, err error) {
	if part, ok := r.(*io.LimitedReader); ok && w.skip > 0 && w.skip <= part.N {
		if s, ok := part.R.(io.Seeker); ok {
			if _, err := s.Seek(w.skip, io.SeekCurrent); err != nil {
				return 0, err
			}
			part.N -= w.skip
			done, w.skip = w.skip, 0
		}
	}
	buf := outgoing.Get().(*[sent]byte)
	defer outgoing.Put(buf)
	for {
		n, err := r.Read(buf[:])
		if n > 0 {
			wrote, err := w.Write(buf[:n])
			if done += int64(wrote); err != nil {
				return done, err
			}
		}
		if err == io.EOF {
			return done, nil
		}
		if err != nil {
			return done, err
		}
	}
}
