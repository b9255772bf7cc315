package peer

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"
)

func issue(t *testing.T, a *Authority, name string) Bundle {
	t.Helper()
	b, err := a.Issue(RoleNode, name, Life)
	if err != nil {
		t.Fatal(err)
	}
	return b
}

func TestAuthorityFiles(t *testing.T) {
	dir := filepath.Join(t.TempDir(), "new")
	if _, err := LoadAuthority(dir); !errors.Is(err, fs.ErrNotExist) {
		t.Errorf("none there: %v", err)
	}
	if err := authority(t, "ours").Create(dir); err != nil {
		t.Fatal(err)
	}
	a, err := LoadAuthority(dir)
	if err != nil || a.Cluster() != "ours" {
		t.Fatal(a, err)
	}
	if err := authority(t, "other").Create(dir); !errors.Is(err, fs.ErrExist) {
		t.Errorf("a second one: %v", err)
	}
	file := filepath.Join(dir, AuthorityFile)
	if err := os.Chmod(file, 0o640); err != nil {
		t.Fatal(err)
	}
	if _, err := LoadAuthority(dir); err == nil || !strings.Contains(err.Error(), "chmod 600") {
		t.Errorf("others may read the key: %v", err)
	}
}

// TestRenewed replaces the files of loaded credentials, first with unusable ones and then with valid ones.
func TestRenewed(t *testing.T) {
	old, dir := authority(t, "ours"), t.TempDir()
	if err := issue(t, old, "n1").Write(dir); err != nil {
		t.Fatal(err)
	}
	c, err := Load(dir, nil)
	if err != nil {
		t.Fatal(err)
	}
	look := func() string { // rechecks the files without waiting for lookEvery
		c.mu.Lock()
		c.looked = time.Time{}
		c.mu.Unlock()
		return c.current().cert.Leaf.SerialNumber.String()
	}
	first := look()
	if err := issue(t, old, "n2").Write(dir); err != nil {
		t.Fatal(err)
	}
	if look() != first || c.Self().Name != "n1" {
		t.Error("another process's certificate is taken")
	}
	if err := os.WriteFile(filepath.Join(dir, KeyFile), []byte("half a ke"), 0o600); err != nil {
		t.Fatal(err)
	}
	if look() != first {
		t.Error("a broken key is taken")
	}
	// Trust a new CA alongside the old one, as during a CA rotation.
	next := authority(t, "ours")
	b := issue(t, next, "n1")
	b.roots = append(b.roots, encode(certBlock, old.cert.Raw)...)
	if err := b.Write(dir); err != nil {
		t.Fatal(err)
	}
	if look() == first {
		t.Error("a new certificate is not taken")
	}
	peer, err := issue(t, old, "n2").Credentials()
	if err != nil {
		t.Fatal(err)
	}
	s, err := peer.Sign("test", []byte("x"))
	if err != nil {
		t.Fatal(err)
	}
	if id, err := c.Check("test", []byte("x"), s); err != nil || id.Name != "n2" {
		t.Errorf("the old authority is not believed any more: %v %v", id, err)
	}
}

func TestSignatures(t *testing.T) {
	a := authority(t, "ours")
	writer, err := issue(t, a, "n1").Credentials()
	if err != nil {
		t.Fatal(err)
	}
	reader, err := issue(t, a, "n2").Credentials()
	if err != nil {
		t.Fatal(err)
	}
	good, err := writer.Sign("entry", []byte("text"))
	if err != nil {
		t.Fatal(err)
	}
	if id, err := reader.Check("entry", []byte("text"), good); err != nil || id != writer.Self() {
		t.Fatal(id, err)
	}
	foreign, err := issue(t, authority(t, "ours"), "n1").Credentials()
	if err != nil {
		t.Fatal(err)
	}
	forged, err := foreign.Sign("entry", []byte("text"))
	if err != nil {
		t.Fatal(err)
	}
	for name, test := range map[string]struct {
		purpose, text string
		s             Signature
	}{
		"another text":        {"entry", "texts", good},
		"another purpose":     {"token", "text", good},
		"a forged authority":  {"entry", "text", forged},
		"another certificate": {"entry", "text", Signature{forged.Cert, good.Sum}},
		"somebody else's":     {"entry", "text", Signature{good.Cert, forged.Sum}},
		"nothing":             {"entry", "text", Signature{}},
	} {
		if id, err := reader.Check(test.purpose, []byte(test.text), test.s); !errors.Is(err, ErrStranger) {
			t.Errorf("%s: %v %v", name, id, err)
		}
	}
}

// Printing Credentials must not reveal the private key.
func TestKeysAreNotPrinted(t *testing.T) {
	c, err := issue(t, authority(t, "ours"), "n1").Credentials()
	if err != nil {
		t.Fatal(err)
	}
	for _, verb := range []string{"%v", "%+v", "%#v", "%s", "%x"} {
		if got := fmt.Sprintf(verb, c); got != "peer.Credentials(teahouse://ours/node/n1)" {
			t.Errorf("%s prints %q", verb, got)
		}
	}
}

func TestNames(t *testing.T) {
	for _, bad := range []Identity{
		{}, {"", RoleNode, "n"}, {"c", "", "n"}, {"c", RoleNode, ""}, {"c", "king", "n"}, {"c", RoleNode, ".."}, {"c", RoleNode, "a/b"},
		{"c d", RoleNode, "n"}, {"c", RoleNode, strings.Repeat("n", MaxName+1)}, {"c?", RoleNode, "n"}, {"c", RoleNode, "n#"}, {"c", RoleNode, "ñ"},
	} {
		if bad.Validate() == nil {
			t.Errorf("%+v is valid", bad)
		}
		if _, err := (&Authority{cluster: bad.Cluster}).Issue(bad.Role, bad.Name, Life); err == nil {
			t.Errorf("%+v gets a certificate", bad)
		}
	}
}
