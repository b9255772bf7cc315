package fleet

import (
	"errors"
	"slices"
	"strings"
	"time"

	"teahouse/gateway/conn/availability"
	"teahouse/pkg/cluster/token"
)

// maxForeignKeys limits the signatures that a token which fails here is checked against.
const maxForeignKeys = 4

// tokenPrefix begins every token. No key makes other text valid.
const tokenPrefix = "v4.public."

// signingKeyLocked returns the key with which most nodes sign, or nil. It is not simply that of the coordinator's leader, because a
// node with a wrong key may win an election. That node decides only a tie.
func (v *View) signingKeyLocked() []byte {
	key, nodes := string(v.leader.GetSigningKey()), make(map[string]int)
	for _, a := range v.nodes {
		if len(a.SigningKey) > 0 {
			nodes[string(a.SigningKey)]++
		}
	}
	for other, count := range nodes {
		if count > nodes[key] {
			key = other
		}
	}
	return []byte(key)
}

func (v *View) lacksKeyLocked(own [][]byte) bool {
	key := v.signingKeyLocked()
	return len(key) > 0 && !token.HasKey(own, key)
}

// WrongKey reports whether own lacks the nodes' signing key, while another gateway that takes clients has it.
func (v *View) WrongKey(own [][]byte) bool {
	v.mu.Lock()
	defer v.mu.Unlock()
	if !v.lacksKeyLocked(own) {
		return false
	}
	key := v.signingKeyLocked()
	for _, o := range v.others {
		if time.Since(o.heard) <= answerLifetime && o.entry[Accepting] != "false" && token.HasKey(o.load.GetTokenKeys(), key) {
			return true
		}
	}
	return false
}

// foreignKeys returns the keys that own lacks and that another gateway accepts. known is false if there may be more.
func (v *View) foreignKeys(own [][]byte) (keys [][]byte, known bool) {
	v.mu.Lock()
	defer v.mu.Unlock()
	lacksKey := v.lacksKeyLocked(own)
	for _, o := range v.others {
		// A gateway that lacks the signing key may have an old one that the operator has withdrawn.
		if time.Since(o.heard) > goneAfter || o.load.GetWrongKey() {
			continue
		}
		for _, key := range o.load.GetTokenKeys() {
			if len(keys) < maxForeignKeys && !token.HasKey(own, key) && !token.HasKey(keys, key) {
				keys = append(keys, key)
			}
		}
	}
	mayHaveMissedOne := lacksKey && v.leader.GetPartial()
	return keys, v.leader.recent() && !mayHaveMissedOne && !v.leader.GetInheritedUnknown()
}

func (v *View) inheritedKeys() [][]byte {
	v.mu.Lock()
	defer v.mu.Unlock()
	return v.inherited
}

// Verifier verifies tokens with this gateway's keys, and with those that the cluster has inherited in a restore. It returns
// availability.ErrOtherGateway instead of token.ErrInvalid, which would end the player's session, unless it knows that no other gateway
// accepts the token either.
type Verifier struct {
	Own     *token.Verifier
	Cluster string
	Others  *View
}

// Verify is token.Verifier.Verify.
func (v Verifier) Verify(text string, now time.Time) (token.Claims, error) {
	return v.verify((*token.Verifier).Verify, text, now)
}

// VerifyLate is token.Verifier.VerifyLate.
func (v Verifier) VerifyLate(text string, now time.Time) (token.Claims, error) {
	return v.verify((*token.Verifier).VerifyLate, text, now)
}

// VerifyAccess is token.Verifier.VerifyAccess.
func (v Verifier) VerifyAccess(text string, now time.Time) (token.Claims, error) {
	return v.verify((*token.Verifier).VerifyAccess, text, now)
}

func (v Verifier) verify(how func(*token.Verifier, string, time.Time) (token.Claims, error), text string, now time.Time) (token.Claims, error) {
	claims, err := how(v.Own, text, now)
	if !errors.Is(err, token.ErrInvalid) || !strings.HasPrefix(text, tokenPrefix) {
		return claims, err
	}
	keys, known := v.Others.foreignKeys(v.Own.PublicKeys()) // first, because known also says that the inherited keys have arrived
	with := func(key []byte) (token.Claims, error) {
		other, err := token.NewVerifier(key)
		if err != nil {
			return token.Claims{}, token.ErrInvalid
		}
		return how(other.For(v.Cluster), text, now)
	}
	for _, key := range v.Others.inheritedKeys() {
		claims, err := with(key)
		if !errors.Is(err, token.ErrInvalid) {
			return claims, err
		}
	}
	signed := func(key []byte) bool {
		_, err := with(key)
		return !errors.Is(err, token.ErrInvalid)
	}
	if !known || slices.ContainsFunc(keys, signed) {
		return token.Claims{}, availability.ErrOtherGateway
	}
	return claims, err
}
