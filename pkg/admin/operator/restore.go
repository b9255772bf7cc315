package operator

import (
	"archive/tar"
	"bytes"
	"cmp"
	"context"
	"crypto/md5"
	"encoding/hex"
	"errors"
	"fmt"
	"hash"
	"io"
	"net/http"
	"strings"
)

const (
	// heldBack is how many bytes at the end of an object are sent only after the whole object is verified.
	// A node discards an incomplete upload, so a damaged object replaces nothing.
	heldBack = 256 << 10
	// mostNamed limits how many damaged objects an error names.
	mostNamed = 20
)

var errChecksum = errors.New("checksum mismatch")

// Restore puts all objects of a backup into a bucket, replacing those with the same keys. It verifies each object before the
// object replaces anything. It skips damaged objects, restores the others, and then returns an error that names the damaged ones.
func (b Buckets) Restore(ctx context.Context, bucket string, r io.Reader) (done Copied, err error) {
	in := &backupReader{Reader: tar.NewReader(r)}
	var damaged []string
	skipped := 0
	for in.advance(); ; {
		h := in.next
		if err = in.err; err != nil {
			break
		}
		if want, is := h.PAXRecords[record+"objects"]; is { // the end marker; its name would not identify it, since an object may share that
			if want != fmt.Sprint(done.Objects+skipped) {
				err = fmt.Errorf("the backup is damaged: it has %d objects and should have %q", done.Objects+skipped, want)
			}
			break
		}
		name := cmp.Or(h.PAXRecords[record+"name"], h.Name)
		verified, failed := b.restoreObject(ctx, bucket, name, in)
		if errors.Is(failed, errChecksum) {
			if skipped++; skipped <= mostNamed {
				damaged = append(damaged, name)
			}
			continue
		}
		if failed != nil {
			err = fmt.Errorf("cannot restore object %q: %w", name, failed)
			break
		}
		done.Objects++
		done.Bytes += h.Size
		if !verified {
			done.Unverified++
		}
	}
	if skipped > 0 {
		err = errors.Join(fmt.Errorf("the backup is damaged: %d objects failed verification and replaced nothing, including %q; restore them from another backup", skipped, damaged), err)
	}
	if err != nil {
		err = fmt.Errorf("%w (%d objects were restored)", err, done.Objects)
	}
	return done, err
}

// backupReader keeps the header that was read last.
type backupReader struct {
	*tar.Reader
	next *tar.Header
	err  error // why the next header could not be read
}

func (r *backupReader) advance() {
	r.next, r.err = r.Next()
	switch {
	case errors.Is(r.err, tar.ErrInsecurePath): // a key such as /a; nothing is extracted to disk
		r.err = nil
	case r.err == io.EOF:
		r.err = errors.New("the backup is truncated: its end marker is missing")
	case r.err != nil:
		r.err = fmt.Errorf("the file is truncated, damaged or not a backup: %w", r.err)
	}
}

// restoreObject uploads the current entry and advances to the next.
func (b Buckets) restoreObject(ctx context.Context, bucket, name string, in *backupReader) (verified bool, err error) {
	h := in.next
	sum, plain := newChecksum(h), md5.New()
	_, checksummed := h.PAXRecords[formatRecord]
	content := io.TeeReader(in, sum)
	if !checksummed {
		content = io.TeeReader(content, plain)
	}
	tail := make([]byte, min(h.Size, heldBack))
	finish := func() (err error) { // reads the tail and verifies the entry
		if _, err := io.ReadFull(content, tail); err != nil {
			return fmt.Errorf("the backup is truncated or unreadable: %w", err)
		}
		in.advance()
		want := ""
		if in.err == nil {
			want = in.next.PAXRecords[previousRecord]
		}
		switch {
		case !checksummed && want == "":
			verified, err = b.verifyByTag(ctx, bucket, name, h.PAXRecords[record+"tag"], plain)
			return err
		case in.err != nil:
			return in.err
		case want != hex.EncodeToString(sum.Sum(nil)):
			return errChecksum
		}
		verified = true
		return nil
	}
	if h.Size <= heldBack {
		if err := finish(); err != nil {
			return false, err
		}
		return verified, b.putObject(ctx, bucket, name, h, bytes.NewReader(tail))
	}

	body, upload := io.Pipe()
	result := make(chan error, 1)
	go func() {
		err := b.putObject(ctx, bucket, name, h, body)
		body.Close()
		result <- err
	}()
	if _, err = io.CopyN(upload, content, h.Size-heldBack); err != nil {
		err = fmt.Errorf("the backup is truncated or unreadable: %w", err)
	} else if err = finish(); err == nil {
		_, err = upload.Write(tail)
	}
	upload.CloseWithError(err)
	if refused := <-result; err == nil || refused != nil && errors.Is(err, io.ErrClosedPipe) {
		err = refused
	}
	return verified, err
}

// verifyByTag checks an entry of a backup without checksums against its ETag. The ETag of several parts cannot be recomputed
// without their sizes; such an entry is compared with the object that it would replace, if that still has the same ETag.
func (b Buckets) verifyByTag(ctx context.Context, bucket, name, tag string, content hash.Hash) (verified bool, err error) {
	want, parts, multipart := strings.Cut(strings.Trim(tag, `"`), "-")
	got := content.Sum(nil)
	switch {
	case parts == "1":
		outer := md5.Sum(got)
		got = outer[:]
	case multipart:
		resp, err := b.getObject(ctx, bucket, name)
		if err != nil {
			return false, ctx.Err() // the stored object is missing or unreadable, so the entry stays unverified
		}
		defer resp.Body.Close()
		if resp.Header.Get("ETag") != tag {
			return false, nil
		}
		stored := md5.New()
		if _, err := io.Copy(stored, resp.Body); err != nil {
			return false, ctx.Err()
		}
		want = hex.EncodeToString(stored.Sum(nil))
	}
	if want != hex.EncodeToString(got) {
		return false, errChecksum
	}
	return true, nil
}

func (b Buckets) putObject(ctx context.Context, bucket, name string, h *tar.Header, body io.Reader) error {
	resp, err := b.ask(ctx, http.MethodPut, "/objects/"+bucket+"/"+name, nil, body, func(r *http.Request) {
		r.ContentLength = h.Size
		for key, value := range h.PAXRecords {
			if header, found := strings.CutPrefix(key, record); found && objectHeader(header) {
				r.Header.Set(header, value)
			}
		}
	})
	if err != nil {
		return err
	}
	return resp.Body.Close()
}
