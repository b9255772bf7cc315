// Package proof verifies, from the events that one seat received, that a hand was dealt as the table had
// committed. The seed must match the only commitment and the seat's nonce must be included. A replay from
// the resulting wall must then produce exactly the events that the seat received.
//
//	w := proof.NewWitness(table, seat)
//	w.Told(event) // each event of the stream
//	for _, r := range w.Records() { verdict := r.Check() }
//
// Check trusts nothing but the record and needs no cluster. A record cannot show when a commitment
// arrived; the witness accepts only those that preceded the deal in the stream. Hands are replayed with
// this build's rules, so a later build may reject a record. Only bench and tests import it.
package proof

import (
	"encoding/hex"
	"encoding/json"
	"fmt"

	"teahouse/bench/games/rules"
	"teahouse/pkg/game/fair"
	"teahouse/pkg/mahjong"
	"teahouse/pkg/mahjong/tablegame"
)

// Hex is a byte slice that is hex-encoded in JSON.
type Hex []byte

// MarshalText encodes h as hex.
func (h Hex) MarshalText() ([]byte, error) { return []byte(hex.EncodeToString(h)), nil }

// UnmarshalText decodes hex.
func (h *Hex) UnmarshalText(text []byte) (err error) {
	*h, err = hex.DecodeString(string(text))
	return err
}

// Record holds the events and commitments that one seat received for one hand. It is stored as a JSON object.
type Record struct {
	Version int             `json:"version"` // record format; must be 3
	Table   uint64          `json:"table"`
	Hand    uint32          `json:"hand"`
	Seat    int             `json:"seat"`
	Game    string          `json:"game"`
	Rules   json.RawMessage `json:"rules"`
	Players []uint64        `json:"players"` // by seat; 0 = a bot
	// Commitments are the distinct commitments received before the deal. More than one is a violation.
	Commitments []Hex `json:"commitments"`
	Nonce       Hex   `json:"nonce"`  // the seat's own nonce, acknowledged before the deal; empty = none
	Dealer      int   `json:"dealer"` // the dealer's seat, from HandStarted
	// Totals is each seat's score in the round before this hand, divided by the stake; empty = all zero.
	Totals []int64 `json:"totals,omitempty"`
	Told   []Hex   `json:"told"` // the game's events, in order

	// Revealed after the round.
	Seed   Hex   `json:"seed"`
	Nonces []Hex `json:"nonces"` // by seat
}

// version is the Record format. Version 1 had no version field; version 2 stored only the seat's tiles and the draws.
const version = 3

// Verdict is what a record shows.
type Verdict struct {
	Problems []string       // mismatches; none = the hand was fair as far as the record can prove
	Unproven []string       // properties that the record cannot prove
	Wall     []mahjong.Tile // the recomputed wall; set only for a mahjong hand without problems
}

// Check compares everything in the record with what the revealed seed gives.
func (r *Record) Check() (v Verdict) {
	wrong := func(format string, args ...any) { v.Problems = append(v.Problems, fmt.Sprintf(format, args...)) }
	if r.Version != version {
		wrong("record version %d is not supported; this program reads version %d", r.Version, version)
		return v
	}
	if len(r.Seed) != fair.SeedLen {
		wrong("the revealed seed has %d bytes, want %d; only a Go game with open replays reveals one", len(r.Seed), fair.SeedLen)
		return v
	}
	g, err := rules.Find(r.Game)
	if err != nil {
		wrong("%v", err)
		return v
	}
	seats := g.Seats()
	if len(r.Players) != seats || r.Seat < 0 || r.Seat >= seats {
		wrong("seat %d of %d at a table of %s, which has %d", r.Seat, len(r.Players), r.Game, seats)
		return v
	}
	seed := [fair.SeedLen]byte(r.Seed)
	// A table that commits twice may have seen the nonces in between.
	if len(r.Commitments) != 1 {
		wrong("%d commitments before the deal, want one", len(r.Commitments))
	} else if !fair.Check(r.Commitments[0], seed, r.Table, r.Hand) {
		wrong("the revealed seed does not match the commitment")
	}
	// With a nonce that belongs to no player, the table could choose the wall after seeing the real nonces.
	if len(r.Nonces) != seats {
		wrong("%d nonces for %d seats", len(r.Nonces), seats)
		return v
	}
	var nonces [][]byte
	others := false
	for seat, n := range r.Nonces {
		if r.Players[seat] == 0 && len(n) > 0 {
			wrong("seat %d is a bot but has a nonce", seat)
		}
		if len(n) > fair.MaxNonce {
			wrong("the nonce of seat %d has %d bytes, at most %d", seat, len(n), fair.MaxNonce)
		}
		others = others || seat != r.Seat && len(n) > 0
		nonces = append(nonces, n)
	}
	if string(nonces[r.Seat]) != string(r.Nonce) {
		wrong("the deal was not mixed with the nonce of seat %d", r.Seat)
	}
	if len(r.Nonce) == 0 {
		v.Unproven = append(v.Unproven, "that the table did not choose the seed: this seat sent no nonce")
	}
	if others {
		v.Unproven = append(v.Unproven, "that the other seats chose their nonces themselves")
	}
	seat, err := g.Follow(r.Seat, r.Rules, nil)
	if err != nil {
		wrong("rules: %v", err)
		return v
	}
	if len(v.Problems) > 0 {
		return v
	}
	if r.Game == tablegame.Name {
		if err := r.checkHand(g, fair.Mix(seed, nonces), seat, &v); err != nil {
			wrong("%v", err)
			v.Wall = nil
		}
		return v
	}
	for i, event := range r.Told {
		if err := seat.Told(event); err != nil {
			wrong("event %d: %v", i+1, err)
		}
	}
	v.Unproven = append(v.Unproven, "anything beyond the seed: "+r.Game+" has no deal")
	return v
}
