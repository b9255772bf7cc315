package buckets

import (
	"errors"
	"io"
	"net/http"
	"net/url"
	"strings"
	"unicode/utf8"

	"teahouse/node/buckets/sigv4"
	"teahouse/pkg/game"
)

// Prefix may begin the path of a request. Clients that know no folder in a server's address leave it out.
const Prefix = "/objects/"

const (
	mostName   = 1024     // bytes
	mostObject = 50 << 30 // bytes
	mostPart   = 5 << 30  // bytes that come in one request
	mostXML    = 2 << 20  // bytes
)

// ask is a request of somebody who may make it.
type ask struct {
	w     http.ResponseWriter
	r     *http.Request
	query url.Values
	claim *sigv4.Claim   // nil = an operator's or a player's, who has proved himself otherwise
	key   game.BucketKey // of an operator: none
	in    game.Bucket
	name  string // of the object; "" = the bucket
}

// Serve answers those whom a gateway has let in, or, with operator, one who may do everything.
func (s *Server) Serve(operator bool) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		a := &ask{w: w, r: r}
		if operator {
			if rest, found := strings.CutPrefix(r.URL.Path, manage); found {
				s.manage(a, rest)
				return
			}
		} else if player, ok := forPlayer(r); ok {
			if err := s.clips(a, player); err != nil {
				s.refuseClip(a, err)
			}
			return
		}
		err := s.admit(a, operator)
		if err == nil {
			err = s.route(a)
		}
		if err != nil {
			s.refuse(w, r, err)
		}
	})
}

// admit finds out who asks, and for what. Nothing of the body is read.
func (s *Server) admit(a *ask, operator bool) (err error) {
	if !operator {
		if a.claim, err = sigv4.Read(a.r, s.cfg.Now()); err != nil {
			return err
		}
	}
	if a.query, err = url.ParseQuery(a.r.URL.RawQuery); err != nil {
		return invalid("the query cannot be read")
	}
	path, inFolder := strings.CutPrefix(a.r.URL.Path, Prefix)
	if !inFolder {
		path = strings.TrimPrefix(a.r.URL.Path, "/")
		if path+"/" == Prefix[1:] {
			path = ""
		}
	}
	bucket, name, _ := strings.Cut(path, "/")
	access := ""
	if a.claim != nil {
		access = a.claim.Access
	}
	key, isKey, in, isBucket, err := s.look(a.r.Context(), access, bucket)
	if err != nil {
		return err
	}
	if a.claim != nil {
		if err := a.claim.Verify(key.Secret); err != nil || !isKey { // in this order, so that both take equally long
			return sigv4.ErrWrong
		}
	}
	a.key, a.in, a.name = key, in, name
	switch {
	case bucket == "":
		return nil
	case !isBucket && (a.r.Method == http.MethodPut && name == ""):
		return fault{http.StatusForbidden, "AccessDenied", "operators make buckets: admin objects bucket set NAME"}
	case !isBucket:
		return errNoBucket
	case a.claim != nil && key.Owner != in.Owner:
		return errDenied
	case key.ReadsOnly && a.r.Method != http.MethodGet && a.r.Method != http.MethodHead:
		return errDenied
	}
	return checkName(name)
}

// checkName refuses what somebody on the way, or a folder that it is put into later, could take for another name.
func checkName(name string) error {
	if len(name) > mostName {
		return fault{http.StatusBadRequest, "KeyTooLongError", "a name has 1024 bytes at most"}
	}
	if !utf8.ValidString(name) || strings.ContainsFunc(name, func(r rune) bool { return r < ' ' || r == 0x7f || r == 0xfffe || r == 0xffff }) {
		return invalid("a name is UTF-8, without control characters")
	}
	for part := range strings.SplitSeq(name, "/") {
		if part == "." || part == ".." {
			return invalid("no part of a name is . or ..")
		}
	}
	return nil
}

// only reports whether the query has nothing but these names and those that mean nothing here. What is not understood must not be ignored.
func (a *ask) only(names ...string) error {
	for name := range a.query {
		known := name == "x-id" || strings.HasPrefix(name, "X-Amz-") && a.claim != nil && a.claim.URL
		for _, n := range names {
			known = known || n == name
		}
		if !known {
			return errNotHere
		}
	}
	return nil
}

func (s *Server) route(a *ask) error {
	q, verb := a.query, a.r.Method
	switch {
	case a.in.Name == "" && verb == http.MethodGet:
		return s.listBuckets(a)
	case a.in.Name == "":
		return errNotHere
	case a.name == "":
		return s.routeBucket(a)
	case q.Has("uploadId") && verb == http.MethodPut:
		return s.putPart(a)
	case q.Has("uploadId") && verb == http.MethodPost:
		return s.complete(a)
	case q.Has("uploadId") && verb == http.MethodDelete:
		return s.abort(a)
	case q.Has("uploadId") && verb == http.MethodGet:
		return s.listParts(a)
	case q.Has("uploads") && verb == http.MethodPost:
		return s.begin(a)
	}
	switch verb {
	case http.MethodGet, http.MethodHead:
		return s.get(a)
	case http.MethodPut:
		return s.put(a)
	case http.MethodDelete:
		return s.delete(a)
	}
	return errNotHere
}

func (s *Server) routeBucket(a *ask) error {
	q := a.query
	switch verb := a.r.Method; {
	case verb == http.MethodHead:
		return a.only()
	case verb == http.MethodGet && q.Has("location"):
		answer(a.w, http.StatusOK, location{Space: space})
		return nil
	case verb == http.MethodGet && q.Has("uploads"):
		return s.listUploads(a)
	case verb == http.MethodGet:
		return s.list(a)
	case verb == http.MethodPost && q.Has("delete"):
		return s.deleteMany(a)
	case verb == http.MethodPut && len(q) == 0:
		return fault{http.StatusConflict, "BucketAlreadyOwnedByYou", "operators make buckets, and this one is there"}
	}
	return errNotHere
}

// body is the content of a request, and how long it is.
func (a *ask) body() (io.Reader, int64, error) {
	if a.claim != nil {
		return a.claim.Body(a.r)
	}
	if a.r.ContentLength < 0 {
		return nil, 0, fault{http.StatusLengthRequired, "MissingContentLength", "a body needs a length"}
	}
	return a.r.Body, a.r.ContentLength, nil
}

// text reads a body that is a document.
func (a *ask) text() ([]byte, error) {
	r, size, err := a.body()
	if err != nil {
		return nil, err
	}
	if size > mostXML {
		return nil, errXML
	}
	text, err := io.ReadAll(r)
	if err != nil && !errors.Is(err, sigv4.ErrContent) {
		err = errXML
	}
	return text, err
}
