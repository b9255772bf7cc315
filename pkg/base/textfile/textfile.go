// Package textfile reads text files that people edit, however their editor saved them:
//
//	text, err := textfile.Read("queues.json", 256<<10)
//
// It accepts UTF-8 with or without a byte order mark (BOM), UTF-16 with a BOM, and LF, CRLF or CR
// line endings. The result is always UTF-8 without a BOM and with LF line endings. Any other
// encoding is an error, because guessing would turn names and words into garbage.
//
// Errors name the file, the line and the cause. Encoding errors never quote the content, so the
// package is safe for secrets. Any package may import it.
package textfile

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"os"
	"strings"
	"unicode/utf8"

	"golang.org/x/text/encoding/unicode"
	"golang.org/x/text/transform"
)

// Error is a problem with the content of a file.
type Error struct {
	Name string // file name; empty if the caller adds it
	Line int    // from 1; 0 if the problem concerns the whole file
	Err  error
}

func (e *Error) Error() string {
	text := e.Err.Error()
	if e.Line > 0 {
		text = fmt.Sprintf("line %d: %s", e.Line, text)
	}
	if e.Name != "" {
		text = e.Name + ": " + text
	}
	return text
}

func (e *Error) Unwrap() error { return e.Err }

// Errorf returns an *Error.
func Errorf(name string, line int, format string, args ...any) error {
	return &Error{Name: name, Line: line, Err: fmt.Errorf(format, args...)}
}

var (
	errEncoding = errors.New("the text is not valid UTF-8; save the file as UTF-8")
	errLongLine = errors.New("the line is too long")
)

// Read returns the decoded content of a file. It refuses a file of more than max bytes, having read
// at most one byte beyond that.
func Read(path string, max int64) ([]byte, error) {
	raw, err := readRaw(path, max)
	if err != nil {
		return nil, err
	}
	return Decode(path, raw)
}

// ReadAll is Read for a stream, such as standard input or a request body. The name is for errors.
func ReadAll(name string, r io.Reader, max int64) ([]byte, error) {
	raw, err := limited(name, r, max)
	if err != nil {
		return nil, err
	}
	return Decode(name, raw)
}

func readRaw(path string, max int64) ([]byte, error) {
	file, err := os.Open(path)
	if err != nil {
		return nil, err
	}
	defer file.Close()
	if info, err := file.Stat(); err == nil && info.Mode().IsRegular() && info.Size() > max {
		return nil, tooLarge(path, max)
	}
	return limited(path, file, max)
}

func limited(name string, r io.Reader, max int64) ([]byte, error) {
	raw, err := io.ReadAll(io.LimitReader(r, max+1))
	if err == nil && int64(len(raw)) > max {
		return nil, tooLarge(name, max)
	}
	return raw, err
}

func tooLarge(name string, max int64) error {
	return Errorf(name, 0, "the file is larger than the limit of %s; check that it is the right file", size(max))
}

func size(n int64) string {
	switch {
	case n > 0 && n%(1<<20) == 0:
		return fmt.Sprintf("%d MiB", n>>20)
	case n > 0 && n%(1<<10) == 0:
		return fmt.Sprintf("%d KiB", n>>10)
	}
	return fmt.Sprintf("%d bytes", n)
}

// Decode is Read for content that is already in memory. Decoding twice gives the same result as once.
func Decode(name string, raw []byte) ([]byte, error) {
	d := newDecoder(name, bytes.NewReader(raw))
	text := make([]byte, 0, len(raw))
	for {
		c, err := d.next()
		if err == io.EOF {
			return text, nil
		}
		if err != nil {
			return nil, err
		}
		text = utf8.AppendRune(text, c)
	}
}

// Secret returns the password, token or DSN in raw without surrounding white space. Content with a
// BOM is decoded. Other content keeps its bytes, since a password need not be UTF-8.
func Secret(name string, raw []byte) (string, error) {
	text, _, err := transform.Bytes(unicode.BOMOverride(transform.Nop), raw)
	hasBOM := !bytes.Equal(text, raw)
	halfNUL := len(raw) >= 8 && bytes.Count(raw, []byte{0}) >= len(raw)/2 // not a password; Decode refuses it
	if hasBOM || halfNUL {
		text, err = Decode(name, raw)
	}
	return strings.TrimSpace(string(text)), err
}
