package gormstore

import (
	"errors"
	"fmt"
	"net"
	"net/url"
	"os"
	"regexp"
	"strings"
	"syscall"

	mysqldriver "github.com/go-sql-driver/mysql"

	"teahouse/pkg/base/keyfile"
)

// maxDSN bounds a file with a DSN, in bytes.
const maxDSN = 4096

func readDSN(file string) (string, error) {
	dsn, err := keyfile.ReadSecret(file, maxDSN)
	if err != nil && isSQLite(file) {
		return "", fmt.Errorf("file: names a text file that holds a DSN, but this is a SQLite database; write sqlite:%s", file)
	}
	return dsn, err
}

// isSQLite reports whether a file begins as a SQLite database does.
func isSQLite(file string) bool {
	const header = "SQLite format 3\x00"
	f, err := os.OpenFile(file, os.O_RDONLY|syscall.O_NONBLOCK, 0) // a named pipe must not block
	if err != nil {
		return false
	}
	defer f.Close()
	start := make([]byte, len(header))
	_, err = f.ReadAt(start, 0)
	return err == nil && string(start) == header
}

// errDSN quotes nothing of the DSN, since any part of a malformed one may be its password.
var errDSN = errors.New("invalid MySQL DSN: write mysql://USER:PASSWORD@HOST:PORT/DATABASE (with %25 for a % in the password) or mysql:USER:PASSWORD@tcp(HOST:PORT)/DATABASE")

var (
	driverAddress = regexp.MustCompile(`^(tcp[46]?|unix)\(`)
	parameterName = regexp.MustCompile(`^[\w.@]+$|^ssl-(mode|ca|cert|key)$`)
)

// parseMySQL reads what follows "mysql:" in a DSN: the rest of a URL, or the driver's own form. The ssl-* parameters stay in Params.
func parseMySQL(dsn string) (*mysqldriver.Config, error) {
	dsn, isURL := strings.CutPrefix(dsn, "//")
	parse := parseDriverForm
	if isURL {
		parse = parseURL
	}
	c, err := parse(dsn)
	if err != nil {
		return nil, errDSN
	}
	if c.DBName == "" {
		return nil, errors.New("the MySQL DSN names no database: add /DATABASE after the address")
	}
	// The driver sends parameters that it does not know to the server, in a SET statement whose errors quote it.
	for name := range c.Params {
		if !parameterName.MatchString(name) || strings.EqualFold(name, "password") || strings.EqualFold(name, "user") {
			return nil, errors.New("the MySQL DSN has an unsupported parameter: use ssl-mode, ssl-ca, ssl-cert, ssl-key, a driver option or a server variable, and put USER:PASSWORD@ before the address")
		}
	}
	return c, nil
}

// parseDriverForm also accepts unescaped paths in parameters, which the driver would take for the start of the database's name.
func parseDriverForm(dsn string) (*mysqldriver.Config, error) {
	c, err := mysqldriver.ParseDSN(dsn)
	if at := strings.LastIndex(dsn, ")/"); err != nil && at >= 0 {
		if name, query, has := strings.Cut(dsn[at:], "?"); has {
			return mysqldriver.ParseDSN(dsn[:at] + name + "?" + strings.ReplaceAll(query, "/", "%2F"))
		}
	}
	return c, err
}

// parseURL splits at the last @, so that a password needs no escapes except for %.
func parseURL(rest string) (c *mysqldriver.Config, err error) {
	var account string
	if at := strings.LastIndex(rest, "@"); at >= 0 {
		account, rest = rest[:at], rest[at+1:]
	}
	if !driverAddress.MatchString(rest) {
		host, path, _ := strings.Cut(rest, "/")
		u, err := url.Parse("//" + host)
		if err != nil || u.Hostname() == "" || u.Host != host {
			return nil, errDSN
		}
		if u.Port() == "" {
			host = net.JoinHostPort(u.Hostname(), "3306")
		}
		rest = fmt.Sprintf("tcp(%s)/%s", host, path)
	}
	if c, err = parseDriverForm(rest); err != nil {
		return nil, err
	}
	user, password, _ := strings.Cut(account, ":")
	if c.User, err = url.PathUnescape(user); err != nil {
		return nil, err
	}
	c.Passwd, err = url.PathUnescape(password)
	return c, err
}

// ShowsPassword reports whether a Config.DSN has a password in it.
func ShowsPassword(dsn string) bool {
	address, is := strings.CutPrefix(dsn, "mysql:")
	cfg, err := parseMySQL(address)
	return is && err == nil && cfg.Passwd != ""
}
