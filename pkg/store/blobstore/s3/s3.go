// Package s3 stores objects in a bucket of Amazon S3 or a compatible service, such as MinIO or Ceph.
//
//	store, err := s3.Open("s3://BUCKET/PREFIX?endpoint=http://minio:9000", "")
//
// Credentials come from AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY, the AWS_SHARED_CREDENTIALS_FILE, or the machine's role.
// The bucket must exist. A read of a whole object is verified against its ID; range reads are not verified.
//
// It uses minio-go because the S3 driver of gocloud.dev/blob needs the AWS SDK, which slows down every user's first build:
// 42 modules and 556 MB to download instead of 20 and 106 MB, and 23 MB of binary instead of 3 MB.
package s3

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"maps"
	"net/http"
	"net/url"
	"os"
	"slices"
	"strings"

	"github.com/minio/minio-go/v7"
	"github.com/minio/minio-go/v7/pkg/credentials"

	"teahouse/pkg/store/blobstore"
)

// Store is a blobstore.Store.
type Store struct {
	core           minio.Core
	keys           *chain
	bucket, prefix string
}

var _ blobstore.Store = (*Store)(nil)

// Open parses address without contacting the server, which may be down for now. Keys are prefixed with address's path, then room.
// endpoint is a URL, by default Amazon's; region defaults to AWS_REGION, then AWS_DEFAULT_REGION, then what the server reports.
func Open(address, room string) (*Store, error) {
	u, err := url.Parse(address)
	if err != nil || u.Scheme != "s3" || u.Host == "" || u.User != nil {
		return nil, errors.New("s3: invalid address: use s3://BUCKET/PREFIX?endpoint=URL, and put keys in AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY")
	}
	query := u.Query()
	endpoint, region := query.Get("endpoint"), cmp.Or(query.Get("region"), os.Getenv("AWS_REGION"), os.Getenv("AWS_DEFAULT_REGION"))
	query.Del("endpoint")
	query.Del("region")
	if len(query) > 0 {
		return nil, fmt.Errorf("s3: unknown parameters %q: use endpoint or region", slices.Sorted(maps.Keys(query)))
	}
	if endpoint == "" {
		endpoint = "https://s3.amazonaws.com"
	}
	server, err := url.Parse(endpoint)
	if err != nil || server.Scheme != "http" && server.Scheme != "https" || server.Host == "" || strings.Trim(server.Path, "/") != "" {
		return nil, fmt.Errorf("s3: invalid endpoint %q: use http://HOST:PORT or https://HOST:PORT, without a path", endpoint)
	}
	keys := &chain{}
	client, err := minio.New(server.Host, &minio.Options{
		Creds:  credentials.New(keys),
		Secure: server.Scheme == "https", Region: region,
		MaxRetries: 1, // retries are up to the caller
	})
	if err != nil {
		return nil, fmt.Errorf("s3: %w", err)
	}
	s := &Store{core: minio.Core{Client: client}, keys: keys, bucket: u.Host}
	for _, part := range []string{strings.Trim(u.Path, "/"), room} {
		if part != "" {
			s.prefix += part + "/"
		}
	}
	return s, nil
}

// errorRecorder records a reader's error, which the HTTP client would report only as text.
type errorRecorder struct {
	io.Reader
	err error
}

func (h *errorRecorder) Read(p []byte) (int, error) {
	n, err := h.Reader.Read(p)
	if err != nil && err != io.EOF {
		h.err = err
	}
	return n, err
}

// Put implements blobstore.Store. If the content does not match id, its last bytes are never sent, so the server stores nothing.
func (s *Store) Put(ctx context.Context, id blobstore.ID, size int64, content io.Reader) error {
	source := &errorRecorder{Reader: blobstore.Check(content, id, size)}
	if size == 0 { // the client would not read an empty body, so verify it here
		if _, err := source.Read(make([]byte, 1)); err != io.EOF {
			return err
		}
	}
	_, err := s.core.Client.PutObject(ctx, s.bucket, s.prefix+id.String(), source, size, minio.PutObjectOptions{ContentType: "application/octet-stream"})
	if source.err != nil {
		return source.err
	}
	return s.failed(err)
}

// Get implements blobstore.Store.
func (s *Store) Get(ctx context.Context, id blobstore.ID, offset, length int64) (io.ReadCloser, error) {
	var options minio.GetObjectOptions
	switch {
	case offset < 0:
		return nil, fmt.Errorf("s3: object %s: invalid offset %d", id, offset)
	case length == 0:
		_, err := s.Head(ctx, id)
		return http.NoBody, err
	case length > 0:
		if err := options.SetRange(offset, offset+length-1); err != nil {
			return nil, fmt.Errorf("s3: %w", err)
		}
	case offset > 0:
		if err := options.SetRange(offset, 0); err != nil {
			return nil, fmt.Errorf("s3: %w", err)
		}
	}
	body, info, _, err := s.core.GetObject(ctx, s.bucket, s.prefix+id.String(), options)
	if err != nil {
		if minio.ToErrorResponse(err).Code == minio.InvalidRange { // offset is past the end
			return http.NoBody, nil
		}
		return nil, s.failed(err)
	}
	body = download{body}
	if offset > 0 || length > 0 {
		return body, nil
	}
	return struct {
		io.Reader
		io.Closer
	}{blobstore.Check(body, id, info.Size), body}, nil
}

// Head implements blobstore.Store.
func (s *Store) Head(ctx context.Context, id blobstore.ID) (blobstore.Info, error) {
	info, err := s.core.StatObject(ctx, s.bucket, s.prefix+id.String(), minio.StatObjectOptions{})
	return blobstore.Info{ID: id, Size: info.Size, Modified: info.LastModified}, s.failed(err)
}

// Delete implements blobstore.Store.
func (s *Store) Delete(ctx context.Context, id blobstore.ID) error {
	err := s.failed(s.core.RemoveObject(ctx, s.bucket, s.prefix+id.String(), minio.RemoveObjectOptions{}))
	if errors.Is(err, blobstore.ErrNotFound) {
		return nil
	}
	return err
}

// List implements blobstore.Store.
func (s *Store) List(ctx context.Context, after blobstore.ID, limit int) (list []blobstore.Info, err error) {
	if limit <= 0 {
		return nil, nil
	}
	for o := range s.core.ListObjectsIter(ctx, s.bucket, minio.ListObjectsOptions{
		Prefix: s.prefix, StartAfter: s.prefix + after.String(), Recursive: true, MaxKeys: min(limit, 1000),
	}) {
		if o.Err != nil {
			return nil, s.failed(o.Err)
		}
		id, err := blobstore.ParseID(strings.TrimPrefix(o.Key, s.prefix))
		if err != nil {
			continue // not one of this store's objects
		}
		if list = append(list, blobstore.Info{ID: id, Size: o.Size, Modified: o.LastModified}); len(list) == limit {
			break
		}
	}
	return list, ctx.Err()
}

// Temporary reports whether an error of a Store, or of reading an object, may go away by itself: the service is overloaded or failing,
// or the connection to it.
func Temporary(err error) bool {
	if reply, is := errors.AsType[minio.ErrorResponse](err); is {
		throttled := reply.StatusCode == http.StatusTooManyRequests
		timedOut := reply.StatusCode == http.StatusRequestTimeout || reply.Code == "RequestTimeout"
		return throttled || timedOut || reply.StatusCode >= http.StatusInternalServerError
	}
	_, temporary := errors.AsType[connectionError](err)
	return temporary
}

// connectionError is a failure to reach the service, or to receive its whole response.
type connectionError struct{ error }

func (e connectionError) Unwrap() error { return e.error }

// download is the body of a response.
type download struct{ io.ReadCloser }

func (d download) Read(p []byte) (int, error) {
	n, err := d.ReadCloser.Read(p)
	if err != nil && err != io.EOF {
		err = connectionError{err}
	}
	return n, err
}

// failed maps an S3 error to the errors of package blobstore.
func (s *Store) failed(err error) error {
	if err == nil {
		return nil
	}
	if minio.ToErrorResponse(err).Code == minio.NoSuchKey {
		return blobstore.ErrNotFound
	}
	if _, is := errors.AsType[*url.Error](err); is {
		err = connectionError{err}
	}
	status := minio.ToErrorResponse(err).StatusCode
	if why := s.keys.unsigned.Load(); why != nil && (status == http.StatusForbidden || status == http.StatusUnauthorized) {
		return fmt.Errorf("s3: %w (%w)", err, *why)
	}
	return fmt.Errorf("s3: %w", err)
}
