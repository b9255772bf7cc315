package enroll

import (
	"cmp"
	"context"
	"crypto/ed25519"
	"crypto/rand"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"strings"

	"teahouse/pkg/base/durable"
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

// SettleName returns the process's name. The first call stores it, because the cluster knows a data directory by that name.
func (p Process) SettleName() (string, error) {
	file := filepath.Join(p.Data, NameFile)
	stored, err := keyfile.ReadSecret(file, 2*peer.MaxName)
	switch {
	case err == nil && p.Name != "" && p.Name != stored:
		return "", fmt.Errorf("%s belongs to the %s %s, which cannot be renamed to %s; use an empty data directory", p.Data, p.Role, stored, p.Name)
	case !errors.Is(err, fs.ErrNotExist):
		return stored, err
	}
	name, err := p.newName()
	if err != nil {
		return "", err
	}
	return name, p.storeName(name)
}

func (p Process) storeName(name string) error {
	if err := keyfile.Folder(p.Data); err != nil {
		return err
	}
	return durable.Replace(filepath.Join(p.Data, NameFile), []byte(name+"\n"), 0o600)
}

var hostLabel = regexp.MustCompile(`^[A-Za-z0-9][\w-]{0,39}`)

// newName returns the chosen name, or else the host name with a random suffix, because machines from one image may share a host name.
func (p Process) newName() (string, error) {
	host, _ := os.Hostname() // the role stands in for one that is missing
	name := cmp.Or(p.Name, cmp.Or(hostLabel.FindString(host), p.Role)+"-"+strings.ToLower(rand.Text()[:6]))
	return name, peer.Identity{Cluster: "any", Role: p.Role, Name: name}.Validate()
}

// token returns the token with which the process has to join. It returns false if the process holds keys from the token's issuer, or
// holds keys and has no token. cluster and pin describe the keys that it holds, and are "" if there are none.
func (p Process) token(cluster, pin string) (_ Token, joins bool, err error) {
	if p.TokenFile == "" && pin == "" {
		return Token{}, false, fmt.Errorf("this %s has not joined a cluster yet, because %s has no keys: add --join-token-file", p.Role, p.Keys)
	}
	if p.TokenFile == "" {
		return Token{}, false, nil
	}
	t, err := ReadToken(p.TokenFile)
	switch {
	case errors.Is(err, fs.ErrNotExist) && pin != "":
		return Token{}, false, nil
	case err != nil:
		return t, false, fmt.Errorf("--join-token-file: %w", err)
	case t.Role != p.Role:
		return t, false, fmt.Errorf("--join-token-file: %s is a %s's token, and a %s needs a %[3]s's", p.TokenFile, t.Role, p.Role)
	case pin != "" && t.Cluster != cluster:
		return t, false, fmt.Errorf("--join-token-file: the token is for cluster %s, but %s belongs to cluster %s; to change clusters, use an empty data directory", t.Cluster, p.Data, cluster)
	}
	return t, t.Pin != pin, nil
}

// join gets a Grant with a token. It first stores the key and the name, so that the cluster recognizes a repeated attempt. The name of
// a process that has never joined may still change, because the cluster may have refused it.
func (p Process) join(ctx context.Context, t Token, joinedBefore bool) (_ ed25519.PrivateKey, _ Grant, err error) {
	if p.Name != "" && !joinedBefore {
		if _, err := p.newName(); err != nil {
			return nil, Grant{}, err
		}
		if err := p.storeName(p.Name); err != nil {
			return nil, Grant{}, err
		}
	}
	name, err := p.SettleName()
	if err != nil {
		return nil, Grant{}, err
	}
	key, err := p.joiningKey()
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

// JoinAsNode makes sure that Keys has the cluster's issuer and session keys. If the node has to join for them, accept gets the Grant
// before they are stored.
func (p Process) JoinAsNode(ctx context.Context, accept func(Grant) error) error {
	var cluster, pin string
	if p.Keys.HasIssuer() {
		held, err := peer.LoadIssuer(string(p.Keys))
		if err != nil {
			return err
		}
		cluster, pin = held.Cluster(), held.Pin()
	}
	t, joins, err := p.token(cluster, pin)
	if err != nil || !joins {
		return err
	}
	_, grant, err := p.join(ctx, t, pin != "")
	if err != nil {
		return err
	}
	if err := accept(grant); err != nil {
		return err
	}
	return p.finishJoin(
		file{p.Keys.SessionSecret(), grant.SessionSecret}, file{p.Keys.SessionPublic(), grant.SessionPublic}, file{p.Keys.path(peer.IssuerFile), grant.Issuer},
	)
}

// CheckRegistry refuses a process that would register where the cluster does not look. own is its --registry, or "".
func (g Grant) CheckRegistry(own string) error {
	if own != "" && g.Registry == "" {
		return errors.New("the cluster's first node was started without --registry, so the cluster would not find this process there: remove --registry, and use --join")
	}
	return nil
}
