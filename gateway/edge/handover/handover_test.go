package handover

import (
	"errors"
	"fmt"
	"io"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"syscall"
	"testing"
	"time"

	"golang.org/x/sys/unix"

	"teahouse/gateway/edge/handover/handoverpb"
	"teahouse/gateway/session/imagepb"
)

// ends returns both ends of a handover channel.
func ends(t *testing.T) (old, next channel) {
	t.Helper()
	pair, err := sockets()
	if err != nil {
		t.Fatal(err)
	}
	for i, c := range []*channel{&old, &next} {
		if *c, err = open(os.NewFile(uintptr(pair[i]), "")); err != nil {
			t.Fatal(err)
		}
		c.SetDeadline(time.Now().Add(time.Minute))
		t.Cleanup(func() { c.Close() })
	}
	return old, next
}

// client returns a Client whose descriptor is the write end of a pipe, and the read end, on which the test sees what its owner writes.
func client(t *testing.T, id uint64) (Client, *os.File) {
	t.Helper()
	r, w, err := os.Pipe()
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { r.Close() })
	fd, err := syscall.Dup(int(w.Fd()))
	if err != nil {
		t.Fatal(err)
	}
	w.Close()
	return Client{&handoverpb.Client{Session: &imagepb.Session{Id: id}}, fd}, r
}

func TestPass(t *testing.T) {
	old, next := ends(t)
	n, b := &Next{to: old}, &Before{from: next}
	var all []Client
	var hear []*os.File
	for id := range uint64(MaxGroup) {
		c, r := client(t, id)
		all, hear = append(all, c), append(hear, r)
	}
	passed := make(chan error, 1)
	go func() { passed <- errors.Join(n.Pass(all), n.Done()) }()
	got, err := b.Next()
	if err != nil || len(got) != MaxGroup {
		t.Fatalf("%d clients, %v", len(got), err)
	}
	if _, err := b.Next(); err != io.EOF || b.Alone() {
		t.Fatalf("after the last one: %v, alone %v", err, b.Alone())
	}
	if err := <-passed; err != nil {
		t.Fatal(err)
	}
	for i, c := range got {
		syscall.Close(all[i].FD)
		if _, err := syscall.Write(c.FD, []byte{byte(c.Session.Id)}); err != nil {
			t.Fatal(err)
		}
		syscall.Close(c.FD)
		if word, err := io.ReadAll(hear[i]); err != nil || len(word) != 1 || word[0] != byte(i) {
			t.Fatalf("client %d hears %v, %v", i, word, err)
		}
	}
}

// Clients for which the new process has no room stay with the old one, and the new process is not killed.
func TestFull(t *testing.T) {
	old, next := ends(t)
	n, b := &Next{to: old}, &Before{from: next, Room: func() int { return 1 }}
	one, hears := client(t, 1)
	two, _ := client(t, 2)
	passed := make(chan error, 1)
	go func() {
		if err := n.Pass([]Client{one, two}); err != ErrFull {
			passed <- fmt.Errorf("two clients, one seat: %w", err)
			return
		}
		// Announce two descriptors and send one, as happens when the receiver is at its limit on open files.
		old.WriteMsgUnix([]byte{byte(kindGroup), 0, 0, 0, 0, 0, 2}, syscall.UnixRights(one.FD), nil)
		if err := n.has(); err != ErrFull {
			passed <- fmt.Errorf("a lost descriptor: %w", err)
			return
		}
		passed <- n.Pass([]Client{two})
	}()
	got, err := b.Next()
	if err != nil || len(got) != 1 || got[0].Session.Id != 2 {
		t.Fatalf("%v, %v", got, err)
	}
	if err := <-passed; err != nil {
		t.Fatal(err)
	}
	syscall.Write(one.FD, []byte("here"))
	syscall.Close(one.FD)
	if word, err := io.ReadAll(hears); string(word) != "here" || err != nil {
		t.Errorf("who stays says %q, %v", word, err)
	}
	syscall.Close(two.FD)
	syscall.Close(got[0].FD)
}

// If the old process dies after sending a batch, the new process keeps those clients.
func TestOldProcessDies(t *testing.T) {
	old, next := ends(t)
	b := &Before{from: next}
	c, _ := client(t, 7)
	if err := old.send(kindGroup, &handoverpb.Group{Clients: []*handoverpb.Client{c.Client}}, c.FD); err != nil {
		t.Fatal(err)
	}
	syscall.Close(c.FD)
	old.Close()
	got, err := b.Next()
	if err != nil || len(got) != 1 || got[0].Session.Id != 7 {
		t.Fatalf("%v, %v", got, err)
	}
	syscall.Close(got[0].FD)
	if _, err := b.Next(); err != io.EOF || !b.Alone() {
		t.Errorf("then %v, alone %v", err, b.Alone())
	}
}

// After an End message, the new process knows that it must shut down, and does not take the old process for dead.
func TestEnd(t *testing.T) {
	old, next := ends(t)
	b := &Before{from: next}
	if err := old.send(kindEnd, nil); err != nil {
		t.Fatal(err)
	}
	if got, err := b.Next(); err != io.EOF || len(got) > 0 || !b.Ends() || b.Alone() {
		t.Errorf("%v, %v, ends %v, alone %v", got, err, b.Ends(), b.Alone())
	}
}

// A message of an unexpected kind is rejected, and the descriptors that came with it are closed.
func TestOutOfTurn(t *testing.T) {
	old, next := ends(t)
	b := &Before{from: next}
	c, hears := client(t, 7)
	if err := old.send(kindHave, nil, c.FD); err != nil {
		t.Fatal(err)
	}
	syscall.Close(c.FD)
	if got, err := b.Next(); err == nil || b.Alone() {
		t.Errorf("%v, alone %v", got, b.Alone())
	}
	if _, err := io.ReadAll(hears); err != nil {
		t.Error(err)
	}
}

// A listener is inherited only if both processes are configured with the same address, or if it did not come from the settings.
func TestListener(t *testing.T) {
	for _, test := range []struct {
		was, asked string
		inherits   bool
	}{{"a:1", "a:1", true}, {"a:1", "a:2", false}, {"", "a:2", true}} {
		ln, err := net.Listen("tcp", "127.0.0.1:0")
		if err != nil {
			t.Fatal(err)
		}
		b := &Before{listeners: map[string]Listener{"client": {ln, test.was}}}
		if got := b.Listener("client", test.asked); (got.Listener != nil) != test.inherits || got.Listener != nil && got.Asked != test.was {
			t.Errorf("asked for %q, then for %q: it has %+v", test.was, test.asked, got)
		}
		b.Close()
		if ln.Close() == nil != test.inherits {
			t.Errorf("asked for %q, then for %q: who closes the socket is unclear", test.was, test.asked)
		}
	}
}

// Start must leave the listeners non-blocking: closing a blocking listener hangs until the next client connects.
func TestFailedStartLeavesListeners(t *testing.T) {
	ln, err := net.ListenTCP("tcp", &net.TCPAddr{IP: net.IPv4(127, 0, 0, 1)})
	if err != nil {
		t.Fatal(err)
	}
	defer ln.Close()
	if _, err := Start(Config{Program: "/nowhere", Begin: new(handoverpb.Begin), Listeners: map[string]Listener{"clients": {Listener: ln}}}); err == nil {
		t.Fatal("it has started")
	}
	raw, err := ln.SyscallConn()
	if err != nil {
		t.Fatal(err)
	}
	raw.Control(func(fd uintptr) {
		if flags, err := unix.FcntlInt(fd, unix.F_GETFL, 0); err != nil || flags&unix.O_NONBLOCK == 0 {
			t.Errorf("flags %#x, %v", flags, err)
		}
	})
}

// Start runs the program that os.Args[0] names now, because releases are often installed by changing a symbolic link.
func TestStartsWhatHasItsNameNow(t *testing.T) {
	current := filepath.Join(t.TempDir(), "gateway")
	shell, err := exec.LookPath("sh")
	if err = errors.Join(err, os.Symlink(shell, current)); err != nil {
		t.Fatal(err)
	}
	defer func(name string) { os.Args[0] = name }(os.Args[0])
	os.Args[0] = current
	n, err := Start(Config{Begin: new(handoverpb.Begin), Args: []string{"-c", "head -c1 <&3 >/dev/null; exit 7"}})
	if err != nil {
		t.Fatal(err)
	}
	defer n.to.Close()
	if err := n.cmd.Wait(); n.cmd.ProcessState.ExitCode() != 7 {
		t.Errorf("another program has run: %v", err)
	}
}
