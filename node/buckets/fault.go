package buckets

import (
	"context"
	"encoding/xml"
	"errors"
	"net/http"

	"teahouse/node/buckets/sigv4"
	"teahouse/pkg/blobstore"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// fault is a refusal as S3 has it. Clients know the codes, people read the rest.
type fault struct {
	status       int
	code, detail string
}

func (f fault) Error() string { return f.code + ": " + f.detail }

var (
	errNoKey       = fault{http.StatusNotFound, "NoSuchKey", "the bucket has no object of that name"}
	errNoBucket    = fault{http.StatusNotFound, "NoSuchBucket", "there is no such bucket; operators make them"}
	errNoUpload    = fault{http.StatusNotFound, "NoSuchUpload", "the upload has ended, or never began"}
	errDenied      = fault{http.StatusForbidden, "AccessDenied", "the key does not open this"}
	errNotHere     = fault{http.StatusNotImplemented, "NotImplemented", "this server has only a part of S3, without that"}
	errPart        = fault{http.StatusBadRequest, "InvalidPart", "a part is missing, or has another ETag"}
	errPartOrder   = fault{http.StatusBadRequest, "InvalidPartOrder", "the parts are not in their order"}
	errXML         = fault{http.StatusBadRequest, "MalformedXML", "the body is not what belongs there"}
	errTooLarge    = fault{http.StatusBadRequest, "EntityTooLarge", "an object has 50 GB at most, and 5 GiB of it in one part"}
	errUnavailable = fault{http.StatusServiceUnavailable, "ServiceUnavailable", "the object store cannot do it now: try again"}
)

func invalid(detail string) fault { return fault{http.StatusBadRequest, "InvalidArgument", detail} }

// faultOf says what a client is told of an error. What is not listed is of the cluster's own business, and passes.
func faultOf(err error) fault {
	if f, ok := errors.AsType[fault](err); ok {
		return f
	}
	if e, ok := errors.AsType[*game.Error](err); ok && e.Code == wirepb.Code_BUSY {
		return fault{http.StatusServiceUnavailable, "SlowDown", "too many requests: try again"}
	}
	for _, known := range []struct {
		err    error
		status int
		code   string
	}{
		{sigv4.ErrUnsigned, http.StatusForbidden, "AccessDenied"},
		{sigv4.ErrExpired, http.StatusForbidden, "AccessDenied"},
		{sigv4.ErrSkewed, http.StatusForbidden, "RequestTimeTooSkewed"},
		{sigv4.ErrWrong, http.StatusForbidden, "SignatureDoesNotMatch"},
		{sigv4.ErrMalformed, http.StatusBadRequest, "AuthorizationHeaderMalformed"},
		{sigv4.ErrContent, http.StatusBadRequest, "BadDigest"},
		{game.ErrQuota, http.StatusForbidden, "QuotaExceeded"},
	} {
		if errors.Is(err, known.err) {
			return fault{known.status, known.code, err.Error()}
		}
	}
	if errors.Is(err, blobstore.ErrFull) {
		return fault{http.StatusInsufficientStorage, "StorageFull", "the disks of the cluster are full"}
	}
	return errUnavailable
}

func (s *Server) refuse(w http.ResponseWriter, r *http.Request, err error) {
	f := faultOf(err)
	s.refused.Add(1)
	if f == errUnavailable && !errors.Is(err, context.Canceled) {
		s.cfg.Logger.Warn("a request for objects failed", "verb", r.Method, "error", err)
	}
	if f.status == http.StatusServiceUnavailable {
		w.Header().Set("Retry-After", "1")
	}
	for _, name := range []string{"ETag", "Last-Modified", "Accept-Ranges"} {
		w.Header().Del(name)
	}
	refusal(w, f)
}

// Closed answers where there is no object store.
func Closed() http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if _, ok := forPlayer(r); ok {
			problem(w, errStoreFull)
			return
		}
		refusal(w, fault{http.StatusNotImplemented, "NotImplemented", "this cluster keeps no objects: its nodes have --archive database"})
	})
}

func refusal(w http.ResponseWriter, f fault) {
	answer(w, f.status, struct {
		XMLName       xml.Name `xml:"Error"`
		Code, Message string
	}{Code: f.code, Message: f.detail})
}

func answer(w http.ResponseWriter, status int, body any) {
	text, err := xml.Marshal(body)
	if err != nil {
		panic(err) // texts and numbers do not fail
	}
	w.Header().Set("Content-Type", "application/xml")
	w.WriteHeader(status)
	w.Write([]byte(xml.Header))
	w.Write(text)
}
