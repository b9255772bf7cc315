package systest

import (
	"bufio"
	"context"
	"fmt"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"syscall"
	"testing"
	"time"

	"teahouse/bench/load/swarm"
	"teahouse/deploy/cluster"
	"teahouse/pkg/cluster/peer"
	"teahouse/registry/connect"
)

// program is a process of a manually deployed cluster.
type program struct {
	*exec.Cmd
	name    string
	ended   chan struct{}  // closed when it has been waited for
	systemd net.PacketConn // receives its notifications
}

// launch runs a program until the test ends, at the longest.
func launch(t *testing.T, name string, stderr *os.File, binary string, args ...string) *program {
	t.Helper()
	socket := filepath.Join(t.TempDir(), "notify")
	systemd, err := net.ListenPacket("unixgram", socket)
	must(t, err)
	t.Cleanup(func() { systemd.Close() })
	p := &program{Cmd: exec.Command(binary, args...), name: name, ended: make(chan struct{}), systemd: systemd}
	p.Env = append(os.Environ(), "NOTIFY_SOCKET="+socket)
	p.Stderr = stderr
	if err := p.Start(); err != nil {
		t.Fatal(err)
	}
	go func() {
		p.Wait() // ProcessState has the outcome
		close(p.ended)
	}()
	t.Cleanup(func() {
		p.Process.Kill()
		<-p.ended
	})
	return p
}

func (p *program) signal(t *testing.T, s syscall.Signal) {
	t.Helper()
	if err := p.Process.Signal(s); err != nil {
		t.Fatalf("%s: %v: %v", p.name, s, err)
	}
}

// notifies checks the next state that the process reports to systemd.
func (p *program) notifies(t *testing.T, want string) {
	t.Helper()
	must(t, p.systemd.SetReadDeadline(time.Now().Add(patience)))
	state := make([]byte, 256)
	n, _, err := p.systemd.ReadFrom(state)
	if string(state[:n]) != want {
		t.Errorf("%s tells systemd %q, want %q: %v", p.name, state[:n], want, err)
	}
}

// status waits for the process to exit and returns its exit code, or -1 if a signal killed it.
func (p *program) status(t *testing.T) int {
	t.Helper()
	select {
	case <-p.ended:
		return p.ProcessState.ExitCode()
	case <-time.After(patience):
		t.Fatalf("%s does not end", p.name)
		return 0
	}
}

// contents returns a file's text, or "" if it cannot be read.
func contents(file string) string {
	text, _ := os.ReadFile(file)
	return string(text)
}

var welcome = regexp.MustCompile(`msg="clients are welcome" addr=(\S+)`)

// TestLogsAndSignals: log failures and repeated SIGHUPs neither stop a process nor affect players. Each log line reaches the file at the
// configured path, or is counted as lost. A second SIGTERM stops a process whose graceful shutdown is still waiting.
// Each process tells systemd when it is ready and when it stops.
func TestLogsAndSignals(t *testing.T) {
	slow(t)
	t.Parallel()
	if _, err := os.Stat("/dev/full"); err != nil {
		t.Skip(err)
	}
	dir := t.TempDir()
	thisTree(t, dir, "./node", "./gateway")
	keys, err := cluster.MakeKeys(filepath.Join(dir, "keys"), "")
	for name, role := range map[string]string{"node-1": peer.RoleNode, "node-2": peer.RoleNode, "node-3": peer.RoleNode, "registry": peer.RoleRegistry} {
		if err == nil {
			err = keys.Issue(role, name, peer.Life)
		}
	}
	if err != nil {
		t.Fatal(err)
	}
	creds, err := peer.Load(keys.Certs("registry"), nil)
	if err != nil {
		t.Fatal(err)
	}
	registry, err := connect.Listen(connect.Config{Credentials: creds, TokenFile: keys.Registry()})
	if err != nil {
		t.Fatal(err)
	}
	ctx, stop := context.WithCancel(context.Background())
	ran := make(chan error, 1)
	go func() { ran <- registry.Run(ctx) }()
	t.Cleanup(func() {
		stop()
		<-ran
	})
	log := func(name string) string { return filepath.Join(dir, name+".log") }
	t.Cleanup(func() {
		for _, name := range []string{"node-1", "gateway-1"} {
			if t.Failed() {
				text := contents(log(name))
				t.Logf("%s:\n%s", name, text[max(0, len(text)-4000):])
			}
		}
	})
	db := "sqlite:" + filepath.Join(dir, "teahouse.db")
	node := func(name string, stderr *os.File, more ...string) *program {
		return launch(t, name, stderr, filepath.Join(dir, "node"), append([]string{
			"--certs", keys.Certs(name), "--expect", "3", "--registry", connect.Scheme + registry.Addr(), "--registry-token-file", keys.Registry(), "--db", db, "--data", filepath.Join(dir, name),
			"--token-key-file", keys.Token(),
		}, more...)...)
	}
	gateway := func(name string) *program {
		if err := keys.Issue(peer.RoleGateway, name, peer.Life); err != nil {
			t.Fatal(err)
		}
		return launch(t, name, nil, filepath.Join(dir, "gateway"), "--certs", keys.Certs(name), "--listen", "127.0.0.1:0", "--registry", connect.Scheme+registry.Addr(), "--registry-token-file", keys.Registry(),
			"--token-public-file", keys.TokenPublic(), "--log-file", log(name), "--drain", "1h")
	}
	addresses := make(map[string]string) // gateway addresses, cached because the log that names them may be removed
	address := func(gateway string) string {
		if addresses[gateway] == "" {
			eventually(t, "the address of "+gateway, func() bool {
				found := welcome.FindStringSubmatch(contents(log(gateway)))
				if found != nil {
					addresses[gateway] = found[1]
				}
				return found != nil
			})
		}
		return addresses[gateway]
	}

	// One node and the gateway log to files, one node to a full disk, and the third to a standard error that has no reader.
	if err := os.Symlink("/dev/full", log("node-2")); err != nil {
		t.Fatal(err)
	}
	r, w, err := os.Pipe()
	if err != nil {
		t.Fatal(err)
	}
	all := []*program{
		node("node-1", nil, "--log-file", log("node-1")),
		node("node-2", nil, "--log-file", log("node-2")),
		node("node-3", w),
	}
	w.Close()
	if line, err := bufio.NewReader(r).ReadString('\n'); err != nil {
		t.Fatalf("node-3 says %q: %v", line, err)
	}
	r.Close()
	all = append(all, gateway("gateway-1"))
	crowd := startSwarm(t, swarm.Config{Addr: address("gateway-1"), DB: db, Players: 40, Pace: leisure})
	for _, p := range all {
		p.notifies(t, "READY=1")
	}

	hangup := func() {
		for range 3 {
			for _, p := range all {
				p.signal(t, syscall.SIGHUP)
			}
		}
	}
	visits := 0
	// Starting and stopping a gateway makes the nodes write log lines.
	visit := func() (name string) {
		visits++
		name = fmt.Sprintf("visitor-%d", visits)
		says := func(word string) {
			line := fmt.Sprintf(`msg="ingress: link %s" peer=%s `, word, name)
			eventually(t, "the line "+line, func() bool { return strings.Contains(contents(log("node-1")), line) })
		}
		g := gateway(name)
		address(name)
		says("up")
		g.signal(t, syscall.SIGTERM)
		if status := g.status(t); status != 0 {
			t.Errorf("%s ended with status %d", name, status)
		}
		says("down") // wait for the last line about this gateway, so that none arrives later
		return name
	}
	known := visit()
	for harm, do := range map[string]func(path string) error{
		"renamed":   func(path string) error { return os.Rename(path, path+".old") },
		"truncated": func(path string) error { return os.Truncate(path, 0) },
		"deleted":   os.Remove,
	} {
		hangup()
		for _, name := range []string{"node-1", "gateway-1"} {
			if err := do(log(name)); err != nil {
				t.Fatal(err)
			}
		}
		last := visit()
		hangup()
		eventually(t, "a new file", func() bool { _, err := os.Stat(log("gateway-1")); return err == nil })
		if text := contents(log("node-1")); strings.Contains(text, known) || strings.Contains(text, "\x00") {
			t.Errorf("%s: the log is\n%q", harm, text)
		}
		if old := contents(log("node-1") + ".old"); harm == "renamed" && (!strings.Contains(old, known) || strings.Contains(old, last)) {
			t.Errorf("the log that was renamed is\n%s", old)
		}
		known = last
		crowd.plays(t)
	}
	sum := crowd.audited(t)
	if sum.Disconnects != 0 {
		t.Errorf("%d disconnects", sum.Disconnects)
	}
	for _, p := range all {
		select {
		case <-p.ended:
			t.Errorf("%s has ended: %v", p.name, p.ProcessState)
		default:
		}
	}

	// The disk has space again. The count of lost lines must include at least one for each visiting gateway.
	if err := os.Remove(log("node-2")); err != nil {
		t.Fatal(err)
	}
	counted := regexp.MustCompile(`msg="log lines were lost" lines=(\d+)`)
	eventually(t, "the count of the lost lines", func() bool {
		found := counted.FindStringSubmatch(contents(log("node-2")))
		if found == nil {
			return false
		}
		if n, _ := strconv.Atoi(found[1]); n < visits {
			t.Errorf("%d lines were lost, want at least %d", n, visits)
		}
		return true
	})

	endsAtOnce(t, all[3], address("gateway-1"))
	for _, p := range all[:3] {
		p.signal(t, syscall.SIGTERM)
	}
	for _, p := range all[:3] {
		if status := p.status(t); status != 0 {
			t.Errorf("%s ended with status %d", p.name, status)
		}
	}
	for _, p := range all {
		p.notifies(t, "STOPPING=1")
	}
}

// endsAtOnce sends a second SIGTERM to a gateway that is waiting for a client to leave.
func endsAtOnce(t *testing.T, g *program, address string) {
	t.Helper()
	stays := dialRaw(t, address)
	stays.hello()
	g.signal(t, syscall.SIGTERM)
	if e := stays.next(); e.GetGoingAway() == nil {
		t.Fatalf("got %v, want to hear that the gateway goes away", e)
	}
	g.signal(t, syscall.SIGTERM)
	if g.status(t) != 128+int(syscall.SIGTERM) {
		t.Errorf("%s ended with %v", g.name, g.ProcessState)
	}
}
