package typed

import (
	"encoding/binary"
	"encoding/json"
	"errors"
	"hash/crc32"
	"slices"

	"teahouse/pkg/game"
	"teahouse/pkg/game/internal/turns"
)

// saved is the exact state of a hand. A snapshot is its JSON followed by a CRC-32, which keeps a damaged state away from
// the author's functions.
type saved struct {
	Rules   json.RawMessage `json:"rules"`
	Seed    []byte          `json:"seed"`
	Dealer  int             `json:"dealer"`
	Version uint32          `json:"version"`
	Steps   uint32          `json:"steps"` // number of states that the hand has had
	turns.Hand
	Asked   []uint32        `json:"asked"`             // number of prompts that each seat has had
	Forfeit *int            `json:"forfeit,omitempty"` // if Players is nil: the seat whose timeout has ended the hand
	State   json.RawMessage `json:"state"`

	Budgeted bool `json:"budgeted,omitempty"` // the limits of package budget apply
	turns.Lineup
	turns.Forfeits // used instead of Forfeit if Players is set
}

func (h *hand) Snapshot() []byte {
	b := plainJSON(&h.saved)
	return binary.BigEndian.AppendUint32(b, crc32.ChecksumIEEE(b))
}

// Fork returns a hand at the same position without computing the views again, as Restore would.
func (h *hand) Fork() game.Hand {
	fork := *h
	fork.Frame.Seats = slices.Clone(h.Frame.Seats)
	return &fork
}

var errDamaged = errors.New("typed: damaged snapshot")

func (g *adapter) Restore(snapshot []byte) (game.Hand, error) {
	var s saved
	n := len(snapshot) - crc32.Size
	if n < 0 || crc32.ChecksumIEEE(snapshot[:n]) != binary.BigEndian.Uint32(snapshot[n:]) || json.Unmarshal(snapshot[:n], &s) != nil {
		return nil, errDamaged
	}
	seats := len(s.Serials)
	if len(s.Asked) != seats || s.Forfeit != nil && (*s.Forfeit < 0 || *s.Forfeit >= seats) ||
		s.Players != nil && len(s.Players) != seats || s.Out>>len(s.Players) != 0 {
		return nil, errDamaged
	}
	if turnsFit := s.Turns == nil || len(s.Turns) == seats; !turnsFit || !s.Fits(seats) {
		return nil, errDamaged
	}
	if err := g.fits(seats, s.Dealer, s.Version); err != nil {
		return nil, err
	}
	h := g.handOf(s)
	h.Rules = g.currentOptions(h.Rules)
	f, err := h.show(h.State)
	if err != nil {
		return nil, err
	}
	forfeits := h.Forfeits
	if h.Forfeit != nil {
		forfeits.Out = turns.SeatsOf(*h.Forfeit)
	}
	h.Frame = h.referee().Settle(f, forfeits)
	if err := h.ask(); err != nil {
		return nil, err
	}
	if err := h.conclude(); err != nil {
		return nil, err
	}
	return h, nil
}
