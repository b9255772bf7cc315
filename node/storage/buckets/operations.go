package buckets

import (
	"fmt"
	"net/http"
	"slices"
	"strings"

	"teahouse/node/storage/buckets/sigv4"
)

// scope is what the path of a request names.
type scope int

const (
	onService scope = iota
	onBucket
	onObject
)

// operation is an S3 operation with the allow list of what its requests may contain. Lists are separated by spaces.
type operation struct {
	name   string
	scope  scope
	method string
	// selector is the query parameter that distinguishes the operation from later ones with its scope and method.
	selector string
	copies   bool // the request has x-amz-copy-source
	query    string
	headers  string // in lower case; a final * matches any suffix
	serve    func(*Server, *request) error
}

const (
	// anyHeaders do not change what a request does. x-amz-checksum-mode asks for stored checksums, which no object has.
	anyHeaders = "x-amz-date x-amz-content-sha256 x-amz-security-token x-amz-user-agent x-amz-api-version x-amz-request-payer x-amz-checksum-mode "
	// bodyHeaders describe a request body.
	bodyHeaders = "content-md5 x-amz-decoded-content-length x-amz-trailer x-amz-sdk-checksum-algorithm x-amz-checksum-algorithm " +
		"x-amz-checksum-crc32 x-amz-checksum-crc32c x-amz-checksum-crc64nvme x-amz-checksum-sha1 x-amz-checksum-sha256 "
	createHeaders = "x-amz-meta-* x-amz-acl x-amz-storage-class "
	writeHeaders  = "if-match if-none-match "
	readHeaders   = "range if-range if-match if-none-match if-modified-since if-unmodified-since x-amz-te "
	sourceHeaders = "x-amz-copy-source x-amz-copy-source-if-match x-amz-copy-source-if-none-match x-amz-copy-source-if-modified-since x-amz-copy-source-if-unmodified-since "

	readQuery = "response-content-type response-content-disposition response-cache-control response-content-encoding response-content-language response-expires"
	listQuery = "prefix delimiter encoding-type "
)

// operations lists the supported operations. The first one that matches a request serves it.
var operations = []operation{
	{name: "ListBuckets", scope: onService, method: "GET", query: "prefix max-buckets continuation-token", serve: (*Server).listBuckets},

	{name: "HeadBucket", scope: onBucket, method: "HEAD", serve: func(*Server, *request) error { return nil }},
	{name: "GetBucketLocation", scope: onBucket, method: "GET", selector: "location", serve: (*Server).location},
	{name: "GetBucketCors", scope: onBucket, method: "GET", selector: "cors", serve: (*Server).getCORS},
	{name: "PutBucketCors", scope: onBucket, method: "PUT", selector: "cors", headers: bodyHeaders, serve: (*Server).putCORS},
	{name: "DeleteBucketCors", scope: onBucket, method: "DELETE", selector: "cors", serve: (*Server).deleteCORS},
	{name: "ListMultipartUploads", scope: onBucket, method: "GET", selector: "uploads", query: listQuery + "max-uploads key-marker upload-id-marker", serve: (*Server).listUploads},
	{name: "ListObjectsV2", scope: onBucket, method: "GET", selector: "list-type", query: listQuery + "max-keys continuation-token start-after fetch-owner", serve: (*Server).list},
	{name: "ListObjects", scope: onBucket, method: "GET", query: listQuery + "max-keys marker", serve: (*Server).listV1},
	{name: "DeleteObjects", scope: onBucket, method: "POST", selector: "delete", headers: bodyHeaders, serve: (*Server).deleteMany},
	{name: "CreateBucket", scope: onBucket, method: "PUT", headers: bodyHeaders + "x-amz-acl", serve: func(*Server, *request) error {
		return fault{http.StatusConflict, "BucketAlreadyOwnedByYou", "the bucket already exists"}
	}},

	{name: "CreateMultipartUpload", scope: onObject, method: "POST", selector: "uploads", headers: createHeaders + "x-amz-checksum-algorithm x-amz-sdk-checksum-algorithm x-amz-checksum-type", serve: (*Server).begin},
	{name: "UploadPartCopy", scope: onObject, method: "PUT", selector: "uploadId", copies: true, query: "partNumber", headers: sourceHeaders + "x-amz-copy-source-range", serve: (*Server).copyPart},
	{name: "UploadPart", scope: onObject, method: "PUT", selector: "uploadId", query: "partNumber", headers: bodyHeaders, serve: (*Server).putPart},
	{name: "CompleteMultipartUpload", scope: onObject, method: "POST", selector: "uploadId", headers: bodyHeaders + writeHeaders + "x-amz-checksum-type x-amz-mp-object-size", serve: (*Server).complete},
	{name: "AbortMultipartUpload", scope: onObject, method: "DELETE", selector: "uploadId", serve: (*Server).abort},
	{name: "ListParts", scope: onObject, method: "GET", selector: "uploadId", query: "max-parts part-number-marker encoding-type", serve: (*Server).listParts},
	{name: "GetObjectTagging", scope: onObject, method: "GET", selector: "tagging", serve: (*Server).tagging},
	{name: "GetObject", scope: onObject, method: "GET", query: readQuery, headers: readHeaders, serve: (*Server).get},
	{name: "HeadObject", scope: onObject, method: "HEAD", query: readQuery, headers: readHeaders, serve: (*Server).get},
	{name: "CopyObject", scope: onObject, method: "PUT", copies: true, headers: sourceHeaders + createHeaders + writeHeaders + "x-amz-metadata-directive x-amz-tagging-directive x-amz-object-annotation-directive x-amz-checksum-algorithm", serve: (*Server).copyObject},
	{name: "PutObject", scope: onObject, method: "PUT", headers: bodyHeaders + createHeaders + writeHeaders, serve: (*Server).put},
	{name: "DeleteObject", scope: onObject, method: "DELETE", headers: "if-match", serve: (*Server).delete},
}

func (s *Server) route(a *request) error {
	if err := a.queryToHeaders(); err != nil {
		return err
	}
	on := onObject
	if a.in.Name == "" {
		on = onService
	} else if a.name == "" {
		on = onBucket
	}
	_, copies := a.r.Header["X-Amz-Copy-Source"]
	for _, op := range operations {
		if op.scope == on && op.method == a.r.Method && (op.selector == "" || a.query.Has(op.selector)) && (copies || !op.copies) {
			if err := op.check(a); err != nil {
				return err
			}
			return op.serve(s, a)
		}
	}
	return errNotHere
}

// queryToHeaders turns the x-amz-* query parameters of a presigned URL into the headers that they stand for.
func (a *request) queryToHeaders() error {
	a.r = a.r.WithContext(a.r.Context()) // a copy, because handlers change its headers
	a.r.Header = a.r.Header.Clone()
	if a.claim == nil || !a.claim.URL {
		return nil
	}
	for name, values := range a.query {
		lower := strings.ToLower(name)
		switch {
		case !strings.HasPrefix(lower, "x-amz-"):
			continue
		case allowed("x-amz-algorithm x-amz-credential x-amz-date x-amz-expires x-amz-signedheaders x-amz-signature", lower):
		case lower == "x-amz-checksum-crc32" && values[0] == "AAAAAA==": // the checksum of no bytes: an SDK has signed the URL without knowing the body
		case !headerName(name), strings.ContainsFunc(values[0], func(r rune) bool { return r < ' ' || r == 0x7f }):
			return invalid(fmt.Sprintf("the query parameter %.60q is not a valid header", name))
		case a.r.Header.Get(name) != "" && a.r.Header.Get(name) != values[0]:
			return invalid(fmt.Sprintf("%.60q has different values in the query and in the headers", name))
		default:
			a.r.Header.Set(name, values[0])
		}
		a.query.Del(name)
	}
	return nil
}

// headerName reports whether name is a valid HTTP header name.
func headerName(name string) bool {
	return name != "" && !strings.ContainsFunc(name, func(r rune) bool { return r <= ' ' || r >= 0x7f || strings.ContainsRune(`"(),/:;<=>?@[\]{}`, r) })
}

// check refuses whatever is not on the operation's allow list. Headers outside the namespaces that S3 and HTTP use to change
// the meaning of a request pass, because clients and proxies add their own.
func (op operation) check(a *request) error {
	for name, values := range a.query {
		if (name != op.selector || name == "") && name != "x-id" && !allowed(op.query, name) {
			return unsupported(fmt.Sprintf("the query parameter %.60q in this request", name))
		}
		if name == "encoding-type" && values[0] != "url" && values[0] != "" {
			return invalid("encoding-type must be url")
		}
	}
	for name, values := range a.r.Header {
		name = strings.ToLower(name)
		if !allowed("x-amz-* if-* range content-range content-md5 x-http-method-override", name) {
			continue
		}
		if !allowed(op.headers, name) && !allowed(anyHeaders, name) && !(name == "content-md5" && values[0] == emptyMD5) {
			return unsupported(fmt.Sprintf("the header %.60q in %s", name, op.name))
		}
		if len(values) > 1 && !allowed("x-amz-meta-* x-amz-trailer if-match if-none-match", name) {
			return invalid(fmt.Sprintf("the header %.60q appears twice", name))
		}
		for _, value := range values {
			if !supportedValue(name, value) {
				return unsupported(fmt.Sprintf("%s: %.60q", name, value))
			}
		}
	}
	return nil
}

// emptyMD5 is the Content-MD5 of a request without a body.
const emptyMD5 = "1B2M2Y8AsgTpgAmY7PhCfg=="

// supportedValue checks the headers of which only some values are implemented.
func supportedValue(header, value string) bool {
	switch header {
	case "x-amz-acl":
		return value == "" || value == "private" || value == "bucket-owner-full-control"
	case "x-amz-storage-class":
		return value == "" || value == "STANDARD"
	case "x-amz-metadata-directive", "x-amz-tagging-directive":
		return value == "COPY" || value == "REPLACE"
	case "x-amz-object-annotation-directive": // no object has annotations; the AWS CLI sends EXCLUDE with every copy
		return value == "COPY" || value == "EXCLUDE"
	case "x-amz-checksum-type":
		return value == "COMPOSITE" || value == "FULL_OBJECT"
	case "x-amz-checksum-algorithm", "x-amz-sdk-checksum-algorithm":
		return sigv4.NewChecksum(value) != nil
	case "x-amz-trailer":
		return sigv4.NewChecksum(strings.TrimPrefix(strings.ToLower(value), "x-amz-checksum-")) != nil
	}
	return true
}

func allowed(list, name string) bool {
	for entry := range strings.FieldsSeq(list) {
		if prefix, open := strings.CutSuffix(entry, "*"); entry == name || open && strings.HasPrefix(name, prefix) {
			return true
		}
	}
	return false
}

// list returns the comma-separated values of a header; nil only if the header is absent.
func list(h http.Header, name string) (all []string) {
	for _, line := range h.Values(name) {
		all = slices.AppendSeq(all, strings.SplitSeq(line, ","))
	}
	for i := range all {
		all[i] = strings.TrimSpace(all[i])
	}
	return all
}

func (s *Server) location(a *request) error {
	answer(a.w, http.StatusOK, location{Space: space})
	return nil
}
