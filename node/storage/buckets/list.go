package buckets

import (
	"encoding/base64"
	"encoding/xml"
	"net/http"
	"net/url"
	"slices"
	"strconv"
	"strings"
	"time"

	"teahouse/pkg/store"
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

func (s *Server) listBuckets(a *request) error {
	most, err := a.limit("max-buckets")
	if err != nil || most == 0 {
		return invalid("max-buckets must be a number, 1 or greater")
	}
	all, err := s.cfg.Names.Buckets(a.r.Context())
	if err != nil {
		return err
	}
	slices.SortFunc(all, func(a, b store.Bucket) int { return strings.Compare(a.Name, b.Name) })
	out := struct {
		XMLName xml.Name `xml:"ListAllMyBucketsResult"`
		Space   string   `xml:"xmlns,attr"`
		Owner   struct{ ID, DisplayName string }
		Buckets []listedBucket `xml:"Buckets>Bucket"`
		// The token is the name of the last bucket listed.
		Prefix, ContinuationToken string `xml:",omitempty"`
	}{Space: space, Prefix: a.query.Get("prefix")}
	out.Owner.ID, out.Owner.DisplayName = a.key.Owner, a.key.Owner
	for _, b := range all {
		if a.claim != nil && b.Owner != a.key.Owner || !strings.HasPrefix(b.Name, out.Prefix) || b.Name <= a.query.Get("continuation-token") {
			continue
		}
		if len(out.Buckets) == most {
			out.ContinuationToken = out.Buckets[most-1].Name
			break
		}
		out.Buckets = append(out.Buckets, listedBucket{b.Name, b.Made})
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
	Owner        *listedOwner `xml:",omitempty"`
}

type listedOwner struct{ ID, DisplayName string }

type listedPrefix struct{ Prefix string }

// listEscapes turns query escaping into that of S3 listings.
var listEscapes = strings.NewReplacer("+", "%20", "%2F", "/")

// shown encodes a name as the request asks, because XML cannot hold every character of a name.
func (a *request) shown(name string) string {
	if a.query.Get("encoding-type") == "url" {
		return listEscapes.Replace(url.QueryEscape(name))
	}
	return name
}

func (a *request) limit(name string) (int, error) {
	text := a.query.Get(name)
	if text == "" {
		return page, nil
	}
	n, err := strconv.Atoi(text)
	if err != nil || n < 0 {
		return 0, invalid(name + " must be a number, 0 or greater")
	}
	return min(n, page), nil
}

// commonPrefix returns the prefix under which the request's delimiter groups a key, if it does.
func (a *request) commonPrefix(name string) (string, bool) {
	prefix, delimiter := a.query.Get("prefix"), a.query.Get("delimiter")
	rest, found := strings.CutPrefix(name, prefix)
	if i := strings.Index(rest, delimiter); found && delimiter != "" && i >= 0 {
		return name[:len(prefix)+i+len(delimiter)], true
	}
	return "", false
}

// after returns the first key that can be listed after a marker. A common prefix that does not sort after the marker is skipped whole.
func (a *request) after(marker string) string {
	if folder, ok := a.commonPrefix(marker); ok {
		behind := []byte(folder)
		behind[len(behind)-1]++ // skip all keys with this prefix; cannot overflow, because UTF-8 has no byte 0xff
		return string(behind)
	}
	if marker == "" {
		return ""
	}
	return marker + "\x00"
}

func (a *request) entries(names []store.Object, folders []string, withOwner bool) (contents []listed, prefixes []listedPrefix) {
	var owner *listedOwner
	if withOwner {
		owner = &listedOwner{a.in.Owner, a.in.Owner}
	}
	for _, o := range names {
		contents = append(contents, listed{a.shown(o.Name), o.At, `"` + o.Tag + `"`, o.Size, "STANDARD", owner})
	}
	for _, p := range folders {
		prefixes = append(prefixes, listedPrefix{a.shown(p)})
	}
	return contents, prefixes
}

// listV1 is ListObjects. Its marker is the last key or common prefix of the previous page.
func (s *Server) listV1(a *request) error {
	q := a.query
	most, err := a.limit("max-keys")
	if err != nil {
		return err
	}
	names, prefixes, next, err := s.names(a, a.after(q.Get("marker")), most)
	if err != nil {
		return err
	}
	out := struct {
		XMLName                             xml.Name `xml:"ListBucketResult"`
		Space                               string   `xml:"xmlns,attr"`
		Name, Prefix, Marker                string
		NextMarker, Delimiter, EncodingType string `xml:",omitempty"`
		MaxKeys                             int
		IsTruncated                         bool
		Contents                            []listed
		CommonPrefixes                      []listedPrefix
	}{
		Space: space, Name: a.in.Name, Prefix: a.shown(q.Get("prefix")), Marker: a.shown(q.Get("marker")), Delimiter: a.shown(q.Get("delimiter")),
		EncodingType: q.Get("encoding-type"), MaxKeys: most, IsTruncated: next != "",
	}
	if out.IsTruncated {
		last := ""
		if len(names) > 0 {
			last = names[len(names)-1].Name
		}
		if len(prefixes) > 0 {
			last = max(last, prefixes[len(prefixes)-1])
		}
		out.NextMarker = a.shown(last)
	}
	out.Contents, out.CommonPrefixes = a.entries(names, prefixes, true)
	answer(a.w, http.StatusOK, out)
	return nil
}

// list is ListObjectsV2. A continuation token encodes the next name.
func (s *Server) list(a *request) error {
	q := a.query
	if q.Get("list-type") != "2" {
		return unsupported("a list-type other than 2")
	}
	most, err := a.limit("max-keys")
	if err != nil {
		return err
	}
	from := a.after(q.Get("start-after"))
	if token := q.Get("continuation-token"); token != "" {
		text, err := base64.URLEncoding.DecodeString(token)
		if err != nil {
			return invalid("continuation-token is not a token from an earlier response")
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
		Delimiter             string   `xml:",omitempty"`
		EncodingType          string   `xml:",omitempty"`
		StartAfter            string   `xml:",omitempty"`
		ContinuationToken     []string // echoes the request's token, even an empty one
		NextContinuationToken string   `xml:",omitempty"`
		KeyCount, MaxKeys     int
		IsTruncated           bool
		Contents              []listed
		CommonPrefixes        []listedPrefix
	}{
		Space: space, Name: a.in.Name, Prefix: a.shown(q.Get("prefix")), Delimiter: a.shown(q.Get("delimiter")), EncodingType: q.Get("encoding-type"),
		StartAfter: a.shown(q.Get("start-after")), ContinuationToken: q["continuation-token"],
		KeyCount: len(names) + len(prefixes), MaxKeys: most, IsTruncated: next != "",
	}
	if next != "" {
		out.NextContinuationToken = base64.URLEncoding.EncodeToString([]byte(next))
	}
	out.Contents, out.CommonPrefixes = a.entries(names, prefixes, q.Get("fetch-owner") == "true")
	answer(a.w, http.StatusOK, out)
	return nil
}

// names lists up to most objects and common prefixes (folders), starting at from, and returns the next name; "" = there is none. It
// skips the contents of folders, and shrinks its queries while most rows are skipped. So the database reads only a small multiple of
// the listed names, whatever the bucket holds.
func (s *Server) names(a *request, from string, most int) (names []store.Object, folders []string, next string, err error) {
	prefix := a.query.Get("prefix")
	for atOnce := most + 1; most > 0; {
		before := len(names) + len(folders)
		want := min(atOnce, most-before+1)
		found, err := s.cfg.Names.Objects(a.r.Context(), a.in.ID, prefix, from, want)
		if err != nil {
			return nil, nil, "", err
		}
		for _, o := range found {
			if o.Name < from { // inside a folder that is already listed
				continue
			}
			if len(names)+len(folders) == most {
				return names, folders, o.Name, nil
			}
			if folder, ok := a.commonPrefix(o.Name); ok {
				folders = append(folders, folder)
				from = a.after(folder)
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
func (s *Server) deleteMany(a *request) error {
	var in struct {
		Quiet  bool
		Object []struct {
			Key       string
			ETag      []string
			VersionID string `xml:"VersionId"`
		}
	}
	if err := a.document(&in, "Delete", "Quiet", "Object*", "Object/Key", "Object/ETag", "Object/VersionId"); err != nil {
		return err
	}
	if len(in.Object) == 0 || len(in.Object) > page {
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
			err = unsupported("VersionId")
		}
		if err == nil {
			err = s.remove(a, o.Key, o.ETag)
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
