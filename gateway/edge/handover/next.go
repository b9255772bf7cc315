package handover

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net"
	"os"
	"os/exec"
	"syscall"
	"time"

	"golang.org/x/sys/unix"

	"teahouse/gateway/edge/handover/handoverpb"
)

// inheritedFD is the channel's descriptor in the new process, and variable is the environment variable that announces it.
const (
	inheritedFD = 3
	variable    = "TEAHOUSE_HANDOVER"
)

// replies is the time limit for sending a message and, for a batch, receiving its acknowledgement.
const replies = 5 * time.Second

// Listener is a listening socket with its configured address. Asked is empty if the settings do not determine the address, as
// with systemd socket activation.
type Listener struct {
	net.Listener
	Asked string
}

// Config says how to start the next process.
type Config struct {
	Begin *handoverpb.Begin // the first message; Start fills in its Listeners and Asked
	// Listeners are the listening sockets, by name.
	Listeners map[string]Listener
	// Program is the path of the executable. Default: the file that os.Args[0] names now.
	Program string
	// Args are the arguments after the program's name.
	Args []string
}

// Next is the new process, as the old one sees it. Its methods must not be called concurrently.
type Next struct {
	cmd *exec.Cmd
	to  channel
}

// Start starts the new process, with this one's environment and standard streams.
func Start(cfg Config) (_ *Next, err error) {
	path := cfg.Program
	if path == "" {
		if path, err = exec.LookPath(os.Args[0]); err != nil { // os.Executable would name the old build after a move or a symlink change
			return nil, fmt.Errorf("handover: %w", err)
		}
	}
	pair, err := sockets()
	if err != nil {
		return nil, fmt.Errorf("handover: %w", err)
	}
	theirs := os.NewFile(uintptr(pair[1]), "handover")
	defer theirs.Close()
	to, err := open(os.NewFile(uintptr(pair[0]), "handover"))
	if err != nil {
		return nil, err
	}
	defer func() {
		if err != nil {
			to.Close()
		}
	}()
	begin, fds := cfg.Begin, []int(nil)
	for name, ln := range cfg.Listeners {
		fd, err := duplicate(ln.Listener.(syscall.Conn))
		if err != nil {
			return nil, fmt.Errorf("handover: %w", err)
		}
		defer syscall.Close(fd)
		begin.Listeners, begin.Asked, fds = append(begin.Listeners, name), append(begin.Asked, ln.Asked), append(fds, fd)
	}
	cmd := exec.Command(path, cfg.Args...)
	cmd.Env = append(os.Environ(), variable+"=1")
	cmd.Stdin, cmd.Stdout, cmd.Stderr = os.Stdin, os.Stdout, os.Stderr
	cmd.ExtraFiles = []*os.File{theirs}
	if err := cmd.Start(); err != nil {
		return nil, fmt.Errorf("handover: %w", err)
	}
	n := &Next{cmd, to}
	if err := to.send(kindBegin, begin, fds...); err != nil {
		n.Kill()
		return nil, fmt.Errorf("handover: %w", err)
	}
	return n, nil
}

// duplicate duplicates a socket's descriptor. os.File.Fd would switch the socket to blocking mode, also for this process.
func duplicate(c syscall.Conn) (fd int, err error) {
	raw, err := c.SyscallConn()
	if err != nil {
		return 0, err
	}
	failed := raw.Control(func(own uintptr) { fd, err = unix.FcntlInt(own, unix.F_DUPFD_CLOEXEC, 0) })
	return fd, errors.Join(failed, err)
}

// sockets returns a socket pair that other children of this process do not inherit.
func sockets() (pair [2]int, err error) {
	syscall.ForkLock.RLock()
	defer syscall.ForkLock.RUnlock()
	if pair, err = syscall.Socketpair(syscall.AF_UNIX, syscall.SOCK_STREAM, 0); err == nil {
		syscall.CloseOnExec(pair[0])
		syscall.CloseOnExec(pair[1])
	}
	return pair, err
}

// PID returns the new process's id.
func (n *Next) PID() int { return n.cmd.Process.Pid }

// Ready waits until the new process can serve, or returns the reason why it cannot.
func (n *Next) Ready(ctx context.Context) (*handoverpb.Ready, error) {
	defer context.AfterFunc(ctx, func() { n.to.SetReadDeadline(time.Unix(1, 0)) })()
	m := new(handoverpb.Ready)
	_, fds, err := n.to.receive(m, kindReady)
	closeAll(fds)
	switch {
	case ctx.Err() != nil:
		return nil, fmt.Errorf("handover: the new process is not ready: %w", context.Cause(ctx))
	case err != nil:
		return nil, fmt.Errorf("handover: the new process exited, see its log or standard error: %w", err)
	case m.Failed != "":
		return nil, fmt.Errorf("handover: the new process has failed: %s", m.Failed)
	}
	return m, nil
}

// Open lets the new process accept clients.
func (n *Next) Open() error { return n.to.send(kindOpen, nil) }

// Client is a connection that is handed over, with its session state.
type Client struct {
	*handoverpb.Client
	FD int
}

// ErrFull means that the new process is alive but has no room. The clients not yet handed over stay with the old one.
var ErrFull = errors.New("handover: the new process is at its connection limit")

// Pass hands over at most MaxGroup clients. After an error they still belong to this process, and the new one is dead unless
// the error is ErrFull. If the new process dies just after acknowledging them, only the next call fails.
func (n *Next) Pass(clients []Client) error {
	m := &handoverpb.Group{}
	var fds []int
	for _, c := range clients {
		m.Clients, fds = append(m.Clients, c.Client), append(fds, c.FD)
	}
	n.to.SetDeadline(time.Now().Add(replies))
	err := n.to.send(kindGroup, m, fds...)
	if err == nil {
		err = n.has()
	}
	if err != nil && !errors.Is(err, ErrFull) { // kill the new process before this one resumes serving the clients
		n.kill()
		if n.to.SetDeadline(time.Now().Add(replies)); !errors.Is(err, os.ErrDeadlineExceeded) || n.has() != nil { // an acknowledgement that arrived just after the timeout still counts
			return fmt.Errorf("handover: the new process has failed: %w", err)
		}
		err = nil
	}
	return cmp.Or(err, n.to.SetDeadline(time.Time{}))
}

// has waits for the acknowledgement of a batch.
func (n *Next) has() error {
	k, strange, err := n.to.receive(nil, kindHave, kindFull)
	closeAll(strange)
	if err == nil && k == kindFull {
		err = ErrFull
	}
	return err
}

// Done tells the new process that the handover is complete. The channel stays open until this process exits.
func (n *Next) Done() error {
	n.to.SetDeadline(time.Now().Add(replies))
	return n.to.send(kindDone, nil)
}

// SendHistory sends this process's last message, after Done.
func (n *Next) SendHistory(m *handoverpb.History) error {
	n.to.SetDeadline(time.Now().Add(replies))
	return n.to.send(kindHistory, m)
}

// End tells the new process to shut down, and waits until it has exited. It sends a message rather than a signal, because the
// supervisor may have signalled both processes, and a second signal ends a process at once.
func (n *Next) End() {
	n.to.SetDeadline(time.Now().Add(replies))
	if n.to.send(kindEnd, nil) != nil {
		n.cmd.Process.Signal(syscall.SIGTERM)
	}
	n.cmd.Wait()
	n.to.Close()
}

// Kill kills the new process and waits until it has exited.
func (n *Next) Kill() {
	n.kill()
	n.to.Close()
}

func (n *Next) kill() {
	n.cmd.Process.Kill()
	n.cmd.Wait()
}
