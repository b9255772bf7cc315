package daemon

import (
	"context"
	"database/sql"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"

	_ "github.com/go-sql-driver/mysql" // the driver "mysql"
)

// MariaDB is a running MariaDB (or MySQL) server. It is reached over a Unix socket in
// its directory, so the directory's mode controls access. The user is root, without a
// password.
type MariaDB struct {
	*Daemon
	socket string
}

const socketFile = "socket"

// maxSocket is the longest path of a Unix socket, in bytes.
const maxSocket = 107

// StartMariaDB runs a server in dir, which it creates and initializes if needed, and
// returns once the server answers. The server opens no TCP port, unless the extra flags say so.
func StartMariaDB(ctx context.Context, dir string, flags ...string) (*MariaDB, error) {
	program, install := findMariaDB()
	if program == "" {
		return nil, fmt.Errorf("daemon: MariaDB is %w (Debian: apt-get install mariadb-server)", ErrNotInstalled)
	}
	dir, err := filepath.Abs(dir)
	if err != nil {
		return nil, err
	}
	db := &MariaDB{socket: filepath.Join(dir, socketFile)}
	if len(db.socket) > maxSocket {
		return nil, fmt.Errorf("daemon: a Unix socket's path has at most %d bytes: %s", maxSocket, db.socket)
	}
	if err := os.MkdirAll(dir, 0o700); err != nil {
		return nil, err
	}
	data := filepath.Join(dir, "data")
	if _, err := os.Stat(data); os.IsNotExist(err) {
		if err := fill(ctx, program, install, data); err != nil {
			return nil, err
		}
	}
	cmd := exec.Command(program, "--no-defaults", "--datadir="+data, "--socket="+db.socket, "--skip-networking",
		"--pid-file="+filepath.Join(dir, "pid"), "--max-connections=500")
	cmd.Args = append(cmd.Args, flags...)
	confine(cmd, dir)
	db.Daemon, err = start(ctx, cmd, filepath.Join(dir, "log"), func(ctx context.Context) error { return db.Exec(ctx, "DO 0") })
	if err != nil {
		return nil, err
	}
	return db, nil
}

// DSN returns the DSN of a database, in the format of pkg/store/gormstore.
func (db *MariaDB) DSN(database string) string { return MariaDBDSN(filepath.Dir(db.socket), database) }

// MariaDBDSN is the DSN of a database of the server in dir, an absolute path,
// whether it runs or not.
func MariaDBDSN(dir, database string) string {
	return "mysql:" + source(filepath.Join(dir, socketFile), database)
}

func source(socket, database string) string { return "root@unix(" + socket + ")/" + database }

// Socket is where the server listens.
func (db *MariaDB) Socket() string { return db.socket }

// CreateDatabase makes a database if there is none of this name, which must be
// made of letters and digits.
func (db *MariaDB) CreateDatabase(ctx context.Context, name string) error {
	return db.Exec(ctx, "CREATE DATABASE IF NOT EXISTS "+name)
}

// Exec runs statements as root, in one session.
func (db *MariaDB) Exec(ctx context.Context, statements ...string) error {
	return db.session(ctx, func(conn *sql.Conn) error {
		for _, statement := range statements {
			if _, err := conn.ExecContext(ctx, statement); err != nil {
				return err
			}
		}
		return nil
	})
}

// Value returns the single value of a query, which runs as root.
func (db *MariaDB) Value(ctx context.Context, query string, args ...any) (value string, err error) {
	err = db.session(ctx, func(conn *sql.Conn) error { return conn.QueryRowContext(ctx, query, args...).Scan(&value) })
	return value, err
}

func (db *MariaDB) session(ctx context.Context, f func(*sql.Conn) error) error {
	pool, err := sql.Open("mysql", source(db.socket, ""))
	if err != nil {
		return err
	}
	defer pool.Close()
	conn, err := pool.Conn(ctx)
	if err != nil {
		return err
	}
	defer conn.Close()
	return f(conn)
}

// fill initializes the data directory. It works under a temporary name, so that an
// interrupted run does not look complete.
func fill(ctx context.Context, program, install, data string) error {
	part := data + ".part"
	if err := os.RemoveAll(part); err != nil {
		return err
	}
	defer os.RemoveAll(part)
	var cmd *exec.Cmd
	if install != "" {
		cmd = exec.CommandContext(ctx, install, "--no-defaults", "--datadir="+part,
			"--auth-root-authentication-method=normal", "--skip-test-db", "--skip-name-resolve")
	} else {
		cmd = exec.CommandContext(ctx, program, "--no-defaults", "--datadir="+part, "--initialize-insecure")
	}
	confine(cmd, filepath.Dir(data))
	if out, err := cmd.CombinedOutput(); err != nil {
		return fmt.Errorf("daemon: %v: %w\n%s", cmd.Args, err, out)
	}
	return os.Rename(part, data)
}

// findMariaDB looks for a server, and for MariaDB's installer that goes with it.
func findMariaDB() (program, install string) {
	path := os.Getenv("PATH") + ":/usr/sbin:/usr/local/sbin:/usr/bin:/usr/local/bin" // with the server but not its installer, it would pass for MySQL
	find := func(name string) string {
		for _, dir := range filepath.SplitList(path) {
			if found, err := exec.LookPath(filepath.Join(dir, name)); err == nil {
				return found
			}
		}
		return ""
	}
	if program, install = find("mariadbd"), find("mariadb-install-db"); program != "" && install != "" {
		return program, install
	}
	return find("mysqld"), ""
}

// confine keeps a server's temporary files in dir, because a starting server deletes those of any server that shares its
// temporary directory. It also lets the server run as root, as it does in test containers.
func confine(c *exec.Cmd, dir string) {
	c.Env = append(os.Environ(), "TMPDIR="+dir)
	if os.Geteuid() == 0 {
		c.Args = append(c.Args, "--user=root")
	}
}
