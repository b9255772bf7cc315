package buckets

import (
	"bytes"
	"crypto/md5"
	"encoding/base64"
	"encoding/hex"
	"encoding/xml"
	"errors"
	"fmt"
	"io"
	"net/http"
	"slices"
	"strings"
	"time"

	"teahouse/pkg/cluster/passage"
	"teahouse/pkg/store"
)

const (
	meta     = "X-Amz-Meta-"
	mostMeta = 4 << 10 // bytes of an object's headers and metadata
)

// kept are the standard headers that are stored with an object, besides the uploader's x-amz-meta-* headers.
var kept = []string{"Content-Type", "Content-Disposition", "Content-Encoding", "Content-Language", "Cache-Control", "Expires"}

// headers returns the request's headers that are to be stored and served with the object.
func (a *request) headers() (map[string]string, error) {
	all, size := make(map[string]string), 0
	add := func(name, value string) {
		all[name] = value
		size += len(name) + len(value)
	}
	for _, name := range kept {
		value := strings.Join(a.r.Header.Values(name), ",")
		if name == "Content-Encoding" && strings.Contains(value, "aws-chunked") { // describes the transfer, not the content
			value = strings.Join(slices.DeleteFunc(list(a.r.Header, name), func(coding string) bool { return coding == "aws-chunked" }), ", ")
		}
		if value != "" {
			add(name, value)
		}
	}
	for name, values := range a.r.Header {
		if strings.HasPrefix(name, meta) {
			add(name, strings.Join(values, ","))
		}
	}
	if size > mostMeta {
		return nil, fault{http.StatusBadRequest, "MetadataTooLarge", "the object's headers and metadata exceed 4 KiB"}
	}
	return all, nil
}

// ends returns the expiry of an object that is stored now; zero = never.
func (s *Server) ends(b store.Bucket, now time.Time) time.Time {
	if b.Keep == 0 {
		return time.Time{}
	}
	return now.Add(b.Keep)
}

func (s *Server) put(a *request) error {
	headers, err := a.headers()
	if err != nil {
		return err
	}
	body, size, err := a.body()
	if err != nil {
		return err
	}
	o, err := s.store(a, body, size, headers)
	if err != nil {
		return err
	}
	a.w.Header().Set("ETag", `"`+o.Tag+`"`)
	return nil
}

// store writes an object of one part under the request's key.
func (s *Server) store(a *request, body io.Reader, size int64, headers map[string]string) (store.Object, error) {
	if _, err := s.checkWrite(a); err != nil { // fail before the upload; commit checks again
		return store.Object{}, err
	}
	now := s.cfg.Now()
	o, p, err := s.receive(a, body, size, store.Object{Bucket: a.in.ID, Name: a.name, At: now}, store.Part{Number: 1, At: now})
	if err != nil {
		return o, err
	}
	return s.publish(a, o, p, headers)
}

// publish makes an object of one part visible under its name. On failure it deletes the object.
func (s *Server) publish(a *request, o store.Object, p store.Part, headers map[string]string) (store.Object, error) {
	now := s.cfg.Now()
	o.Size, o.Tag, o.Headers, o.At, o.Ends = p.Size, hex.EncodeToString(p.Sum), headers, now, s.ends(a.in, now)
	if err := s.commit(a, o, []uint64{p.ID}); err != nil {
		s.abandon(a, o)
		return o, err
	}
	return o, nil
}

// checkSum compares the MD5 of a body with the request's Content-MD5, if any.
func (a *request) checkSum(sum []byte) error {
	values := a.r.Header.Values("Content-Md5")
	if len(values) == 0 {
		return nil
	}
	want, err := base64.StdEncoding.DecodeString(values[0])
	if err != nil || len(want) != md5.Size {
		return fault{http.StatusBadRequest, "InvalidDigest", "Content-MD5 must be the base64 encoding of 16 bytes"}
	}
	if !bytes.Equal(want, sum) {
		return fault{http.StatusBadRequest, "BadDigest", "the body does not match Content-MD5; send it again"}
	}
	return nil
}

func (s *Server) find(a *request) (store.Object, error) {
	o, err := s.cfg.Names.Object(a.r.Context(), a.in.ID, a.name)
	if errors.Is(err, store.ErrNotFound) {
		err = errNoKey
	}
	return o, err
}

// get answers GET and HEAD, with ranges and conditions, as net/http does for files.
func (s *Server) get(a *request) error {
	o, err := s.find(a)
	if err != nil {
		return err
	}
	h := a.w.Header()
	switch checkRead(a.r.Header, "", o) {
	case http.StatusPreconditionFailed:
		return errPrecondition
	case http.StatusNotModified:
		a.r.Header.Set("If-None-Match", "*") // ServeContent writes the 304
	}
	a.r.Header.Del("If-Match") // ServeContent would refuse an ETag without quotes
	a.r.Header.Del("If-Unmodified-Since")
	if !satisfiable(a.r, o) {
		h.Set("Content-Range", fmt.Sprintf("bytes */%d", o.Size))
		return fault{http.StatusRequestedRangeNotSatisfiable, "InvalidRange", fmt.Sprintf("the range is malformed or outside the object, which has %d bytes", o.Size)}
	}
	h.Set("Content-Type", "application/octet-stream")
	h.Set("Content-Length", fmt.Sprint(o.Size)) // ServeContent omits it for an object with a Content-Encoding
	for name, value := range o.Headers {
		if strings.HasPrefix(name, meta) {
			name = strings.ToLower(name) // SDKs pass the name to applications as it is sent
		}
		h[name] = []string{value}
	}
	for name, value := range a.query {
		if header, found := strings.CutPrefix(name, "response-"); found {
			h.Set(header, value[0])
		}
	}
	return s.send(a, o)
}

// send answers with an object's bytes.
func (s *Server) send(a *request, o store.Object) error {
	a.w.Header().Set("ETag", `"`+o.Tag+`"`)
	s.gets.Add(1)
	if a.r.Method == http.MethodHead {
		http.ServeContent(a.w, a.r, "", o.At, &content{size: o.Size})
		return nil
	}
	c, err := s.open(a.r.Context(), o)
	if err != nil {
		return err
	}
	defer c.Close()
	http.ServeContent(passage.Rest(a.w, a.r), a.r, "", o.At, c)
	if c.failed != nil {
		s.cfg.Logger.Warn("object download aborted: cannot read a piece", "object", o.ID, "error", c.failed)
		panic(http.ErrAbortHandler) // or the partial body would look complete
	}
	return nil
}

func (s *Server) delete(a *request) error {
	if err := s.remove(a, a.name, list(a.r.Header, "If-Match")); err != nil {
		return err
	}
	a.w.WriteHeader(http.StatusNoContent)
	return nil
}

// remove deletes an object if it has one of the ETags; nil = whichever it has. Deleting a missing object succeeds.
func (s *Server) remove(a *request, name string, tags []string) error {
	o, err := s.cfg.Names.Object(a.r.Context(), a.in.ID, name)
	switch {
	case errors.Is(err, store.ErrNotFound):
		return nil
	case err != nil:
		return err
	case tags == nil:
		return s.cfg.Names.Remove(a.r.Context(), o, s.cfg.Now().Add(grace))
	case !matches(tags, o):
		return errPrecondition
	}
	return conflict(s.cfg.Names.RemoveCurrent(a.r.Context(), o.ID, s.cfg.Now().Add(grace)))
}

// tagging answers that an object has no tags, which holds for all. The AWS CLI asks before a multipart copy.
func (s *Server) tagging(a *request) error {
	if _, err := s.find(a); err != nil {
		return err
	}
	answer(a.w, http.StatusOK, struct {
		XMLName xml.Name `xml:"Tagging"`
		Space   string   `xml:"xmlns,attr"`
		TagSet  struct{}
	}{Space: space})
	return nil
}
