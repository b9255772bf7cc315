package systest

import (
	"bytes"
	"encoding/base64"
	"encoding/hex"
	"encoding/pem"
	"fmt"
	"io/fs"
	"log/slog"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"teahouse/bench/games/proof"
	"teahouse/bench/load/swarm"
	"teahouse/deploy/cluster"
	"teahouse/pkg/client"
	"teahouse/pkg/process/logging"
)

// spellings are the ways in which a log line may show bytes.
func spellings(secret []byte) [][]byte {
	h := hex.EncodeToString(secret)
	return [][]byte{
		secret, []byte(h), []byte(strings.ToUpper(h)),
		[]byte(base64.RawStdEncoding.EncodeToString(secret)), []byte(base64.RawURLEncoding.EncodeToString(secret)),
		[]byte(strings.Trim(fmt.Sprint(secret), "[]")), // what %v makes of bytes
	}
}

// leaks returns the names of the secrets that appear in files below dir, and the number of bytes searched.
func leaks(t *testing.T, dir string, secrets map[string][]byte) (found []string, looked int) {
	t.Helper()
	err := filepath.WalkDir(dir, func(path string, d fs.DirEntry, err error) error {
		if err != nil || d.IsDir() {
			return err
		}
		text, err := os.ReadFile(path)
		looked += len(text)
		for name, secret := range secrets {
			if slices.ContainsFunc(spellings(secret), func(s []byte) bool { return bytes.Contains(text, s) }) {
				found = append(found, name+" in "+d.Name())
			}
		}
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	return found, looked
}

// TestNoSecretsInLogs plays on a cluster with the most verbose logging, and searches the logs for tokens, keys and seeds.
func TestNoSecretsInLogs(t *testing.T) {
	slow(t)
	t.Parallel()
	data, state := t.TempDir(), filepath.Join(t.TempDir(), "state.json")
	c := start(t, cluster.Config{Nodes: 3, State: state, Data: data, Log: logging.Config{Level: slog.LevelDebug}})
	now, err := c.State(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	var mu sync.Mutex
	secrets := make(map[string][]byte)
	add := func(name string, secret []byte) {
		mu.Lock()
		defer mu.Unlock()
		if len(secret) >= 16 {
			secrets[fmt.Sprintf("%s %d", name, len(secrets))] = secret
		}
	}
	for range 3 { // a guest who comes back
		token := ""
		for range 2 {
			p, err := client.Dial(t.Context(), client.Config{Addr: now.Address, Token: token})
			if err != nil {
				t.Fatal(err)
			}
			token = p.Token()
			add("token", []byte(token))
			p.Close()
		}
	}
	s, err := swarm.New(swarm.Config{State: state, Players: 12, Duration: 3 * time.Second, Proof: func(r *proof.Record) { add("seed", r.Seed) }})
	if err != nil {
		t.Fatal(err)
	}
	if sum, err := s.Run(t.Context()); err != nil || sum.HandsFinished == 0 {
		t.Fatalf("%d hands, %v", sum.HandsFinished, err)
	}
	for _, pattern := range []string{"*.token", "*.key", "*.pem", "certs/*/tls.key"} {
		files, err := filepath.Glob(filepath.Join(data, pattern))
		if err != nil || len(files) == 0 {
			t.Fatalf("%s: no files, %v", pattern, err)
		}
		for _, file := range files {
			text, err := os.ReadFile(file)
			if err != nil {
				t.Fatal(err)
			}
			name := filepath.Base(file)
			if !bytes.HasPrefix(text, []byte("-----")) {
				add(name, bytes.TrimSpace(text))
			}
			for block, rest := pem.Decode(text); block != nil; block, rest = pem.Decode(rest) {
				if strings.Contains(block.Type, "PRIVATE") {
					add(name, block.Bytes[len(block.Bytes)-32:]) // an encoded Ed25519 key ends with its seed
				}
			}
		}
	}
	kinds := make(map[string]int)
	for name := range secrets {
		kind, _, _ := strings.Cut(name, " ")
		kinds[kind]++
	}
	if kinds["token"] < 3 || kinds["seed"] == 0 || kinds["tls.key"] == 0 {
		t.Fatalf("there is little to look for: %v", kinds)
	}
	logs := filepath.Join(data, "logs")
	found, looked := leaks(t, logs, secrets)
	if len(found) > 0 || looked < 10_000 {
		t.Errorf("%d bytes of logs hold %q", looked, found)
	}

	n := 0
	for name, secret := range secrets { // plant each secret, cycling through the encodings, to show that the search works
		n++
		spelled := spellings(secret)
		planted := t.TempDir()
		line := append([]byte("level=DEBUG msg=\"a leak\" value="), spelled[n%len(spelled)]...)
		if err := os.WriteFile(filepath.Join(planted, "x.log"), line, 0o600); err != nil {
			t.Fatal(err)
		}
		if found, _ := leaks(t, planted, map[string][]byte{name: secret}); len(found) != 1 {
			t.Errorf("%s is planted and not found", name)
		}
	}
}
