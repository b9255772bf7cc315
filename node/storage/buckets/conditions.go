package buckets

import (
	"errors"
	"net/http"
	"slices"
	"strings"
	"time"

	"teahouse/pkg/store"
)

// matches reports whether one of the ETags, quoted or not, is the object's.
func matches(tags []string, o store.Object) bool {
	return slices.ContainsFunc(tags, func(tag string) bool { return tag == "*" || strings.Trim(tag, `"`) == o.Tag })
}

// matchesWeakly is the comparison of If-None-Match, which ignores a W/ that a proxy has added.
func matchesWeakly(tags []string, o store.Object) bool {
	return slices.ContainsFunc(tags, func(tag string) bool { return matches([]string{strings.TrimPrefix(tag, "W/")}, o) })
}

// checkRead evaluates the four If-* headers, each with prefix before its name, in the order of RFC 9110. It returns 200, 304 or 412.
func checkRead(h http.Header, prefix string, o store.Object) int {
	modified := o.At.Truncate(time.Second)
	if tags := list(h, prefix+"If-Match"); tags != nil {
		if !matches(tags, o) {
			return http.StatusPreconditionFailed
		}
	} else if at, err := http.ParseTime(h.Get(prefix + "If-Unmodified-Since")); err == nil && modified.After(at) {
		return http.StatusPreconditionFailed
	}
	if tags := list(h, prefix+"If-None-Match"); tags != nil {
		if matchesWeakly(tags, o) {
			return http.StatusNotModified
		}
	} else if at, err := http.ParseTime(h.Get(prefix + "If-Modified-Since")); err == nil && !modified.After(at) {
		return http.StatusNotModified
	}
	return http.StatusOK
}

// satisfiable reports whether http.ServeContent will accept the request's range. Its own refusal is plain text, which S3 clients cannot parse.
func satisfiable(r *http.Request, o store.Object) bool {
	if r.Header.Get("Range") == "" {
		return true
	}
	probe, w := *r, &statusWriter{header: http.Header{"Etag": {`"` + o.Tag + `"`}, "Content-Type": nil}}
	probe.Method = http.MethodHead
	http.ServeContent(w, &probe, "", o.At, &content{size: o.Size})
	if o.Size == 0 && r.Header.Get("If-Range") == "" { // net/http ignores the range; S3 does not
		return w.status == http.StatusNotModified
	}
	return w.status != http.StatusRequestedRangeNotSatisfiable
}

// statusWriter discards a response except for its status.
type statusWriter struct {
	header http.Header
	status int
}

func (w *statusWriter) Header() http.Header         { return w.header }
func (w *statusWriter) WriteHeader(status int)      { w.status = status }
func (w *statusWriter) Write(p []byte) (int, error) { return len(p), nil }

// checkWrite evaluates If-Match and If-None-Match for a write. It returns the object that the write may replace
// (ID 0 = the key must stay free), or nil if the request has no condition.
func (s *Server) checkWrite(a *request) (*store.Object, error) {
	match, noneMatch := list(a.r.Header, "If-Match"), list(a.r.Header, "If-None-Match")
	if match == nil && noneMatch == nil {
		return nil, nil
	}
	o, err := s.find(a)
	switch {
	case err == errNoKey && match == nil:
		return &store.Object{}, nil
	case err != nil:
		return nil, err
	case match != nil && !matches(match, o), matchesWeakly(noneMatch, o):
		return nil, errPrecondition
	}
	return &o, nil
}

// commit publishes an object if the request's conditions hold at that moment.
func (s *Server) commit(a *request, o store.Object, parts []uint64) error {
	previous, err := s.checkWrite(a)
	if err != nil {
		return err
	}
	if previous == nil {
		return s.cfg.Names.Publish(a.r.Context(), o, parts, o.At.Add(grace))
	}
	err = s.cfg.Names.PublishOver(a.r.Context(), o, parts, o.At.Add(grace), previous.ID)
	if errors.Is(err, store.ErrReplaced) {
		if _, err := s.checkWrite(a); err != nil {
			return err
		}
	}
	return conflict(err)
}

// conflict returns the S3 error for an object that changed between the check of a condition and the write. Other errors pass through.
func conflict(err error) error {
	if errors.Is(err, store.ErrReplaced) {
		return fault{http.StatusConflict, "ConditionalRequestConflict", "another request changed the object at the same time; retry"}
	}
	return err
}
