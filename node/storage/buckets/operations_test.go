package buckets_test

import (
	"crypto/md5"
	"crypto/sha256"
	"encoding/base64"
	"encoding/xml"
	"fmt"
	"net/http"
	"net/http/httptest"
	"net/url"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/minio/minio-go/v7"
	"github.com/minio/minio-go/v7/pkg/signer"

	"teahouse/pkg/store"
)

// caller sends requests straight to the handler, so that header names keep their case.
type caller struct {
	*world
	key store.BucketKey // zero = requests are not signed
}

func (c caller) do(method, target, body string, headers ...string) *httptest.ResponseRecorder {
	r := httptest.NewRequest(method, "http://s3.test"+target, strings.NewReader(body))
	for pair := range slices.Chunk(headers, 2) {
		r.Header.Add(pair[0], pair[1])
	}
	if c.key.Access != "" {
		r.Header.Set("X-Amz-Content-Sha256", "UNSIGNED-PAYLOAD")
		r = signer.SignV4(*r, c.key.Access, c.key.Secret, "", "us-east-1")
	}
	w := httptest.NewRecorder()
	c.server.Serve(false).ServeHTTP(w, r)
	return w
}

// expect checks a response. want is its status, optionally followed by a space and text that its body contains.
func (c caller) expect(want, method, target, body string, headers ...string) *httptest.ResponseRecorder {
	c.Helper()
	w := c.do(method, target, body, headers...)
	if status, text, _ := strings.Cut(want, " "); fmt.Sprint(w.Code) != status || !strings.Contains(w.Body.String(), text) {
		c.Errorf("%s %s %q: %d %.300s, want %s", method, target, headers, w.Code, w.Body, want)
	}
	return w
}

func (c caller) begin(target string, headers ...string) string {
	c.Helper()
	var out struct{ UploadId string }
	if err := xml.Unmarshal(c.expect("200", "POST", target+"?uploads", "", headers...).Body.Bytes(), &out); err != nil {
		c.Fatal(err)
	}
	return target + "?uploadId=" + out.UploadId
}

func completion(extra string, parts ...string) string {
	text := "<CompleteMultipartUpload>"
	for i, part := range parts {
		text += fmt.Sprintf("<Part><PartNumber>%d</PartNumber><ETag>%s</ETag>%s</Part>", i+1, etag(part), extra)
	}
	return text + "</CompleteMultipartUpload>"
}

func etag(content string) string { return fmt.Sprintf(`"%x"`, md5.Sum([]byte(content))) }

func testListOptions(c caller) {
	c.bucket("zz-1", "films", "")
	c.bucket("zz-2", "films", "")
	for query, want := range map[string]string{"prefix=zz-&max-buckets=1": "[zz-1] zz-1", "prefix=zz-&max-buckets=1&continuation-token=zz-1": "[zz-2] "} {
		var out struct {
			Names             []string `xml:"Buckets>Bucket>Name"`
			ContinuationToken string
		}
		xml.Unmarshal(c.expect("200", "GET", "/?"+query, "").Body.Bytes(), &out)
		if got := fmt.Sprint(out.Names, " ", out.ContinuationToken); got != want {
			c.Errorf("%s: %s, want %s", query, got, want)
		}
	}
	c.expect("400", "GET", "/?max-buckets=0", "")
	c.expect("200 <ContinuationToken></ContinuationToken>", "GET", "/zz-1?list-type=2&continuation-token=", "")
}

func TestOperations(t *testing.T) {
	w := newWorld(t, 0)
	w.bucket("theirs", "others", "")
	_, other := w.client("others", "")
	client, key := w.client("films", "")
	for name, test := range map[string]func(caller){
		"allow": testAllowList, "conditions": testConditions, "race": testConditionalRace, "cors": testCORS, "checksums": testPartChecksums, "options": testListOptions,
		"copy":      func(c caller) { testCopy(c, caller{c.world, other}) },
		"list":      func(c caller) { testLists(c, minio.Core{Client: client}) },
		"presigned": func(c caller) { testPresigned(c, client) },
	} {
		t.Run(name, func(t *testing.T) {
			w.T = t
			w.bucket(name, "films", "")
			test(caller{w, key})
		})
	}
}

func testAllowList(c caller) {
	c.expect("200", "PUT", "/allow/a", "kept", "X-Amz-Acl", "private", "X-Amz-Storage-Class", "STANDARD", "X-Forwarded-For", "192.0.2.1", "X-Amzn-Trace-Id", "1")
	for _, r := range [][]string{
		{"PUT", "/allow/a", "X-Amz-Acl", "public-read"}, {"PUT", "/allow/a", "X-Amz-Storage-Class", "GLACIER"}, {"PUT", "/allow/a", "X-Amz-Write-Offset-Bytes", "4"},
		{"PUT", "/allow/a", "Content-Range", "bytes 0-0/9"}, {"PUT", "/allow/a", "If-Unmodified-Since", "Mon, 01 Jan 2001 00:00:00 GMT"},
		{"PUT", "/allow/a", "X-Amz-Checksum-Xxhash64", "x"}, {"PUT", "/allow/a", "X-Amz-Trailer", "x-amz-checksum-md4"}, {"PUT", "/allow/a", "X-Amz-Not-Invented-Yet", "1"},
		{"PUT", "/allow/a?acl"}, {"PUT", "/allow/a?tagging"}, {"PUT", "/allow/a?partNumber=1"}, {"DELETE", "/allow/a?tagging"}, {"DELETE", "/allow/a?versionId=1"},
		{"DELETE", "/allow/a", "X-Amz-If-Match-Size", "9"}, {"DELETE", "/allow/a", "If-None-Match", "*"}, {"DELETE", "/allow/a", "X-Amz-Expected-Bucket-Owner", "1"},
		{"GET", "/allow/a", "X-Amz-Server-Side-Encryption-Customer-Algorithm", "AES256"}, {"GET", "/allow?versions"}, {"GET", "/allow?location&policy"},
	} {
		c.expect("501 NotImplemented", r[0], r[1], "", r[2:]...)
	}
	for want, object := range map[string]string{
		"501 Object/Size": "<Size>9</Size>", "400 MalformedXML": "<Key>b</Key>", "200 PreconditionFailed": "<ETag>x</ETag>", "200 NotImplemented": "<VersionId>1</VersionId>",
	} {
		c.expect(want, "POST", "/allow?delete", "<Delete><Object><Key>a</Key>"+object+"</Object></Delete>")
	}
	c.expect("400 BadDigest", "POST", "/allow?delete", "<Delete><Object><Key>a</Key></Object></Delete>", "Content-MD5", "AAAAAAAAAAAAAAAAAAAAAA==")
	c.expect("200 kept", "GET", "/allow/a", "")
	anonymous := caller{world: c.world}
	anonymous.expect("400 SigV4", "GET", "/allow/a?AWSAccessKeyId=K&Expires=1&Signature=x", "")
	anonymous.expect("400 SigV4", "GET", "/allow/a", "", "Authorization", "AWS K:x")
}

func testConditions(c caller) {
	const a, failed = "/conditions/a", "412 <Code>PreconditionFailed"
	c.expect("404 NoSuchKey", "PUT", a, "one", "If-Match", "*")
	c.expect("200", "PUT", a, "one", "If-None-Match", "*", "Content-Encoding", "gzip")
	c.expect(failed, "PUT", a, "two", "If-None-Match", "*")
	c.expect(failed, "PUT", a, "two", "If-Match", etag("two"))
	c.expect(failed, "DELETE", a, "", "If-Match", etag("two"))
	c.expect(failed, "DELETE", a, "", "If-Match", "")
	c.expect(failed, "GET", a, "", "If-Match", etag("two"))
	c.expect(failed, "GET", a, "", "If-Unmodified-Since", "Mon, 01 Jan 2001 00:00:00 GMT")
	c.expect("304", "GET", a, "", "If-None-Match", strings.Trim(etag("one"), `"`))
	c.expect("206 ne", "GET", a, "", "If-Match", strings.Trim(etag("one"), `"`), "Range", "bytes=1-")
	if h := c.expect("416 <Code>InvalidRange", "GET", a, "", "Range", "bytes=3-").Header(); h.Get("Content-Range") != "bytes */3" || h.Get("Content-Encoding") != "" {
		c.Errorf("headers of a 416: %v", h)
	}
	upload := c.begin(a)
	c.expect("200", "PUT", upload+"&partNumber=1", "two")
	c.expect(failed, "POST", upload, completion("", "two"), "If-None-Match", "*")
	c.expect("200", "POST", upload, completion("", "two"), "If-Match", etag("one"))
	c.expect("200", "PUT", a, "", "If-Match", c.expect("200 two", "GET", a, "").Header().Get("ETag"))
	c.expect("416 InvalidRange", "GET", a, "", "Range", "bytes=0-9")
	c.expect("204", "DELETE", a, "", "If-Match", etag(""))
	c.expect("404", "GET", a, "")
}

// testConditionalRace lets several writers race on one condition. Exactly one may win.
func testConditionalRace(c caller) {
	condition := []string{"If-None-Match", "*"}
	for round := range 3 {
		var writers sync.WaitGroup
		var won atomic.Int32
		for i := range 6 {
			writers.Go(func() {
				if c.do("PUT", "/race/lock", fmt.Sprint(round, i), condition...).Code == http.StatusOK {
					won.Add(1)
				}
			})
		}
		if writers.Wait(); won.Load() != 1 {
			c.Fatalf("%q: %d writers won", condition, won.Load())
		}
		condition = []string{"If-Match", c.do("HEAD", "/race/lock", "").Header().Get("ETag")}
	}
}

func testCopy(c, other caller) {
	const source = "X-Amz-Copy-Source"
	content := string(data(1, 4<<20+10))
	c.expect("200", "PUT", "/copy/a%20%2B%3F", content, "X-Amz-Meta-User-Id", "7", "Content-Type", "text/x")
	from := "/copy/a%20%2B%3F"
	c.expect("200 "+strings.Trim(etag(content), `"`), "PUT", "/copy/b", "", source, from, "X-Amz-Meta-Ignored", "1", "X-Amz-Object-Annotation-Directive", "EXCLUDE")
	c.expect("400 InvalidRequest", "PUT", from, "", source, from)
	c.expect("412", "PUT", "/copy/c", "", source, from, source+"-If-None-Match", etag(content))
	c.expect("412", "PUT", "/copy/b", "", source, from, "If-None-Match", "*")
	c.expect("404 NoSuchKey", "PUT", "/copy/c", "", source, "copy/absent")
	c.expect("501", "PUT", "/copy/c", "", source, from+"?versionId=1")
	other.expect("403 AccessDenied", "PUT", "/theirs/c", "", source, from)

	upload := c.begin("/copy/parts")
	c.expect("416", "PUT", upload+"&partNumber=1", "", source, from, source+"-Range", fmt.Sprint("bytes=0-", len(content)))
	c.expect("400", "PUT", upload+"&partNumber=1", "", source, from, source+"-Range", "bytes=2-")
	c.expect("200 CopyPartResult", "PUT", upload+"&partNumber=1", "", source, from, source+"-Range", fmt.Sprintf("bytes=%d-%d", 4<<20-2, 4<<20+2))
	c.expect("200", "POST", upload, completion("", content[4<<20-2:4<<20+3]))
	c.expect("200", "PUT", "/copy/parts", "", source, "copy/parts", "X-Amz-Metadata-Directive", "REPLACE", "X-Amz-Meta-New", "1")
	if got := c.do("GET", "/copy/parts", ""); got.Body.String() != content[4<<20-2:4<<20+3] || !slices.Equal(map[string][]string(got.Header())["x-amz-meta-new"], []string{"1"}) {
		c.Errorf("a copied range: %q, %v", got.Body, got.Header())
	}

	// The copy outlives its source.
	c.expect("204", "DELETE", from, "")
	c.ahead.Store(700)
	defer c.ahead.Store(0)
	if err := c.server.Sweep(c.Context()); err != nil {
		c.Fatal(err)
	}
	got := c.do("GET", "/copy/b", "")
	if h := map[string][]string(got.Header()); got.Body.String() != content || !slices.Equal(h["x-amz-meta-user-id"], []string{"7"}) || h["x-amz-meta-ignored"] != nil || h["Content-Type"][0] != "text/x" {
		c.Errorf("the copy has %d bytes and %v", got.Body.Len(), h)
	}
}

func testLists(c caller, core minio.Core) {
	for _, name := range []string{"a", "b/1", "b/2", "b0", "c%20%2B/1", "d"} {
		c.expect("200", "PUT", "/list/"+name, "")
		c.begin("/list/" + name)
	}
	for delimiter, want := range map[string][]string{"": {"a", "b/1", "b/2", "b0", "c +/1", "d"}, "/": {"a", "b/", "b0", "c +/", "d"}} {
		var objects, uploads []string
		for page := (minio.ListBucketResult{IsTruncated: true}); page.IsTruncated && len(objects) < 9; {
			var err error
			if page, err = core.ListObjects("list", "", page.NextMarker, delimiter, 1); err != nil {
				c.Fatal(err)
			}
			for _, o := range page.Contents {
				objects = append(objects, o.Key)
			}
			for _, p := range page.CommonPrefixes {
				objects = append(objects, p.Prefix)
			}
		}
		for page := (minio.ListMultipartUploadsResult{IsTruncated: true}); page.IsTruncated && len(uploads) < 9; {
			var err error
			if page, err = core.ListMultipartUploads(c.Context(), "list", "", page.NextKeyMarker, page.NextUploadIDMarker, delimiter, 1); err != nil {
				c.Fatal(err)
			}
			for _, o := range page.Uploads {
				uploads = append(uploads, o.Key)
			}
			for _, p := range page.CommonPrefixes {
				uploads = append(uploads, p.Prefix)
			}
		}
		if !slices.Equal(objects, want) || !slices.Equal(uploads, want) {
			c.Errorf("delimiter %q: objects %q, uploads %q, want %q", delimiter, objects, uploads, want)
		}
	}
}

func testPartChecksums(c caller) {
	sum := func(content string) string {
		digest := sha256.Sum256([]byte(content))
		return base64.StdEncoding.EncodeToString(digest[:])
	}
	upload, inner := c.begin("/checksums/a", "X-Amz-Checksum-Algorithm", "SHA256"), sha256.Sum256([]byte("part"))
	c.expect("200", "PUT", upload+"&partNumber=1", "part")
	c.expect("400 InvalidPart", "POST", upload, completion("<ChecksumSHA256>"+sum("other")+"</ChecksumSHA256>", "part"))
	c.expect("400 BadDigest", "POST", upload, completion("", "part"), "X-Amz-Checksum-Sha256", sum("other"))
	c.expect("400 InvalidRequest", "POST", upload, completion("", "part"), "X-Amz-Mp-Object-Size", "5")
	c.expect("200", "POST", upload, completion("<ChecksumSHA256>"+sum("part")+"</ChecksumSHA256>", "part"), "X-Amz-Checksum-Sha256", sum(string(inner[:]))+"-1")
}

func testPresigned(c caller, client *minio.Client) {
	put := func(want, name, value string) {
		c.Helper()
		link, err := client.Presign(c.Context(), "PUT", "presigned", "a", time.Minute, url.Values{name: {value}})
		if err != nil {
			c.Fatal(err)
		}
		r, w := httptest.NewRequest("PUT", link.String(), strings.NewReader("x")), httptest.NewRecorder()
		if c.server.Serve(false).ServeHTTP(w, r); fmt.Sprint(w.Code) != want {
			c.Errorf("%s=%s: %d %s, want %s", name, value, w.Code, w.Body, want)
		}
	}
	put("501", "X-Amz-Tagging", "a=b")
	put("400", "x-amz-checksum-crc32", "AAAAAQ==")
	put("200", "x-amz-checksum-crc32", "AAAAAA==")
	put("200", "X-Amz-Meta-From", "query")
	if info, err := client.StatObject(c.Context(), "presigned", "a", minio.StatObjectOptions{}); err != nil || info.UserMetadata["From"] != "query" {
		c.Errorf("%+v, %v", info.UserMetadata, err)
	}
}

func testCORS(c caller) {
	const origin, allowOrigin = "https://app.example.org", "Access-Control-Allow-Origin"
	browser := caller{world: c.world}
	preflight := func(want, origin, method, headers string) http.Header {
		c.Helper()
		return browser.expect(want, "OPTIONS", "/objects/cors/a", "", "Origin", origin, "Access-Control-Request-Method", method, "Access-Control-Request-Headers", headers).Header()
	}
	rules := `<CORSConfiguration><CORSRule><AllowedOrigin>https://*.example.org</AllowedOrigin><AllowedMethod>GET</AllowedMethod><AllowedMethod>PUT</AllowedMethod>
		<AllowedHeader>Content-*</AllowedHeader><ExposeHeader>ETag</ExposeHeader><MaxAgeSeconds>60</MaxAgeSeconds></CORSRule></CORSConfiguration>`
	c.expect("404 NoSuchCORSConfiguration", "GET", "/cors?cors", "")
	preflight("403", origin, "PUT", "")
	browser.expect("403", "PUT", "/cors?cors", rules)
	c.expect("400", "PUT", "/cors?cors", strings.ReplaceAll(rules, "PUT", "PATCH"))
	c.expect("200", "PUT", "/cors?cors", rules)
	c.bucket("cors", "films", `,"quota":1000`) // changing the bucket's settings must keep its CORS rules
	c.expect("200 <ExposeHeader>ETag", "GET", "/cors?cors", "")
	if h := preflight("200", origin, "PUT", "content-type"); h.Get(allowOrigin) != origin || h.Get("Access-Control-Allow-Headers") != "content-type" || h.Get("Access-Control-Max-Age") != "60" {
		c.Errorf("preflight: %v", h)
	}
	preflight("403", origin+".test", "PUT", "")
	preflight("403", origin, "DELETE", "")
	preflight("403", origin, "PUT", "content-type, x-other")
	if h := c.expect("200", "PUT", "/cors/a", "x", "Origin", origin).Header(); h.Get(allowOrigin) != origin || h.Get("Access-Control-Expose-Headers") != "ETag" || h.Get("Vary") != "Origin" {
		c.Errorf("PUT: %v", h)
	}
	if browser.expect("403", "GET", "/cors/a", "", "Origin", origin).Header().Get(allowOrigin) != origin {
		c.Error("the page cannot read an error")
	}
	if c.expect("200", "GET", "/cors/a", "", "Origin", "https://example.com").Header().Get(allowOrigin) != "" {
		c.Error("another origin is allowed")
	}
	c.expect("204", "DELETE", "/cors?cors", "")
	preflight("403", origin, "PUT", "")
}
