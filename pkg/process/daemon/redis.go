package daemon

import (
	"bufio"
	"context"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"io"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"time"
)

// StartRedis runs a Redis server without persistence at addr, a free port of 127.0.0.1, and returns once it answers. Clients
// need the password, which must consist of letters and digits. The log goes into dir. more holds extra configuration lines.
func StartRedis(ctx context.Context, dir, addr, password string, more ...string) (*Daemon, error) {
	return Redis{Addr: addr, Password: password}.Start(ctx, dir, more...)
}

// StartSentinel runs a Sentinel at addr, as StartRedis runs a server, with these lines in its configuration. It asks for no password.
func StartSentinel(ctx context.Context, dir, addr string, lines ...string) (*Daemon, error) {
	return Redis{Addr: addr}.StartSentinel(ctx, dir, lines...)
}

// Redis describes a Redis server or a Sentinel. The program is valkey-server from the directory that the
// environment variable TEAHOUSE_VALKEY names, or else redis-server from PATH.
type Redis struct {
	Addr     string      // a free port of 127.0.0.1
	Password string      // of the default user, letters and digits; "" = none
	TLS      Certificate // zero = plain TCP; otherwise TLS only, also for replication
}

// Start runs the server with more lines of configuration, and returns once it answers. Its log goes into dir.
func (r Redis) Start(ctx context.Context, dir string, more ...string) (*Daemon, error) {
	cmd, config, err := r.command(dir, append([]string{`save ""`, "appendonly no"}, more...), "-")
	if err != nil {
		return nil, err
	}
	cmd.Stdin = strings.NewReader(config) // command-line arguments would expose the password to other users
	return start(ctx, cmd, filepath.Join(dir, "redis.log"), r.ping)
}

// StartSentinel is Start for a Sentinel.
func (r Redis) StartSentinel(ctx context.Context, dir string, lines ...string) (*Daemon, error) {
	const file = "sentinel.conf" // a Sentinel saves its state in this file
	cmd, config, err := r.command(dir, lines, file, "--sentinel")
	if err != nil {
		return nil, err
	}
	if err := os.WriteFile(filepath.Join(dir, file), []byte(config), 0o600); err != nil {
		return nil, err
	}
	return start(ctx, cmd, filepath.Join(dir, "sentinel.log"), r.ping)
}

func (r Redis) command(dir string, more []string, args ...string) (cmd *exec.Cmd, config string, err error) {
	program, err := exec.LookPath("redis-server")
	if bin := os.Getenv("TEAHOUSE_VALKEY"); bin != "" {
		if program, err = exec.LookPath(filepath.Join(bin, "valkey-server")); err != nil {
			return nil, "", fmt.Errorf("daemon: TEAHOUSE_VALKEY must name a directory with valkey-server: %w", err)
		}
	} else if err != nil {
		return nil, "", fmt.Errorf("daemon: Redis is %w (Debian: apt-get install redis-server)", ErrNotInstalled)
	}
	host, port, err := net.SplitHostPort(r.Addr)
	if err != nil {
		return nil, "", fmt.Errorf("daemon: %w", err)
	}
	lines := []string{"bind " + host}
	if r.TLS == (Certificate{}) {
		lines = append(lines, "port "+port)
	} else {
		lines = append(lines, "port 0", "tls-port "+port, "tls-auth-clients no", "tls-replication yes", "tls-cluster yes",
			"tls-ca-cert-file "+strconv.Quote(r.TLS.CAFile), "tls-cert-file "+strconv.Quote(r.TLS.CertFile), "tls-key-file "+strconv.Quote(r.TLS.KeyFile))
	}
	if r.Password != "" {
		lines = append(lines, "requirepass "+r.Password)
	}
	cmd = exec.Command(program, args...)
	cmd.Dir = dir
	return cmd, strings.Join(append(lines, more...), "\n") + "\n", os.MkdirAll(dir, 0o700)
}

func (r Redis) ping(ctx context.Context) error {
	ctx, cancel := context.WithTimeout(ctx, time.Second)
	defer cancel()
	_, err := r.Do(ctx, "PING")
	return err
}

// Do sends one inline command, such as "INFO replication", on a new connection. The reply must be a string or a number.
func (r Redis) Do(ctx context.Context, command string) (string, error) {
	conn, err := r.dial(ctx)
	if err != nil {
		return "", err
	}
	defer conn.Close()
	defer context.AfterFunc(ctx, func() { conn.Close() })()
	replies := bufio.NewReader(conn)
	ask := func(command string) (string, error) {
		if _, err := fmt.Fprint(conn, command, "\r\n"); err != nil {
			return "", err
		}
		line, err := replies.ReadString('\n')
		if err != nil {
			return "", err
		}
		kind, text := line[0], strings.TrimSpace(line[1:])
		if kind == '+' || kind == ':' {
			return text, nil
		}
		size, err := strconv.Atoi(text)
		if kind != '$' || err != nil {
			return "", errors.New(strings.TrimSpace(line))
		}
		bulk, err := io.ReadAll(io.LimitReader(replies, int64(size)))
		return string(bulk), err
	}
	if r.Password != "" {
		if _, err := ask("AUTH " + r.Password); err != nil {
			return "", err
		}
	}
	return ask(command)
}

// Await repeats a command until its reply contains want.
func (r Redis) Await(ctx context.Context, command, want string) error {
	tick := time.NewTicker(readyEvery)
	defer tick.Stop()
	for {
		reply, err := r.Do(ctx, command)
		if err == nil && strings.Contains(reply, want) {
			return nil
		}
		select {
		case <-ctx.Done():
			return fmt.Errorf("daemon: %s at %s never reported %q: %w", command, r.Addr, want, errors.Join(err, ctx.Err()))
		case <-tick.C:
		}
	}
}

func (r Redis) dial(ctx context.Context) (net.Conn, error) {
	if r.TLS == (Certificate{}) {
		return new(net.Dialer).DialContext(ctx, "tcp", r.Addr)
	}
	ca, err := os.ReadFile(r.TLS.CAFile)
	if err != nil {
		return nil, err
	}
	own, err := tls.LoadX509KeyPair(r.TLS.CertFile, r.TLS.KeyFile)
	if err != nil {
		return nil, err
	}
	config := &tls.Config{RootCAs: x509.NewCertPool(), Certificates: []tls.Certificate{own}}
	config.RootCAs.AppendCertsFromPEM(ca)
	return (&tls.Dialer{Config: config}).DialContext(ctx, "tcp", r.Addr)
}
