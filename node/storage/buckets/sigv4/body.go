package sigv4

import (
	"bufio"
	"crypto/hmac"
	"crypto/sha1"
	"crypto/sha256"
	"encoding/base64"
	"encoding/hex"
	"fmt"
	"hash"
	"hash/crc32"
	"io"
	"net/http"
	"strconv"
	"strings"

	"github.com/minio/crc64nvme"
)

// Values of x-amz-content-sha256, other than the SHA-256 of the body.
const (
	unsigned        = "UNSIGNED-PAYLOAD"
	chunked         = "STREAMING-AWS4-HMAC-SHA256-PAYLOAD"
	chunkedTrailer  = "STREAMING-AWS4-HMAC-SHA256-PAYLOAD-TRAILER"
	unsignedTrailer = "STREAMING-UNSIGNED-PAYLOAD-TRAILER"
)

const (
	checksum = "x-amz-checksum-"
	// mostLine limits a line between the chunks of a body, and mostTrailers the lines after the last chunk.
	mostLine     = 512
	mostTrailers = 4
)

// Body returns the content of a verified request and its length. The reader ends with io.EOF only if the whole content matches its
// signature and checksums.
func (c *Claim) Body(r *http.Request) (io.Reader, int64, error) {
	if c.key == nil {
		return nil, 0, ErrWrong
	}
	size := r.ContentLength
	streamed := strings.HasPrefix(c.content, "STREAMING-")
	if streamed { // clients may send an empty streamed body without Content-Length
		var err error
		if size, err = strconv.ParseInt(r.Header.Get("X-Amz-Decoded-Content-Length"), 10, 64); err != nil || r.ContentLength >= 0 && size > r.ContentLength {
			return nil, 0, fmt.Errorf("%w: x-amz-decoded-content-length is missing or exceeds Content-Length", ErrMalformed)
		}
	}
	if size < 0 {
		return nil, 0, fmt.Errorf("%w: Content-Length is missing", ErrMalformed)
	}
	b := &body{left: size, sums: make(map[string]hash.Hash)}
	for name, values := range r.Header {
		if name = strings.ToLower(name); strings.HasPrefix(name, checksum) && b.add(name) {
			b.want = append(b.want, [2]string{name, values[0]})
		}
	}
	if streamed {
		s := &stream{body: b, r: bufio.NewReaderSize(r.Body, 64<<10), claim: c, before: hex.EncodeToString(c.signature), hash: sha256.New()}
		switch c.content {
		case chunked:
			s.signed = true
		case chunkedTrailer:
			s.signed, s.trailed = true, true
		case unsignedTrailer:
			s.trailed = true
		default:
			return nil, 0, fmt.Errorf("%w: the payload encoding %.60q is not supported", ErrMalformed, c.content)
		}
		for _, name := range r.Header.Values("X-Amz-Trailer") {
			b.add(strings.ToLower(strings.TrimSpace(name)))
		}
		b.r = s
		return b, size, nil
	}
	b.r = r.Body
	if c.content != unsigned {
		if want, err := hex.DecodeString(c.content); err != nil || len(want) != sha256.Size {
			return nil, 0, fmt.Errorf("%w: x-amz-content-sha256 is missing or not a SHA-256 digest", ErrMalformed)
		}
		b.whole = sha256.New()
		b.wholeWant = c.content
	}
	return b, size, nil
}

// body verifies the content against its declared length, hash and checksums while it is read.
type body struct {
	r         io.Reader
	left      int64
	whole     hash.Hash // SHA-256 of the whole body; nil if the body is chunked or unsigned
	wholeWant string
	sums      map[string]hash.Hash // running checksums, by header name
	want      [][2]string          // pairs of header name and base64 checksum
	end       error
}

// add starts computing the checksum that a header names, and reports whether its algorithm is supported.
func (b *body) add(name string) bool {
	h := NewChecksum(strings.TrimPrefix(name, checksum))
	if h != nil {
		b.sums[name] = h
	}
	return h != nil
}

// NewChecksum returns the hash for an S3 checksum algorithm such as CRC32C, or nil if the algorithm is not supported.
func NewChecksum(algorithm string) hash.Hash {
	switch strings.ToLower(algorithm) {
	case "crc32":
		return crc32.NewIEEE()
	case "crc32c":
		return crc32.New(crc32.MakeTable(crc32.Castagnoli))
	case "crc64nvme":
		return crc64nvme.New()
	case "sha1":
		return sha1.New()
	case "sha256":
		return sha256.New()
	}
	return nil
}

func (b *body) Read(p []byte) (n int, err error) {
	if b.end != nil || len(p) == 0 {
		return 0, b.end
	}
	if b.left > 0 {
		n, err = b.r.Read(p[:min(int64(len(p)), b.left)])
		b.left -= int64(n)
		if b.whole != nil {
			b.whole.Write(p[:n])
		}
		for _, h := range b.sums {
			h.Write(p[:n])
		}
		if err == nil || err == io.EOF && b.left == 0 {
			return n, nil
		}
		if err == io.EOF {
			err = io.ErrUnexpectedEOF
		}
		b.end = err
		return n, err
	}
	b.end = b.finish()
	return 0, b.end
}

func (b *body) finish() error {
	if n, err := b.r.Read(make([]byte, 1)); n > 0 || err != io.EOF {
		if n > 0 || err == nil {
			err = fmt.Errorf("%w: it is longer than declared", ErrContent)
		}
		return err
	}
	if b.whole != nil && !hmac.Equal([]byte(hex.EncodeToString(b.whole.Sum(nil))), []byte(b.wholeWant)) {
		return fmt.Errorf("%w: x-amz-content-sha256 differs", ErrContent)
	}
	for _, want := range b.want {
		if h := b.sums[want[0]]; h != nil && base64.StdEncoding.EncodeToString(h.Sum(nil)) != want[1] {
			return fmt.Errorf("%w: %s differs", ErrContent, want[0])
		}
	}
	return io.EOF
}

// stream decodes a chunked body: each chunk is SIZE;chunk-signature=… and its bytes, and trailers may follow an empty chunk. Bytes are
// returned before their chunk is verified, which happens at its end.
type stream struct {
	*body
	r               *bufio.Reader
	claim           *Claim
	signed, trailed bool
	before          string // signature of the chunk before this one
	now             string // signature that the current chunk claims
	hash            hash.Hash
	rest            int64 // bytes left in the current chunk
	begun           bool
	done            bool
}

func (s *stream) Read(p []byte) (int, error) {
	for s.rest == 0 {
		if s.done {
			return 0, io.EOF
		}
		if err := s.next(); err != nil {
			return 0, err
		}
	}
	n, err := s.r.Read(p[:min(int64(len(p)), s.rest)])
	if s.signed {
		s.hash.Write(p[:n])
	}
	s.rest -= int64(n)
	if err == io.EOF {
		err = io.ErrUnexpectedEOF
	}
	return n, err
}

// next verifies the current chunk and starts the next.
func (s *stream) next() error {
	if s.begun {
		if line, err := s.line(); err != nil {
			return err
		} else if line != "" {
			return fmt.Errorf("%w: a chunk is longer than declared", ErrContent)
		}
		if err := s.check("AWS4-HMAC-SHA256-PAYLOAD", emptySum+"\n"); err != nil {
			return err
		}
	}
	line, err := s.line()
	if err == io.EOF {
		err = io.ErrUnexpectedEOF
	}
	if err != nil {
		return err
	}
	size, signature, found := strings.Cut(line, ";chunk-signature=")
	s.rest, err = strconv.ParseInt(size, 16, 64)
	if err != nil || s.rest < 0 || found != s.signed || s.rest > s.left {
		return fmt.Errorf("%w: a chunk header is malformed or exceeds the declared length", ErrContent)
	}
	s.begun, s.now = true, signature
	if s.rest > 0 {
		return nil
	}
	s.done = true
	if err := s.check("AWS4-HMAC-SHA256-PAYLOAD", emptySum+"\n"); err != nil {
		return err
	}
	return s.trailers()
}

const emptySum = "e3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855"

// check verifies the signature of the bytes that were hashed since the last check.
func (s *stream) check(kind, middle string) error {
	if !s.signed {
		return nil
	}
	want := hex.EncodeToString(sum(s.claim.key, kind+"\n"+s.claim.at+"\n"+s.claim.scope+"\n"+s.before+"\n"+middle+hex.EncodeToString(s.hash.Sum(nil))))
	if !hmac.Equal([]byte(want), []byte(s.now)) {
		return fmt.Errorf("%w: the signature of a chunk is wrong", ErrContent)
	}
	s.before = want
	s.hash.Reset()
	return nil
}

// trailers reads what follows the last chunk.
func (s *stream) trailers() error {
	for range mostTrailers {
		line, err := s.line()
		if err == io.EOF && !s.trailed || err == nil && line == "" && !s.trailed {
			return nil
		}
		if err == io.EOF {
			err = io.ErrUnexpectedEOF
		}
		if err != nil {
			return err
		}
		name, value, _ := strings.Cut(line, ":")
		switch {
		case line == "" && s.signed: // clients write an empty line before the trailers' signature
		case line == "":
			return nil
		case name == "x-amz-trailer-signature":
			s.now = value
			return s.check("AWS4-HMAC-SHA256-TRAILER", "")
		default:
			if s.signed {
				io.WriteString(s.hash, line+"\n")
			}
			s.want = append(s.want, [2]string{strings.ToLower(name), strings.TrimSpace(value)})
		}
	}
	return fmt.Errorf("%w: too many trailers", ErrContent)
}

// line reads a line that ends with LF or CRLF.
func (s *stream) line() (string, error) {
	var text []byte
	for len(text) <= mostLine {
		b, err := s.r.ReadByte()
		if err == io.EOF && len(text) > 0 {
			err = io.ErrUnexpectedEOF
		}
		if err != nil {
			return "", err
		}
		if b == '\n' {
			return strings.TrimSuffix(string(text), "\r"), nil
		}
		text = append(text, b)
	}
	return "", fmt.Errorf("%w: a chunk header or trailer is too long", ErrContent)
}
