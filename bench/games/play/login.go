package play

import (
	"crypto/hmac"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"

	"teahouse/pkg/base/durable"
	"teahouse/pkg/base/keyfile"
	"teahouse/pkg/base/textfile"
	"teahouse/pkg/game"
)

// login is the player's identity at one cluster, saved between runs of the program.
type login struct {
	Addr     string        `json:"addr"`
	Name     string        `json:"name,omitempty"`
	Token    string        `json:"token,omitempty"` // a secret
	Language game.Language `json:"language,omitempty"`
	// Seed is the secret from which the player's nonces are derived, so that they can be recomputed after a restart.
	Seed string `json:"seed"`
}

// nonce is the player's contribution to a deal. It is unpredictable without the seed.
func (l login) nonce(table game.TableID, hand uint32) []byte {
	mac := hmac.New(sha256.New, []byte(l.Seed))
	fmt.Fprintf(mac, "%d/%d", table, hand)
	return mac.Sum(nil)[:16]
}

// maxLogin is the size limit of the file, in bytes.
const maxLogin = 16 << 10

// loginFile returns the default login file for a cluster address, in the user's configuration directory.
func loginFile(addr string) (string, error) {
	dir, err := os.UserConfigDir()
	if err != nil {
		return "", fmt.Errorf("no default directory for the login file (%w); set --login FILE", err)
	}
	sum := sha256.Sum256([]byte(addr))
	return filepath.Join(dir, "teahouse", "logins", hex.EncodeToString(sum[:8])+".json"), nil
}

// readLogin returns an empty login if there is no file.
func readLogin(file string) (l login, err error) {
	text, err := keyfile.ReadPrivate(file, maxLogin)
	if errors.Is(err, fs.ErrNotExist) {
		return l, nil
	}
	if err != nil {
		return l, err
	}
	if err := textfile.JSON("", text, &l, textfile.JSONOptions{AllowUnknown: true}); err != nil {
		return l, fmt.Errorf("%s: %w; delete the file to start as a new guest", file, err)
	}
	return l, nil
}

func (l login) write(file string) error {
	text, err := json.Marshal(l)
	if err != nil {
		return err
	}
	return durable.Replace(file, append(text, '\n'), 0o600)
}
