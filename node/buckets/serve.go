package buckets

import (
	"crypto/md5"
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
		var err error
		if r.Method == http.MethodOptions {
			err = s.preflight(a)
		} else {
			s.allowOrigin(a)
			if err = s.admit(a, operator); err == nil {
				err = s.route(a)
			}
		}
		if err != nil {
			s.refuse(w, r, err)
		}
	})
}

// splitPath returns the bucket and the object key that a request path names. Either may be empty.
func splitPath(path string) (bucket, name string) {
	if path+"/" == Prefix {
		return "", ""
	}
	rest, found := strings.CutPrefix(path, Prefix)
	if !found {
		rest = strings.TrimPrefix(path, "/")
	}
	bucket, name, _ = strings.Cut(rest, "/")
	return bucket, name
}

// admit finds out who asks, and for what. Nothing of the body is read.
func (s *Server) admit(a *ask, operator bool) (err error) {
	if !operator {
		if a.claim, err = sigv4.Read(a.r, s.cfg.Now()); err != nil {
			return err
		}
	}
	if a.query, err = url.ParseQuery(a.r.URL.RawQuery); err != nil {
		return invalid("the query string is malformed")
	}
	bucket, name := splitPath(a.r.URL.Path)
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
		return fault{http.StatusForbidden, "AccessDenied", "S3 clients cannot create buckets; ask the operator to run: admin objects bucket set NAME --owner OWNER"}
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
		return fault{http.StatusBadRequest, "KeyTooLongError", "the object key is longer than 1024 bytes"}
	}
	if !utf8.ValidString(name) || strings.ContainsFunc(name, func(r rune) bool { return r < ' ' || r == 0x7f || r == 0xfffe || r == 0xffff }) {
		return invalid("the object key must be UTF-8 without control characters")
	}
	for part := range strings.SplitSeq(name, "/") {
		if part == "." || part == ".." {
			return invalid("the object key must not contain a path segment . or ..")
		}
	}
	return nil
}

// body is the content of a request, and how long it is.
func (a *ask) body() (io.Reader, int64, error) {
	if a.claim != nil {
		return a.claim.Body(a.r)
	}
	if a.r.ContentLength < 0 {
		return nil, 0, fault{http.StatusLengthRequired, "MissingContentLength", "the request needs a Content-Length header"}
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
	if err != nil {
		return nil, err
	}
	sum := md5.Sum(text)
	return text, a.checkSum(sum[:])
}
