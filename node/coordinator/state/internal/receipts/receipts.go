// Package receipts remembers which tables backends have ordered, so that a repeated order gets the same table and a backend can read
// its result.
package receipts

import (
	"crypto/sha256"
	"slices"
	"strings"

	"teahouse/node/coordinator/coordpb"
	"teahouse/pkg/game"
)

// A receipt is kept for lastsMs of log time, while it is among the newest maxReceipts.
const (
	lastsMs      = 24 * 3600 * 1000
	maxReceipts  = 100_000
	renewAfterMs = 3600 * 1000
)

// Hash hashes a backend's idempotency key into the form that coordpb.Order.Key holds.
func Hash(key string) [16]byte {
	sum := sha256.Sum256([]byte(key))
	return [16]byte(sum[:16])
}

// Admin is the owner of the tables that any token with full rights has created below level 17. Other owners are a kind of token, a
// space and the token's name.
const Admin = "admin"

// SameBackend reports whether the orders of two owners share their idempotency keys. If an owner does not identify its token, it is the
// same as all that it may stand for, so that a retry is recognized after the cluster's level has been raised.
func SameBackend(a, b string) bool {
	if a == "" || b == "" { // below level 11 no owner was recorded
		return true
	}
	kindA, nameA, _ := strings.Cut(a, " ")
	kindB, nameB, _ := strings.Cut(b, " ")
	if a == Admin || b == Admin {
		return kindA == kindB
	}
	return nameA == nameB
}

// Log holds the receipts of confirmed tables. Its zero value is empty.
type Log struct {
	list    []*coordpb.Receipt                // oldest first; no element is ever overwritten, so snapshots can share the list
	byKey   map[string][]*coordpb.Receipt     // at most one for each owner
	byTable map[game.TableID]*coordpb.Receipt // the newest receipt of each table
}

func (l *Log) All() []*coordpb.Receipt                  { return slices.Clip(l.list) }
func (l *Log) ByKey(hash []byte) []*coordpb.Receipt     { return l.byKey[string(hash)] }
func (l *Log) ByTable(id game.TableID) *coordpb.Receipt { return l.byTable[id] }

// Add records a receipt, unless it is nil.
func (l *Log) Add(r *coordpb.Receipt) {
	if r == nil {
		return
	}
	if l.byKey == nil {
		l.byKey, l.byTable = make(map[string][]*coordpb.Receipt), make(map[game.TableID]*coordpb.Receipt)
	}
	l.list, l.byTable[game.TableID(r.Table)] = append(l.list, r), r
	if len(r.Key) > 0 {
		l.byKey[string(r.Key)] = append(l.ofOtherOwners(r), r)
	}
}

// ofOtherOwners returns a new list of the receipts that other owners have under a receipt's key.
func (l *Log) ofOtherOwners(r *coordpb.Receipt) []*coordpb.Receipt {
	return slices.DeleteFunc(slices.Clone(l.ByKey(r.Key)), func(other *coordpb.Receipt) bool { return other.Owner == r.Owner })
}

// Expire forgets the receipts that are too old or too many.
func (l *Log) Expire(now uint64) {
	for len(l.list) > 0 {
		oldest := l.list[0]
		if len(l.list) <= maxReceipts && now-oldest.AtMs <= lastsMs {
			return
		}
		if id := game.TableID(oldest.Table); l.byTable[id] == oldest {
			delete(l.byTable, id)
		}
		others := l.ofOtherOwners(oldest)
		if len(others) > 0 {
			l.byKey[string(oldest.Key)] = others
		} else {
			delete(l.byKey, string(oldest.Key))
		}
		l.list = l.list[1:]
	}
}

// Renew adds a fresh receipt for a backend's table that has ended, if its receipt is old or gone, so that the backend can still read
// the result.
func (l *Log) Renew(id game.TableID, owner string, now uint64) {
	if owner == "" {
		return
	}
	if old := l.byTable[id]; old == nil || now-old.AtMs > renewAfterMs {
		l.Add(&coordpb.Receipt{Table: uint64(id), Owner: owner, AtMs: now})
	}
}
