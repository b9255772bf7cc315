// Package sigv4 verifies S3 requests that are signed with AWS Signature Version 4, and decodes their bodies.
//
//	claim, err := sigv4.Read(r, time.Now()) // the claimed signer; cheap
//	err = claim.Verify(secret)
//	body, size, err := claim.Body(r)        // the content; ends with an error if it is not what was signed
//
// A signature in a header is valid for 15 minutes, and one in the URL for as long as the URL says. Within that time a captured request
// can be replayed, as with S3; TLS prevents the capture. The package does no I/O except reading the body.
package sigv4

import (
	"cmp"
	"crypto/hmac"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"net/http"
	"net/url"
	"slices"
	"strconv"
	"strings"
	"time"
)

var (
	// ErrUnsigned means that the request has no signature.
	ErrUnsigned = errors.New("the request is not signed")
	// ErrVersion means that the request is signed with Signature Version 2 or 4A. It is also an ErrUnsigned.
	ErrVersion = fmt.Errorf("%w with Signature Version 4; configure the client for SigV4 (AWS4-HMAC-SHA256)", ErrUnsigned)
	// ErrMalformed means that the signature cannot be read, or leaves out what it must cover.
	ErrMalformed = errors.New("malformed Signature Version 4 signature")
	// ErrSkewed means that the time of the signature is too far in the past or the future.
	ErrSkewed = errors.New("the request time differs from the server's by more than 15 minutes; check the client's clock")
	// ErrExpired means that a signed URL has expired.
	ErrExpired = errors.New("the signed URL has expired")
	// ErrWrong means that the signature does not match the secret.
	ErrWrong = errors.New("the access key is unknown or the signature does not match; check the access key and the secret")
	// ErrContent means that the body is not what was signed.
	ErrContent = errors.New("the body does not match its signature or checksum")
)

const (
	// Skew is how far a client's clock may be off.
	Skew = 15 * time.Minute
	// Longest is the longest validity of a signed URL.
	Longest = 7 * 24 * time.Hour

	algorithm = "AWS4-HMAC-SHA256"
	stamp     = "20060102T150405Z"
	mostNames = 64 // limit on the number of signed headers
)

// Claim is the signer that a request claims. It must not be trusted until Verify has succeeded.
type Claim struct {
	Access string // access key id
	URL    bool   // the signature is in the URL, not in a header

	at        string // the time of signing, in the format stamp
	scope     string // date/region/s3/aws4_request
	content   string // x-amz-content-sha256: how the body is signed
	canonical string
	signature []byte
	key       []byte // signing key for the chunks of a body; set by Verify
}

// Read parses the request's signature, and checks that it is valid at this time.
func Read(r *http.Request, now time.Time) (*Claim, error) {
	query, err := url.ParseQuery(r.URL.RawQuery)
	if err != nil {
		return nil, fmt.Errorf("%w: the query string is malformed", ErrMalformed)
	}
	for name, values := range query {
		if len(values) > 1 {
			return nil, fmt.Errorf("%w: %.40q appears twice in the query", ErrMalformed, name)
		}
	}
	header := r.Header.Values("Authorization")
	var credential, names, signature string
	c := &Claim{URL: query.Has("X-Amz-Signature")}
	switch {
	case c.URL && len(header) > 0 || len(header) > 1:
		return nil, fmt.Errorf("%w: the request has more than one signature", ErrMalformed)
	case c.URL:
		if query.Get("X-Amz-Algorithm") != algorithm {
			return nil, ErrMalformed
		}
		credential, names, signature = query.Get("X-Amz-Credential"), query.Get("X-Amz-SignedHeaders"), query.Get("X-Amz-Signature")
		c.at, c.content = query.Get("X-Amz-Date"), unsigned
		query.Del("X-Amz-Signature")
	case len(header) == 0 && query.Has("AWSAccessKeyId"), len(header) == 1 && (strings.HasPrefix(header[0], "AWS ") || strings.HasPrefix(header[0], "AWS4-ECDSA-")):
		return nil, ErrVersion
	case len(header) == 0:
		return nil, ErrUnsigned
	default:
		rest, found := strings.CutPrefix(header[0], algorithm+" ")
		if !found {
			return nil, ErrUnsigned
		}
		for field := range strings.SplitSeq(rest, ",") {
			name, value, _ := strings.Cut(strings.TrimSpace(field), "=")
			switch name {
			case "Credential":
				credential = value
			case "SignedHeaders":
				names = value
			case "Signature":
				signature = value
			}
		}
		c.at, c.content = r.Header.Get("X-Amz-Date"), cmp.Or(r.Header.Get("X-Amz-Content-Sha256"), emptySum) // some clients omit the hash if there is no body
	}
	if c.signature, err = hex.DecodeString(signature); err != nil || len(c.signature) != sha256.Size {
		return nil, ErrMalformed
	}
	if err := c.readScope(credential); err != nil {
		return nil, err
	}
	if err := c.inTime(query, now); err != nil {
		return nil, err
	}
	headers, err := canonicalHeaders(r, names, c.URL)
	if err != nil {
		return nil, err
	}
	c.canonical = strings.Join([]string{
		r.Method, escape(r.URL.Path), strings.ReplaceAll(query.Encode(), "+", "%20"), headers, names, c.content,
	}, "\n")
	return c, nil
}

// readScope parses KEY/DATE/REGION/s3/aws4_request. Any region is accepted.
func (c *Claim) readScope(credential string) error {
	access, scope, _ := strings.Cut(credential, "/")
	parts := strings.Split(scope, "/")
	if access == "" || len(access) > 128 || len(parts) != 4 || len(scope) > 128 || parts[2] != "s3" || parts[3] != "aws4_request" || !strings.HasPrefix(c.at, parts[0]+"T") {
		return fmt.Errorf("%w: the credential must be KEY/DATE/REGION/s3/aws4_request with the request's date", ErrMalformed)
	}
	c.Access, c.scope = access, scope
	return nil
}

func (c *Claim) inTime(query url.Values, now time.Time) error {
	at, err := time.Parse(stamp, c.at)
	if err != nil {
		return fmt.Errorf("%w: X-Amz-Date is missing or malformed", ErrMalformed)
	}
	lasts := Skew
	if c.URL {
		seconds, err := strconv.Atoi(query.Get("X-Amz-Expires"))
		if err != nil || seconds < 1 || seconds > int(Longest/time.Second) {
			return fmt.Errorf("%w: X-Amz-Expires must be from 1 second to 7 days", ErrMalformed)
		}
		lasts = time.Duration(seconds) * time.Second
	}
	switch {
	case at.Sub(now) > Skew:
		return ErrSkewed
	case now.Sub(at) > lasts && c.URL:
		return ErrExpired
	case now.Sub(at) > lasts:
		return ErrSkewed
	}
	return nil
}

// canonicalHeaders returns the signed headers in canonical form. They must include host and the x-amz-* headers, or else an
// intermediary could add one.
func canonicalHeaders(r *http.Request, names string, inURL bool) (string, error) {
	all := strings.Split(names, ";")
	if len(all) > mostNames || !slices.IsSorted(all) || !slices.Contains(all, "host") {
		return "", fmt.Errorf("%w: SignedHeaders must be sorted and include host", ErrMalformed)
	}
	for name := range r.Header {
		if name = strings.ToLower(name); strings.HasPrefix(name, "x-amz-") && !slices.Contains(all, name) && !(inURL && name == "x-amz-content-sha256") {
			return "", fmt.Errorf("%w: the header %.60q is not signed", ErrMalformed, name)
		}
	}
	var text strings.Builder
	for _, name := range all {
		values := r.Header.Values(name)
		switch {
		case name == "host":
			values = []string{r.Host}
		case name == "content-length" && len(values) == 0:
			values = []string{strconv.FormatInt(r.ContentLength, 10)}
		}
		text.WriteString(name + ":")
		for i, v := range values {
			if i > 0 {
				text.WriteByte(',')
			}
			text.WriteString(strings.Join(strings.Fields(v), " "))
		}
		text.WriteByte('\n')
	}
	return text.String(), nil
}

// Verify returns nil if the request was signed with secret. Its timing does not reveal where a signature differs.
func (c *Claim) Verify(secret string) error {
	date, rest, _ := strings.Cut(c.scope, "/")
	key := sum([]byte("AWS4"+secret), date)
	for part := range strings.SplitSeq(rest, "/") {
		key = sum(key, part)
	}
	hash := sha256.Sum256([]byte(c.canonical))
	if !hmac.Equal(c.signature, sum(key, algorithm+"\n"+c.at+"\n"+c.scope+"\n"+hex.EncodeToString(hash[:]))) {
		return ErrWrong
	}
	c.key = key
	return nil
}

func sum(key []byte, text string) []byte {
	h := hmac.New(sha256.New, key)
	h.Write([]byte(text))
	return h.Sum(nil)
}

// escape returns the canonical encoding of a path, however the client has encoded it.
func escape(path string) string {
	var text strings.Builder
	for i := range len(path) {
		b := path[i]
		if b >= 'A' && b <= 'Z' || b >= 'a' && b <= 'z' || b >= '0' && b <= '9' || strings.IndexByte("-_.~/", b) >= 0 {
			text.WriteByte(b)
		} else {
			fmt.Fprintf(&text, "%%%02X", b)
		}
	}
	return text.String()
}
