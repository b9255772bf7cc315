package enroll

import (
	"context"
	"crypto/ed25519"
	"crypto/rand"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"

	"teahouse/pkg/base/keyfile"
	"teahouse/pkg/cluster/peer"
)

// The names that this package uses in a data directory.
const (
	KeysDir  = "keys"
	NameFile = "name"
)

// maxFile limits a file of keys or certificates, in bytes.
const maxFile = 64 << 10

// Process is a node or gateway that gets its certificate from the cluster's issuer.
type Process struct {
	Role      string
	Data      string // its data directory
	Keys      Keys
	Name      string // the name that its operator has chosen; "" = the stored one, or else one derived from the host name
	TokenFile string // "" = none
	Client    Client
}

// DefaultData returns the data directory of a process that is given none.
func DefaultData(role string) (string, error) {
	home, err := os.UserHomeDir()
	if err != nil {
		return "", fmt.Errorf("--data is missing, and has no default: %w", err)
	}
	return filepath.Join(home, ".teahouse", role), nil
}

// token returns the process's token. held describes the keys that the process has, and is the zero Token if it has none. With keys, it
// needs no token, and the result is the zero Token if it has none.
func (p Process) token(held Token) (Token, error) {
	hasKeys := held.Pin != ""
	if p.TokenFile == "" && !hasKeys {
		return Token{}, fmt.Errorf("this %s has not joined a cluster yet, because %s has no keys: add --join-token-file", p.Role, p.Keys)
	}
	if p.TokenFile == "" {
		return Token{}, nil
	}
	t, err := ReadToken(p.TokenFile)
	switch {
	case errors.Is(err, fs.ErrNotExist) && hasKeys:
		return Token{}, nil
	case err != nil:
		return t, fmt.Errorf("--join-token-file: %w", err)
	case t.Role != p.Role:
		return t, fmt.Errorf("--join-token-file: %s is a %s's token, and a %s needs a %[3]s's", p.TokenFile, t.Role, p.Role)
	case hasKeys && t.Cluster != held.Cluster:
		return t, fmt.Errorf("--join-token-file: the token is for cluster %s, but %s belongs to cluster %s; to change clusters, use an empty data directory", t.Cluster, p.Data, held.Cluster)
	case hasKeys && t.Pin != held.Pin: // the token may be the outdated one, and its issuer stolen
		issuerFile := map[string]string{peer.RoleNode: peer.IssuerFile, peer.RoleGateway: peer.CertFile}[p.Role]
		p.Client.Logger.Warn("the token is from another issuer than this process's keys, and is not used; to join with it, delete the file and restart", "file", p.Keys.path(issuerFile))
	}
	return t, nil
}

// join gets a Grant with a token. It first stores the key, so that the cluster recognizes a repeated attempt. nameFor returns the name to
// ask for.
func (p Process) join(ctx context.Context, t Token, nameFor func(ed25519.PublicKey) (string, error)) (ed25519.PrivateKey, Grant, error) {
	if err := keyfile.Folder(p.Data); err != nil {
		return nil, Grant{}, err
	}
	key, err := p.joiningKey()
	if err != nil {
		return nil, Grant{}, err
	}
	name, err := nameFor(key.Public().(ed25519.PublicKey))
	if err != nil {
		return nil, Grant{}, err
	}
	grant, err := p.Client.Join(ctx, t, name, key)
	if err != nil {
		return nil, grant, fmt.Errorf("cannot join the cluster: %w", err)
	}
	p.Client.Logger.Info("the cluster has accepted the token", "cluster", t.Cluster, p.Role, name)
	return key, grant, nil
}

// joiningKeyFile has the key of a join that has not finished. A process that joins again gets a new key, since the old may be stolen.
const joiningKeyFile = "joining.key"

func (p Process) joiningKey() (ed25519.PrivateKey, error) {
	text, err := keyfile.ReadPrivatePEM(p.Keys.path(joiningKeyFile), maxFile)
	if err == nil {
		return peer.ParseKey(text)
	}
	if !errors.Is(err, fs.ErrNotExist) {
		return nil, err
	}
	_, key, err := ed25519.GenerateKey(rand.Reader)
	if err != nil {
		return nil, err
	}
	return key, p.Keys.write(file{p.Keys.path(joiningKeyFile), peer.EncodeKey(key)})
}

// finishJoin writes the files of a Grant. The last one must be that by which a later start knows that the process has joined.
func (p Process) finishJoin(files ...file) error {
	if err := p.Keys.write(files...); err != nil {
		return err
	}
	return os.Remove(p.Keys.path(joiningKeyFile))
}

// CheckRegistry refuses a process that would register where the cluster does not look. own is its --registry, or "".
func (g Grant) CheckRegistry(own string) error {
	if own != "" && g.Registry == "" {
		return errors.New("the cluster's first node was started without --registry, so the cluster would not find this process there: remove --registry, and use --join")
	}
	return nil
}
