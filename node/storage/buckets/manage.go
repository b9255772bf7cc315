package buckets

import (
	"bytes"
	"crypto/rand"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"regexp"
	"slices"
	"strings"
	"time"
	"unicode/utf8"

	"teahouse/pkg/base/jsonint"
	"teahouse/pkg/store"
)

const (
	// manage is the path prefix of the operators' requests.
	manage = "/manage/"
	// mostOwner is the longest owner name, in characters.
	mostOwner = 64
	// mostBuckets limits the number of buckets, and that of access keys.
	mostBuckets = 1000
)

// bucketName matches S3's bucket names, but without dots, which a wildcard host certificate would not cover.
var bucketName = regexp.MustCompile(`^[a-z0-9][a-z0-9-]{1,61}[a-z0-9]$`)

// manage answers GET buckets and keys, PATCH, PUT and DELETE buckets/NAME, POST keys and DELETE keys/ACCESS.
func (s *Server) manage(a *request, path string) {
	kind, name, _ := strings.Cut(path, "/")
	out, what, err := any(nil), "", error(errNotHere)
	switch ask := a.r.Method + " " + kind; {
	case ask == "GET buckets" && name == "":
		out, err = s.cfg.Names.Buckets(a.r.Context())
	case ask == "GET keys" && name == "":
		out, err = s.keys(a)
	case ask == "PUT buckets", ask == "PATCH buckets":
		what, err = s.setBucket(a, name)
	case ask == "DELETE buckets":
		what = "objects bucket drop " + name
		err = s.cfg.Names.DropBucket(a.r.Context(), name)
	case ask == "POST keys" && name == "":
		out, what, err = s.makeKey(a)
	case ask == "DELETE keys":
		what = "objects key drop " + name
		err = s.cfg.Names.DropBucketKey(a.r.Context(), name)
	}
	switch {
	case errors.Is(err, store.ErrNotFound):
		err = fault{http.StatusNotFound, "NotFound", "no such bucket or access key"}
	case errors.Is(err, store.ErrNotEmpty):
		err = fault{http.StatusConflict, "BucketNotEmpty", fmt.Sprintf("the bucket is not empty; delete its objects and wait %v", grace)}
	}
	if what != "" {
		if s.cfg.Note(a.r, what, err); err == nil {
			s.awaitCaches(a.r.Context())
		}
	}
	if err != nil {
		s.refuse(a.w, a.r, err)
		return
	}
	a.w.Header().Set("Content-Type", "application/json")
	json.NewEncoder(a.w).Encode(out)
}

func (s *Server) keys(a *request) ([]store.BucketKey, error) {
	all, err := s.cfg.Names.BucketKeys(a.r.Context())
	for i := range all {
		all[i].Secret = ""
	}
	return all, err
}

// decode reads a JSON body, and rejects unknown fields.
func (a *request) decode(to any) error {
	body, err := io.ReadAll(io.LimitReader(a.r.Body, mostMeta))
	if err != nil {
		return invalid(err.Error())
	}
	d := json.NewDecoder(bytes.NewReader(jsonint.Normalize(body)))
	d.DisallowUnknownFields()
	if err := d.Decode(to); err != nil {
		return invalid(err.Error())
	}
	return nil
}

func checkOwner(owner string) error {
	if owner == "" || utf8.RuneCountInString(owner) > mostOwner || strings.ContainsFunc(owner, func(r rune) bool { return r < ' ' }) {
		return invalid("the owner name must have 1 to 64 characters and no control characters")
	}
	return nil
}

// setBucket creates a bucket, or changes the settings that the request has.
func (s *Server) setBucket(a *request, name string) (what string, err error) {
	var change store.BucketChange
	if err := a.decode(&change); err != nil {
		return "", err
	}
	what = describeChange(name, change)
	if !bucketName.MatchString(name) || name == strings.Trim(Prefix, "/") {
		return what, invalid("a bucket name must have 3 to 63 characters (a-z, 0-9 and inner hyphens) and must not be 'objects'")
	}
	all, err := s.cfg.Names.Buckets(a.r.Context())
	if err != nil {
		return what, err
	}
	before := s.newBucket(name)
	i := slices.IndexFunc(all, func(b store.Bucket) bool { return b.Name == name })
	switch {
	case i >= 0:
		before = all[i]
	case len(all) >= mostBuckets:
		return what, invalid(fmt.Sprintf("the limit of %d buckets is reached; drop one first", mostBuckets))
	case before.Owner == "" && change.Owner == nil:
		return what, invalid("the bucket does not exist, and a new one needs an owner")
	}
	after := change.Apply(before)
	switch {
	case after.Quota < 0 || after.Keep < 0:
		return what, invalid("quota and keep must not be negative")
	case after.Keep > 0 && after.Keep < time.Millisecond:
		return what, invalid(fmt.Sprintf("keep is %v; want at least 1ms, or 0 for no expiry", after.Keep))
	}
	if err := checkOwner(after.Owner); err != nil {
		return what, err
	}
	return what, s.cfg.Names.ChangeBucket(a.r.Context(), before, change)
}

// newBucket returns the settings with which a bucket starts.
func (s *Server) newBucket(name string) store.Bucket {
	if name == store.ClipsBucket {
		return store.Bucket{Name: name, Owner: clipsOwner, Quota: clipsQuota, Keep: clipsKept, Made: s.cfg.Now()}
	}
	return store.Bucket{Name: name, Made: s.cfg.Now()}
}

// describeChange returns the text for the audit log.
func describeChange(name string, c store.BucketChange) string {
	what := "objects bucket set " + name
	if c.Owner != nil {
		what += ", of " + *c.Owner
	}
	if c.Quota != nil {
		what += fmt.Sprintf(", quota %d", *c.Quota)
	}
	if c.Keep != nil {
		what += fmt.Sprintf(", keep %v", *c.Keep)
	}
	return what
}

func (s *Server) makeKey(a *request) (out any, what string, err error) {
	var in struct {
		Owner     string `json:"owner"`
		ReadsOnly bool   `json:"reads_only"`
	}
	if err := a.decode(&in); err != nil {
		return nil, "", err
	}
	k := store.BucketKey{Access: "TH" + rand.Text()[:18], Secret: rand.Text() + rand.Text()[:14], Owner: in.Owner, ReadsOnly: in.ReadsOnly, Made: s.cfg.Now()}
	what = fmt.Sprintf("objects key make %s, of %s", k.Access, k.Owner)
	if err := checkOwner(in.Owner); err != nil {
		return nil, what, err
	}
	all, err := s.cfg.Names.BucketKeys(a.r.Context())
	if err != nil {
		return nil, what, err
	}
	if len(all) >= mostBuckets {
		return nil, what, invalid(fmt.Sprintf("the limit of %d access keys is reached; drop one first", mostBuckets))
	}
	return k, what, s.cfg.Names.AddBucketKey(a.r.Context(), k)
}
