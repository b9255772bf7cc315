package textfile

import (
	"errors"
	"io"
	"unicode/utf8"
)

// Scanner reads a stream of any length line by line, such as JSONL. It is used like bufio.Scanner.
type Scanner struct {
	in      *decoder
	maxLine int
	text    []byte
	line    int
	err     error
}

// NewScanner returns a Scanner that refuses a line of more than maxLine bytes. The name is for errors.
func NewScanner(name string, r io.Reader, maxLine int) *Scanner {
	return &Scanner{in: newDecoder(name, r), maxLine: maxLine}
}

// Scan advances to the next line, which may be empty. It returns false at the end or on an error.
func (s *Scanner) Scan() bool {
	s.text, s.line = s.text[:0], s.in.line
	for s.err == nil {
		var c rune
		if c, s.err = s.in.next(); s.err != nil {
			return s.err == io.EOF && len(s.text) > 0
		}
		if c == '\n' {
			return true
		}
		if s.text = utf8.AppendRune(s.text, c); len(s.text) > s.maxLine {
			s.err = s.Errorf("%w: the limit is %s; check that it is the right file", errLongLine, size(int64(s.maxLine)))
		}
	}
	return false
}

// Skip lets Scan continue after a line that is too long, by discarding the rest of it.
// It reports whether the scan stopped at such a line.
func (s *Scanner) Skip() bool {
	if !errors.Is(s.err, errLongLine) {
		return false
	}
	s.err = nil
	for c := rune(0); c != '\n' && s.err == nil; {
		c, s.err = s.in.next()
	}
	return true
}

// Bytes returns the current line without its ending. It is valid until the next Scan.
func (s *Scanner) Bytes() []byte { return s.text }

// Text returns the current line without its ending.
func (s *Scanner) Text() string { return string(s.text) }

// Err returns the error that ended the scan, or nil at the end of the stream.
func (s *Scanner) Err() error {
	if s.err == io.EOF {
		return nil
	}
	return s.err
}

// Errorf returns an *Error about the current line.
func (s *Scanner) Errorf(format string, args ...any) error {
	return Errorf(s.in.name, s.line, format, args...)
}

// JSON decodes the current line into v.
func (s *Scanner) JSON(v any, options JSONOptions) error {
	return decodeJSON(s.in.name, s.line, s.text, v, options)
}
