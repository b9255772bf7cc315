package explain

import (
	"errors"
	"testing"
	"unicode/utf8"

	"teahouse/pkg/mahjong/notation"
)

func TestTypedHands(t *testing.T) {
	want, err := notation.Parse(`123m 456m [999m] 11p 23p +1p void=s zimo {"Cap":6}`)
	if err != nil {
		t.Fatal(err)
	}
	for _, typed := range []string{
		`123万 456万 [999万] 11筒 23筒 +1筒 缺条 自摸 {"Cap":6}`,
		`123M 456M [999M] 11P 23P +1P VOID=S ZIMO {"Cap":6}`,
		`１２３ｍ　４５６ｍ　［９９９ｍ］１１ｐ２３ｐ＋１ｐ　ｖｏｉｄ＝ｓ　ｚｉｍｏ｛“Cap”：６｝`,
		`一二三萬，四五六萬、【九九九萬】一一二三饼胡一饼定缺索自摸{"Cap":6}`,
	} {
		if got, err := parse(typed); err != nil || got.String() != want.String() {
			t.Errorf("%s: %v, %v", typed, got, err)
		}
	}
	_, err = parse("自摸 12东")
	if wrong, ok := errors.AsType[*notation.SyntaxError](err); !ok || wrong.Position != 6 {
		t.Errorf("got %v, want an error at character 6", err)
	}
}

func FuzzTypedHand(f *testing.F) {
	f.Add(`123万456M [999ｍ] 1123筒 胡1筒 缺条 自摸 {"cap":6}`)
	f.Fuzz(func(t *testing.T, typed string) {
		_, err := parse(typed)
		if wrong, ok := errors.AsType[*notation.SyntaxError](err); err != nil && (!ok || wrong.Position > utf8.RuneCountInString(typed)+1) {
			t.Errorf("%q: %v", typed, err)
		}
	})
}
