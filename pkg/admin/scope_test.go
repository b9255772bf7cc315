package admin

import (
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

func TestModeratorsSeeNoAddresses(t *testing.T) {
	const mod, full = "AAAABBBBCCCCDDDD0", "AAAABBBBCCCCDDDD2"
	_, s, _ := serve(t, mod+" scope=moderation\n"+full+"\n")
	for token, want := range map[string]string{mod: "", full: "192.0.2.1:5"} {
		w, err := Client{Addr: s.Listener().Addr().String(), Token: token}.Why(t.Context(), 7)
		if err != nil || w.Connections.Recent[0].Client != want {
			t.Errorf("got %+v, %v; want the address %q", w.Connections, err, want)
		}
	}
}

func TestScopedTokens(t *testing.T) {
	const shop, inventory = "AAAABBBBCCCCDDDD3", "players/sub:https:%2F%2Fid%23ann/inventories/duel"
	const mod, scoped, full = "AAAABBBBCCCCDDDD0", "AAAABBBBCCCCDDDD1", "AAAABBBBCCCCDDDD2"
	file := filepath.Join(t.TempDir(), "tokens")
	write := func(text string) {
		if err := os.WriteFile(file, []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	write(shop + " scope=inventories\n" + mod + " scope=moderation\nshop " + scoped + " scope=tables # the backend\n" + full + " # scope=tables\n")
	if first, err := FirstToken(file); first != full || err != nil {
		t.Errorf("the first token is %q, %v", first, err)
	}
	s := &Server{cfg: Config{TokenFile: file}}
	for _, c := range []struct {
		token, verb, path string
		want              int
	}{
		{scoped, "POST", "tables", 0}, {full, "POST", "tables", 0}, {full, "POST", "ban", 0},
		{scoped, "GET", "tables", http.StatusForbidden}, {scoped, "POST", "ban", http.StatusForbidden},
		{scoped, "POST", "tables/../ban", http.StatusForbidden}, {scoped, "GET", "objects/x", http.StatusForbidden},
		{scoped, "GET", "tables/7", 0}, {scoped, "POST", "tables/7/cancel", 0}, {scoped, "POST", "rpc/end-table", 403}, {scoped, "GET", "tables/7/../../bundle", 403},
		{scoped, "POST", "tables/7/players", 0}, {scoped, "POST", "tables/7/players/sub:https:%2F%2Fid%23ann/remove", 0},
		{scoped, "POST", "tables/7/players/../../../x/remove", 403}, {mod, "POST", "tables/7/players", 403},
		{scoped, "GET", "tables/7/hands/1", 0}, {scoped, "POST", "rpc/evidence", 403}, {shop, "GET", "tables/7/hands/1", 403},
		{mod, "GET", "tables/7", 403}, {mod, "POST", "ban", 0}, {mod, "POST", "rpc/evidence", 0}, {mod, "GET", "why/7", 0}, {mod, "GET", "dashboard/stream", 0},
		{mod, "POST", "reset", 403}, {mod, "POST", "drain", 403}, {mod, "POST", "tables", 403}, {mod, "POST", "maintenance", 403},
		{mod, "POST", "demo/kill", 403}, {mod, "PUT", "queues", 403}, {mod, "GET", "bundle", 403}, {mod, "GET", "objects/x", 403},
		{mod, "GET", "clips/7-A", 0}, {mod, "DELETE", "clips/7-A", 403}, {mod, "GET", "clips/../other/x", 403}, {scoped, "GET", "clips/7-A", 403},
		{shop, "GET", inventory, 0}, {shop, "PUT", inventory, 0}, {shop, "POST", "tables", 403}, {shop, "POST", "rpc/player", 403},
		{shop, "GET", inventory + "/../../../bundle", 403}, {scoped, "GET", inventory, 403}, {mod, "PUT", inventory, 403},
		{mod, "GET", "why/../bundle", 403}, {mod, "GET", "dashboard/settings", 403}, {mod, "POST", "ban/../drain", 403},
	} {
		r := httptest.NewRequest(c.verb, "http://localhost"+prefix+c.path, nil)
		r.Header.Set("Authorization", "Bearer "+c.token)
		if _, p := s.admit(r); p.Status != c.want {
			t.Errorf("%+v: status %d", c, p.Status)
		}
	}
	for _, bad := range []string{
		scoped + " scope=everything-else", scoped + " Scope=tables", "scope=tables " + scoped, scoped + " scope=tables\n" + scoped,
	} {
		write(bad)
		if _, err := tokens(file); err == nil {
			t.Errorf("%q is accepted", bad)
		}
	}
}

// A line that names a scope never yields a token with full rights.
func FuzzScope(f *testing.F) {
	f.Add("backend AAAABBBBCCCCDDDD scope=tables # remark")
	f.Add("AAAABBBBCCCCDDDD Scope=Tables")
	f.Add("AAAABBBBCCCCDDDD # scope=tables")
	f.Fuzz(func(t *testing.T, line string) {
		named := false
		for word := range strings.FieldsSeq(line) {
			if word[0] == '#' {
				break
			}
			named = named || strings.HasPrefix(strings.ToLower(word), "scope=")
		}
		rest, scope, err := cutScope(line)
		scoped := scope != ""
		if err == nil && (scoped != named || !scoped && rest != line) {
			t.Errorf("%q gives %q, scoped %t", line, rest, scoped)
		}
	})
}
