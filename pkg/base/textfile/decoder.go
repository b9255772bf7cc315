package textfile

import (
	"bufio"
	"io"
	"unicode/utf8"

	"golang.org/x/text/encoding"
	"golang.org/x/text/encoding/unicode"
	"golang.org/x/text/transform"
)

// decoder turns a stream into characters and counts its lines. It does not wait for more after a
// line ending, so it works on an interactive pipe.
type decoder struct {
	name     string
	in       *bufio.Reader
	line     int  // line number of the next character
	inLine   bool // whether the line has a character yet
	previous rune
}

func newDecoder(name string, r io.Reader) *decoder {
	text := transform.NewReader(r, transform.Chain(unicode.BOMOverride(transform.Nop), encoding.UTF8Validator))
	return &decoder{name: name, in: bufio.NewReader(text), line: 1}
}

// next returns the next character, '\n' for any line ending, or io.EOF.
func (d *decoder) next() (rune, error) {
	for {
		c, _, err := d.in.ReadRune()
		previous := d.previous
		d.previous = c
		truncated := err == io.EOF && previous == utf8.RuneError // x/text replaces an incomplete UTF-16 character
		switch {
		case err == encoding.ErrInvalidUTF8, truncated, err == nil && c == 0: // no text contains NUL
			return 0, &Error{Name: d.name, Line: d.line, Err: errEncoding}
		case err != nil:
			return 0, err
		case c == '\n' && previous == '\r':
		case c == '\ufeff' && !d.inLine: // concatenated files, such as a certificate chain, have a BOM each
		case c == '\n' || c == '\r':
			d.line, d.inLine = d.line+1, false
			return '\n', nil
		default:
			d.inLine = true
			return c, nil
		}
	}
}
