package handover

import (
	"errors"
	"fmt"
	"io"
	"net"
	"os"
	"syscall"

	"teahouse/gateway/edge/handover/handoverpb"
)

// Before is the old process, as the new one sees it. Its methods must not be called concurrently.
type Before struct {
	*handoverpb.Begin
	// Room returns how many more clients this process can take. Default: as many as it can get descriptors for.
	Room func() int

	from      channel
	listeners map[string]Listener
	alone     bool // the old process has died
	ends      bool // both processes must shut down
}

// Inherited returns the old process that started this one for a hot restart, or nil if there is none. Call it once.
func Inherited() (*Before, error) {
	if os.Getenv(variable) == "" {
		return nil, nil
	}
	os.Unsetenv(variable) // other children of this process must not inherit it
	syscall.CloseOnExec(inheritedFD)
	return From(os.NewFile(inheritedFD, "handover"))
}

// From is like Inherited for a given socket, which it closes. It is exported for tests.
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

// Listener returns the inherited listener with this name, once. It returns the zero value if the old process had none, or
// was configured with another address than asked, which means that the settings have changed.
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

// Close closes the inherited listeners that Listener has not returned.
func (b *Before) Close() {
	if b == nil {
		return
	}
	for _, ln := range b.listeners {
		ln.Close()
	}
}

// Failed tells the old process why this one will not take over. It does nothing if b or err is nil.
func (b *Before) Failed(err error) {
	if b != nil && err != nil {
		b.from.send(kindReady, &handoverpb.Ready{Failed: err.Error()})
	}
}

// Ready reports that this process can serve, and waits for permission to accept clients. It also returns nil if the old
// process has died, because this one must then carry on.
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

// Alone reports whether the old process died before it completed the handover.
func (b *Before) Alone() bool { return b.alone }

// Ends reports whether the old process is shutting down, and has told this one to do the same.
func (b *Before) Ends() bool { return b.ends }

// Next waits for a batch of clients, which this process then owns. It returns io.EOF after the last batch.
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
			b.from.send(kindFull, nil) // if this fails, so does the next receive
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
	if err := b.from.send(kindHave, nil); err != nil && !b.ended(err) { // if the old process is dead, this one keeps the clients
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

// Wait waits until the old process has exited.
func (b *Before) Wait() {
	io.Copy(io.Discard, b.from)
	b.from.Close()
}
