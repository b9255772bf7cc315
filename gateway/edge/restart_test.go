package edge

import (
	"bytes"
	"context"
	"encoding/binary"
	"flag"
	"io"
	"net"
	"net/netip"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	"google.golang.org/protobuf/proto"

	"teahouse/gateway/edge/handover"
	"teahouse/gateway/edge/handover/handoverpb"
	"teahouse/gateway/session"
	"teahouse/pkg/client"
	"teahouse/pkg/cluster/peer"
	"teahouse/pkg/cluster/peer/peertest"
	"teahouse/pkg/wire"
	"teahouse/pkg/wire/wirepb"
)

var update = flag.Bool("update", false, "write testdata/handover-N.bin, which is read for ever, anew: only if there was no release with that N")

// recording is an environment variable with the path of a pipe. If it is set, the test binary acts as the new process of a hot restart, and
// writes the handover messages to the pipe instead of taking over.
const recording = "TEAHOUSE_RECORDING"

// The message kinds of package handover, and the size of its header (kind, body length, number of descriptors). They are repeated here
// because no release may change them.
const (
	begins, ready, opens, group, have, done = 1, 2, 3, 4, 5, 6
	head                                    = 7
)

func message(kind byte, m proto.Message) []byte {
	body, err := proto.Marshal(m)
	if err != nil {
		panic(err)
	}
	return append(append(binary.BigEndian.AppendUint32([]byte{kind}, uint32(len(body))), 0, 0), body...)
}

// record acts as the new process of a hot restart, and copies the messages that it receives to pipe.
func record(pipe string) error {
	c, err := net.FileConn(os.NewFile(3, "handover"))
	if err != nil {
		return err
	}
	var all []byte
	for {
		b := make([]byte, head)
		if _, err := io.ReadFull(c, b); err != nil { // a plain read makes the kernel close the attached descriptors
			return err
		}
		b = append(b, make([]byte, binary.BigEndian.Uint32(b[1:]))...)
		if _, err := io.ReadFull(c, b[head:]); err != nil {
			return err
		}
		all = append(all, b...)
		switch b[0] {
		case begins:
			_, err = c.Write(message(ready, &handoverpb.Ready{Image: session.ImageVersion}))
		case group:
			_, err = c.Write(message(have, nil))
		case done:
			return os.WriteFile(pipe, all, 0o600)
		}
		if err != nil {
			return err
		}
	}
}

// This build can take over the recorded handover of release 0.9.0, and the clients' sessions continue.
func TestHandoverOfOldBuilds(t *testing.T) {
	now := capture(t)
	if *update {
		if err := os.WriteFile("testdata/handover-1.bin", now, 0o644); err != nil {
			t.Fatal(err)
		}
	}
	t.Run("this build", func(t *testing.T) { replay(t, now) })
	old, err := filepath.Glob("testdata/handover-*.bin")
	if err != nil || len(old) == 0 {
		t.Fatalf("no captured ones: %v", err)
	}
	for _, file := range old {
		t.Run(filepath.Base(file), func(t *testing.T) {
			all, err := os.ReadFile(file)
			if err != nil {
				t.Fatal(err)
			}
			replay(t, all)
		})
	}
}

// capture returns the handover messages of a gateway with three clients: one has received the first event of its table, one has only logged
// in, and one uses WebSocket.
func capture(t *testing.T) []byte {
	pipe := filepath.Join(t.TempDir(), "pipe")
	if err := syscall.Mkfifo(pipe, 0o600); err != nil {
		t.Fatal(err)
	}
	t.Setenv(recording, pipe)
	signer := newSigner(t)
	reg := newFakeRegistry()
	node := startNode(t, "node-a", 1, signer)
	node.begin()
	reg.show(node)
	bound, restart, ended, told := make(chan map[string]string, 1), make(chan struct{}, 1), make(chan error, 1), make(chan string, 8)
	go func() {
		ended <- Run(t.Context(), Config{
			Transport: peertest.Transport(t, peer.RoleGateway, "gateway-1"), Listen: "127.0.0.1:0", Registry: reg, Verifier: signer.Verifier(),
			Program: func() string { return os.Args[0] }, Args: []string{}, Setup: []byte("setup"), Notify: func(state string) { told <- state },
			AccessLog: pipe + ".log", LogFormat: "json", Restart: restart, Ready: func(a map[string]string) { bound <- a },
		})
	}()
	addr := receive(t, bound)["client"]
	receive(t, reg.registered)
	var clients []*client.Client
	for _, url := range []string{addr, addr, "ws://" + addr} {
		c, err := client.Dial(t.Context(), client.Config{Addr: url, BackoffMin: time.Hour, BackoffMax: time.Hour})
		if err != nil {
			t.Fatal(err)
		}
		defer c.Close()
		clients = append(clients, c)
	}
	tab, err := clients[0].Attach(t.Context(), table)
	if err == nil {
		_, err = tab.Move(t.Context(), 1, []byte("first"))
	}
	if err != nil {
		t.Fatal(err)
	}
	if e, err := tab.Receive(t.Context()); err != nil || e.Number != 1 {
		t.Fatalf("%v, %v", e, err)
	}
	restart <- struct{}{}
	if err := receive(t, ended); err != nil {
		t.Fatal(err)
	}
	if lines := readAccessLog(pipe + ".log"); len(lines) > 0 {
		t.Errorf("the old process logs connections that are still open: %+v", lines)
	}
	close(told)
	var states []string
	for state := range told {
		state, _, _ = strings.Cut(state, "=")
		states = append(states, state)
	}
	if !slices.Equal(states, []string{"READY", "RELOADING", "MAINPID"}) {
		t.Errorf("systemd hears %v", states)
	}
	all, err := os.ReadFile(pipe)
	if err != nil {
		t.Fatal(err)
	}
	return all
}

// replay makes a gateway take over from the captured messages.
func replay(t *testing.T, all []byte) {
	log := filepath.Join(t.TempDir(), "access.log")
	signer := newSigner(t)
	reg := newFakeRegistry()
	node := startNode(t, "node-a", 1, signer)
	node.begin("first", "second")
	reg.show(node)
	old, next := pair(t)
	defer old.Close()
	go io.Copy(io.Discard, old) // returns when old is closed
	var frames, web []net.Conn
	for len(all) > 0 {
		size := head + int(binary.BigEndian.Uint32(all[1:]))
		var fds []int
		switch m := all[:size]; m[0] {
		case begins:
			begin := new(handoverpb.Begin)
			if err := proto.Unmarshal(m[head:], begin); err != nil {
				t.Fatal(err)
			}
			if !slices.Equal(begin.Listeners, []string{forClients}) || string(begin.Setup) != "setup" || begin.Run == 0 {
				t.Errorf("it begins with %v", begin)
			}
			fds = append(fds, listener(t))
		case group:
			g := new(handoverpb.Group)
			if err := proto.Unmarshal(m[head:], g); err != nil {
				t.Fatal(err)
			}
			for _, c := range g.Clients {
				mine, theirs := pair(t)
				defer mine.Close()
				if fds = append(fds, int(theirs.Fd())); len(c.Session.Framer) > 0 {
					web = append(web, mine)
				} else if c.Session.Caller.Stream.Table != 0 {
					frames = append([]net.Conn{mine}, frames...)
				} else {
					frames = append(frames, mine)
				}
			}
		}
		if _, _, err := old.WriteMsgUnix(all[:head], syscall.UnixRights(fds...), nil); err != nil {
			t.Fatal(err)
		}
		if _, err := old.Write(all[head:size]); err != nil {
			t.Fatal(err)
		}
		all = all[size:]
	}
	if len(frames) != 2 || len(web) != 1 {
		t.Fatalf("%d clients speak frames and %d WebSocket, want 2 and 1", len(frames), len(web))
	}
	before, err := handover.From(next)
	if err != nil {
		t.Fatal(err)
	}
	ctx, end := context.WithCancel(t.Context())
	defer end()
	ended := make(chan error, 1)
	go func() {
		ended <- Run(ctx, Config{
			Transport: peertest.Transport(t, peer.RoleGateway, "gateway-1"), Listen: "127.0.0.1:0", Registry: reg, Verifier: signer.Verifier(), Before: before, Drain: -1,
			AccessLog: log, LogFormat: "json",
			Trust: []netip.Prefix{netip.MustParsePrefix("127.0.0.1/32")},
		})
	}()
	receive(t, reg.registered)

	ping, err := wire.AppendEnvelope(nil, &wirepb.Envelope{Body: &wirepb.Envelope_Ping{Ping: &wirepb.Ping{Nonce: 7}}})
	if err != nil {
		t.Fatal(err)
	}
	for i, c := range frames {
		if _, err := c.Write(ping); err != nil {
			t.Fatal(err)
		}
		in := wire.NewReader(c, 1<<20, 4096)
		for pong, events := false, []uint64(nil); !pong || i == 0 && len(events) == 0; {
			body, err := in.Next()
			if err != nil {
				t.Fatalf("client %d: %v", i, err)
			}
			e, err := wire.ParseEnvelope(body)
			if err != nil {
				t.Fatal(err)
			}
			pong = pong || e.GetPong().GetNonce() == 7
			if p := e.GetPush(); p.GetKind() == wirepb.Push_EVENT {
				if events = append(events, p.Number); p.Number != 2 {
					t.Errorf("it hears the events %d", events)
				}
			}
		}
	}
	if _, err := web[0].Write([]byte{0x89, 0x81, 0, 0, 0, 0, '?'}); err != nil {
		t.Fatal(err)
	}
	for heard := []byte(nil); !bytes.Contains(heard, []byte{0x8a, 1, '?'}); {
		b := make([]byte, 512)
		n, err := web[0].Read(b)
		if err != nil {
			t.Fatalf("no answer over WebSocket: %v", err)
		}
		heard = append(heard, b[:n]...)
	}
	end()
	for _, c := range append(frames, web...) { // close each client at EOF, so that the gateway need not wait for it
		go func() { // ends with the connection
			io.Copy(io.Discard, c)
			c.Close()
		}()
	}
	if err := receive(t, ended); err != nil {
		t.Error(err)
	}
	var transports []string
	for _, line := range readAccessLog(log) {
		transports = append(transports, line.Transport)
		if line.Reason != "drained" || line.Player == "" || !strings.HasPrefix(line.Client, "127.0.0.1") || line.Partial || line.Calls == 0 {
			t.Errorf("the new process logs %+v", line)
		}
	}
	slices.Sort(transports)
	if !slices.Equal(transports, []string{"tcp", "tcp", "ws"}) {
		t.Errorf("the new process logs %v", transports)
	}
}

// begin makes the node the cluster's only member, and sets the events of its table.
func (n *fakeNode) begin(events ...string) {
	n.mu.Lock()
	defer n.mu.Unlock()
	n.whole, n.events = true, events
}

// pair returns both ends of a socket pair. The second is a File, as a child process would inherit it.
func pair(t *testing.T) (*net.UnixConn, *os.File) {
	t.Helper()
	fds, err := syscall.Socketpair(syscall.AF_UNIX, syscall.SOCK_STREAM, 0)
	if err != nil {
		t.Fatal(err)
	}
	for _, fd := range fds {
		syscall.CloseOnExec(fd)
		syscall.SetNonblock(fd, true)
	}
	mine := os.NewFile(uintptr(fds[0]), "")
	defer mine.Close()
	c, err := net.FileConn(mine)
	if err != nil {
		t.Fatal(err)
	}
	c.SetDeadline(time.Now().Add(time.Minute))
	return c.(*net.UnixConn), os.NewFile(uintptr(fds[1]), "")
}

func listener(t *testing.T) int {
	t.Helper()
	ln, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	defer ln.Close()
	file, err := ln.(*net.TCPListener).File()
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { file.Close() })
	return int(file.Fd())
}
