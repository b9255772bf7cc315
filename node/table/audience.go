package table

import (
	"teahouse/node/table/tablepb"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// audiences returns who the rules let hear each seat. There are none unless a hand is in play. It may call the game.
func (t *Table) audiences() game.Audiences {
	if t.phase != tablepb.Phase_PLAYING {
		return game.Audiences{}
	}
	return game.AudiencesOf(t.play, len(t.seats))
}

// SignalAudiences returns the number of the current or last hand, and who gets the signals of each of its seats. bySeat is nil if the
// game has no signals, no hand is in play, or the table is quarantined. It must not be modified. The method may call a Go game.
func (t *Table) SignalAudiences() (hand uint32, bySeat []game.Audience) {
	if t.Quarantined() {
		return t.hand, nil
	}
	return t.hand, t.audiences().Signals
}

// chatAudience returns who gets the chat of a seat, or of a member without one (noSeat). The rules cannot silence such a member, who
// may have left the hand with its secrets, so in a game with chatTo it is heard only by its like.
func chatAudience(bySeat []game.Audience, sender int) game.Audience {
	switch {
	case bySeat == nil:
		return game.Everybody
	case sender == noSeat:
		return game.Audience(0).With(game.Public)
	}
	return bySeat[sender]
}

// Unheard reports whether the rules let no other member of the table get a player's chat now. A bot counts as a member, and blocks
// are ignored, so the answer reveals neither. It may call a Go game.
func (t *Table) Unheard(player game.PlayerID) bool {
	sender, s, err := t.member(uint64(player))
	bySeat := t.audiences().Chat
	if err != nil || bySeat == nil {
		return false
	}
	audience := chatAudience(bySeat, sender)
	for i, other := range t.members {
		if other != s && !other.vacated() && audience.Has(i) {
			return false
		}
	}
	return true
}

// voice says since when a member's chat has had no new listener. It decides nothing that is replicated, so no snapshot holds it.
type voice struct {
	known    bool // false after a restore, until the next command
	hand     uint32
	audience game.Audience // in that hand
	widened  uint64        // number of the member's last event when the audience last gained a listener
}

// noteVoices updates the members' voices after a command.
func (t *Table) noteVoices() {
	if !t.policy.Audiences {
		return
	}
	bySeat := t.audiences().Chat
	for i, s := range t.members {
		before := s.voice
		s.voice = voice{true, t.hand, chatAudience(bySeat, i), before.widened}
		renumbered := before.hand != t.hand && before.audience != game.Everybody // an open table renumbers its seats at a deal
		if !before.known || renumbered || s.voice.audience&^before.audience != 0 {
			s.voice.widened = s.stream.last()
		}
	}
}

// CheckSeen refuses a chat message if it could reach somebody who did not hear its sender when it was written. seen is the number of
// the last event that the sender had then; 0 = unknown, which is accepted.
func (t *Table) CheckSeen(player game.PlayerID, seen uint64) error {
	_, s, err := t.member(uint64(player))
	if err != nil || seen == 0 || !t.policy.Audiences {
		return err
	}
	widened := s.voice.widened
	if !s.voice.known {
		widened = s.stream.last()
	}
	if seen < widened {
		return game.Errorf(wirepb.Code_PROMPT_GONE, "the message was not sent: the game has moved on, and other players may hear it now")
	}
	return nil
}
