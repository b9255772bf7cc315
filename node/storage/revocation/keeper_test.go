package revocation

import (
	"testing"

	"teahouse/pkg/cluster/link/linkpb"
)

// A logout is confirmed after one save, so that save must reach the newest revocation however many batches precede it.
func TestOneSaveTakesEveryBatch(t *testing.T) {
	const revoked, batch = 7, 2
	n := newNode(t)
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

func TestFlushAnswersOnceTheRevocationsAreSaved(t *testing.T) {
	n := newNode(t)
	n.revoke(&linkpb.Revocation{Player: 1, Family: 10})
	answers := make(chan error, 2)
	n.keeper.Flush(func(err error) { answers <- err })
	n.must(n.keeper.flush(t.Context()))
	if len(answers) != 1 || n.keeper.Saved() != 1 {
		t.Errorf("%d answers after %d revocations were saved", len(answers), n.keeper.Saved())
	}
	for _, req := range []*linkpb.Request{{Method: "auth.guest"}, {Method: "auth.resume", Player: 1}} {
		passed := false
		n.gate.Guard(func(string, *linkpb.Request, func(*linkpb.Response)) { passed = true })("", req, nil)
		if !passed {
			t.Errorf("%v has no token, and is not passed on", req)
		}
	}
}
