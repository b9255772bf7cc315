package systest

import (
	"bytes"
	"context"
	"encoding/json"
	"encoding/pem"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	"teahouse/pkg/admin/health"
	"teahouse/pkg/admin/operator"
)

// The pages of the manual whose commands a fleet runs.
const (
	clusterGuide = "../docs/en/guides/cluster.md"
	securityPage = "../docs/en/operating/security.md"
)

// guideAddress is the first machine's address in clusterGuide.
const guideAddress = "10.0.0.1"

// fleet is a set of machines on which a test types the manual's commands. Each machine has its own home directory, and all have the
// same host name.
type fleet struct {
	*testing.T
	bin  string // has the programs, under their installed names
	dir  string // has the home directories
	logs string // has everything that the programs have printed
	runs int    // numbers the files in logs
}

// machine runs at most one server at a time.
type machine struct {
	*fleet
	label, home string
	addr        string   // how --join names it
	enter       []string // the command that leads into its network namespace, if it has one

	server    *program
	line, log string // the server's command and log file
}

// installPrograms returns a directory with the programs that the manual names.
func installPrograms(t *testing.T) string {
	bin := t.TempDir()
	thisTree(t, bin, "./node", "./gateway", "./deploy/local")
	for _, name := range []string{"node", "gateway", "local"} {
		must(t, os.Rename(filepath.Join(bin, name), filepath.Join(bin, "teahouse-"+name)))
	}
	return bin
}

func newFleet(t *testing.T, bin string) *fleet {
	f := &fleet{T: t, bin: bin, dir: t.TempDir()}
	f.logs = filepath.Join(f.dir, "logs")
	must(t, os.Mkdir(f.logs, 0o700))
	t.Cleanup(func() { complaints(t, f.dir) })
	return f
}

// quote returns the page's first command that begins with these words, from a block or from the text.
func (f *fleet) quote(page, beginning string) string {
	f.Helper()
	found := regexp.MustCompile("(?m)(?:^|`)(" + regexp.QuoteMeta(beginning) + "[^`#\n]*)").FindStringSubmatch(contents(page))
	if found == nil {
		f.Fatalf("%s has no command that begins with %q", page, beginning)
	}
	return strings.TrimSpace(found[1])
}

func (f *fleet) newMachine(label, addr string) *machine {
	m := &machine{fleet: f, label: label, addr: addr, home: filepath.Join(f.dir, label)}
	must(f.T, os.Mkdir(m.home, 0o700))
	return m
}

// keys returns a path in the keys of the machine's node.
func (m *machine) keys(file string) string {
	return filepath.Join(m.home, ".teahouse/node/keys", file)
}

// receive copies files or directories into the machine's home.
func (m *machine) receive(paths ...string) *machine {
	m.Helper()
	m.do("cp -a " + strings.Join(paths, " ") + " .")
	return m
}

// shell returns the arguments of env that run a line on the machine.
func (m *machine) shell(line string) []string {
	return slices.Concat([]string{"-C", m.home, "HOME=" + m.home, "PATH=" + m.bin + ":" + os.Getenv("PATH")}, m.enter,
		[]string{"bash", "-euo", "pipefail", "-c", "umask 077; " + line})
}

func (m *machine) newLog() *os.File {
	m.runs++
	file, err := os.Create(filepath.Join(m.logs, fmt.Sprintf("%03d-%s.log", m.runs, m.label)))
	must(m.T, err)
	return file
}

// try runs a line to its end, and returns its standard output. The error has its standard error.
func (m *machine) try(line string) (string, error) {
	ctx, cancel := context.WithTimeout(m.Context(), patience)
	defer cancel()
	var stdout, stderr bytes.Buffer
	cmd := exec.CommandContext(ctx, "env", m.shell(line)...)
	cmd.Stdout, cmd.Stderr, cmd.WaitDelay = &stdout, &stderr, time.Second
	err := cmd.Run()
	log := m.newLog()
	defer log.Close()
	fmt.Fprint(log, &stdout, &stderr)
	if err != nil {
		err = fmt.Errorf("%s$ %s: %w\n%s%s", m.label, line, err, &stdout, &stderr)
	}
	return stdout.String(), err
}

// do is try for a line that must succeed.
func (m *machine) do(line string) string {
	m.Helper()
	out, err := m.try(line)
	must(m.T, err)
	return out
}

// until repeats a line until it succeeds with an output for which holds is true, and returns that output.
func (m *machine) until(line string, holds func(out string) bool) string {
	m.Helper()
	for deadline := time.Now().Add(patience); ; time.Sleep(time.Second) { // each attempt costs a process
		out, err := m.try(line)
		if err == nil && holds(out) {
			return out
		}
		if time.Now().After(deadline) {
			m.Fatalf("waited %v for %s: %v\n%s", patience, line, err, out)
		}
	}
}

// insist is do for a line that needs the coordinator's leader, which an election may take away at any time.
func (m *machine) insist(line string) string {
	m.Helper()
	return m.until(line, func(string) bool { return true })
}

// start runs a server in the background.
func (m *machine) start(line string) *machine {
	m.Helper()
	log := m.newLog()
	defer log.Close()
	m.line, m.log = line, log.Name()
	m.server = launch(m.T, m.label, log, "env", m.shell("exec "+line)...)
	return m
}

// says waits until the server's log matches a pattern, and returns the match. It fails if the server exits without one.
func (m *machine) says(pattern string) string {
	m.Helper()
	wanted := regexp.MustCompile(pattern)
	eventually(m.T, m.label+" to log "+pattern, func() bool {
		select {
		case <-m.server.ended:
			if !wanted.MatchString(contents(m.log)) {
				m.Fatalf("%s$ %s: %v, and has not logged %q:\n%s", m.label, m.line, m.server.ProcessState, pattern, contents(m.log))
			}
		default:
		}
		return wanted.MatchString(contents(m.log))
	})
	return wanted.FindString(contents(m.log))
}

// isRefused checks that the server fails, and names the cause.
func (m *machine) isRefused(cause string) {
	m.Helper()
	m.says(cause)
	if m.server.status(m.T) == 0 {
		m.Errorf("%s exits with status 0", m.label)
	}
}

func (m *machine) kill() {
	m.server.signal(m.T, syscall.SIGKILL)
	m.server.status(m.T)
}

// awaitServing waits until the machines' nodes are members, and their gateways take clients.
func (f *fleet) awaitServing(machines ...*machine) {
	f.Helper()
	for _, m := range machines {
		m.says("member of the cluster|clients are welcome")
	}
}

// stop ends the machines' servers gracefully, all at once.
func (f *fleet) stop(machines ...*machine) {
	f.Helper()
	for _, m := range machines {
		m.server.signal(f.T, syscall.SIGTERM)
	}
	for _, m := range machines {
		if status := m.server.status(f.T); status != 0 {
			f.Fatalf("%s exits with status %d:\n%s", m.label, status, contents(m.log))
		}
	}
}

// restart stops the machine's server, and starts it with this line.
func (m *machine) restart(line string) {
	m.Helper()
	m.stop(m)
	m.awaitServing(m.start(line))
}

// console is the admin command with the flags that lead to a cluster, on an operator's machine.
type console struct {
	on      *machine
	command string
}

func (c console) do(arguments string) string {
	c.on.Helper()
	return c.on.insist(c.command + " " + arguments)
}

// overloadRunbooks are the problems that admin health finds on a machine that runs too many tests.
var overloadRunbooks = []string{
	"ProcessPausing", "LinkUnsteady", "NodeOnProbation", "NodeSlow", "MovesSlow", "ClusterFull", "NoSpareCapacity",
	"DatabaseSlow", "DatabaseBusy", "DiskSlow", "DiskLow", "MemoryLow",
}

// awaitCluster waits until the cluster is healthy, with exactly these numbers of working nodes and gateways.
func (c console) awaitCluster(nodes, gateways int) {
	c.on.Helper()
	c.on.until(c.command+" members --json", func(out string) bool {
		var members []operator.Node
		must(c.on.T, json.Unmarshal([]byte(out), &members))
		return len(members) == nodes && !slices.ContainsFunc(members, func(n operator.Node) bool {
			return n.Stopped || n.Silent || n.Behind || n.Keeps == 0 && n.Probation == ""
		})
	})
	c.on.until(c.command+" gateway list --json", func(out string) bool {
		var linked []operator.Gateway
		must(c.on.T, json.Unmarshal([]byte(out), &linked))
		return len(linked) == gateways
	})
	c.on.until(c.command+" health --json || true", func(out string) bool {
		var result health.Result
		err := json.Unmarshal([]byte(out), &result)
		isReal := func(p health.Problem) bool { return !slices.Contains(overloadRunbooks, p.Runbook) }
		return err == nil && len(result.Unchecked) == 0 && !slices.ContainsFunc(result.Problems, isReal)
	})
}

// tokenIDs returns the ids in the output of admin tokens.
func tokenIDs(out string) []string {
	return regexp.MustCompile(`(?m)^[0-9a-f]{10}\b`).FindAllString(out, -1)
}

// keepsSecrets takes a support bundle and a backup, and prints the servers' settings. It then searches those and all that the programs
// have printed, for the secrets in a directory of keys, the gateways' keys and the given passwords.
func (c console) keepsSecrets(keys string, node, gateway *machine, passwords ...string) {
	f := c.on.fleet
	f.Helper()
	c.do("bundle - | tar -xz -C " + f.logs)
	node.do(strings.Replace(f.quote(clusterGuide, "teahouse-node backup"), "DIRECTORY", filepath.Join(f.logs, "backup"), 1))
	for _, m := range []*machine{c.on, node, gateway} {
		m.do(m.line + " --print-config")
	}
	for _, arguments := range []string{"settings", "tokens", "audit"} {
		c.do(arguments)
	}
	secrets := make(map[string][]byte)
	for i, password := range passwords {
		secrets[fmt.Sprint("password ", i)] = []byte(password)
	}
	for _, file := range []string{"node.token", "gateway.token"} {
		token := strings.TrimSpace(contents(filepath.Join(keys, file)))
		secrets[file] = []byte(token[strings.LastIndex(token, ":")+1:])
	}
	files := []string{filepath.Join(gateway.home, ".teahouse/gateway/keys/tls.key")}
	for _, file := range []string{"authority.pem", "issuer.pem", "session.key", "certs/operator/tls.key"} {
		files = append(files, filepath.Join(keys, file))
	}
	for _, file := range files {
		for block, rest := pem.Decode([]byte(contents(file))); block != nil; block, rest = pem.Decode(rest) {
			if strings.Contains(block.Type, "PRIVATE") {
				secrets[file] = block.Bytes
				secrets["the seed of "+file] = block.Bytes[len(block.Bytes)-32:] // an encoded Ed25519 key ends with its seed
			}
		}
		if secrets[file] == nil {
			f.Fatalf("%s has no private key", file)
		}
	}
	if found, _ := leaks(f.T, f.logs, secrets); len(found) > 0 {
		f.Errorf("secrets have leaked: %q", found)
	}
	if found, _ := leaks(f.T, keys, secrets); len(found) < 6 {
		f.Errorf("the search finds only %q among the keys themselves", found)
	}
}

// lostNothing ends a swarm, whose audit must be clean and whose players must have kept their connections.
func (c *crowd) lostNothing(t *testing.T) {
	t.Helper()
	c.plays(t)
	if sum := c.audited(t); sum.Disconnects != 0 {
		t.Errorf("%d connections were lost", sum.Disconnects)
	}
}
