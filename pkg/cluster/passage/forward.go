package passage

import (
	"io"
	"log"
	"net/http"
	"net/http/httputil"
	"sync"
	"time"
)

const (
	// Copied is the size of the copy buffer, in bytes. Each direction in use needs one.
	Copied = 128 << 10
	// stalled is how long a client may take for one read or write.
	stalled = 30 * time.Second
)

// Forward proxies a request and its response at the pace of the slower side. It has no overall timeout, only one for stalls.
type Forward struct {
	To http.RoundTripper
	// Change prepares the outgoing request. Headers that are internal to the cluster have been removed from it.
	Change func(out *http.Request)
	// Answered, if set, is called with the response's status, and may set additional headers for the client.
	Answered func(status int)
	// Failed answers the client if no response arrives. Required.
	Failed func(err error)
}

// Serve reports whether the client got the whole response. If not, the caller must close the connection so that the client notices.
func (f Forward) Serve(w http.ResponseWriter, r *http.Request) (all bool) {
	on := http.NewResponseController(w)
	r = r.WithContext(r.Context())
	r.Body = &paced{r.Body, on}
	defer func() {
		if e := recover(); e != nil && e != http.ErrAbortHandler {
			panic(e)
		}
	}()
	(&httputil.ReverseProxy{
		Transport: f.To, BufferPool: buffers{}, ErrorLog: log.New(io.Discard, "", 0),
		Rewrite: func(p *httputil.ProxyRequest) {
			p.Out.URL.RawQuery = p.In.URL.RawQuery // unchanged, because it may be signed
			for _, name := range []string{"Connection", "Upgrade", Asker, Skip} {
				p.Out.Header.Del(name)
			}
			f.Change(p.Out)
		},
		ModifyResponse: func(resp *http.Response) error {
			if f.Answered != nil {
				f.Answered(resp.StatusCode)
			}
			resp.Body = whole{resp.Body}
			return nil
		},
		ErrorHandler: func(_ http.ResponseWriter, _ *http.Request, err error) { f.Failed(err) },
	}).ServeHTTP(&pacedWriter{w, on}, r)
	return true
}

// buffers is the pool of copy buffers that all Forwards share.
type buffers struct{}

var free = sync.Pool{New: func() any { return new([Copied]byte) }}

func (buffers) Get() []byte  { return free.Get().(*[Copied]byte)[:] }
func (buffers) Put(b []byte) { free.Put((*[Copied]byte)(b)) }

// whole is a response body that fills the buffer on each Read, because a node's data arrives in small pieces.
type whole struct{ io.ReadCloser }

func (r whole) Read(p []byte) (int, error) {
	n, err := io.ReadFull(r.ReadCloser, p)
	if err == io.ErrUnexpectedEOF && n > 0 {
		err = nil // the next Read reports how the body ended
	}
	return n, err
}

// paced renews the client's deadline before each read of the request body.
type paced struct {
	io.ReadCloser
	on *http.ResponseController
}

func (r *paced) Read(p []byte) (int, error) {
	r.on.SetReadDeadline(time.Now().Add(stalled))
	return r.ReadCloser.Read(p)
}

// pacedWriter renews the client's deadline before each write of the response.
type pacedWriter struct {
	http.ResponseWriter
	on *http.ResponseController
}

// WriteHeader drops a node's 1xx status. net/http sends the client its own 100 Continue when the body is read.
func (w *pacedWriter) WriteHeader(status int) {
	if status >= http.StatusOK {
		w.ResponseWriter.WriteHeader(status)
	}
}

func (w *pacedWriter) Write(p []byte) (int, error) {
	w.on.SetWriteDeadline(time.Now().Add(stalled))
	return w.ResponseWriter.Write(p)
}

func (w *pacedWriter) Unwrap() http.ResponseWriter { return w.ResponseWriter }
