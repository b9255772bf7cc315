package gormstore

import (
	"crypto/x509"
	"fmt"
	"net"
	"os"
	"path/filepath"
	"strings"
	"testing"

	mysqldriver "github.com/go-sql-driver/mysql"
)

func TestParseMySQL(t *testing.T) {
	for dsn, want := range map[string]string{
		"//u:pw@h:3307/db":                      "u|pw|tcp|h:3307|db|",
		"//u:pw@h/db":                           "u|pw|tcp|h:3306|db|",
		"//u@[::1]/db":                          "u||tcp|[::1]:3306|db|",
		"//u%40x:p%40%25@h/d%20b":               "u@x|p@%|tcp|h:3306|d b|",
		"//u:a@b/c?d#e:f+@h/db":                 "u|a@b/c?d#e:f+|tcp|h:3306|db|",
		"//u:pw@tcp(h:1)/db":                    "u|pw|tcp|h:1|db|",
		"//u:pw@h/db?ssl-ca=/etc/ca.pem":        "u|pw|tcp|h:3306|db|/etc/ca.pem",
		"u:p%40@tcp(h:1)/db?ssl-ca=/etc/ca.pem": "u|p%40|tcp|h:1|db|/etc/ca.pem",
		"u@unix(/run/sock)/db?ssl-ca=%2Fca.pem": "u||unix|/run/sock|db|/ca.pem",
		"//u:secret%@h/db":                      "",
		"//u:secret/db":                         "",
		"//u:secret@h":                          "",
		"//u:secret@h:port/db":                  "",
		"//u:secret@/db":                        "",
		"//u@h/db?password=secret":              "",
		"u:secret@tcp(h:1)/":                    "",
	} {
		c, err := parseMySQL(dsn)
		if err != nil {
			if want != "" || strings.Contains(err.Error(), "secret") {
				t.Errorf("%s: %v", dsn, err)
			}
			continue
		}
		if got := strings.Join([]string{c.User, c.Passwd, c.Net, c.Addr, c.DBName, c.Params["ssl-ca"]}, "|"); got != want {
			t.Errorf("%s: %s, want %s", dsn, got, want)
		}
		if ShowsPassword("mysql:"+dsn) != (c.Passwd != "") {
			t.Errorf("%s: ShowsPassword is wrong", dsn)
		}
	}
}

// Any escaped password comes back unchanged, and no input panics.
func FuzzParseMySQL(f *testing.F) {
	f.Add("a@b/c?d#e:(f)%")
	f.Add("//u:p@tcp(h)/db?ssl-ca=/x")
	f.Fuzz(func(t *testing.T, text string) {
		parseMySQL(text)
		if c, err := parseMySQL("//u:" + strings.ReplaceAll(text, "%", "%25") + "@h/db"); err != nil || c.Passwd != text || c.Addr != "h:3306" {
			t.Errorf("%+v, %v", c, err)
		}
	})
}

func TestDatabaseIsNoDSNFile(t *testing.T) {
	for _, size := range []int{maxDSN, 2 * maxDSN} {
		file := filepath.Join(t.TempDir(), "teahouse.db")
		if err := os.WriteFile(file, append([]byte("SQLite format 3"), make([]byte, size-15)...), 0o600); err != nil {
			t.Fatal(err)
		}
		if _, err := readDSN(file); err == nil || !strings.Contains(err.Error(), "sqlite:"+file) {
			t.Errorf("%d bytes: %v", size, err)
		}
		if err := os.WriteFile(file, make([]byte, size), 0o600); err != nil {
			t.Fatal(err)
		}
		if _, err := readDSN(file); err == nil || strings.Contains(err.Error(), "SQLite") {
			t.Errorf("%d zeros: %v", size, err)
		}
	}
}

func TestTransient(t *testing.T) {
	said := func(number uint16) error { return fmt.Errorf("call: %w", &mysqldriver.MySQLError{Number: number}) }
	for _, err := range []error{said(1040), said(1053), said(1203), said(1290), errReadOnly, mysqldriver.ErrInvalidConn, &net.DNSError{IsNotFound: true}} {
		if !transient(err) {
			t.Errorf("%v is permanent", err)
		}
	}
	for _, err := range []error{said(1045), said(1049), said(1142), said(1366), said(3159), x509.UnknownAuthorityError{}, &net.OpError{Err: net.UnknownNetworkError("tpc")}} {
		if transient(err) {
			t.Errorf("%v is transient", err)
		}
	}
}

func TestAccountNames(t *testing.T) {
	fits, long := strings.Repeat("茶", 22), strings.Repeat("x", 63)
	if got := accountName(fits, Migration); got != fits+"_migration" {
		t.Errorf("a name that fits became %s", got)
	}
	if a, b := accountName(long+"a", Migration), accountName(long+"b", Migration); a == b || len(a) != maxUser {
		t.Errorf("%s and %s", a, b)
	}
}
