package table

import (
	"crypto/hmac"
	"crypto/sha256"
	"encoding/binary"
	"slices"

	"teahouse/node/table/tablepb"
	"teahouse/pkg/game"
	"teahouse/pkg/game/fair"
	"teahouse/pkg/wire/wirepb"
)

// seeds commits to the seed of each hand before its deal, collects the seats' nonces, and reveals both after the round.
type seeds struct {
	facts
	committed uint32             // number of the last hand whose seed was committed to
	mixes     []*wirepb.Revealed // nonces and dealers of the last MaxHands hands, without seeds
}

// HandSeed returns the seed that a table commits to: HMAC-SHA256 of the hand's number (four bytes,
// big-endian) with the table's secret as key.
func HandSeed(secret []byte, hand uint32) [32]byte {
	mac := hmac.New(sha256.New, secret)
	mac.Write(binary.BigEndian.AppendUint32(nil, hand))
	return [32]byte(mac.Sum(nil))
}

// commit commits the table to the seed of the next hand, if it has not done so yet.
func (sd *seeds) commit(ev *events) {
	if sd.committed > sd.hand || sd.secret == nil { // no secret: a replay, which deals no further hand
		return
	}
	sd.committed = sd.hand + 1
	ev.broadcast(&wirepb.TableEvent{Body: &wirepb.TableEvent_Committed{Committed: sd.commitment()}})
}

// commitment returns the last commitment; nil in a replay, and in a hand that was dealt by a version
// without commitments.
func (sd *seeds) commitment() *wirepb.Committed {
	if sd.secret == nil || sd.committed == 0 {
		return nil
	}
	hash := fair.Commitment(HandSeed(sd.secret, sd.committed), uint64(sd.MatchID()), sd.committed)
	c := &wirepb.Committed{Hand: sd.committed, Commitment: hash[:], WaitMs: sd.timing.GetIntermissionMs()}
	if sd.committed == 1 {
		c.WaitMs = sd.timing.GetNonceMs()
	}
	return c
}

// contribute accepts a seat's nonce for the hand that was committed to. The nonce names the hand,
// because one that was delayed must not count for a later hand without its sender knowing.
func (sd *seeds) contribute(s *seat, m *tablepb.Move) error {
	switch {
	case len(m.GetNonce()) > fair.MaxNonce || len(m.GetMove()) != 0 || m.GetAutoPlay() != wirepb.AutoPlay_AUTO_UNCHANGED:
		return game.Errorf(wirepb.Code_MOVE_MALFORMED, "a nonce of %d bytes, or it comes with a move or a switch of auto-play", len(m.GetNonce()))
	case sd.phase > tablepb.Phase_BETWEEN || sd.phase == tablepb.Phase_PLAYING || sd.committed != sd.hand+1 || m.GetHand() != sd.committed:
		return game.Errorf(wirepb.Code_NOT_OFFERED, "hand %d does not wait for a nonce", m.GetHand())
	case s.nonce != nil:
		return game.Errorf(wirepb.Code_NOT_OFFERED, "the seat has already sent a nonce for hand %d", sd.committed)
	}
	s.nonce = slices.Clone(m.GetNonce())
	return nil
}

// nextSeed returns the seed of the next deal, mixed from the table's seed and the seats' nonces.
func (sd *seeds) nextSeed() [32]byte {
	var nonces [][]byte
	for _, s := range sd.seats {
		nonces = append(nonces, s.nonce)
	}
	return fair.Mix(HandSeed(sd.secret, sd.hand+1), nonces)
}

// recordMix keeps the nonces of the next deal for the reveal, and removes them from the seats.
func (sd *seeds) recordMix() {
	r := &wirepb.Revealed{Hand: sd.hand + 1, Dealer: uint32(sd.next)}
	for _, s := range sd.seats {
		r.Nonces = append(r.Nonces, s.nonce)
		s.nonce = nil
	}
	kept := sd.mixes[max(len(sd.mixes)-MaxHands+1, 0):]
	sd.mixes = append(slices.Clip(kept), r) // append to a copy, because snapshots share the old slice
}

// prove adds the seed and the nonces of the hand that has just ended to its archive, if the round is open-ended. RoundEnded
// reveals only those of the last MaxHands hands.
func (sd *seeds) prove(a *wirepb.HandArchive) {
	if sd.policy.OpenEnded && !sd.Scripted() && len(sd.mixes) > 0 {
		seed := HandSeed(sd.secret, sd.hand)
		a.CommittedSeed, a.Nonces = seed[:], sd.mixes[len(sd.mixes)-1].GetNonces()
	}
}

// revealed returns the seeds of the last MaxHands hands. A seed reveals the deal, so it is only for a round that is over, and
// whose replays are open.
func (sd *seeds) revealed() []*wirepb.Revealed {
	// A script does not deal from these seeds, so they prove nothing.
	if sd.secret == nil || sd.Scripted() || sd.timing.GetRounds().GetPrivateReplays() {
		return nil
	}
	var all []*wirepb.Revealed
	for _, m := range sd.mixes {
		seed := HandSeed(sd.secret, m.GetHand())
		all = append(all, &wirepb.Revealed{Hand: m.GetHand(), Seed: seed[:], Nonces: m.GetNonces(), Dealer: m.GetDealer()})
	}
	return all
}

// allContributed reports whether all attached players of the next hand have sent a nonce.
func (sd *seeds) allContributed() bool {
	for _, s := range sd.members {
		if s.plays() && s.nonce == nil {
			return false
		}
	}
	return true
}
