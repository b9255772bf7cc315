package table

import (
	"encoding/binary"

	"github.com/cespare/xxhash/v2"

	"teahouse/node/table/movecodec"
	"teahouse/node/table/tablepb"
	"teahouse/pkg/game"
	"teahouse/pkg/wire/wirepb"
)

// move accepts or rejects a player's command. The order of the checks is part of the protocol: a resend of the last accepted move
// gets the same reply, from any session and regardless of what has happened at the table since. A rejected move does not use up
// its number.
func (t *Table) move(m *tablepb.Move) ([]byte, error) {
	i, s, err := t.member(m.GetPlayer())
	if err != nil {
		return nil, err
	}
	hash := contentHash(m)
	switch n := m.GetNumber(); {
	case n == s.number && n > 0 && hash == s.hash:
		return t.cmd.moveReply(n), nil
	case n == s.number && n > 0:
		return nil, game.Errorf(wirepb.Code_NUMBER_REUSED, "number %d was another move", n)
	case n <= s.number:
		return nil, game.Errorf(wirepb.Code_ALREADY_DECIDED, "number %d, next is %d", n, s.number+1)
	case m.GetEpoch() < s.epoch:
		return nil, game.Errorf(wirepb.Code_SUPERSEDED, "epoch %d, the seat is at %d", m.GetEpoch(), s.epoch)
	case n > s.number+1:
		return nil, game.Errorf(wirepb.Code_NUMBER_GAP, "number %d, next is %d", n, s.number+1)
	}
	concealed := m.GetPrompt() != 0 && s.Prompt.Secret && t.policy.HidesPrompts
	switch {
	case s.Resigned != 0:
		err = game.Errorf(wirepb.Code_NOT_OFFERED, "the seat has resigned")
	case s.Departed:
		err = game.Errorf(wirepb.Code_NOT_OFFERED, "the player has left")
	case m.GetAction() != wirepb.TableAction_ACTION_UNSPECIFIED:
		err = t.act(i, s, m)
	case m.GetResign():
		err = t.resign(i, s, m)
	case m.GetPrompt() != 0:
		err = t.answer(i, s, m)
	case m.GetReady() != 0:
		err = t.clock.beReady(i, s, m)
	case len(m.GetNonce()) != 0:
		err = t.seeds.contribute(s, m)
	case i == noSeat:
		err = game.Errorf(wirepb.Code_NOT_OFFERED, "the player has no seat in this hand")
	default:
		err = t.clock.switchAuto(i, m)
	}
	if err != nil {
		return nil, err
	}
	s.number, s.hash, s.Timeouts = m.GetNumber(), hash, 0
	if i == noSeat { // a bystander has no part in the hand or its record
		return t.cmd.moveReply(s.number), nil
	}
	if !concealed {
		t.clock.Hear(i, m.GetLagMs())
	}
	t.clock.Visit(t.cmd.now)
	t.cmd.out.changed = true
	return t.cmd.moveReply(s.number), nil
}

// answer passes the move that answers a prompt to the game.
func (t *Table) answer(i int, s *seat, m *tablepb.Move) error {
	switch {
	case m.GetAutoPlay() != wirepb.AutoPlay_AUTO_UNCHANGED || len(m.GetNonce()) != 0 || m.GetReady() != 0:
		return game.Errorf(wirepb.Code_MOVE_MALFORMED, "auto-play, nonces and ready go with prompt 0")
	case m.GetPrompt() > s.stream.last():
		return game.Errorf(wirepb.Code_PROMPT_UNKNOWN, "prompt %d, the stream ends at %d", m.GetPrompt(), s.stream.last())
	case !s.reaches(t.play, m):
		return game.Errorf(wirepb.Code_PROMPT_GONE, "prompt %d is closed", m.GetPrompt())
	}
	move, err := t.admitMove(i, m.GetMove())
	if err != nil {
		return err
	}
	secret := t.play.Prompt(i).Secret
	step, err := t.playMove(i, move)
	if crossed := m.GetPrompt() != s.Prompt.Number; crossed && game.CodeOf(err, wirepb.Code_INTERNAL) == wirepb.Code_NOT_OFFERED {
		return game.Errorf(wirepb.Code_PROMPT_GONE, "prompt %d is closed, and the open one does not allow the move", m.GetPrompt())
	}
	if err != nil {
		return err
	}
	s.grown = t.cmd.outcome.GetGrown()
	t.results.noteOwnMove(s, t.clock.Phase.Serial)
	t.resumeAfterMove(i)
	if !s.Prompt.Optional && !t.policy.Sleeps {
		t.cmd.out.Answer = Answer{MS: t.clock.Answered(i, secret, t.cmd.now), Secret: secret, Declined: step.Declined}
	}
	if t.policy.MaxMissed != 0 {
		s.Unattended = 0
	}
	if !secret {
		t.offers.playPast(i)
	}
	s.attend()
	t.credit(i, step)
	t.meter.idleSteps, t.carryover.idleHands = 0, 0
	t.meter.notePayer(i)
	t.match.moved(i)
	t.emitStep(step)
	if !secret || !t.policy.HidesPrompts {
		t.clock.setAuto(i, false, wirepb.AutoPlayChanged_ANSWERED)
	}
	if !secret {
		t.clock.broadcastAuto(i, false, wirepb.AutoPlayChanged_ANSWERED)
	}
	t.updatePrompts()
	if t.policy.TrueResults && s.Prompt.Number == 0 { // another prompt in this phase needs another move
		s.part.movedIn = 0
	}
	return nil
}

// admitMove returns a player's move as the game gets it and the record keeps it, or refuses it. The log and the hash that identifies a
// resend keep the move as it was sent.
func (t *Table) admitMove(i int, move []byte) ([]byte, error) {
	if t.meter.shared() && t.opened.GetJson() {
		compact, err := game.CompactMove(move)
		if err != nil {
			return nil, err
		}
		if len(compact) < len(move) {
			move, t.cmd.compact = compact, compact
		}
	}
	if !t.meter.affords(i, len(move)+len(t.cmd.outcome.GetDelta())) {
		return nil, errShareUsed
	}
	return move, nil
}

// credit adds the time increment for a move, unless the step withholds it, and marks the seat as moved. Call it before emitStep.
func (t *Table) credit(i int, step game.Step) {
	t.clock.Continues = step.NoIncrement && t.policy.Remembers
	if !t.clock.Continues {
		t.clock.Credit(i)
	}
	t.noteMoved(i)
	t.noteOverdue()
}

// maxSwitches bounds a player's requests to switch auto-play or sitting out in one hand.
const maxSwitches = 40

// bot applies a bot's move.
func (t *Table) bot(b *tablepb.Bot) error {
	i := int(b.GetSeat())
	switch {
	case i >= len(t.seats) || !t.seats[i].Bot:
		return game.Errorf(wirepb.Code_NOT_SEATED, "seat %d is not a bot's", i)
	case b.GetPrompt() == 0 || b.GetPrompt() != t.seats[i].Prompt.Number:
		return game.Errorf(wirepb.Code_PROMPT_GONE, "prompt %d is closed", b.GetPrompt())
	}
	step, err := t.playMove(i, b.GetMove())
	if err != nil {
		return err
	}
	t.cmd.out.changed = true
	t.credit(i, step)
	t.seats[i].Rests = t.seats[i].Rests || t.seats[i].Prompt.Optional
	t.emitStep(step)
	t.updatePrompts()
	return nil
}

// contentHash hashes the content that a resent move must repeat. It omits the player, the number, the epoch and the latency.
func contentHash(m *tablepb.Move) uint64 {
	b := make([]byte, 0, 64)
	b = binary.BigEndian.AppendUint64(b, m.GetPrompt())
	b = append(b, byte(m.GetAutoPlay()))
	if len(m.GetNonce()) != 0 { // a nonce never comes together with a move
		b = binary.BigEndian.AppendUint32(append(b, "nonce"...), m.GetHand())
		b = append(b, m.GetNonce()...)
	}
	if m.GetReady() != 0 { // a ready signal never comes together with a move either
		b = binary.BigEndian.AppendUint32(append(b, "ready"...), m.GetReady())
	}
	if m.GetResign() {
		b = append(b, "resign"...)
	}
	if m.GetAction() != wirepb.TableAction_ACTION_UNSPECIFIED {
		b = append(append(b, "action"...), byte(m.GetAction()))
	}
	return xxhash.Sum64(append(b, m.GetMove()...))
}

// moveReply is the reply to an accepted move of this number.
func (cmd *command) moveReply(number uint64) []byte {
	if cmd.noOutput {
		return nil
	}
	return movecodec.EncodeReply(number + 1)
}
