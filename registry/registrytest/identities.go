package registrytest

import (
	"sync"
	"testing"

	"teahouse/pkg/cluster/peer"
)

// Identities issues credentials for tests, and creates a CA per cluster on demand. The zero value is usable.
type Identities struct {
	mu          sync.Mutex
	authorities map[string]*peer.Authority // guarded by mu; by cluster
}

// Of returns new credentials for a process.
func (i *Identities) Of(t testing.TB, who peer.Identity) *peer.Credentials {
	t.Helper()
	i.mu.Lock()
	defer i.mu.Unlock()
	a := i.authorities[who.Cluster]
	if a == nil {
		var err error
		if a, err = peer.NewAuthority(who.Cluster); err != nil {
			t.Fatal(err)
		}
		if i.authorities == nil {
			i.authorities = make(map[string]*peer.Authority)
		}
		i.authorities[who.Cluster] = a
	}
	b, err := a.Issue(who.Role, who.Name, peer.Life)
	if err != nil {
		t.Fatal(err)
	}
	c, err := b.Credentials()
	if err != nil {
		t.Fatal(err)
	}
	return c
}

// Transport returns a peer.Transport with new credentials for a process.
func (i *Identities) Transport(t testing.TB, who peer.Identity) *peer.Transport {
	t.Helper()
	tr, err := peer.New(peer.Config{Credentials: i.Of(t, who)})
	if err != nil {
		t.Fatal(err)
	}
	return tr
}
