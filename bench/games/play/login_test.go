package play

import (
	"bytes"
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"teahouse/pkg/base/keyfile"
	"teahouse/pkg/game"
)

func TestLogin(t *testing.T) {
	file := filepath.Join(t.TempDir(), "login.json")
	if l, err := readLogin(file); err != nil || l != (login{}) {
		t.Errorf("without a file: %v, %v", l, err)
	}
	want := login{Addr: "127.0.0.1:7700", Name: "Ting", Token: "secret", Language: game.Chinese, Seed: "seed"}
	if err := want.write(file); err != nil {
		t.Fatal(err)
	}
	got, err := readLogin(file)
	if err != nil || got != want {
		t.Errorf("%v, %v", got, err)
	}
	if info, err := os.Stat(file); err != nil || info.Mode().Perm() != 0o600 {
		t.Errorf("%v, %v", info.Mode(), err)
	}
	if err := os.Chmod(file, 0o644); err != nil {
		t.Fatal(err)
	}
	if _, err := readLogin(file); !errors.Is(err, keyfile.ErrUnsafe) {
		t.Errorf("a file that others can read: %v", err)
	}
	if err := os.WriteFile(file, []byte("{"), 0o600); err != nil {
		t.Fatal(err)
	}
	if err := os.Chmod(file, 0o600); err != nil {
		t.Fatal(err)
	}
	if _, err := readLogin(file); err == nil || !strings.Contains(err.Error(), file) {
		t.Errorf("a damaged file: %v", err)
	}
}

// Nonces can be recomputed from the seed, and differ between deals.
func TestNonce(t *testing.T) {
	l := login{Seed: "seed"}
	if !bytes.Equal(l.nonce(7, 1), l.nonce(7, 1)) {
		t.Error("the same deal has two nonces")
	}
	for _, other := range [][]byte{l.nonce(7, 2), l.nonce(8, 1), login{Seed: "other"}.nonce(7, 1)} {
		if bytes.Equal(l.nonce(7, 1), other) {
			t.Error("two deals have one nonce")
		}
	}
}
