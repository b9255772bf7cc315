package websocket

import (
	"crypto/sha1"
	"encoding/base64"
	"strings"
)

// The subprotocols. With Protobuf, each binary message is an Envelope. With JSON, each text message is an Envelope in JSON.
const (
	Protobuf = "teahouse.v1"
	JSON     = "teahouse.v1.json"
)

// Accept returns the Sec-WebSocket-Accept value for a Sec-WebSocket-Key, or "" if the key is malformed.
func Accept(key string) string {
	if nonce, err := base64.StdEncoding.DecodeString(key); err != nil || len(nonce) != 16 {
		return ""
	}
	sum := sha1.Sum([]byte(key + "258EAFA5-E914-47DA-95CA-C5AB0DC85B11"))
	return base64.StdEncoding.EncodeToString(sum[:])
}

// Choose returns the first supported subprotocol in a request's Sec-WebSocket-Protocol headers, or "" if there is none.
func Choose(headers []string) string {
	for _, h := range headers {
		for offer := range strings.SplitSeq(h, ",") {
			if offer = strings.TrimSpace(offer); offer == Protobuf || offer == JSON {
				return offer
			}
		}
	}
	return ""
}
