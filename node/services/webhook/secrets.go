package webhook

import (
	"context"
	"crypto/hmac"
	"crypto/sha256"
	"encoding/base64"
	"fmt"
	"log/slog"
	"strings"
	"sync/atomic"
	"time"

	"teahouse/node/runtime/duty"
	"teahouse/pkg/base/keyfile"
	"teahouse/pkg/base/textfile"
)

const (
	secretPrefix         = "whsec_"
	minSecret, maxSecret = 24, 64 // bytes, as the specification says
	maxSecretFile        = 4 << 10
	reloadEvery          = 2 * time.Second
)

// Secrets are the signing keys in a file, one per line. A request is signed with each, so a key can be rotated without
// a gap. It is safe for concurrent use.
type Secrets struct {
	file string
	log  *slog.Logger
	keys atomic.Pointer[[][]byte]
}

// LoadSecrets reads a file of mode 0600.
func LoadSecrets(file string, log *slog.Logger) (*Secrets, error) {
	s := &Secrets{file: file, log: log}
	return s, s.load()
}

func (s *Secrets) load() error {
	text, err := keyfile.ReadPrivate(s.file, maxSecretFile)
	if err == nil {
		text, err = textfile.Decode(s.file, text)
	}
	if err != nil {
		return err
	}
	keys, err := parseSecrets(string(text))
	if err != nil {
		return fmt.Errorf(`%s: %w; create one with: echo "whsec_$(openssl rand -base64 32)"`, s.file, err)
	}
	s.keys.Store(&keys)
	return nil
}

// parseSecrets never quotes a line in its errors.
func parseSecrets(text string) (keys [][]byte, err error) {
	for i, line := range strings.Split(text, "\n") {
		line, _, _ = strings.Cut(line, "#")
		if line = strings.TrimSpace(line); line == "" {
			continue
		}
		encoded, prefixed := strings.CutPrefix(line, secretPrefix)
		key, err := base64.StdEncoding.DecodeString(encoded)
		if !prefixed || err != nil || len(key) < minSecret || len(key) > maxSecret {
			return nil, fmt.Errorf("line %d is not %s followed by %d to %d bytes in base64", i+1, secretPrefix, minSecret, maxSecret)
		}
		keys = append(keys, key)
	}
	if len(keys) == 0 {
		return nil, fmt.Errorf("the file has no line that starts with %s", secretPrefix)
	}
	return keys, nil
}

// Run reloads the file until ctx ends. An unusable file changes nothing.
func (s *Secrets) Run(ctx context.Context) {
	duty.Poll{
		Job: duty.SecretReload, Every: reloadEvery, Step: func(context.Context) error { return s.load() },
		Failed: func(err error) {
			s.log.Error("cannot reload the backend secret; keeping the current one", "error", err)
		},
	}.Run(ctx)
}

// sign returns the value of the header webhook-signature.
func (s *Secrets) sign(id, timestamp string, body []byte) string {
	var signatures []string
	for _, key := range *s.keys.Load() {
		mac := hmac.New(sha256.New, key)
		fmt.Fprintf(mac, "%s.%s.%s", id, timestamp, body)
		signatures = append(signatures, "v1,"+base64.StdEncoding.EncodeToString(mac.Sum(nil)))
	}
	return strings.Join(signatures, " ")
}
