// Package proof checks, from what one seat was told, that a hand was dealt as the table had
// committed to: the seed fits the only commitment, the seat's own nonce is included, and a hand that is
// dealt from the resulting wall, and played as the seat was told, tells the seat exactly the same.
//
//	w := proof.NewWitness(table, seat)
//	w.Told(event) // each event of the stream
//	for _, r := range w.Records() { verdict := r.Check() }
//
// Check trusts nothing but the record: it needs no cluster. A record cannot show when the
// commitment came; the witness accepts only those that came before the deal in the stream. Hands are
// played by the rules as this build knows them, so a later one may refuse a record. Only bench imports it.
package proof

import (
	"encoding/hex"
	"encoding/json"
	"fmt"

	"teahouse/bench/rules"
	"teahouse/pkg/fair"
	"teahouse/pkg/mahjong"
	"teahouse/pkg/mahjong/tablegame"
)

// Hex is bytes that are hexadecimal digits in JSON.
type Hex []byte

// MarshalText writes digits.
func (h Hex) MarshalText() ([]byte, error) { return []byte(hex.EncodeToString(h)), nil }

// UnmarshalText reads digits.
func (h *Hex) UnmarshalText(text []byte) (err error) {
	*h, err = hex.DecodeString(string(text))
	return err
}

// Record is what one seat was told of one hand, a JSON object.
type Record struct {
	Version int             `json:"version"` // 3
	Table   uint64          `json:"table"`
	Hand    uint32          `json:"hand"`
	Seat    int             `json:"seat"`
	Game    string          `json:"game"`
	Rules   json.RawMessage `json:"rules"`
	Players []uint64        `json:"players"` // by seat; 0 = a bot
	// Commitments are all different ones that were told before the deal. The first one counts, and more than
	// one is a breach.
	Commitments []Hex `json:"commitments"`
	Nonce       Hex   `json:"nonce"`  // acknowledged before the deal; empty = none
	Dealer      int   `json:"dealer"` // as told at the deal
	// Totals is what each seat had won or lost in the round before, in stakes; none = nothing.
	Totals []int64 `json:"totals,omitempty"`
	Told   []Hex   `json:"told"` // the game's events, in order

	// Revealed after the round.
	Seed   Hex   `json:"seed"`
	Nonces []Hex `json:"nonces"` // by seat
}

// version of a Record. Version 1 had none written; version 2 had the own tiles and the draws in place of all events.
const version = 3

// Verdict is what a record shows.
type Verdict struct {
	Problems []string       // what does not fit; none = the hand was fair as far as the record can tell
	Unproven []string       // what it cannot tell
	Wall     []mahjong.Tile // of a hand of mahjong, if there are no problems
}

// Check compares everything in the record with what the revealed seed gives.
func (r *Record) Check() (v Verdict) {
	wrong := func(format string, args ...any) { v.Problems = append(v.Problems, fmt.Sprintf(format, args...)) }
	if r.Version != version {
		wrong("record version %d is not supported; this program reads version %d", r.Version, version)
		return v
	}
	if len(r.Seed) != fair.SeedLen {
		wrong("the revealed seed has %d bytes, want %d", len(r.Seed), fair.SeedLen)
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
	// Who commits twice may have seen the nonces in between.
	if len(r.Commitments) != 1 {
		wrong("%d commitments before the deal, want one", len(r.Commitments))
	} else if !fair.Check(r.Commitments[0], seed, r.Table, r.Hand) {
		wrong("the revealed seed does not match the commitment")
	}
	// With a nonce from nobody, the table could choose the wall once it knows the others'.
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
