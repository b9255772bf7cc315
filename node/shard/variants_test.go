package shard

import (
	"bytes"
	"testing"
)

func TestVariantsChangeOnlyNumbers(t *testing.T) {
	for move, want := range map[string]string{
		`7`:                     `0 1 2 8 6`,
		`{"at":[0,5],"by":"9"}`: `{"at":[0,0],"by":"9"} {"at":[1,1],"by":"9"} {"at":[2,2],"by":"9"} {"at":[1,6],"by":"9"} {"at":[-1,4],"by":"9"}`,
		`["a",true,null]`:       ``,
		`no JSON`:               ``,
	} {
		if got := bytes.Join(variants([]byte(move)), []byte(" ")); string(got) != want {
			t.Errorf("%s has the variants %s, want %s", move, got, want)
		}
	}
}
