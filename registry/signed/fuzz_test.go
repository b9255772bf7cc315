package signed

import (
	"bytes"
	"testing"
	"time"

	"teahouse/pkg/cluster/peer"
	"teahouse/registry"
	"teahouse/registry/registrytest"
)

// FuzzProof checks that a registry entry is accepted only if a process has signed its content.
func FuzzProof(f *testing.F) {
	ids := new(registrytest.Identities)
	r := &Registry{creds: ids.Of(f, peer.Identity{Cluster: "ours", Role: peer.RoleNode, Name: "node-1"})}
	genuine := registry.Instance{ID: "node-1", Name: "node-1", Role: registry.RoleNode, LinkAddr: "10.0.0.1:1", Meta: map[string]string{"zone": "a"}}
	proof, err := r.seal(genuine, time.Now())
	if err != nil {
		f.Fatal(err)
	}
	f.Add(proof)
	f.Add([]byte("garbage"))
	f.Fuzz(func(t *testing.T, text []byte) {
		if e := r.open(text); e.err == nil && !e.instance.Equal(genuine) {
			t.Errorf("believed: %+v", e.instance)
		} else if bytes.Equal(text, proof) && e.err != nil {
			t.Error(e.err)
		}
	})
}
