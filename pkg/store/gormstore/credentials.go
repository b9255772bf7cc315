package gormstore

import (
	"context"
	"crypto/sha256"
	"database/sql/driver"
	"errors"
	"strings"
	"time"

	"teahouse/pkg/base/keyfile"
)

// credentials are a MySQL DSN with the content of its TLS files. They are immutable.
type credentials struct {
	driver.Connector
	dsn         string    // without "mysql:"
	target      [3]string // network, address and database
	files       []string
	fingerprint [sha256.Size]byte // hash of the TLS files' content
}

func loadCredentials(dsn string, dialTimeout time.Duration) (*credentials, error) {
	c, err := parseMySQL(dsn)
	if err != nil {
		return nil, err
	}
	files := []string{c.Params["ssl-ca"], c.Params["ssl-cert"], c.Params["ssl-key"]}
	loaded := &credentials{dsn: dsn, target: [3]string{c.Net, c.Addr, c.DBName}, files: files, fingerprint: keyfile.Fingerprint(files...)}
	loaded.Connector, err = mysqlConnector(c, dialTimeout)
	return loaded, err
}

func (c *credentials) Connect(ctx context.Context) (driver.Conn, error) {
	conn, err := c.Connector.Connect(ctx)
	return conn, explainTLS(c.target[1], err)
}

// followCredentials reloads the DSN file, if there is one, and the TLS files until ctx ends.
func (s *Store) followCredentials(ctx context.Context, dsnFile string) {
	failing := false
	defer every(checkEvery, func() {
		err := s.reloadCredentials(ctx, dsnFile)
		if err != nil && !failing && ctx.Err() == nil {
			s.cfg.Logger.Error("cannot use the changed credentials; keeping the current ones", "what", "database", "error", err)
		}
		failing = err != nil
	})()
	<-ctx.Done()
}

// reloadCredentials switches to changed credentials once the server accepts them, so the files may change before or after the account.
// It then retires all connections, because their account may be about to lose its privileges.
func (s *Store) reloadCredentials(ctx context.Context, dsnFile string) error {
	p := s.dialect.primary
	current := p.credentials.Load()
	dsn := current.dsn
	if dsnFile != "" {
		text, err := readDSN(dsnFile)
		if err != nil {
			return err
		}
		var isMySQL bool
		if dsn, isMySQL = strings.CutPrefix(text, "mysql:"); !isMySQL {
			return errDSN
		}
	}
	if dsn == current.dsn && keyfile.Fingerprint(current.files...) == current.fingerprint {
		return nil
	}
	next, err := loadCredentials(dsn, s.cfg.Pool.Timeout)
	if err != nil {
		return err
	}
	if next.target != current.target { // the node checks only at startup that a database belongs to its cluster
		return errors.New("the DSN names another server or database, which needs a restart")
	}
	ctx, cancel := context.WithTimeout(ctx, s.cfg.Pool.Timeout)
	defer cancel()
	conn, err := next.Connect(ctx)
	if err != nil {
		return err
	}
	conn.Close()
	p.credentials.Store(next)
	p.retire(p.generation.Load(), false)
	s.cfg.Logger.Info("credentials reloaded", "what", "database")
	return nil
}

// CertificateFiles returns the files that the DSN names as ssl-ca and ssl-cert; "" = none.
func (s *Store) CertificateFiles() (ca, own string) {
	if s.dialect.primary == nil {
		return "", ""
	}
	files := s.dialect.primary.credentials.Load().files
	return files[0], files[1]
}
