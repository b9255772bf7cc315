package certs

import (
	"crypto/ed25519"
	"crypto/x509"
	"encoding/base64"
	"encoding/pem"
	"math/big"
	"testing"

	"teahouse/pkg/base/textfile/textfiletest"
)

func TestFileEncodings(t *testing.T) {
	public, private, _ := ed25519.GenerateKey(nil)
	template := &x509.Certificate{SerialNumber: big.NewInt(1)}
	cert, err := x509.CreateCertificate(nil, template, template, public, private)
	if err != nil {
		t.Fatal(err)
	}
	key, _ := x509.MarshalPKCS8PrivateKey(private)
	both := string(pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: cert})) + string(pem.EncodeToMemory(&pem.Block{Type: "PRIVATE KEY", Bytes: key}))
	textfiletest.Check(t, both, [][]byte{cert}, func(path string) ([][]byte, error) {
		if _, err := readAuthorities(path); err != nil {
			return nil, err
		}
		c, err := readPair(Pair{Cert: path, Key: path})
		return c.Certificate, err
	})
	ticket := [32]byte{1}
	textfiletest.Check(t, "# keys\n"+base64.StdEncoding.EncodeToString(ticket[:])+"\n", [][32]byte{ticket}, readTickets)
}
