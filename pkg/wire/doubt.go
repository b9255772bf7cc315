package wire

import (
	"slices"
	"sync"

	"teahouse/pkg/wire/wirepb"
)

var allMethods = sync.OnceValue(NewMethods)

// KeepsDoubt reports whether a rejection of a resent call says nothing about an earlier attempt whose outcome is unknown. The caller
// must then be told OUTCOME_UNKNOWN. It is false for a method that is not in the client protocol.
func KeepsDoubt(method string, code wirepb.Code) bool {
	m, known := allMethods().Lookup(method)
	if !known || !m.writes() {
		return false
	}
	switch code {
	case wirepb.Code_TABLE_GONE:
		return method != wirepb.MethodTableLeave // which has then reached its goal
	case wirepb.Code_INTERNAL, wirepb.Code_UNKNOWN_METHOD, wirepb.Code_LEVEL_LOW, wirepb.Code_SUPERSEDED, wirepb.Code_LOGGED_OUT,
		wirepb.Code_NOT_SEATED:
		return true // the server has not looked at the request
	case wirepb.Code_NOT_FOUND, wirepb.Code_NO_ACCOUNT, wirepb.Code_LOGIN_WRONG, wirepb.Code_MUTED, wirepb.Code_AT_TABLE,
		wirepb.Code_NO_TICKET, wirepb.Code_NO_ROOM, wirepb.Code_CHALLENGE_GONE, wirepb.Code_QUEUE_UNKNOWN, wirepb.Code_HANDS_UNKNOWN,
		wirepb.Code_RULES_INVALID:
		return !m.numbered() // these may have become true since the earlier attempt, or through it
	}
	return false
}

// writes reports whether the method has an effect that outlasts the connection.
func (m Method) writes() bool {
	if m.Login {
		return m.Name == wirepb.MethodAuthRecover // it consumes a recovery code
	}
	return !m.readOnly && m.Name != wirepb.MethodTableAttach && m.Name != wirepb.MethodTableWatch
}

// numbered reports whether the server recognizes a repeat by its number, before it judges the request.
func (m Method) numbered() bool { return slices.Contains(m.Errors, wirepb.Code_NUMBER_REUSED) }
