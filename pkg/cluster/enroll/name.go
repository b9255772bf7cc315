package enroll

import (
	"cmp"
	"crypto/ed25519"
	"crypto/sha256"
	"encoding/base32"
	"fmt"
	"os"
	"regexp"
	"strings"

	"teahouse/pkg/cluster/peer"
)

var (
	hostLabel = regexp.MustCompile(`^[A-Za-z0-9][\w-]{0,39}`)
	// keySuffix ends a name that is derived from a key.
	keySuffix = regexp.MustCompile(`--[a-z2-7]{10}$`)
)

// newName returns the chosen name. Without one, it adds a digest of the key to the host name, which machines from one image may share.
func (p Process) newName(key ed25519.PublicKey) (string, error) {
	host, _ := os.Hostname() // the role stands in for one that is missing
	name := cmp.Or(p.Name, cmp.Or(hostLabel.FindString(host), p.Role)+suffixOf(key))
	return name, peer.Identity{Cluster: "any", Role: p.Role, Name: name}.Validate()
}

func suffixOf(key ed25519.PublicKey) string {
	sum := sha256.Sum256(key)
	return "--" + strings.ToLower(base32.StdEncoding.EncodeToString(sum[:])[:10])
}

// IsAnothersName reports whether a name was derived from another key. A gateway must not get it, even while its owner is off.
func IsAnothersName(name string, key ed25519.PublicKey) bool {
	return keySuffix.MatchString(name) && !strings.HasSuffix(name, suffixOf(key))
}

// checkName refuses a chosen name that differs from the one with which the process has joined.
func (p Process) checkName(joined string) error {
	if p.Name != "" && p.Name != joined {
		return fmt.Errorf("%s belongs to the %s %s, which cannot be renamed to %s; use an empty data directory", p.Data, p.Role, joined, p.Name)
	}
	return nil
}
