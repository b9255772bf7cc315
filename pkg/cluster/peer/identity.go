package peer

import (
	"crypto/x509"
	"fmt"
	"net/url"
	"strings"
)

// The roles that a process can have.
const (
	RoleNode     = "node"
	RoleGateway  = "gateway"
	RoleRegistry = "registry"
	RoleAdmin    = "admin" // an operator's command
	RoleBench    = "bench"
)

// MaxName bounds names and cluster ids, in bytes.
const MaxName = 128

const scheme = "teahouse"

// Identity identifies a process. In its certificate it is the URI teahouse://CLUSTER/ROLE/NAME.
type Identity struct {
	Cluster string // id of the cluster, the same as in its bootstrap record
	Role    string
	Name    string // unique among the cluster's processes of this role
}

func (i Identity) String() string { return i.uri().String() }

func (i Identity) uri() *url.URL {
	return &url.URL{Scheme: scheme, Host: i.Cluster, Path: "/" + i.Role + "/" + i.Name}
}

// Validate returns an error that names the first part that is not allowed in a certificate.
func (i Identity) Validate() error {
	switch {
	case !validName(i.Cluster):
		return fmt.Errorf("peer: cluster id %.*q: want 1 to %d characters from A-Z a-z 0-9 . _ -", MaxName, i.Cluster, MaxName)
	case !validRole(i.Role):
		return fmt.Errorf("peer: unknown role %.*q", MaxName, i.Role)
	case !validName(i.Name):
		return fmt.Errorf("peer: name %.*q: want 1 to %d characters from A-Z a-z 0-9 . _ -", MaxName, i.Name, MaxName)
	}
	return nil
}

func validRole(s string) bool {
	switch s {
	case RoleNode, RoleGateway, RoleRegistry, RoleAdmin, RoleBench:
		return true
	}
	return false
}

// validName keeps names usable in URIs and as file names.
func validName(s string) bool {
	if s == "" || len(s) > MaxName || s == "." || s == ".." {
		return false
	}
	return strings.IndexFunc(s, func(c rune) bool {
		return !('a' <= c && c <= 'z' || 'A' <= c && c <= 'Z' || '0' <= c && c <= '9' || strings.ContainsRune("._-", c))
	}) < 0
}

// identityOf returns the identity that a certificate claims. It does not verify the certificate.
func identityOf(c *x509.Certificate) (Identity, error) {
	var found []Identity
	for _, u := range c.URIs {
		role, name, ok := strings.Cut(strings.TrimPrefix(u.Path, "/"), "/")
		id := Identity{Cluster: u.Host, Role: role, Name: name}
		// Comparing the strings rules out alternative spellings, and URI parts that would be ignored here.
		if ok && u.Scheme == scheme && id.Validate() == nil && u.String() == id.String() {
			found = append(found, id)
		}
	}
	if len(found) != 1 || len(c.URIs) != 1 {
		return Identity{}, fmt.Errorf("%w: its certificate must have exactly one name of the form %s://CLUSTER/ROLE/NAME", ErrStranger, scheme)
	}
	return found[0], nil
}

// Claimed returns the identity that a certificate claims, or the zero Identity. It does not verify the certificate.
func Claimed(c *x509.Certificate) Identity {
	id, _ := identityOf(c)
	return id
}
