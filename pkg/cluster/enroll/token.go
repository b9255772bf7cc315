// Package enroll lets a node or gateway join a cluster with a token, and keeps the keys that it gets. The node's side of the protocol
// is node/services/enrollment.
//
// # Protocol
//
// The process opens a TLS 1.3 connection to any node's link port, with peer.EnrollProtocol. It presents a certificate for its own key,
// self-signed if it has no other, so the handshake proves that it holds that key. It then checks that the node's certificate is from
// the issuer that the token pins. Only after that it sends one Request, and reads one Reply, both in JSON.
//
// A gateway renews its certificate in the same way, with the certificate in place of a token. A node holds the issuer, and renews its
// own.
package enroll

import (
	"crypto/rand"
	"crypto/subtle"
	"errors"
	"fmt"
	"io/fs"
	"regexp"
	"strings"

	"teahouse/pkg/base/keyfile"
	"teahouse/pkg/cluster/peer"
)

// maxToken limits a token's file, in bytes.
const maxToken = 4 << 10

var tokenFormat = regexp.MustCompile(`^teahouse-(node|gateway):([\w.-]{1,128}):([0-9a-f]{64}):([A-Z2-7]{26}[0-9a-f]{32})$`)

// Token lets its holder join one cluster in one role. Its text is teahouse-ROLE:CLUSTER:PIN:SECRET.
type Token struct {
	Role, Cluster string
	Pin           string // see peer.Issuer.Pin
	secret        string
}

// NewToken returns a token with a new secret. The cluster accepts it once it has stored its digest.
func NewToken(issuer *peer.Issuer, role string) (Token, error) {
	if role != peer.RoleNode && role != peer.RoleGateway {
		return Token{}, fmt.Errorf("a token is for a node or a gateway, not for %.32q", role)
	}
	t := Token{role, issuer.Cluster(), issuer.Pin(), rand.Text()[:randomLength]}
	t.secret += t.Digest(issuer)
	return t, nil
}

// randomLength is the length of the secret's first part, which has 130 random bits. The rest is the digest of the token up to there.
const randomLength = 26

// IsFrom reports whether a holder of the issuer has made the token. So a node need not take that on the word of the coordinator's
// leader, who may hold only a stolen, earlier issuer.
func (t Token) IsFrom(issuer *peer.Issuer) bool {
	tag := t.secret[randomLength:]
	t.secret = t.secret[:randomLength]
	return subtle.ConstantTimeCompare([]byte(tag), []byte(t.Digest(issuer))) == 1
}

// ParseToken reads a token's text. The error does not quote it.
func ParseToken(text string) (Token, error) {
	m := tokenFormat.FindStringSubmatch(text)
	switch {
	case m != nil:
		return Token{m[1], m[2], m[3], m[4]}, nil
	case strings.HasPrefix(text, "teahouse-"):
		return Token{}, errors.New("the join token is incomplete, or other text follows it; copy it again, as one line")
	}
	return Token{}, errors.New("this is not a join token, which is one line that begins with teahouse-node or teahouse-gateway")
}

// ReadToken reads a token from a private file. The error wraps fs.ErrNotExist if the file is missing.
func ReadToken(file string) (Token, error) {
	if strings.HasPrefix(file, "teahouse-") && strings.Contains(file, ":") {
		return Token{}, errors.New("this is a token, not a file's name; put the token in a file with mode 0600")
	}
	text, err := keyfile.ReadSecret(file, maxToken)
	if err != nil {
		return Token{}, err
	}
	t, err := ParseToken(text)
	if err != nil {
		return Token{}, &fs.PathError{Op: "read", Path: file, Err: err}
	}
	return t, nil
}

// Text returns the token as its holder keeps it, including the secret.
func (t Token) Text() string {
	return fmt.Sprintf("teahouse-%s:%s:%s:%s", t.Role, t.Cluster, t.Pin, t.secret)
}

// Digest returns what the cluster stores in place of the token.
func (t Token) Digest(issuer *peer.Issuer) string { return issuer.Digest(t.Text()) }

// Format keeps the secret out of printed text, with every verb.
func (t Token) Format(f fmt.State, _ rune) {
	fmt.Fprintf(f, "enroll.Token(%s of %s)", t.Role, t.Cluster)
}
