package enroll

import (
	"encoding/json"
	"io"
	"time"

	"teahouse/pkg/cluster/peer"
)

const (
	// Timeout limits one connection.
	Timeout = 10 * time.Second
	// MaxSkew is how far a joining machine's clock may differ from the node's. Registry entries allow no more.
	MaxSkew = 5 * time.Minute

	// The limits of the messages, in bytes.
	maxRequest, maxReply = 4 << 10, 8 << 20
)

// Request asks a node for a certificate for the key of the TLS handshake.
type Request struct {
	Token string `json:",omitempty"` // "" asks to renew the certificate of the handshake
	Name  string `json:",omitempty"`
	Now   time.Time
}

// Reply has either a Grant or the cause of a refusal.
type Reply struct {
	Grant     Grant  `json:",omitzero"`
	Refused   string `json:",omitempty"`
	Temporary bool   `json:",omitempty"` // the same request may succeed later
	OnlyHere  bool   `json:",omitempty"` // the cause may lie with this node, so another one may grant the request
}

// Grant is what a process needs to run in its role. Keys and certificates are in PEM. A renewal has only the Certificate.
type Grant struct {
	SessionPublic []byte
	Registry      string // the address of the cluster's registry; "" = its processes find each other without one

	// For a gateway:
	Certificate, Roots []byte
	RegistryToken      string // only that of the embedded registry, because a Consul token may have a node's rights
	TimeoutMultiplier  peer.Multiplier

	// For a node:
	Issuer, SessionSecret []byte
	Settings              []byte // the cluster's settings, including their secrets
}

// ReadRequest reads a Request of limited size.
func ReadRequest(r io.Reader) (req Request, err error) {
	err = json.NewDecoder(io.LimitReader(r, maxRequest)).Decode(&req)
	return req, err
}
