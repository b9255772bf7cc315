package enroll

import (
	"context"
	"crypto/ed25519"
	"errors"
	"io/fs"
	"path/filepath"

	"teahouse/pkg/base/durable"
	"teahouse/pkg/base/keyfile"
	"teahouse/pkg/cluster/peer"
)

// JoinAsNode makes sure that Keys has the cluster's issuer and session keys. If the node has to join for them, accept gets the Grant
// before they are stored.
func (p Process) JoinAsNode(ctx context.Context, accept func(Grant) error) error {
	if p.Keys.HasIssuer() {
		held, err := peer.LoadIssuer(string(p.Keys))
		if err == nil {
			_, err = p.token(Token{Cluster: held.Cluster(), Pin: held.Pin()})
		}
		return err
	}
	t, err := p.token(Token{})
	if err != nil {
		return err
	}
	var name string
	_, grant, err := p.join(ctx, t, func(key ed25519.PublicKey) (_ string, err error) {
		name, err = p.nodeName(key)
		return name, err
	})
	if err != nil {
		return err
	}
	if err := accept(grant); err != nil {
		return err
	}
	if err := p.storeName(name); err != nil {
		return err
	}
	return p.finishJoin(
		file{p.Keys.SessionSecret(), grant.SessionSecret}, file{p.Keys.SessionPublic(), grant.SessionPublic}, file{p.Keys.path(peer.IssuerFile), grant.Issuer},
	)
}

// SettleName returns a node's name. The first call stores it, because the cluster knows a data directory by that name.
func (p Process) SettleName() (string, error) {
	key, _, err := ed25519.GenerateKey(nil) // a node's key changes at each start, so any key serves for its name
	if err != nil {
		return "", err
	}
	name, err := p.nodeName(key)
	if err != nil || exists(filepath.Join(p.Data, NameFile)) {
		return name, err
	}
	return name, p.storeName(name)
}

// nodeName returns the stored name, or else a new one.
func (p Process) nodeName(key ed25519.PublicKey) (string, error) {
	stored, err := keyfile.ReadSecret(filepath.Join(p.Data, NameFile), 2*peer.MaxName)
	if errors.Is(err, fs.ErrNotExist) {
		return p.newName(key)
	}
	if err != nil {
		return "", err
	}
	return stored, p.checkName(stored)
}

func (p Process) storeName(name string) error {
	if err := keyfile.Folder(p.Data); err != nil {
		return err
	}
	return durable.Replace(filepath.Join(p.Data, NameFile), []byte(name+"\n"), 0o600)
}
