package jsonint

import (
	"bytes"
	"encoding/json"
	"math/big"
	"testing"
)

func TestNormalize(t *testing.T) {
	for text, want := range map[string]string{
		"505.0": "505", "-5.050E+2": "-505", "500e-2": "5", "0.05e2": "5", "-0.0": "0", "0e99999999999": "0",
		"9007199254740993.0": "9007199254740993", "1.8446744073709551615e19": "18446744073709551615",
		`{"a\"1.0\\": [1.0, 2.5, true, 3e1], "2.0": 4.00}`: `{"a\"1.0\\": [1, 2.5, true, 30], "2.0": 4}`,
	} {
		if got := Normalize([]byte(text)); string(got) != want {
			t.Errorf("%s: got %s, want %s", text, got, want)
		}
	}
	for _, text := range []string{"", "0.5", "5e-1", "1.0000000000000000000001", "1e20", "1e99999999999", "1e-99999999999", "01.0", "1.", "[1.0", `"1.0\`} {
		if got := Normalize([]byte(text)); string(got) != text {
			t.Errorf("%s has become %s", text, got)
		}
	}
}

func TestUnmarshal(t *testing.T) {
	var v struct {
		N   uint8
		Raw json.RawMessage
	}
	if err := Unmarshal([]byte(`{"Raw":1.0}`), &v); err != nil || string(v.Raw) != "1.0" {
		t.Errorf("text that fits: %+v, %v", v, err)
	}
	if err := Unmarshal([]byte(`{"N":2.55e2}`), &v); err != nil || v.N != 255 {
		t.Errorf("got %+v, %v", v, err)
	}
	for _, text := range []string{`{"N":256.0}`, `{"N":1.5}`, `{"N":"1"}`, `{"N":1.0`} {
		if Unmarshal([]byte(text), &v) == nil {
			t.Errorf("%s is accepted", text)
		}
	}
}

func FuzzNormalizeKeepsTheValue(f *testing.F) {
	for _, text := range []string{"1.50e1", "-0.001E3", `["\\",1.0]`} {
		f.Add([]byte(text))
	}
	f.Fuzz(func(t *testing.T, text []byte) {
		got := Normalize(text)
		if json.Valid(got) != json.Valid(text) {
			t.Fatalf("%s has become %s", text, got)
		}
		before, isNumber := new(big.Rat).SetString(string(text))
		if !isNumber || bytes.Equal(got, text) {
			return
		}
		if before.RatString() != string(got) {
			t.Errorf("%s has become %s", text, got)
		}
	})
}
