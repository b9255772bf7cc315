package script

import (
	"cmp"
	"errors"
	"fmt"

	"teahouse/pkg/game"
	"teahouse/pkg/game/internal/turns"
)

// audienceProtocol is the protocol that a worker with signalTo or chatTo declares. Nodes up to release 0.10.0 refuse to start with such
// a worker, instead of letting everybody hear its table chat.
const audienceProtocol = 4

// errChatOpened is the failure of a script that has lost chatTo since its table began.
var errChatOpened = fmt.Errorf("%w: the table's game has chatTo, which this release of the script lacks", ErrFailed)

func (d *Description) hasAudiences() bool { return d.SignalTo || d.ChatTo }

// Audiences implements game.Addressed. There are none before the setup is installed.
func (h *Hand) Audiences(seats int) game.Audiences { return h.turn.Audiences(seats) }

// audiences converts the position's lists.
func (p *Position) audiences(seats int) (all game.Audiences, err error) {
	if p.Result != nil {
		return all, nil
	}
	var chatErr error
	all.Signals, err = turns.ReadAudiences("signal_to", p.SignalTo, seats)
	all.Chat, chatErr = turns.ReadAudiences("chat_to", p.ChatTo, seats)
	return all, cmp.Or(err, chatErr)
}

// checkAudiences reports why a position's lists are invalid, or are not those that the worker has declared.
func (d *Description) checkAudiences(p *Position, seats int) error {
	asDeclared := d.SignalTo == (p.SignalTo != nil) && d.ChatTo == (p.ChatTo != nil)
	if p.Result == nil && !asDeclared {
		return errors.New("a position without a result must have signal_to and chat_to if the description declares them, and only then")
	}
	_, err := p.audiences(seats)
	return err
}

// opensChat reports whether a reply is a position that would let everybody hear the chat of a table that was created with chatTo.
func (r *run) opensChat(reply *Reply) bool {
	return r.description.ChatTo && reply.Public != nil && reply.Result == nil && reply.ChatTo == nil
}

func appendAudiences(b []byte, bySeat []game.Audience) []byte {
	for _, a := range bySeat {
		b = appendUints(b, uint64(a))
	}
	return b
}

func (r *reader) audiences(seats int) []game.Audience {
	bySeat := make([]game.Audience, seats)
	for seat := range bySeat {
		bySeat[seat] = game.Audience(r.uint(uint64(game.Everybody)))
	}
	return bySeat
}
