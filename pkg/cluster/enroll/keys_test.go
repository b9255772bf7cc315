package enroll

import (
	"bytes"
	"crypto/ed25519"
	"fmt"
	"log/slog"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"teahouse/pkg/cluster/peer"
)

func must(t testing.TB, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func newKeys(t testing.TB) Keys {
	keys := Keys(filepath.Join(t.TempDir(), "keys"))
	must(t, keys.Create(""))
	must(t, keys.AddIssuer())
	return keys
}

func TestNewIssuerKeepsTheOtherKeys(t *testing.T) {
	keys := newKeys(t)
	read := func(files ...string) (all []byte) {
		for _, file := range files {
			text, err := os.ReadFile(file)
			must(t, err)
			all = append(all, text...)
		}
		return all
	}
	kept := []string{keys.SessionSecret(), keys.SessionPublic(), filepath.Join(keys.Operator(), peer.KeyFile)}
	before, token := read(kept...), read(keys.Token(peer.RoleNode))
	must(t, keys.AddIssuer())
	if !bytes.Equal(before, read(kept...)) || bytes.Equal(token, read(keys.Token(peer.RoleNode))) {
		t.Error("a key has changed, or a token has not")
	}
	if operator, err := peer.Load(keys.Operator(), nil); err != nil || operator.Self().Role != peer.RoleAdmin {
		t.Errorf("operator: %v, %v", operator, err)
	}

	must(t, os.Remove(keys.path(peer.AuthorityFile)))
	must(t, os.Remove(keys.path(peer.IssuerFile)))
	if err := keys.Create(""); err == nil || keys.HasAuthority() || keys.AddIssuer() == nil {
		t.Errorf("the keys of a cluster got another root: %v", err)
	}
}

func TestTokenIsNotPrinted(t *testing.T) {
	tokens, err := newKeys(t).Tokens()
	must(t, err)
	var out strings.Builder
	fmt.Fprintf(&out, "%v %+v %#v %s", tokens, tokens[0], tokens[0], &tokens[0])
	slog.New(slog.NewJSONHandler(&out, nil)).Info("", "token", tokens[0])
	if len(tokens) != 2 || strings.Contains(out.String(), tokens[0].secret) {
		t.Errorf("printed %s", &out)
	}
}

func TestRegistryMustBeTheClusters(t *testing.T) {
	for _, c := range []struct {
		cluster, own string
		fits         bool
	}{{"", "", true}, {"consul:8500", "", true}, {"consul:8500", "127.0.0.1:8500", true}, {"", "127.0.0.1:8500", false}} {
		if err := (Grant{Registry: c.cluster}).CheckRegistry(c.own); (err == nil) != c.fits {
			t.Errorf("%+v: %v", c, err)
		}
	}
}

func FuzzParseToken(f *testing.F) {
	tokens, err := newKeys(f).Tokens()
	must(f, err)
	f.Add(tokens[0].Text())
	f.Add(tokens[1].Text() + "\n" + tokens[0].Text())
	f.Fuzz(func(t *testing.T, text string) {
		if token, err := ParseToken(text); err == nil && (token.Text() != text || token.Role == peer.RoleAdmin) {
			t.Errorf("%q is read as %q", text, token.Text())
		}
	})
}

func TestGatewaySettings(t *testing.T) {
	keys := newKeys(t)
	if s, err := keys.GatewaySettings(); s != (Settings{}) || err != nil {
		t.Errorf("before a join: %+v, %v", s, err)
	}
	must(t, keys.write(file{keys.path(settingsFile), []byte(`{"Registry":"consul:8500"}`)}))
	if s, err := keys.GatewaySettings(); s != (Settings{Registry: "consul:8500"}) || err != nil {
		t.Errorf("without a registry's token: %+v, %v", s, err)
	}
	must(t, keys.write(file{keys.path(settingsFile), []byte(`{`)}))
	if _, err := keys.GatewaySettings(); err == nil || !strings.Contains(err.Error(), settingsFile) {
		t.Errorf("a damaged file: %v", err)
	}
}

func TestKeysOfANodeThatHasJoined(t *testing.T) {
	keys := newKeys(t)
	must(t, os.Remove(keys.Token(peer.RoleNode)))
	if tokens, err := keys.Tokens(); len(tokens) != 1 || err != nil {
		t.Errorf("with one token: %v, %v", tokens, err)
	}
	t.Chdir(string(keys))
	if !keys.HasIssuer() || Keys("").HasIssuer() || keys.HasCertificate() {
		t.Error("it mistakes what the directory has")
	}
	p := Process{Role: peer.RoleNode, Data: filepath.Join(t.TempDir(), "data")}
	first, err := p.SettleName()
	must(t, err)
	p.Name = first
	if again, err := p.SettleName(); again != first || err != nil || !keySuffix.MatchString(first) {
		t.Errorf("the name %s has become %s: %v", first, again, err)
	}
}

func TestOnlyItsKeyGetsADerivedName(t *testing.T) {
	own, _, _ := ed25519.GenerateKey(nil)
	other, _, _ := ed25519.GenerateKey(nil)
	name, err := Process{Role: peer.RoleGateway}.newName(own)
	if err != nil || IsAnothersName(name, own) || !IsAnothersName(name, other) || IsAnothersName("gateway-production", other) {
		t.Errorf("%s, %v", name, err)
	}
}

func TestFilesThatAdmitProcesses(t *testing.T) {
	keys := newKeys(t)
	for file, want := range map[string]bool{keys.path(peer.IssuerFile): true, keys.Token(peer.RoleGateway): true, keys.SessionPublic(): false} {
		if text, err := os.ReadFile(file); err != nil || AdmitsProcesses(text) != want {
			t.Errorf("%s: %v", file, err)
		}
	}
}
