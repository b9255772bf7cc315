package utf8json

import (
	"bytes"
	"encoding/json"
	"reflect"
	"strings"
	"testing"
)

func nested(depth int) string { return strings.Repeat("[", depth) + strings.Repeat("]", depth) }

var compacted = map[string]string{
	" { \"a\" :\r\n[ 1 , 2.50 ] }\t":               `{"a":[1,2.50]}`,
	`"\u0061\/ \ud83c\udc04 \u0000\n"`:             `"a/ 🀄 \u0000\n"`,
	`"\\ud800"`:                                    "",
	`[{"a":{"a":1},"b":"a"},{"a":2}]`:              "",
	`{"\\n":1,"\n":2,"\":":3,"":4}`:                "",
	`["__proto__","[[[1e999",true]`:                "",
	`[1.7e308,-1e-999,-0]`:                         "",
	strings.Repeat("9", MaxNumber):                 "",
	nested(MaxDepth):                               "",
	"[" + strings.Repeat("[],", 2*MaxDepth) + "0]": "",
}

var refused = map[string]string{
	"":                               "not JSON",
	"1 2":                            "not JSON",
	"NaN":                            "not JSON",
	"\"\x00\"":                       "not JSON",
	"\ufeff1":                        "not JSON",
	"\"\xff\"":                       "not UTF-8",
	"\"\xed\xa0\x80\"":               "not UTF-8",
	nested(MaxDepth + 1):             "64 levels",
	strings.Repeat("9", MaxNumber+1): "100 characters",
	`{"a":[-1E+999]}`:                "range",
	`"\ud800"`:                       "surrogate",
	`{"\uDC00\uD800":1}`:             "surrogate",
	`"\\\ud800a"`:                    "surrogate",
	`{"a":{"b":1},"\u0061":2}`:       "twice",
	`{"\n":1,"\u000A":2}`:            "twice",
	`[{"\u005f_proto__":{}}]`:        "__proto__",
}

func TestCompact(t *testing.T) {
	for text, want := range compacted {
		if want == "" {
			want = text
		}
		if got, err := Compact([]byte(text)); err != nil || string(got) != want {
			t.Errorf("%q: %q, %v", text, got, err)
		}
	}
	for text, want := range refused {
		if _, err := Compact([]byte(text)); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%q: %v, want %q", text, err, want)
		}
	}
}

// A replay compacts a recorded move again, so that must change nothing.
func FuzzCompact(f *testing.F) {
	for _, cases := range []map[string]string{compacted, refused} {
		for text := range cases {
			f.Add([]byte(text))
		}
	}
	f.Fuzz(func(t *testing.T, text []byte) {
		compact, err := Compact(text)
		if err != nil {
			return
		}
		var before, after any
		if json.Unmarshal(text, &before) != nil || json.Unmarshal(compact, &after) != nil || !reflect.DeepEqual(before, after) {
			t.Fatalf("%q became %q", text, compact)
		}
		if again, err := Compact(compact); err != nil || !bytes.Equal(again, compact) {
			t.Fatalf("%q became %q, %v", compact, again, err)
		}
	})
}
