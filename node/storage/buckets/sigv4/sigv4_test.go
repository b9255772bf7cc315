package sigv4

import (
	"bufio"
	"bytes"
	"errors"
	"io"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	"github.com/minio/minio-go/v7/pkg/signer"
)

const secret = "wJalrXUtnFEMI/K7MDENG/bPxRfiCYEXAMPLEKEY"

// request returns a signed request, as a server would read it from the wire.
func request(t testing.TB, verb, path, body string, sign func(*http.Request) *http.Request) *http.Request {
	t.Helper()
	r, err := http.NewRequest(verb, "http://gateway:7700"+path, strings.NewReader(body))
	if err != nil {
		t.Fatal(err)
	}
	var wire bytes.Buffer
	if err := sign(r).Write(&wire); err != nil {
		t.Fatal(err)
	}
	got, err := http.ReadRequest(bufio.NewReader(&wire))
	if err != nil {
		t.Fatal(err)
	}
	return got
}

func inHeader(r *http.Request) *http.Request {
	r.Header.Set("X-Amz-Content-Sha256", unsigned)
	return signer.SignV4(*r, "KEY", secret, "", "us-east-1")
}

func inURL(r *http.Request) *http.Request {
	r.Body, r.ContentLength = nil, 0
	return signer.PreSignV4(*r, "KEY", secret, "", "eu", 60)
}

// verify runs all of a server's checks on a request.
func verify(r *http.Request, now time.Time, secret string) error {
	c, err := Read(r, now)
	if err != nil {
		return err
	}
	if err := c.Verify(secret); err != nil {
		return err
	}
	body, _, err := c.Body(r)
	if err == nil {
		_, err = io.Copy(io.Discard, body)
	}
	return err
}

// TestAttacks tampers with a valid request in small ways, each of which must make verification fail.
func TestAttacks(t *testing.T) {
	const path = "/clips/a%20b?partNumber=1&uploadId=7"
	for _, c := range []struct {
		what   string
		sign   func(*http.Request) *http.Request
		change func(*http.Request)
		late   time.Duration
		want   error
	}{
		{what: "a good one", sign: inHeader},
		{what: "a good URL", sign: inURL},
		{what: "almost too late", sign: inHeader, late: Skew - 10*time.Second},
		{what: "again, later", sign: inHeader, late: Skew + 10*time.Second, want: ErrSkewed},
		{what: "from the future", sign: inHeader, late: -Skew - 10*time.Second, want: ErrSkewed},
		{what: "an old URL", sign: inURL, late: 70 * time.Second, want: ErrExpired},
		{what: "a longer URL", sign: inURL, change: func(r *http.Request) {
			r.URL.RawQuery = strings.Replace(r.URL.RawQuery, "Expires=60", "Expires=600", 1)
		}, want: ErrWrong},
		{what: "a URL for ever", sign: inURL, change: func(r *http.Request) {
			r.URL.RawQuery = strings.Replace(r.URL.RawQuery, "Expires=60", "Expires=6000000", 1)
		}, want: ErrMalformed},
		{what: "another verb", sign: inHeader, change: func(r *http.Request) { r.Method = "DELETE" }, want: ErrWrong},
		{what: "another object", sign: inHeader, change: func(r *http.Request) { r.URL.Path = "/clips/b" }, want: ErrWrong},
		{what: "another part", sign: inHeader, change: func(r *http.Request) { r.URL.RawQuery = "partNumber=2&uploadId=7" }, want: ErrWrong},
		{what: "a part twice", sign: inHeader, change: func(r *http.Request) { r.URL.RawQuery += "&partNumber=2" }, want: ErrMalformed},
		{what: "another host", sign: inHeader, change: func(r *http.Request) { r.Host = "other" }, want: ErrWrong},
		{what: "a header more", sign: inHeader, change: func(r *http.Request) { r.Header.Set("X-Amz-Copy-Source", "/theirs/a") }, want: ErrMalformed},
		{what: "a header more in a URL", sign: inURL, change: func(r *http.Request) { r.Header.Set("X-Amz-Meta-Who", "me") }, want: ErrMalformed},
		{what: "both at once", sign: inURL, change: func(r *http.Request) { r.Header.Set("Authorization", algorithm+" Credential=KEY") }, want: ErrMalformed},
		{what: "nothing", sign: func(r *http.Request) *http.Request { return r }, want: ErrUnsigned},
		{what: "a password", sign: func(r *http.Request) *http.Request { r.SetBasicAuth("KEY", secret); return r }, want: ErrUnsigned},
		{what: "no signature", sign: inHeader, change: func(r *http.Request) {
			r.Header.Set("Authorization", strings.Split(r.Header.Get("Authorization"), "Signature=")[0]+"Signature=")
		}, want: ErrMalformed},
	} {
		r := request(t, "PUT", path, "tea", c.sign)
		if c.change != nil {
			c.change(r)
		}
		if err := verify(r, time.Now().Add(c.late), secret); !errors.Is(err, c.want) || c.want == nil && err != nil {
			t.Errorf("%s: %v, want %v", c.what, err, c.want)
		}
		if c.want == nil {
			if err := verify(request(t, "PUT", path, "tea", c.sign), time.Now(), "another"); !errors.Is(err, ErrWrong) {
				t.Errorf("%s with another secret: %v", c.what, err)
			}
		}
	}
}

// TestBodies flips a bit in a signed body, and truncates the body, at about 100 offsets. Verification must fail each time.
func TestBodies(t *testing.T) {
	content := strings.Repeat("tea ", 30_000)
	for what, sign := range map[string]func(*http.Request) *http.Request{
		"signed chunks": func(r *http.Request) *http.Request {
			return signer.StreamingSignV4(r, "KEY", secret, "", "us-east-1", int64(len(content)), time.Now().UTC(), newHash())
		},
		"signed chunks and a checksum": func(r *http.Request) *http.Request {
			r.Trailer = http.Header{"X-Amz-Checksum-Crc32c": {crcOf(content)}}
			return signer.StreamingSignV4(r, "KEY", secret, "", "us-east-1", int64(len(content)), time.Now().UTC(), newHash())
		},
		"a hash": func(r *http.Request) *http.Request {
			r.Header.Set("X-Amz-Content-Sha256", sha(content))
			return signer.SignV4(*r, "KEY", secret, "", "us-east-1")
		},
	} {
		r := request(t, "PUT", "/clips/a", content, sign)
		sent, err := io.ReadAll(r.Body)
		if err != nil {
			t.Fatal(err)
		}
		with := func(b []byte) error {
			r.Body = io.NopCloser(bytes.NewReader(b))
			return verify(r, time.Now(), secret)
		}
		if err := with(sent); err != nil {
			t.Errorf("%s: %v", what, err)
			continue
		}
		for at := 0; at < len(sent); at += 1 + len(sent)/97 {
			wrong := bytes.Clone(sent)
			wrong[at] ^= 1
			if with(wrong) == nil {
				t.Errorf("%s: nobody notices that byte %d of %d, %q, is another one", what, at, len(sent), sent[at])
			}
			if with(sent[:at]) == nil {
				t.Errorf("%s: nobody notices that it ends at byte %d of %d", what, at, len(sent))
			}
		}
	}
}

func FuzzBody(f *testing.F) {
	f.Add([]byte("5\r\nhello\r\n0\r\nx-amz-checksum-crc32:AAAA\r\n\r\n"))
	f.Add([]byte("ffffffffffffffff;chunk-signature=\r\n"))
	f.Fuzz(func(t *testing.T, sent []byte) {
		for _, kind := range []string{chunked, chunkedTrailer, unsignedTrailer, unsigned} {
			r := httptest.NewRequest("PUT", "/", bytes.NewReader(sent))
			r.Header.Set("X-Amz-Decoded-Content-Length", "5")
			c := &Claim{key: []byte("k"), content: kind}
			body, want, err := c.Body(r)
			if err != nil {
				continue
			}
			if got, err := io.Copy(io.Discard, body); got > want || err == nil && got != want {
				t.Errorf("%s: %d bytes of %d, %v", kind, got, want, err)
			}
		}
	})
}
