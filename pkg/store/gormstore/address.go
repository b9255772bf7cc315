package gormstore

import "strings"

// ServerAddress returns the HOST:PORT of the server in a Config.DSN, or "" if the database is not reached over TCP.
func ServerAddress(dsn string) (string, error) {
	dsn, err := ResolveDSN(dsn)
	rest, isMySQL := strings.CutPrefix(dsn, "mysql:")
	if err != nil || !isMySQL {
		return "", err
	}
	c, err := parseMySQL(rest)
	if err != nil || c.Net == "unix" {
		return "", err
	}
	return c.Addr, nil
}
