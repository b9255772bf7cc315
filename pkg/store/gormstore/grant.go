package gormstore

import (
	"context"
	"crypto/rand"
	"crypto/sha256"
	"database/sql"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"teahouse/pkg/base/durable"
	"teahouse/pkg/base/keyfile"
)

// The roles of a database's MySQL accounts, which are named DATABASE_ROLE. teahouse_migration changes the schema, nodes use
// teahouse_service, and teahouse_reports reads non-sensitive data.
const (
	Migration = "migration"
	Service   = "service"
	Reports   = "reports"
)

// migrationRights apply to the whole database, because migrations create tables and grant privileges on them.
const migrationRights = "SELECT, INSERT, UPDATE, DELETE, CREATE, ALTER, DROP, INDEX"

// CreateAccounts migrates the schema and creates the database's least-privilege accounts for clients at host (MySQL syntax:
// "%" = anywhere). It writes their DSNs to ROLE.dsn in folder, with mode 0600, for use in Config.DSN as "file:…". The store
// must be connected as an administrator. Accounts can be repeated; an account whose file is missing gets a new password.
func (s *SchemaStore) CreateAccounts(ctx context.Context, host, folder string) error {
	if !s.dialect.shared {
		return errors.New("gormstore: SQLite has no accounts; the file's permissions control access")
	}
	if err := errors.Join(s.Migrate(ctx), keyfile.Folder(folder)); err != nil {
		return err
	}
	var database string
	if err := s.sql.QueryRowContext(ctx, "SELECT DATABASE()").Scan(&database); err != nil {
		return fmt.Errorf("gormstore: accounts: %w", err)
	}
	for _, role := range []string{Migration, Service, Reports} {
		if err := s.account(ctx, database, role, host, filepath.Join(folder, role+".dsn")); err != nil {
			return fmt.Errorf("gormstore: account for %s: %w", role, err)
		}
	}
	return nil
}

// maxUser is the longest user name that MySQL accepts, in characters.
const maxUser = 32

// accountName is DATABASE_ROLE. If that is too long, a hash stands for the end of the database's name.
func accountName(database, role string) string {
	name := []rune(database)
	if room := maxUser - len("_"+role); len(name) > room {
		hash := fmt.Sprintf("_%.4x", sha256.Sum256([]byte(database)))
		database = string(name[:room-len(hash)]) + hash
	}
	return database + "_" + role
}

// newPassword passes validate_password up to its STRONG policy, and MariaDB's simple_password_check, with several characters of each class to spare.
func newPassword() string {
	return rand.Text() + "-" + strings.ToLower(rand.Text()) + "_A1a.B2b-C3c_D4d"
}

// account creates or updates one account. The DSN file is written first and takes precedence, so a password is never lost.
func (s *SchemaStore) account(ctx context.Context, database, role, host, file string) error {
	c, err := parseMySQL(strings.TrimPrefix(s.cfg.DSN, "mysql:"))
	if err != nil {
		return err
	}
	c.User, c.Passwd = accountName(database, role), newPassword()
	if dsn, err := readDSN(file); err == nil {
		// MariaDB allows longer names, so an existing account may have the unshortened one.
		if c, err = parseMySQL(strings.TrimPrefix(dsn, "mysql:")); err != nil || c.User != accountName(database, role) && c.User != database+"_"+role {
			return fmt.Errorf("%s is invalid or belongs to another account; delete it to give the account a new password", file)
		}
	} else if !errors.Is(err, fs.ErrNotExist) {
		return fmt.Errorf("user %d cannot use the account's file: %w", os.Geteuid(), err)
	} else {
		if _, full := s.sql.ExecContext(ctx, "SHOW GRANTS FOR "+user(database+"_"+role, host)); full == nil {
			c.User = database + "_" + role
		}
		if err := durable.Create(file, []byte("mysql:"+c.FormatDSN()+"\n"), 0o600); err != nil {
			return err
		}
	}
	// A password policy refuses an account without a password, even for a moment.
	identified := user(c.User, host) + " IDENTIFIED BY " + text(c.Passwd)
	_, err = s.sql.ExecContext(ctx, "CREATE USER "+identified)
	if serverSaid(err, mysqlUserExists) {
		_, err = s.sql.ExecContext(ctx, "ALTER USER "+identified)
	}
	if serverSaid(err, mysqlWeakPassword) {
		return fmt.Errorf("%w; put a password that meets the policy into %s and run the command again", err, file)
	}
	// A password history rejects setting the current password again, which happens if the file is up to date.
	if serverSaid(err, mysqlPasswordReused) {
		err = nil
	}
	if err != nil {
		return err
	}
	for _, statement := range grants(database, role, user(c.User, host)) {
		if _, err := s.sql.ExecContext(ctx, statement); err != nil {
			return err
		}
	}
	return nil
}

// The server's error numbers about accounts.
const (
	mysqlUserExists     = 1396
	mysqlWeakPassword   = 1819
	mysqlPasswordReused = 3638
)

// Grants returns the statements with which an administrator can create the accounts manually, after migrating the schema.
// Each '…' must be replaced with a password.
func Grants(database, host string) []string {
	var all []string
	for _, role := range []string{Migration, Service, Reports} {
		to := user(accountName(database, role), host)
		all = append(all, fmt.Sprintf("CREATE USER %s IDENTIFIED BY '…'", to))
		all = append(all, grants(database, role, to)...)
	}
	return all
}

func grants(database, role, to string) []string {
	if role == Migration {
		return []string{fmt.Sprintf("GRANT %s ON %s.* TO %s WITH GRANT OPTION", migrationRights, quoted(database), to)}
	}
	var all []string
	for _, t := range tables() {
		rights := "SELECT"
		switch {
		case role == Service && t.service != "":
			rights += ", " + t.service
		case role == Reports && t.reports == "":
			continue
		case role == Reports && t.reports != "*":
			rights += " (" + t.reports + ")"
		}
		all = append(all, fmt.Sprintf("GRANT %s ON %s.%s TO %s", rights, quoted(database), quoted(t.name), to))
	}
	return all
}

// mysqlGrant grants the service and reports accounts their privileges on new tables. It acts only when connected as the
// migration account, which is created together with them.
func mysqlGrant(ctx context.Context, db *sql.DB) error {
	var me string
	var database sql.NullString
	if err := db.QueryRowContext(ctx, "SELECT CURRENT_USER(), DATABASE()").Scan(&me, &database); err != nil {
		return err
	}
	at := strings.LastIndex(me, "@")
	name := accountName
	switch me[:max(at, 0)] {
	case database.String + "_" + Migration:
		name = func(database, role string) string { return database + "_" + role }
	case accountName(database.String, Migration):
	default:
		return nil
	}
	there, err := existing(ctx, db)
	if err != nil {
		return err
	}
	for _, role := range []string{Service, Reports} {
		for _, statement := range grants(database.String, role, user(name(database.String, role), me[at+1:])) {
			if !slices.ContainsFunc(there, func(t string) bool { return strings.Contains(statement, "."+quoted(t)+" ") }) {
				continue // the table belongs to a later schema version
			}
			if _, err := db.ExecContext(ctx, statement); err != nil {
				return err
			}
		}
	}
	return nil
}

func existing(ctx context.Context, db *sql.DB) ([]string, error) {
	return column(ctx, db, "SHOW TABLES")
}

func user(name, host string) string { return text(name) + "@" + text(host) }

// text quotes a string, and quoted an identifier, for statements that accept no placeholders.
func text(s string) string { return "'" + strings.NewReplacer(`\`, `\\`, `'`, `''`).Replace(s) + "'" }

func quoted(name string) string { return "`" + strings.ReplaceAll(name, "`", "``") + "`" }
