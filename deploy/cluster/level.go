package cluster

import (
	"context"

	"teahouse/pkg/admin/operator"
	"teahouse/pkg/cluster/peer"
)

func (s *Supervisor) setMaxLevel(name string, level uint32) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	c, err := s.findLocked(name)
	if err == nil {
		c.spec.MaxLevel = level
	}
	return err
}

// Revoke gives a process a new certificate and revokes the old one across the cluster, for use after a leak.
func (s State) Revoke(ctx context.Context, name string) error {
	keys := Keys(s.Data)
	old, err := peer.Load(keys.Certs(name), nil)
	if err != nil {
		return err
	}
	serial, until := old.Serial(), old.Until()
	if err := keys.Issue(old.Self().Role, name, peer.Life); err != nil {
		return err
	}
	links, err := s.Operator()
	if err != nil {
		return err
	}
	return links.Revoke(ctx, serial, until)
}

// Operator returns a client with the operator's certificate for the running nodes. That includes those that are stopping,
// because a node serves, and may lead, until the cluster can spare it.
func (s State) Operator() (*operator.Links, error) {
	creds, err := peer.Load(Keys(s.Data).Certs(operatorName), nil)
	if err != nil {
		return nil, err
	}
	transport, err := peer.New(peer.Config{Credentials: creds, Insecure: s.Insecure})
	if err != nil {
		return nil, err
	}
	addresses := make(map[string]string)
	for _, p := range s.Processes {
		if p.Role == roleNode && p.PID != 0 && p.Addresses["link"] != "" {
			addresses[p.Name] = p.Addresses["link"]
		}
	}
	return &operator.Links{Transport: transport, Addresses: func() map[string]string { return addresses }, More: s.report}, nil
}
