package host

import (
	"context"
	"hash/crc32"
	"log/slog"
	"slices"

	"teahouse/node/runtime/duty"
	"teahouse/node/storage/carryover"
	"teahouse/pkg/cluster/link/linkpb"
	"teahouse/pkg/cluster/token"
)

// signingKey returns the public half of the key with which this node signs session tokens now.
func (n *node) signingKey() []byte { return n.signer.Verifier().PublicKeys()[0] }

// newTokenKeys prepares the saving of the public token keys, for restores.
func (n *node) newTokenKeys() *carryover.Keys {
	return &carryover.Keys{
		Store: n.store.Marks, Generation: n.birth.Log, Logger: n.log,
		Authority: func() int64 { return int64(crc32.ChecksumIEEE(n.creds.AuthorityID())) },
		InUse: func() (keys [][]byte, complete bool) {
			for _, g := range n.traffic.Reports() {
				if !g.Load.GetWrongKey() {
					keys = append(keys, g.Load.GetTokenKeys()...)
				}
			}
			return append(keys, n.signingKey()), len(keys) > 0
		},
	}
}

// saveTokenKeys has the coordinator's leader save them. It returns when ctx ends.
func (n *node) saveTokenKeys(ctx context.Context) error {
	return duty.Poll{
		Every: storeEvery, Leads: n.member.ServesCoordinator, Step: n.tokenKeys.Step, Idle: n.tokenKeys.Forget,
		Failed: func(err error) {
			n.log.Warn("cannot save the public token keys to the database; retrying", "error", err)
		},
	}.Run(ctx)
}

// rotation decides when a node begins to sign with a new key. Keys are named by their ids.
type rotation struct {
	acceptedByAll func(key string) bool
	reports       func() []*linkpb.GatewayLoad
	log           *slog.Logger

	// guarded by the Signer
	current, warned string
}

// due implements token.Signer.Once. The node waits for all gateways, unless one has already dropped the current key for the new one.
// That key may be stolen, and the gateway that still lacks the new one is the one at fault.
func (r *rotation) due(next string) bool {
	hasMovedOn := func(g *linkpb.GatewayLoad) bool {
		ids := keyIDs(g.Load.GetTokenKeys())
		return slices.Contains(ids, next) && !slices.Contains(ids, r.current)
	}
	if r.acceptedByAll(next) || slices.ContainsFunc(r.reports(), hasMovedOn) {
		r.current = next
		r.log.Info("signing with the new token key")
		return true
	}
	if r.warned != next {
		r.warned = next
		r.log.Warn("still signing with the previous token key, because a gateway lacks the new one; add it to every --token-public-file")
	}
	return false
}

func keyIDs(keys [][]byte) (ids []string) {
	for _, key := range keys {
		if v, err := token.NewVerifier(key); err == nil {
			ids = append(ids, v.IDs()...)
		}
	}
	return ids
}
