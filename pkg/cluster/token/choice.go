package token

import (
	"bytes"
	"crypto/sha256"
	"encoding/base64"
	"slices"
	"sync"

	"aidanwoods.dev/go-paseto"
)

// idOf returns a short ID that is derived from a key's hash.
func idOf(public paseto.V4AsymmetricPublicKey) string {
	sum := sha256.Sum256(public.ExportBytes())
	return base64.RawURLEncoding.EncodeToString(sum[:9])
}

// IDs returns the IDs of the keys that v accepts.
func (v *Verifier) IDs() []string {
	var ids []string
	for _, key := range v.key.get() {
		ids = append(ids, idOf(key))
	}
	return ids
}

// PublicKeys returns the Ed25519 keys that v accepts.
func (v *Verifier) PublicKeys() [][]byte {
	var keys [][]byte
	for _, key := range v.key.get() {
		keys = append(keys, key.ExportBytes())
	}
	return keys
}

// Once makes s switch to a new key only after accepted reports that all verifiers accept it. The previous key is kept only in
// memory, so a process that starts with a new key uses it immediately. accepted must not block.
func (s *Signer) Once(accepted func(id string) bool) {
	s.choice.mu.Lock()
	defer s.choice.mu.Unlock()
	s.choice.accepted = accepted
}

// choice selects the signing key. All Signers derived with For share it.
type choice struct {
	mu       sync.Mutex
	accepted func(id string) bool // nil = always true
	now      paseto.V4AsymmetricSecretKey
}

func newChoice(key paseto.V4AsymmetricSecretKey) *choice { return &choice{now: key} }

// key returns the key to sign with, switching to newest once that is accepted.
func (c *choice) key(newest paseto.V4AsymmetricSecretKey) paseto.V4AsymmetricSecretKey {
	c.mu.Lock()
	defer c.mu.Unlock()
	if !bytes.Equal(c.now.ExportBytes(), newest.ExportBytes()) && (c.accepted == nil || c.accepted(idOf(newest.Public()))) {
		c.now = newest
	}
	return c.now
}

// HasKey reports whether keys, as from Verifier.PublicKeys, include key.
func HasKey(keys [][]byte, key []byte) bool {
	return slices.ContainsFunc(keys, func(k []byte) bool { return bytes.Equal(k, key) })
}
