package buckets

import (
	"encoding/base64"
	"encoding/xml"
	"net/http"
	"net/url"
	"strconv"
	"strings"
	"time"

	"teahouse/pkg/game"
)

const (
	space = "http://s3.amazonaws.com/doc/2006-03-01/"
	// page bounds the names in one answer.
	page = 1000
)

type location struct {
	XMLName xml.Name `xml:"LocationConstraint"`
	Space   string   `xml:"xmlns,attr"`
}

type listedBucket struct {
	Name         string
	CreationDate time.Time
}

func (s *Server) listBuckets(a *ask) error {
	if err := a.only(); err != nil {
		return err
	}
	all, err := s.cfg.Names.Buckets(a.r.Context())
	if err != nil {
		return err
	}
	out := struct {
		XMLName xml.Name `xml:"ListAllMyBucketsResult"`
		Space   string   `xml:"xmlns,attr"`
		Owner   struct{ ID, DisplayName string }
		Buckets []listedBucket `xml:"Buckets>Bucket"`
	}{Space: space}
	out.Owner.ID, out.Owner.DisplayName = a.key.Owner, a.key.Owner
	for _, b := range all {
		if a.claim == nil || b.Owner == a.key.Owner {
			out.Buckets = append(out.Buckets, listedBucket{b.Name, b.Made})
		}
	}
	answer(a.w, http.StatusOK, out)
	return nil
}

type listed struct {
	Key          string
	LastModified time.Time
	ETag         string
	Size         int64
	StorageClass string
}

type listedPrefix struct{ Prefix string }

// shown writes a name as the request wants it: XML cannot have all that names may.
func (a *ask) shown(name string) string {
	if a.query.Get("encoding-type") == "url" {
		return url.QueryEscape(name)
	}
	return name
}

func (a *ask) limit(name string) (int, error) {
	text := a.query.Get(name)
	if text == "" {
		return page, nil
	}
	n, err := strconv.Atoi(text)
	if err != nil || n < 0 {
		return 0, invalid(name + " is no number")
	}
	return min(n, page), nil
}

// list is version 2 of it. A continuation token is the name that comes next.
func (s *Server) list(a *ask) error {
	q := a.query
	if err := a.only("list-type", "prefix", "delimiter", "encoding-type", "max-keys", "continuation-token", "start-after", "fetch-owner"); err != nil {
		return err
	}
	if q.Get("list-type") != "2" {
		return errNotHere
	}
	most, err := a.limit("max-keys")
	if err != nil {
		return err
	}
	from := ""
	if after := q.Get("start-after"); after != "" {
		from = after + "\x00"
	}
	if token := q.Get("continuation-token"); token != "" {
		text, err := base64.URLEncoding.DecodeString(token)
		if err != nil {
			return invalid("the continuation token is none")
		}
		from = string(text)
	}
	names, prefixes, next, err := s.names(a, from, most)
	if err != nil {
		return err
	}
	out := struct {
		XMLName               xml.Name `xml:"ListBucketResult"`
		Space                 string   `xml:"xmlns,attr"`
		Name                  string
		Prefix                string
		Delimiter             string `xml:",omitempty"`
		EncodingType          string `xml:",omitempty"`
		StartAfter            string `xml:",omitempty"`
		ContinuationToken     string `xml:",omitempty"`
		NextContinuationToken string `xml:",omitempty"`
		KeyCount, MaxKeys     int
		IsTruncated           bool
		Contents              []listed
		CommonPrefixes        []listedPrefix
	}{
		Space: space, Name: a.in.Name, Prefix: a.shown(q.Get("prefix")), Delimiter: a.shown(q.Get("delimiter")), EncodingType: q.Get("encoding-type"),
		StartAfter: a.shown(q.Get("start-after")), ContinuationToken: q.Get("continuation-token"),
		KeyCount: len(names) + len(prefixes), MaxKeys: most, IsTruncated: next != "",
	}
	if next != "" {
		out.NextContinuationToken = base64.URLEncoding.EncodeToString([]byte(next))
	}
	for _, o := range names {
		out.Contents = append(out.Contents, listed{a.shown(o.Name), o.At, `"` + o.Tag + `"`, o.Size, "STANDARD"})
	}
	for _, p := range prefixes {
		out.CommonPrefixes = append(out.CommonPrefixes, listedPrefix{a.shown(p)})
	}
	answer(a.w, http.StatusOK, out)
	return nil
}

// names lists so many objects and folders from a name on, and the name that comes next; "" = there is none. What is in folders is passed over, and the more there is, the fewer are
// asked for at a time: so the database reads a few times as many as are listed, whatever a bucket has.
func (s *Server) names(a *ask, from string, most int) (names []game.Object, folders []string, next string, err error) {
	prefix, delimiter := a.query.Get("prefix"), a.query.Get("delimiter")
	for atOnce := most + 1; most > 0; {
		before := len(names) + len(folders)
		want := min(atOnce, most-before+1)
		found, err := s.cfg.Names.Objects(a.r.Context(), a.in.ID, prefix, from, want)
		if err != nil {
			return nil, nil, "", err
		}
		for _, o := range found {
			if o.Name < from { // in a folder that is listed
				continue
			}
			if len(names)+len(folders) == most {
				return names, folders, o.Name, nil
			}
			if i := strings.Index(o.Name[len(prefix):], delimiter); delimiter != "" && i >= 0 {
				folder := o.Name[:len(prefix)+i+len(delimiter)]
				folders = append(folders, folder)
				behind := []byte(folder)
				behind[len(behind)-1]++ // no byte of UTF-8 is the last one
				from = string(behind)
				continue
			}
			names = append(names, o)
			from = o.Name + "\x00"
		}
		if len(found) < want {
			break
		}
		if listed := len(names) + len(folders) - before; 4*listed < want {
			atOnce = max(2, want/4)
		} else {
			atOnce = 4 * want
		}
	}
	return names, folders, "", nil
}

// deleteMany deletes up to a thousand objects of a bucket.
func (s *Server) deleteMany(a *ask) error {
	if err := a.only("delete"); err != nil {
		return err
	}
	text, err := a.text()
	if err != nil {
		return err
	}
	var in struct {
		Quiet  bool
		Object []struct {
			Key       string
			VersionID string `xml:"VersionId"`
		}
	}
	if xml.Unmarshal(text, &in) != nil || len(in.Object) == 0 || len(in.Object) > page {
		return errXML
	}
	type failure struct{ Key, Code, Message string }
	out := struct {
		XMLName xml.Name `xml:"DeleteResult"`
		Space   string   `xml:"xmlns,attr"`
		Deleted []struct{ Key string }
		Error   []failure
	}{Space: space}
	for _, o := range in.Object {
		err := checkName(o.Key)
		if o.VersionID != "" {
			err = errNotHere
		}
		if err == nil {
			err = s.remove(a, o.Key)
		}
		if err != nil {
			f := faultOf(err)
			out.Error = append(out.Error, failure{o.Key, f.code, f.detail})
		} else if !in.Quiet {
			out.Deleted = append(out.Deleted, struct{ Key string }{o.Key})
		}
	}
	answer(a.w, http.StatusOK, out)
	return nil
}
