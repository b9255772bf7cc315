package daemon

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"net"
	"net/url"
	"os"
	"os/exec"
	"path/filepath"
)

// MySQLVersion selects a MySQL release. Its value is the environment variable that names the release's bin directory.
type MySQLVersion string

const (
	MySQL84 MySQLVersion = "TEAHOUSE_MYSQL"
	MySQL9  MySQLVersion = "TEAHOUSE_MYSQL9"
)

// Program returns the path of one of the release's programs, such as mysqldump. The error wraps ErrNotInstalled.
func (v MySQLVersion) Program(name string) (string, error) {
	if dir := os.Getenv(string(v)); dir != "" {
		if path, err := exec.LookPath(filepath.Join(dir, name)); err == nil {
			return path, nil
		}
	}
	return "", fmt.Errorf("daemon: MySQL's %s is %w: set %s to its bin directory (conda-forge: mysql-server, mysql-client)", name, ErrNotInstalled, v)
}

// MySQL is a running MySQL server that is configured like a hardened production server: it enforces a password policy, has GTIDs on, and
// accepts TCP connections, on loopback, only over TLS with a certificate of a private CA. It does not sync its files, so it is for tests only.
//
// The embedded MariaDB connects as root over the Unix socket; URL connects over TCP.
type MySQL struct {
	*MariaDB
	Addr     string // 127.0.0.1:PORT
	CAFile   string
	Password string // of the account "admin", which has all privileges

	ports Ports
}

// StartMySQL creates a server in dir, or starts the one that is there with a new port and password. It returns once that answers.
func StartMySQL(ctx context.Context, dir string, version MySQLVersion) (*MySQL, error) {
	cert, err := initMySQL(ctx, dir, version)
	if err != nil {
		return nil, err
	}
	return runMySQL(ctx, dir, version, cert, newMySQLPassword(), 1)
}

// newMySQLPassword returns a random password that satisfies the password policy and MySQL's 32-character limit for replication.
func newMySQLPassword() string { return rand.Text() + "-Aa1" }

// smallMySQL returns the flags that keep a server small and quick to start.
func smallMySQL(dir string) []string {
	return []string{
		"--no-defaults", "--datadir=" + filepath.Join(dir, "data"), "--innodb-flush-method=nosync", "--innodb-doublewrite=OFF",
		"--innodb-redo-log-capacity=16M", "--innodb-flush-log-at-trx-commit=0", "--sync-binlog=0", "--performance-schema=OFF", "--auto-generate-certs=OFF",
	}
}

// initMySQL creates the certificate, and the data directory if there is none.
func initMySQL(ctx context.Context, dir string, version MySQLVersion) (Certificate, error) {
	program, err := version.Program("mysqld")
	if err != nil {
		return Certificate{}, err
	}
	if !filepath.IsAbs(dir) || len(filepath.Join(dir, socketFile)) > maxSocket {
		return Certificate{}, fmt.Errorf("daemon: MySQL needs an absolute directory in which a socket's path has at most %d bytes: %s", maxSocket, dir)
	}
	if err := os.MkdirAll(dir, 0o700); err != nil {
		return Certificate{}, err
	}
	if _, err := os.Stat(filepath.Join(dir, "data")); err == nil {
		return NewCertificate(dir)
	}
	cmd := exec.CommandContext(ctx, program, append(smallMySQL(dir), "--initialize-insecure")...)
	confine(cmd, dir)
	if out, err := cmd.CombinedOutput(); err != nil {
		return Certificate{}, fmt.Errorf("daemon: %v: %w\n%s", cmd.Args, err, out)
	}
	return NewCertificate(dir)
}

func runMySQL(ctx context.Context, dir string, version MySQLVersion, cert Certificate, password string, id int) (_ *MySQL, err error) {
	program, err := version.Program("mysqld")
	if err != nil {
		return nil, err
	}
	db := &MySQL{MariaDB: &MariaDB{socket: filepath.Join(dir, socketFile)}, CAFile: cert.CAFile, Password: password}
	if db.Addr, err = db.ports.Free("127.0.0.1"); err != nil {
		return nil, err
	}
	_, port, _ := net.SplitHostPort(db.Addr)
	cmd := exec.Command(program, append(smallMySQL(dir),
		"--socket="+db.socket, "--pid-file="+filepath.Join(dir, "pid"), "--bind-address=127.0.0.1", "--port="+port, "--mysqlx=OFF", "--skip-name-resolve",
		"--max-connections=500", fmt.Sprint("--server-id=", id), "--gtid-mode=ON", "--enforce-gtid-consistency=ON", "--sql-require-primary-key=ON",
		"--require-secure-transport=ON", "--ssl-ca="+cert.CAFile, "--ssl-cert="+cert.CertFile, "--ssl-key="+cert.KeyFile)...)
	confine(cmd, dir)
	db.Daemon, err = start(ctx, cmd, filepath.Join(dir, "log"), func(ctx context.Context) error { return db.Exec(ctx, "DO 0") })
	if err != nil {
		db.ports.Close()
		return nil, err
	}
	if err := db.createAdmin(ctx); err != nil {
		db.Stop()
		return nil, err
	}
	return db, nil
}

// createAdmin sets up the password policy and the account, or gives an existing account its new password.
func (db *MySQL) createAdmin(ctx context.Context) error {
	accounts, err := db.Value(ctx, "SELECT COUNT(*) FROM mysql.user WHERE user = 'admin'")
	if err != nil {
		return err
	}
	if accounts != "0" {
		return db.Exec(ctx, "ALTER USER admin IDENTIFIED BY '"+db.Password+"'")
	}
	return db.Exec(ctx,
		"SET sql_log_bin = 0", // each server of a pair does this for itself
		"INSTALL COMPONENT 'file://component_validate_password'",
		"CREATE USER admin IDENTIFIED BY '"+db.Password+"'",
		"GRANT ALL ON *.* TO admin WITH GRANT OPTION")
}

// URL is the DSN of a database for the account "admin", over TLS.
func (db *MySQL) URL(database string) string { return db.url(db.Addr, database) }

func (db *MySQL) url(addr, database string) string {
	u := url.URL{Scheme: "mysql", User: url.UserPassword("admin", db.Password), Host: addr, Path: "/" + database, RawQuery: "ssl-ca=" + url.QueryEscape(db.CAFile)}
	return u.String()
}

// Stop kills the server, whose data is not meant to last, and waits for it to exit.
func (db *MySQL) Stop() {
	db.Kill()
	db.ports.Close()
}

// MySQLPair is a primary and a read-only replica behind one address. Like a DNS name, the address leads new connections to the current primary
// and leaves open ones alone. It is not safe for concurrent use.
type MySQLPair struct {
	Primary, Replica *MySQL
	address          *Forwarder
}

// StartMySQLPair creates both servers under dir. See MySQL for their configuration.
func StartMySQLPair(ctx context.Context, dir string, version MySQLVersion) (_ *MySQLPair, err error) {
	a, b := filepath.Join(dir, "a"), filepath.Join(dir, "b")
	cert, err := initMySQL(ctx, a, version)
	if err != nil {
		return nil, err
	}
	// A copy is quicker than a second initialization. Without auto.cnf it gets its own server UUID.
	err = errors.Join(os.Mkdir(b, 0o700), os.CopyFS(filepath.Join(b, "data"), os.DirFS(filepath.Join(a, "data"))), os.Remove(filepath.Join(b, "data", "auto.cnf")))
	if err != nil {
		return nil, err
	}
	p, password := new(MySQLPair), newMySQLPassword()
	defer func() {
		if err != nil {
			p.Stop()
		}
	}()
	if p.Primary, err = runMySQL(ctx, a, version, cert, password, 1); err != nil {
		return nil, err
	}
	if p.Replica, err = runMySQL(ctx, b, version, cert, password, 2); err != nil {
		return nil, err
	}
	if p.address, err = Forward(p.Primary.Addr); err != nil {
		return nil, err
	}
	if err = errors.Join(p.Replica.Exec(ctx, "SET GLOBAL super_read_only = ON"), p.replicate(ctx)); err != nil {
		return nil, err
	}
	return p, nil
}

// URL is the DSN of a database at the pair's address, for the account "admin", over TLS.
func (p *MySQLPair) URL(database string) string { return p.Primary.url(p.address.Addr(), database) }

func (p *MySQLPair) replicate(ctx context.Context) error {
	host, port, _ := net.SplitHostPort(p.Primary.Addr)
	return p.Replica.Exec(ctx, fmt.Sprintf("CHANGE REPLICATION SOURCE TO SOURCE_HOST = '%s', SOURCE_PORT = %s, SOURCE_USER = 'admin', SOURCE_PASSWORD = '%s', "+
		"SOURCE_AUTO_POSITION = 1, SOURCE_SSL = 1", host, port, p.Primary.Password), "START REPLICA")
}

// Fence is the server variable that makes an old primary refuse writes.
type Fence string

const (
	ReadOnly      Fence = "read_only" // administrators can still write
	SuperReadOnly Fence = "super_read_only"
)

// Switchover fences the primary, waits until the replica has all of its transactions, promotes the replica and points the address at it. The
// old primary keeps its connections and becomes the replica.
func (p *MySQLPair) Switchover(ctx context.Context, fence Fence) error {
	if err := p.Primary.Exec(ctx, "SET GLOBAL "+string(fence)+" = ON"); err != nil {
		return err
	}
	executed, err := p.Primary.Value(ctx, "SELECT @@global.gtid_executed")
	if err != nil {
		return err
	}
	if late, err := p.Replica.Value(ctx, "SELECT WAIT_FOR_EXECUTED_GTID_SET(?, 120)", executed); err != nil || late != "0" {
		return errors.Join(errors.New("daemon: the MySQL replica has not caught up"), err)
	}
	if err := p.Replica.Exec(ctx, "STOP REPLICA", "RESET REPLICA ALL", "SET GLOBAL read_only = OFF"); err != nil {
		return err
	}
	p.Primary, p.Replica = p.Replica, p.Primary
	p.address.Point(p.Primary.Addr)
	return p.replicate(ctx)
}

// Stop closes the address and kills both servers.
func (p *MySQLPair) Stop() {
	if p.address != nil {
		p.address.Close()
	}
	for _, db := range []*MySQL{p.Primary, p.Replica} {
		if db != nil {
			db.Stop()
		}
	}
}
