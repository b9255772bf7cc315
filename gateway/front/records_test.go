package front

import (
	"bytes"
	"crypto/aes"
	"crypto/cipher"
	"crypto/hkdf"
	"crypto/sha256"
	"crypto/tls"
	"encoding/hex"
	"errors"
	"io"
	"net"
	"regexp"
	"slices"
	"testing"

	"golang.org/x/crypto/chacha20poly1305"
)

// However the input is split, any number of TLS records with data is accepted, and they do not raise the limit on records without data.
func TestRecordsWithoutData(t *testing.T) {
	record := append([]byte{23, 3, 3, 0, 22}, make([]byte, 22)...)
	for size := 1; size < 3*len(record); size++ {
		for every, want := range map[int]error{0: nil, 40: nil, 10: errIdleRecords} { // key n: every nth record has no data; 0 = all have data
			var r records
			var err error
			read, handled := 0, 0
			for part := range slices.Chunk(bytes.Repeat(record, 100), size) {
				r.arrived(part)
				for read += len(part); handled < read/len(record); handled++ {
					if every == 0 || handled%every != 0 {
						r.idle--
					}
				}
				if err = r.check(); err != nil {
					break
				}
			}
			if err != want {
				t.Errorf("in parts of %d bytes, every %d without data: %v", size, every, err)
			}
		}
	}
}

// forger writes a client's records of TLS 1.3 (RFC 8446, 5.2 and 7.2), since crypto/tls sends no key update of its own accord.
type forger struct {
	suite  uint16
	secret []byte
	number byte
}

func (f *forger) derive(label string, size int) []byte {
	label = "tls13 " + label
	b, _ := hkdf.Expand(sha256.New, f.secret, string([]byte{0, byte(size), byte(len(label))})+label+"\x00", size)
	return b
}

// record encrypts one record. plain is the content followed by the content type.
func (f *forger) record(plain ...byte) []byte {
	aead, _ := chacha20poly1305.New(f.derive("key", 32))
	if f.suite == tls.TLS_AES_128_GCM_SHA256 {
		block, _ := aes.NewCipher(f.derive("key", 16))
		aead, _ = cipher.NewGCM(block)
	}
	nonce, head := f.derive("iv", 12), []byte{23, 3, 3, 0, byte(len(plain) + aead.Overhead())}
	nonce[11] ^= f.number
	f.number++
	return append(head, aead.Seal(nil, nonce, plain, head)...)
}

// Occasional TLS key updates are accepted, but one after every byte closes the connection.
func TestKeyUpdates(t *testing.T) {
	server, client := credentials(t)
	var keys bytes.Buffer
	client.KeyLogWriter, client.InsecureSkipVerify, server.SessionTicketsDisabled = &keys, true, true
	ours, theirs := net.Pipe()
	defer theirs.Close()
	go func() {
		defer ours.Close()
		c := tls.Client(ours, client)
		if c.Handshake() != nil {
			return
		}
		f := forger{suite: c.ConnectionState().CipherSuite}
		f.secret, _ = hex.DecodeString(regexp.MustCompile(`CLIENT_TRAFFIC_SECRET_0 \w+ (\w+)`).FindStringSubmatch(keys.String())[1])
		for range 100 {
			ours.Write(append(f.record('x', 23), f.record(24, 0, 0, 1, 0, 22)...))
			f.secret, f.number = f.derive("traffic upd", 32), 0
		}
	}()
	floods := 0
	b := &below{Conn: theirs, flooded: func() { floods++ }}
	s := &secured{Conn: tls.Server(b, server), below: b}
	if err := s.Handshake(); err != nil {
		t.Fatal(err)
	}
	b.records = records{}
	if got, err := io.ReadAll(s); len(got) != maxIdleRecords+1 || !errors.Is(err, errIdleRecords) || floods != 1 {
		t.Errorf("read %q, %v; counted %d times", got, err, floods)
	}
}
