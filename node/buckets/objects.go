package buckets

import (
	"crypto/md5"
	"encoding/base64"
	"encoding/hex"
	"errors"
	"net/http"
	"strings"
	"time"

	"teahouse/pkg/game"
	"teahouse/pkg/passage"
)

const (
	meta     = "X-Amz-Meta-"
	mostMeta = 4 << 10 // bytes of what goes with an object
)

// kept are the headers that an object has from its owner, beside his own.
var kept = []string{"Content-Type", "Content-Disposition", "Content-Encoding", "Content-Language", "Cache-Control", "Expires"}

// headers are what an object is to be served with.
func (a *ask) headers() (map[string]string, error) {
	all, size := make(map[string]string), 0
	add := func(name, value string) {
		all[name] = value
		size += len(name) + len(value)
	}
	for _, name := range kept {
		value := a.r.Header.Get(name)
		if name == "Content-Encoding" { // how the request is sent, not what is sent
			value = strings.TrimSuffix(strings.TrimPrefix(strings.TrimPrefix(value, "aws-chunked"), ","), ",aws-chunked")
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
		return nil, fault{http.StatusBadRequest, "MetadataTooLarge", "what goes with an object has 4 KiB at most"}
	}
	return all, nil
}

// refusesToDo finds headers that ask for more than this server does.
func (a *ask) refusesToDo() error {
	for name := range a.r.Header {
		switch {
		case name == "If-Match" || name == "If-None-Match", name == "X-Amz-Copy-Source", name == "X-Amz-Website-Redirect-Location",
			strings.HasPrefix(name, "X-Amz-Server-Side-Encryption"), strings.HasPrefix(name, "X-Amz-Object-Lock"), strings.HasPrefix(name, "X-Amz-Tagging"), strings.HasPrefix(name, "X-Amz-Grant"):
			return errNotHere
		}
	}
	return nil
}

// ends is when an object goes that is put now; zero = never.
func (s *Server) ends(b game.Bucket, now time.Time) time.Time {
	if b.Keep == 0 {
		return time.Time{}
	}
	return now.Add(b.Keep)
}

func (s *Server) put(a *ask) error {
	if err := errors.Join(a.only(), a.refusesToDo()); err != nil {
		return err
	}
	headers, err := a.headers()
	if err != nil {
		return err
	}
	now := s.cfg.Now()
	o, p, err := s.receive(a, game.Object{Bucket: a.in.ID, Name: a.name, At: now, Ends: now.Add(stalled)}, game.Part{Number: 1, At: now})
	if err != nil {
		return err
	}
	if o, err = s.publish(a, o, p, headers); err != nil {
		return err
	}
	a.w.Header().Set("ETag", `"`+o.Tag+`"`)
	return nil
}

// publish gives an object of one part its name, or gives it up.
func (s *Server) publish(a *ask, o game.Object, p game.Part, headers map[string]string) (game.Object, error) {
	now := s.cfg.Now()
	o.Size, o.Tag, o.Headers, o.At, o.Ends = p.Size, hex.EncodeToString(p.Sum), headers, now, s.ends(a.in, now)
	if err := s.cfg.Names.Publish(a.r.Context(), o, []uint64{p.ID}, now.Add(grace)); err != nil {
		s.abandon(a, o)
		return o, err
	}
	return o, nil
}

// checkSum compares a part with the MD5 that its request has, if any.
func (a *ask) checkSum(p game.Part) error {
	want := a.r.Header.Get("Content-Md5")
	if want != "" && want != base64.StdEncoding.EncodeToString(p.Sum[:md5.Size]) {
		return fault{http.StatusBadRequest, "BadDigest", "the body is not that of Content-MD5"}
	}
	return nil
}

func (s *Server) find(a *ask) (game.Object, error) {
	o, err := s.cfg.Names.Object(a.r.Context(), a.in.ID, a.name)
	if errors.Is(err, game.ErrNotFound) {
		err = errNoKey
	}
	return o, err
}

// get answers GET and HEAD, with ranges and conditions, as net/http does for files.
func (s *Server) get(a *ask) error {
	if err := a.only("response-content-type", "response-content-disposition", "response-cache-control"); err != nil {
		return err
	}
	o, err := s.find(a)
	if err != nil {
		return err
	}
	h := a.w.Header()
	h.Set("Content-Type", "application/octet-stream")
	for name, value := range o.Headers {
		h.Set(name, value)
	}
	for name, value := range a.query {
		if header, found := strings.CutPrefix(name, "response-"); found {
			h.Set(header, value[0])
		}
	}
	return s.send(a, o)
}

// send answers with an object's bytes.
func (s *Server) send(a *ask, o game.Object) error {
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
		s.cfg.Logger.Warn("an object breaks off on its way out", "object", o.ID, "error", c.failed)
		panic(http.ErrAbortHandler) // else what was sent would look like all
	}
	return nil
}

func (s *Server) delete(a *ask) error {
	if err := a.only(); err != nil {
		return err
	}
	if err := s.remove(a, a.name); err != nil {
		return err
	}
	a.w.WriteHeader(http.StatusNoContent)
	return nil
}

func (s *Server) remove(a *ask, name string) error {
	o, err := s.cfg.Names.Object(a.r.Context(), a.in.ID, name)
	if errors.Is(err, game.ErrNotFound) {
		return nil
	}
	if err != nil {
		return err
	}
	return s.cfg.Names.Remove(a.r.Context(), o, s.cfg.Now().Add(grace))
}
