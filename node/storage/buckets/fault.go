package buckets

import (
	"context"
	"encoding/xml"
	"errors"
	"net/http"

	"teahouse/node/storage/buckets/sigv4"
	"teahouse/pkg/game"
	"teahouse/pkg/store"
	"teahouse/pkg/store/blobstore"
	"teahouse/pkg/wire/wirepb"
)

// fault is an S3 error. Clients interpret the code; the detail is for humans.
type fault struct {
	status       int
	code, detail string
}

func (f fault) Error() string { return f.code + ": " + f.detail }

var (
	errNoKey        = fault{http.StatusNotFound, "NoSuchKey", "the object does not exist"}
	errNoBucket     = fault{http.StatusNotFound, "NoSuchBucket", "the bucket does not exist; the operator creates it with: admin objects bucket set NAME --owner OWNER"}
	errNoUpload     = fault{http.StatusNotFound, "NoSuchUpload", "the multipart upload does not exist; it may have been completed or aborted, or have expired"}
	errDenied       = fault{http.StatusForbidden, "AccessDenied", "the access key is read-only or does not belong to the bucket's owner"}
	errNotHere      = fault{http.StatusNotImplemented, "NotImplemented", "this S3 operation is not supported"}
	errPart         = fault{http.StatusBadRequest, "InvalidPart", "a listed part was not uploaded, or its ETag or checksum differs"}
	errPartOrder    = fault{http.StatusBadRequest, "InvalidPartOrder", "list the parts in ascending order of part number"}
	errXML          = fault{http.StatusBadRequest, "MalformedXML", "the XML body is malformed or does not match the schema of this operation"}
	errTooLarge     = fault{http.StatusBadRequest, "EntityTooLarge", "the limit is 50 GiB per object and 5 GiB per request; use a multipart upload above 5 GiB"}
	errUnavailable  = fault{http.StatusServiceUnavailable, "ServiceUnavailable", "the object store is temporarily unavailable; retry later"}
	errPrecondition = fault{http.StatusPreconditionFailed, "PreconditionFailed", "the object does not meet a condition of the request"}
)

func invalid(detail string) fault { return fault{http.StatusBadRequest, "InvalidArgument", detail} }

func unsupported(what string) fault {
	return fault{http.StatusNotImplemented, "NotImplemented", what + " is not supported"}
}

// faultOf returns the S3 error for err. An error that is not listed is internal, and is reported as temporary.
func faultOf(err error) fault {
	if f, ok := errors.AsType[fault](err); ok {
		return f
	}
	if e, ok := errors.AsType[*game.Error](err); ok && e.Code == wirepb.Code_BUSY {
		return fault{http.StatusServiceUnavailable, "SlowDown", "too many requests; retry later"}
	}
	for _, known := range []struct {
		err    error
		status int
		code   string
	}{
		{sigv4.ErrVersion, http.StatusBadRequest, "InvalidRequest"},
		{sigv4.ErrUnsigned, http.StatusForbidden, "AccessDenied"},
		{sigv4.ErrExpired, http.StatusForbidden, "AccessDenied"},
		{sigv4.ErrSkewed, http.StatusForbidden, "RequestTimeTooSkewed"},
		{sigv4.ErrWrong, http.StatusForbidden, "SignatureDoesNotMatch"},
		{sigv4.ErrMalformed, http.StatusBadRequest, "AuthorizationHeaderMalformed"},
		{sigv4.ErrContent, http.StatusBadRequest, "BadDigest"},
	} {
		if errors.Is(err, known.err) {
			return fault{known.status, known.code, err.Error()}
		}
	}
	if errors.Is(err, store.ErrQuota) {
		return fault{http.StatusForbidden, "QuotaExceeded", "the bucket's quota is used up; delete objects or ask the operator to raise it"}
	}
	if errors.Is(err, blobstore.ErrFull) {
		return fault{http.StatusInsufficientStorage, "StorageFull", "the cluster's object storage is full; delete objects or ask the operator to add space"}
	}
	return errUnavailable
}

func (s *Server) refuse(w http.ResponseWriter, r *http.Request, err error) {
	f := faultOf(err)
	s.refused.Add(1)
	if f == errUnavailable && !errors.Is(err, context.Canceled) {
		s.cfg.Logger.Warn("object request failed", "verb", r.Method, "error", err)
	}
	if f.status == http.StatusServiceUnavailable {
		w.Header().Set("Retry-After", "1")
	}
	for _, name := range append([]string{"ETag", "Last-Modified", "Accept-Ranges", "Content-Length"}, kept...) {
		w.Header().Del(name)
	}
	refusal(w, f)
}

// Closed returns the handler for a cluster without an object store.
func Closed() http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if _, ok := forPlayer(r); ok {
			problem(w, errStoreFull)
			return
		}
		refusal(w, fault{http.StatusNotImplemented, "NotImplemented", "object storage is disabled because the nodes run with --archive database"})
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
		panic(err) // cannot fail: it has only strings and numbers
	}
	w.Header().Set("Content-Type", "application/xml")
	w.WriteHeader(status)
	w.Write([]byte(xml.Header))
	w.Write(text)
}
