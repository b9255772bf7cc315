package buckets

import (
	"crypto/md5"
	"encoding/hex"
	"encoding/xml"
	"errors"
	"fmt"
	"net/http"
	"strconv"
	"strings"
	"time"

	"teahouse/pkg/game"
)

// mostParts bounds the parts of an object.
const mostParts = 10_000

// begin answers with the id by which parts are put, from any connection and for a week after each. So whoever was interrupted lists what is there, and puts the rest.
func (s *Server) begin(a *ask) error {
	if err := errors.Join(a.only("uploads"), a.refusesToDo()); err != nil {
		return err
	}
	headers, err := a.headers()
	if err != nil {
		return err
	}
	now := s.cfg.Now()
	o, err := s.cfg.Names.OpenUpload(a.r.Context(), game.Object{Bucket: a.in.ID, Name: a.name, Headers: headers, At: now, Ends: now.Add(unfinished)})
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

func uploadID(o game.Object) string { return fmt.Sprintf("%016x", o.Upload) }

// upload is the one that a request names.
func (s *Server) upload(a *ask) (game.Object, error) {
	id, err := strconv.ParseUint(a.query.Get("uploadId"), 16, 63)
	if err != nil {
		return game.Object{}, errNoUpload
	}
	o, err := s.cfg.Names.OpenedUpload(a.r.Context(), a.in.ID, id)
	if errors.Is(err, game.ErrNotFound) || err == nil && o.Name != a.name {
		err = errNoUpload
	}
	return o, err
}

func (s *Server) putPart(a *ask) error {
	if err := errors.Join(a.only("uploadId", "partNumber"), a.refusesToDo()); err != nil {
		return err
	}
	number, err := strconv.Atoi(a.query.Get("partNumber"))
	if err != nil || number < 1 || number > mostParts {
		return invalid("parts have numbers from 1 to 10000")
	}
	o, err := s.upload(a)
	if err != nil {
		return err
	}
	now := s.cfg.Now()
	o.Ends = now.Add(unfinished)
	o, p, err := s.receive(a, o, game.Part{Number: number, At: now})
	if err != nil {
		return err
	}
	if err := s.cfg.Names.FinishPart(a.r.Context(), p, now.Add(grace)); err != nil {
		if errors.Is(err, game.ErrNotFound) {
			err = errNoUpload
		}
		return err
	}
	a.w.Header().Set("ETag", `"`+hex.EncodeToString(p.Sum)+`"`)
	return nil
}

type wantedPart struct {
	PartNumber int
	ETag       string
}

// complete makes one object of the parts. Who did not hear the answer may ask again.
func (s *Server) complete(a *ask) error {
	if err := errors.Join(a.only("uploadId"), a.refusesToDo()); err != nil {
		return err
	}
	text, err := a.text()
	if err != nil {
		return err
	}
	var in struct{ Part []wantedPart }
	if xml.Unmarshal(text, &in) != nil || len(in.Part) == 0 || len(in.Part) > mostParts {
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
	if err := s.join(a, in.Part, tag); err == errNoUpload {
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

func (s *Server) join(a *ask, wanted []wantedPart, tag string) error {
	o, err := s.upload(a)
	if err != nil {
		return err
	}
	parts, err := s.cfg.Names.Parts(a.r.Context(), o.ID)
	if err != nil {
		return err
	}
	there := make(map[int]game.Part, len(parts))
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
	now := s.cfg.Now()
	o.Tag, o.At, o.Ends = tag, now, s.ends(a.in, now)
	err = s.cfg.Names.Publish(a.r.Context(), o, ids, now.Add(grace))
	if errors.Is(err, game.ErrNotFound) {
		return errNoUpload
	}
	return err
}

func (s *Server) abort(a *ask) error {
	if err := a.only("uploadId"); err != nil {
		return err
	}
	o, err := s.upload(a)
	if err != nil {
		return err
	}
	if err := s.cfg.Names.Remove(a.r.Context(), o, s.cfg.Now().Add(grace)); err != nil {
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

func (s *Server) listParts(a *ask) error {
	if err := a.only("uploadId", "max-parts", "part-number-marker", "encoding-type"); err != nil {
		return err
	}
	most, err := a.limit("max-parts")
	if err != nil {
		return err
	}
	after := 0
	if text := a.query.Get("part-number-marker"); text != "" {
		if after, err = strconv.Atoi(text); err != nil {
			return invalid("part-number-marker is no number")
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

// listUploads lists them in the order of their ids, so the id alone says where to go on.
func (s *Server) listUploads(a *ask) error {
	if err := a.only("uploads", "prefix", "delimiter", "encoding-type", "max-uploads", "key-marker", "upload-id-marker"); err != nil {
		return err
	}
	most, err := a.limit("max-uploads")
	if err != nil {
		return err
	}
	after := uint64(0)
	if text := a.query.Get("upload-id-marker"); text != "" {
		if after, err = strconv.ParseUint(text, 16, 63); err != nil {
			return invalid("upload-id-marker is none")
		}
	}
	all, err := s.cfg.Names.OpenedUploads(a.r.Context(), a.in.ID, a.query.Get("prefix"), after, most+1)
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
		Upload                            []listedUpload
	}{
		Space: space, Bucket: a.in.Name, Prefix: a.shown(a.query.Get("prefix")), EncodingType: a.query.Get("encoding-type"),
		KeyMarker: a.shown(a.query.Get("key-marker")), UploadIdMarker: a.query.Get("upload-id-marker"), MaxUploads: most, IsTruncated: len(all) > most,
	}
	for _, o := range all[:min(len(all), most)] {
		out.Upload = append(out.Upload, listedUpload{a.shown(o.Name), uploadID(o), o.At})
		out.NextKeyMarker, out.NextUploadIdMarker = a.shown(o.Name), uploadID(o)
	}
	answer(a.w, http.StatusOK, out)
	return nil
}
