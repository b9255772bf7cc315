package buckets

import (
	"cmp"
	"crypto/md5"
	"encoding/hex"
	"encoding/xml"
	"errors"
	"fmt"
	"io"
	"math"
	"net/http"
	"slices"
	"strconv"
	"strings"
	"time"

	"teahouse/pkg/store"
)

// mostParts bounds the parts of an object.
const mostParts = 10_000

// begin is CreateMultipartUpload. The upload id works from any connection, until a week after the last part. So an interrupted client
// can list the stored parts and upload the rest.
func (s *Server) begin(a *request) error {
	headers, err := a.headers()
	if err != nil {
		return err
	}
	now := s.cfg.Now()
	o, err := s.cfg.Names.OpenUpload(a.r.Context(), store.Object{Bucket: a.in.ID, Name: a.name, Headers: headers, At: now, Ends: now.Add(unfinished)})
	if err != nil {
		return err
	}
	answer(a.w, http.StatusOK, struct {
		XMLName               xml.Name `xml:"InitiateMultipartUploadResult"`
		Space                 string   `xml:"xmlns,attr"`
		Bucket, Key, UploadId string
	}{Space: space, Bucket: a.in.Name, Key: a.name, UploadId: uploadID(o)})
	return nil
}

func uploadID(o store.Object) string { return fmt.Sprintf("%016x", o.Upload) }

// upload returns the multipart upload that a request names.
func (s *Server) upload(a *request) (store.Object, error) {
	id, err := strconv.ParseUint(a.query.Get("uploadId"), 16, 63)
	if err != nil {
		return store.Object{}, errNoUpload
	}
	o, err := s.cfg.Names.OpenedUpload(a.r.Context(), a.in.ID, id)
	if errors.Is(err, store.ErrNotFound) || err == nil && o.Name != a.name {
		err = errNoUpload
	}
	return o, err
}

func (s *Server) putPart(a *request) error {
	body, size, err := a.body()
	if err != nil {
		return err
	}
	p, err := s.storePart(a, body, size)
	if err != nil {
		return err
	}
	a.w.Header().Set("ETag", `"`+hex.EncodeToString(p.Sum)+`"`)
	return nil
}

// storePart writes the part that the request names. Until it is complete it is an upload of its own, which can fail alone.
func (s *Server) storePart(a *request, body io.Reader, size int64) (p store.Part, err error) {
	number, err := strconv.Atoi(a.query.Get("partNumber"))
	if err != nil || number < 1 || number > mostParts {
		return p, invalid("partNumber must be from 1 to 10000")
	}
	o, err := s.upload(a)
	if err != nil {
		return p, err
	}
	now := s.cfg.Now()
	own, p, err := s.receive(a, body, size, store.Object{Bucket: a.in.ID, Name: a.name, At: now}, store.Part{Number: number, At: now})
	if err != nil {
		return p, err
	}
	now = s.cfg.Now()
	o.Ends = now.Add(unfinished)
	err = s.cfg.Names.FinishPart(a.r.Context(), o, p, now.Add(keepWithin))
	if err != nil {
		s.abandon(a, own)
	}
	if errors.Is(err, store.ErrNotFound) {
		err = errNoUpload
	}
	return p, err
}

type wantedPart struct {
	PartNumber int
	ETag       string
	Checksums  []struct {
		XMLName xml.Name
		Value   string `xml:",chardata"`
	} `xml:",any"`
}

// complete joins the parts into one object. It is idempotent, so a client that has missed the reply may retry.
func (s *Server) complete(a *request) error {
	whole := takeChecksums(a.r.Header) // they describe the object, not this request's body
	var in struct{ Part []wantedPart }
	if err := a.document(&in, "CompleteMultipartUpload", "Part*", "Part/PartNumber", "Part/ETag",
		"Part/ChecksumCRC32", "Part/ChecksumCRC32C", "Part/ChecksumCRC64NVME", "Part/ChecksumSHA1", "Part/ChecksumSHA256"); err != nil {
		return err
	}
	if len(in.Part) == 0 || len(in.Part) > mostParts {
		return errXML
	}
	hash := md5.New()
	for i, p := range in.Part {
		sum, err := hex.DecodeString(strings.Trim(p.ETag, `"`))
		if err != nil || len(sum) != md5.Size {
			return errPart
		}
		if i > 0 && p.PartNumber <= in.Part[i-1].PartNumber {
			return errPartOrder
		}
		hash.Write(sum)
	}
	tag := fmt.Sprintf("%x-%d", hash.Sum(nil), len(in.Part))
	if err := s.join(a, in.Part, tag, whole); err == errNoUpload {
		if o, none := s.find(a); none != nil || o.Tag != tag {
			return err
		}
	} else if err != nil {
		return err
	}
	answer(a.w, http.StatusOK, struct {
		XMLName                     xml.Name `xml:"CompleteMultipartUploadResult"`
		Space                       string   `xml:"xmlns,attr"`
		Location, Bucket, Key, ETag string
	}{Space: space, Location: a.r.URL.Path, Bucket: a.in.Name, Key: a.name, ETag: `"` + tag + `"`})
	return nil
}

func (s *Server) join(a *request, wanted []wantedPart, tag string, whole map[string]string) error {
	o, err := s.upload(a)
	if err != nil {
		return err
	}
	parts, err := s.cfg.Names.Parts(a.r.Context(), o.ID)
	if err != nil {
		return err
	}
	there := make(map[int]store.Part, len(parts))
	for _, p := range parts {
		there[p.Number] = p
	}
	var ids []uint64
	o.Size = 0
	for _, w := range wanted {
		p, found := there[w.PartNumber]
		if !found || hex.EncodeToString(p.Sum) != strings.Trim(w.ETag, `"`) {
			return errPart
		}
		ids = append(ids, p.ID)
		o.Size += p.Size
	}
	if o.Size > mostObject {
		return errTooLarge
	}
	if size := a.r.Header.Get("X-Amz-Mp-Object-Size"); size != "" && size != strconv.FormatInt(o.Size, 10) {
		return fault{http.StatusBadRequest, "InvalidRequest", fmt.Sprintf("the parts have %d bytes, which differs from x-amz-mp-object-size", o.Size)}
	}
	if err := s.verifyParts(a, wanted, there, whole); err != nil {
		return err
	}
	now := s.cfg.Now()
	o.Tag, o.At, o.Ends = tag, now, s.ends(a.in, now)
	err = s.commit(a, o, ids)
	if errors.Is(err, store.ErrNotFound) {
		return errNoUpload
	}
	return err
}

func (s *Server) abort(a *request) error {
	o, err := s.upload(a)
	if err != nil {
		return err
	}
	if err := s.cfg.Names.Remove(a.r.Context(), o, s.cfg.Now().Add(keepWithin)); err != nil {
		return err
	}
	a.w.WriteHeader(http.StatusNoContent)
	return nil
}

type listedPart struct {
	PartNumber   int
	LastModified time.Time
	ETag         string
	Size         int64
}

func (s *Server) listParts(a *request) error {
	most, err := a.limit("max-parts")
	if err != nil {
		return err
	}
	after := 0
	if text := a.query.Get("part-number-marker"); text != "" {
		if after, err = strconv.Atoi(text); err != nil {
			return invalid("part-number-marker must be a number")
		}
	}
	o, err := s.upload(a)
	if err != nil {
		return err
	}
	parts, err := s.cfg.Names.Parts(a.r.Context(), o.ID)
	if err != nil {
		return err
	}
	out := struct {
		XMLName               xml.Name `xml:"ListPartsResult"`
		Space                 string   `xml:"xmlns,attr"`
		Bucket, Key, UploadId string
		PartNumberMarker      int
		NextPartNumberMarker  int
		MaxParts              int
		IsTruncated           bool
		Part                  []listedPart
	}{Space: space, Bucket: a.in.Name, Key: a.shown(a.name), UploadId: uploadID(o), PartNumberMarker: after, MaxParts: most}
	for _, p := range parts {
		if p.Number <= after {
			continue
		}
		if len(out.Part) == most {
			out.IsTruncated = true
			break
		}
		out.Part = append(out.Part, listedPart{p.Number, p.At, `"` + hex.EncodeToString(p.Sum) + `"`, p.Size})
		out.NextPartNumberMarker = p.Number
	}
	answer(a.w, http.StatusOK, out)
	return nil
}

type listedUpload struct {
	Key, UploadId string
	Initiated     time.Time
}

// uploadsAfter returns the first most+1 uploads and common prefixes after a marker, ordered by key and upload ID.
// A common prefix has Upload 0. The database orders uploads by ID, so all with the request's prefix are read.
func (s *Server) uploadsAfter(a *request, marker store.Object, most int) (all []store.Object, _ error) {
	order := func(a, b store.Object) int {
		return cmp.Or(cmp.Compare(a.Name, b.Name), cmp.Compare(a.Upload, b.Upload))
	}
	for after := uint64(0); ; {
		found, err := s.cfg.Names.OpenedUploads(a.r.Context(), a.in.ID, a.query.Get("prefix"), after, page)
		if err != nil {
			return nil, err
		}
		for _, o := range found {
			after = o.Upload
			if folder, ok := a.commonPrefix(o.Name); ok {
				o = store.Object{Name: folder}
			}
			if order(o, marker) > 0 {
				all = append(all, o)
			}
		}
		slices.SortFunc(all, order)
		all = slices.CompactFunc(all, func(a, b store.Object) bool { return order(a, b) == 0 })
		if all = all[:min(len(all), most+1)]; len(found) < page {
			return all, nil
		}
	}
}

func (s *Server) listUploads(a *request) error {
	most, err := a.limit("max-uploads")
	if err != nil {
		return err
	}
	marker := store.Object{Name: a.query.Get("key-marker"), Upload: math.MaxUint64}
	if text := a.query.Get("upload-id-marker"); text != "" {
		if marker.Upload, err = strconv.ParseUint(text, 16, 63); err != nil {
			return invalid("upload-id-marker is not an upload ID")
		}
		if marker.Name == "" {
			if marker, err = s.cfg.Names.OpenedUpload(a.r.Context(), a.in.ID, marker.Upload); errors.Is(err, store.ErrNotFound) {
				return invalid("upload-id-marker names an upload that has ended; send key-marker too")
			} else if err != nil {
				return err
			}
		}
	}
	all, err := s.uploadsAfter(a, marker, most)
	if err != nil {
		return err
	}
	out := struct {
		XMLName                           xml.Name `xml:"ListMultipartUploadsResult"`
		Space                             string   `xml:"xmlns,attr"`
		Bucket, Prefix, EncodingType      string
		KeyMarker, UploadIdMarker         string
		NextKeyMarker, NextUploadIdMarker string
		MaxUploads                        int
		IsTruncated                       bool
		Delimiter                         string `xml:",omitempty"`
		Upload                            []listedUpload
		CommonPrefixes                    []listedPrefix
	}{
		Space: space, Bucket: a.in.Name, Prefix: a.shown(a.query.Get("prefix")), EncodingType: a.query.Get("encoding-type"),
		KeyMarker: a.shown(a.query.Get("key-marker")), UploadIdMarker: a.query.Get("upload-id-marker"), MaxUploads: most, IsTruncated: len(all) > most,
		Delimiter: a.shown(a.query.Get("delimiter")),
	}
	for _, o := range all[:min(len(all), most)] {
		if o.Upload == 0 {
			out.CommonPrefixes = append(out.CommonPrefixes, listedPrefix{a.shown(o.Name)})
		} else {
			out.Upload = append(out.Upload, listedUpload{a.shown(o.Name), uploadID(o), o.At})
		}
		out.NextKeyMarker, out.NextUploadIdMarker = a.shown(o.Name), uploadID(o)
	}
	answer(a.w, http.StatusOK, out)
	return nil
}
