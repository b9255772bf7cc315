package systest

import (
	"bufio"
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/tls"
	"crypto/x509"
	"crypto/x509/pkix"
	"encoding/pem"
	"fmt"
	"io"
	"net"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"sync/atomic"
	"syscall"
	"testing"
	"time"

	"golang.org/x/sync/errgroup"

	"teahouse/deploy/cluster"
	"teahouse/pkg/base/retry"
	"teahouse/pkg/client"
	"teahouse/pkg/wire/wirepb"
)

// The addresses of a site. The network is the one that the shipped files use as their example.
const (
	siteProxy    = "10.0.0.5" // the test itself, with its players and proxies
	siteNode     = "10.0.0.21"
	siteRegistry = "10.0.0.22" // also hosts the database
	siteVirtual  = "10.0.0.100"
	siteName     = "play.test"
)

// site is one node and two gateway machines on a bridge. The test process must have its own network, mount and PID namespaces.
type site struct {
	lossy
	program          string
	victim, survivor *siteGateway
	addr, ca         string // the front door's address and CA file
	authority        *x509.Certificate
	key              *ecdsa.PrivateKey // private key shared by all certificates
}

type siteGateway struct {
	name, machine, addr, status string
	group                       uint32 // tells its packets from those of another gateway on the machine
	flags                       []string
	cmd                         *exec.Cmd
}

// siteHosts assigns hosts to the supervisor's processes. The supervisor's gateways exist only so that it creates their keys: the
// site runs its own gateways, with individual flags.
type siteHosts struct{ loopbackHosts }

func (h siteHosts) Addr(name string) string {
	switch name {
	case "node-1":
		return siteNode
	case "registry", "database":
		return siteRegistry
	}
	return h.loopbackHosts.Addr(name)
}

func newSite(t *testing.T, program string) *site {
	s := &site{lossy: lossy{T: t, data: "/run/data"}, program: program}
	s.victim = &siteGateway{name: "gateway-1", machine: "m1", addr: "10.0.0.11:7700", status: "127.0.0.1:7780", group: 0}
	s.survivor = &siteGateway{name: "gateway-2", machine: "m2", addr: "10.0.0.12:7700", status: "127.0.0.1:7780", group: 1}
	s.shell(`
		mount -t proc proc /proc
		mount -t tmpfs -o mode=755 tmpfs /run
		ip link set lo up
		ip link add name lan address 02:00:00:00:00:01 up type bridge
		for address in %s %s %s; do ip address add $address/24 dev lan; done
		echo 127.0.0.1 localhost $(hostname) >/run/hosts
		for n in 1 2; do
			ip netns add m$n
			ip link add name m$n master lan up type veth peer name eth0 netns m$n
			ip -n m$n address add 10.0.0.1$n/24 dev eth0
			ip -n m$n link set eth0 up
			ip -n m$n link set lo up
			echo 10.0.0.1$n %s >>/run/hosts
		done
		{ cat /etc/passwd; echo teahouse:x:65532:65534::/:/bin/false; } >/run/passwd
		for file in hosts passwd; do mount --bind /run/$file /etc/$file; done`, siteProxy, siteNode, siteRegistry, siteName)
	s.Client = start(t, cluster.Config{Nodes: 1, Gateways: 2, Data: s.data, Database: cluster.MariaDB, Hosts: siteHosts{loopbackHosts{"127.0.0."}}})
	s.makeAuthority()
	for _, g := range []*siteGateway{s.victim, s.survivor} {
		s.must(s.Kill(t.Context(), g.name, syscall.SIGTERM))
		eventually(t, g.name+" to stop", func() bool { return s.pid(g.name) == 0 })
		s.issue(g, time.Hour)
	}
	return s
}

func (s *site) must(err error) {
	s.Helper()
	if err != nil {
		s.Fatal(err)
	}
}

func (s *site) shell(format string, args ...any) {
	s.Helper()
	if out, err := exec.Command("sh", "-exc", fmt.Sprintf(format, args...)).CombinedOutput(); err != nil {
		s.Fatalf("%v\n%s", err, out)
	}
}

// command prepares a program for the gateway's machine.
func (g *siteGateway) command(args ...string) *exec.Cmd {
	return exec.Command("ip", append([]string{"netns", "exec", g.machine}, args...)...)
}

// get returns a page of the status port, or "" unless its status is 200.
func (g *siteGateway) get(path string) string {
	out, _ := g.command("curl", "-fsm5", "http://"+g.status+path).Output()
	return string(out)
}

// background runs a program until the test ends.
func (s *site) background(cmd *exec.Cmd) {
	s.Helper()
	cmd.Stderr = os.Stderr
	s.must(cmd.Start())
	s.Cleanup(func() {
		cmd.Process.Kill()
		cmd.Wait()
	})
}

func (s *site) startGateway(g *siteGateway) {
	keys := cluster.Keys(s.data)
	g.cmd = g.command(append([]string{
		s.program, "--certs", keys.Certs(g.name), "--token-public-file", keys.TokenPublic(),
		"--registry", "teahouse://" + siteRegistry + ":8500", "--registry-token-file", keys.Registry(),
		"--listen=0.0.0.0:7700", "--status", g.status, "--tls-cert", "/run/" + g.name + ".crt", "--tls-key=/run/tls.key",
		"--trust=127.0.0.1", "--trust", siteProxy, // all players have one address
	}, g.flags...)...)
	g.cmd.SysProcAttr = &syscall.SysProcAttr{Credential: &syscall.Credential{Gid: g.group}}
	s.background(g.cmd)
	eventually(s.T, g.name+" to be ready", func() bool { return g.get("/readyz") != "" })
}

func (s *site) stopGateway(g *siteGateway) {
	s.must(g.cmd.Process.Kill())
	g.cmd.Wait()
}

// startKeepalived starts keepalived behind the shipped firewall, with the rule that the guide adds to it.
func (s *site) startKeepalived(g *siteGateway) {
	rule := regexp.MustCompile(`teahouse_firewall_rules: \["(.+)"\]`).FindStringSubmatch(contents("../docs/en/guides/load-balancer.md"))
	if rule == nil {
		s.Fatal("the guide has no firewall rule for VRRP")
	}
	s.shell(`ip netns exec %[1]s nft -f ../systemd/one-server.nft
		ip netns exec %[1]s nft add rule inet teahouse input tcp dport 7700 accept
		ip netns exec %[1]s nft add rule inet teahouse input %[2]s`, g.machine, rule[1])
	file, err := filepath.Abs("../balance/keepalived.conf")
	s.must(err)
	pid := "/run/" + g.machine
	s.background(g.command("keepalived", "--dont-fork", "--log-console", "--no-syslog", "--vrrp", "-f", file, "-p", pid+".pid", "-r", pid+"-vrrp.pid"))
}

func (g *siteGateway) hasVirtualIP() bool {
	out, _ := g.command("ip", "address").Output()
	return strings.Contains(string(out), siteVirtual+"/")
}

func (s *site) writePEM(file, kind string, der []byte) {
	s.must(os.WriteFile(file, pem.EncodeToMemory(&pem.Block{Type: kind, Bytes: der}), 0o600))
}

func (s *site) makeAuthority() {
	var err error
	s.key, err = ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
	s.must(err)
	der, err := x509.MarshalPKCS8PrivateKey(s.key)
	s.must(err)
	s.writePEM("/run/tls.key", "PRIVATE KEY", der)
	s.ca = "/run/ca.crt"
	s.authority = &x509.Certificate{Subject: pkix.Name{CommonName: "CA"}, IsCA: true, BasicConstraintsValid: true, KeyUsage: x509.KeyUsageCertSign}
	s.sign(s.ca, s.authority, time.Hour)
}

// issue writes a public certificate that expires after the given time.
func (s *site) issue(g *siteGateway, left time.Duration) (until time.Time) {
	leaf := &x509.Certificate{
		Subject: pkix.Name{CommonName: g.name}, DNSNames: []string{siteName},
		IPAddresses: []net.IP{{127, 0, 0, 1}, {10, 0, 0, 11}, net.ParseIP(siteVirtual)},
	}
	s.sign("/run/"+g.name+".crt", leaf, left)
	return leaf.NotAfter
}

func (s *site) sign(file string, cert *x509.Certificate, left time.Duration) {
	cert.NotBefore, cert.NotAfter = time.Now().Add(-time.Hour), time.Now().Add(left)
	der, err := x509.CreateCertificate(rand.Reader, cert, s.authority, s.key.Public(), s.key)
	s.must(err)
	s.writePEM(file, "CERTIFICATE", der)
}

// request makes a single attempt through the front door, as a browser does. It returns the status and body, or the error.
func (s *site) request(method, path string) string {
	roots := x509.NewCertPool()
	roots.AppendCertsFromPEM([]byte(contents(s.ca)))
	web := http.Client{Timeout: 5 * time.Second, Transport: &http.Transport{DisableKeepAlives: true, TLSClientConfig: &tls.Config{RootCAs: roots}}}
	req, err := http.NewRequestWithContext(s.Context(), method, "https://"+s.addr+path, nil)
	s.must(err)
	resp, err := web.Do(req)
	if err != nil {
		return err.Error()
	}
	defer resp.Body.Close()
	body, _ := io.ReadAll(resp.Body)
	return fmt.Sprintf("%d %s", resp.StatusCode, body)
}

// partySize is the number of players in a party. Half of them use the Go client, and half the npm client.
const partySize = 8

// party is a group of players who know only the front door.
type party struct {
	site    *site
	schemes []string
	clients [partySize / 2]*client.Client
	lostGo  atomic.Int64

	toNode   io.Writer
	fromNode *bufio.Reader
	lostNode int64
}

func (s *site) newParty(schemes []string) *party {
	node := exec.Command("node", "testdata/players.mjs", "https://"+s.addr, fmt.Sprint(partySize/2))
	node.Env = append(os.Environ(), "NODE_EXTRA_CA_CERTS="+s.ca, "RESOLV_MULTI=on")
	in, err := node.StdinPipe()
	s.must(err)
	out, err := node.StdoutPipe()
	s.must(err)
	s.background(node)
	return &party{site: s, schemes: schemes, toNode: in, fromNode: bufio.NewReader(out)}
}

// lost returns the number of connections that the players had lost at the last call of served.
func (p *party) lost() int64 { return p.lostGo.Load() + p.lostNode }

// served waits until every player is logged in and has had an answer from the node.
func (p *party) served() error {
	var all errgroup.Group
	for i := range p.clients {
		all.Go(func() error { return p.call(i) })
	}
	all.Go(func() error {
		fmt.Fprintln(p.toNode)
		if _, err := fmt.Fscanln(p.fromNode, &p.lostNode); err != nil {
			return fmt.Errorf("the npm client: %w", err)
		}
		return nil
	})
	return all.Wait()
}

func (p *party) call(i int) (err error) {
	ctx := p.site.Context()
	if p.clients[i] == nil {
		p.clients[i], err = client.Dial(ctx, client.Config{
			Addr:  p.schemes[i%len(p.schemes)] + "://" + p.site.addr + "?ca=" + p.site.ca,
			Hooks: client.Hooks{Disconnected: func(error) { p.lostGo.Add(1) }},
		})
		if err != nil {
			return err
		}
	}
	for {
		err = p.clients[i].Repeat(ctx, "queue.list", 0, &wirepb.ListRequest{}, &wirepb.ListReply{})
		if err == nil || p.clients[i].Err() != nil || !retry.Sleep(ctx, 100*time.Millisecond) {
			return err
		}
	}
}

// steered reports whether a series of single attempts to log in over HTTP all succeed.
func (s *site) steered() bool {
	for range 6 {
		if !strings.HasPrefix(s.request(http.MethodPost, "/api/v1/auth/guest"), "200 ") {
			return false
		}
	}
	return true
}
