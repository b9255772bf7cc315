package revocation

import (
	"testing"

	"teahouse/pkg/link/linkpb"
)

// A logout is confirmed after one save, so that save must reach the newest revocation however many batches precede it.
func TestOneSaveTakesEveryBatch(t *testing.T) {
	const revoked, batch = 7, 2
	n := newNode(t, 12)
	n.keeper.cfg.List = func(after uint64) *linkpb.RevokedReply {
		rest := n.listed[after:]
		return &linkpb.RevokedReply{Revocations: rest[:min(batch, len(rest))], More: len(rest) > batch}
	}
	for player := uint64(1); player <= revoked; player++ {
		n.revoke(&linkpb.Revocation{Player: player, Family: 10 * player})
	}
	n.must(n.keeper.save(t.Context()))
	n.start(1000) // a restore keeps only what the database has
	for player := uint64(1); player <= revoked; player++ {
		n.expect("logged out", "auth.resume", player, guest(10*player), out)
	}
}
