package websocket

import "teahouse/pkg/wire/wirepb"

// The close statuses that the gateway sends; see RFC 6455, section 7.4, and the IANA registry.
const (
	goingAway       = 1001
	protocolError   = 1002
	unsupportedData = 1003
	invalidData     = 1007
	tooBig          = 1009
	internalError   = 1011
	tryLater        = 1013

	private = 4000
)

// statusOf returns the close status for a Bye's code. A code without a standard equivalent maps to 4000 plus the code.
func statusOf(code wirepb.Code) uint16 {
	switch code {
	case wirepb.Code_SHUTTING_DOWN:
		return goingAway
	case wirepb.Code_BAD_FRAME:
		return protocolError
	case wirepb.Code_FRAME_TOO_LONG:
		return tooBig
	case wirepb.Code_INTERNAL:
		return internalError
	case wirepb.Code_SERVER_FULL, wirepb.Code_TOO_OFTEN, wirepb.Code_UNAVAILABLE:
		return tryLater
	}
	return private + uint16(code)
}

// mayBeSent reports whether a client may close with this status. Some are reserved and must never appear in a frame.
func mayBeSent(status uint16) bool {
	switch {
	case status == 1004, status == 1005, status == 1006:
		return false
	case status >= 1000 && status <= 1014, status >= 3000 && status <= 4999:
		return true
	}
	return false
}
