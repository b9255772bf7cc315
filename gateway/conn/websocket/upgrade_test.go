package websocket_test

import (
	"testing"

	"teahouse/gateway/conn/websocket"
)

func TestAccept(t *testing.T) {
	for key, want := range map[string]string{
		"dGhlIHNhbXBsZSBub25jZQ==":      "s3pPLMBiTxaQ9kYGzzhZRbK+xOo=", // RFC 6455, section 1.3
		"":                              "",
		"dGhlIHNhbXBsZSBub25jZQ":        "",
		"dGhlIHNhbXBsZSBub25jZSE=":      "",
		"dGhlIHNhbXBsZSBub25jZQ==\r\nX": "",
	} {
		if got := websocket.Accept(key); got != want {
			t.Errorf("%q is answered %q, want %q", key, got, want)
		}
	}
}

func TestChoose(t *testing.T) {
	for _, c := range []struct {
		headers []string
		want    string
	}{
		{nil, ""},
		{[]string{"chat, superchat"}, ""},
		{[]string{"teahouse.v2,teahouse.v1"}, websocket.Protobuf},
		{[]string{"chat", " teahouse.v1.json , teahouse.v1"}, websocket.JSON},
	} {
		if got := websocket.Choose(c.headers); got != c.want {
			t.Errorf("of %q it picks %q, want %q", c.headers, got, c.want)
		}
	}
}
