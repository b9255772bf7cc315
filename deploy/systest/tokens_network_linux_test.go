package systest

import (
	"context"
	"crypto/rand"
	"crypto/x509"
	"crypto/x509/pkix"
	"flag"
	"fmt"
	"net"
	"net/http"
	"net/http/httputil"
	"net/url"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"runtime"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"golang.org/x/sync/errgroup"
	"golang.org/x/sys/unix"

	"teahouse/bench/load/swarm"
	"teahouse/pkg/process/daemon"
)

var (
	tokensFull   = flag.Bool("tokens-full", false, "TestClusterFromTokens also takes the cluster on Consul to seven nodes and back")
	tokensInside = flag.String("tokens-inside", "", "set by TestClusterFromTokens, to the programs' `DIRECTORY`, for the process that runs one case in its own namespaces")
)

// TestClusterFromTokens follows clusterGuide on machines that each have their own network namespace, with MariaDB behind TLS.
func TestClusterFromTokens(t *testing.T) {
	slow(t)
	t.Parallel()
	for _, tool := range []string{"mariadbd", "ip", "nsenter"} {
		if _, err := exec.LookPath(tool); err != nil {
			t.Skip(tool, "is not installed")
		}
	}
	for _, registry := range []string{"nodes", "Consul"} {
		t.Run(registry, func(t *testing.T) {
			t.Parallel()
			if _, err := exec.LookPath("consul"); registry == "Consul" && err != nil && os.Getenv("TEAHOUSE_CONSUL") == "" {
				t.Skip("consul is not installed")
			}
			if *tokensInside == "" || os.Getpid() != 1 {
				runInNamespaces(t, "-tokens-inside="+installPrograms(t), fmt.Sprint("-tokens-full=", *tokensFull), fmt.Sprint("-test.timeout=", 5*patience))
				return
			}
			t.Cleanup(func() { // runs last, when all programs have exited
				var used unix.Rusage
				must(t, unix.Getrusage(unix.RUSAGE_CHILDREN, &used))
				t.Logf("result: the programs took %d s of CPU time", used.Utime.Sec+used.Stime.Sec)
			})
			newSubnet(t, registry == "Consul").followGuide(registry != "Consul" || *tokensFull)
		})
	}
}

// subnet is a fleet on a bridge. The test process has the players, the database and Consul, and must have its own network, mount and
// PID namespaces.
type subnet struct {
	*fleet
	site     *site
	db       *daemon.MariaDB
	password string
	consul   *daemon.Consul // nil = the nodes are the registry
}

func newSubnet(t *testing.T, withConsul bool) *subnet {
	s := &subnet{fleet: newFleet(t, *tokensInside), site: &site{lossy: lossy{T: t}}, password: rand.Text()}
	s.site.shell(`
		mount -t proc proc /proc
		mount -t tmpfs -o mode=755 tmpfs /run
		ip link set lo up
		ip link add name lan address 02:00:00:00:00:01 up type bridge
		ip address add 10.0.0.100/24 dev lan
		echo 127.0.0.1 localhost $(hostname) >/run/hosts
		echo 10.0.0.100 db.example.com >>/run/hosts
		for n in 11 12; do echo 10.0.0.$n play.example.com; done >>/run/hosts
		for n in 1 6 7; do echo 10.0.0.$n nodes.example.com; done >>/run/hosts
		mount --bind /run/hosts /etc/hosts`)
	const life = 90 * 24 * time.Hour // admin health reports a certificate that ends soon
	s.site.makeAuthority()
	s.site.sign(s.site.ca, s.site.authority, life)
	s.site.sign("/run/tls.crt", &x509.Certificate{Subject: pkix.Name{CommonName: "example"}, DNSNames: []string{"db.example.com", "play.example.com"}}, life)
	var err error
	s.db, err = daemon.StartMariaDB(t.Context(), t.TempDir(), "--skip-networking=OFF", "--bind-address=10.0.0.100", "--port=3306", "--skip-name-resolve",
		"--ssl-cert=/run/tls.crt", "--ssl-key=/run/tls.key")
	must(t, err)
	t.Cleanup(s.db.Kill)
	must(t, s.db.Exec(t.Context(), "CREATE DATABASE teahouse", "CREATE USER teahouse IDENTIFIED BY '"+s.password+"' REQUIRE SSL", "GRANT ALL ON teahouse.* TO teahouse"))
	if withConsul {
		s.consul = startConsul(t, t.TempDir(), freeAddress(t))
	}
	return s
}

// boot adds the machine with the address 10.0.0.n.
func (s *subnet) boot(n int) *machine {
	m := s.newMachine(fmt.Sprint("m", n), fmt.Sprint("10.0.0.", n))
	s.site.shell(`
		ip netns add %[1]s
		ip link add name %[1]s master lan up type veth peer name eth0 netns %[1]s
		ip -n %[1]s address add %[2]s/24 dev eth0
		ip -n %[1]s link set eth0 up
		ip -n %[1]s link set lo up`, m.label, m.addr)
	m.enter = []string{"nsenter", "--net=/run/netns/" + m.label}
	if s.consul != nil {
		s.addAgent(m)
	}
	return m
}

// addAgent lets a machine reach Consul at 127.0.0.1:8500, as it would through an agent of its own.
func (s *subnet) addAgent(m *machine) {
	namespace, err := os.Open("/run/netns/" + m.label)
	must(s.T, err)
	defer namespace.Close()
	var listener net.Listener
	var inside errgroup.Group
	inside.Go(func() (err error) {
		runtime.LockOSThread() // never unlocked, so that no other goroutine gets a thread in that namespace
		if err = unix.Setns(int(namespace.Fd()), unix.CLONE_NEWNET); err == nil {
			listener, err = net.Listen("tcp", "127.0.0.1:8500")
		}
		return err
	})
	must(s.T, inside.Wait())
	proxy := httputil.NewSingleHostReverseProxy(&url.URL{Scheme: "http", Host: s.consul.Addr()})
	proxy.ErrorHandler = func(w http.ResponseWriter, _ *http.Request, _ error) { w.WriteHeader(http.StatusBadGateway) }
	agent := &http.Server{Handler: proxy}
	go agent.Serve(listener) // ends with Close
	s.Cleanup(func() { agent.Close() })
}

// discard removes machines with their disks. Their addresses no longer answer.
func (s *subnet) discard(machines ...*machine) {
	for _, m := range machines {
		s.site.shell("ip link delete %s; rm -r %s", m.label, m.home)
	}
}

// line returns a command of the guide, with the change that the guide describes for Consul.
func (s *subnet) line(beginning string) string {
	line := s.quote(clusterGuide, beginning)
	if s.consul == nil {
		return line
	}
	return regexp.MustCompile(` --join \S+`).ReplaceAllString(line, "") + " " + s.quote(clusterGuide, "--registry ")
}

// play starts a swarm whose players take turns among the gateways.
func (s *subnet) play(gateways ...*machine) *crowd {
	var dialed atomic.Int64
	return startSwarm(s.T, swarm.Config{
		Addr: "tls://play.example.com:443?ca=" + s.site.ca, DB: s.db.DSN("teahouse"), Players: 16, Pace: leisure,
		Dial: func(ctx context.Context, _ string) (net.Conn, error) {
			return new(net.Dialer).DialContext(ctx, "tcp", gateways[int(dialed.Add(1))%len(gateways)].addr+":443")
		},
	})
}

func (s *subnet) followGuide(inFull bool) {
	first := s.boot(1).receive(s.site.ca)
	writeDSN := strings.NewReplacer("PASSWORD", s.password, "/teahouse'", "/teahouse?ssl-ca="+filepath.Join(first.home, "ca.crt")+"'")
	first.do(writeDSN.Replace(s.quote(clusterGuide, "echo 'mysql:")))
	first.start(s.line("teahouse-node --init")).says("created the cluster's keys")
	desk := s.boot(50)
	desk.do("cp -a " + first.keys("") + " KEYS")
	keys := filepath.Join(desk.home, "KEYS")
	must(s.T, os.Remove(first.keys("authority.pem")))

	nodes := []*machine{first}
	addNodes := func(line string, numbers ...int) {
		for _, n := range numbers {
			nodes = append(nodes, s.boot(n).receive(keys+"/node.token").start(line))
		}
	}
	nodeLine := s.line("teahouse-node --join")
	addNodes(nodeLine, 2, 3)
	gatewayLine := strings.Replace(s.line("teahouse-gateway --join"), "--domain play.example.com", s.quote(clusterGuide, "--listen :443"), 1)
	gateways := []*machine{s.boot(11), s.boot(12)}
	for _, g := range gateways {
		g.do("cp /run/tls.crt fullchain.pem; cp /run/tls.key key.pem")
		g.receive(keys + "/gateway.token").start(gatewayLine)
	}
	s.awaitServing(slices.Concat(nodes, gateways)...)
	admin := console{first, "teahouse-node admin"}
	admin.awaitCluster(3, 2)
	crowd := s.play(gateways...)
	crowd.plays(s.T)
	admin.keepsSecrets(keys, nodes[1], gateways[0], s.password)
	if !inFull {
		addNodes(nodeLine, 4)
		admin.awaitCluster(4, 2)
		crowd.lostNothing(s.T)
		return
	}

	s.Log("four machines join, and then the oldest four leave")
	addNodes(nodeLine, 4, 5, 6, 7)
	s.awaitServing(nodes...)
	admin.awaitCluster(7, 2)
	crowd.plays(s.T)
	s.stop(nodes[:4]...)
	s.discard(nodes[:4]...)
	nodes = nodes[4:]
	admin = console{desk, strings.NewReplacer("10.0.0.2", "nodes.example.com", " health", "").Replace(s.line("teahouse-node admin --keys"))}
	admin.awaitCluster(3, 2)
	crowd.lostNothing(s.T)

	s.Log("a node and a gateway restart without their tokens, and a machine joins through a name whose first address is dead")
	for _, m := range []*machine{nodes[0], gateways[0]} {
		m.do("rm *.token")
		m.restart(m.line)
	}
	crowd = s.play(gateways[0])
	addNodes(strings.Replace(nodeLine, guideAddress, "nodes.example.com", 1), 8)
	s.awaitServing(nodes...)
	admin.awaitCluster(4, 2)
	crowd.lostNothing(s.T)
}
