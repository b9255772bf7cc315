package handover

import (
	"errors"
	"fmt"
	"io"
	"net"
	"os"
	"syscall"

	"teahouse/gateway/handover/handoverpb"
)

// Before is the process whose place this one takes. Its methods are called one at a time.
type Before struct {
	*handoverpb.Begin
	// Room says for how many clients there is still room. Default: for any number, as long as the system gives descriptors for them.
	Room func() int

	from      channel
	listeners map[string]Listener
	alone     bool // it has ended
	ends      bool // both are to end
}

// Inherited returns the process that has started this one to take its place; nil = there is none. It is called once.
func Inherited() (*Before, error) {
	if os.Getenv(variable) == "" {
		return nil, nil
	}
	os.Unsetenv(variable) // what else this program starts is nobody's successor
	syscall.CloseOnExec(inheritedFD)
	return From(os.NewFile(inheritedFD, "handover"))
}

// From is Inherited for a socket that is known; it closes it. For tests.
func From(socket *os.File) (*Before, error) {
	from, err := open(socket)
	if err != nil {
		return nil, err
	}
	b := &Before{Begin: new(handoverpb.Begin), from: from, listeners: make(map[string]Listener)}
	_, fds, err := from.receive(b.Begin, kindBegin)
	if err == nil && len(fds) != len(b.Listeners) {
		err = errors.New("handover: the inherited listeners do not match their names")
	}
	if err != nil {
		closeAll(fds)
		from.Close()
		return nil, fmt.Errorf("handover: %w", err)
	}
	for i, fd := range fds {
		file := os.NewFile(uintptr(fd), b.Listeners[i])
		ln, failed := net.FileListener(file)
		file.Close()
		if err = errors.Join(err, failed); failed == nil {
			inherited := Listener{Listener: ln}
			if i < len(b.Asked) {
				inherited.Asked = b.Asked[i]
			}
			b.listeners[b.Listeners[i]] = inherited
		}
	}
	return b, err
}

// Listener returns a listening socket, once. There is none if the process before had none of that name, or was asked for another address than
// this one: then the settings have changed.
func (b *Before) Listener(name, asked string) Listener {
	if b == nil {
		return Listener{}
	}
	ln := b.listeners[name]
	if ln.Asked != "" && ln.Asked != asked {
		return Listener{}
	}
	delete(b.listeners, name)
	return ln
}

// Close closes the listening sockets that nobody has asked for.
func (b *Before) Close() {
	if b == nil {
		return
	}
	for _, ln := range b.listeners {
		ln.Close()
	}
}

// Failed says why this process will not take over. It does nothing if there is no process before, or no error.
func (b *Before) Failed(err error) {
	if b != nil && err != nil {
		b.from.send(kindReady, &handoverpb.Ready{Failed: err.Error()})
	}
}

// Ready says that this process could serve, and waits until it is to accept clients. If the other one has ended meanwhile, it is: whoever is left goes on.
func (b *Before) Ready(m *handoverpb.Ready) error {
	err := b.from.send(kindReady, m)
	if err == nil {
		var fds []int
		_, fds, err = b.from.receive(nil, kindOpen)
		closeAll(fds)
	}
	if b.ended(err) {
		return nil
	}
	return err
}

// ended reports whether an error means that the other process is dead.
func (b *Before) ended(err error) bool {
	b.alone = b.alone || errors.Is(err, io.EOF) || errors.Is(err, io.ErrUnexpectedEOF) || errors.Is(err, syscall.EPIPE) || errors.Is(err, syscall.ECONNRESET)
	return b.alone
}

// Alone reports whether the other process has ended before it was done.
func (b *Before) Alone() bool { return b.alone }

// Ends reports whether the other process was told to end, and this one with it.
func (b *Before) Ends() bool { return b.ends }

// Next waits for clients, who are this process's from now on. io.EOF = all have come who will.
func (b *Before) Next() ([]Client, error) {
	if b.alone {
		return nil, io.EOF
	}
	var m *handoverpb.Group
	var fds []int
	for {
		m = new(handoverpb.Group)
		k, with, err := b.from.receive(m, kindGroup, kindDone, kindEnd)
		fds = with
		if k == kindGroup && (errors.Is(err, errFew) || err == nil && b.Room != nil && b.Room() < len(fds)) {
			closeAll(fds)
			b.from.send(kindFull, nil) // if nobody hears it, the next message does not come either
			continue
		}
		if err == nil && len(fds) != len(m.Clients) {
			err = errors.New("handover: a batch of sessions arrived without all of its connections")
		}
		if err != nil || k != kindGroup {
			closeAll(fds)
			b.ends = k == kindEnd
			if err == nil || b.ended(err) {
				err = io.EOF
			}
			return nil, err
		}
		break
	}
	if err := b.from.send(kindHave, nil); err != nil && !b.ended(err) { // if it is dead, nobody else has them
		closeAll(fds)
		return nil, err
	}
	clients := make([]Client, len(fds))
	for i, fd := range fds {
		clients[i] = Client{m.Clients[i], fd}
	}
	return clients, nil
}

// History waits for the other process's last message, after Next has returned io.EOF. It returns nil if that process exits without one.
func (b *Before) History() *handoverpb.History {
	m := new(handoverpb.History)
	_, fds, err := b.from.receive(m, kindHistory)
	closeAll(fds)
	if err != nil {
		return nil
	}
	return m
}

// Wait waits until the other process has ended.
func (b *Before) Wait() {
	io.Copy(io.Discard, b.from)
	b.from.Close()
}
