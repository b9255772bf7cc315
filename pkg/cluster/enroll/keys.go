package enroll

import (
	"cmp"
	"crypto/rand"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"

	"teahouse/pkg/base/durable"
	"teahouse/pkg/base/keyfile"
	"teahouse/pkg/base/textfile"
	"teahouse/pkg/cluster/peer"
	"teahouse/pkg/cluster/token"
)

// Keys is a directory with the keys of a cluster, or those of them that one process holds.
type Keys string

// TokenRoles are the roles in which a process can join.
func TokenRoles() []string { return []string{peer.RoleNode, peer.RoleGateway} }

func (k Keys) path(name string) string { return filepath.Join(string(k), name) }

// SessionSecret is the file with the key that signs session tokens, and SessionPublic that with the keys that verify them.
func (k Keys) SessionSecret() string { return k.path(token.SecretFile) }
func (k Keys) SessionPublic() string { return k.path(token.PublicFile) }

// Token is the file with the cluster's first join token for a role.
func (k Keys) Token(role string) string { return k.path(role + ".token") }

// Operator is the directory with the operator's certificate.
func (k Keys) Operator() string { return filepath.Join(string(k), "certs", "operator") }

// HasIssuer reports whether the directory has an issuer, as a node's does. An unreadable one counts, so that loading it reports why.
func (k Keys) HasIssuer() bool { return k != "" && exists(k.path(peer.IssuerFile)) }

// HasAuthority reports whether the directory has the cluster's root key.
func (k Keys) HasAuthority() bool { return exists(k.path(peer.AuthorityFile)) }

func exists(file string) bool {
	_, err := os.Lstat(file)
	return !errors.Is(err, fs.ErrNotExist)
}

// Create makes the root key of a cluster with this id, or with a new one if it is "".
func (k Keys) Create(cluster string) error {
	if exists(k.SessionPublic()) {
		return fmt.Errorf("%s has a cluster's keys, but neither %s nor %s; put one of them back", k, peer.IssuerFile, peer.AuthorityFile)
	}
	authority, err := peer.NewAuthority(cmp.Or(cluster, rand.Text()))
	if err != nil {
		return err
	}
	return authority.Create(string(k))
}

// AddIssuer makes a new issuer from the root key, with a new token for each role, and any other key that is missing. The issuer is
// written last, so a directory that has one is complete.
func (k Keys) AddIssuer() error {
	authority, err := peer.LoadAuthority(string(k))
	if err != nil {
		return err
	}
	if err := token.GenerateKeyFiles(string(k)); err != nil && !errors.Is(err, fs.ErrExist) {
		return err
	}
	if _, err := peer.Load(k.Operator(), nil); err != nil {
		operator, err := authority.Issue(peer.RoleAdmin, "operator", peer.Life)
		if err == nil {
			err = operator.Write(k.Operator())
		}
		if err != nil {
			return err
		}
	}
	issuer, err := authority.NewIssuer()
	if err != nil {
		return err
	}
	var files []file
	for _, role := range TokenRoles() {
		t, err := NewToken(issuer, role)
		if err != nil {
			return err
		}
		files = append(files, file{k.Token(role), []byte(t.Text() + "\n")})
	}
	return k.write(append(files, file{k.path(peer.IssuerFile), issuer.PEM()})...)
}

// Tokens returns the join tokens in the directory.
func (k Keys) Tokens() (tokens []Token, err error) {
	for _, role := range TokenRoles() {
		t, err := ReadToken(k.Token(role))
		if errors.Is(err, fs.ErrNotExist) {
			continue
		}
		if err != nil {
			return nil, err
		}
		tokens = append(tokens, t)
	}
	return tokens, nil
}

// AdmitsProcesses reports whether a file has an issuer or a join token, whatever it is named.
func AdmitsProcesses(content []byte) bool {
	text, _ := textfile.Secret("", content) // a file that is not text is neither
	_, notIssuer := peer.ParseIssuer([]byte(text))
	_, notToken := ParseToken(text)
	return notIssuer == nil || notToken == nil
}

type file struct {
	path    string
	content []byte
}

// write replaces files in their order, and makes each private.
func (k Keys) write(files ...file) error {
	if err := keyfile.Folder(string(k)); err != nil {
		return err
	}
	for _, f := range files {
		if err := durable.Replace(f.path, f.content, 0o600); err != nil {
			return err
		}
	}
	return nil
}
