package textfile

import (
	"bytes"
	"encoding/binary"
	"encoding/json"
	"encoding/pem"
	"fmt"
	"io"
	"os"
	"slices"
	"strings"
	"testing"
	"testing/iotest"
	"unicode/utf8"

	"teahouse/pkg/base/textfile/textfiletest"
)

func TestRead(t *testing.T) {
	textfiletest.Check(t, "成都 🀄\nb\n", []string{"成都", "🀄", "b"}, func(path string) ([]string, error) {
		text, err := Read(path, 100)
		return strings.Fields(string(text)), err
	})
	if _, err := Decode("f", []byte("a\r\nb\rc\xb3\xc9")); err == nil || !strings.HasPrefix(err.Error(), "f: line 3: the text is not valid UTF-8") {
		t.Errorf("GBK: %v", err)
	}
	endless := strings.NewReader(strings.Repeat("a", 5000))
	if _, err := ReadAll("f", endless, 1<<10); err == nil || !strings.Contains(err.Error(), "limit of 1 KiB") || endless.Len() != 5000-1025 {
		t.Errorf("an oversized stream: %v, with %d bytes unread", err, endless.Len())
	}
}

func TestSecret(t *testing.T) {
	read := func(path string) (string, error) {
		raw, _ := os.ReadFile(path)
		return Secret(path, raw)
	}
	textfiletest.Check(t, "pass word\n", "pass word", read)
	for _, secret := range []string{"p\xe4ss", "long p\xe4ssword", "a\x00b", "a\rb"} {
		if got, err := Secret("f", []byte(secret+"\n")); got != secret || err != nil {
			t.Errorf("%q is read as %q, %v", secret, got, err)
		}
	}
}

func TestPEM(t *testing.T) {
	block := string(pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: []byte("abc")}))
	count := func(text []byte) (n int) {
		for b, rest := pem.Decode(text); b != nil && string(b.Bytes) == "abc"; b, rest = pem.Decode(rest) {
			n++
		}
		return n
	}
	textfiletest.Check(t, block+block, 2, func(path string) (int, error) {
		text, err := ReadPEM(path)
		return count(text), err
	})
	for _, file := range []string{"\ufeff" + block + "\ufeff" + block, "subject=M\xfcller\n" + block + block, "  " + strings.ReplaceAll(block+block, "\n", " \n  ")} {
		if text, err := PEM("f", []byte(file)); err != nil || count(text) != 2 {
			t.Errorf("%q: %d blocks, %v", file, count(text), err)
		}
	}
	for _, second := range []string{block[:30], block[:33] + block, block[28:], strings.Replace(block, "YWJj", "Y?Jj", 1)} {
		if _, err := PEM("f", []byte(block+second)); err == nil || !strings.Contains(err.Error(), "truncated or damaged") {
			t.Errorf("%q: %v", second, err)
		}
	}
}

func TestScanner(t *testing.T) {
	s := NewScanner("f", iotest.OneByteReader(strings.NewReader("\ufeffa\r\n\rtoo long\nz\n\xff\xff\ny")), 4)
	var got []string
	for {
		if s.Scan() {
			got = append(got, fmt.Sprint(s.line, s.Text()))
		} else if err := s.Err(); s.Skip() {
			got = append(got, err.Error()[:19])
		} else {
			break
		}
	}
	if want := []string{"1a", "2", "f: line 3: the line", "4z"}; !slices.Equal(got, want) || fmt.Sprint(s.Err()) != "f: line 5: "+errEncoding.Error() {
		t.Errorf("got %q, %v; want %q", got, s.Err(), want)
	}
	s = NewScanner("f", io.MultiReader(strings.NewReader("a\npart"), iotest.ErrReader(io.ErrClosedPipe)), 9)
	if !s.Scan() || s.Scan() || s.Err() != io.ErrClosedPipe {
		t.Errorf("a read error gives %q, %v", s.Text(), s.Err())
	}
}

type document struct {
	embedded
	Win   uint8             `json:"win"`
	Pair  [2]int            `json:"pair"`
	Melds []struct{ T int } `json:"melds"`
	Named map[string]int    `json:"named"`
	Raw   json.RawMessage   `json:"raw"`
}

type embedded struct {
	ID string `json:"id"`
}

func TestJSON(t *testing.T) {
	options := JSONOptions{Required: []string{"win", "melds[].T"}}
	textfiletest.Check(t, "{\n\"WIN\": 3, \"id\": \"万\", \"named\": {\"a\": 1, \"A\": 2}\n}\n", document{embedded: embedded{"万"}, Win: 3, Named: map[string]int{"a": 1, "A": 2}},
		func(path string) (d document, err error) {
			raw, _ := os.ReadFile(path)
			err = JSON(path, raw, &d, options)
			return d, err
		})
	for text, want := range map[string]string{
		"":                               "line 1: expected JSON",
		"null":                           `line 1: required field "win"`,
		`{"win": null}`:                  `line 1: required field "win"`,
		"{\"win\": 1,\n\"melds\": [{}]}": `line 2: required field "melds[].T"`,
		"{\"win\": 1,\n\"Win\": 2}":      `line 2: field "Win" is given twice`,
		`{"win":1,"raw":{"a":1,"a":2}}`:  `line 1: field "raw.a" is given twice`,
		"{\n\"wim\": 1}":                 `line 2: unknown field "wim"`,
		"{\"win\": 1}\n{}":               "line 2: invalid JSON: unexpected data after",
		"{\"win\": 1,\n}":                "line 1: invalid JSON: remove the comma",
		"{\n// note\n}":                  "line 2: invalid JSON: comments",
		`{"win": 1, "pair": [1, 2, ]}`:   "line 1: invalid JSON: remove the comma before ']'",
		"{\"win\": 1 # note\n}":          "line 1: invalid JSON: comments",
		"{\n\"win\": 1\n":                "line 2: invalid JSON: the input ends",
		"{\n\"win\": \"1\"}":             "line 2: win: expected an integer from 0 to 255, found a string",
		`{"win": 1, "melds": [{"t": 1}, {"t": null}]}`:      `line 1: required field "melds[].T"`,
		`{"win": 1, "melds": [{"t": 1}, {"t": 1, "u": 1}]}`: `line 1: unknown field "melds[1].u"; the fields are [T]`,
		`{"win": 1, "pair": [1]}`:                           "line 1: pair: expected a list of 2 items",
		`{“win”: 1}`:                                        "line 1: invalid JSON: unexpected character '“'",
		"{\n\"win\": 256}":                                  "line 2: win: expected an integer from 0 to 255",
		`{"win": 1, "pair": [1, 2, 3]}`:                     "line 1: pair: expected a list of 2 items",
		`{"win": 1, "pair": [1, null]}`:                     "line 1: pair[1]: expected a 64-bit integer, found null",
		strings.Repeat("[", 100_000):                        "line 1: lists and objects are nested deeper",
		`{"raw":` + strings.Repeat("[", MaxDepth) + strings.Repeat("]", MaxDepth) + "}": "line 1: lists and objects are nested deeper",
	} {
		if err := JSON("f", []byte(text), new(document), options); err == nil || !strings.HasPrefix(err.Error(), "f: "+want) {
			t.Errorf("%.40q: %v, want %q", text, err, want)
		}
	}
}

func FuzzDecode(f *testing.F) {
	for _, seed := range []string{"a\r\n\ufeffb", "\xff\xfe\x3c\xd8\x04\xdc", "\xfe\xff\xd8", "-----BEGIN A-----\n-----END A-----"} {
		f.Add([]byte(seed))
	}
	f.Fuzz(func(t *testing.T, raw []byte) {
		PEM("f", raw) // must not panic
		text, err := Decode("f", raw)
		if err != nil {
			return
		}
		if !utf8.Valid(text) || bytes.ContainsAny(text, "\r\x00") {
			t.Fatalf("%q is not clean text", text)
		}
		for _, form := range []string{string(text), textfiletest.UTF16(string(text), binary.BigEndian)} {
			if again, err := Decode("f", []byte(form)); err != nil || !bytes.Equal(again, text) {
				t.Errorf("%q is read as %q, %v", form, again, err)
			}
		}
	})
}

func FuzzJSON(f *testing.F) {
	f.Add([]byte(`{"win":1,"pair":[1,2],"melds":[{"t":1}],"named":{"a":1},"raw":[{}],"id":"a"}`))
	f.Fuzz(func(t *testing.T, raw []byte) {
		err := JSON("f", raw, new(document), JSONOptions{})
		text, _ := Decode("f", raw)
		if err == nil && json.Unmarshal(text, new(document)) != nil || err != nil && !strings.HasPrefix(err.Error(), "f: ") {
			t.Errorf("%q: %v", raw, err)
		}
	})
}

func TestJSONReadsIntegersByValue(t *testing.T) {
	var v struct{ A, B int }
	err := JSON("", []byte("{\"A\": 2.000000000,\n\"B\":\n2.5\n}"), &v, JSONOptions{})
	if v.A != 2 || err == nil || !strings.Contains(err.Error(), "line 3: B: expected a 64-bit integer") {
		t.Errorf("got %+v, %v", v, err)
	}
}

func TestJSONRefusesOnlyTypos(t *testing.T) {
	type Limits struct{ Most int }
	var v struct {
		Rules  int `json:"rules"`
		Limits `json:"limits"`
	}
	for text, want := range map[string]string{
		`{"rule": 1}`:             `did you mean "rules"?`,
		`{"limit": {}}`:           `did you mean "limits"?`,
		`{"comment": 1}`:          "",
		`{"rule": 1, "rules": 1}`: "",
	} {
		err := JSON("f", []byte(text), &v, JSONOptions{AllowUnknown: true, RefuseTypos: true})
		if (err == nil) != (want == "") || !strings.Contains(fmt.Sprint(err), want) {
			t.Errorf("%s: %v, want %q", text, err, want)
		}
	}
}
