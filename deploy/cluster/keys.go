package cluster

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"time"

	"teahouse/pkg/admin"
	"teahouse/pkg/base/durable"
	"teahouse/pkg/cluster/enroll"
	"teahouse/pkg/cluster/peer"
	"teahouse/pkg/cluster/token"
	"teahouse/pkg/process/status"
	"teahouse/pkg/store"
	"teahouse/pkg/store/gormstore"
)

const (
	certsFolder = "certs" // one subdirectory per process
	lockFile    = "lock"

	registryTokenFile  = "registry.token"
	operatorsTokenFile = admin.TokenFile
	redisPasswordFile  = "redis.password"
	ticketKeysFile     = "tls.tickets"
)

// Certificate names of the cluster's only registry and operator.
const (
	registryName = "registry"
	operatorName = "operator"
)

// Keys is the directory that holds a cluster's keys, tokens and certificates.
type Keys string

// Token is the nodes' key file for signing session tokens, mode 0600. TokenPublic is the gateways' file for verifying them.
func (k Keys) Token() string       { return filepath.Join(string(k), token.SecretFile) }
func (k Keys) TokenPublic() string { return filepath.Join(string(k), token.PublicFile) }

// Registry is the file with the token of the cluster's embedded registry, mode 0600.
func (k Keys) Registry() string { return filepath.Join(string(k), registryTokenFile) }

// Operators is the file with the token for the gateways' admin listeners, mode 0600.
func (k Keys) Operators() string { return filepath.Join(string(k), operatorsTokenFile) }

// Status is the file with the token for the status endpoints of a cluster's processes, mode 0600.
func (k Keys) Status() string { return filepath.Join(string(k), statusTokenFile) }

// Tickets is the file with the TLS session ticket keys that all gateways share, mode 0600.
func (k Keys) Tickets() string { return filepath.Join(string(k), ticketKeysFile) }

// writeRegistry creates the Registry file. The error wraps os.ErrExist if it exists.
func (k Keys) writeRegistry() error {
	return durable.Create(k.Registry(), []byte(rand.Text()+"\n"), 0o600)
}

// Redis is the file with the password of the Redis that a local cluster runs, mode 0600.
func (k Keys) Redis() string { return filepath.Join(string(k), redisPasswordFile) }

// Certs is the directory with the certificate of one process; see peer.Load.
func (k Keys) Certs(name string) string { return filepath.Join(string(k), certsFolder, name) }

// MakeKeys creates the keys of a new cluster in dir, creating dir if needed. id is the cluster ID; "" = generate one. If keys
// already exist, it changes nothing and the error wraps os.ErrExist. Issue creates the certificates.
func MakeKeys(dir, id string) (Keys, error) {
	if dir == "" {
		return "", errors.New("cluster: no directory given for the keys")
	}
	keys := Keys(dir)
	for _, file := range []string{filepath.Join(dir, peer.AuthorityFile), keys.Token(), keys.TokenPublic(), keys.Registry(), keys.Status()} {
		switch _, err := os.Lstat(file); {
		case err == nil:
			return keys, fmt.Errorf("cluster: %s: %w; to create a new cluster, remove it or choose another directory", file, os.ErrExist)
		case !errors.Is(err, os.ErrNotExist):
			return keys, fmt.Errorf("cluster: %w", err)
		}
	}
	if id == "" {
		id = rand.Text()
	}
	authority, err := peer.NewAuthority(id)
	if err == nil {
		err = authority.Create(dir)
	}
	if err == nil {
		err = token.GenerateKeyFiles(dir)
	}
	if err == nil {
		err = keys.writeRegistry()
	}
	if err == nil {
		err = status.MakeToken(keys.Status())
	}
	if err != nil {
		return keys, fmt.Errorf("cluster: keys in %s: %w", dir, err)
	}
	return keys, nil
}

// Issue creates or replaces the certificate of one process. A running process reloads it automatically.
func (k Keys) Issue(role, name string, life time.Duration) error {
	authority, err := peer.LoadAuthority(string(k))
	if err != nil {
		return fmt.Errorf("cluster: %w", err)
	}
	bundle, err := authority.Issue(role, name, life)
	if err == nil {
		err = bundle.Write(k.Certs(name))
	}
	if err != nil {
		return fmt.Errorf("cluster: certificate of %s: %w", name, err)
	}
	return nil
}

// Provision fills the directory to with one process's credentials: its own certificate, and the files of k except the CA's, the issuer's and the join tokens.
// Only nodes get the session signing key and the files named "db.*", only gateways the TLS ticket keys, and only operators the
// admin token. The files of k may be group-readable, as mounted secrets are; the copies are private to the process.
func (k Keys) Provision(to, role, name string, life time.Duration) error {
	bundle, err := k.certificate(role, name, life)
	if err == nil {
		err = bundle.Write(to)
	}
	if err != nil {
		return fmt.Errorf("cluster: certificate of %s: %w", name, err)
	}
	files, err := os.ReadDir(string(k))
	if err != nil {
		return fmt.Errorf("cluster: %w", err)
	}
	for _, f := range files {
		file := filepath.Join(string(k), f.Name())
		info, err := os.Stat(file) // a mounted secret's files are links
		switch {
		case err != nil:
			return fmt.Errorf("cluster: %w", err)
		case !info.Mode().IsRegular(), f.Name() == peer.AuthorityFile, role != peer.RoleNode && (f.Name() == token.SecretFile || strings.HasPrefix(f.Name(), "db.")):
			continue
		case role != peer.RoleGateway && f.Name() == ticketKeysFile, role != peer.RoleAdmin && f.Name() == operatorsTokenFile:
			continue
		case slices.Contains(bundle.Files(), f.Name()):
			return fmt.Errorf("cluster: %s: this name is reserved for the process's own certificate; give the file another name", file)
		}
		text, err := os.ReadFile(file)
		if err == nil && !enroll.AdmitsProcesses(text) {
			err = durable.Replace(filepath.Join(to, f.Name()), text, 0o600)
		}
		if err != nil {
			return fmt.Errorf("cluster: %w", err)
		}
	}
	return nil
}

// certificate issues a new certificate. If k has no CA, it returns the externally issued one at Certs.
func (k Keys) certificate(role, name string, life time.Duration) (peer.Bundle, error) {
	text, err := os.ReadFile(filepath.Join(string(k), peer.AuthorityFile))
	if err != nil {
		if given, unread := peer.ReadMounted(k.Certs(name)); errors.Is(err, os.ErrNotExist) && !errors.Is(unread, os.ErrNotExist) {
			return given, unread
		}
		return peer.Bundle{}, err
	}
	authority, err := peer.ParseAuthority(text)
	if err != nil {
		return peer.Bundle{}, fmt.Errorf("certificate authority in %s: %w", k, err)
	}
	return authority.Issue(role, name, life)
}

// prepareKeys creates any missing keys and issues new certificates for all processes. It returns the cluster ID.
func (s *Supervisor) prepareKeys() (id string, err error) {
	keys := Keys(s.data)
	authority, err := peer.LoadAuthority(s.data)
	if errors.Is(err, os.ErrNotExist) {
		if id, err = s.bootstrappedID(); err != nil {
			return "", err
		}
		if authority, err = peer.NewAuthority(id); err == nil {
			err = authority.Create(s.data)
		}
	}
	if err != nil {
		return "", err
	}
	if _, err := os.Stat(keys.Token()); errors.Is(err, os.ErrNotExist) {
		if err := token.GenerateKeyFiles(s.data); err != nil {
			return "", err
		}
	}
	if err := keys.writeRegistry(); err != nil && !errors.Is(err, os.ErrExist) {
		return "", err
	}
	if err := status.MakeToken(keys.Operators()); err != nil && !errors.Is(err, os.ErrExist) {
		return "", err
	}
	if err := durable.Create(keys.Redis(), []byte(rand.Text()+"\n"), 0o600); err != nil && !errors.Is(err, os.ErrExist) {
		return "", err
	}
	issue := func(role, name string) {
		if err == nil {
			err = keys.Issue(role, name, peer.Life)
		}
	}
	issue(peer.RoleRegistry, registryName)
	issue(peer.RoleAdmin, operatorName)
	for _, n := range s.nodes.Nodes {
		issue(peer.RoleNode, n.name())
	}
	for i := range s.cfg.Gateways {
		issue(peer.RoleGateway, gatewayName(i))
	}
	return authority.Cluster(), err
}

// bootstrapQueryTimeout limits the query for the cluster's bootstrap record.
const bootstrapQueryTimeout = 5 * time.Second

// bootstrappedID returns the cluster ID for a directory without a CA: that of the cluster which an earlier build
// bootstrapped there, or else a new one.
func (s *Supervisor) bootstrappedID() (string, error) {
	if used, err := filepath.Glob(filepath.Join(s.data, roleNode+"-*", "disk.json")); err != nil || len(used) == 0 {
		return rand.Text(), err
	}
	ctx, cancel := context.WithTimeout(context.Background(), bootstrapQueryTimeout)
	defer cancel()
	db, err := gormstore.Open(ctx, gormstore.Config{DSN: s.dsn(), Existing: true})
	if err == nil {
		defer db.Close()
		var birth store.Birth
		if birth, err = db.History.Born(ctx); err == nil {
			return birth.Cluster, nil
		}
	}
	return "", fmt.Errorf("%s holds a cluster without certificates, and its id cannot be read from the database (%w); find the id in the nodes' logs, "+
		"then create the certificates with: local keygen --dir %[1]s --cluster ID", s.data, err)
}

// lockFolder takes a shared lock on the data directory. The OS releases it however the process exits.
func lockFolder(dir string) (*os.File, error) {
	f, err := os.OpenFile(filepath.Join(dir, lockFile), os.O_CREATE|os.O_RDWR, 0o600)
	if err != nil {
		return nil, err
	}
	if err := syscall.Flock(int(f.Fd()), syscall.LOCK_SH|syscall.LOCK_NB); err != nil {
		f.Close()
		return nil, fmt.Errorf("data folder %s is being removed: %w", dir, err)
	}
	return f, nil
}

// awaitFolder waits, no longer than patience, until all processes of the cluster in dir have ended,
// including its reaper.
func awaitFolder(dir string, patience time.Duration) {
	f, err := os.Open(filepath.Join(dir, lockFile))
	if err != nil {
		return
	}
	defer f.Close()
	for ; patience > 0 && syscall.Flock(int(f.Fd()), syscall.LOCK_EX|syscall.LOCK_NB) != nil; patience -= pollEvery {
		time.Sleep(pollEvery)
	}
}

// takeFolder is lockFolder for the supervisor: it fails if processes of another cluster use the directory. It
// waits no longer than patience for them, because those of a killed supervisor are about to end.
func takeFolder(dir string, patience time.Duration) (*os.File, error) {
	f, err := os.OpenFile(filepath.Join(dir, lockFile), os.O_CREATE|os.O_RDWR, 0o600)
	if err != nil {
		return nil, err
	}
	for ; ; patience -= pollEvery {
		if err = syscall.Flock(int(f.Fd()), syscall.LOCK_EX|syscall.LOCK_NB); err == nil {
			err = syscall.Flock(int(f.Fd()), syscall.LOCK_SH) // the children share it
			break
		}
		if patience <= 0 {
			break
		}
		time.Sleep(pollEvery)
	}
	if err != nil {
		f.Close()
		return nil, fmt.Errorf("data directory %s is in use by a running cluster, which must stop first: %w", dir, err)
	}
	return f, nil
}
