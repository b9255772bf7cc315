package turns

import "testing"

func TestCompare(t *testing.T) {
	for _, c := range []struct {
		stored, computed string
		want             Difference
	}{
		{`{"a":1,"b":[1,{"c":2}]}`, `{"B":[1,{"c":2}],"a":1.0}`, Difference{}},
		{`{"a":0,"b":"","c":false,"d":[0],"e":{"f":null}}`, `{}`, Difference{}},
		{`{"a":null,"b":[],"c":{},"d":[1]}`, `{"a":7,"b":null,"c":null,"d":[1,0]}`, Difference{}},
		{`{"a":1}`, `{"a":1,"b":null}`, Difference{Gained: "b"}},
		{`{"a":[{"b":1}]}`, `{"a":[{"c":0}]}`, Difference{Lost: "a", Gained: "a", GainedValue: true}},
		{`{"a":{"b":[0,true]}}`, `{}`, Difference{Lost: "a"}},
		{`{"a":"x"}`, `{}`, Difference{Lost: "a"}},
		{`{"a":0}`, `{"a":null}`, Difference{Changed: "a"}},
		{`{"a":[1,2]}`, `{"a":[1]}`, Difference{Changed: "a"}},
		{`{"a":[1]}`, `{"a":null}`, Difference{Changed: "a"}},
		{`{"a":{"b":1}}`, `{"a":null}`, Difference{Changed: "a"}},
		{`{"a":1,"b":{"c":1}}`, `{"a":1,"b":{"c":[1]}}`, Difference{Changed: "b"}},
		{`[1]`, `[2]`, Difference{Changed: Whole}},
		{`{}`, ``, Difference{Changed: Whole}},
	} {
		if got := Compare([]byte(c.stored), []byte(c.computed)); got != c.want {
			t.Errorf("%s to %s: %+v, want %+v", c.stored, c.computed, got, c.want)
		}
	}
}
