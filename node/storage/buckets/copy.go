package buckets

import (
	"encoding/hex"
	"encoding/xml"
	"fmt"
	"net/http"
	"net/url"
	"strconv"
	"strings"
	"time"

	"teahouse/pkg/store"
)

// source opens the object that x-amz-copy-source names, if the caller may read it and it meets the request's conditions.
// A copy gets its own pieces, because a piece is deleted with its object.
func (s *Server) source(a *request) (o store.Object, _ *content, err error) {
	if a.r.ContentLength > 0 {
		return o, nil, fault{http.StatusBadRequest, "InvalidRequest", "a copy request must not have a body"}
	}
	path, version, _ := strings.Cut(a.r.Header.Get("X-Amz-Copy-Source"), "?")
	if version != "" {
		return o, nil, unsupported("a query such as versionId in x-amz-copy-source")
	}
	path, err = url.PathUnescape(path)
	bucket, name, _ := strings.Cut(strings.TrimPrefix(path, "/"), "/")
	if err != nil || bucket == "" || name == "" {
		return o, nil, invalid("x-amz-copy-source must be BUCKET/KEY, URL-encoded")
	}
	for _, header := range []string{"x-amz-copy-source-if-modified-since", "x-amz-copy-source-if-unmodified-since"} {
		if _, err := http.ParseTime(a.r.Header.Get(header)); err != nil && a.r.Header.Get(header) != "" {
			return o, nil, invalid(header + " must be an HTTP date")
		}
	}
	_, _, in, exists, err := s.look(a.r.Context(), "", bucket)
	switch {
	case err != nil:
		return o, nil, err
	case !exists:
		return o, nil, errNoBucket
	case a.claim != nil && in.Owner != a.key.Owner:
		return o, nil, errDenied
	}
	if o, err = s.find(&request{r: a.r, in: in, name: name}); err != nil {
		return o, nil, err
	}
	if checkRead(a.r.Header, "X-Amz-Copy-Source-", o) != http.StatusOK {
		return o, nil, errPrecondition
	}
	a.r.Header.Del("Content-Md5") // it describes the empty request body, not the copied content
	c, err := s.open(a.r.Context(), o)
	return o, c, err
}

func (s *Server) copyObject(a *request) error {
	from, body, err := s.source(a)
	if err != nil {
		return err
	}
	defer body.Close()
	headers := from.Headers
	if a.r.Header.Get("X-Amz-Metadata-Directive") == "REPLACE" {
		if headers, err = a.headers(); err != nil {
			return err
		}
	} else if from.Bucket == a.in.ID && from.Name == a.name {
		return fault{http.StatusBadRequest, "InvalidRequest", "copying an object to itself requires x-amz-metadata-directive: REPLACE"}
	}
	o, err := s.store(a, body, from.Size, headers)
	if err != nil {
		return err
	}
	a.copied("CopyObjectResult", o.Tag, o.At)
	return nil
}

func (s *Server) copyPart(a *request) error {
	from, body, err := s.source(a)
	if err != nil {
		return err
	}
	defer body.Close()
	if text := a.r.Header.Get("X-Amz-Copy-Source-Range"); text != "" {
		numbers, isBytes := strings.CutPrefix(text, "bytes=")
		left, right, _ := strings.Cut(numbers, "-")
		first, badFirst := strconv.ParseUint(left, 10, 63)
		last, badLast := strconv.ParseUint(right, 10, 63)
		if !isBytes || badFirst != nil || badLast != nil || first > last {
			return invalid("x-amz-copy-source-range must be bytes=FIRST-LAST")
		}
		if int64(last) >= from.Size {
			return fault{http.StatusRequestedRangeNotSatisfiable, "InvalidRange", fmt.Sprintf("x-amz-copy-source-range is outside the source object, which has %d bytes", from.Size)}
		}
		body.at, body.size = int64(first), int64(last)+1
	}
	p, err := s.storePart(a, body, body.size-body.at)
	if err != nil {
		return err
	}
	a.copied("CopyPartResult", hex.EncodeToString(p.Sum), p.At)
	return nil
}

func (a *request) copied(element, tag string, at time.Time) {
	answer(a.w, http.StatusOK, struct {
		XMLName      xml.Name
		LastModified string
		ETag         string
	}{xml.Name{Space: space, Local: element}, at.UTC().Format("2006-01-02T15:04:05.000Z"), `"` + tag + `"`})
}
