package token

import (
	"cmp"
	"slices"
)

// Revocation invalidates a token family before it expires.
type Revocation struct {
	Number uint64 // sequence number
	Player uint64
	Family uint64
	All    bool   // also revokes all of the player's token families with numbers below Family
	Until  uint64 // when all of the family's tokens have expired, in ms of the list holder's clock
	Ban    Ban
}

// ends reports whether r revokes this token family of its player. Any revocation but a Lift covers family 0: tokens that predate families.
func (r Revocation) ends(family uint64) bool {
	return !r.Ban.Lift && (family == 0 || r.Family == family || r.All && family < r.Family)
}

// Revocations is the list of revocations in force. It reads no clock. The zero value is empty.
type Revocations struct {
	list   []Revocation // sorted by Number
	player map[uint64][]Revocation
	last   uint64
	floor  uint64 // highest number passed to Forget
}

// Limits of Revocations. Beyond MaxRevocations, Add drops the revocations of the youngest token families. It never drops those with
// All set, so the caller must limit them to MaxBans. Up to cluster version 11, applying the coordinator's log depends on this rule.
// Neither limit affects a caller that keeps the list short with Forget.
const (
	MaxRevocations = 100_000
	MaxBans        = 20_000
	forgetAtOnce   = MaxRevocations / 64
)

// Add appends a revocation, unless its Number is not above Last. forgotten is how many were dropped to make room.
func (l *Revocations) Add(r Revocation) (forgotten int) {
	if r.Number <= l.last {
		return 0
	}
	l.last = r.Number
	if r.Ban.Lift && slices.ContainsFunc(l.player[r.Player], func(o Revocation) bool { return o.Ban.Restorable }) {
		l.drop(func(o Revocation) bool { return o.Player == r.Player && o.Ban.Restorable })
	}
	l.list = append(l.list, r)
	if l.player == nil {
		l.player = make(map[uint64][]Revocation)
	}
	l.player[r.Player] = append(l.player[r.Player], r)
	if len(l.list) <= MaxRevocations {
		return 0
	}
	var families []uint64
	for _, r := range l.list {
		if !r.All {
			families = append(families, r.Family)
		}
	}
	slices.SortFunc(families, func(a, b uint64) int { return cmp.Compare(b, a) })
	youngest := families[min(forgetAtOnce, len(families))-1]
	return l.drop(func(r Revocation) bool { return !r.All && r.Family >= youngest })
}

// Follow is Add for a list that mirrors another. If l is full, it forgets its oldest revocations, not those of the youngest families.
func (l *Revocations) Follow(r Revocation) {
	if len(l.list) >= MaxRevocations {
		l.Forget(l.list[forgetAtOnce].Number)
	}
	l.Add(r)
}

// Forget drops the revocations up to a number, which the caller must be able to look up elsewhere.
func (l *Revocations) Forget(upTo uint64) {
	if upTo > l.floor {
		l.floor, l.last = upTo, max(l.last, upTo)
		l.drop(func(r Revocation) bool { return r.Number <= upTo })
	}
}

// Forgotten returns the highest number that was passed to Forget, or 0.
func (l *Revocations) Forgotten() uint64 { return l.floor }

// Expire drops the revocations whose Until has passed.
func (l *Revocations) Expire(now uint64) {
	l.drop(func(r Revocation) bool { return r.Until <= now })
}

func (l *Revocations) drop(over func(Revocation) bool) int {
	before := len(l.list)
	l.list = slices.DeleteFunc(l.list, func(r Revocation) bool {
		if !over(r) {
			return false
		}
		rest := slices.DeleteFunc(l.player[r.Player], func(o Revocation) bool { return o.Number == r.Number })
		if l.player[r.Player] = rest; len(rest) == 0 {
			delete(l.player, r.Player)
		}
		return true
	})
	return before - len(l.list)
}

// End reports whether the family is revoked.
func (l *Revocations) End(player, family uint64) bool {
	return slices.ContainsFunc(l.player[player], func(r Revocation) bool { return r.ends(family) })
}

// After returns at most limit revocations with numbers above number. The caller must not modify the result.
func (l *Revocations) After(number uint64, limit int) []Revocation {
	i, _ := slices.BinarySearchFunc(l.list, number+1, func(r Revocation, n uint64) int { return cmp.Compare(r.Number, n) })
	return l.list[i:min(len(l.list), i+limit)]
}

// Bans counts the revocations that have All set, such as those of an operator or of a guest's promotion to an account.
func (l *Revocations) Bans() (n int) {
	for _, r := range l.list {
		if r.All {
			n++
		}
	}
	return n
}

// Reach raises Last to at least last, so that numbers of dropped revocations are not reused.
func (l *Revocations) Reach(last uint64) { l.last = max(l.last, last) }

// Last returns the highest Revocation.Number ever seen. Len counts the revocations that remain.
func (l *Revocations) Last() uint64 { return l.last }
func (l *Revocations) Len() int     { return len(l.list) }
