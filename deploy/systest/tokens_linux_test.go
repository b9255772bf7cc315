package systest

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"testing"

	"teahouse/bench/load/swarm"
)

// loopback is a fleet on one network address, with SQLite. So each machine's line also names a port.
type loopback struct {
	*fleet
	db    string
	first *machine
	keys  string // the operator's copy of the first node's keys
	admin console
	added int
}

func newLoopback(t *testing.T) *loopback {
	slow(t)
	t.Parallel()
	l := &loopback{fleet: newFleet(t, installPrograms(t))}
	l.db = "sqlite:" + filepath.Join(l.dir, "teahouse.db")
	l.first = l.boot()
	l.keys = filepath.Join(l.dir, "KEYS")
	l.admin = console{l.first, "teahouse-node admin"}
	l.first.do("echo " + l.db + " > db.dsn")
	return l
}

func (l *loopback) boot() *machine {
	l.added++
	return l.newMachine(fmt.Sprint("m", l.added), freeAddress(l.T))
}

// found starts the first node.
func (l *loopback) found(flags string) {
	l.awaitServing(l.first.start(l.quote(clusterGuide, "teahouse-node --init") + " --link " + l.first.addr + flags))
	l.first.do("cp -a " + l.first.keys("") + " " + l.keys)
}

// nodeLine returns the guide's command with which a node joins.
func (l *loopback) nodeLine(m *machine) string {
	return strings.Replace(l.quote(clusterGuide, "teahouse-node --join"), guideAddress, l.first.addr, 1) + " --link " + m.addr
}

func (l *loopback) gatewayLine(m *machine) string {
	return strings.NewReplacer(guideAddress, l.first.addr, "--domain play.example.com", "--listen "+m.addr).Replace(l.quote(clusterGuide, "teahouse-gateway --join"))
}

// addNode starts a node on a new machine, with the token in a directory.
func (l *loopback) addNode(keys string) *machine {
	m := l.boot().receive(keys + "/node.token")
	return m.start(l.nodeLine(m))
}

func (l *loopback) addGateway(keys string) *machine {
	m := l.boot().receive(keys + "/gateway.token")
	return m.start(l.gatewayLine(m))
}

func (l *loopback) play(gateway *machine) *crowd {
	l.Helper()
	return startSwarm(l.T, swarm.Config{Addr: gateway.addr, DB: l.db, Players: 8, Pace: leisure / 4})
}

func TestTokensForManyMachines(t *testing.T) {
	l := newLoopback(t)
	const verbose = " --log-level debug"
	l.found(verbose)

	t.Log("ten machines join at once")
	var ten []*machine
	for range 10 {
		ten = append(ten, l.boot().receive(l.keys+"/*.token"))
	}
	nodes, gateways := ten[:2], ten[2:]
	for _, m := range nodes {
		m.start(l.nodeLine(m) + verbose)
	}
	for _, m := range gateways {
		m.start(l.gatewayLine(m) + verbose)
	}
	l.awaitServing(ten...)
	l.admin.awaitCluster(3, 8)
	if audit := l.admin.do("audit"); strings.Count(audit, "join as ") < len(ten) {
		t.Errorf("the audit log lacks a join:\n%s", audit)
	}
	l.stop(gateways[2:]...)

	t.Log("a gateway hot-restarts without its token")
	hot := gateways[1]
	hot.do("rm *.token")
	hot.restart("setsid " + hot.line) // so that its successor can be found
	t.Cleanup(func() { syscall.Kill(-hot.server.Process.Pid, syscall.SIGKILL) })
	crowd := l.play(hot)
	hot.server.signal(t, syscall.SIGUSR2)
	if status := hot.server.status(t); status != 0 {
		t.Fatalf("the old gateway exits with status %d", status)
	}
	crowd.plays(t)

	t.Log("a node waits for an operator, and is killed before and after its admission")
	l.admin.do("admission manual")
	late := l.addNode(l.keys)
	name := strings.TrimPrefix(late.says(`admin admit [\w-]+`), "admin admit ")
	late.kill()
	late.start(late.line).says("admin admit " + name)
	if _, err := os.Stat(late.keys("issuer.pem")); err == nil {
		t.Error("a node has the issuer before its admission")
	}
	if waiting := l.admin.do("joins"); strings.Count(waiting, name) != 1 {
		t.Errorf("admin joins does not list %s once:\n%s", name, waiting)
	}
	l.admin.do("admit " + name)
	late.says("the cluster has accepted the token")
	late.kill()
	l.awaitServing(late.start(late.line))
	l.admin.awaitCluster(4, 2)
	crowd.lostNothing(t)
	l.admin.keepsSecrets(l.keys, nodes[0], gateways[0])
}

func TestTokensAfterRestore(t *testing.T) {
	l := newLoopback(t)
	l.found("")
	second, gateway := l.addNode(l.keys), l.addGateway(l.keys)
	l.awaitServing(second, gateway)
	l.play(gateway).lostNothing(t)
	stolen := l.boot()
	id := tokenIDs(l.admin.do("tokens create gateway " + stolen.home + "/gateway.token"))[0]
	paths := strings.NewReplacer("DIRECTORY", filepath.Join(l.dir, "backup"), "KEYS", l.keys)
	second.do(paths.Replace(l.quote(clusterGuide, "teahouse-node backup")))
	l.admin.do("tokens revoke " + id)
	restore, found := l.quote(clusterGuide, "teahouse-node restore DIRECTORY"), l.quote(clusterGuide, "teahouse-node --init --keys")

	t.Log("with the keys")
	l.stop(l.first, second)
	l.first.do("rm " + l.keys + "/authority.pem")
	l.first.do(paths.Replace(restore))
	l.first.start(paths.Replace(found) + " --link " + l.first.addr)
	second.do(l.quote(clusterGuide, "teahouse-node restore --only data"))
	third := l.addNode(l.keys)
	l.awaitServing(l.first, second.start(second.line), third)
	stolen.start(l.gatewayLine(stolen)).isRefused("was revoked")
	console{l.first, l.admin.command + " --keys " + l.keys}.awaitCluster(3, 1)
	l.play(gateway).lostNothing(t)

	t.Log("without the keys")
	l.stop(l.first, second, third, gateway)
	l.first = l.boot().receive(l.first.home + "/db.dsn")
	l.admin.on = l.first
	noKeys := strings.NewReplacer(" --keys KEYS", "")
	l.first.do(paths.Replace(noKeys.Replace(restore)))
	l.awaitServing(l.first.start(noKeys.Replace(found) + " --link " + l.first.addr))
	l.addNode(l.keys).isRefused("does not have the issuer that the token names")
	gateway = l.addGateway(l.first.keys(""))
	l.awaitServing(gateway, l.addNode(l.first.keys("")))
	l.admin.awaitCluster(2, 1)
	l.play(gateway).lostNothing(t)
}

// TestTokensAdopted starts a cluster as deploy/BYHAND.md does, which then adopts tokens during play.
func TestTokensAdopted(t *testing.T) {
	l := newLoopback(t)
	l.first.do("teahouse-local keygen --dir " + l.keys)
	registry, gateway := l.boot(), l.boot()
	registry.start(fmt.Sprintf("teahouse-local registry --certs %s/certs/registry --token-file %[1]s/registry.token --listen %s", l.keys, registry.addr))
	registryFlags := fmt.Sprintf(" --registry teahouse://%s --registry-token-file %s/registry.token", registry.addr, l.keys)
	certs := func(name string) string { return " --certs " + l.keys + "/certs/" + name }
	nodes := []*machine{l.first, l.boot(), l.boot()}
	for i, m := range nodes {
		m.start("teahouse-node --expect 3 --data data --db " + l.db + " --token-key-file " + l.keys + "/session.key --link " + m.addr +
			certs(fmt.Sprint("node-", i+1)) + registryFlags)
	}
	gateway.start("teahouse-gateway --listen " + gateway.addr + " --token-public-file " + l.keys + "/session.pub" + certs("gateway-1") + registryFlags)
	l.awaitServing(append(nodes, gateway)...)
	l.admin.command += " --keys " + l.keys + registryFlags
	l.admin.awaitCluster(3, 1)
	crowd := l.play(gateway)

	l.first.do(strings.Replace(l.quote(clusterGuide, "teahouse-local issuer"), "KEYS", l.keys, 1))
	l.first.do("mkdir data/keys; cp " + l.keys + "/{issuer.pem,session.pub,node.token,gateway.token} data/keys")
	l.first.restart(l.first.line)
	for _, m := range nodes[1:] {
		l.admin.awaitCluster(3, 1)
		m.receive(l.keys + "/node.token").restart(m.line + " " + strings.Replace(l.quote(clusterGuide, "--join HOST:PORT"), "HOST:PORT", l.first.addr, 1))
	}

	t.Log("new machines join, and an old node gives up its certificate")
	joined := l.addGateway(l.keys)
	l.awaitServing(joined, l.addNode(l.keys))
	l.admin.awaitCluster(4, 2)
	nodes[2].restart(strings.Replace(nodes[2].line, certs("node-3"), "", 1))
	l.admin.awaitCluster(4, 2)
	l.admin.do("check node-3")
	crowd.lostNothing(t)
	l.play(joined).lostNothing(t)
}

// TestTokensOfANewIssuer follows the section "Issuer" of securityPage during play.
func TestTokensOfANewIssuer(t *testing.T) {
	l := newLoopback(t)
	l.found("")
	nodes := []*machine{l.first, l.addNode(l.keys), l.addNode(l.keys)}
	gateway, stale := l.addGateway(l.keys), l.addGateway(l.keys)
	l.awaitServing(append(nodes, gateway, stale)...)
	l.admin.awaitCluster(3, 2)
	crowd := l.play(gateway)
	old := filepath.Join(l.dir, "old")
	l.first.do("cp -a " + l.keys + " " + old)

	l.first.do("DIR=" + l.keys + "; " + l.quote(securityPage, `mv "$DIR/issuer.pem"`) + "; " + l.quote(securityPage, "teahouse-local issuer"))
	for _, id := range tokenIDs(l.admin.do("tokens")) {
		l.admin.do("tokens revoke " + id)
	}
	nodes[1].do("cp " + l.keys + "/*.token " + nodes[1].keys(""))
	for _, m := range nodes {
		m.do("cp " + l.keys + "/issuer.pem " + m.keys(""))
	}
	for _, m := range nodes {
		m.restart(m.line)
		l.admin.awaitCluster(3, 2)
	}
	crowd.lostNothing(t)
	joinAgain := func(m *machine) {
		m.receive(l.keys + "/gateway.token").do("rm .teahouse/gateway/keys/tls.crt")
		m.restart(m.line)
	}
	joinAgain(gateway)
	crowd = l.play(gateway)
	l.first.insist(l.quote(securityPage, "teahouse-node admin revoke stolen.pem"))

	t.Log("nothing from the old issuer works any more")
	stale.says("is revoked")
	stale.kill()
	stale.start(stale.line).says("is revoked")
	thief := l.boot()
	thief.do("mkdir -p " + thief.keys("") + "; cp " + old + "/{issuer.pem,session.*} " + thief.keys(""))
	thief.start("teahouse-node --join " + l.first.addr + " --link " + thief.addr + " --db " + l.db).says("is revoked")
	l.addNode(old).isRefused("does not have the issuer that the token names")
	l.addGateway(old).isRefused("does not have the issuer that the token names")
	crowd.lostNothing(t)
	for _, m := range []*machine{stale, thief} {
		if log := contents(m.log); strings.Contains(log, "clients are welcome") || strings.Contains(log, "member of the cluster") {
			t.Errorf("%s serves with a certificate from the old issuer:\n%s", m.label, log)
		}
	}
	thief.kill()
	joinAgain(stale)
}
