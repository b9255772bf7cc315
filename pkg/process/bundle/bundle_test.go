package bundle

import (
	"archive/tar"
	"bytes"
	"compress/gzip"
	"crypto/ed25519"
	"crypto/rand"
	"crypto/x509"
	"encoding/base64"
	"encoding/hex"
	"encoding/json"
	"encoding/pem"
	"fmt"
	"io"
	"log/slog"
	chacha "math/rand/v2"
	"net/netip"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"
)

// A secret that is logged by mistake, in any of these forms, does not reach the bundle.
func TestPlantedSecrets(t *testing.T) {
	source := chacha.NewChaCha8([32]byte{}) // the same secrets in every run
	for range 50 {                          // scrubbing depends on a secret's characters, so try many
		dir := t.TempDir()
		token, table := rand.Text(), make([]byte, 32)
		source.Read(table)
		_, private, err := ed25519.GenerateKey(nil)
		if err != nil {
			t.Fatal(err)
		}
		der, err := x509.MarshalPKCS8PrivateKey(private)
		if err != nil {
			t.Fatal(err)
		}
		key := string(pem.EncodeToMemory(&pem.Block{Type: "PRIVATE KEY", Bytes: der}))
		session := "v4.public." + base64.RawURLEncoding.EncodeToString(append(table, der...))
		files := map[string]string{"registry.token": token + "\n", "tokens": "alice " + token + "x\n", "session.key": key}
		for name, text := range files {
			if err := os.WriteFile(filepath.Join(dir, name), []byte(text), 0o600); err != nil {
				t.Fatal(err)
			}
		}
		forms := map[string]string{
			"a token of its own": token, "a session": session, "a key": key, "the middle of a key": strings.Split(key, "\n")[1],
			"hex": hex.EncodeToString(table), "HEX": strings.ToUpper(hex.EncodeToString(table)), "base64": base64.StdEncoding.EncodeToString(table),
			"base64 for URLs": base64.RawURLEncoding.EncodeToString(table), "bytes": fmt.Sprint(table),
			"quoted bytes": fmt.Sprintf("%q", table), "a password": "mysql:root:hunter2/@x@tcp(db:3306)/teahouse", "a URL": "https://me:hunter2@consul:8501",
			"a header": "Authorization: Bearer hunter2", "a name": "password=hunter2", "a quoted name": `secret="hunter2 \" hunter2"`, "a cookie": "Cookie: hunter2",
		}
		var log bytes.Buffer
		text, structured := slog.New(slog.NewTextHandler(&log, nil)), slog.New(slog.NewJSONHandler(&log, nil))
		for name, form := range forms {
			text.Error("careless", "what", name, "value", form)
			structured.Error("careless "+form, "what", name, "value", form)
			fmt.Fprintln(&log, form)
		}
		fmt.Fprintln(&log, "the end")
		logFile := filepath.Join(dir, "log")
		if err := os.WriteFile(logFile, log.Bytes(), 0o600); err != nil {
			t.Fatal(err)
		}
		p := Process{
			Name: "node-1", Settings: struct{ Database string }{forms["a password"]}, Status: map[string]string{"seed": "hunter2", "error": forms["hex"]}, LogFile: logFile,
			KeyFiles: []string{filepath.Join(dir, "registry.token"), filepath.Join(dir, "tokens"), filepath.Join(dir, "session.key"), filepath.Join(dir, "none")},
		}
		for _, f := range p.Files() {
			if strings.HasSuffix(f.Name, "log.txt") && !bytes.HasSuffix(f.Data, []byte("the end\n")) {
				t.Fatalf("the log's end is not there: %s", f.Data[max(0, len(f.Data)-200):])
			}
			if strings.HasSuffix(f.Name, ".json") && !json.Valid(f.Data) {
				t.Errorf("%s is no JSON any more: %s", f.Name, f.Data)
			}
			for name, secret := range map[string]string{
				"token": token, "password": "hunter2", "session": session[20:60], "key": strings.Split(key, "\n")[1][20:], "hex": forms["hex"][20:40], "HEX": forms["HEX"][20:40],
				"base64": forms["base64"][:43], "base64 for URLs": forms["base64 for URLs"][10:], "bytes": strings.Trim(forms["bytes"], "[]")[20:60],
			} {
				if i := bytes.Index(f.Data, []byte(secret)); i >= 0 {
					t.Errorf("%s shows a secret, as %s: %s", f.Name, name, f.Data[max(0, i-80):min(len(f.Data), i+80)])
				}
			}
		}
		if t.Failed() {
			return
		}
	}
}

// TestOrdinaryTextStays: a bundle without names, addresses and paths would explain nothing.
func TestOrdinaryTextStays(t *testing.T) {
	const log = `time=2026-12-22T16:40:23.183Z level=INFO msg="disk gets a new id" process=node-1 reason="new folder" old=""
time=2026-12-22T16:40:23.244Z level=INFO msg=listening node=node-1 link=127.0.0.1:45177 status=127.0.0.1:39495 data=/var/lib/teahouse/production/node-1/current
time=2026-12-22T16:40:23.378Z level=INFO msg=cluster id=2TYJDUYJ62K4WQW4AQGOSR4A4F service=teahouse-2TYJDUYJ62K4WQW4AQGOSR4A4F-node server=node-1-6dcc9b86dee69865
time=2026-12-22T16:40:23.380Z level=WARN msg="link: lost" error="read tcp 127.0.0.1:45177->127.0.0.1:39495: read: connection reset by peer"
{"Status":{"Listen":"127.0.0.1:0","TokenFile":"/etc/teahouse/status.token"},"unsettled":[1,2,3],"since_us":1766421623183000}
goroutine 12 [running]: teahouse/node/coordinator.(*Coordinator).propose(0xc000123400, {0xc000456700, 0x10, 0x20})
`
	if got := string(NewScrubber(nil).Scrub([]byte(log))); got != log {
		t.Errorf("%s", got)
	}
}

func TestSettings(t *testing.T) {
	type inner struct{ Listen string }
	cfg := struct {
		Status  inner
		Wait    time.Duration
		Trust   []netip.Prefix
		Nodes   int
		Logger  *slog.Logger
		Ready   func()
		private string
	}{inner{"127.0.0.1:0"}, time.Minute, []netip.Prefix{netip.MustParsePrefix("10.0.0.0/8")}, 3, slog.Default(), func() {}, "x"}
	for _, f := range (Process{Name: "n", Settings: cfg}).Files() {
		if f.Name != "n/settings.json" {
			continue
		}
		var got bytes.Buffer
		if err := json.Compact(&got, f.Data); err != nil {
			t.Fatal(err)
		}
		if want := `{"Nodes":3,"Status":{"Listen":"127.0.0.1:0"},"Trust":["10.0.0.0/8"],"Wait":"1m0s"}`; got.String() != want {
			t.Errorf("%s, want %s", &got, want)
		}
	}
}

func TestWriter(t *testing.T) {
	var out bytes.Buffer
	w := NewWriter(&out)
	w.Add(File{"a/b.txt", []byte("one")})
	w.Add(File{"c", nil})
	if err := w.Close(); err != nil {
		t.Fatal(err)
	}
	compressed, err := gzip.NewReader(&out)
	if err != nil {
		t.Fatal(err)
	}
	archive := tar.NewReader(compressed)
	for _, want := range []File{{"teahouse/a/b.txt", []byte("one")}, {"teahouse/c", nil}} {
		h, err := archive.Next()
		if err != nil {
			t.Fatal(err)
		}
		if data, err := io.ReadAll(archive); err != nil || h.Name != want.Name || !bytes.Equal(data, want.Data) {
			t.Errorf("%s: %s, %v", h.Name, data, err)
		}
	}
}

// The scrubber mistakes almost none of 100,000 random keys for a name.
func TestKeysLookRandom(t *testing.T) {
	missed, key, source := 0, make([]byte, 32), chacha.NewChaCha8([32]byte{1})
	const keys = 100_000
	for i := range keys {
		source.Read(key)
		text := base64.RawURLEncoding.EncodeToString(key)
		if i%2 == 0 {
			text = hex.EncodeToString(key)
		}
		if !isRandom([]byte(text)) {
			missed++
		}
	}
	t.Logf("%d of %d keys look like names", missed, keys)
	if missed > 5 {
		t.Error("too many")
	}
}
