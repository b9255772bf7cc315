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

func TestLosesNumber(t *testing.T) {
	const move = `{"at":[1,2],"by":"a"}`
	for other, want := range map[string]bool{
		`{"at":["1",2]}`: true, `{"at":[1,null],"by":"a"}`: true, `{"by":3,"at":[[],2,3]}`: true,
		`{"at":[3,4,"5"],"by":6}`: false, `{"at":[3]}`: false, `{"pass":true}`: false, `"pass"`: false, `no JSON`: false,
	} {
		if got := losesNumber([]byte(move), []byte(other)); got != want {
			t.Errorf("%s: got %t", other, got)
		}
	}
}
