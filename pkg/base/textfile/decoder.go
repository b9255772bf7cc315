package textfile

import (
	"bufio"
	"bytes"
	"encoding/binary"
	"io"
	"unicode/utf16"
	"unicode/utf8"
)

type encoding int

const (
	plain encoding = iota // no BOM
	utf8BOM
	utf16LE
	utf16BE
	utf32
)

// detect returns the encoding that the first four bytes announce, and the length of its BOM.
func detect(start []byte) (encoding, int) {
	for _, e := range []struct {
		bom string
		encoding
	}{{"\xef\xbb\xbf", utf8BOM}, {"\xff\xfe\x00\x00", utf32}, {"\x00\x00\xfe\xff", utf32}, {"\xff\xfe", utf16LE}, {"\xfe\xff", utf16BE}} {
		if bytes.HasPrefix(start, []byte(e.bom)) {
			return e.encoding, len(e.bom)
		}
	}
	return plain, 0
}

// decoder turns a stream into characters. Unlike the decoders of x/text, it reports invalid input
// instead of replacing it. It does not wait for more after a line ending, so it works on an interactive pipe.
type decoder struct {
	name     string
	in       *bufio.Reader
	encoding encoding
	detected bool
	line     int  // line number of the next character
	inLine   bool // whether the line has a character yet
	afterCR  bool
}

func newDecoder(name string, r io.Reader) *decoder {
	return &decoder{name: name, in: bufio.NewReader(r), line: 1}
}

// next returns the next character, '\n' for any line ending, or io.EOF.
func (d *decoder) next() (rune, error) {
	if !d.detected {
		d.detected = true
		first, err := d.in.Peek(1)
		if err != nil {
			return 0, err
		}
		if first[0] == 0 || first[0] >= 0xef {
			start, err := d.in.Peek(4)
			if err != nil && err != io.EOF {
				return 0, err
			}
			var n int
			d.encoding, n = detect(start)
			d.in.Discard(n)
		}
	}
	for {
		c, err := d.char()
		if err != nil {
			return 0, err
		}
		afterCR := d.afterCR
		d.afterCR = c == '\r'
		switch {
		case c == 0:
			return 0, d.wrong(errNUL)
		case c == '\n' && afterCR:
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

func (d *decoder) char() (rune, error) {
	switch d.encoding {
	case utf32:
		return 0, d.wrong(errUTF32)
	case utf16LE, utf16BE:
		c, err := d.unit()
		if err != nil || !utf16.IsSurrogate(c) {
			return c, err
		}
		low, err := d.unit()
		if err != nil && err != io.EOF {
			return 0, err
		}
		if c = utf16.DecodeRune(c, low); c == utf8.RuneError {
			return 0, d.wrong(errUTF16)
		}
		return c, nil
	}
	c, n, err := d.in.ReadRune()
	if c == utf8.RuneError && n == 1 {
		d.afterCR = false
		return 0, d.wrong(errEncoding)
	}
	return c, err
}

// unit reads one UTF-16 code unit.
func (d *decoder) unit() (rune, error) {
	pair, err := d.in.Peek(2)
	if err == io.EOF && len(pair) == 1 {
		return 0, d.wrong(errUTF16)
	}
	if err != nil {
		return 0, err
	}
	c := binary.LittleEndian.Uint16(pair)
	if d.encoding == utf16BE {
		c = binary.BigEndian.Uint16(pair)
	}
	d.in.Discard(2)
	return rune(c), nil
}

func (d *decoder) wrong(cause error) error { return &Error{Name: d.name, Line: d.line, Err: cause} }
