package buckets

import (
	"crypto/md5"
	"errors"
	"io"
	"net/http"
	"net/url"
	"strings"
	"unicode/utf8"

	"teahouse/node/storage/buckets/sigv4"
	"teahouse/pkg/store"
)

// Prefix is an optional start of a request's path. Clients that cannot put a path in the endpoint's URL omit it.
const Prefix = "/objects/"

const (
	mostName   = 1024     // bytes
	mostObject = 50 << 30 // bytes
	mostPart   = 5 << 30  // bytes in one request
	mostXML    = 2 << 20  // bytes
)

// request is a request, with the identity and target that admit has resolved.
type request struct {
	w     http.ResponseWriter
	r     *http.Request
	query url.Values
	claim *sigv4.Claim    // nil = an operator or a player, authenticated in another way
	key   store.BucketKey // the S3 access key; zero for an operator or a player
	in    store.Bucket
	name  string // the object's key; "" = the request names no object
}

// Serve returns the handler for requests from gateways or, if operator is set, for operators, who may do everything.
func (s *Server) Serve(operator bool) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if !operator {
			r = limitSilence(w, r)
		}
		a := &request{w: w, r: r}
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

// admit authenticates a request, resolves its bucket and object name, and checks the permissions. It does not read the body.
func (s *Server) admit(a *request, operator bool) (err error) {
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
		if err := a.claim.Verify(key.Secret); err != nil || !isKey { // verify first, so that an unknown key takes as long as a wrong signature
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

// checkName rejects names that a proxy, or a directory that the object is later copied to, could interpret as another name.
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

// body returns the content of a request and its length.
func (a *request) body() (io.Reader, int64, error) {
	if a.claim != nil {
		return a.claim.Body(a.r)
	}
	if a.r.ContentLength < 0 {
		return nil, 0, fault{http.StatusLengthRequired, "MissingContentLength", "the request needs a Content-Length header"}
	}
	return a.r.Body, a.r.ContentLength, nil
}

// text reads an XML request body, and verifies its checksums.
func (a *request) text() ([]byte, error) {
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
