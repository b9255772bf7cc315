package systest

import (
	"errors"
	"flag"
	"fmt"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	"golang.org/x/sync/errgroup"
	"golang.org/x/sys/unix"

	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/link/linkpb"
)

var (
	allDoors     = flag.Bool("doors", false, "TestFrontDoors runs every fault and its repair, enforces the time limit and prints the table")
	doorsGateway = flag.String("doors-gateway", "", "the gateway `PROGRAM` for TestFrontDoors (default: built from this tree)")
	doorsInside  = flag.Bool("doors-inside", false, "set by TestFrontDoors for the process that runs one case in its own namespaces")
)

const (
	// failoverLimit is the failover time that the load balancer guide guarantees.
	failoverLimit = 15 * time.Second
	// doorReaction is longer than any shipped configuration takes to act on a health check.
	doorReaction = 6 * time.Second
)

// frontDoor is one way to put the gateways behind one address, such as a proxy. Its lists of exceptions hold names of faults.
type frontDoor struct {
	name    string
	schemes []string
	flags   []string
	open    func(*site) // sets up the front door, after the first gateway has started
	extend  func(*site) // called before the second gateway starts; may be nil
	verify  func(*site) // checks the front door after the failover; may be nil
	steers  bool        // it stops sending clients to a broken gateway

	inCI       string
	impossible []string
	unnoticed  []string // faults that connected players detect only by heartbeat, so failoverLimit applies to new players alone
	coinToss   []string // faults to which failoverLimit does not apply
	evicts     []string // faults after which even players that the gateway could serve must reconnect
	stays      []string // faults during which new players are rejected
}

var frontDoors = []frontDoor{
	{
		name: "HAProxy", schemes: []string{"tls", "wss"}, flags: []string{"--proxy-from", siteProxy}, steers: true, inCI: "full",
		open: func(s *site) { s.addr = startHAProxy(s.T, "haproxy", []string{s.victim.addr, s.survivor.addr}) },
	},
	{
		name: "keepalived", schemes: []string{"tls", "wss"}, steers: true, inCI: "expired",
		evicts: []string{"draining", "drained", "descriptors", "expired"}, stays: []string{"full"},
		open: func(s *site) {
			s.addr = siteVirtual + ":7700"
			s.startKeepalived(s.victim)
		},
		extend: func(s *site) { s.startKeepalived(s.survivor) },
		verify: func(s *site) {
			eventually(s.T, "exactly one machine to have the virtual IP", func() bool { return s.victim.hasVirtualIP() != s.survivor.hasVirtualIP() })
		},
	},
	{
		name: "nginx", schemes: []string{"wss"}, flags: []string{"--trusted-proxy", siteProxy}, steers: true, inCI: "cut-off",
		impossible: []string{"expired"}, unnoticed: []string{"frozen", "unplugged"},
		open: func(s *site) { s.addr, s.ca = startNginx(s.T, s.victim.addr, s.survivor.addr) },
	},
	{
		name: "DNS", schemes: []string{"tls", "wss"}, inCI: "descriptors", unnoticed: []string{"frozen", "unplugged"},
		open: func(s *site) { s.addr = siteName + ":7700" },
	},
	{
		name: "reuseport", schemes: []string{"tls", "wss"}, flags: []string{"--reuseport"}, inCI: "killed",
		impossible: []string{"unplugged"}, coinToss: []string{"frozen"},
		evicts: []string{"drained"}, // the kernel may route each of a player's attempts to migrate back to the drained gateway
		open:   func(s *site) { s.addr = s.victim.addr },
		extend: func(s *site) { s.survivor.machine, s.survivor.status = s.victim.machine, "127.0.0.1:7781" },
	},
}

// gatewayFault breaks the gateway that has all connected players. The clock starts when inject returns.
type gatewayFault struct {
	name, title string
	flags       []string // extra flags for the gateway that will be broken
	harmless    bool     // connected players must keep their connections
	inject      func(*site)
	finish      func(*site) // waits for the fault to run its course; may be nil
	repair      func(*site) // may be nil
}

var gatewayFaults = []gatewayFault{
	{
		name: "killed", title: "Killed",
		inject: func(s *site) { s.stopGateway(s.victim) },
		repair: func(s *site) { s.startGateway(s.victim) },
	},
	{
		name: "unplugged", title: "Machine unreachable",
		inject: func(s *site) { s.shell("ip link set m1 down") },
		repair: func(s *site) { s.shell("ip link set m1 up") },
	},
	{
		name: "draining", title: "Shutting down", harmless: true,
		inject: func(s *site) { s.must(s.victim.cmd.Process.Signal(syscall.SIGTERM)) },
		finish: func(s *site) { s.must(s.victim.cmd.Wait()) },
	},
	{
		name: "drained", title: "Drained by an operator", harmless: true,
		inject: func(s *site) { s.drain(&linkpb.DrainGateway{Gateway: s.victim.name}) },
		finish: func(s *site) {
			eventually(s.T, "the last player to move", func() bool { return strings.Contains(s.victim.get("/metrics"), "\nteahouse_clients_sessions 0\n") })
		},
		repair: func(s *site) { s.drain(&linkpb.DrainGateway{Gateway: s.victim.name, Undo: true}) },
	},
	{
		name: "cut-off", title: "Cut off from the nodes",
		inject: func(s *site) {
			s.shell(`ip netns exec m1 nft 'add table ip cut; add chain ip cut out { type filter hook output priority 0; }
				add rule ip cut out meta skgid %d ip daddr %s drop'`, s.victim.group, siteNode)
		},
		repair: func(s *site) { s.shell("ip netns exec m1 nft delete table ip cut") },
	},
	{
		name: "full", title: "Full", harmless: true, flags: []string{fmt.Sprint("--max-conns=", partySize)},
		inject: func(*site) {},
	},
	{
		name: "frozen", title: "Frozen",
		inject: func(s *site) { s.must(s.victim.cmd.Process.Signal(syscall.SIGSTOP)) },
		repair: func(s *site) { s.must(s.victim.cmd.Process.Signal(syscall.SIGCONT)) },
	},
	{
		name: "descriptors", title: "Out of file descriptors", harmless: true,
		inject: func(s *site) { s.limitDescriptors(0) },
		repair: func(s *site) { s.limitDescriptors(500) },
	},
	{
		name: "expired", title: "Certificate expired", harmless: true,
		inject: (*site).expireCertificate,
		repair: func(s *site) { s.replaceCertificate(time.Hour) },
	},
	{
		name: "no-nodes", title: "All nodes were down", harmless: true,
		inject: func(s *site) {
			s.kill("node-1")
			time.Sleep(2 * doorReaction)
			if got := s.request(http.MethodGet, "/readyz"); got != "503 not ready\n" {
				s.Errorf("the front door leads to no gateway during the outage: %s", got)
			}
			s.start("node-1")
		},
	},
	{
		name: "outage", title: "All nodes and gateways were down",
		inject: func(s *site) {
			s.stopGateway(s.victim)
			s.stopGateway(s.survivor)
			s.kill("node-1")
			time.Sleep(2 * doorReaction)
			s.start("node-1")
			s.startGateway(s.survivor)
		},
	},
}

// drain retries a request to drain a gateway, which is refused until the second gateway has reported its spare capacity.
func (s *site) drain(req *linkpb.DrainGateway) {
	links := operate(s.T, s.state())
	eventually(s.T, req.String(), func() bool {
		return links.Ask(s.Context(), link.MethodDrainGateway, req, new(linkpb.DrainGatewayReply)) == nil
	})
}

// limitDescriptors sets the first gateway's open-file limit so that it can open only the given number of additional files.
func (s *site) limitDescriptors(more uint64) {
	pid := s.victim.cmd.Process.Pid
	var limit unix.Rlimit
	s.must(unix.Prlimit(pid, unix.RLIMIT_NOFILE, nil, &limit))
	open, err := os.ReadDir(fmt.Sprintf("/proc/%d/fd", pid))
	s.must(err)
	limit.Cur = uint64(len(open)) + more
	s.must(unix.Prlimit(pid, unix.RLIMIT_NOFILE, &limit, nil))
}

func (s *site) replaceCertificate(left time.Duration) {
	until := s.issue(s.victim, left)
	eventually(s.T, "the new certificate", func() bool { return s.servesUntil(until) })
}

func (s *site) servesUntil(until time.Time) bool {
	metric := fmt.Sprintf("teahouse_public_certificate_until_timestamp_seconds %g\n", float64(until.Unix()))
	return strings.Contains(s.victim.get("/metrics"), metric)
}

// expireCertificate lets a certificate expire in use. A gateway refuses one that has expired before it is loaded.
func (s *site) expireCertificate() {
	for left := 6 * time.Second; left < 2*time.Minute; left *= 2 {
		until := s.issue(s.victim, left)
		time.Sleep(time.Until(until))
		if s.servesUntil(until) {
			return
		}
	}
	s.Fatal("the gateway has loaded no certificate before its expiry")
}

// TestFrontDoors breaks one of two gateways behind each front door, with the shipped configurations and real proxies. New and
// displaced players must reach the other gateway, and players that are still served must keep their connections.
func TestFrontDoors(t *testing.T) {
	slow(t)
	t.Parallel()
	for _, tool := range []string{"haproxy", "nginx", "keepalived", "mariadbd", "ip", "nft", "curl", "node"} {
		if _, err := exec.LookPath(tool); err != nil {
			t.Skip(tool, "is not installed")
		}
	}
	if _, err := os.Stat("../../gateway/web/node_modules/ws"); err != nil {
		t.Skip("the npm client needs its dependencies: npm ci --prefix gateway/web")
	}
	program := *doorsGateway
	if program == "" {
		program = filepath.Join(t.TempDir(), "gateway")
		thisTree(t, filepath.Dir(program), "./gateway")
	}
	var cases errgroup.Group
	cases.SetLimit(len(frontDoors)) // more than -parallel, because a case mostly waits
	var table [][]string
	for _, fault := range gatewayFaults {
		row := make([]string, len(frontDoors))
		table = append(table, row)
		for i, door := range frontDoors {
			chosen := *allDoors || door.inCI == fault.name
			if !chosen || slices.Contains(door.impossible, fault.name) {
				continue
			}
			cases.Go(func() error {
				t.Run(door.name+"_"+fault.name, func(t *testing.T) {
					if *doorsInside && os.Getpid() == 1 {
						door.survive(newSite(t, program), fault)
					} else {
						row[i] = runInNamespaces(t, "-doors-inside", "-doors-gateway="+program, fmt.Sprint("-doors=", *allDoors))
					}
				})
				return nil
			})
		}
	}
	cases.Wait()
	if *allDoors && !*doorsInside {
		for i, row := range table {
			fmt.Printf("| %s | %s |\n", gatewayFaults[i].title, strings.Join(row, " | "))
		}
	}
}

// runInNamespaces runs the current subtest again as the first process of new namespaces, and returns the result that it logs.
func runInNamespaces(t *testing.T, flags ...string) string {
	cmd := exec.Command(os.Args[0], append([]string{"-test.v", "-test.run=^" + t.Name() + "$", fmt.Sprint("-test.timeout=", 2*patience)}, flags...)...)
	cmd.Env = append(os.Environ(), "no_proxy=*", "NO_PROXY=*")
	cmd.SysProcAttr = &syscall.SysProcAttr{Cloneflags: unix.CLONE_NEWNET | unix.CLONE_NEWPID, Unshareflags: unix.CLONE_NEWNS}
	out, err := cmd.CombinedOutput()
	if errors.Is(err, os.ErrPermission) {
		t.Skip("no network of its own: ", err)
	}
	result := regexp.MustCompile(`result: (.*)`).FindSubmatch(out)
	if err != nil || result == nil {
		t.Fatalf("%v\n%s", err, out)
	}
	t.Logf("%s", result[0])
	return string(result[1])
}

// survive injects one fault into a gateway behind this front door, and checks what happens to connected and new players.
func (door frontDoor) survive(s *site, fault gatewayFault) {
	among := func(faults []string) bool { return slices.Contains(faults, fault.name) }
	s.victim.flags, s.survivor.flags = slices.Concat(door.flags, fault.flags), door.flags
	s.startGateway(s.victim)
	door.open(s)
	connected, arriving := s.newParty(door.schemes), s.newParty(door.schemes)
	s.must(connected.served())
	if door.extend != nil {
		door.extend(s)
	}
	s.startGateway(s.survivor)
	if door.steers {
		time.Sleep(doorReaction)
	}

	fault.inject(s)
	if among(door.stays) {
		s.keepsConnections(connected, 0)
		if got := s.request(http.MethodPost, "/api/v1/auth/guest"); !strings.HasPrefix(got, "503 ") {
			s.Errorf("a new player gets %s", got)
		}
		s.Log("result: refused / kept")
		return
	}
	arrived, returned := s.failover(arriving, connected)
	if door.steers {
		eventually(s.T, "the front door to avoid the broken gateway", s.steered)
	}
	if door.verify != nil {
		door.verify(s)
	}
	if fault.finish != nil {
		fault.finish(s)
		s.must(connected.served())
	}
	if fault.harmless && !among(door.evicts) {
		s.keepsConnections(connected, 0)
		s.Logf("result: %.1f / kept", arrived.Seconds())
	} else {
		s.Logf("result: %.1f / %.1f", arrived.Seconds(), returned.Seconds())
	}
	if !*allDoors {
		return
	}

	slowest := max(arrived, returned)
	if among(door.unnoticed) {
		slowest = arrived
	}
	if slowest > failoverLimit && !among(door.coinToss) {
		s.Errorf("the failover took %v, more than %v", slowest, failoverLimit)
	}
	if fault.repair != nil {
		s.Log("the repaired gateway displaces no player, and can take over")
		lost := connected.lost()
		fault.repair(s)
		eventually(s.T, "the repaired gateway to accept clients", func() bool { return s.victim.get("/acceptz") != "" })
		s.keepsConnections(connected, lost)
		s.stopGateway(s.survivor)
		s.must(arriving.served())
	}
}

// failover measures how long it takes until the last player of each party is served.
func (s *site) failover(arriving, connected *party) (arrived, returned time.Duration) {
	began := time.Now()
	var both errgroup.Group
	both.Go(func() error {
		defer func() { arrived = time.Since(began) }()
		return arriving.served()
	})
	both.Go(func() error {
		defer func() { returned = time.Since(began) }()
		return connected.served()
	})
	s.must(both.Wait())
	lost := connected.lost()
	s.must(connected.served())
	if connected.lost() > lost { // a virtual IP has moved since the first call
		returned = time.Since(began)
	}
	return arrived, returned
}

// keepsConnections gives the front door time to disconnect the players, and fails if it does.
func (s *site) keepsConnections(p *party, lostBefore int64) {
	s.Helper()
	time.Sleep(doorReaction)
	s.must(p.served())
	if lost := p.lost() - lostBefore; lost > 0 {
		s.Errorf("%d connections were lost although their gateway could serve them", lost)
	}
}
