package hand_test

import (
	"errors"
	"os"
	"strings"
	"testing"

	"teahouse/bench/games/hand"
	"teahouse/pkg/base/textfile/textfiletest"
)

func TestEncodings(t *testing.T) {
	textfiletest.Check(t, goodHand+"\n"+goodHand+"\n", 2, func(path string) (int, error) {
		raw, _ := os.ReadFile(path)
		var out strings.Builder
		if err := hand.Hands(t.Context(), strings.NewReader(string(raw)), &out); err != nil {
			return 0, errors.Join(err, errors.New(out.String()))
		}
		return strings.Count(out.String(), `"win":true`), nil
	})
}

func TestMissingFieldsAreNotZero(t *testing.T) {
	const tiles = `"conc":[0,1,2,3,4,5,6,7,8,9,9,1,2]`
	for _, c := range []struct {
		run        run
		line, want string
	}{
		{hand.Hands, `{` + tiles + `,"winning":20}`, `line 1: required field \"win\"`},
		{hand.Hands, `{` + tiles + `,"win":null}`, `required field \"win\"`},
		{hand.Hands, `{` + tiles + `,"win":1,"win":2}`, "given twice"},
		{hand.Hands, `{"conc":[null,1,2,3,4,5,6,7,8,9,9,1,2],"win":1}`, "found null"},
		{hand.Hands, `{"conc":[1,2,3,4,5,6,7,8,9,9],"win":1,"melds":[["peng",null]]}`, "a meld is"},
		{hand.Hands, `{` + tiles + `,"win":1,"context":["zimo"]}`, `did you mean \"ctx\"`},
		{hand.Hands, `{` + tiles + `,"win":1,"viod":0}`, `did you mean \"void\"`},
		{hand.Hands, `{` + tiles + `,"win":1,"rule":{"cap":1}}`, `did you mean \"rules\"`},
		{hand.Verify, `{"dealer":0,"wall":[],"inputs":[],"swapDir":2}`, `did you mean \"swap_dir\"`},
		{hand.Verify, `{"wall":[],"inputs":[]}`, `required field \"dealer\"`},
		{hand.Verify, `{"dealer":0,"wall":[],"inputs":[{"i":"void","suit":1}]}`, `required field \"inputs[].s\"`},
		{hand.Verify, `{"dealer":0,"wall":[],"inputs":[{"i":"void","s":1}]}`, `required field \"suit\"`},
		{hand.Verify, `{"dealer":0,"wall":[],"inputs":[{"i":"turn","s":1,"a":"discard"}]}`, `required field \"t\"`},
	} {
		var out strings.Builder
		if err := c.run(t.Context(), strings.NewReader(c.line), &out); err == nil || !strings.Contains(out.String(), c.want) {
			t.Errorf("%s: %s, %v; want %s", c.line, &out, err, c.want)
		}
	}
}
