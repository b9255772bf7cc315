package textfile

import (
	"bytes"
	"encoding/pem"
)

// maxPEM limits a PEM file, in bytes. It is far above a system's whole bundle of certificate authorities.
const maxPEM = 4 << 20

var pemBegin = []byte("-----BEGIN ")

// ReadPEM is PEM for a file whose owner and mode do not matter. Package keyfile reads the others.
func ReadPEM(path string) ([]byte, error) {
	raw, err := readRaw(path, maxPEM)
	if err != nil {
		return nil, err
	}
	return PEM(path, raw)
}

// PEM decodes a PEM file for encoding/pem and crypto/tls. It removes indentation, and refuses a
// damaged block, which those packages would skip. Text outside the blocks is a comment and need not
// be valid UTF-8.
func PEM(name string, raw []byte) ([]byte, error) {
	if bytes.Contains(raw, pemBegin) {
		raw = bytes.ToValidUTF8(bytes.TrimRight(raw, "\x00"), []byte{'?'})
	}
	text, err := Decode(name, raw)
	if err != nil {
		return nil, err
	}
	var out []byte
	number, begin, start := 0, 0, 0 // begin is the line of the open block, start its offset in out
	damaged := func() error {
		return Errorf(name, begin, "the PEM block is truncated or damaged; copy it again, with its BEGIN and END lines")
	}
	for line := range bytes.Lines(text) {
		number++
		line = bytes.TrimSpace(line)
		if bytes.HasPrefix(line, pemBegin) {
			if begin != 0 {
				return nil, damaged()
			}
			begin, start = number, len(out)
		}
		out = append(append(out, line...), '\n')
		if bytes.HasPrefix(line, []byte("-----END ")) {
			if begin == 0 {
				begin = number
				return nil, damaged()
			}
			if block, _ := pem.Decode(out[start:]); block == nil {
				return nil, damaged()
			}
			begin = 0
		}
	}
	if begin != 0 {
		return nil, damaged()
	}
	return out, nil
}
