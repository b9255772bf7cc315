//go:build unix

package edge

import (
	"bufio"
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"net"
	"net/netip"
	"os"
	"os/exec"
	"slices"
	"strings"
	"testing"
	"time"

	"golang.org/x/sys/unix"

	"teahouse/pkg/cluster/link"
	"teahouse/pkg/cluster/peer"
	"teahouse/pkg/cluster/peer/peertest"
	"teahouse/pkg/process/status"
)

const crowded = "TEAHOUSE_TEST_CROWDED"

// Even when a trusted address opens more connections than there are file descriptors, the gateway can reconnect to a node and answer on its
// status endpoint. The gateway runs in a child process, because the limit on open files is per process.
func TestClientsLeaveDescriptors(t *testing.T) {
	if os.Getenv(crowded) != "" {
		crowdedGateway(t)
		return
	}
	ctx, cancel := context.WithTimeout(t.Context(), 2*time.Minute)
	defer cancel()
	cmd := exec.CommandContext(ctx, os.Args[0], "-test.run=^TestClientsLeaveDescriptors$")
	cmd.Env = append(os.Environ(), crowded+"=1")
	var out bytes.Buffer
	cmd.Stderr = &out
	stdin, err := cmd.StdinPipe()
	if err != nil {
		t.Fatal(err)
	}
	stdout, err := cmd.StdoutPipe()
	if err != nil {
		t.Fatal(err)
	}
	if err := cmd.Start(); err != nil {
		t.Fatal(err)
	}
	said := bufio.NewReader(stdout)
	addr, err := said.ReadString('\n')
	if err != nil {
		t.Fatal(err)
	}
	for range 1000 {
		if c, err := net.Dial("tcp", strings.TrimSpace(addr)); err == nil {
			defer c.Close()
		}
	}
	io.WriteString(stdin, "full\n")
	rest, err := io.ReadAll(said)
	if err = errors.Join(err, cmd.Wait()); err != nil { // out is safe to read only after Wait
		t.Errorf("%v\n%s%s", err, rest, out.String())
	}
}

// crowdedGateway is the child process. It prints its address, and runs its checks once the parent writes "full" to its stdin.
func crowdedGateway(t *testing.T) {
	if err := unix.Setrlimit(unix.RLIMIT_NOFILE, &unix.Rlimit{Cur: 600, Max: 600}); err != nil {
		t.Fatal(err)
	}
	signer := newSigner(t)
	reg := newFakeRegistry()
	reg.show(startNode(t, "node-a", 1, signer))
	ready := make(chan map[string]string, 1)
	ctx, cancel := context.WithCancel(t.Context())
	ended := make(chan error, 1)
	var log bytes.Buffer // needs no lock, because the slog handler serializes its writes
	go func() {
		ended <- Run(ctx, Config{
			Transport: peertest.Transport(t, peer.RoleGateway, "gateway-1"), Listen: "127.0.0.1:0", Registry: reg, Verifier: signer.Verifier(), Drain: -1,
			Trust:  []netip.Prefix{netip.MustParsePrefix("127.0.0.1/32")},
			Status: status.Config{Listen: "127.0.0.1:0"}, Ready: func(a map[string]string) { ready <- a }, Logger: slog.New(slog.NewTextHandler(&log, nil)),
		})
	}()
	addresses := receive(t, ready)
	receive(t, reg.registered)
	fmt.Println(addresses["client"])
	if _, err := bufio.NewReader(os.Stdin).ReadString('\n'); err != nil {
		t.Fatal(err)
	}
	for askStatus(t, addresses["status"]).Door.Full == 0 {
		time.Sleep(10 * time.Millisecond)
	}
	reg.show(startNode(t, "node-b", 2, signer))
	linked := func(p link.Contact) bool { return p.Name == "node-b" && p.Linked }
	for began := time.Now(); !slices.ContainsFunc(askStatus(t, addresses["status"]).Peers, linked); time.Sleep(10 * time.Millisecond) {
		if time.Since(began) > time.Minute {
			t.Fatal("a node that comes back gets no link")
		}
	}
	cancel()
	if err := receive(t, ended); err != nil {
		t.Error(err)
	}
	if strings.Contains(log.String(), "accept failed") {
		t.Errorf("descriptors ran out:\n%s", log.String())
	}
}
