package engine

import (
	"errors"
	"fmt"
	"time"

	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// ByeError is the error of a connection that the gateway has closed with a Bye.
type ByeError struct{ Bye *wirepb.Bye }

func (e *ByeError) Error() string {
	return fmt.Sprintf("the gateway closed the connection: %v %s", e.Bye.Code, e.Bye.Detail)
}

// Rejected reports whether err is a Bye for a fault of one connection, such as a frame that a proxy has damaged.
func Rejected(err error) bool {
	bye, ok := errors.AsType[*ByeError](err)
	if !ok {
		return false
	}
	code := bye.Bye.Code
	return code == wirepb.Code_BAD_FRAME || code == wirepb.Code_FRAME_TOO_LONG || code == wirepb.Code_INTERNAL
}

// ComeBack decides whether to reconnect after a connection, or an attempt to connect, has failed with err. It returns the minimum
// wait, or in final the reason to give up. A resume with an expired token is not final: the next attempt uses auth.return.
func (e *Engine) ComeBack(err error) (wait time.Duration, final error) {
	var bye *ByeError
	if errors.As(err, &bye) {
		curable := e.gen > 0 && Rejected(err) // gateways up to release 0.9.0 call these final
		if !bye.Bye.Reconnect && !curable {
			return 0, game.Errorf(bye.Bye.Code, "the gateway ended the session: %s", bye.Bye.Detail)
		}
		return time.Duration(bye.Bye.AfterMs) * time.Millisecond, nil
	}
	if undecodable(err) {
		return e.faults.pause(), nil
	}
	switch game.CodeOf(err, wirepb.Code_OK) {
	case wirepb.Code_TOO_OFTEN: // other clients are logging in from the same address
		return time.Second, nil
	case wirepb.Code_TOKEN_EXPIRED:
		if !e.late && e.login.Token != "" {
			e.late = true
			return 0, nil
		}
		return 0, err
	case wirepb.Code_TOKEN_INVALID, wirepb.Code_BAD_REQUEST, wirepb.Code_SUPERSEDED, wirepb.Code_LOGGED_OUT,
		wirepb.Code_LOGIN_WRONG, wirepb.Code_BANNED, wirepb.Code_NAME_TAKEN, wirepb.Code_NAME_INVALID, wirepb.Code_PASSWORD_WEAK, wirepb.Code_HAS_ACCOUNT,
		wirepb.Code_VERSION_UNSUPPORTED, wirepb.Code_UNKNOWN_METHOD:
		return 0, err
	}
	return 0, nil
}
