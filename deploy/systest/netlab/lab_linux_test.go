package netlab_test

import (
	"errors"
	"fmt"
	"io"
	"net"
	"os"
	"os/exec"
	"strings"
	"syscall"
	"testing"
	"time"

	"teahouse/deploy/systest/netlab"
)

func TestMain(m *testing.M) {
	status, again, err := netlab.Enter()
	if err != nil && !errors.Is(err, netlab.ErrForbidden) {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
	if again && err == nil {
		os.Exit(status)
	}
	os.Exit(m.Run())
}

func newLab(t *testing.T) *netlab.Lab {
	t.Helper()
	lab, err := netlab.New(1)
	if errors.Is(err, netlab.ErrForbidden) {
		t.Skip("no network of its own: ", err)
	}
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(lab.Close)
	return lab
}

// echo adds a host that runs an echo server, and returns its address.
func echo(t *testing.T, lab *netlab.Lab, name string) (addr string) {
	t.Helper()
	host, err := lab.Host(name)
	if err != nil {
		t.Fatal(err)
	}
	l, err := host.Listen("tcp", host.Addr().String()+":0")
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { l.Close() })
	go func() {
		for {
			conn, err := l.Accept()
			if err != nil {
				return
			}
			go func() { defer conn.Close(); io.Copy(conn, conn) }()
		}
	}()
	return l.Addr().String()
}

// say sends a line and returns how long its echo took.
func say(t *testing.T, conn net.Conn) time.Duration {
	t.Helper()
	begun := time.Now()
	if _, err := io.WriteString(conn, "ping"); err != nil {
		t.Fatal(err)
	}
	if _, err := io.ReadFull(conn, make([]byte, 4)); err != nil {
		t.Fatal(err)
	}
	return time.Since(begun)
}

func TestFaultsAreFelt(t *testing.T) {
	if os.Getenv("TEAHOUSE_SLOW") == "" {
		t.Skip("TEAHOUSE_SLOW is not set")
	}
	lab := newLab(t)
	addr := echo(t, lab, "server")
	dial := func() (net.Conn, error) { return net.DialTimeout("tcp", addr, 10*time.Second) }
	conn, err := dial()
	if err != nil {
		t.Fatal(err)
	}
	defer conn.Close()
	say(t, conn)

	lab.Set(netlab.Here, "server", netlab.Line{Delay: 80 * time.Millisecond})
	if took := say(t, conn); took < 80*time.Millisecond {
		t.Errorf("one way takes 80 ms, and there and back took %v", took)
	}
	lab.Set("server", netlab.Here, netlab.Line{Loss: 0.3})
	for range 20 {
		say(t, conn) // TCP retransmits
	}
	if c := lab.Counts("server", netlab.Here); c.Lost == 0 || c.Packets < 20 {
		t.Errorf("%+v", c)
	}

	lab.Between("server", netlab.Here, netlab.Line{Answer: netlab.Reject})
	if c, err := dial(); !errors.Is(err, syscall.ECONNREFUSED) {
		t.Errorf("a line that rejects: %v, %v", c, err)
	}
	lab.Mend()
	say(t, conn) // the connection has survived
	lab.Set(netlab.Here, "server", netlab.Line{Answer: netlab.Reset})
	if _, err := io.WriteString(conn, "ping"); err != nil {
		t.Fatal(err)
	}
	if _, err := conn.Read(make([]byte, 4)); !errors.Is(err, syscall.ECONNRESET) {
		t.Errorf("a line that resets: %v", err)
	}
}

func TestProgramsSeeTheLabOnly(t *testing.T) {
	lab := newLab(t)
	for i, name := range []string{"a", "b"} {
		host, err := lab.Host(name)
		if err != nil {
			t.Fatal(err)
		}
		var out strings.Builder
		cmd := exec.Command("cat", "/proc/net/fib_trie")
		cmd.Stdout = &out
		if err := host.Start(cmd); err != nil {
			t.Fatal(err)
		}
		if err := cmd.Wait(); err != nil {
			t.Fatal(err)
		}
		if own, other := fmt.Sprintf("10.77.0.%d\n", i+2), fmt.Sprintf("10.77.0.%d\n", 3-i); !strings.Contains(out.String(), own) || strings.Contains(out.String(), other) {
			t.Errorf("%s has these addresses:\n%s", name, &out)
		}
	}
}
