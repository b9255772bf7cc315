package attack

import (
	"testing"

	"google.golang.org/protobuf/proto"

	"teahouse/pkg/wire/wirepb"
)

func TestTells(t *testing.T) {
	const number = 9600
	bots := func(b *wirepb.Bot) proto.Message { return &wirepb.BotsReply{Bots: []*wirepb.Bot{{Player: 1}, b}} }
	for _, c := range []struct {
		answer proto.Message
		tells  bool
	}{
		{bots(&wirepb.Bot{Player: number}), true},
		{bots(&wirepb.Bot{Name: "at 3-9600."}), true},
		{bots(&wirepb.Bot{Player: 1798329600000}), false},
		{bots(&wirepb.Bot{CreatedUnix: number}), false},
		{bots(&wirepb.Bot{Name: "f9600a 19600"}), false},
	} {
		if got := Tells(c.answer, number); got != c.tells {
			t.Errorf("%v: tells is %v", c.answer, got)
		}
	}
}
