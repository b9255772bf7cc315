package token

import (
	"slices"
	"strings"
	"time"
)

// Ban is the part of a Revocation that begins or ends a ban. It is zero for a logout or a kick.
type Ban struct {
	EndsUnixMs int64 // only shown to the player, as only a Lift ends a ban; Indefinite = no end
	Restorable bool  // a Lift makes the tokens valid again, because a guest has no other way to log in
	Lift       bool  // ends the player's ban, and revokes nothing
}

// Indefinite is the end time of a sanction that lasts until an operator lifts it.
const Indefinite = -1

const bannedPrefix = "banned "

// BanDetail describes a ban to its player. Clients parse the text; see "logged out" in the protocol reference.
func BanDetail(endsUnixMs int64) string {
	if endsUnixMs <= 0 {
		return bannedPrefix + "indefinitely"
	}
	return bannedPrefix + "until " + time.UnixMilli(endsUnixMs).UTC().Format(time.RFC3339)
}

// IsBanDetail reports whether the detail of a refusal came from BanDetail.
func IsBanDetail(detail string) bool { return strings.HasPrefix(detail, bannedPrefix) }

// BanEnd returns the EndsUnixMs of the player's ban; 0 = the player is not banned.
func (l *Revocations) BanEnd(player uint64) int64 {
	for _, r := range slices.Backward(l.player[player]) {
		if r.Ban != (Ban{}) {
			return r.Ban.EndsUnixMs
		}
	}
	return 0
}

// Reason returns the detail for refusing a token of the family; "" = the family is not revoked.
func (l *Revocations) Reason(player, family uint64) string {
	if !l.End(player, family) {
		return ""
	}
	if ends := l.BanEnd(player); ends != 0 {
		return BanDetail(ends)
	}
	return "this login was revoked: log in again"
}
