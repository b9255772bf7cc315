package handover

import (
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"net"
	"os"
	"syscall"

	"google.golang.org/protobuf/proto"
)

// kind is the type of a message.
type kind byte

const (
	kindBegin   kind = iota + 1 // the body is a handoverpb.Begin
	kindReady                   // the body is a handoverpb.Ready
	kindOpen                    // the new process may accept clients too
	kindGroup                   // the body is a handoverpb.Group: a batch of clients
	kindHave                    // the batch has arrived, and belongs to the new process
	kindDone                    // the handover is complete
	kindEnd                     // the gateway is shutting down: the new process must drain its clients
	kindFull                    // no room for the batch, which stays with the old process
	kindHistory                 // the body is a handoverpb.History
)

// MaxGroup limits the clients in one batch. The kernel allows at most 253 descriptors per message.
const MaxGroup = 128

// maxBody limits a message. The worst case is a batch of clients whose output buffers are all full.
const maxBody = 256 << 20

// header is the size of a message header: kind (1 byte), body length (4) and number of descriptors (2).
const header = 7

// channel carries messages with file descriptors between the two processes.
type channel struct{ *net.UnixConn }

func (c channel) send(k kind, m proto.Message, fds ...int) error {
	var body []byte
	if m != nil {
		var err error
		if body, err = proto.Marshal(m); err != nil {
			return err
		}
	}
	if len(body) > maxBody {
		return fmt.Errorf("handover: a message of %d bytes", len(body))
	}
	head := binary.BigEndian.AppendUint32([]byte{byte(k)}, uint32(len(body)))
	head = binary.BigEndian.AppendUint16(head, uint16(len(fds)))
	var rights []byte
	if len(fds) > 0 {
		rights = syscall.UnixRights(fds...)
	}
	if _, _, err := c.WriteMsgUnix(head, rights, nil); err != nil {
		return err
	}
	_, err := c.Write(body)
	return err
}

// errFew means that some descriptors did not arrive, because this process has too many open files.
var errFew = errors.New("handover: cannot receive all descriptors: too many open files")

// receive waits for a message of one of the wanted kinds. The caller owns the descriptors, even after an error.
func (c channel) receive(m proto.Message, want ...kind) (k kind, fds []int, err error) {
	head := make([]byte, header)
	rights := make([]byte, syscall.CmsgSpace(4*(MaxGroup+8)))
	for n := 0; n < header; {
		more, with, _, _, err := c.ReadMsgUnix(head[n:], rights)
		if err == nil && more == 0 {
			err = io.EOF
		}
		if err != nil {
			return 0, fds, err
		}
		n += more
		if with > 0 {
			got, err := parse(rights[:with])
			if fds = append(fds, got...); err != nil {
				return 0, fds, err
			}
		}
	}
	k = kind(head[0])
	size := binary.BigEndian.Uint32(head[1:])
	switch {
	case size > maxBody:
		return k, fds, fmt.Errorf("handover: a message of %d bytes", size)
	}
	body := make([]byte, size)
	if _, err := io.ReadFull(c, body); err != nil {
		return k, fds, err
	}
	if int(binary.BigEndian.Uint16(head[5:])) != len(fds) {
		return k, fds, errFew
	}
	for _, w := range want {
		if k == w {
			if m == nil || len(body) == 0 {
				return k, fds, nil
			}
			return k, fds, proto.Unmarshal(body, m)
		}
	}
	return k, fds, fmt.Errorf("handover: a message of kind %d out of turn", k)
}

func parse(rights []byte) (fds []int, err error) {
	messages, err := syscall.ParseSocketControlMessage(rights)
	for _, m := range messages {
		got, failed := syscall.ParseUnixRights(&m)
		fds, err = append(fds, got...), errors.Join(err, failed)
	}
	return fds, err
}

func closeAll(fds []int) {
	for _, fd := range fds {
		syscall.Close(fd)
	}
}

// open makes a channel from a Unix socket, and closes f.
func open(f *os.File) (channel, error) {
	defer f.Close()
	c, err := net.FileConn(f)
	if err != nil {
		return channel{}, err
	}
	unix, ok := c.(*net.UnixConn)
	if !ok {
		c.Close()
		return channel{}, errors.New("handover: not a unix socket")
	}
	return channel{unix}, nil
}
