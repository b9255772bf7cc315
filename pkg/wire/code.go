package wire

import "teahouse/pkg/wire/wirepb"

// Definite reports whether code decides the call, as done or as refused. Codes unknown to this
// version count as refusals, so that nobody retries forever.
func Definite(code wirepb.Code) bool { return !SendAgain(code) && !NoEffect(code) }

// SendAgain reports whether the outcome is unknown and the same call must be sent again.
func SendAgain(code wirepb.Code) bool { return code == wirepb.Code_OUTCOME_UNKNOWN }

// HTTPStatus is what a code is to HTTP (RFC 9110). What is not listed is a refusal that follows from the state of things.
func HTTPStatus(code wirepb.Code) int {
	switch code {
	case wirepb.Code_OK:
		return 200
	case wirepb.Code_BAD_REQUEST, wirepb.Code_BAD_FRAME:
		return 400
	case wirepb.Code_NOT_LOGGED_IN, wirepb.Code_TOKEN_INVALID, wirepb.Code_TOKEN_EXPIRED, wirepb.Code_LOGGED_OUT, wirepb.Code_SESSION_FORGOTTEN:
		return 401
	case wirepb.Code_UNKNOWN_METHOD, wirepb.Code_NOT_FOUND, wirepb.Code_ROOM_UNKNOWN:
		return 404
	case wirepb.Code_FRAME_TOO_LONG:
		return 413
	case wirepb.Code_TOO_OFTEN, wirepb.Code_ROOM_TRIES:
		return 429
	case wirepb.Code_INTERNAL:
		return 500
	case wirepb.Code_OUTCOME_UNKNOWN:
		return 504
	}
	if NoEffect(code) { // it may be tried again later
		return 503
	}
	return 409
}

// NoEffect reports whether this attempt, and only this one, is known to have changed nothing. A new
// attempt may succeed: at once for a router that got NOT_LEADER or MOVED, later for the others.
func NoEffect(code wirepb.Code) bool {
	switch code {
	case wirepb.Code_NOT_SENT, wirepb.Code_BUSY, wirepb.Code_MOVE_IN_FLIGHT,
		wirepb.Code_NOT_LEADER, wirepb.Code_MOVED,
		wirepb.Code_NOT_LOGGED_IN, wirepb.Code_SHUTTING_DOWN, wirepb.Code_SERVER_FULL,
		wirepb.Code_UNAVAILABLE, wirepb.Code_TABLE_UNAVAILABLE,
		wirepb.Code_SESSION_FORGOTTEN, wirepb.Code_TOO_OFTEN:
		return true
	}
	return false
}
