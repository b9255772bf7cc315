package operator

import (
	"archive/tar"
	"context"
	"crypto/sha256"
	"encoding/hex"
	"encoding/xml"
	"errors"
	"fmt"
	"hash"
	"io"
	"maps"
	"net/http"
	"net/url"
	"slices"
	"strings"
)

// A backup is a POSIX (PAX) tar file with one entry per object, named by its key. The last entry is .teahouse-end. The PAX records are:
//
//	TEAHOUSE.format           2
//	TEAHOUSE.tag              the object's ETag
//	TEAHOUSE.name             the key, if it ends in /; the entry's name then has .teahouse-end appended, so that it is no directory
//	TEAHOUSE.HEADER           each stored header, such as Content-Type or X-Amz-Meta-…
//	TEAHOUSE.previous-sha256  the checksum of the preceding entry, in hexadecimal
//	TEAHOUSE.objects          in the last entry only: the number of objects
//
// The checksum is the SHA-256 of these fields, each written as LENGTH:TEXT, followed by the content: the entry's name, its size in
// decimal, and the key and value of every TEAHOUSE. record except previous-sha256, sorted by key.

const (
	// record is the prefix of the PAX records that hold object metadata and the end marker's fields.
	record = "TEAHOUSE."
	// last is the name of the end marker, which only a complete backup has.
	last = ".teahouse-end"
	// backedUp lists the standard headers that are stored with an object. Headers with the prefix own are stored too.
	backedUp = "Content-Type Content-Disposition Content-Encoding Content-Language Cache-Control Expires"
	own      = "X-Amz-Meta-"

	// formatRecord marks an entry that has a checksum. Backups of release 0.2.0 lack it.
	formatRecord, format = record + "format", "2"
	// previousRecord holds the checksum of the entry before this one. A tar header precedes its content, so an entry
	// could carry its own checksum only if the object were read twice or spooled to disk.
	previousRecord = record + "previous-sha256"
)

// Copied counts the objects that were backed up or restored.
type Copied struct {
	Objects int   `json:"objects"`
	Bytes   int64 `json:"bytes"`
	// Unverified counts restored objects that had no usable checksum: multipart objects in a backup of release 0.2.0.
	Unverified int `json:"unverified,omitempty"`
}

type listedNames struct {
	Contents []struct {
		Key  string
		Size int64
	}
	NextContinuationToken string
}

// backupWriter adds each entry's checksum to the header of the next.
type backupWriter struct {
	*tar.Writer
	sum hash.Hash // checksum of the current entry; nil before the first
}

func (w *backupWriter) begin(h *tar.Header) error {
	h.PAXRecords[formatRecord] = format
	if w.sum != nil {
		h.PAXRecords[previousRecord] = hex.EncodeToString(w.sum.Sum(nil))
	}
	w.sum = newChecksum(h)
	return w.WriteHeader(h)
}

// Backup writes all objects of a bucket as a tar. Objects that are uploaded meanwhile may be included; none is partial.
func (b Buckets) Backup(ctx context.Context, bucket string, w io.Writer) (done Copied, err error) {
	out := &backupWriter{Writer: tar.NewWriter(w)}
	query := url.Values{"list-type": {"2"}, "encoding-type": {"url"}}
	for {
		resp, err := b.ask(ctx, http.MethodGet, "/objects/"+bucket, query, nil, nil)
		if err != nil {
			return done, err
		}
		var page listedNames
		err = errors.Join(xml.NewDecoder(resp.Body).Decode(&page), resp.Body.Close())
		if err != nil {
			return done, err
		}
		for _, o := range page.Contents {
			name, err := url.QueryUnescape(o.Key)
			if err != nil {
				return done, err
			}
			size, err := b.save(ctx, bucket, name, out)
			if err != nil {
				return done, fmt.Errorf("cannot back up object %q: %w", name, err)
			}
			if size >= 0 {
				done.Objects++
				done.Bytes += size
			}
		}
		if page.NextContinuationToken == "" {
			break
		}
		query.Set("continuation-token", page.NextContinuationToken)
	}
	if err := out.begin(&tar.Header{Name: last, Mode: 0o600, Format: tar.FormatPAX, PAXRecords: map[string]string{record + "objects": fmt.Sprint(done.Objects)}}); err != nil {
		return done, err
	}
	return done, out.Close()
}

// save writes an object; size -1 = it was deleted meanwhile.
func (b Buckets) save(ctx context.Context, bucket, name string, out *backupWriter) (size int64, err error) {
	resp, err := b.getObject(ctx, bucket, name)
	if err != nil {
		if strings.HasPrefix(err.Error(), "NoSuchKey") {
			return -1, nil
		}
		return 0, err
	}
	defer resp.Body.Close()
	h := &tar.Header{Name: name, Size: resp.ContentLength, Mode: 0o600, Format: tar.FormatPAX, PAXRecords: map[string]string{record + "tag": resp.Header.Get("ETag")}}
	if strings.HasSuffix(name, "/") { // tar would treat it as a directory, which has no content
		h.Name += last
		h.PAXRecords[record+"name"] = name
	}
	if at, err := http.ParseTime(resp.Header.Get("Last-Modified")); err == nil {
		h.ModTime = at
	}
	for name := range resp.Header {
		if objectHeader(name) {
			h.PAXRecords[record+name] = resp.Header.Get(name)
		}
	}
	if err := out.begin(h); err != nil {
		return 0, err
	}
	return io.Copy(io.MultiWriter(out, out.sum), resp.Body)
}

// newChecksum starts the SHA-256 of an entry with its name, size and records. The caller adds the content.
func newChecksum(h *tar.Header) hash.Hash {
	sum := sha256.New()
	field := func(text string) { fmt.Fprintf(sum, "%d:%s", len(text), text) }
	field(h.Name)
	field(fmt.Sprint(h.Size))
	for _, key := range slices.Sorted(maps.Keys(h.PAXRecords)) {
		if strings.HasPrefix(key, record) && key != previousRecord {
			field(key)
			field(h.PAXRecords[key])
		}
	}
	return sum
}

// objectHeader reports whether a header is stored with an object.
func objectHeader(name string) bool {
	return slices.Contains(strings.Fields(backedUp), name) || strings.HasPrefix(name, own)
}

// getObject asks for the stored bytes. Without Accept-Encoding, net/http would decompress an object that is stored with Content-Encoding: gzip.
func (b Buckets) getObject(ctx context.Context, bucket, name string) (*http.Response, error) {
	return b.ask(ctx, http.MethodGet, "/objects/"+bucket+"/"+name, nil, nil, func(r *http.Request) { r.Header.Set("Accept-Encoding", "identity") })
}
