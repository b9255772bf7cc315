package utf8json

import (
	"encoding/json"
	"reflect"
	"testing"
	"unicode/utf8"
)

var cases = map[string]string{
	`{"\u8336":"\u003cb\u003E\u0026\u00e9\/"}`: `{"茶":"<b>&é/"}`,
	`"\ud83c\udc04\u2028"`:                     "\"🀄\u2028\"",
	`"\u0022\u005cu0041"`:                      `"\"\\u0041"`,
	`"\\u0041\\\u0041\n\u000a\u001b\""`:        `"\\u0041\\A\n\u000a\u001b\""`,
	`"\ud83c\u0041\udc04\ud83c"`:               `"\ud83cA\udc04\ud83c"`,
}

func TestUnescape(t *testing.T) {
	for text, want := range cases {
		if got := Unescape([]byte(text)); string(got) != want {
			t.Errorf("%s: got %s, want %s", text, got, want)
		}
	}
}

func FuzzUnescapeKeepsTheValue(f *testing.F) {
	for text := range cases {
		f.Add([]byte(text))
	}
	f.Fuzz(func(t *testing.T, text []byte) {
		short := Unescape(text)
		var got, want any
		if json.Unmarshal(text, &want) != nil {
			return
		}
		if json.Unmarshal(short, &got) != nil || !reflect.DeepEqual(got, want) || utf8.Valid(short) != utf8.Valid(text) ||
			len(short) > len(text) || len(text) > MaxGrowth*len(short) {
			t.Errorf("%s became %s", text, short)
		}
	})
}
