package gormstore_test

import (
	"fmt"
	"log/slog"
	"os"
	"strings"
	"testing"

	"teahouse/pkg/process/daemon"
	"teahouse/pkg/store/gormstore"
)

// testRotation rotates the account, changing the DSN file before the server, and then rotates the CA file.
func testRotation(t *testing.T, server *daemon.MySQL) {
	dir := t.TempDir()
	write := func(name, text string) {
		must(t, os.WriteFile(dir+"/next", []byte(text), 0o600))
		must(t, os.Rename(dir+"/next", dir+"/"+name))
	}
	use := func(user, database string) {
		write("dsn", fmt.Sprintf("mysql://%s:%s@%s/%s?ssl-ca=%s/ca", user, server.Password, server.Addr, database, dir))
	}
	create := func(user string) {
		must(t, server.Exec(t.Context(), fmt.Sprintf("CREATE USER %s IDENTIFIED BY '%s'", user, server.Password), "GRANT SELECT ON *.* TO "+user))
	}
	ca, err := os.ReadFile(server.CAFile)
	must(t, err)
	write("ca", string(ca))
	create("blue")
	use("blue", longName)
	log, err := os.Create(dir + "/log")
	must(t, err)
	defer log.Close()
	s, err := gormstore.Open(t.Context(), gormstore.Config{DSN: "file:" + dir + "/dsn", Logger: slog.New(slog.NewTextHandler(log, nil))})
	must(t, err)
	defer s.Close()
	if ca, own := s.CertificateFiles(); ca != dir+"/ca" || own != "" {
		t.Errorf("the certificate files are %q and %q", ca, own)
	}
	root := look(t, server.DSN(""))
	then := func(logged string, times int, user string) {
		t.Helper()
		eventually(t, logged+", as "+user, func() bool {
			_, err := s.Results.Hands(t.Context(), 1, 0, 1)
			text, _ := os.ReadFile(log.Name())
			if err != nil || strings.Contains(string(text), server.Password) {
				t.Fatalf("a call failed or the password was logged: %v", err)
			}
			users := root.strings(t, "SELECT DISTINCT user FROM information_schema.processlist WHERE user IN ('blue', 'green')")
			return strings.Count(string(text), logged) == times && len(users) == 1 && users[0][0] == user
		})
	}
	use("green", longName)
	then("cannot use the changed credentials", 1, "blue")
	create("green")
	then("credentials reloaded", 1, "green")
	write("ca", string(ca)+string(ca))
	then("credentials reloaded", 2, "green")
	use("blue", "mysql")
	then("needs a restart", 1, "green")
}
