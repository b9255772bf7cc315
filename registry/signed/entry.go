package signed

import (
	"errors"
	"fmt"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/pkg/cluster/peer"
	"teahouse/registry"
	"teahouse/registry/signed/signedpb"
)

const (
	purpose    = "teahouse registry entry" // the signature's purpose; see peer.Credentials.Sign
	valid      = time.Hour
	renewEvery = 10 * time.Minute
	lookEvery  = 10 * time.Second // how often to check for due renewals
	skew       = 5 * time.Minute  // allowed clock difference between two processes
)

// Reasons for ignoring an entry.
var (
	errUnproven = errors.New("not signed by a process of this cluster")
	errForeign  = errors.New("signed for another cluster or another instance")
	errExpired  = errors.New("expired, or its process's clock differs by more than 5 minutes")
	errOutdated = errors.New("older than a previously seen entry")
)

// seal returns the instance's proof: its data with this process's signature. The entry's number is the time in µs, and keeps
// rising if the clock is set back. The caller holds the lock Registry.turn.
func (r *Registry) seal(i registry.Instance, now time.Time) ([]byte, error) {
	r.number = max(r.number+1, uint64(now.UnixMicro()))
	text, err := proto.MarshalOptions{Deterministic: true}.Marshal(&signedpb.Entry{
		Cluster: r.creds.Self().Cluster, Role: i.Role, Name: i.Name, Id: i.ID,
		LinkAddress: i.LinkAddr, Meta: i.Meta,
		Expires: now.Add(valid).Unix(), Server: i.Server, Boot: i.Boot, Number: r.number,
	})
	if err != nil {
		return nil, fmt.Errorf("%w: %w", registry.ErrInvalidInstance, err)
	}
	s, err := r.creds.Sign(purpose, text)
	if err != nil {
		return nil, fmt.Errorf("signed: %w", err)
	}
	return proto.Marshal(&signedpb.Proof{Entry: text, Sum: s.Sum, Cert: s.Cert})
}

// entry is the decoded content of an Instance.Proof, the signed form of a registry entry.
type entry struct {
	instance registry.Instance // with an empty Proof field
	order    order
	err      error // why the proof is rejected; the other fields are then empty or not to be relied on
}

// order determines which of a server's entries is newer.
type order struct {
	boot, number uint64
	expires      time.Time
}

func (o order) before(other order) bool {
	return o.boot < other.boot || o.boot == other.boot && o.number < other.number
}

// open verifies and decodes a proof. The result does not depend on the time, except through certificate expiry.
func (r *Registry) open(text []byte) entry {
	var p signedpb.Proof
	var e signedpb.Entry
	if len(text) == 0 || proto.Unmarshal(text, &p) != nil || proto.Unmarshal(p.Entry, &e) != nil || e.Cluster == "" {
		return entry{err: errUnproven}
	}
	self := r.creds.Self()
	if e.Cluster != self.Cluster { // reject without the cost of verifying the signature
		return entry{err: errForeign}
	}
	signer, err := r.creds.Check(purpose, p.Entry, peer.Signature{Cert: p.Cert, Sum: p.Sum})
	if err != nil {
		return entry{err: fmt.Errorf("%w: %w", errUnproven, err)}
	}
	i := registry.Instance{
		ID: e.Id, Name: e.Name, Role: e.Role, LinkAddr: e.LinkAddress,
		Server: e.Server, Boot: e.Boot, Meta: e.Meta,
	}
	if (peer.Identity{Cluster: e.Cluster, Role: e.Role, Name: e.Name}) != signer {
		return entry{err: errForeign}
	}
	if err := i.Validate(); err != nil {
		return entry{err: fmt.Errorf("%w: %w", errUnproven, err)}
	}
	if i.Server != "" && !peer.OwnsServer(i.Name, i.Server) {
		return entry{err: errForeign}
	}
	return entry{instance: i, order: order{e.Boot, e.Number, time.Unix(e.Expires, 0)}}
}
