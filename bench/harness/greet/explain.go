package greet

import (
	"errors"
	"fmt"
	"io"
	"syscall"

	"teahouse/pkg/client/engine"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// Explain adds the cause and its remedy to the error of a failed connection or login, if it recognizes them.
func Explain(err error) error {
	code := game.CodeOf(err, wirepb.Code_OK)
	if bye, is := errors.AsType[*engine.ByeError](err); is {
		code = bye.Bye.Code
	}
	var advice string
	switch {
	case errors.Is(err, syscall.EMFILE):
		advice = "this process has reached its limit of open files: raise ulimit -n above the number of players"
	case errors.Is(err, syscall.EADDRNOTAVAIL):
		advice = "this machine has no free source port, or does not own the source address: see --from"
	case code == wirepb.Code_TOO_OFTEN:
		advice = "the gateway's rate limit or connection limit refused this address: add it to the gateway's --trust, " +
			"or raise --address-logins, --address-new and --address-conns"
	case code == wirepb.Code_BUSY:
		advice = "the cluster is overloaded or a gateway is full: lower --spawn-rate, or check the gateway's --max-conns and ulimit -n"
	case errors.Is(err, io.EOF), errors.Is(err, syscall.ECONNRESET):
		advice = "the connection was closed without a reason: check the gateway's --address-conns and --max-conns, and any proxy in front of it"
	default:
		return err
	}
	return fmt.Errorf("%w\n%s", err, advice)
}
