package front

import (
	"errors"
	"io"
	"net"
	"strings"
	"syscall"
)

// protocol is a client's protocol, as detected from its first bytes.
type protocol int

const (
	unclear  protocol = iota // more bytes are needed
	isFrames                 // the protocol of package wire
	isTLS                    // a TLS handshake
	isHTTP
	isProxy   // a PROXY protocol header, version 2
	isProxyV1 // a PROXY protocol header, version 1 (text)
	isNonsense
)

const (
	proxySignature   = "\r\n\r\n\x00\r\nQUIT\n"
	proxyV1Signature = "PROXY "
	// decisive is the number of bytes that always suffice to detect the protocol.
	decisive = len(proxySignature)
)

// sniff detects a protocol from its first bytes. A frame begins with its length, which is below 16 MiB, so with a zero byte.
// A TLS record begins with its type and version. Other text is taken for HTTP, and the HTTP server checks the method.
func sniff(first []byte) protocol {
	text := string(first[:min(len(first), decisive)])
	switch {
	case text == "":
		return unclear
	case text[0] == 0:
		return isFrames
	case text[0] == 0x16 && len(text) > 1 && text[1] == 3:
		return isTLS
	case text == proxySignature:
		return isProxy
	case strings.HasPrefix(text, proxyV1Signature):
		return isProxyV1
	case text == "\x16", strings.HasPrefix(proxySignature, text), strings.HasPrefix(proxyV1Signature, text):
		return unclear
	case text[0] == '\r', text[0] == '\n', ' ' <= text[0] && text[0] <= '~':
		return isHTTP
	}
	return isNonsense
}

// detect waits for a connection's first bytes. It returns their protocol, and a connection from which they can still be read.
// Usually that is conn itself, because the bytes were only peeked, so a session can wait on it without a buffer.
func detect(conn net.Conn) (protocol, net.Conn, error) {
	first := make([]byte, decisive)
	n, err := peek(conn, first)
	switch {
	case errors.Is(err, errors.ErrUnsupported): // for example inside TLS
	case err != nil:
		return unclear, conn, err
	case n == 0:
		return unclear, conn, io.EOF
	default:
		if p := sniff(first[:n]); p != unclear {
			return p, conn, nil
		}
	}
	for n = 0; ; {
		more, err := conn.Read(first[n:])
		n += more
		if p := sniff(first[:n]); p != unclear {
			return p, &ahead{through{conn}, first[:n]}, nil // the next Read returns any error again
		}
		if err != nil {
			return unclear, conn, err
		}
	}
}

// through wraps a connection, and keeps its CloseWrite and SyscallConn so that it can still be waited on without a buffer.
type through struct{ net.Conn }

// CloseWrite closes the sending side, if the connection supports that.
func (t through) CloseWrite() error { return closeWrite(t.Conn) }

func (t through) SyscallConn() (syscall.RawConn, error) {
	if c, ok := t.Conn.(syscall.Conn); ok {
		return c.SyscallConn()
	}
	return nil, errors.ErrUnsupported
}

func closeWrite(c net.Conn) error {
	if half, ok := c.(interface{ CloseWrite() error }); ok {
		return half.CloseWrite()
	}
	return errors.ErrUnsupported
}

// ahead is a connection whose first bytes were already read. Read returns them again.
type ahead struct {
	through
	first []byte
}

func (a *ahead) Read(p []byte) (int, error) {
	if len(a.first) == 0 {
		return a.Conn.Read(p)
	}
	n := copy(p, a.first)
	if a.first = a.first[n:]; len(a.first) == 0 {
		a.first = nil
	}
	return n, nil
}

// SyscallConn fails while bytes that were read ahead remain, because raw reads would skip them.
func (a *ahead) SyscallConn() (syscall.RawConn, error) {
	if len(a.first) > 0 {
		return nil, errors.ErrUnsupported
	}
	return a.through.SyscallConn()
}
