// Package textfiletest checks that a reader of some kind of file copes with the ways in which
// editors save it. Only tests import it.
package textfiletest

import (
	"encoding/binary"
	"os"
	"path/filepath"
	"reflect"
	"strings"
	"testing"
	"unicode/utf16"
)

// UTF16 encodes text with a byte order mark.
func UTF16(text string, order binary.AppendByteOrder) string {
	var out []byte
	for _, unit := range utf16.Encode([]rune("\ufeff" + text)) {
		out = order.AppendUint16(out, unit)
	}
	return string(out)
}

// Check writes variants of a clean file, with mode 0600, and passes each to read. Every supported
// encoding and line ending must give want. Each unsupported encoding must give an error that names
// the line and the remedy.
func Check[T any](t *testing.T, clean string, want T, read func(path string) (T, error)) {
	t.Helper()
	path := filepath.Join(t.TempDir(), "input")
	try := func(content string) (T, error) {
		if err := os.WriteFile(path, []byte(content), 0o600); err != nil {
			t.Fatal(err)
		}
		return read(path)
	}
	crlf := strings.ReplaceAll(clean, "\n", "\r\n")
	for name, content := range map[string]string{
		"clean": clean, "BOM": "\ufeff" + clean, "CRLF": crlf, "CR": strings.ReplaceAll(clean, "\n", "\r"),
		"UTF-16LE": UTF16(crlf, binary.LittleEndian), "UTF-16BE": UTF16(clean, binary.BigEndian),
		"no final newline": strings.TrimSuffix(clean, "\n"), "blank lines": "\n" + clean + "\n\n",
	} {
		if got, err := try(content); err != nil || !reflect.DeepEqual(got, want) {
			t.Errorf("%s: got %v, %v; want %v", name, got, err, want)
		}
	}
	wide := UTF16(clean, binary.LittleEndian)
	for name, content := range map[string]string{
		"GBK after a BOM": "\ufeff\xc9\xb5\xb9\xcf", "UTF-16 without a BOM": wide[2:], "truncated UTF-16": wide[:len(wide)-1], "UTF-32": "\xff\xfe\x00\x00a\x00\x00\x00",
	} {
		if _, err := try(content); err == nil || !strings.Contains(err.Error(), "line ") || !strings.Contains(err.Error(), "save the file as UTF-8") {
			t.Errorf("%s: got %v, want an error that names the line and the encoding", name, err)
		}
	}
}
