package host

import (
	"bytes"
	"crypto/ed25519"
	"log/slog"
	"strings"
	"testing"

	"teahouse/pkg/cluster/link/linkpb"
)

func TestRotationWaitsUnlessAGatewayHasDroppedTheOldKey(t *testing.T) {
	key := func(seed byte) []byte {
		return ed25519.NewKeyFromSeed(bytes.Repeat([]byte{seed}, ed25519.SeedSize)).Public().(ed25519.PublicKey)
	}
	old, next := key(1), key(2)
	ids := keyIDs([][]byte{old, next})
	var log strings.Builder
	var accepts [][]byte
	r := rotation{
		acceptedByAll: func(string) bool { return false }, current: ids[0], log: slog.New(slog.NewTextHandler(&log, nil)),
		reports: func() []*linkpb.GatewayLoad { return []*linkpb.GatewayLoad{{Load: &linkpb.Load{TokenKeys: accepts}}} },
	}
	for _, accepts = range [][][]byte{{old}, {old, next}, {key(3)}} {
		if r.due(ids[1]) {
			t.Errorf("switches while a gateway has %d keys", len(accepts))
		}
	}
	accepts = [][]byte{next}
	if !r.due(ids[1]) || r.current != ids[1] || strings.Count(log.String(), "still signing") != 1 {
		t.Errorf("should have warned once, and then switched:\n%s", &log)
	}
}
