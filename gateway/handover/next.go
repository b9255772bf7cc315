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

	"teahouse/gateway/handover/handoverpb"
)

// inheritedFD is the descriptor of the channel in the new process, and variable tells it that there is one.
const (
	inheritedFD = 3
	variable    = "TEAHOUSE_HANDOVER"
)

// replies bounds the wait for a word about a group.
const replies = 5 * time.Second

// Listener is a listening socket, and the address that the settings ask for; empty = they do not decide, as where systemd holds the socket.
type Listener struct {
	net.Listener
	Asked string
}

// Config says how to start the next process.
type Config struct {
	Begin *handoverpb.Begin // without Listeners
	// Listeners are the listening sockets, by what they are for.
	Listeners map[string]Listener
	// Program is a file. Default: the one that is on disk now under the name by which this process was started.
	Program string
	// Args are those behind the program's name.
	Args []string
}

// Next is the process that is to take this one's place. Its methods are called one at a time.
type Next struct {
	cmd *exec.Cmd
	to  channel
}

// Start starts it. It has the same environment, standard input and output.
func Start(cfg Config) (_ *Next, err error) {
	path := cfg.Program
	if path == "" {
		if path, err = exec.LookPath(os.Args[0]); err != nil { // os.Executable would follow this build when it is moved, or a link is turned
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

// duplicate returns another descriptor of a socket. os.File.Fd would make it a blocking one, also for this process.
func duplicate(c syscall.Conn) (fd int, err error) {
	raw, err := c.SyscallConn()
	if err != nil {
		return 0, err
	}
	failed := raw.Control(func(own uintptr) { fd, err = unix.FcntlInt(own, unix.F_DUPFD_CLOEXEC, 0) })
	return fd, errors.Join(failed, err)
}

// sockets are a pair that no other child of this process inherits.
func sockets() (pair [2]int, err error) {
	syscall.ForkLock.RLock()
	defer syscall.ForkLock.RUnlock()
	if pair, err = syscall.Socketpair(syscall.AF_UNIX, syscall.SOCK_STREAM, 0); err == nil {
		syscall.CloseOnExec(pair[0])
		syscall.CloseOnExec(pair[1])
	}
	return pair, err
}

// PID is the process's.
func (n *Next) PID() int { return n.cmd.Process.Pid }

// Ready waits until the process could serve. The error says why it will not.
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

// Open lets it accept new clients.
func (n *Next) Open() error { return n.to.send(kindOpen, nil) }

// Client is one that is passed on.
type Client struct {
	*handoverpb.Client
	FD int
}

// ErrFull means that there is no room for clients in the other process, which lives: those stay who have not been passed on.
var ErrFull = errors.New("handover: the new process is at its connection limit")

// Pass passes clients on, at most MaxGroup. After an error they are still this process's, and the other one is dead, but for ErrFull. It may also die with them: then there is an error
// the next time.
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
	if err != nil && !errors.Is(err, ErrFull) { // it is ended before anybody takes them back
		n.kill()
		if n.to.SetDeadline(time.Now().Add(replies)); !errors.Is(err, os.ErrDeadlineExceeded) || n.has() != nil { // else it had them just then
			return fmt.Errorf("handover: the new process has failed: %w", err)
		}
		err = nil
	}
	return cmp.Or(err, n.to.SetDeadline(time.Time{}))
}

// has waits for the word that a group is the other process's.
func (n *Next) has() error {
	k, strange, err := n.to.receive(nil, kindHave, kindFull)
	closeAll(strange)
	if err == nil && k == kindFull {
		err = ErrFull
	}
	return err
}

// Done says that everybody has been passed on who could. The channel stays open until this process has ended.
func (n *Next) Done() error {
	n.to.SetDeadline(time.Now().Add(replies))
	return n.to.send(kindDone, nil)
}

// SendHistory sends this process's last message, after Done.
func (n *Next) SendHistory(m *handoverpb.History) error {
	n.to.SetDeadline(time.Now().Add(replies))
	return n.to.send(kindHistory, m)
}

// End tells the process to end, as this one was told to, and returns once it has. It is no signal, because whoever sends those may have sent one to both,
// and the second one ends a process at once.
func (n *Next) End() {
	n.to.SetDeadline(time.Now().Add(replies))
	if n.to.send(kindEnd, nil) != nil {
		n.cmd.Process.Signal(syscall.SIGTERM)
	}
	n.cmd.Wait()
	n.to.Close()
}

// Kill ends the process, and returns once it is dead.
func (n *Next) Kill() {
	n.kill()
	n.to.Close()
}

func (n *Next) kill() {
	n.cmd.Process.Kill()
	n.cmd.Wait()
}
